package stress_test

import (
	"context"
	"errors"
	"flag"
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
	"github.com/parley-sim/parley/sim/analysis/stress"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

var (
	seeds      = flag.Int("seeds", 40, "how many scenarios TestAgainstAGrid draws")
	raftEvery  = flag.Int("raft-every", 40, "every so many of them are played on real Raft alone")
	faultEvery = flag.Int("fault-every", 40, "about one in so many has a fault of its own")
)

func onRaft(ctx context.Context, s *model.Scenario) (*sim.Report, error) {
	return sim.PlayVariant(ctx, s, sim.Options{})
}

// quickly plays without messages where it can. The tests of sim compare that with real Raft.
func quickly(ctx context.Context, s *model.Scenario) (*sim.Report, error) {
	p, err := sim.Compile(s)
	if err != nil {
		return nil, err
	}
	r, err := p.PlayFaults(s.Seed)
	if errors.Is(err, sim.ErrNeedsRaft) {
		return onRaft(ctx, s)
	}
	r.Timeline = slices.Insert(r.Timeline, 0, sim.Item{Kind: sim.ItemElection, At: s.Start, Capital: s.Parties[0].Capital})
	return r, err
}

func parse(t testing.TB, text string) *model.Scenario {
	t.Helper()
	s, err := scenarios.Parse("", edit.WithEarlierFormat([]byte(text)))
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	return s
}

func must[T any](x T, err error) T {
	if err != nil {
		panic(err)
	}
	return x
}

// smallScenario draws a scenario of ten days, with scripts and policies, one or two stages, and perhaps an
// amendment and a fault of its own. Half of them have a duty or an extension.
func smallScenario(seed int) string {
	r := rand.New(rand.NewPCG(uint64(seed), 7))
	pick := func(words ...string) string { return words[r.IntN(len(words))] }
	ids := []string{"a", "b", "c", "d", "e"}[:3+r.IntN(3)]
	var capitals, scripted, stages, script []string
	add := func(hours int, format string, args ...any) {
		script = append(script, fmt.Sprintf("{at: %dh, %s}", hours, fmt.Sprintf(format, args...)))
	}
	for _, id := range ids {
		policy := pick("", "", "", "{replies_in: 5h}", "{replies_in: 2h..30h}", "{replies_in: 20h, red_lines: [{x: one}]}")
		if capitals = append(capitals, id+": {policy: "+policy+"}"); policy == "" {
			scripted = append(scripted, id)
		}
	}
	answer := func(from int) {
		for _, id := range scripted {
			add(from+r.IntN(20), "%s: deal, by: %s", pick("consent", "consent", "consent", "consent", "consent", "object", "abstain"), id)
		}
	}
	add(r.IntN(3), "propose: deal, by: %s", pick(ids...))
	for i := range 1 + r.IntN(2) {
		rule := pick("unanimous", "consensus", "{yes: 2}", "{consent_of: [b, c]}", "{yes: 2, no_objection_from: [c]}")
		stages = append(stages, fmt.Sprintf("{name: s%d, rule: %s, window: %s%s}", i, rule, pick("36h", "2d", "3d"),
			pick(", decides: when-won", ", decides: when-won", ", silence: consent, decides: when-won", ", decides: at-close")))
		answer(3 + 30*i)
	}
	if r.IntN(4) == 0 {
		add(24, "amend: deal, set: {x: two}, by: %s", pick(ids...))
		answer(25)
	}
	agreement := ""
	switch seed % 8 { // half of them
	case 0:
		agreement = ", steps: {go: {by: b, within: 5d, verified_by: {members: [a], rule: unanimous}}}, collapses_after: 1"
		add(100, "do: go, by: b")
		add(110, "confirm: go, by: a")
	case 2:
		agreement = ", lasts: 5d, extended_by: {members: [b, c], rule: unanimous}"
		add(110, "extend: deal, for: 9d, by: [b, c]")
	case 4:
		agreement = ", steps: {go: {by: b, within: 3d}}, collapses_after: 1"
		add(60+r.IntN(20), "do: go, by: b")
		add(200, "denounce: deal, by: c")
	case 6:
		agreement = ", lasts: 3d, extended_by: {members: [b, c], rule: consensus, silence: consent}"
		add(70+r.IntN(20), "object: deal, by: c")
	}
	if r.IntN(*faultEvery) == 0 { // rarely, since such a scenario needs many runs on real Raft
		add(r.IntN(40), "%s: %s, for: %dh", pick("crash", "isolate"), pick(ids[1:]...), 1+r.IntN(40))
	}
	return fmt.Sprintf("scenario: small\nhorizon: 10d\ncapitals: {%s}\nterms: {x: {choice: [one, two]}}\nprocedures: {p: {stages: [%s]}}\nplans: {deal: {terms: {x: one}%s}}\nscript:\n  - %s\n",
		strings.Join(capitals, ", "), strings.Join(stages, ", "), agreement, strings.Join(script, "\n  - "))
}

// gridChange is another outcome that a capital's fault of one kind leads to.
type gridChange struct {
	kind    stress.Kind
	capital string
	outcome stress.Outcome
	how     account.Change
}

// grid crashes and isolates each capital at fixed times, for some numbers of hours. It returns the shortest
// length for each change.
func grid(t *testing.T, text string, lengths ...terms.Duration) map[gridChange]terms.Duration {
	s := parse(t, text)
	play := must(sim.CompileBrief(s)).FaultPlayer(s.Seed)
	base := must(quickly(t.Context(), s))
	found := map[gridChange]terms.Duration{}
	for _, party := range s.Parties {
		for _, kind := range []stress.Kind{stress.Crash, stress.Isolate} {
			for _, start := range []terms.Duration{0, 2, 5, 9, 14, 20, 26, 33, 41, 50, 72, 99, 108} {
				for _, hours := range lengths {
					at, length := start*terms.Hour, hours*terms.Hour
					variant := *s
					variant.Script = append([]model.Step{{At: &model.Span{Min: at, Max: at}, For: &length,
						Fault: &model.Fault{Kind: model.FaultKind(kind), Capitals: []string{party.Capital}}}}, s.Script...)
					r, err := play(variant.Script)
					if err != nil {
						r = must(onRaft(t.Context(), &variant))
					}
					how := account.Compare(&r.Plans[0], &base.Plans[0])
					if how == account.Unchanged {
						continue
					}
					o := account.OutcomeOf(&r.Plans[0])
					change := gridChange{kind, party.Capital, stress.Outcome{Vote: o.Vote, Agreement: o.Agreement}, how}
					if !o.Proposed {
						change.outcome.Vote = stress.NeverProposed
					}
					if old, known := found[change]; !known || length < old {
						found[change] = length
					}
				}
			}
		}
	}
	return found
}

// checkFinding checks the invariant: the file plays to its outcome, but not with a fault that is a
// minute shorter, and no move in it comes before the proposal or the text that it answers.
func checkFinding(t *testing.T, f *stress.Finding, play stress.Player) {
	t.Helper()
	s := parse(t, f.Text)
	r := must(play(t.Context(), s))
	if len(r.Findings) == 0 || !r.Held() {
		t.Errorf("the file does not play to its outcome: %+v\n%s", r.Findings, f.Text)
	}
	for _, it := range r.Timeline {
		if m := it.Move; s.AnswersWait && it.Kind == sim.ItemMove && (m.Early || m.Code == terms.RefusedUnknown) {
			t.Errorf("the %s of %s came too early: %s\n%s", m.Verb, m.Capital, m.Reason, f.Text)
		}
	}
	line := 1 + strings.Count(f.Text[:strings.Index(f.Text, f.Steps[0])], "\n")
	added := slices.IndexFunc(s.Script, func(x model.Step) bool { return x.Pos.Line == line && x.Fault != nil })
	if length := s.Script[added].For; length != nil {
		*length = max(0, *length-terms.Minute)
	} else {
		s.Script = slices.Delete(s.Script, added, added+1)
	}
	onlyElects := f.For == terms.Minute && len(f.Steps) > 1 // its timeouts are enough
	showsAfterRun := f.Changes[0].How == string(account.ChangedExtensions) && f.Changes[0].Agreement == terms.InForce
	if f.Kind != stress.Draw && !onlyElects && !showsAfterRun && must(play(t.Context(), s)).Held() {
		t.Errorf("a fault that is a minute shorter gives the same outcome:\n%s", f.Text)
	}
}

const waiting = "answers_wait: true\n"

func TestAgainstAGrid(t *testing.T) {
	n, changes := depth.Cases(*seeds), 0
	if testing.Short() {
		n = 2
	}
	for seed := 1; seed <= n; seed++ {
		text, play := smallScenario(seed), quickly
		if seed%*raftEvery == 0 {
			play = onRaft
		}
		r := must(stress.Test(t.Context(), edit.WithEarlierFormat([]byte(text+waiting)), stress.Options{Seed: 1, Play: play}))
		for change, length := range grid(t, text+waiting, 250, 200, 150, 100, 70, 48, 30, 18, 9, 3, 1) {
			changes++
			if !slices.ContainsFunc(r.Findings, func(f *stress.Finding) bool {
				return f.Kind == change.kind && f.Capital == change.capital && f.Changes[0].Outcome == change.outcome &&
					f.Changes[0].How == string(change.how) && f.For <= length
			}) {
				t.Errorf("seed %d: the grid finds %v after %s, but stress does not:\n%s", seed, change, length, text)
			}
			if change.kind == stress.Crash && length > 10*terms.Day && slices.Contains(r.CanBeDown, change.capital) && !strings.Contains(text, "for: ") {
				t.Errorf("seed %d: %s is said to be dispensable, but the grid finds %v:\n%s", seed, change.capital, change, text)
			}
		}
		for _, f := range r.Findings {
			checkFinding(t, f, play)
		}
		if r.NotTried.Unrepeatable {
			t.Errorf("seed %d: a change was left out:\n%s", seed, text)
		}
	}
	if t.Logf("%d changes in %d scenarios", changes, n); changes < 2*n {
		t.Errorf("the grid found only %d changes in %d scenarios", changes, n)
	}
}
