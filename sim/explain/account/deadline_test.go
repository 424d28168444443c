package account_test

import (
	"fmt"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
)

const (
	silentVote = "{members: [north, south], rule: unanimous, window: 3d, silence: consent}"
	deadline   = 3 * terms.Day
)

// south writes the answer of South, and what the plan lists of faults.
func south(p *account.Plan) string {
	a := p.Answer("south")
	line := fmt.Sprint(p.View.Outcome, ": ", a.Is)
	if a.Fault != nil {
		line += facts("fault", a.Fault.Is, "pending", a.Fault.Pending, "version", a.Fault.OldVersion)
	}
	for _, h := range p.Hindrances {
		line += ";" + facts("lists", h.Is, "pending", h.Pending, "version", h.OldVersion)
	}
	return line
}

func TestAVerdictComesWithTheDeadline(t *testing.T) {
	for harm, script := range map[account.Harm][]string{
		account.Lost: {"at: 1h, isolate: south, for: 5d", "at: 1d, veto: truce, by: south"},
		account.Down: {"at: 1h, crash: south, for: 5d"},
	} {
		r := play(t, "{}", silentVote, "", script...)
		open := fmt.Sprintf("open: none fault=%s pending; lists=%[1]s pending", harm)
		over := fmt.Sprintf("adopted: kept-out fault=%s; lists=%[1]s", harm)
		if harm == "down" { // it never tried to answer
			over = "adopted: silent fault=down; lists=down"
		}
		for after, want := range map[terms.Duration]string{deadline - terms.Minute: open, deadline: over, deadline + terms.Minute: over} {
			b, v := followUntil(r, after)
			if got := south(b.Plan(v)); got != want {
				t.Errorf("after %v:\ngot  %s\nwant %s", after, got, want)
			}
		}
	}
}

func TestAFaultThatEndsAroundTheDeadline(t *testing.T) {
	const lost, down = "adopted: kept-out fault=not-recorded; lists=not-recorded", "adopted: silent fault=down; lists=down"
	for end, want := range map[string][2]string{
		"71h59m": {"rejected: vetoed", "adopted: silent"},
		"72h":    {"rejected: vetoed", down}, // the veto still counts, but nobody has time to begin an answer
		"72h1m":  {lost, down},
	} {
		vetoes := play(t, "{}", silentVote, "", "at: 1h, isolate: south", "at: 1d, veto: truce, by: south", "at: "+end+", heal: everything")
		idle := play(t, "{}", silentVote, "", "at: 1h, crash: south", "at: "+end+", restart: south")
		if got := [2]string{south(account.Of(vetoes)[0]), south(account.Of(idle)[0])}; got != want {
			t.Errorf("until %s:\ngot  %q\nwant %q", end, got, want)
		}
	}
}

func TestAnAnswerToAnEarlierTextHasItsVersion(t *testing.T) {
	r := play(t, "{}", silentVote, "", "at: 1h, isolate: south", "at: 2h, consent: truce, by: south", "at: 1d, amend: truce, set: {troops: none}, by: lake")
	for after, want := range map[terms.Duration]string{
		terms.Day - terms.Minute: "open: none fault=not-recorded pending; lists=not-recorded pending",
		terms.Day:                "open: none fault=not-recorded version=1; lists=not-recorded version=1",
		5 * terms.Day:            "adopted: kept-out fault=not-recorded version=1; lists=not-recorded version=1",
	} {
		b, v := followUntil(r, after)
		if got := south(b.Plan(v)); got != want {
			t.Errorf("after %v:\ngot  %s\nwant %s", after, got, want)
		}
	}
}
