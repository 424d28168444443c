package replay_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/stress"
	"github.com/parley-sim/parley/sim/analysis/why"
	"github.com/parley-sim/parley/sim/bubble"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// These tests check one promise: if you make the change that run, stress or why names in your file, and
// run it for as long, you get the outcome that it states.

func init() { bubble.EnableSeed() } // as the command does, so that a seed decides each race

// ownRun is a user's file, with its run on Raft.
type ownRun struct {
	*testing.T
	text   string
	report *sim.Report
}

func forStories(t *testing.T, seeds []uint64, check func(ownRun)) {
	for _, seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			u := ownRun{T: t, text: ordinaryStory(seed)}
			defer func() {
				if t.Failed() {
					t.Log("the story:\n" + u.text)
				}
			}()
			u.report = u.play(u.text, 0)
			check(u)
		})
	}
}

// play runs a text on Raft for at least some time.
func (u ownRun) play(text string, length terms.Duration) *sim.Report {
	u.Helper()
	if length > 0 && u.report.Scenario.Bargains() { // the horizon sets their pace, so more time would be another story
		length = u.report.Scenario.Horizon
	}
	if length > 0 && !strings.Contains(text, "horizon:") {
		text = fmt.Sprintf("%s\nhorizon: at least %dmin\n", text, length/terms.Minute)
	}
	s, err := scenarios.Parse("", []byte(text))
	if err != nil {
		u.Fatalf("%v\n%s", err, text)
	}
	return must(onRaft(u.Context(), s))
}

// without returns the text without the faults that a test selects.
func (u ownRun) without(selects func(model.Position) bool) string {
	lines := strings.Split(u.text, "\n")
	for _, step := range u.report.Scenario.Script {
		if step.Fault != nil && selects(step.Pos) {
			lines[step.Pos.Line-1] = ""
		}
	}
	return strings.Join(lines, "\n")
}

// checkRemoval checks what run states about a plan without some faults, and that it blames them only for a difference.
func (u ownRun) checkRemoval(p *account.Plan, text string, stated *terms.PlanView) {
	other := u.play(text, u.report.Horizon())
	own := u.report
	if other.Horizon() > own.Horizon() {
		own = u.play(u.text, other.Horizon())
	}
	id := p.View.ID
	got := planIn(other, id)
	endsAlike := account.Compare(planIn(own, id), got) == account.Unchanged
	switch {
	case p.Cause == account.Fault && endsAlike:
		u.Errorf("%s: a fault is blamed, but both runs end as %v", id, account.OutcomeOf(got))
	case p.Cause == account.Parties && !endsAlike && own == u.report:
		u.Errorf("%s: no fault is blamed, but without faults it ends as %v", id, account.OutcomeOf(got))
	case p.Cause == account.Fault && stated != nil && summary(stated) != summary(got):
		u.Errorf("%s: run states %s, but the edited file gives %s", id, summary(stated), summary(got))
	}
}

func planIn(r *sim.Report, id string) *terms.PlanView {
	return &r.Plans[slices.IndexFunc(r.Plans, func(v terms.PlanView) bool { return v.ID == id })]
}

func summary(v *terms.PlanView) string { return fmt.Sprint(account.OutcomeOf(v), v.Terms) }

func TestRunStatesWhatTheFileGivesWithoutTheBlamedFaults(t *testing.T) {
	blamed := 0
	forStories(t, depth.Seeds(uint64(300)), func(u ownRun) {
		for _, p := range account.Of(u.report) {
			if p.Faultless != nil {
				u.checkRemoval(p, u.without(func(model.Position) bool { return true }), p.Faultless)
			}
			if len(p.Culprits) == 0 {
				continue
			}
			blamed++
			isBlamed := func(pos model.Position) bool {
				return slices.ContainsFunc(p.Culprits, func(f *account.Failure) bool { return f.Pos == pos })
			}
			u.checkRemoval(p, u.without(isBlamed), p.WithoutCulprits)
		}
	})
	if blamed < depth.Floor(30) {
		t.Errorf("faults were blamed for only %d plans", blamed)
	}
}

func TestStressStatesWhatTheFileGivesWithItsSteps(t *testing.T) {
	findings := 0
	forStories(t, depth.Seeds(uint64(40), 39), func(u ownRun) {
		o := stress.Options{Seed: u.report.Seed, Play: onRaft, Survives: 12 * terms.Day, NoLonger: true}
		needsRaft := strings.Contains(u.text, "settle: false") || strings.Contains(u.text, "leader")
		if needsRaft { // every run of the search is slow
			o.Survives = terms.Minute
		}
		for _, f := range must(stress.Test(u.Context(), []byte(u.text), o)).Findings {
			findings++
			other := u.play(u.withSteps(f), u.report.Horizon())
			for _, c := range f.Changes {
				if got := stressOutcome(planIn(other, c.ID)); got != c.Outcome {
					u.Errorf("%s with %s: stress states %v, but the edited file gives %v", c.ID, f.Steps, c.Outcome, got)
				}
				if was := stressOutcome(planIn(u.report, c.ID)); was != c.Was {
					u.Errorf("%s: stress states %v without its fault, but the file gives %v", c.ID, c.Was, was)
				}
			}
		}
	})
	if findings < depth.Floor(40) {
		t.Errorf("stress had only %d findings", findings)
	}
}

// withSteps returns the text with the script of a finding's file, which has its steps in their places.
func (u ownRun) withSteps(f *stress.Finding) string {
	head, _, _ := strings.Cut(u.text, "script:\n")
	text := head + "script:\n"
	for line := range strings.Lines(f.Text) {
		if strings.HasPrefix(line, "  - {at: ") || strings.HasPrefix(line, "  - {when: ") {
			text += line
		}
	}
	for _, step := range f.Steps {
		if !strings.Contains(text, step) {
			u.Fatalf("the file of the finding lacks its step %s:\n%s", step, f.Text)
		}
	}
	return text
}

func stressOutcome(v *terms.PlanView) stress.Outcome {
	o := account.OutcomeOf(v)
	if !o.Proposed {
		return stress.Outcome{Vote: stress.NeverProposed}
	}
	return stress.Outcome{Vote: o.Vote, Agreement: o.Agreement}
}

func TestWhyStatesWhatTheFileGivesWithItsEdits(t *testing.T) {
	player := func(ctx context.Context, s *model.Scenario, _ bool) (*sim.Report, error) { return onRaft(ctx, s) }
	flips := 0
	forStories(t, depth.Seeds(uint64(60), 98), func(u ownRun) {
		s := u.report.Scenario
		base := must(why.PlayUnchanged(u.Context(), s, s.Seed, player))
		for _, plan := range why.PlansToExplain(base) {
			o := why.Options{Plan: plan, Seed: s.Seed, Places: edit.Locate("", []byte(u.text)), RaftRuns: 20}
			for _, f := range must(why.Explain(u.Context(), s, base, player, o)).Flips {
				flips++
				got := account.OutcomeOf(planIn(u.play(f.File, u.report.Horizon()), plan))
				if got.Vote != f.After.Outcome || got.Agreement != f.After.Agreement {
					u.Errorf("%s if %s: why states %s %s, but the edited file gives %v",
						plan, f.Changes[0].Text, f.After.Outcome, f.After.Agreement, got)
				}
			}
		}
	})
	if flips < depth.Floor(100) {
		t.Errorf("why named only %d changes", flips)
	}
}
