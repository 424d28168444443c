package positions_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/internal/positions"
)

// told returns the scenario of a sheet and all that is said about it, or its mistakes after "REFUSED".
func told(t *testing.T, csv string, o positions.Options) string {
	t.Helper()
	table, _ := positions.Split(csv)
	g, err := table.Grid()
	if err != nil {
		t.Fatal(err)
	}
	sheet, err := positions.Read(g, o)
	if err != nil {
		return "REFUSED\n" + err.Error()
	}
	src, _ := sheet.Scenario("positions")
	if _, err := scenarios.Parse("-", []byte(src)); err != nil {
		t.Fatalf("%v\n%s", err, src)
	}
	for _, c := range sheet.Columns {
		src += c.String() + "\n"
	}
	return src + strings.Join(sheet.Notes, "\n")
}

// want reads sheets, and looks for the texts that follow each. One that begins with ! must be missing.
func want(t *testing.T, o positions.Options, cases ...[]string) {
	t.Helper()
	for _, c := range cases {
		got := told(t, c[0], o)
		if strings.HasPrefix(got, "REFUSED") != (c[1] == "REFUSED") {
			t.Errorf("%s\ngot\n%s", c[0], got)
			continue
		}
		for _, part := range c[1:] {
			if part, not := strings.CutPrefix(part, "!"); strings.Contains(got, part) == not {
				t.Errorf("%s\nhas %q: %v, in\n%s", c[0], part, not, got)
			}
		}
	}
}

var onTheCommandLine = positions.Options{Command: "parley import s.csv"}

const northSouth = "members: [north, south]"

func TestHeadingsWin(t *testing.T) {
	want(t, onTheCommandLine, [][]string{
		// A row without an issue does not make a party the column of values, or a row of headings.
		{"Issue,North,South\nZone,Ten km,Two km\n,Five km,Three km\nAid,Now,Later\n,Soon,Never\n", "REFUSED", "A3: This row belongs to no article", "!add a row of headings"},
		{"Issue,Aldria,Borvia\nZone,Wide,Narrow\nZone,Half,None\n", "REFUSED", "A3: “Zone” is the title of an earlier issue"},
		{"Issue,North,South\nTroops,100,200\n,150,250\n", "REFUSED", "A3: This row belongs to no article"},
		{"Issue,Aldria,Borvia\n,Five km,Three km\nAid,Now,Later\n", "REFUSED", "A2: This row belongs to no article"},
		{"Issue,North,South\nZone,Wide,Narrow\nWalk-away,War,Court\n", northSouth, "words: War"},
		{"Issue,Aldria,Borvia\nZone,Wide,Narrow\nWalks away below,35,35\n", "members: [aldria, borvia]", "words: 35"},
		{"ISSUE,LEVEL,NORTH,SOUTH\nZone,Wide,5,10\n,Narrow,10,5\n", northSouth, "B1, “LEVEL”: no heading says Value"},
		{"Issue,Amount,North,South\nTroops,100,5,10\n,200,10,5\n", northSouth, "value-100: 5"},
		{"Issue,Amount,Aldria,Borvia,Open questions\nTroops,100,5,10,Who pays\n,200,10,5,When\n", "members: [aldria, borvia]"},
		// A word such as Policy away from the corner is the title of one issue, or of remarks.
		{"Group,Border,Economic Policy,Environment\nFarmers,Open,Free,Cautious\nWorkers,Open,Social,Green\n", "members: [farmers, workers]", "title: Economic Policy"},
		{"Bloc,Economic Policy,Border,Tax\nFarmers,Free,Open,Low\nWorkers,Free,Closed,High\n", "members: [farmers, workers]"},
		{"Party,Economic Policy,Eld\nAldria,Free,Ours\nBorvia,Free,Theirs\n", "members: [aldria, borvia]"},
		{"Country,Term,Area\nAldria,Short,Wide\nBorvia,Short,Narrow\n", "members: [aldria, borvia]", "title: Area"},
		{"Bloc,Economic Policy,Tax\nAldria,✗,✓\nBorvia,✗,✗\n", "members: [aldria, borvia]"},
		{",Aldria,Borvia\nTerm,Short,Long\nBorder,Open,Shut\n", "members: [aldria, borvia]"},
		{"Party,Zone,Values\nAldria,Wide,Old\nBorvia,Narrow,New\n", "members: [aldria, borvia]"},
		{"Dispute,North,South,Open questions\nEld,Ours,Theirs,Who pays\n", northSouth, "D, “Open questions”: not read"},
		{"Topic,North,South,Article\nZone,Wide,Narrow,Art. 5 (b)\n", northSouth, "title: Zone"},
		{"Group,Issue,Aldria,Borvia\nArms,Zone,Wide,Narrow\nPeople,Aid,Now,Later\n", "members: [aldria, borvia]"},
		{"Titel,These,CDU,SPD\nMiete,Mieten sinken,ja,nein\n", "members: [cdu, spd]", "title: Mieten sinken"},
		{",North,South\nForeign policy,Neutral,Allied\nTerm,Short,Long\n", northSouth, ": 2 articles"},
		{"Talks,May,Secret\nParty,Zone,Aid\nNorth,Wide,Now\nSouth,Narrow,Later\n", northSouth},
		{"Issue,North,South,Options\nZone,Wide,Narrow,Half\n", northSouth, "half: Half", "1 further value"},
		{"Topic,Wer,Position,Open questions\nEld,Aldria,✗,Who pays\nFen,Aldria,✓,When\nEld,EU,✓,Where\nFen,EU,✗,Why\n", "members: [aldria, eu]", "title: Eld"},
		{"Punkt,Lösung,Entwurf,Aldria,Borvia,Open questions\nEld,Wide,x,20,10,Who pays\nEld,Narrow,,5,0,When\n", "members: [aldria, borvia]", "title: Eld"},
		// A title can be as wide as the table.
		{"Talks,May,Secret\nKey issue,Aldria,Borvia\nEld,Ours,Theirs\n", "members: [aldria, borvia]", "title: Talks\n"},
		{"Talks,May,Secret\nWer,Key issue,Answer\nCDU,Eld,yes\nCDU,Fen,yes\nSPD,Eld,no\nSPD,Fen,yes\n", "members: [cdu, spd]", "title: Talks\n"},
		{"Dispute,Aldria,Borvia\nRefugee issue,Return,Pay\nBorder,Open,Shut\n", "members: [aldria, borvia]", ": 2 articles"},
		{"Talks,May,Secret\n,Eld,Fen\nNorth,Ours,Ours\nSouth,Theirs,Half\n", northSouth, "title: Eld"},
		{"Dispute,North,South\n,Five km,Three km\nAid,Now,Later\n", "REFUSED", "A2: This row belongs to no article"},
		// One heading that looks like an issue weighs less than a column of them.
		{"Dispute,Aldria,Borvia,Cestra,Status\nCeasefire,Now,Never,Soon,open\nBorder,Open,Shut,Half,agreed\n", "members: [aldria, borvia, cestra]"},
		// Names that speak against the corner give a note, and no more.
		{"Issue,Trade ministry,Border guards\nKosovo,Ours,Theirs\n", "members: [trade-ministry, border-guards]", "s.csv --layout parties"},
		{"Issue,North,South\nZone,Wide,Narrow\n", northSouth, "!--layout"},
		{",North,South\nEld,Ours,Theirs\n", northSouth, "the names have decided", "s.csv --layout parties"},
		// Roles
		{"Article,Value,North,Notes on North\nZone,Wide,refuses,ok\n,Narrow,,said in May\n,None,,unlikely\n", "members: [north]"},
		{"Issue,Aldria,Borvia,Cestra\nGas,40,60,at least 50 (red line)\n", "members: [aldria, borvia, cestra]"},
		{"Issue,North position,North minimum,South position,South minimum\nGas,40%,30%,70%,60%\n", northSouth, "heading: Minimum, words: 30%", "!red_lines"},
		{"Issue,North ideal,North red line,South ideal,South red line\nGas,40%,max 50%,70%,\n", northSouth, `{gas: "> 50"}`},
		{"Issue,North,South fallback,South red line\nGas,40,65,min 60\n", northSouth, `{gas: "< 60"}`},
		{"South red line,South position,North position,Issue\nmin 60,75,40,Gas\n", "members: [south, north]", `{gas: "< 60"}`},
		{"Issue,Sudan,Sudan red line,Sudan Liberation Army\nAid,Now,Now,Later\n", "members: [sudan, sudan-liberation-army]"},
		{"Issue,North,,,South,,\n,Position,Fallback position,Red line,Position,Fallback position,Red line\nGas,40,45,max 50,70,,\n", northSouth, "{gas: 45}", `{gas: "> 50"}`},
		{"Issue,Kind,North,South\nGas,Position,40,75\n,Red line,50,60\n", "REFUSED", "B2: Positions, fallbacks and red lines need columns"},
	}...)
}

// TestTwoReadings wants one mistake with two commands, and that each of them reads the sheet.
func TestTwoReadings(t *testing.T) {
	for csv, members := range map[string][2]string{
		",Aldria,Borvia\nEld,Ours,Theirs\n":                                      {"[aldria, borvia]", "[eld]"},
		",Kenya,EU\nChad,Ours,Theirs\n":                                          {"[kenya, eu]", "[chad]"},
		"Group,Policy,Eld\nReds,Left,Ours\nBlues,Right,Theirs\n":                 {"[eld]", "[reds, blues]"},
		"Dispute,State,Rebels\nCeasefire,Now,Later\nBorder,Open,Shut\n":          {"[state, rebels]", "[now, open]"},
		"Wer,Was,Position\nAa,Eld,ja\nAa,Fen,nein\nBb,Eld,nein\nBb,Fen,ja\n":     {"[aa, bb]", "[eld, fen]"},
		"Party,Issue,May,June\nAa,Eld,p,q\nAa,Fen,r,s\nBb,Eld,t,u\nBb,Fen,v,w\n": {"{p: p, t: t}", "{q: q, u: u}"},
		"Issue,Aldria,Borvia,Cestra\nTroops,100,5,7\n,200,10,8\nAid,1,2,3\n":     {"B4: “Aid” has only one value", "A3: This row belongs to no article"},
	} {
		lines := strings.Split(told(t, csv, onTheCommandLine), "\n")
		if len(lines) != 4 || lines[0] != "REFUSED" {
			t.Errorf("%s\ngot %q, want a question and two commands", csv, lines)
			continue
		}
		for i, line := range lines[2:] {
			_, flags, _ := strings.Cut(line, "parley import s.csv --layout ")
			layout, role, hasRole := strings.Cut(flags, " --column ")
			o := positions.Options{Layout: positions.Layout(layout)}
			if hasRole {
				o.Roles = []string{role}
			}
			if got := told(t, csv, o); !strings.Contains(got, members[i]) {
				t.Errorf("%s\n%s\ngot %s\nwant %s", csv, line, got, members[i])
			}
		}
	}
	want(t, positions.Options{}, []string{",Aldria,Borvia\nEld,Ours,Theirs\n", "REFUSED", "choose the layout with one row for each party", "!--layout"})
}

func TestChosenRolesWin(t *testing.T) {
	const sheet = "Issue,North (by North),South,South red line,Isle\nGas,40,70,min 60,50\n"
	want(t, positions.Options{Roles: []string{"B=draft"}}, []string{sheet, "members: [south, isle]"})
	want(t, positions.Options{Roles: []string{"D=notes"}}, []string{sheet, "members: [north, south, isle]", "!red_lines", "!unread"})
	want(t, positions.Options{Roles: []string{"South=notes"}}, []string{sheet, "members: [north, isle]", "!60"})
	// The layout stays when the column that told it is set aside.
	want(t, positions.Options{Roles: []string{"B=notes"}}, []string{",North,Borvia,Cestra\nEld,Ours,Theirs,Half\n", "members: [borvia, cestra]"})
	want(t, positions.Options{Roles: []string{"D=notes"}}, []string{"Issue,Amount,Aldria,Borvia\nEld,100,5,10\n,200,10,5\n", "members: [aldria]", "value-100: 5"})
}

func TestBoundsInWords(t *testing.T) {
	const two, three = "Issue,North,South\n", "Issue,North position,North fallback,North red line,South position\n"
	want(t, onTheCommandLine, [][]string{
		{two + "Gas,No more than 50% (red line),At least 40% (red line?)\n", `- {gas: "> 50"}`, "unsure:\n        red_lines:\n          - {gas: \"< 40\"}", "quantity: 0..100,", "gas: 50\n", "gas: 40\n", "!needs", "!unread"},
		{two + "Gas,More than 50 (red line),refuses more than 70\n", `{gas: "<= 50"}`, "gas: 51\n", `{gas: "> 70"}`, "!gas: 70"},
		{two + "Gas,at most 2.5 bcm (red line),100 bcm\n", "quantity: 0..1000, unit: bcm", `"> 2.5"`},
		{two + "Term,at least ten years (red line),1 year\n", `term: "< 10"}`, "unit: years"},
		{two + "Fund,not above $1 billion (red line),$500 million\n", `"> 1000000000"`, "fund: 500000000"},
		{two + "Fund,not above $1 billion (red line),$2 billion\n", `"> 1"`, `unit: "billion $"`},
		{two + "Cold,at least –٥ (red line),‒१०\n", `{cold: "< -5"}`, "cold: -10"},
		{two + "Troops,\"max 4,500 (red line)\",9000\n", `"> 4500"`, "read in thousands"},
		{two + "Flow,\"max 4,500 (red line)\",3\n", "REFUSED", "B2: ", "two meanings"},
		{three + "Gas,40%,50%,No more than 50%,75%\n", `- {gas: "> 50"}`, "accepts:\n        - {gas: 50}", "limits on 1 number and accepts 1 value", "gas: 40\n", "!unread"},
		{three + "Gas,40,up to 45,\"min 30, max 50\",75\n", `{gas: "< 30"}`, `{gas: "> 50"}`, "accepts:\n        - {gas: \"<= 45\"}"},
		{"Issue,North,North bottom line,South\nGas,40,max 50,75\nAid,Now,Later,Later\n", `{gas: "> 50"}`, "heading: Bottom line, words: Later", "!{aid: later}"},
		{"Party,Issue,Red line\nNorth,Gas,max 50\nSouth,Gas,min 60\n", northSouth, `{gas: "> 50"}`, `{gas: "< 60"}`},
		{"Article,Value,North,North red line,North fallback,South\nGas,0 to 100 %,,at most 50%,45,at least 60% (red line)\nAid,Now,,never,x,\n,Later,,,,\n",
			northSouth, `{gas: ">= 51"}`, `{gas: "<= 59"}`, "{gas: 45}", "{aid: now}", "words: never"},
		{"Article,Value,North\nAid,Now,–١٠\n,Later,‒5\n", "now: -10, later: -5"},
		{two + "Aid,١,–١\n", "red_lines:\n        - {aid: true}"},
		{three + "Gas,40,45,refuses more than 50,75\n", `{gas: "> 50"}`, "{gas: 45}", "!unread"},
		{"Party,Issue,Position,Red line\nNorth,Gas,40,max 50\nNorth,Gas,40,max 55\n", "REFUSED", "D3: D2 has another red line of North"},
		// A position is no limit.
		{two + "Gas,at most 50%,at least 60%\n", "choice:", "!red_lines", "!unread", "B2, “at most 50%”: it is what North asks for"},
		{two + "Gas,at most 50%,at least 60% (red line)\n", `{gas: "< 60"}`, `!"> 50"`, "words: at most 50%"},
	}...)
}

func TestWhatHasTwoMeaningsIsQuoted(t *testing.T) {
	const two, three = "Issue,North,South\n", "Issue,North position,North fallback,North red line,South position\n"
	const spellings = "write “at least 50%” or “at most 50%”"
	for _, c := range [][]string{
		{two + "Gas,50% (red line),60%\n", "B2, ", spellings, `words: "50% (red line)"`},
		{two + "Gas,50% (red line),Equal shares\n", "B2, ", spellings},
		{two + "Flow,40 bcm (red line),40 bcm\n", "“at least 40 bcm”"},
		{two + "Term,30 days (red line),6 months\n", "“at least 30 days”"},
		{two + "Gas,Cap of 50% (red line),Floor of 40% (red line)\n", "C2, ", "which numbers are refused"},
		{two + "Gas,50% max (red line),40% min (red line)\n", "B2, ", "C2, "},
		{two + "Troops,No more than 500 (red line),None\n", "not all numbers in one unit"},
		{two + "Term,at least 6 months (red line),2 years\n", "not all numbers in one unit"},
		{two + "Aid,Red line: no delay,Later\n", "heading: Position"},
		{three + "Gas,40%,,50%,50%\n", "D2, ", spellings},
		{three + "Gas,50%,,✓,60%\n", "D2, ", spellings},
		{three + "Gas,40%,,over 50%,75%\n", "D2, ", spellings},
		{three + "Gas,40%,,at least 50%,75%\n", "D2, ", "its own position"},
		{three + "Police,National,,No separate force,Separate force\n", "{party: north, term: police, heading: Red line, words: No separate force}"},
		{three + "Police,National,Regional?,,Local\n", "heading: Fallback", "!accepts"},
		{three + "Aid,Now,,,Later\nCourts,,,No foreign judges,\n", `{party: north, heading: "Courts, Red line", words: No foreign judges}`},
		{"Issue,North,South,Red lines\nAid,Now,Later,North: no delay\n", northSouth, `{term: aid, heading: Red lines, words: "North: no delay"}`},
		{"Issue,North,South,Known red lines\nAid,Now,Later,No delay\n", northSouth, "heading: Known red lines"},
		{"Party,Aid,Red lines\nNorth,Now,No delay\nSouth,Later,\n", "{party: north, heading: Red lines, words: No delay}", "!red-lines:"},
		{two + "Aid,Now,Later\nAid: red line,No delay,\n", `heading: "Aid: red line"`},
		{"Issue,North,South,Draft\nAid,Now,Later,Soon (red line)\n", "{term: aid, heading: Draft,"},
	} {
		want(t, onTheCommandLine, append(c, "\nunread:", "!needs:", "!red_lines:"))
	}
	want(t, onTheCommandLine, [][]string{
		{three + "Gas,40%,60%,max 50%,75%\n", `"> 50"`, "heading: Fallback, words: 60%", "!accepts:"},
		{"Issue,North,South,Bridge\nGas,max 50 (red line),75,Split it\n", `"> 50"`, "words: Split it"},
		{"Issue,North,South,East\nAid,✓,✗,Partly\n", "{party: east, term: aid, heading: Position, words: Partly}"},
	}...)
}

func TestNeedsAndFallbacksInWords(t *testing.T) {
	const two, three = "Issue,North,South\n", "Issue,North position,North fallback,North red line,South position\n"
	for _, c := range [][]string{
		{two + "Borders,1967 borders (red line),Current lines\n", "needs:\n        - {borders: 1967-borders}", "just this value"},
		{two + "Status,Two states (red line),One state\n", "needs:\n        - {status: two-states}"},
		{three + "Police,National,Regional,,Local\n", "accepts:\n        - {police: regional}", "police: national\n", "!needs:"},
		{three + "Police,National,Same as South,,Local\n", "accepts:\n        - {police: local}"},
		{three + "Police,National,Local,Local,Local\n", "needs:\n        - {police: [national, local]}", "!red_lines"},
		{three + "Police,National (red line),Regional,,Local\n", "needs:\n        - {police: [national, regional]}"},
		{three + "Police,National,Regional,Local?,Local\n", "unsure:\n        red_lines:\n          - {police: local}", "{police: regional}"},
		{three + "Police,National,None,none,Local\nAid,Now,n/a,–,Later\n", "north:\n    name: North\n    policy: {}", "recorded: C3."},
	} {
		want(t, onTheCommandLine, append(c, "!unread"))
	}
}

func TestDateAboveTheTable(t *testing.T) {
	const table, date = "Issue,North,South\nZone,Wide,Narrow\n", "as_of: 13 February 2020\n"
	want(t, onTheCommandLine, [][]string{
		{"As of 13 February 2020\n" + table, date, "title: Positions\n"},
		{"Nile talks\n(as of 2020-02-13)\n" + table, date, "title: Nile talks\n", "!Row 2"},
		{"As of:,13.02.2020\nNile talks\n" + table, date, "title: Nile talks\n"},
		{"As of February 13, 2020\n" + table, date},
		{"Nile talks,,As of 13 Feb 2020\n" + table, date, "title: Nile talks\n"},
		{"Nile talks\nAs of 13 February 2020 (after North's hint)\n" + table, date, "only its date was read"},
		{"As of 13 February 2020\nParty,Zone\nNorth,Wide\nSouth,Narrow\n", date, northSouth},
		{"As of May 2020\n" + table, "as_of: May 2020\n"},
		{"As of 03/04/2020\n" + table, "03/04/2020"},
		{"Nile talks as of 13 February 2020\n" + table, "title: Nile talks as of 13 February 2020\n", "!as_of"},
		{"As of right or by treaty\n" + table, "title: As of right or by treaty\n", "!as_of"},
	}...)
}
