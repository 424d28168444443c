package positions_test

import "testing"

func TestSheetsAsAnalystsKeepThem(t *testing.T) {
	const head, two = "Article,Value,Draft,North,South\n", "Monitors,UN,x,refuses,10\n,OSCE,,10,5\n"
	want(t, onTheCommandLine, [][]string{
		// Words
		{head + "Alliances,Neutrality,x,needs,\n,Free choice,,,\n,Moratorium,,needs,\n", "{alliances: [neutrality, moratorium]}", "policy: {}", "!consent"},
		{head + "Monitors,UN,x,accepts,prefers\n,AU,,refuses?,?\n", "accepts:\n        - {monitors: un}\n      unsure:\n        red_lines:\n          - {monitors: au}", "recorded: E3."},
		{head + "Monitors,UN,x,accepts?,must have\n,AU,,,ok\n", "recorded: D2.", "E3, “ok”: South needs another value"},
		{"Article,Value,Memo (by the North),Plan (by Isle),North\nTruce,yes,x,x,\n", "title: Memo\n", "propose: memo, by: north", "No party is called “Isle”"},
		{head + "Monitors,UN,x,Refuses.,ｎｅｅｄｓ？\n,AU,,,\n", "refuses 1 value", "may have needs"},
		// Numbers and ranges
		{head + "Troops,0 to 900000,\"700,000\",max 600k,\"≥ 800,000\"\n", `{troops: ">= 600001"}`, `{troops: "<= 799999"}`, "troops: 700000", "E2, “≥ 800,000”: its number was read as 800000"},
		{head + "Zone,0 to 30 km,5,\"min 5, max 20 km\",needs at least 10?\n", `{zone: "<= 4"}`, `{zone: ">= 21"}`, "unsure:\n        needs:\n          - {zone: \">= 10\"}"},
		{head + "Troops,0 to 900000,500000,needs 800000,\n", "REFUSED", "D2: “needs 800000” has two meanings"},
		{head + two + "Troops,0 to 900000,500000,needs 800000,\n", "REFUSED", "D4: “needs 800000” has two meanings"},
		{head + "Troops,0 to 900000,500000,red line: max 600k,\n", "REFUSED", "D2: “red line: max 600k” has two meanings"},
		{head + two + "Zone,0 to 30 km,5,needs 20,needs 7 points\n", `zone: {">= 0": 20}`, `zone: {">= 0": 7}`, "D4, “needs 20”: 20 was read as points", "!E4"},
		{head + "Monitors,UN,x,max 5,\n,AU,,,\n", "REFUSED", "is no range"},
		{head + "Troops,600-800k,700k,needs,\n", "REFUSED", "B2: ", "two meanings"},
		{head + "Troops,600k to 1 million,700k,needs,\n", "600000..1000000", "!unit"},
		{head + "Fund,$50-$100 billion,60,needs,\n", "50..100", `unit: "billion $"`},
		{head + "Zone,0 to 9,5,needs,\n,10 or more,,,refuses\n", "REFUSED", "B3: ", "only one end"},
		{head + "Troops,0 to 600k,500k,needs,\n,601k to 800k,,,refuses\n", "REFUSED", "by 1000"},
		{head + "Troops,\"0 to 600,000\",5,needs,\n,\"600,001 to 800,000\",,,refuses\n", "0..800000", "read in thousands"},
		{head + "Start,01-03-2025,,needs,\n,04-06-2025,,,refuses\nVote,2025-2026,x,,\n,2027-2028,,,\n", "choice: {01-03-2025", "choice: {2025-2026"},
		{head + "Monitors,UN,x,33.3333333333333,١٠\n,OSCE,,0.5,5\n", "un: 33.333333", "un: 10,"},
		// Roles of columns
		{head + "Monitors,UN,0,refuses,10\n,OSCE,1,10,5\n", "monitors: osce"},
		{head + "Troops,600000,,needs,\n,800000,800000,,refuses\n", "C, “Draft”: a draft."},
		{"Article,Value,North,South\nMonitors,UN,0,1\n,OSCE,1,0\n", "[north, south]", "read as points"},
		{"Article,Value,Draft,Draft B,North,Priority\nTruce,yes,x,,refuses,3\n", "members: [north]", "D, “Draft B”: a draft without values", "F, “Priority”: not read. Its heading"},
		{"N°;Article;Valeur;Projet;Nord;Remarques\n1;Observateurs;ONU;x;refuse;\n;;OSCE;;2,5;vu en mai\n", "members: [nord]", "osce: 2.5"},
		{"Article,Value,Drafts,Parties,\n,,A,North,South\n" + two, "members: [north, south]", "Row 1, "},
		{"Monitors,UN,x,20,10\nMonitors,OSCE,,10,5\n", "REFUSED", "no row above it has headings"},
		{"Party,Monitors,Troops\nNorth,UN,600000\nSouth,OSCE,800000\n", "members: [north, south]", "B, “Monitors”: an article"},
		{"Date,Event,Dead\nMay,a,1\n", "REFUSED", "Two layouts fit"},
		// Roles of rows
		{"# a comment\nOur talks\n" + head + two, "title: Our talks", "Row 1, “# a comment”"},
		{head + two + ",BATNA,,5,12\n", "walk_away: 12", "Row 4, “BATNA”"},
		{head + two + ",Total,,10,15\n" + head + "\n,Source: press\n", "choice: {un: UN, osce: OSCE}", "Row 4, “Total”", "Row 5, “Article”: it repeats", "Row 7, "},
		{head + "Relief,Partial,x,5,\n,Total,,10,\n", "total: Total", "Row 3, “Total”: it was read as a value"},
		{head + two + ",B. SETTLEMENT\nTruce,yes,x\n", "choice: {un: UN, osce: OSCE}", "Row 4, "},
		{head + two + "Red line,,,Monitors: UN,\n", "REFUSED", "A4: Limits stand beside the values"},
		// Quotation marks
		{head + "Monitors,\"UN, \"armed\" police\",x,refuses,\n,\"Neutral\" states,,,\n", `"UN, \"armed\" police"`, `"\"Neutral\" states"`},
		{"Article,Value,Draft,North,Notes\nA,yes,x,,\"never\nB,yes,x,refuses,\nC,yes,x,,again\"\n", "3 articles", "E2: its quotation mark"},
		{"Article\tValue\tDraft\tNorth\nMonitors\tUN\tx\trefuses\nOSCE\t\t10\n", "REFUSED", "one cell fewer"},
		// One row for each issue
		{"Issue,North,South,Possible bridge,Wording\nCeasefire,Later,At once,In May,It begins: {value}.\nAmnesty,yes,no,,All go free.\nRoads,Open,?,,\n",
			`choice: {later: Later, at-once: At once, in-may: In May}, wording: "It begins: {value}."`, "flag: true, wording: {true: All go free.}", "propose: paper-of-south, by: south",
			"ceasefire: at-once\n      amnesty: false\n\n", "“Something else” was added", "recorded: C4.", "!red_lines"},
		{"Issue,Priority,North,South\nRoads,2,Open,Closed\n", "members: [north, south]", "B, “Priority”: not read"},
		{"Article,Description,Draft,North\nZone,0 to 9 km,5,needs 2 points\n", "B, “Description”: their values"},
		{"Issue,North,South\nTroops,600000,800000\n", "a party, and its assumed position"},
		{"Article,Value,Geneva,North\nMonitors,UN,0,refuses\n,OSCE,1,\n", "C, “Geneva”: a draft. Each 1"},
		{"Article,Value,Geneva,North\nZone,0 to 9 km,5,refuses\n,10 km,,\n", "C, “Geneva”: a draft."},
	}...)
}

func TestMarks(t *testing.T) {
	want(t, onTheCommandLine, [][]string{
		{"Issue,North,South\nAid,yes,refuses\nTruce,needs,accepts\n", "members: [north, south]", "needs:\n        - {truce: true}"},
		{"Issue,North,South,East\nAid,✅,❌,Partly\nTruce,x,✓[1],Same as North\n", "D2, “Partly”: it is neither", "C, “South”: a party that refuses 1 value and accepts 1", "D, “East”: a party that refuses 1"},
		{"Issue,North,South\nAid,1,–1\nTax,2,0\n", "!red_lines"},
		{"Issue,North,South\nMonitors,Neutral,Neutral\nZone,Wide,Narrow\n", "neutral: Neutral"},
		{"Article,Value,North,South\nZone,Wide,✓,✗\n,Narrow,✓,✓\n", "members: [north, south]"},
		{"Issue,North,South,East,West,Isle\nAid,+++,+,-,++,++\nTax,++,-,--,++,++\n", "!leaves out", "D2, “-”: most of its row"},
		{"Issue,North,South,East\nAid,++,++,–\nTax,++,--,--\n", "!leaves out"},
		{"Issue,North,South,East\nAid,+,+,-\nZone,Wide,Narrow,-\n", "D3, “-”: its row is in words", "{aid: true}"},
		{"Issue,North,South,East\nAid,Now,Now,Later\nZone,Wide,Narrow,-\n", "leaves out “Zone”", "!D3"},
		{"Issue,North,South,Explained\nZone,for,against,a long story\n", northSouth, "red_lines:\n        - {zone: true}", "accepts:\n        - {zone: true}"},
	}...)
}

func TestTrades(t *testing.T) {
	const others = "\n2. Fuel,0 to 800 kg by 100,300,\n3. Snapback,Automatic,x,\n,By vote,,\n,Never,,\n"
	aid := func(cell string) string { return "Article,Value,Draft,North\n1. Aid,yes,x," + cell + others }
	want(t, onTheCommandLine, [][]string{
		{aid("only with 3: Automatic"), "- {aid: true, snapback: [by-vote, never]}", "!unsure"},
		{aid("refuses unless Snapback is Automatic or Never?"), "unsure:", "{aid: true, snapback: by-vote}"},
		{aid("only with 2: more than 200 kg"), `{aid: true, fuel: "< 300"}`},
		{aid("only with 2: less than 300 kg"), `{aid: true, fuel: "> 200"}`},
		{aid("only with 1: yes"), "REFUSED", "D2: "},
		{"Article,Value,North\n1. Troops,0 to 9000 by 500,max 4500; 6000 if 2 is yes\n2. Aid,yes,\n", `{troops: ">= 6500"}`, `{troops: ">= 5000", aid: false}`},
		{"Issue,North,South\n1. Gas,40; only with 2: Now,min 30 (red line)\n2. Aid,Now,Later\n", `{gas: ">= 40", term: {gas: "<= 40"}, aid: later}`},
	}...)
}
