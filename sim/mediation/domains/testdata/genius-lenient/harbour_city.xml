<?xml version="1.0" encoding="windows-1252"?>
<utility_space number_of_issues="3">
    <reservation value="0.25" />
	<objective index="1" etype="objective" type="objective" description="" name="Harbour">
		<weight index="2" value="0.5" />
		<weight index="3" value="0.3" />
		<weight index="4" value="0.2" />
		<issue index="2" name="Dues" type="discrete" etype="discrete">
			<item index="1" value="€5" evaluation="9" cost="0" ></item>
			<item index="2" value="€10" evaluation="5" cost="0" ></item>
			<item index="3" value="< €20" evaluation="1" cost="0" ></item>
		</issue>
		<issue index="3" name="Quay & crane" type="discrete" etype="discrete">
			<item index="1" value="north & south" evaluation="2" cost="0" ></item>
			<item index="2" value="north & nothing else" evaluation="6" cost="0" ></item>
			<item index="3" value="none" evaluation="3" cost="0" ></item>
		</issue>
		<issue index="4" name="0600-1800" type="discrete" etype="discrete">
			<item index="1" value="8" evaluation="10" cost="0" ></item>
			<item index="2" value="12" evaluation="4" cost="0" ></item>
			<item index="3" value="24" evaluation="4" cost="0" ></item>
		</issue>
	</objective>
	<discount_factor value="0.90" />
</utility_space>
