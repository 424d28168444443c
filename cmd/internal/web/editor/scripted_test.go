package editor_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

const neutralOnly = "{policy: {accepts: [{watchers: neutral}]}}"

// pact returns a scripted file with a reaction, after some replacements.
func pact(t *testing.T, oldNew ...string) string {
	t.Helper()
	text, err := os.ReadFile("testdata/pact.yaml")
	if err != nil {
		t.Fatal(err)
	}
	return strings.NewReplacer(oldNew...).Replace(string(text))
}

func TestWhichFilesHaveOnlyARun(t *testing.T) {
	proposal, _, _ := strings.Cut(pact(t), "  - {at: day 2")
	for text, want := range map[string]any{
		pact(t): true,
		pact(t, "dune: {}", "dune: {policy: scripted}"):                 true,
		pact(t, "dune: {}", "dune: "+neutralOnly):                       nil,
		pact(t, "dune: {}", "dune: {scores: {watchers: {neutral: 5}}}"): nil,
		proposal: nil,
	} {
		if b := ask(t, newEngine(), "board", object{"text": text}); b["onlyRun"] != want || b["plan"] != "pact" {
			t.Errorf("onlyRun is %v, want %v (%v):\n%s", b["onlyRun"], want, b["problems"], text)
		}
	}
}

func TestCellsOfScriptedCapitals(t *testing.T) {
	e, text := newEngine(), pact(t, "cedar: {}", "cedar: "+neutralOnly)
	change := object{"plan": "pact", "party": "dune", "term": "watchers", "value": "neutral", "position": "accepts"}
	if a := ask(t, e, "edit", object{"text": text, "change": change}); !strings.Contains(fmt.Sprint(a["error"]), "Dune, because its votes are scripted") {
		t.Errorf("a cell of a capital with a scripted no gives %v", a)
	}
	for _, line := range lastIn(ask(t, e, "board", object{"text": text})["versions"]).([]any) {
		if cell, _ := line.(object)["cells"].(object)["alder"].(object); cell["text"] != "consented" {
			t.Errorf("Alder has consented, and its cell is %v", cell)
		}
	}
}

func TestCompareKnowsACitedVeto(t *testing.T) {
	const text = `format: 2
capitals: {alder: {}, birch: {}, cedar: {policy: consent}}
procedure: {rule: majority, veto: [birch], window: 4d}
plans:
  wide: {terms: {zone: 30 km}}
  narrow: {terms: {zone: 5 km}}
script:
  - {at: day 1, propose: wide, by: cedar}
  - {at: day 2, veto: wide, citing: zone, by: birch}
  - {when: {recorded: veto}, after: 1d, propose: narrow, by: cedar}
  - {at: day 4, consent: narrow, by: [alder, birch]}
`
	line := lastIn(ask(t, newEngine(), "compare", object{"text": text, "plans": []string{"narrow", "wide"}})["lines"]).(object)
	if line["free"] == "either" || lastIn(line["values"]).(object)["by"] != "Birch" {
		t.Errorf("Birch has vetoed 30 km, and the comparison has %v", line)
	}
}

func TestAPartysCopyHasNoReactions(t *testing.T) {
	s, err := scenarios.Parse("pact.yaml", edit.WithEarlierFormat([]byte(pact(t))))
	if err != nil {
		t.Fatal(err)
	}
	r, err := sim.PlayVariant(t.Context(), s, sim.Options{On: sim.Direct})
	if err != nil {
		t.Fatal(err)
	}
	own, err := (&report.Run{Scenario: s, Report: r}).For("birch")
	if err != nil {
		t.Fatal(err)
	}
	for one, want := range map[*sim.Report]bool{r: true, own.Report: false} {
		if data, _ := json.Marshal(one.Timeline); strings.Contains(string(data), "SetsOff") != want {
			t.Errorf("SetsOff is wanted: %v; got %s", want, data)
		}
	}
}

func lastIn(list any) any { return list.([]any)[len(list.([]any))-1] }

// drawPact mixes policies, scripted answers and a fault.
func drawPact(t *testing.T, r *rand.Rand) string {
	policy := pick(r, neutralOnly, neutralOnly, "{policy: {replies_in: 2d}}", "{policy: object}")
	who := pick(r, "alder", "birch", "dune", "dune")
	text := pact(t, who+": {}", who+": "+policy, "majority, veto: [alder, birch]", pick(r, "unanimous", "majority, veto: [birch]"),
		"day 4", pick(r, "day 4", "day 5"), "object:", pick(r, "object:", "consent:", "consent:"), "40d", pick(r, "3d", "40d"))
	fault := fmt.Sprintf("  - {at: day %d, crash: %s, for: %dd}\n", 2+r.IntN(3), pick(r, "alder", "birch", "dune"), 1+r.IntN(6))
	return text + pick(r, "", fault, fault)
}

// TestBothTabsTellOneRun compares each outcome and day that Terms names with the bar of the plan on Run.
func TestBothTabsTellOneRun(t *testing.T) {
	texts := []string{pact(t, "dune: {}", "dune: "+neutralOnly) + "  - {at: day 2, crash: dune, for: 3d}\n"}
	for seed := range max(30, depth.Cases(uint64(300))) {
		texts = append(texts, drawPact(t, rand.New(rand.NewPCG(seed, 0))))
	}
	dated := regexp.MustCompile(`(adopted|rejected|lapsed|expired) on day \d+`)
	ofAnotherRun := regexp.MustCompile(`without the crash, (the plan|v\d) would [^.]*\.`)
	e, compared := newEngine(), 0
	for _, text := range texts {
		facts, outcome := factsOfBar(ask(t, e, "play", object{"text": text}))
		board := ask(t, e, "board", object{"text": text})
		words := strings.Fields(strings.ToLower(fmt.Sprint(board["answer"], lastIn(board["frames"]))))
		told := ofAnotherRun.ReplaceAllString(strings.Join(words, " "), "")
		for _, claim := range dated.FindAllString(told, -1) {
			if compared++; !facts[claim] {
				t.Errorf("Terms says %q in %q, and Run has %v:\n%s", claim, told, facts, text)
			}
		}
		comparison := ask(t, e, "compare", object{"text": text, "plans": []string{"pact", "pact"}})
		for _, tabs := range []any{board["tabs"], comparison["drafts"]} {
			badge := strings.ToLower(lastIn(tabs).(object)["badge"].(string))
			if !strings.Contains(badge, strings.TrimSuffix(outcome, "d")) { // also "would lapse"
				t.Errorf("Terms says %q, and Run %q:\n%s", badge, outcome, text)
			}
		}
	}
	if compared < len(texts)/2 {
		t.Errorf("only %d days were compared in %d files", compared, len(texts))
	}
}

// factsOfBar returns the states of the only plan, such as "adopted on day 4", and the last one without its day.
func factsOfBar(played object) (facts map[string]bool, last string) {
	run := lastIn(played["film"].(object)["runs"]).(object)
	facts = map[string]bool{}
	for _, x := range run["course"].(object)["spans"].([]any) {
		if span := x.(object); span["plan"] != nil {
			last = strings.Replace(span["kind"].(string), "in-force", "adopted", 1)
			since := span["from"].(float64) - run["start"].(float64)
			facts[fmt.Sprintf("%s on day %d", last, int(since)/day+1)] = true
		}
	}
	return facts, last
}

func TestADraftBesideOnePolicyHasOneVerdict(t *testing.T) {
	const draft = "plans:\n  trial: {working: true, terms: {zone: 15 km, watchers: neutral}}\n"
	text := pact(t, "cedar: {}", "cedar: {policy: {}}", "plans:\n", draft, "script:\n", "script:\n  - {at: 0h, propose: trial, by: cedar}\n")
	board := ask(t, newEngine(), "board", object{"text": text, "plan": "trial"})
	wantParts(t, "the board", fmt.Sprint(board), "WOULD LAPSE", "!could pass", "!outside the limits")
}
