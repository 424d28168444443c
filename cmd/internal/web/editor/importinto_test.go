package editor_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/node/support/child"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
)

const secondRound = `scenario: s
capitals:
  north:
    name: North
    policy:
      red_lines: [{first: a}, {first: b, second: a}] # from the press
      unsure: {red_lines: [{zone: "> 20"}], needs: {third: [a, c]}}
  south:
    name: South
    scores: {second: {a: 0, b: 20}}
    walk_away: 10
    policy: {red_lines: {zone: "< 2.5"}, accepts: [{first: b, second: b}]}
  isle: {name: Isle, role: mediator}
terms:
  first: {title: 1. Monitors, choice: {a: UN, b: OSCE}}
  second: {title: 2. Crossing, choice: {a: 1-2, b: 3-4}, wording: "{value} lanes"}
  third: {title: 3. Revenue, choice: {a: 50%, b: 2/3, c: Total}}
  zone: {title: 4. Zone, quantity: 0..30, unit: km}
  amnesty: {title: 5. Amnesty, flag: true}
procedures:
  signing: {stages: [{members: [north, south], rule: unanimous, window: 5d}]}
plans:
  truce: {title: Draft A, terms: {first: a, second: b, third: a, zone: 5, amnesty: true}}
  memo: {title: Memo, based_on: truce, terms: {second: a}}
script:
  - {at: 0h, propose: truce, by: isle}
  - {at: 0h, propose: memo, by: south}
`

// secondSheet is the sheet of secondRound as Parley 0.4.0 wrote it: each title once, and no trades.
const secondSheet = `Article,Value,Draft A,Memo (by South),North,South,Wording
1. Monitors,UN,x,x,refuses,,
,OSCE,,,,accepts,
2. Crossing,1-2,,x,,0,{value} lanes
,3-4,x,,,accepts 20,{value} lanes
3. Revenue,50%,x,x,needs?,,
,2/3,,,,,
,Total,,,needs?,,
4. Zone,0 to 2.4 km by 0.1,,,,refuses,
,2.5 to 20 km by 0.1,5,5,,,
,20.1 to 30 km by 0.1,,,refuses?,,
5. Amnesty,yes,x,x,,,
,no,,,,,
Walks away below,,,,,10,
`

// TestUnchangedSheetChangesNothing lets whole sheets, parties' own and parts return.
func TestUnchangedSheetChangesNothing(t *testing.T) {
	exported := export(t, secondRound, "csv", "").Content
	if !strings.Contains(exported, "\n1. Monitors,UN,x,x,refuses,,\n1. Monitors,OSCE,,,only with 2: 3-4,accepts,\n") {
		t.Errorf("got the sheet\n%s", exported)
	}
	sheets := []string{
		exported,
		secondSheet, strings.NewReplacer("50%", "50.00%", "2/3", "02/03/26").Replace(secondSheet),
		"Article,Value,Draft A,North,South\n1. Monitors,UN,x,refuses,\n,OSCE,,,accepts\n",
		"Article,Value,Draft A,North\n3. Revenue,Total,,needs\n,2/3,,\n4. Zone,21 to 30 km,,refuses\n,6 to 20 km,,\n",
		"Issue,Memo (by South)," + "Notes\n1. Monitors,UN,\n3. Revenue,50%,\n",
	}
	for _, reader := range []string{"north", "south", "isle", model.Everyone} {
		sheets = append(sheets, export(t, secondRound, "csv", reader).Content)
	}
	for _, sheet := range sheets {
		if x, err := editor.ImportFile(t.Context(), "s.csv", []byte(sheet), editor.ImportOptions{Into: secondRound}); err != nil {
			t.Errorf("%v\n%s", err, sheet)
		} else if x.Text != secondRound || len(x.Changes) > 0 {
			t.Errorf("%s\nchanges %q, %q", sheet, linesOnlyIn(x.Text, secondRound), x.Changes)
		}
	}
}

// TestOwnSheetsReturn does the same for each capital of the library.
func TestOwnSheetsReturn(t *testing.T) {
	t.Parallel()
	for _, id := range scenarios.All() {
		text := library(t, id)
		s, err := scenarios.Parse("-", edit.WithEarlierFormat([]byte(text)))
		if err != nil {
			t.Fatal(err)
		}
		for i, c := range s.Charter.Capitals {
			if i > 5 || i > 1 && testing.Short() {
				break
			}
			if x, err := exportOf(t, text, "csv", c.ID); err == nil {
				if y, err := editor.ImportFile(t.Context(), "s.csv", []byte(x.Content), editor.ImportOptions{Into: text}); err != nil {
					t.Errorf("%s, %s: %v", id, c.ID, err)
				} else if y.Text != text {
					t.Errorf("%s, %s: it changes by %q", id, c.ID, linesOnlyIn(y.Text, text))
				}
			}
		}
	}
}

func TestSecondRound(t *testing.T) {
	for _, c := range []struct {
		edits, same, want []string
	}{
		{[]string{"1. Monitors", "6. Monitors"}, nil, []string{"first: {title: 6. Monitors, choice: {a: UN, b: OSCE}}", "!monitors:"}},
		{[]string{"1. Monitors", "1. Verification"}, nil, []string{"first: {title: 1. Verification,", "!verification:", "“1. Monitors” is now called “1. Verification”"}},
		{[]string{"5. Amnesty", "5. Pardons"}, nil, []string{"REFUSED", "--same " + child.Quote("5. Amnesty=5. Pardons"), "--new " + child.Quote("5. Pardons")}},
		{[]string{"5. Amnesty", "5. Pardons"}, []string{"5. Amnesty=5. Pardons"}, []string{"amnesty: {title: 5. Pardons,", "!pardons:"}},
		{[]string{"5. Amnesty", "5. Pardons", "Draft A", "Draft A (by the mediator)"}, []string{"=5. Pardons"}, []string{"pardons: {title: 5. Pardons,", "kept in the scenario: the term “5. Amnesty”"}},
		{nil, []string{"a=b"}, []string{"REFUSED", "“a=b” does not match anything"}},
		{[]string{",North,", ",The North,", "UN,x,x,refuses", "UN,x,x,"}, []string{"North=The North"}, []string{"name: The North", "red_lines: [{first: b, second: a}] # from the press", "[north, south]"}},
		{[]string{",North,", ",Aldria,"}, []string{"North=Aldria"}, []string{"name: Aldria", "[north, south]"}},
		{[]string{",North,", ",Aldria,", "UN,x,x,refuses", "UN,x,x,"}, nil, []string{"REFUSED", "a new party, “Aldria”, but is missing “North”"}},
		{[]string{",North,", ",Aldria,", "UN,x,x,refuses", "UN,x,x,accepts"}, []string{"=Aldria"}, []string{"[north, south, aldria]", "kept in the scenario: the party North"}},
		{[]string{",North,", ",Aldria,", "UN,x,x,refuses", "UN,x,x,accepts"}, nil, []string{"REFUSED"}},
		{[]string{"Wording\n", "Wording,East,West\n"}, nil, []string{"[north, south, east, west]"}},
		{[]string{"Draft A", "Geneva text"}, nil, []string{"truce: {title: Draft A,", "keeps its title"}},
		{[]string{"Draft A", "Geneva text (by the mediator)"}, nil, []string{"truce: {title: Geneva text,"}},
		{[]string{"(by South)", "(by North)"}, nil, []string{"propose: memo, by: north"}},
		{[]string{"UN,x,x,refuses", "UN,x,x,refuses?", "Total,,,needs?", "Total,,,needs", "x,needs?", "x,needs"}, nil,
			[]string{"needs: [{third: [a, c]}]", `unsure: {red_lines: [{zone: "> 20"}, {first: a}]}`, "red_lines: [{first: b, second: a}]"}},
		{[]string{",OSCE,,,,accepts", ",OSCE,,,,refuses"}, nil, []string{`red_lines: [{zone: "< 2.5"}, {first: b}], accepts: [{second: b}]`}},
		{[]string{",OSCE,", ",The OSCE,"}, nil, []string{"{a: UN, b: The OSCE}"}},
		{[]string{",2/3,,,,,\n", ""}, nil, []string{"b: 2/3", "of term 3 the value “2/3”"}},
		{[]string{",,,,,10,", ",,,,,,"}, nil, []string{"scores:", "!walk_away"}},
		{[]string{"{value} lanes\n,", "One lane\n,"}, nil, []string{`wording: {a: One lane, b: "{value} lanes"}`}},
		// Memo is based on Draft A, and must keep its own values.
		{[]string{"UN,x,x", "UN,,x", "OSCE,,", "OSCE,x,", "Draft A", "Draft A (by the mediator)"}, nil, []string{"terms: {first: b, second: b", "terms: {second: a, first: a}"}},
		{[]string{"yes,x,x", "yes,x,"}, nil, []string{"without: [amnesty]"}},
	} {
		sheet := strings.NewReplacer(c.edits...).Replace(secondSheet)
		if x, err := editor.ImportFile(t.Context(), "s.csv", []byte(sheet), editor.ImportOptions{Into: secondRound, Same: c.same}); err == nil && (x.Text == secondRound) != (x.Changes == nil) {
			t.Errorf("%q: the changes %q are listed as %q", c.edits, linesOnlyIn(x.Text, secondRound), x.Changes)
		}
		wantParts(t, strings.Join(c.edits, " → "), importAll(t, "s.csv", sheet, editor.ImportOptions{Into: secondRound, Same: c.same}), c.want...)
	}
	into := func(sheet string) string {
		return importAll(t, "s.csv", sheet, editor.ImportOptions{Into: secondRound})
	}
	wantParts(t, "a part", into("Article,Value,Draft A (by the mediator)\n1. Monitors,UN,\n,OSCE,x\n"), "terms: {second: a, first: a}", "walk_away: 10", "the draft “Memo”; the parties North and South")
	wantParts(t, "a value in a part", into("Article,Value,South\n1. Monitors,AU,\n,OSCE,accepts\n"), "REFUSED", "a new value, “AU”, but is missing “UN”")
	wantParts(t, "positions in words", into("Issue,North,South\n1. Monitors,AU,UN\n"), "{a: UN, b: OSCE, au: AU}", "{first: a}, {first: b, second: a}", "propose: paper-of-north, by: north")
	wantParts(t, "a capital without a vote", into("Article,Value,Isle\n1. Monitors,UN,accepts\n"), "policy: {otherwise: silence, accepts: [{first: a}]}", "[north, south]")
	wantParts(t, "another spelling", importAll(t, "s.csv", "Article,Value,Bogota\u0301\n5. Amnesty,yes,\n", editor.ImportOptions{Into: strings.Replace(secondRound, "North", "Bogotá", 1)}), "[north, south]")
}

// TestANewDraftIsNoPartysPaper adds a third draft to a file in which only the parties have tabled any.
func TestANewDraftIsNoPartysPaper(t *testing.T) {
	const first = "Article,Value,Memo (by North),Note (by South),North,South\nMonitors,UN,x,,,refuses\n,OSCE,,x,refuses,\n,Joint,,,,\n"
	old, err := editor.ImportFile(t.Context(), "s.csv", []byte(first), editor.ImportOptions{})
	if err != nil {
		t.Fatal(err)
	}
	for _, heading := range []string{"Geneva text", "Geneva text (by Isle)", "Geneva text (by the mediator)"} {
		sheet := "Article,Value,Memo (by North),Note (by South)," + heading + ",North,South\nMonitors,UN,x,,,,refuses\n,OSCE,,x,,refuses,\n,Joint,,,x,,\n"
		x, err := editor.ImportFile(t.Context(), "s.csv", []byte(sheet), editor.ImportOptions{Into: old.Text})
		if err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(x.Text, "by: mediator}") {
			t.Errorf("%s: the mediator must propose it; got\n%s", heading, x.Text)
		}
	}
}

func TestASheetInventsNoProposer(t *testing.T) {
	const (
		parties = "format: 2\nterms: {zone: {choice: [narrow, wide]}}\ncapitals:\n" +
			"  north: {policy: {red_lines: [{zone: wide}]}}\n  south: {policy: {needs: [{zone: wide}]}}\n"
		isle = "  isle: {role: mediator}\n"
		vote = "procedure: {rule: unanimous, members: [north, south], window: 5d"
		idea = "plans:\n  idea: {title: Idea, terms: {zone: wide}"
		step = "script:\n  - {at: 0h, propose: idea, by: south"
	)
	nobody := []string{"Nobody proposes “Idea”", "propose: idea, by: CAPITAL", "!script:"}
	for _, c := range []struct {
		rest, label string
		want        []string
	}{
		{"", "(by the mediator)", nobody},
		{"", "(private)", nobody},
		{vote + "}\n", "", nobody},
		{isle + vote + ", proposers: [south]}\n", "", nobody},
		{"  isle: {role: mediator, policy: {red_lines: [{zone: wide}]}}\n", "", nobody},
		{idea + ", working: true}\n", "(by the mediator)", nobody},
		{isle, "(by the mediator)", []string{"by: isle"}},
		{isle + vote + ", proposers: [north, isle]}\n", "", []string{"by: isle"}},
		{idea + "}\n", "(by South)", []string{"by: south"}},
		{idea + "}\n" + step + "}\n", "(private)", []string{"working: true", "by: south, consents: false"}},
		{idea + ", working: true}\n" + step + "}\n", "(by the mediator)", []string{"working: true", "stays private"}},
		{idea + ", working: true}\n" + step + ", consents: false}\n", "(by South)", []string{"!working:", "!consents:"}},
	} {
		sheet := "Term,Value,Idea " + c.label + ",North,South\nzone,narrow,,,\n,wide,x,refuses,needs\n"
		got := importAll(t, "s.csv", sheet, editor.ImportOptions{Into: parties + c.rest})
		wantParts(t, c.rest+c.label, got, c.want...)
	}
}

func TestAnUnknownPartyNeedsAnAnswer(t *testing.T) {
	const whole = "Article,Value,First draft,North Aldria,South\nStart,At once,x,refuses,accepts\n,Later,,accepts,refuses\n"
	x, err := editor.ImportFile(t.Context(), "s.csv", []byte(whole), editor.ImportOptions{})
	if err != nil {
		t.Fatal(err)
	}
	wantParts(t, "a new import", x.Text, "format: 2\n", "!horizon", "!north-aldria", "!first-draft")
	for answer, want := range map[string][]string{
		"":                  {"REFUSED", "--same " + child.Quote("North Aldria=East"), "--new East"},
		"=East":             {"name: East", "east]"},
		"North Aldria=East": {"name: East", "!east:"},
	} {
		o := editor.ImportOptions{Into: x.Text}
		if answer != "" {
			o.Same = []string{answer}
		}
		wantParts(t, answer, importAll(t, "s.csv", "Article,Value,East,South\nStart,At once,refuses,accepts\n", o), want...)
	}
}
