<utility_space type="any" number_of_issues="2">
<objective index="1" etype="objective" type="objective" description="" name="any">
<issue index="1" etype="integer" type="integer" vtype="integer" name="Rent">
    <evaluator slope="-0.25" offset="1.05" ftype="linear"></evaluator>
</issue>
<issue index="2" etype="discrete" type="discrete" vtype="integer" name="Rooms">
    <item index="1" value="0" evaluation="0" />
    <item index="2" value="1" evaluation="2" />
    <item index="3" value="2" evaluation="5" />
    <item index="4" value="3" evaluation="6" />
</issue>
<weight index="1" value="0.5">
</weight>
<weight index="2" value="0.5">
</weight>
</objective>
</utility_space>
