package sim_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// votedTalks is a random vote on two plans, with amendments.
type votedTalks struct {
	written    string
	objections string // the same, but capitals without a veto object
}

func drawVotedTalks(seed uint64) votedTalks {
	r := rand.New(rand.NewPCG(seed, 7))
	pick := func(of ...string) string { return of[r.IntN(len(of))] }
	rules := []struct{ text, holders string }{
		{"majority", ""}, {"majority, veto: [b]", "b"}, {"unanimous", "bcd"}, {"consensus, decides: at-close", "bcd"},
		{"{yes: 2, consent_of: [c]}", "c"}, {"{yes: 2, no_objection_from: [d]}, decides: when-won", "d"},
	}
	rule := rules[r.IntN(len(rules))]
	head := "format: " + pick("1", "2") + "\ncapitals: [a, b, c, d, e]\nplans: {p: {terms: {zone: x0}}, q: {terms: {zone: x0}}}\n" +
		"procedure: {rule: " + rule.text + ", window: 5d" + pick("", ", silence: consent") + "}\nscript:\n"
	talks, hour := votedTalks{head, head}, 0
	step := func(written, objection string) {
		talks.written += fmt.Sprintf("  - {at: %dh, %s}\n", hour, written)
		talks.objections += fmt.Sprintf("  - {at: %dh, %s}\n", hour, objection)
		hour++
	}
	for _, plan := range []string{"p", "q"} {
		for version := range 1 + r.IntN(2) {
			text := "propose: " + plan + ", by: a"
			if version > 0 {
				text = "amend: " + plan + ", set: {zone: x1}, by: a"
			}
			step(text, text)
			for _, id := range []string{"b", "c", "d"} {
				verb, rest := pick("consent", "consent", "veto", "veto", "object", "abstain"), ": "+plan+", by: "+id
				if verb == "veto" && !strings.Contains(rule.holders, id) {
					step(verb+rest, "object"+rest)
				} else {
					step(verb+rest, verb+rest)
				}
			}
		}
	}
	return talks
}

func playWithoutNodes(t *testing.T, s *model.Scenario) *sim.Report {
	t.Helper()
	r, err := sim.PlayVariant(t.Context(), s, sim.Options{On: sim.Direct})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestVetoedMeansTheSameUnderWhenAndExpect(t *testing.T) {
	const rest = `  - {when: {plan: p, is: vetoed}, say: one, by: a}
  - {when: {plan: p, outcome: vetoed}, say: two, by: b}
  - {when: {any: [{plan: p, is: vetoed}, {recorded: withdraw}]}, say: three, by: c}
  - {when: [{plan: p, is: open, not: true}, {plan: p, is: vetoed, not: true}], at: 10d, say: four, by: d}
expect:
  - {plan: p, outcome: vetoed}
  - {recorded: say, by: a}
  - {recorded: say, by: b}
  - {recorded: say, by: c}
  - {recorded: say, by: d, not: true}
`
	rejected := 0
	for _, seed := range depth.Seeds[uint64](300) {
		text := drawVotedTalks(seed).objections + rest
		r := playWithoutNodes(t, parseText(t, text))
		isVetoed := r.Findings[0].Held
		if i := slices.IndexFunc(r.Findings, func(f sim.Finding) bool { return f.Held != isVetoed }); i >= 0 {
			t.Fatalf("seed %d: vetoed is %t under expect, but not for step %d\n%s", seed, isVetoed, i, text)
		}
		if !isVetoed || r.Plans[0].Outcome != "rejected" {
			continue
		}
		rejected++
		stored, err := scenarios.ParseFrom(model.StoredUpTo20, "-", []byte(text))
		if err != nil {
			t.Fatal(err)
		}
		if f := playWithoutNodes(t, stored).Findings; f[1].Held || f[2].Held || f[3].Held {
			t.Fatalf("seed %d: stored text has changed its meaning\n%s", seed, text)
		}
	}
	if rejected < depth.Floor(20) {
		t.Errorf("only %d plans were both rejected and vetoed", rejected)
	}
}

func checkVetoes(t *testing.T, origin model.Origin, text string) error {
	t.Helper()
	s, err := scenarios.ParseFrom(origin, "-", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	_, err = sim.Play(t.Context(), s, sim.Options{On: sim.Direct})
	return err
}

func TestAPowerlessVetoIsRefusedIfAnObjectionWouldEndOtherwise(t *testing.T) {
	ending := func(text string) (all string) {
		for _, v := range playWithoutNodes(t, parseText(t, text)).Plans {
			if all += fmt.Sprintln(v.Outcome, v.Version); v.Agreement != nil {
				all += fmt.Sprintln(v.Agreement.Bound)
			}
		}
		return all
	}
	refused, harmless := 0, 0
	for _, seed := range depth.Seeds[uint64](300) {
		talks := drawVotedTalks(seed)
		err := checkVetoes(t, model.OwnFile, talks.written)
		if matters := ending(talks.written) != ending(talks.objections); matters != (err != nil) {
			t.Fatalf("seed %d: an objection changes the ending: %t, but the error is %v\n%s", seed, matters, err, talks.written)
		}
		if err == nil {
			if talks.written != talks.objections {
				harmless++
			}
			continue
		}
		refused++
		err = errors.Join(checkVetoes(t, model.OwnFile, talks.objections), checkVetoes(t, model.Stored, talks.written),
			checkVetoes(t, model.OwnFile, talks.written+"expect: [{refused: veto}]\n"))
		if err != nil {
			t.Fatalf("seed %d: a cure fails, or stored text is refused: %v", seed, err)
		}
	}
	if min(refused, harmless) < depth.Floor(20) {
		t.Errorf("only %d files were refused, and %d had a harmless veto", refused, harmless)
	}
}

func TestPowerlessVetoesInStagesAndFaults(t *testing.T) {
	const silence = "{rule: majority, window: 5d, silence: consent}"
	for _, c := range []struct{ procedure, steps, want string }{
		{silence, "{at: day 2, veto: truce, by: [b, c]}", "is adopted, but with an objection would be rejected"},
		{silence, "{at: 2h, crash: c}, {at: day 2, veto: truce, by: c}", ""},
		{silence, "{at: 2h, crash: c, for: 1h}, {at: day 2, veto: truce, by: c}", "bound by truce"},
		{silence, "{at: day 2, veto: truce, by: [b, c]}, {when: {refused: veto}, say: pity, by: b}", ""},
		{"{stages: [" + silence + ", {rule: consensus, window: 1d}]}", "{at: day 2, veto: truce, by: [b, c]}", "gives b and c no veto"},
		{"{rule: {yes: 1}, veto: [b], window: 5d, silence: consent}",
			"{at: 1d..2d, veto: truce, by: [b, c]}, {at: 3d, lift: truce, by: b}", "for c, in a separate step"},
	} {
		text := "format: 2\ncapitals: [a, b, c]\nprocedure: " + c.procedure + "\nscript: [{at: day 1, propose: truce, by: a}, " + c.steps + "]\n"
		_, err := sim.Play(t.Context(), parseText(t, text), sim.Options{})
		if (err == nil) != (c.want == "") || err != nil && !strings.Contains(err.Error(), c.want) {
			t.Errorf("want %q, got %v\n%s", c.want, err, text)
		}
	}
}

// On nodes, the crash would hide the move of c, and both files would pass.
func TestARunWithoutNodesIsCheckedWithoutNodes(t *testing.T) {
	const crash = "capitals: [a, b, c]\nscript: [{at: 0h, crash: c}, "
	for want, text := range map[string]string{
		"bound by truce": crash + "{at: 1d, propose: truce, by: a}, {at: 2d, veto: truce, by: c}]\n" +
			"format: 2\nprocedure: {rule: majority, window: 5d, silence: consent}\n",
		"was lapsed in Parley 0.20": crash + "{at: 1d, propose: truce, by: [a, b, c]}]\n" +
			"procedure: {rule: unanimous, window: 5d}\nplans: {truce: {title: Truce}}\n",
	} {
		if err := checkVetoes(t, model.OwnFile, text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("want %q, got %v\n%s", want, err, text)
		}
	}
}

func TestAFileWithOnlyRealVetoesIsNotPlayedForTheCheck(t *testing.T) {
	s := parseText(t, "format: 2\ncapitals: [a, b, c]\nprocedure: {rule: majority, veto: [b]}\n"+
		"script: [{at: 0h, propose: truce, by: a}, {at: 1h, crash: c}, {at: 2h, veto: truce, by: b}]\n")
	err := sim.CheckVetoes(t.Context(), s, func(*model.Scenario) (*sim.Report, error) {
		t.Error("the file was played")
		return nil, errors.ErrUnsupported
	})
	if err != nil {
		t.Error(err)
	}
}
