package why_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/why"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/explain/replay"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// drawStory returns a small scenario with two plans, and the same scenario without its faults.
// Two of three stories end without a quorum.
func drawStory(seed uint64) (text, faultless string) {
	r := rand.New(rand.NewPCG(seed, 1))
	pick := func(all ...string) string { return all[r.IntN(len(all))] }
	ids := []string{"north", "south", "isle"}
	var days [10][]string
	var faults []string
	add := func(day int, step string) string {
		line := fmt.Sprintf("  - {at: day %d, %s}\n", day, step)
		days[day] = append(days[day], line)
		return line
	}
	for i, plan := range []string{"truce", "convoy"} {
		day, by := 1+i*r.IntN(5), r.IntN(3)
		add(day, "propose: "+plan+", by: "+ids[by])
		for _, id := range slices.Delete(slices.Clone(ids), by, by+1) {
			if verb := pick("consent", "consent", "consent", "consent", "object", ""); verb != "" {
				add(day+r.IntN(3), verb+": "+plan+", by: "+id)
			}
		}
	}
	if r.IntN(4) == 0 {
		add(4+r.IntN(4), "denounce: truce, by: "+pick(ids...))
	}
	lostOn := 2 + r.IntN(6)
	if lostOn > 4 && r.IntN(2) == 0 {
		faults = append(faults, add(1+r.IntN(2), pick("crash", "isolate")+": "+pick(ids...)+", for: 2d"))
	}
	switch first := r.IntN(3); r.IntN(3) {
	case 0:
		faults = append(faults, add(lostOn, fmt.Sprintf("crash: [%s, %s]", ids[first], ids[(first+1)%3])))
	case 1:
		faults = append(faults, add(lostOn, "crash: "+ids[first]), add(lostOn+1, pick("crash", "isolate")+": "+ids[(first+1)%3]))
	default:
		faults = append(faults, add(lostOn, "isolate: "+ids[first]))
	}
	text = "format: 2\nhorizon: 12d\ncapitals: [north, south, isle]\n" +
		"procedure: {rule: " + pick("majority", "unanimous") + pick("", "", ", window: 3d", ", window: 3d, silence: consent") + "}\n" +
		"plans:\n  truce: {title: Truce" + pick("", "", ", lasts: 6d") + "}\n  convoy: {title: Convoy}\n" +
		"script:\n" + strings.Join(slices.Concat(days[:]...), "")
	faultless = text
	for _, line := range faults {
		faultless = strings.Replace(faultless, line, "", 1)
	}
	return text, faultless
}

// story is a scenario and its run on real Raft.
type story struct {
	t        *testing.T
	text     string
	scenario *model.Scenario
	run      *sim.Report
}

func playStory(t *testing.T, text string) story {
	t.Helper()
	s := parse(t, text)
	run, err := why.PlayUnchanged(t.Context(), s, s.Seed, testPlayer{t: t}.play)
	if err != nil {
		t.Fatal(err)
	}
	return story{t, text, s, run}
}

func planIn(r *sim.Report, id string) *terms.PlanView {
	return &r.Plans[slices.IndexFunc(r.Plans, func(v terms.PlanView) bool { return v.ID == id })]
}

func (s story) isNeverCommitted(plan string) bool {
	return planIn(s.run, plan).Version == 0 && account.AbsenceIn(s.run.Timeline, plan) == account.NeverCommitted
}

// explain checks that no listed change works without one of its parts. It returns how many parts it has left out.
func (s story) explain(plan string) (a *why.Answer, parts int) {
	t, player := s.t, testPlayer{t: s.t}
	o := why.Options{Plan: plan, Seed: s.scenario.Seed, RaftRuns: 1, Places: edit.Locate("-", []byte(s.text))}
	a, err := why.Explain(t.Context(), s.scenario, s.run, player.play, o)
	if err != nil {
		t.Fatal(err)
	}
	onRaft := func(ctx context.Context, s *model.Scenario) (*sim.Report, error) {
		return player.play(ctx, s, true)
	}
	replays, err := replay.New(t.Context(), s.scenario, s.run, replay.Options{Raft: onRaft})
	if err != nil {
		t.Fatal(err)
	}
	for _, part := range why.PartsOf(s.scenario, s.run, o, a) {
		changed, err := scenarios.Parse("-", edit.WithEarlierFormat([]byte(part.File)))
		if err != nil {
			continue // the other changes need this one to give a valid file
		}
		p, err := replays.Under(changed)
		if err != nil {
			t.Fatal(err)
		}
		r, err := p.Play(t.Context(), replay.Lasting(changed, s.run))
		if err != nil {
			t.Fatal(err)
		}
		if parts++; part.HasEffect(planIn(r, plan)) {
			t.Errorf("%s: the change %q also works without %q", plan, part.Flip, part.Without)
		}
	}
	return a, parts
}

func TestEveryPlanThatAFaultChangedIsExplainedByNeededChanges(t *testing.T) {
	var withoutQuorum, changedPlans, uncommitted, parts int
	for _, seed := range depth.Share(t, depth.Seeds(uint64(500))) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			text, faultless := drawStory(seed)
			s := playStory(t, text)
			ideal, err := testPlayer{t, sim.Direct}.play(t.Context(), parse(t, faultless), true)
			if err != nil {
				t.Fatal(err)
			}
			told, inJSON := why.PlansToTell(s.scenario, s.run), why.PlansToExplain(s.run)
			if s.run.NoQuorum {
				withoutQuorum++
			}
			for _, v := range s.run.Plans {
				a, n := s.explain(v.ID)
				parts += n
				if account.Compare(&v, planIn(ideal, v.ID)) != account.Unchanged {
					changedPlans++
					if !slices.Contains(told, v.ID) || !slices.Contains(inJSON, v.ID) || !a.Technical {
						t.Errorf("a fault changed %s, but the text has %v, the JSON has %v, and technical is %t", v.ID, told, inJSON, a.Technical)
					}
				}
				if s.isNeverCommitted(v.ID) {
					uncommitted++
					if !slices.Contains(told, v.ID) || !s.isNeverCommitted(told[0]) {
						t.Errorf("%s was never committed, but the text has %v", v.ID, told)
					}
				}
			}
			if t.Failed() {
				t.Log(text)
			}
		})
	}
	counts := []int{withoutQuorum, changedPlans, uncommitted, parts}
	if t.Log(counts); slices.Min(counts) < depth.Floor(50) {
		t.Errorf("too few runs without a quorum, changed plans, uncommitted plans or parts of changes: %v", counts)
	}
}

const lostProposal = `format: 2
capitals: [north, south, isle]
procedure: {rule: majority, window: 5d}
script:
  - {at: day 1, propose: truce, by: north}
  - {at: day 1, consent: truce, by: [south, isle]}
  - {at: day 2, crash: [south, isle]}
  - {at: day 3, propose: convoy, by: north}
  - {at: day 4, consent: convoy, by: south}
`

func TestWhichPlansAreExplainedAfterAFault(t *testing.T) {
	lostVeto := strings.Replace(adoptedByFault, "plans: {truce: {title: Truce, terms: {zone: wide}, lasts: 14d}}\n", "", 1) +
		"  - {at: day 8, propose: convoy, by: north}\n  - {at: day 8, veto: convoy, by: isle}\n"
	for name, c := range map[string]struct{ file, text, json string }{
		"beside a plan in force":     {lostProposal, "convoy", "convoy"},
		"beside a failed plan":       {strings.Replace(lostProposal, "consent: truce", "object: truce", 1), "convoy truce", "truce convoy"},
		"after a failed expectation": {lostProposal + "expect: [{plan: truce, is: rejected}]\n", "truce convoy", "convoy"},
		"in force through a fault":   {lostVeto, "convoy truce", "convoy truce"},
	} {
		s := parse(t, c.file)
		run, _ := testPlayer{t: t}.play(t.Context(), s, true)
		text, json := strings.Join(why.PlansToTell(s, run), " "), strings.Join(why.PlansToExplain(run), " ")
		if text != c.text || json != c.json {
			t.Errorf("%s: the text has %q and the JSON %q, want %q and %q", name, text, json, c.text, c.json)
		}
	}
}

func TestAQuorumLostAfterTheAdoptionIsNoPartOfAChange(t *testing.T) {
	const file = `format: 2
capitals: [north, south, isle]
procedure: {rule: majority}
script:
  - {at: day 1, propose: truce, by: north}
  - {at: day 2, consent: truce, by: south}
  - {at: day 3, crash: south}
  - {at: day 4, crash: isle}
`
	a, _ := playStory(t, file).explain("truce")
	got := printed(t, file, a)
	wantInOrder(t, got, "would have stayed OPEN", "South had not consented to it (day 2).")
	if strings.Contains(got, "the fault “") || strings.Contains(got, "later (day") {
		t.Errorf("a change needs a fault, or gets a consent lost in one:\n%s", got)
	}
}
