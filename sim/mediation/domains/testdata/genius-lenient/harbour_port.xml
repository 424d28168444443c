<utility_space type="UNCERTAIN">
<objective name="Harbour" index="1" description="" etype="objective" type="objective">
<issue vtype="discrete" name="Dues" index="2" etype="discrete" type="discrete">
<item evaluation="0.0" index="1" value="€5"> 
</item> 
<item evaluation="3.0" index="2" value="€10"> 
</item> 
<item evaluation="7.0" index="3" value="< €20"> 
</item> 
</issue>
<issue name="Quay & crane" index="3">
<item evaluation="4" index="1" value="north & south"/>
<item evaluation="1" index="2" value="north & nothing else"/>
<item evaluation="0" index="3" value="none"/>
<similarity_function weight="0.2"><criteria_function weight="1"><item index="1" value="north & south" evaluation="0"/></criteria_function></similarity_function>
</issue>
<issue name="0600-1800" index="4">
<item evaluation="1" index="1" value="8"/>
<item evaluation="2" index="2" value="12"/>
<item evaluation="2" index="3" value="24"/>
</issue>
<weight index="2" value="0.3962204259075"></weight>
<weight index="3" value="0.2537795740925"></weight>
<weight index="4" value="3.5E-1"></weight>
<reservation value="0.2"></reservation>
</objective>
<discount_factor value="1.0"></discount_factor>
<comparisons> 
20 
</comparisons>
</utility_space>
