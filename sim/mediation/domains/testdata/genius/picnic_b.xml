<utility_space>
  <objective index="0" type="objective" name="picnic">
    <issue index="1" name="Where to go" vtype="discrete" type="discrete">
      <item index="1" value="lake" evaluation="0.25"/>
      <item index="2" value="forest" evaluation="0.5"/>
      <item index="3" value="&gt;= 3 hills" evaluation="0.5"/>
    </issue>
    <issue index="2" name="Food" vtype="discrete" type="discrete">
      <item index="1" value="bread &amp; cheese" evaluation="0"/>
      <item index="2" value="cake" evaluation="7"/>
    </issue>
    <weight index="1" value="0.5"/>
    <weight index="2" value="0.5"/>
  </objective>
  <discount_factor value="1.0"/>
  <reservation value="0.25"/>
</utility_space>
