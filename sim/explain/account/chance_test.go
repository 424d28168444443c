//go:build !short

package account_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// The oracle in this file reads only scripts and records. It does not use package account.

// cutOff is a fault of one node, in hours.
type cutOff struct {
	kind, capital string
	from, until   int
}

// amendedTalks is a script without faults, and the faults to add.
type amendedTalks struct {
	text   string
	faults []cutOff
}

// newAmendedTalks returns talks on two plans, with amendments and one or two stages. Moves and deadlines are at even
// hours and faults at odd hours. The capitals a, b and c always have a quorum.
func newAmendedTalks(seed uint64) (x amendedTalks) {
	r := rand.New(rand.NewPCG(seed, 0))
	one := func(all ...string) string { return all[r.IntN(len(all))] }
	var stages []string
	for i := range 1 + r.IntN(2) {
		rule := one("majority, veto: [d]", "majority, veto: [d, e]", "{yes: 2}, veto: [e]", "{yes: 4}", "{yes: 3}")
		silence := one("", "", ", silence: consent")
		stages = append(stages, fmt.Sprintf("{name: s%d, rule: %s, window: 40h, decides: fails-at-deadline%s}", i, rule, silence))
	}
	x.text = "format: 2\ncapitals: [a, b, c, d, e]\nhorizon: 12d\n"
	x.text += fmt.Sprintf("procedure: {stages: [%s], on_amendment: %s}\nscript:\n", strings.Join(stages, ", "), one("restart", "restart", "stay"))
	for _, plan := range []string{"truce", "border"} {
		add := func(hour int, verb, by, rest string) {
			x.text += fmt.Sprintf("  - {at: %dh, %s: %s, by: %s%s}\n", hour, verb, plan, by, rest)
		}
		votes := func(hour int, chance float64) {
			for _, id := range []string{"a", "b", "c"} {
				if r.IntN(8) > 0 {
					add(hour, "consent", id, "")
				}
			}
			for _, id := range []string{"d", "e"} {
				if r.Float64() < chance {
					verb := one("consent", "consent", "object", "veto")
					add(hour+2, verb, id, map[string]string{"veto": ", citing: " + one("zone", "guards")}[verb])
				}
			}
		}
		add(0, "propose", "a", ", terms: {zone: 20, guards: 5}")
		hour := 0
		for version := range r.IntN(3) {
			votes(hour+2, 0.7)
			hour += 10
			add(hour, "amend", "b", fmt.Sprintf(", set: {zone: %d}", 19-version))
		}
		for stage := range stages {
			votes(hour+2+40*stage, 0.4)
		}
	}
	for _, id := range []string{"d", "e"}[r.IntN(2):] {
		from := 1 + 2*r.IntN([]int{8, 30}[r.IntN(2)])
		x.faults = append(x.faults, cutOff{one("crash", "isolate"), id, from, from + []int{12, 50, 200, 200}[r.IntN(4)]})
	}
	return x
}

// withDependentMoves adds a conditional consent or a reaction to each plan.
func (x amendedTalks) withDependentMoves(seed uint64) amendedTalks {
	r := rand.New(rand.NewPCG(seed, 1))
	for _, plan := range []string{"truce", "border"} {
		by, other := []string{"b", "c"}[r.IntN(2)], []string{"d", "e"}[r.IntN(2)]
		steps := []string{
			fmt.Sprintf("at: %dh, if: {consented: [%s]}", 24+2*r.IntN(4), other),
			fmt.Sprintf("when: {consented: [%s], to: %s}", other, plan),
			fmt.Sprintf("when: {recorded: consent, plan: %s, times: %d}", plan, 3+r.IntN(6)),
		}
		x.text += fmt.Sprintf("  - {%s, consent: %s, by: %s}\n", steps[r.IntN(len(steps))], plan, by)
	}
	return x
}

func (x amendedTalks) withFaults() string {
	text := x.text
	for _, f := range x.faults {
		text += fmt.Sprintf("  - {at: %dh, %s: %s, for: %dh}\n", f.from, f.kind, f.capital, f.until-f.from)
	}
	return text
}

// closedVote is a vote on one version in one stage.
type closedVote struct {
	stage          string
	version        int
	opened, closed int // hours
	answered       map[string]bool
}

// decidingVotes returns the vote in which a plan failed, or the votes that adopted it.
func decidingVotes(r *sim.Report, plan *terms.PlanView) []*closedVote {
	var all []*closedVote
	var now *closedVote
	vetoes := map[string]bool{}
	take := func(events []terms.Event) {
		for _, e := range events {
			hour := int(e.Time.Sub(r.Scenario.Start) / terms.Hour)
			switch {
			case e.Plan != plan.ID:
			case e.Kind == terms.EventStageOpened, e.Kind == terms.EventVersion:
				now = &closedVote{stage: e.Stage, version: e.Version, opened: hour, answered: map[string]bool{}}
				all = append(slices.DeleteFunc(all, func(x *closedVote) bool { return x.stage >= e.Stage }), now)
			case e.Kind == terms.EventVetoCleared:
				delete(vetoes, e.Capitals[0])
			case e.Kind == terms.EventStagePassed, e.Kind == terms.EventDecided:
				now.closed = hour
				for id := range vetoes {
					now.answered[id] = true
				}
			}
		}
	}
	for _, e := range r.Record {
		deadlines, events := e.SplitEvents()
		take(deadlines)
		if m := e.Move; m.Plan == plan.ID && m.IsAnswer() && e.Result.Code != terms.RefusedVersion {
			now.answered[m.Capital] = true
			switch {
			case e.Result.Refused:
			case m.Verb == terms.VerbVeto:
				vetoes[m.Capital] = true
			case m.Verb == terms.VerbConsent:
				delete(vetoes, m.Capital)
			}
		}
		take(events)
	}
	if plan.Outcome != terms.Adopted {
		return all[len(all)-1:]
	}
	return all
}

// leavesNoChance reports whether the node was down when a vote closed, or never received its version.
func (f cutOff) leavesNoChance(v *closedVote) bool {
	if f.kind == "crash" {
		return f.from < v.closed && v.closed < f.until
	}
	return f.from < v.opened && v.closed < f.until
}

func passes(r *sim.Report, plan string, v *closedVote) bool {
	return slices.ContainsFunc(r.Record, func(entry terms.Entry) bool {
		return slices.ContainsFunc(entry.Result.Events, func(e terms.Event) bool {
			return e.Kind == terms.EventStagePassed && e.Plan == plan && e.Stage == v.stage && e.Version == v.version
		})
	})
}

// someAnswers gives each capital that had no chance and has no answer a consent, and then a no, in the run without
// faults. It reports whether a test holds for one of these runs and the deciding vote that got the answers.
func (x amendedTalks) someAnswers(t *testing.T, played, faultless *sim.Report, plan int, holds func(*sim.Report, *closedVote) bool) bool {
	id := played.Plans[plan].ID
	votes := decidingVotes(played, &played.Plans[plan])
	if played.Plans[plan].Outcome != terms.Adopted { // without faults, the plan can fail in an earlier stage
		votes = decidingVotes(played, &terms.PlanView{ID: id, Outcome: terms.Adopted})
	}
	deciding := decidingVotes(faultless, &faultless.Plans[plan])
	for _, verb := range []string{"consent", "object"} {
		for _, isLate := range []bool{false, true} {
			together := ""
			for _, v := range deciding {
				i := slices.IndexFunc(votes, func(other *closedVote) bool { return other.stage == v.stage })
				added := ""
				for _, f := range x.faults {
					if i >= 0 && f.leavesNoChance(votes[i]) && !v.answered[f.capital] {
						added += fmt.Sprintf("  - {at: %dmin, %s: %s, by: %s}\n", f.minuteToAnswer(v, isLate), verb, id, f.capital)
					}
				}
				together += added
				if added != "" && (holds(playDirect(t, x.text+added), v) || together != added && holds(playDirect(t, x.text+together), v)) {
					return true
				}
			}
		}
	}
	return false
}

// minuteToAnswer returns the first or the last minute of a vote that the capital missed.
func (f cutOff) minuteToAnswer(v *closedVote, isLate bool) int {
	switch {
	case isLate:
		return v.closed*60 - 1
	case f.kind == "crash" && f.from < v.closed:
		return max(v.opened, f.from)*60 + 1
	}
	return v.opened*60 + 1
}

// couldDiffer reports whether the missed answers can make a deciding vote end the other way.
func (x amendedTalks) couldDiffer(t *testing.T, played, faultless *sim.Report, plan int) bool {
	id := played.Plans[plan].ID
	return x.someAnswers(t, played, faultless, plan, func(r *sim.Report, v *closedVote) bool {
		return passes(r, id, v) != passes(faultless, id, v)
	})
}

func playDirect(t *testing.T, text string) *sim.Report {
	t.Helper()
	s, err := scenarios.Parse("s.yaml", edit.WithEarlierFormat([]byte(text)))
	if err != nil {
		t.Fatal(err)
	}
	r, err := sim.PlayVariant(t.Context(), s, sim.Options{On: sim.Direct})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestPerhapsExactlyIfAnAnswerWithoutAChanceCouldHaveMattered(t *testing.T) {
	counts := map[bool]int{}
	for _, seed := range depth.Seeds(uint64(300), 100, 195, 244, 995, 1577, 2285, 2543) {
		x := newAmendedTalks(seed)
		played, faultless := playText(t, x.withFaults()), playDirect(t, x.text)
		for _, p := range account.Of(played) {
			if p.Cause == account.Fault { // the two runs differ, so there is no doubt
				continue
			}
			i := slices.IndexFunc(played.Plans, func(v terms.PlanView) bool { return v.ID == p.View.ID })
			want := x.couldDiffer(t, played, faultless, i)
			counts[want]++
			if got := p.Cause == account.MaybeFault; got != want {
				t.Errorf("seed %d: %s is decided by %s, but the oracle says perhaps = %t:\n%s", seed, p.View.ID, p.Cause, want, x.withFaults())
			}
		}
	}
	if min(counts[true], counts[false]) < depth.Floor(50) {
		t.Errorf("too few cases of one kind: %v", counts)
	}
}

func TestNoDefiniteVerdictIfADependentMoveCouldHaveMattered(t *testing.T) {
	doubts := 0
	for _, seed := range depth.Seeds(uint64(300)) {
		x := newAmendedTalks(seed).withDependentMoves(seed)
		played, faultless := playText(t, x.withFaults()), playDirect(t, x.text)
		for i, p := range account.Of(played) {
			if p.Cause == account.Fault || !x.couldDiffer(t, played, faultless, i) {
				continue
			}
			doubts++
			if p.Cause != account.MaybeFault {
				t.Errorf("seed %d: %s is decided by %s, but the oracle says perhaps:\n%s", seed, p.View.ID, p.Cause, x.withFaults())
			}
		}
	}
	if doubts < depth.Floor(50) {
		t.Errorf("only %d plans are in doubt", doubts)
	}
}

// In each story, e has no chance to vote, and d has vetoed an earlier text. The oracle gives e a consent.
func TestPerhapsIfOtherMovesDependOnAMissedAnswer(t *testing.T) {
	const talks = `format: 2
capitals: [a, b, c, d, e]
horizon: 12d
procedure: {rule: {yes: %d}, veto: [d], window: 40h, decides: %s, on_amendment: stay}
plans: {aid: {terms: {guards: 5}}, truce: {terms: {zone: 20}%s}}
script:
  - {at: 0h, propose: aid, by: a}
  - {at: 0h, propose: truce, by: a}
  - {at: 2h, veto: truce, by: d, citing: zone}
  - {at: 10h, amend: truce, by: b, set: {zone: 19}}
  - {at: 12h, consent: truce, by: a}
`
	const (
		atDeadline     = "fails-at-deadline"
		follows        = "{when: {consented: [e], to: truce}, consent: truce, by: d}"
		counts         = "{when: {recorded: consent, plan: truce, times: 2}, consent: truce, by: d}"
		followsWithAid = "{when: {all: [{consented: [e], to: truce}, {consented: [a], to: aid}]}, consent: truce, by: d}"
		onlyWithAid    = "{at: 12h, consent: truce, by: d, if: {all: [{consented: [e]}, {consented: [a], to: aid}]}}"
		onlyWithE      = "{at: 12h, consent: truce, by: d, if: {consented: [e]}}"
	)
	takesBack := []string{"{at: 12h, consent: truce, by: d}",
		"{at: 20h, consent: truce, by: d, if: {pledged: guards, by: [a]}}", "{at: 22h, consent: truce, by: c}"}
	for name, x := range map[string]struct {
		needs         int
		decides, link string
		steps         []string
		isDoubtful    bool
	}{
		"the vetoer is silent":      {3, atDeadline, "", nil, false},
		"the plan is linked":        {3, atDeadline, ", requires: aid", nil, false},
		"a call":                    {3, atDeadline, "", []string{"{at: 30h, call: truce, by: a}"}, false},
		"the vetoer follows":        {3, atDeadline, "", []string{follows}, true},
		"the vetoer counts":         {3, atDeadline, "", []string{counts}, true},
		"a reaction that ran":       {3, atDeadline, "", []string{"{when: {recorded: amend}, abstain: truce, by: c}"}, false},
		"a consent is taken back":   {4, "when-won", "", takesBack, true},
		"a needed voter follows":    {4, atDeadline, "", []string{follows}, true},
		"it follows the move":       {4, atDeadline, "", []string{"{when: {recorded: consent, by: e}, consent: truce, by: d}"}, true},
		"a needed voter counts":     {4, atDeadline, "", []string{counts}, true},
		"it is not enough":          {5, atDeadline, "", []string{follows}, false},
		"it waits for a plan":       {4, atDeadline, "", []string{followsWithAid}, true},
		"it follows somebody else":  {4, atDeadline, "", []string{"{when: {consented: [c], to: truce}, consent: truce, by: d}"}, false},
		"a condition would be met":  {4, atDeadline, "", []string{onlyWithE}, true},
		"it also names a plan":      {4, atDeadline, "", []string{onlyWithAid}, true},
		"a condition is not enough": {5, atDeadline, "", []string{onlyWithE}, false},
	} {
		text := fmt.Sprintf(talks, x.needs, x.decides, x.link)
		for _, step := range x.steps {
			text += "  - " + step + "\n"
		}
		withConsent := playDirect(t, text+"  - {at: 13h, consent: truce, by: e}\n")
		if passes := withConsent.Plans[1].Outcome == terms.Adopted; passes != x.isDoubtful {
			t.Fatalf("%s: with the consent, the plan is %s", name, withConsent.Plans[1].Outcome)
		}
		p := account.Of(playText(t, text+"  - {at: 5h, crash: e, for: 200h}\n"))[1]
		if got := p.Cause == account.MaybeFault; got != x.isDoubtful {
			t.Errorf("%s: the plan is decided by %s", name, p.Cause)
		}
	}
}
