<negotiation_template>
  <utility_space>
    <objective index="0" type="objective" name="house">
      <issue index="1" type="integer" name="rooms" lowerbound="2" upperbound="6"/>
      <issue index="2" vtype="real" type="real" name="price"><range lowerbound="100" upperbound="200"/></issue>
      <issue index="3" vtype="discrete" name="garden"><item index="1" value="yes"/></issue>
    </objective>
  </utility_space>
</negotiation_template>
