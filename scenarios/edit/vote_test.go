package edit

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// movesOf has a line for each move of each capital, with all that decides when the move is made.
func movesOf(s *model.Scenario, objectors []string) (all []string) {
	for i, step := range s.Script {
		for _, id := range step.By {
			m := *step.Move
			if m.Verb == terms.VerbVeto && slices.Contains(objectors, id) {
				m.Verb = terms.VerbObject
			}
			line := fmt.Sprintln(s.LineInFile(step.Pos.Line), id, m.Verb, m.Plan, m.Citing, m.Set, step.At, step.After)
			if step.IsDrawn() {
				line += fmt.Sprintln(step.KeyAt(i))
			}
			all = append(all, line)
		}
	}
	return all
}

func TestOnlyLostVetoesBecomeObjections(t *testing.T) {
	capitals := []string{"a", "b", "c", "d"}
	const reaction = "  - {when: {refused: veto}, say: pity, by: a}\n"
	for seed := range uint64(60) {
		random := rand.New(rand.NewPCG(seed, 0))
		pick := func(all ...string) string { return all[random.IntN(len(all))] }
		holders := func(rule, veto string) []string {
			if rule == "unanimous" {
				return capitals
			}
			return strings.Split(veto, ",")
		}
		oldRule, oldVeto := pick("majority", "unanimous"), pick("b", "b,c", "c,d")
		rule, veto := pick("majority", "majority", "unanimous"), pick("none", "c", "b,d")
		step := pick("  - {veto: truce, by: [%s], citing: line}\n", "  - by: [%s] # no\n    Veto: Truce\n",
			"  - {at: 1d..2d, veto: truce, by: [%s]}\n", "  - {at: 1d, <<: {veto: truce}, by: [%s]}\n",
			"  - {when: {recorded: propose}, after: 1h..9h, veto: truce, by: [%s]}\n")
		text := fmt.Sprintf("capitals: [a, b, c, d]\nprocedure: {rule: %s, veto: [%s]}\n", oldRule, oldVeto) +
			"script:\n  # the start\n  - {propose: truce, terms: {line: river}, by: a}\n" +
			fmt.Sprintf(step, pick("b", "b, c", "b, c, d")) +
			"  - {at: 2d..3d, amend: truce, set: {line: ridge}, by: a}\n" + pick("", "", "", reaction) +
			pick("", "expect: {truce: adopted}\n")
		added := [][]string{nil, {"{at: 4d, veto: truce, by: b}", "{at: 0h, crash: d}"}}[random.IntN(2)]
		own, src, err := ParseWith("t.yaml", []byte(strings.ReplaceAll(text, "\n", pick("\n", "\r\n"))), "--with", added...)
		if err != nil {
			t.Fatalf("seed %d: %v\n%s", seed, err, text)
		}
		got, err := WithVote(own, src, "--with", Vote{Rule: &rule, Veto: strings.Split(veto, ",")})
		if err != nil {
			t.Fatalf("seed %d: %v\n%s", seed, err, src)
		}
		objectors := slices.DeleteFunc(slices.Clone(holders(oldRule, oldVeto)), func(id string) bool {
			return slices.Contains(holders(rule, veto), id) || strings.Contains(text, reaction)
		})
		want := movesOf(own, objectors)
		if has := movesOf(got.Scenario, nil); !slices.Equal(has, want) {
			t.Fatalf("seed %d: got\n%s\nwant\n%s\nfrom\n%s\n%s", seed, has, want, src, got.Text)
		}
		isChanged := !slices.Equal(want, movesOf(own, nil))
		if strings.Contains(got.Scenario.About, "objection") != isChanged {
			t.Errorf("seed %d: the note is %q", seed, got.Scenario.About)
		}
	}
}
