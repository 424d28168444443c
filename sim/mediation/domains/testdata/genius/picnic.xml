<?xml version="1.0" encoding="UTF-8"?>
<negotiation_template number_of_sessions="1">
  <utility_space number_of_issues="2">
    <objective index="0" etype="objective" type="objective" description="" name="picnic">
      <issue index="1" vtype="discrete" name="Where to go">
        <item index="1" value="lake"/>
        <item index="2" value="forest"/>
        <item index="3" value="&gt;= 3 hills"/>
      </issue>
      <issue index="2" vtype="discrete" name="Food">
        <item index="1" value="bread &amp; cheese"/>
        <item index="2" value="cake"/>
      </issue>
    </objective>
  </utility_space>
</negotiation_template>
