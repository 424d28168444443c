<utility_space>
	<objective index="1" etype="objective" type="objective"
		description="" name="Harbour">
		<issue index="2" etype="discrete" type="discrete" vtype="discrete" name="Dues">
			<item index="1" value="€5" cost="700" description="cheap" evaluation="null">
			</item>
		</issue>
		<weight index="2" value="0.33333"></weight>
	</objective>
</utility_space>
