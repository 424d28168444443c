<utility_space type="any" number_of_issues="2">
<objective index="1" etype="objective" type="objective" description="" name="any">
<issue index="1" etype="integer" type="integer" vtype="integer" name="Rent" lowerbound="3" upperbound="8">
    <evaluator ftype="linear" slope="0.2" offset="0.0"></evaluator>
</issue>
<issue index="2" etype="discrete" type="discrete" vtype="integer" name="Rooms">
    <item index="1" value="0" evaluation="4.0" />
    <item index="2" value="1" evaluation="3.0" />
    <item index="3" value="2" evaluation="1.0" />
    <item index="4" value="3" evaluation="0.0" />
</issue>
<weight index="1" value="0.75">
</weight>
<weight index="2" value="0.25">
</weight>
<weight index="3" value="0.125">
</weight>
</objective>
<reservation value="0.3" />
</utility_space>
