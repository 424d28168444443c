

<negotiation_template number_of_sessions="1">
	<agent class="" name="" utility_space="">	</agent>
	<utility_space number_of_issues="0">
		<objective index="1" etype="objective" type="objective" description="" name="Harbour">
			<issue index="2" name="Dues" description="for each ship">
				<item index="1" value="€5"></item>
				<item index="2" value="€10"></item>
				<item index="3" value="< €20"></item>
			</issue>
			<issue vtype="discrete" name="Quay & crane" index="3">
				<item index="1" value="north & south"/>
				<item index="2" value="north &amp; nothing else"/>
				<item index="3" value="none"/>
			</issue>
			<issue etype="discrete" index="4" name="0600-1800" type="discrete" vtype="discrete">
				<item index="1" value="8"/>
				<item index="2" value="12"/>
				<item index="3" value="24"/>
			</issue>
		</objective>
	</utility_space>
</negotiation_template>
