package account_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
)

func TestWhichLostMovesDecide(t *testing.T) {
	const file = `horizon: 8d
capitals: [lake, north, south, isle, coast]
procedure: {window: 3d, rule: %s}
plans: {truce: {terms: {troops: many}}}
script:
  - {at: 0h, propose: truce, by: lake}
  - {at: 1h, partition: [[south, isle], [lake, north, coast]], for: 4d}
  - {at: 2h, consent: truce, by: [north, coast]}
  - {at: 3h, %s: truce, by: south}
  - {at: 4h, %s: truce, by: isle}
`
	for _, x := range [][4]string{ // a rule, the lost answers of South and Isle, and those that decide
		{"unanimous", "consent", "consent", "isle consent, south consent"},
		{"{yes: 4}", "consent", "consent", "isle consent, south consent"},
		{"{yes: 4}", "abstain", "consent", "isle consent"},
		{"{consent_of: [isle]}", "consent", "consent", "isle consent"},
		{"majority, veto: south", "veto", "object", "south veto"},
		{"unanimous, silence: consent", "object", "consent", "south object"},
	} {
		p := account.Of(playText(t, fmt.Sprintf(file, x[0], x[1], x[2])))[0]
		var moves []string
		for _, h := range p.Deciding {
			moves = append(moves, fmt.Sprint(h.Move.Capital, " ", h.Move.Verb))
		}
		slices.Sort(moves)
		if got := strings.Join(moves, ", "); got != x[3] {
			t.Errorf("%q: got %s", x, got)
		}
		if p.WithoutCulprits == nil || p.WithoutCulprits.Outcome == p.View.Outcome {
			t.Errorf("%q: no other outcome without the partition", x)
		}
	}
}

func TestWhichFailuresAreBehindAMove(t *testing.T) {
	type failures = []*account.Failure
	a, b := &account.Failure{}, &account.Failure{}
	for name, x := range map[string]struct{ culprits, by, behind, indirect failures }{
		"one culprit hindered it": {failures{a, b}, failures{b}, failures{b}, failures{a}},
		"another failure did":     {failures{a}, failures{b}, failures{b}, failures{a}},
		"nobody knows what did":   {failures{a}, nil, failures{a}, nil},
		"none is singled out":     {nil, failures{b}, nil, nil},
	} {
		p := account.Plan{Culprits: x.culprits, Deciding: []account.Hindrance{{By: x.by}}}
		if got := p.Behind(p.Deciding); !slices.Equal(got, x.behind) || !slices.Equal(p.Indirect(), x.indirect) {
			t.Errorf("%s: got %v, and indirectly %v", name, got, p.Indirect())
		}
	}
}

func TestTheFaultAndTheMoveThatAreNamed(t *testing.T) {
	const (
		north, south = "at: 5h, consent: truce, by: north", "at: 6h, consent: truce, by: south"
		twoVotes     = "{name: a, members: [north, south], rule: {yes: 1}, window: 2d}, {name: b, members: [south], rule: unanimous, window: 9d}"
	)
	for _, x := range []struct {
		stages, want string
		script       []string
	}{
		{strings.Replace(bothMust, "3d", "30d", 1), "[isolate:south@1h-] south consent pending",
			[]string{"at: 1h, isolate: south", north, south}},
		{strings.Replace(bothMust, "3d", "3d, silence: consent", 1), "[isolate:south@1h-] south veto",
			[]string{"at: 1h, isolate: south", "at: 2h, veto: truce, by: south", north}},
		{twoVotes, "[isolate:south@1h-] south consent", []string{"at: 1h, isolate: south", north, south}},
		{bothMust, "[isolate:lake@1h-] lake withdraw", []string{"at: 1h, isolate: lake", "at: 2h, withdraw: truce, by: lake", north, south}},
		{bothMust, "[isolate:south@3h-] south lift south consent",
			[]string{"at: 1h, veto: truce, by: south", "at: 3h, isolate: south", "at: 4h, lift: truce, by: south", north, south}},
	} {
		r := play(t, "{}", x.stages, "", x.script...)
		p := account.Of(r)[0]
		got := fmt.Sprint(describer{r.Scenario}.failures(p.Culprits), " ", deciding(p))
		if got != x.want {
			t.Errorf("got  %s\nwant %s", got, x.want)
		}
	}
}

func TestAnyTwoOfThreeFaultsCostTheQuorum(t *testing.T) {
	p := account.Of(playText(t, `horizon: 5d
capitals: [lake, north, south, isle]
procedure: {members: [lake], rule: unanimous, window: 3d}
plans: {truce: {terms: {troops: many}}}
script:
  - {at: 0h, propose: truce, by: north}
  - {at: 1h, crash: north, for: 4d}
  - {at: 2h, crash: south, for: 4d}
  - {at: 3h, crash: isle, for: 4d}
  - {at: 5h, consent: truce, by: lake}
`))[0]
	if p.Cause != account.Fault || p.Share != account.NoneNeeded {
		t.Errorf("got %s, %s", p.Cause, p.Share)
	}
}

func TestOfOneCrashOnlyTheCapitalsThatMatterAreNamed(t *testing.T) {
	const file = `horizon: 8d
capitals: [lake, north, south, isle, coast]
procedure: {window: 3d, rule: %s}
plans: {truce: {terms: {troops: many}}}
script:
  - {at: 0h, propose: truce, by: lake}
  - {at: 1h, crash: [south, isle]}
  - {at: 3h, %s: truce, by: [south, isle]}
`
	for _, x := range [][3]string{
		{"{consent_of: [isle]}", "consent", "[crash:isle@1h-] isle"},
		// The plan fails either way.
		{"unanimous", "veto", "[]"},
	} {
		r := playText(t, fmt.Sprintf(file, x[0], x[1]))
		p := account.Of(r)[0]
		got := fmt.Sprint(describer{r.Scenario}.failures(p.Culprits))
		for _, h := range p.Deciding {
			got += " " + h.Move.Capital
		}
		if got != x[2] {
			t.Errorf("got  %s\nwant %s", got, x[2])
		}
	}
}

func TestTheOnlyFaultOfAClusterIsNamed(t *testing.T) {
	r := play(t, "{}", bothMust, "", "at: 1h, isolate: south", "at: 5h, consent: truce, by: [north, south]")
	r.On = string(sim.Cluster) // one fault needs no replay on nodes
	if got := fmt.Sprint(describer{r.Scenario}.failures(account.Of(r)[0].Culprits)); got != "[isolate:south@1h-]" {
		t.Errorf("got %s", got)
	}
}

func TestTheMovesThatDecideWhoIsBound(t *testing.T) {
	const (
		either = "{members: [north, south], rule: {yes: 1}, window: 3d, decides: at-close}"
		north  = "at: 2h, consent: truce, by: north"
	)
	for _, x := range []struct {
		stages, want string
		script       []string
	}{
		{either, "south consent", []string{"at: 1h, isolate: south", "at: 3h, consent: truce, by: south"}},
		// South's silence binds it, and its objection would have kept it free.
		{strings.Replace(either, "window", "silence: consent, window", 1), "south object",
			[]string{"at: 1h, isolate: south", "at: 3h, object: truce, by: south"}},
		{either, "south denounce pending",
			[]string{"at: 3h, consent: truce, by: south", "at: 4d, isolate: south", "at: 5d, denounce: truce, by: south"}},
	} {
		p := account.Of(play(t, "{}", x.stages, "", append(x.script, north)...))[0]
		if got := deciding(p); got != x.want {
			t.Errorf("%q: got %q, want %q", x.script, got, x.want)
		}
	}
}

func deciding(p *account.Plan) string {
	var words []string
	for _, h := range p.Deciding {
		words = append(words, h.Move.Capital, string(h.Move.Verb))
		if h.Pending {
			words = append(words, "pending")
		}
	}
	return strings.Join(words, " ")
}

func TestAnAnswerThatArrivesBeforeItsPlanIsNotLate(t *testing.T) {
	p := account.Of(playText(t, `horizon: 15d
capitals: [lake, north, south]
procedure: {rule: unanimous, window: 3d}
plans: {truce: {terms: {troops: many}}}
script:
  - {at: 0h, crash: lake, for: 8d}
  - {at: 1h, propose: truce, by: lake}
  - {at: 2h, isolate: south, for: 1d}
  - {at: 3h, consent: truce, by: [north, south]}
`))[0]
	if got := deciding(p); p.Cause != account.Fault || strings.Contains(got, "consent") {
		t.Errorf("decided by %s, through %q", p.Cause, got)
	}
	if got := p.Answer("south").Attempt(); got != account.AttemptRefused {
		t.Errorf("South's attempt is told as %s", got)
	}
}

func TestACrashIsNamedWholeIfTheMoveWasOnItsWay(t *testing.T) {
	const file = `horizon: 8d
capitals: [lake, north, south, isle, coast]
procedure: {members: [lake], rule: unanimous, window: 3d}
plans: {truce: {terms: {troops: many}}}
machines: {settle_within: 10s}
script:
  - {at: 0h, propose: truce, by: north}
  - {at: 2h, crash: [lake, north]}
`
	for more, want := range map[string]string{
		"  - {at: 2h, consent: truce, by: lake}": "[crash:lake@2h-]",
		// Only North stores the consent, and could have committed it as the next leader.
		"  - {at: 1h, cut: {from: lake, to: [south, isle, coast]}, only: entries, settle: false}\n" +
			"  - {at: 1h, consent: truce, by: lake}": "[crash:lake@2h- crash:north@2h-]",
	} {
		r := playText(t, file+more)
		p := account.Of(r)[0]
		if got := fmt.Sprint(describer{r.Scenario}.failures(p.Behind(p.Deciding))); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestALostVetoDecidesBesideALostAmendment(t *testing.T) {
	const file = `format: 2
capitals: [london, paris, kyiv, moscow, berlin]
procedure: {rule: majority, veto: [moscow], window: 5d}
script:
  - {at: day 1, propose: truce, terms: {force: nato}, by: [london, kyiv, berlin]}
  - {at: day 2, partition: [[paris, moscow], [london, kyiv, berlin]], for: 5d}
  - {at: day 2, %s}
  - {at: day 3, %s}
`
	const veto, amend = "veto: truce, citing: force, by: moscow", "amend: truce, set: {force: none}, by: [paris, london, kyiv, moscow, berlin]"
	for _, x := range [][3]string{ // two lost moves, and those that decide
		{veto, amend, "moscow veto paris amend"},
		{"object: truce, by: moscow", amend, "moscow object paris amend"},
		{"object: truce, by: paris", amend, "paris amend"},
		{"consent: truce, by: moscow", amend, "paris amend"},
	} {
		if got := deciding(account.Of(playText(t, fmt.Sprintf(file, x[0], x[1])))[0]); got != x[2] {
			t.Errorf("%q: got %q", x, got)
		}
	}
}
