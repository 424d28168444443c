package editor_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/simtest/grown"
)

func library(t testing.TB, id string) string {
	t.Helper()
	_, src, err := scenarios.Open(id)
	if err != nil {
		t.Fatal(err)
	}
	return string(src)
}

// each joins some fields of each object in a list.
func each(list any, fields ...string) string {
	var all []string
	items, _ := list.([]any)
	for _, item := range items {
		var parts []string
		for _, field := range fields {
			if x := item.(object)[field]; x != nil {
				parts = append(parts, fmt.Sprint(x))
			}
		}
		all = append(all, strings.Join(parts, " "))
	}
	return strings.Join(all, " | ")
}

// shown writes a board as the page shows it at the end.
func shown(t *testing.T, text, plan string) string {
	t.Helper()
	b := ask(t, newEngine(), "board", object{"text": text, "plan": plan})
	frames, _ := b["frames"].([]any)
	if len(frames) == 0 {
		t.Fatalf("%v\n%s", b, text)
	}
	end, top := frames[len(frames)-1].(object), b["answer"].(object)
	lines := []string{fmt.Sprint("answer: ", top["headline"], " ", strings.ReplaceAll(each(top["lead"], "text"), " | ", ""), " ", each(top["offers"], "text")),
		"tables: " + tables(top), "tabs: " + each(b["tabs"], "title", "badge", "note"), fmt.Sprint("open: ", b["plan"]), "verdict: " + each([]any{end}, "headline", "reason", "rest"),
		"heads: " + each(end["heads"], "name", "word", "detail", "points"), "groups: " + each(b["groups"], "title", "terms"), "story: " + each(frames, "story"), fmt.Sprint(end["state"], end["steps"])}
	for _, l := range b["versions"].([]any)[int(end["version"].(float64))].([]any) {
		l := l.(object)
		rail, _ := l["rail"].(object)
		lines = append(lines, fmt.Sprint(each([]any{l}, "number", "title"), ": ", each(l["chips"], "label", "by"), " ", rail["notes"], " ", l["cells"]))
	}
	return strings.NewReplacer("\u00a0", " ", " <nil>", "", "map", "").Replace(strings.Join(lines, "\n"))
}

// tables writes the tables of the head.
func tables(top object) (all string) {
	for _, table := range objects(top["tables"]) {
		all += fmt.Sprint(table["title"], table["head"])
		for _, row := range objects(table["rows"]) {
			all += fmt.Sprint(" ", row["title"], ": ", each(row["cells"], "text"), ";")
		}
	}
	return all
}

func mustHave(t *testing.T, name, got string, wants ...string) {
	t.Helper()
	for _, want := range wants {
		if !strings.Contains(got, want) {
			t.Errorf("%s: %q is missing in\n%s", name, want, got)
		}
	}
}

func TestRealText(t *testing.T) {
	text := library(t, "points-28")
	mustHave(t, "the American draft", shown(t, text, ""),
		"answer: No deal exists within these limits. A deal needs two concessions.",
		"Territory: Kyiv | All of Donbas is de facto Russian; : Moscow | Talks begin from the line of contact;",
		"tabs: The American draft WOULD BE REJECTED Europe and Kyiv would refuse | The European version WOULD BE REJECTED Moscow would refuse",
		"verdict: Europe and Kyiv would refuse. All three must accept.",
		"heads: Europe would refuse 2 terms | Kyiv would refuse 5 terms | Moscow no known objection ",
		"groups: Limits clash [nato land] | Disputed [enlargement army nato-troops us-guarantee assets amnesty] | Different in the two drafts [non-aggression ",
		"6 Ceiling of the Ukrainian forces: 600,000 soldiers Kyiv [Kyiv below 800,000]",
		"7 Membership of NATO: Barred by the constitution Kyiv | Depends on a consensus of the members Moscow [kyiv:[kind:refuses position:refuses text:refuses] moscow:[kind:suits position:needs text:needs this]]")
	mustHave(t, "the European version", shown(t, text, "european"), "Europe its own paper", "Moscow would refuse 4 terms",
		"[europe:[kind:suits text:proposed this]]", "story: Europe proposes the plan.")
	c := ask(t, newEngine(), "compare", object{"text": text, "plans": []string{"american", "european"}})
	mustHave(t, "compare", fmt.Sprint(c["differ"], each(c["drafts"], "verdict"), each(c["lines"], "number", "free")), "15 of 28 terms differ",
		"Europe would refuse on 2 terms, Kyiv on 5. | Moscow would refuse on 4 terms.", "1 | 2 either | 3 no |", "6 800,000 or more | 7 no such value | 8 None", "14 Returned")
}

func TestBoard(t *testing.T) {
	const three = "terms: {jets: {flag: true}, assets: {choice: [frozen, free]}, land: {choice: [ceded, kept]}}\n" +
		"procedures: {p: {stages: [{members: [north, south], rule: unanimous, window: 5d}]}}\nplans: {peace: {terms: {jets: true, assets: frozen, land: kept}}}\nscript: [{at: 0h, propose: peace, by: envoy}]\n"
	limits := func(north, south string) string {
		return "scenario: s\ncapitals: {south: {policy: " + south + "}, north: {policy: " + north + "}, envoy: }\n" + three
	}
	const signed = "scenario: s\nstart: 2025-01-01\ncapitals: {north: , south: {policy: consent}}\nprocedures: {p: {stages: [{rule: unanimous, window: 5d}]}}\n"
	for name, c := range map[string][]string{
		"all limits": {limits("consent", "{red_lines: [{jets: true}, {assets: frozen}], needs: [{land: ceded}]}"), "heads: North would accept | South would refuse 3 terms",
			"A deal is three changes away.", "jets: yes | no;", "assets: frozen | free;", "jets: yes South | no", "assets: frozen South | free", "land: ceded | kept South"},
		"a need": {limits("consent", "{needs: [{land: ceded}]}"), "A deal is one change away.", "Click a value with ✓", "verdict: South would hold back. South would ask for “land: ceded”."},
		"left out": {limits("{red_lines: [{land: ceded}]}", "{red_lines: [{land: kept}]}"),
			"A deal needs one concession."},
		"across articles": {limits("{needs: [{jets: true}, {land: kept}]}", "{red_lines: [{jets: true, land: kept}]}"),
			"No deal exists within these limits. A deal needs one concession.", "South | jets: yes; land: kept;", "text:only with land: ceded"},
		"ties":      {limits("{needs: [{assets: free}]}", "{red_lines: [{jets: true, land: kept}]}"), "A deal is two changes away."},
		"points":    {strings.Replace(strait(t), "walk_away: 55", "walk_away: 99", 1), "No deal exists within these limits. A deal needs one concession."},
		"no limits": {limits("consent", "object"), "answer:  ", "verdict: South would refuse."},
		"two are late": {signed + "plans: {truce: {steps: {guns: {by: north, within: 14d}, tanks: {by: south, within: 14d}}}}\nscript: [" + proposal + "]\n",
			"answer: “truce” would be in force.", "North was late with “guns”. South was late with “tanks”.", "[guns North", "[tanks South"},
		"one quits": {signed + "plans: {truce: }\nscript: [" + proposal + ", {at: 3d, denounce: truce, by: south}]\n", "“truce” would be adopted, and collapse.", "heads: North its own paper | South quit", "It bound North; South until"},
		"two plans": {signed + "plans: {peace: , truce: , spare: }\nscript: [{at: 0h, propose: peace, by: south}, {at: 1d, object: peace, by: north}, {at: 2d, propose: truce, by: north}]\n",
			"tabs: peace REJECTED North objects | truce WOULD BE ADOPTED | spare NOT PROPOSED", "open: truce", "story: North proposes the plan. | South accepts. (automatic)\n"},
		"no plan":      {"scenario: s\ncapitals: {north: , south: }\n", "verdict: Nobody has proposed anything."},
		"an armistice": {library(t, "korea-1953"), "answer: They have a deal: “The armistice”."},
		"many parties": {library(t, "eu-council-vote"), "ccepts: "},
	} {
		mustHave(t, name, shown(t, c[0], ""), c[1:]...)
	}
}

func TestTheBoardPointsToNoTickThatItLacks(t *testing.T) {
	const talks = "format: 2\ncapitals: {north: {}, south: {policy: {red_lines: [{line: river}]}}}\nterms: {line: {choice: [river, ridge]}, watch: {choice: [un, joint]}}\n" +
		"plans: {truce: {terms: {line: river, watch: un}}}\nscript: [{propose: truce, by: north}]\n"
	if got := shown(t, talks, ""); !strings.Contains(got, "A deal exists") || strings.Contains(got, "Click a value") {
		t.Errorf("North has no policy, so no draft can pass, but: %s", got)
	}
}

func TestAddDraft(t *testing.T) {
	got := ask(t, newEngine(), "edit", object{"text": strait(t), "change": object{"plan": "strait", "draft": true}})
	mustHave(t, "a new draft", shown(t, got["text"].(string), got["plan"].(string)), "The text of the North WOULD BE REJECTED South would refuse | Draft 2 WOULD BE REJECTED South would refuse", "open: draft-2")
}

// longText returns a scenario with many articles and parties, each of which has five red lines.
func longText(articles, parties int) string {
	r := rand.New(rand.NewPCG(1, 0))
	var b strings.Builder
	b.WriteString("scenario: long\ncapitals:\n  envoy:\n")
	var members []string
	for i := range parties {
		members = append(members, fmt.Sprint("party", i))
		fmt.Fprintf(&b, "  party%d: {policy: {replies_in: 1d..3d, red_lines: [", i)
		for range 5 {
			fmt.Fprintf(&b, "{a%d: %s}, ", r.IntN(articles), []string{"less", "more", "more", "more", "more", "more"}[r.IntN(6)])
		}
		b.WriteString("]}}\n")
	}
	plan := "plans:\n  text:\n    terms:\n"
	b.WriteString("terms:\n")
	for i := range articles {
		fmt.Fprintf(&b, "  a%d: {title: %d. Article, choice: [less, some, more]}\n", i, i+1)
		plan += fmt.Sprintf("      a%d: less\n", i)
	}
	return b.String() + plan + "procedures: {p: {stages: [{members: [" + strings.Join(members, ", ") + "], rule: unanimous, window: 9d}]}}\nscript: [{at: 0h, propose: text, by: envoy}]\n"
}

// TestManyRefuse checks that those who refuse are named, although they have no columns.
func TestManyRefuse(t *testing.T) {
	mustHave(t, "200 articles", shown(t, longText(200, 27), ""), "changes away.", "Would refuse: Party", "no known objection: 10", "heads: \n")
}

// BenchmarkPress measures what the engine does between a press and the new verdict.
func BenchmarkPress(b *testing.B) {
	for _, c := range [][6]string{{"28", library(b, "points-28"), "american", "army", "650000", "700000"}, {"200", longText(200, 27), "text", "a0", "some", "more"},
		{"280", string(grown.Sheet{Articles: 280, Parties: 5, Drafts: 10}.Scenario()), "draft-1", "t1", "o1", "o2"}} {
		b.Run(c[0], func(b *testing.B) {
			e := newEngine()
			for i := 0; b.Loop(); i++ {
				b.StopTimer()
				text := fmt.Sprint(c[1], "#", i, "\n")
				ask(b, e, "counts", object{"text": text}) // the page has shown this text before
				b.StartTimer()
				edited := ask(b, e, "edit", object{"text": text, "change": object{"plan": c[2], "term": c[3], "value": c[4+i%2]}})
				ask(b, e, "board", edited)
			}
		})
	}
}
