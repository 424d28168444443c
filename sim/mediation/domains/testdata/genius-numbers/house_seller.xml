<utility_space>
  <objective index="0" type="objective" name="house">
    <issue index="1" type="integer" name="rooms" lowerbound="2" upperbound="6"><evaluator ftype="linear" slope="-0.25" offset="1"/></issue>
    <issue index="2" type="real" name="price"><range lowerbound="100" upperbound="200"/><evaluator ftype="triangular" parameter0="100" parameter1="200" parameter2="170"/></issue>
    <issue index="3" type="discrete" name="garden"><item index="1" value="yes" evaluation="1"/></issue>
    <weight index="1" value="0.3"/><weight index="2" value="0.7"/><weight index="3" value="0"/>
  </objective>
  <reservation value="0.2"/>
</utility_space>
