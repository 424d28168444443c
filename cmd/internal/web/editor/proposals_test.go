//go:build !short

package editor_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

const truceHead = `format: 2
capitals: [north, south, isle]
procedure: {rule: majority, veto: [isle], window: 5d}
`

const truceScript = `script:
  - {at: day 1, propose: truce, by: north}
  - {at: day 2, veto: truce, by: isle}
`

// proposedTerms returns the terms that each step of the script proposes, in words.
func proposedTerms(s *model.Scenario) (all []map[string]string) {
	words := wording.WordsIn(s)
	for _, step := range s.Script {
		values := map[string]string{}
		if m := step.Move; m != nil && m.Verb == terms.VerbPropose {
			for _, x := range s.Plan(m.Plan).Draft.Terms {
				values[x.Term] = strings.Join(strings.Fields(words.Value(x.Term, x.Value)), " ")
			}
		}
		all = append(all, values)
	}
	return all
}

func TestAddingAMoveKeepsOtherProposals(t *testing.T) {
	e := newEngine()
	plans := []string{
		"plans: {truce: {terms: {zone: wide, guards: foreign}}}\n",
		"plans:\n  truce: {terms: &same {zone: wide, guards: UN}}\n  spare: {terms: *same}\n",
		"plans:\n  base: {terms: {zone: wide, guards: UN}}\n  truce: {based_on: base, terms: {zone: thin}}\n",
		"plans:\n  truce:\n    working: true\n    terms:\n      zone: 30 km\n",
		"terms: {zone: {choice: [wide, thin]}, guards: {choice: [un, none]}}\nplans: {truce: {terms: {zone: wide}}}\n",
	}
	for seed := range max(15, depth.Cases(100)) {
		r := rand.New(rand.NewPCG(uint64(seed), 0))
		text := truceHead + plans[seed%len(plans)] + truceScript
		for range 2 {
			before := parsed(t, []byte(text))
			add := object{"do": "add", "verb": pick(r, "propose", "propose", "consent", "veto"), "at": r.IntN(8) * day,
				"plan": pick(r, before.Plans...).ID, "capital": pick(r, "north", "south", "isle")}
			turn := object{"do": "turn", "verb": "propose", "plan": pick(r, before.Plans...).ID}
			set := object{"do": "turn", "verb": "propose", "term": pick(r, "zone", "guards", "ports"), "value": pick(r, "other", "open")}
			drop := object{"do": "turn", "verb": "propose", "term": set["term"]}
			step := 0
			for _, g := range []object{add, turn, set, drop}[:3+r.IntN(2)] {
				g["step"] = step
				answer, err := try(t, e, "play", object{"text": text, "gesture": g})
				if err != nil {
					t.Fatalf("seed %d: %v: %v\n%s", seed, g, err, text)
				}
				text, step = answer["text"].(string), int(answer["step"].(float64))
				others := slices.Delete(proposedTerms(parsed(t, []byte(text))), step, step+1)
				if want := proposedTerms(before); !slices.EqualFunc(others, want, maps.Equal) {
					t.Fatalf("seed %d: after %v, the other steps propose %v, want %v:\n%s", seed, g, others, want, text)
				}
			}
		}
	}
}

func TestWhichPlanIsProposed(t *testing.T) {
	for plans, want := range map[string]string{
		`{truce: {terms: {Buffer zone: 30 km, guards: "UN, armed"}}}`: `plan-2: {title: Plan 2, terms: {Buffer zone: 30 km, guards: "UN, armed"}}`,
		"{truce: {terms: [Guns fall silent]}}":                        "terms: {Guns fall silent: true}",
		"{truce: {terms: {length: 30d}, lasts: length}}":              "Plan 2, terms: {length: 30d}, lasts: length}",
		"{truce: {working: true, terms: {zone: wide}}}":               "plan-2: {title: Plan 2}",
		"{truce: {title: North red line, terms: {zone: wide}}}":       "plan-2: {title: Plan 2}",
		"{truce: {}, spare: {}}":                                      "propose: plan-3",
		"{truce: {}, secret: {working: true}}":                        "propose: plan-3",
	} {
		g := object{"do": "add", "verb": "propose", "plan": "truce", "capital": "south", "at": 3 * day}
		answer := ask(t, newEngine(), "play", object{"text": truceHead + "plans: " + plans + "\n" + truceScript, "gesture": g})
		wantParts(t, plans, fmt.Sprint(answer["text"], answer["error"]), want)
	}
}

func TestANewProposalInheritsNothingOfARemovedOne(t *testing.T) {
	const head = truceHead + "plans: {truce: {terms: {zone: wide}}, counter: {terms: {zone: thin}}}\n" + truceScript +
		"  - {at: day 3, propose: counter, by: south}\n"
	e := newEngine()
	for _, votes := range []string{"", "  - {at: day 5, consent: counter, by: isle}\n"} {
		removed := ask(t, e, "play", object{"text": head + votes, "gesture": object{"do": "remove", "step": 2}})
		for selected, want := range map[string]string{"truce": "{title: Plan 3, terms: {zone: wide}}", "counter": "{title: Plan 3}"} {
			g := object{"do": "add", "verb": "propose", "plan": selected, "newPlan": true, "capital": "north", "at": 3 * day}
			answer := ask(t, e, "play", object{"text": removed["text"], "gesture": g})
			wantParts(t, selected, fmt.Sprint(answer["text"]), want, "propose: plan-3", "!propose: counter")
		}
	}
}

func TestNamingAPlan(t *testing.T) {
	const text = truceHead + "plans: {truce: {terms: {zone: wide}}, spare: {title: The rest}}\n" + truceScript
	for title, want := range map[string]string{"Peace, now": `title: "Peace, now"`, "the rest": "already called"} {
		g := object{"do": "turn", "step": 0, "verb": "propose", "title": title}
		answer, err := try(t, newEngine(), "play", object{"text": text, "gesture": g})
		wantParts(t, title, fmt.Sprint(answer["text"], err), want)
	}
}

func TestACounterProposalCopiesTheTerms(t *testing.T) {
	for _, id := range depth.Sample(scenarios.All()) {
		text := library(t, id)
		s := parsed(t, []byte(text))
		first := slices.IndexFunc(s.Script, func(x model.Step) bool { return x.Move != nil && x.Move.Verb == terms.VerbPropose })
		if first < 0 || len(s.Parties) > 18 {
			continue
		}
		plan := s.Plan(s.Script[first].Move.Plan)
		g := object{"do": "add", "verb": "propose", "plan": plan.ID, "nodes": s.Script[first].By, "at": 3600}
		answer, err := try(t, newEngine(), "play", object{"text": text, "gesture": g})
		if err != nil {
			t.Errorf("%s: %v", id, err)
			continue
		}
		after := parsed(t, []byte(answer["text"].(string)))
		got, want := proposedTerms(after)[int(answer["step"].(float64))], proposedTerms(s)[first]
		if isCopy := len(after.Plans) > len(s.Plans) && !plan.Working; isCopy && !maps.Equal(got, want) {
			t.Errorf("%s: the new plan has %v, want %v", id, got, want)
		}
	}
}

func TestChoosingRivalsChangesNoOtherRivalry(t *testing.T) {
	e := newEngine()
	for seed, plans := range []string{
		"plans: {truce: {rival_of: [large, short]}, large: {based_on: truce}, short: {based_on: large}}\n",
		"plans: {truce: {}, large: {rival_of: truce}, short: {rival_of: [large, truce]}}\n",
		"  - {at: day 3, propose: large, terms: {zone: wide}, by: south}\n  - {at: day 3, propose: short, terms: {zone: thin}, rival_of: large, by: isle}\n",
	} {
		r := rand.New(rand.NewPCG(uint64(seed), 1))
		text := truceHead + strings.Replace(truceScript, "by: north", "by: north"+strings.Repeat(", terms: {zone: none}", seed/2), 1) + plans
		for range 6 {
			before, want := parsed(t, []byte(text)), pick(r, []string{}, []string{"large"}, []string{"short"}, []string{"large", "short"})
			answer, err := try(t, e, "play", object{"text": text, "gesture": object{"do": "turn", "step": 0, "verb": "propose", "rivals": want}})
			if err != nil {
				t.Fatalf("%v: %v\n%s", want, err, text)
			}
			text = answer["text"].(string)
			after := parsed(t, []byte(text))
			keepsOthers := slices.Contains(after.Rivals("large"), "short") == slices.Contains(before.Rivals("large"), "short")
			if !slices.Equal(after.Rivals("truce"), want) || !keepsOthers {
				t.Fatalf("want only the rivals of truce to change, to %v:\n%s", want, text)
			}
		}
	}
}

func TestPrivateDraftsAndRivals(t *testing.T) {
	e := newEngine()
	text := truceHead + "plans: {truce: {terms: {zone: wide}, rival_of: [pause, idea]}, pause: {}, idea: {working: true}}\n" + truceScript
	for _, change := range []object{{"plan": "idea", "discard": true}, {"plan": "truce", "draft": true}} {
		answer, err := try(t, e, "edit", object{"text": text, "change": change})
		if err != nil {
			t.Fatalf("%v: %v", change, err)
		}
		text = answer["text"].(string)
	}
	if got := parsed(t, []byte(text)).Rivals("pause"); !slices.Equal(got, []string{"truce"}) || strings.Contains(text, "idea") {
		t.Errorf("pause has the rivals %v in\n%s", got, text)
	}
}
