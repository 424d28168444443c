package faultfile

import (
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/explain/account"
)

func TestWhereAFaultIsWritten(t *testing.T) {
	steps := []string{"when: {plan: deal, is: open}, crash: d", "at: 1d, isolate: c", endless, "at: 2d, isolate: b", consent}
	for _, c := range []struct {
		fault Fault
		line  string
		place int
	}{
		{Fault{Kind: model.FaultCrash, At: 2 * day}.Lasting(day), "at: 2d, crash: c, for: 1d", 4},
		{Fault{Kind: model.FaultTimeout, At: 2 * day}, "at: 2d, timeout: c", 2},
		{Fault{Kind: model.FaultTimeout, At: 2 * day, Follows: 1}, "at: 2d, timeout: c", 3},
		{Fault{Kind: model.FaultTimeout, At: 2 * day, Follows: 2}, "at: 2d, timeout: c", 4},
		{Fault{Kind: model.FaultTimeout, At: 3 * day}, "at: 3d, timeout: c", 5},
	} {
		c.fault.Capitals = []string{"c"}
		got := must(stepsOf(t, scripted(strings.Join(steps, "; "))).With(c.fault)).Text
		if want := scripted(strings.Join(slices.Insert(slices.Clone(steps), c.place, c.line), "; ")); got != want {
			t.Errorf("got\n%swant\n%s", got, want)
		}
	}
}

func TestExpectation(t *testing.T) {
	for want, o := range map[string]account.Outcome{
		`{recorded: propose, plan: "no", not: true}`:                      {},
		`{plan: "no", outcome: open, version: 2}`:                         {Proposed: true, Vote: "open"},
		`{plan: "no", outcome: adopted, agreement: in-force, version: 2}`: {Proposed: true, Vote: "adopted", Agreement: "in-force"},
	} {
		if got := Expectation("no", o, "version: 2"); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestShortestBeginsAMinuteBelowTheGivenLength(t *testing.T) {
	var tried []terms.Duration
	got := must(Shortest(day, terms.Minute, func(d terms.Duration) (bool, error) {
		tried = append(tried, d)
		return d >= day, nil
	}))
	if got != day || !slices.Equal(tried, []terms.Duration{day - terms.Minute}) {
		t.Errorf("got %s after trying %v, want a day after one try", got, tried)
	}
}
