<utility_space>
  <objective index="0" type="objective" name="house">
    <issue index="1" type="integer" name="rooms" lowerbound="2" upperbound="6"><evaluator ftype="linear" slope="0.25" offset="0"/></issue>
    <issue index="2" type="real" name="price"><range lowerbound="100" upperbound="200"/><evaluator ftype="linear" parameter0="2" parameter1="-0.01"/></issue>
    <issue index="3" type="discrete" name="garden"><item index="1" value="yes" evaluation="1"/></issue>
    <weight index="1" value="0.5"/><weight index="2" value="0.4"/><weight index="3" value="0.1"/>
  </objective>
</utility_space>
