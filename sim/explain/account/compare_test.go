package account_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
)

func TestCompare(t *testing.T) {
	vote := func(outcome terms.Outcome, stage string) *terms.PlanView {
		return &terms.PlanView{Version: 1, Outcome: outcome, Stage: stage}
	}
	agreed := func(status terms.Status, since, until terms.Instant, extensions int, end *terms.Ending) *terms.PlanView {
		v := vote(terms.Adopted, "a")
		v.Terms = []terms.Setting{{Term: "troops", Value: terms.Quantity(terms.One)}}
		v.Agreement = &terms.Agreement{Status: status, Since: since, Until: until, Extensions: extensions, Facts: terms.AgreementFacts{Ending: end}}
		return v
	}
	inForce := func(since terms.Instant, extensions int) *terms.PlanView {
		return agreed(terms.InForce, since, 0, extensions, nil)
	}
	expired := func(since, until terms.Instant, extensions int, cause terms.EndCause) *terms.PlanView {
		return agreed(terms.Expired, since, until, extensions, &terms.Ending{Cause: cause})
	}
	quit := func(since, until terms.Instant, who string) *terms.PlanView {
		return agreed(terms.Collapsed, since, until, 0, &terms.Ending{Cause: terms.EndedByExit, Exit: terms.Exit{Capital: who, Reason: terms.ExitDenounced}})
	}
	violated := func(who string) *terms.PlanView {
		v := agreed(terms.Collapsed, 1, 9, 0, &terms.Ending{Cause: terms.EndedByViolation})
		v.Agreement.Violations = []terms.Violation{{By: "lake"}, {By: who}}
		return v
	}
	withText := func(term string, n int64) *terms.PlanView {
		v := inForce(1, 0)
		v.Terms = []terms.Setting{{Term: term, Value: terms.Quantity(terms.Int(n))}}
		return v
	}
	binding := func(bound []string, leaving, out []terms.Exit) *terms.PlanView {
		v := inForce(1, 0)
		v.Agreement.Bound, v.Agreement.Leaving, v.Agreement.Out = bound, leaving, out
		return v
	}
	one, both, south := []string{"north"}, []string{"north", "south"}, []terms.Exit{{Capital: "south"}}
	const asAgreed, unextended = terms.EndedAsAgreed, terms.EndedUnextended
	for name, c := range map[string]struct {
		with, without *terms.PlanView
		want          account.Change
	}{
		"another failure":            {vote(terms.Lapsed, "a"), vote(terms.Rejected, "a"), account.Unchanged},
		"undecided":                  {vote(terms.Open, "a"), vote(terms.Rejected, "a"), account.ChangedOutcome},
		"never proposed":             {&terms.PlanView{Outcome: terms.Open}, vote(terms.Open, ""), account.ChangedOutcome},
		"the same failure":           {vote(terms.Lapsed, "a"), vote(terms.Lapsed, "a"), account.Unchanged},
		"lapses in another stage":    {vote(terms.Lapsed, "a"), vote(terms.Lapsed, "b"), account.Unchanged},
		"vetoed in another stage":    {vote(terms.Vetoed, "a"), vote(terms.Vetoed, "b"), account.Unchanged},
		"rejected in another stage":  {vote(terms.Rejected, "a"), vote(terms.Rejected, "b"), account.Unchanged},
		"open, and a stage behind":   {vote(terms.Open, "a"), vote(terms.Open, "b"), account.Unchanged},
		"another value":              {withText("troops", 2), inForce(1, 0), account.ChangedText},
		"another article":            {withText("ships", 1), inForce(1, 0), account.ChangedText},
		"begins later":               {inForce(5, 0), inForce(1, 0), account.Unchanged},
		"has not run its course yet": {inForce(5, 0), expired(1, 9, 0, asAgreed), account.Unchanged},
		"outlasts its end":           {inForce(1, 0), expired(1, 9, 0, asAgreed), account.ChangedOutcome},
		"later, and extended":        {inForce(5, 1), expired(1, 9, 0, asAgreed), account.ChangedOutcome},
		"later, and not extended":    {inForce(5, 0), expired(1, 9, 0, unextended), account.Unchanged},
		"outlasts a collapse":        {inForce(5, 0), quit(1, 9, "north"), account.ChangedOutcome},
		"collapses, not expires":     {quit(5, 9, "north"), expired(1, 9, 0, asAgreed), account.ChangedOutcome},
		"never begins":               {expired(0, 9, 0, terms.EndedBeforeStart), expired(1, 9, 0, asAgreed), account.ChangedStart},
		"ends as it begins":          {quit(9, 9, "north"), quit(1, 9, "north"), account.ChangedStart},
		"begins only with faults":    {expired(1, 9, 0, asAgreed), expired(0, 9, 0, terms.EndedBeforeStart), account.ChangedStart},
		"loses an extension":         {inForce(1, 0), inForce(1, 1), account.ChangedExtensions},
		"later, and loses one":       {expired(5, 30, 0, unextended), expired(1, 20, 1, asAgreed), account.ChangedExtensions},
		"gains an extension":         {expired(1, 20, 1, asAgreed), expired(1, 9, 0, unextended), account.ChangedExtensions},
		"can still be extended":      {inForce(5, 0), inForce(1, 1), account.Unchanged},
		"its time runs out anyway":   {expired(1, 9, 0, asAgreed), expired(1, 9, 0, unextended), account.Unchanged},
		"another capital quits":      {quit(1, 9, "south"), quit(1, 9, "north"), account.ChangedEnd},
		"another capital violates":   {violated("south"), violated("north"), account.ChangedEnd},
		"violated, not quit":         {violated("north"), quit(1, 9, "north"), account.ChangedEnd},
		"binds one more":             {binding(both, nil, nil), binding(one, nil, nil), account.ChangedBound},
		"binds one less":             {binding(one, nil, nil), binding(both, nil, nil), account.ChangedBound},
		"loses a notice":             {binding(both, nil, nil), binding(both, south, nil), account.ChangedBound},
		"bound until it quits":       {binding(one, nil, south), binding(one, nil, nil), account.ChangedBound},
		"a notice ends later":        {binding(both, south, nil), binding(one, nil, south), account.Unchanged},
		"ends sooner":                {quit(1, 3, "north"), quit(1, 9, "north"), account.ChangedSooner},
		"ends later":                 {quit(1, 12, "north"), quit(1, 9, "north"), account.Unchanged},
		"begins later, ends on time": {quit(5, 9, "north"), quit(1, 9, "north"), account.Unchanged},
		"begins and ends sooner":     {expired(1, 5, 0, asAgreed), expired(5, 9, 0, asAgreed), account.Unchanged},
	} {
		if got := account.Compare(c.with, c.without); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestAnExitAtTheEndOfAnAgreementIsNoOtherTie(t *testing.T) {
	ended := func(stays string, leaving, out []terms.Exit) *terms.PlanView {
		a := &terms.Agreement{Status: terms.Collapsed, Since: 1, Until: 9, Bound: strings.Fields(stays), Leaving: leaving, Out: out}
		return &terms.PlanView{Agreement: a}
	}
	exit := func(who string, at terms.Instant) []terms.Exit { return []terms.Exit{{Capital: who, At: at}} }
	for name, c := range map[string]struct {
		with, without *terms.PlanView
		want          string
	}{
		"another capital ends it":  {ended("north", nil, exit("south", 9)), ended("south", nil, exit("north", 9)), "[]"},
		"a notice outlasts it":     {ended("north south", exit("south", 12), nil), ended("north south", nil, nil), "[]"},
		"a delayed notice does":    {ended("north south", exit("south", 12), nil), ended("north", nil, exit("south", 8)), "[]"},
		"a capital quits earlier":  {ended("north", nil, exit("south", 8)), ended("north south", nil, nil), "[{south bound-once bound}]"},
		"it joins, and so ends it": {ended("north", nil, exit("south", 9)), ended("north", nil, nil), "[{south bound never-bound}]"},
	} {
		if got := fmt.Sprint(account.OtherTies(c.with, c.without)); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}
