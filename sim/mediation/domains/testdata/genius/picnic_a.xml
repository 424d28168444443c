<utility_space>
  <objective index="0" type="objective" name="picnic">
    <issue index="1" name="Where to go" vtype="discrete" type="discrete">
      <item index="1" value="lake" cost="3" evaluation="4"/>
      <item index="2" value="forest" evaluation="1"/>
      <item index="3" value="&gt;= 3 hills" evaluation="0"/>
    </issue>
    <issue index="2" name="Food" vtype="discrete" type="discrete">
      <item index="1" value="bread &amp; cheese" evaluation="3"/>
      <item index="2" value="cake" evaluation="1"/>
    </issue>
    <weight index="1" value="0.6"/>
    <weight index="2" value="0.4"/>
  </objective>
  <discount_factor value="0.9"/>
  <reservation value="0.3"/>
</utility_space>
