package wording_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

// faultyTalks writes talks with amendments, stages, a fallback plan, an end, ranges of times and faults.
func faultyTalks(seed int) string {
	random := rand.New(rand.NewPCG(uint64(seed), 0))
	pick := func(all ...string) string { return all[random.IntN(len(all))] }
	at := func(from, hours int) string {
		h := from + random.IntN(hours)
		return pick(fmt.Sprintf("at: %dh", h), fmt.Sprintf("at: %dh..%dh", h, h+6))
	}
	silence := func() string { return pick("", ", silence: consent", ", silence: consent") }
	stages := "{name: a, members: [north, south], rule: unanimous, window: 3d" + silence() + "}"
	script := []string{
		"at: 2h, propose: truce, by: isle",
		at(3, 50) + ", consent: truce, by: north",
		at(3, 50) + ", " + pick("consent", "consent", "veto", "object", "abstain") + ": truce, by: south",
		"when: {plan: truce, is: " + pick("rejected", "lapsed") + "}, after: 1h..5h, propose: pause, by: isle",
		at(90, 40) + ", consent: pause, by: [north, south]",
	}
	if random.IntN(2) == 0 {
		script = append(script, at(20, 45)+", amend: truce, set: {observers: none}, by: north")
	}
	if random.IntN(2) == 0 {
		stages += ", {name: b, members: [north, lake, hill], rule: {yes: 2}, window: 3d" + silence() + "}"
		for _, id := range []string{"north", "lake", "hill"} {
			script = append(script, at(75, 20)+", "+pick("consent", "consent", "object")+": truce, by: "+id)
		}
	}
	for range 1 + random.IntN(3) {
		who := pick("north", "south", "south", "isle", "lake")
		fault := pick("crash: "+who, "crash: "+who, "isolate: "+who,
			"partition: [[north, lake], [south, hill], [isle]]")
		script = append(script, fmt.Sprintf("%s, %s, for: %dh", at(0, 40), fault, 10+random.IntN(150)))
	}
	return fmt.Sprintf(`scenario: talks
seed: %d
horizon: 30d
answers_wait: %s
capitals: [isle, north, south, lake, hill]
terms: {observers: {choice: [none, un]}}
procedures: {talks: {stages: [%s]}}
plans: {truce: {terms: {observers: un}, lasts: %s}, pause: {}}
script:
  - {%s}
`, seed, pick("true", "false"), stages, pick("10d", "60d"), strings.Join(script, "}\n  - {"))
}

// countedAnswer is an answer that the rules took, with what the record had before it.
type countedAnswer struct {
	*sim.Played
	amended, passed, adopted terms.Instant // 0 if its plan was not
}

func countedAnswers(r *sim.Report) (all []countedAnswer) {
	amended, adopted := map[string]terms.Instant{}, map[string]terms.Instant{}
	passed := map[string]terms.Instant{}
	note := func(events []terms.Event) {
		for _, e := range events {
			switch e.Kind {
			case terms.EventVersion:
				amended[e.Plan] = e.Time
			case terms.EventStagePassed:
				passed[e.Plan] = e.Time
			case terms.EventInForce:
				adopted[e.Plan] = e.Time
			}
		}
	}
	for _, e := range r.Record {
		before, after := e.SplitEvents()
		note(before)
		if e.Move.IsAnswer() && !e.Result.Refused {
			isOwn := func(it sim.Item) bool { return it.Move != nil && it.Move.Index == e.Index }
			played := r.Timeline[slices.IndexFunc(r.Timeline, isOwn)].Move
			all = append(all, countedAnswer{played, amended[e.Move.Plan], passed[e.Move.Plan], adopted[e.Move.Plan]})
		}
		note(after)
	}
	return all
}

var (
	keptOutClause = regexp.MustCompile(`(truce|pause) [^;]*because ([^;]*) kept ([^;]*) from counting`)
	ownedAnswer   = regexp.MustCompile(`(\w+'s|its) (consent|veto|object|abst)`)
	capitalName   = regexp.MustCompile(`[A-Z]\w+`)
)

// keptOut returns the answers that the last line of a report calls kept out.
func keptOut(last string) (all []terms.Move) {
	for _, clause := range keptOutClause.FindAllStringSubmatch(last, -1) {
		for _, m := range ownedAnswer.FindAllStringSubmatch(clause[3], -1) {
			names := capitalName.FindAllString(clause[2]+" "+m[1], -1)
			capital := strings.ToLower(names[len(names)-1]) // "its" means the last one named
			verb := terms.Verb(strings.Replace(m[2], "abst", "abstain", 1))
			all = append(all, terms.Move{Plan: clause[1], Capital: capital, Verb: verb})
		}
	}
	return all
}

// uncounted returns how many of the script's answers of one kind no vote has counted.
func uncounted(r *sim.Report, m *terms.Move) (n int) {
	for _, step := range r.Scenario.Script {
		if x := step.Move; x != nil && x.Plan == m.Plan && x.Verb == m.Verb && slices.Contains(step.By, m.Capital) {
			n++
		}
	}
	for _, a := range countedAnswers(r) {
		if a.Plan == m.Plan && a.Verb == m.Verb && a.Capital == m.Capital && a.adopted == 0 {
			n--
		}
	}
	return n
}

func followsOwnAmendment(r *sim.Report, a countedAnswer) bool {
	return slices.ContainsFunc(r.Timeline, func(it sim.Item) bool {
		m := it.Move
		return m != nil && m.Verb == terms.VerbAmend && m.Capital == a.Capital && m.First <= a.First
	})
}

func hasHappened(r *sim.Report, kind terms.EventKind, plan string, by terms.Instant) bool {
	isIt := func(e terms.Event) bool { return e.Kind == kind && e.Plan == plan && e.Time <= by }
	return slices.ContainsFunc(r.Record, func(e terms.Entry) bool { return slices.ContainsFunc(e.Result.Events, isIt) })
}

func TestAFaultNeverChangesWhatAnAnswerMeans(t *testing.T) {
	scripts := depth.Cases(600)
	decided, named := 0, 0
	for seed := range scripts {
		file := faultyTalks(seed)
		run := reporttest.RunOfText(t, file, sim.Virtual)
		r := run.Report
		faultless := reporttest.RunOfText(t, file, sim.Direct).Report
		for _, a := range countedAnswers(r) {
			made := max(a.First, a.Released)
			if a.amended > made && !followsOwnAmendment(r, a) {
				t.Errorf("seed %d: the %s of %s counts for a later amendment", seed, a.Verb, a.Capital)
			}
			isAskedTwice := a.Capital == "north" && a.adopted == 0
			if isAskedTwice && a.passed > made && !hasHappened(faultless, terms.EventStagePassed, a.Plan, made) {
				t.Errorf("seed %d: the %s of %s counts for a later stage", seed, a.Verb, a.Capital)
			}
			isOfVote := a.adopted > made && !hasHappened(faultless, terms.EventInForce, a.Plan, made)
			if isOfVote && a.Verb != terms.VerbConsent {
				t.Errorf("seed %d: the %s of %s counts for an extension", seed, a.Verb, a.Capital)
			}
		}
		_, last := reporttest.Printed(t, run)
		for _, m := range keptOut(last) {
			if named++; uncounted(r, &m) == 0 {
				t.Errorf("seed %d: the %s of %s has counted, but: %s", seed, m.Verb, m.Capital, last)
			}
		}
		if !slices.IsSortedFunc(report.Captions(run), func(a, b report.Caption) int { return int(a.At - b.At) }) {
			t.Errorf("seed %d: time runs backwards", seed)
		}
		with, without := r.Plans[0], faultless.Plans[0]
		if with.Outcome != without.Outcome || with.Version != without.Version {
			decided++
		}
	}
	t.Logf("faults decided %d of %d runs, and %d answers were called kept out", decided, scripts, named)
	if decided < depth.Floor(166) || named < depth.Floor(90) {
		t.Error("these are too few")
	}
}
