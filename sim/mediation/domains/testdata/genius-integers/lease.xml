<negotiation_template>
<utility_space number_of_issues="2">
<objective description="" etype="objective" index="0" name="root" type="objective">
    <issue upperbound="8" lowerbound="3" etype="integer" index="1" name="Rent" type="integer" vtype="integer"/>
    <issue etype="discrete" index="2" name="Rooms" type="discrete" vtype="integer">
        <item index="1" value="0" cost="0" description="0">
        </item>
        <item index="2" value="1" cost="0" description="1">
        </item>
        <item index="3" value="2" cost="0" description="2">
        </item>
        <item index="4" value="3" cost="0" description="3">
        </item>
    </issue>
</objective>
</utility_space>
</negotiation_template>
