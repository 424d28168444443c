package faultfile

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
)

// voting has a rule of its own that is called majority, and is none.
const voting = `scenario: x
start: 2025-03-01
capitals: {a: {}, b: {}, c: {}}
rules: {majority: {yes: 1}, pair: {yes: 2}}
procedures:
  p:
    stages:
      - {name: plain, members: [a, b], rule: unanimous, window: 5d} # stays
      - {name: dated, rule: {share: 2/3}, window: 2025-03-20}
      - {name: vetoes, rule: {all: [{share: "> 50%"}, {no_objection_from: [a]}]}, decides: at-close, window: 9d}
      - {name: own, rule: pair}
      - {name: misnamed, rule: majority}
plans: {deal: {}}
script:
  - {at: 0h, propose: deal, by: a}
  - {at: 1d, crash: a}
  - {at: 2d, partition: [[a], [b, c]]}
  - {at: 3d, partition: [[a, c], [b]]}
`

func TestGesturesOnAVote(t *testing.T) {
	for _, c := range []struct {
		g             Gesture
		before, after string
	}{
		{Gesture{Do: Deadline, Stage: "plain", Opened: day, At: 4 * day}, "window: 5d", "window: 3d"},
		{Gesture{Do: Deadline, Stage: "dated", Opened: day, At: 9 * day}, "2025-03-20", "2025-03-09"},
		{Gesture{Do: Window, Stage: "plain", Typed: "36h"}, "window: 5d", "window: 36h"},
		{Gesture{Do: Window, Stage: "plain"}, ", window: 5d", ""},
		{Gesture{Do: Silence, Stage: "plain", Typed: "consent"}, "window: 5d", "window: 5d, silence: consent"},
		{Gesture{Do: Member, Stage: "plain", Typed: "a"}, "members: [a, b]", "members: [b]"},
		{Gesture{Do: Member, Stage: "plain", Typed: "c"}, "members: [a, b]", "members: [a, b, c]"},
		{Gesture{Do: Rule, Stage: "dated", Typed: "2/3"}, "", ""},
		{Gesture{Do: Rule, Stage: "plain", Typed: "pair"}, "rule: unanimous", "rule: pair"},
		{Gesture{Do: Rule, Stage: "misnamed", Typed: "majority"}, "rule: majority", `rule: {share: "> 50%"}`},
		{Gesture{Do: Rule, Stage: "vetoes", Typed: "unanimous"}, `{share: "> 50%"}`, "unanimous"},
	} {
		c.g.Plan = "deal"
		want := applied(t, voting, c.g, strings.Replace(voting, c.before, c.after, 1)).Scenario
		if c.g.Do != Deadline {
			continue
		}
		s := stepsOf(t, voting)
		if got := must(s.Dragged(c.g)); !reflect.DeepEqual(got.Charter.Procedures, want.Charter.Procedures) {
			t.Errorf("%s: got %+v, want %+v", c.g.Stage, got.Charter.Procedures, want.Charter.Procedures)
		}
		if !reflect.DeepEqual(s.VotesOn("deal"), stepsOf(t, voting).VotesOn("deal")) {
			t.Errorf("%s: the drag has changed the original", c.g.Stage)
		}
	}
}

func TestRefusedDeadlines(t *testing.T) {
	s := stepsOf(t, voting)
	for want, g := range map[string]Gesture{
		"a vote must close after it opens": {Do: Deadline, Plan: "deal", Stage: "plain", Opened: day, At: day},
		`plan "deal" has no stage "last"`:  {Do: Deadline, Plan: "deal", Stage: "last", At: day},
		`plan "pact" has no stage "plain"`: {Do: Deadline, Plan: "pact", Stage: "plain", At: day},
	} {
		_, inText := s.Apply(g)
		if _, inDrag := s.Dragged(g); fmt.Sprint(inText) != want || fmt.Sprint(inDrag) != want {
			t.Errorf("got %v and %v, want %s", inText, inDrag, want)
		}
	}
}

func TestRuleOf(t *testing.T) {
	s := stepsOf(t, voting)
	for i, want := range []string{"unanimous", "2/3", "majority", "pair", ""} {
		if v := s.VotesOn("deal")[i]; s.RuleOf(v) != want {
			t.Errorf("%s: got %q, want %q", v.Name, s.RuleOf(v), want)
		}
	}
}

func TestANewCapitalJoinsTheVoteAndTheLargestSide(t *testing.T) {
	for _, c := range []struct{ typed, stage, capital, members string }{
		{"Isle", "plain", "{}", "[a, b, isle]"},
		{"isle", "dated", "{}", "[a, b]"}, // this stage has all capitals anyway
		{"ISLE", "", "{name: ISLE}", "[a, b]"},
	} {
		want := strings.NewReplacer("c: {}", "c: {}, isle: "+c.capital, "[a, b]", c.members, "c]", "c, isle]").Replace(voting)
		applied(t, voting, Gesture{Do: Join, Nodes: []string{"isle"}, Typed: c.typed, Plan: "deal", Stage: c.stage}, want)
	}
}
