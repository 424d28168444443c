package lesson

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// check is a condition that the student's file must meet in every run.
type check struct {
	judge    judge                         // finds the mistake in a run, if there is one
	variants func(s *submission) []variant // returns the copies of the student's file to play
	excused  func(s *submission) bool      // reports whether the file solves the task as an earlier release set it; can be nil
	remark   func(s *submission) string    // returns what to say about the file before any feedback, or ""; can be nil
	probes   []exercises.Line              // expectations that only collect facts for the judge; they come last in the findings
	seeds    []int64                       // each of them is played with these seeds
	enough   int                           // so many of these seeds must show no mistake; 0: all
	slow     bool                          // a run of a wrong file takes long, so the other seeds are played only if the first one shows no mistake
	few      bool                          // a quarter of the seeds is enough
}

// judge returns the mistake that a run shows, or nil. It can also look at the student's file.
type judge func(s *submission, r *run) *mistake

// mistake is what a check found wrong, with the feedback for the student.
type mistake struct {
	id     string  // the id of the feedback, such as too-many
	text   string  // the feedback that the student reads
	moment *Moment // where the run went wrong; nil if this is not shown
}

// submission has the files of a student, for the checks. After an error, err is set, and nothing
// more is played.
type submission struct {
	ctx    context.Context
	lesson *exercises.Lesson
	files  map[string][]byte // the files of the student, by name
	folder string            // where the files are, for messages and programs
	player Player            // plays the scenarios; nil if only the earlier runs may be used
	seeds  int               // see Options.Seeds

	mine   *model.Scenario // the student's scenario
	given  *model.Scenario // the scenario of the exercise before any change
	played map[string]*run // the runs so far, by seed and text
	err    error           // the first error that prevents a grade
}

// run is a game that was played, with its report.
type run struct {
	Game
	*sim.Report
	say string // see lessons.Run.Say
}

// seedsOf returns n seeds with which an exercise is played. They look random, but depend only on
// the exercise, so all students get the same seeds.
func seedsOf(l *exercises.Lesson, n int) []int64 {
	all := make([]int64, n)
	for i := range all {
		sum := sha256.Sum256(fmt.Appendf(nil, "parley exercise %d, seed %d", l.Number, i))
		all[i] = int64(binary.BigEndian.Uint64(sum[:8]) >> 11) // at most 53 bits, since JavaScript cannot read larger numbers exactly
	}
	return all
}

// firstMistake plays the scenarios of a check with some seeds. It returns the first mistake, or
// nil, and how many runs it has judged.
func (s *submission) firstMistake(c check, seeds []int64) (m *mistake, runs int) {
	if c.excused != nil && c.excused(s) {
		return nil, 0
	}
	parts := [][]int64{seeds}
	if c.few {
		parts = [][]int64{seeds[:max(1, len(seeds)/4)]}
	}
	if c.slow {
		parts = [][]int64{seeds[:1], seeds[1:]}
	}
	for _, v := range c.variants(s) {
		for _, part := range parts {
			var found []*mistake
			for _, r := range s.play(v, part) {
				runs++
				if m := c.judge(s, r); m != nil && c.enough > 0 {
					found = append(found, m)
				} else if m != nil || s.err != nil {
					return m, runs
				}
			}
			if held := len(part) - len(found); len(found) > 0 && held < c.enough {
				found[0].text = fmt.Sprintf("%d of %d runs succeeded (%d required). In one failed run: %s",
					held, len(part), c.enough, found[0].text)
				return found[0], runs
			}
		}
	}
	return nil, runs
}

// play plays a variant with some seeds, and returns the runs. It does not play again
// what was played before, but returns the earlier run.
func (s *submission) play(v variant, seeds []int64) (runs []*run) {
	if s.err != nil {
		return nil
	}
	key := func(seed int64) string { return fmt.Sprint(seed, "\n", v.text) }
	var missing []Game
	for _, seed := range seeds {
		if s.played[key(seed)] == nil {
			missing = append(missing, Game{File: filepath.Join(s.folder, s.lesson.Edit), Text: []byte(v.text), Seed: seed})
		}
	}
	if s.player != nil {
		for i, p := range s.player.Play(s.ctx, missing) {
			if p.Err != nil {
				s.fail(fmt.Errorf("cannot run the exercise: %w", p.Err))
				return nil
			}
			missing[i].Text = []byte(v.shown)
			s.played[key(missing[i].Seed)] = &run{Game: missing[i], Report: p.Report}
		}
	}
	for _, seed := range seeds {
		if r := s.played[key(seed)]; r != nil {
			runs = append(runs, &run{r.Game, r.Report, v.say})
		}
	}
	return runs
}

// fail stores an error that prevents a grade. It keeps only the first one.
func (s *submission) fail(err error) { s.err = cmp.Or(s.err, err) }

// mistake returns a mistake with the feedback of this id or, if there is none, with the id itself
// as its text. The values come in pairs of a name and a
// value. With the pair "plan", "truce", the text {plan} in the feedback becomes truce. If there is
// no pair with "day", the text {day} becomes the day of the moment m, unless m is nil.
func (s *submission) mistake(id string, m *Moment, values ...any) *mistake {
	text := cmp.Or(s.lesson.Feedback[id], id)
	if m != nil {
		values = append(values, "day", day(m.Report, m.At))
	}
	var pairs []string
	for i := 0; i+1 < len(values); i += 2 {
		pairs = append(pairs, "{"+fmt.Sprint(values[i])+"}", fmt.Sprint(values[i+1]))
	}
	return &mistake{id, strings.TrimSpace(strings.NewReplacer(pairs...).Replace(text)), m}
}

// wrongOutcome returns the mistake for a plan that has the wrong outcome. The parameters id and
// values are those of the method mistake. The mistake's moment is when the plan was decided or, if
// it is still open, the end of the run.
func (s *submission) wrongOutcome(id string, r *run, plan string, values ...any) *mistake {
	return s.mistake(id, r.moment(r.decisionOf(plan)), append(values, s.aboutPlan(r, plan)...)...)
}

// aboutPlan returns the values with which a feedback can say what became of a plan.
func (s *submission) aboutPlan(r *run, plan string) []any {
	p := r.plan(plan)
	because, words := "", wording.WordsFor(r.Report)
	for _, line := range words.Ending(p).Lines { // in the words of the report
		if line.Kind != wording.AboutTally && line.Kind != wording.AboutText && line.Kind != wording.AboutWait {
			because += " " + line.Text
		}
	}
	answers := words.Book.Plan(p).Present().Answers
	consented := account.Who(answers, func(a account.Answer) bool { return a.Is == account.Consented })
	objectors := account.Who(answers, account.Answer.SaysNo)
	var missing []string
	for _, a := range answers {
		if attempt := words.Attempt(a); attempt != "" {
			missing = append(missing, s.names(a.Capital)+" ("+attempt+")")
		} else if !a.IsMove() || a.Is == account.OnCondition {
			missing = append(missing, s.names(a.Capital))
		}
	}
	if because == "" && p.Version > 0 { // its rule is met so far, but the vote goes on
		because = "The vote has not ended yet."
	}
	var reasons []string
	for _, id := range objectors {
		if why := words.Limits([]string{id}, policy.Assess(r.Scenario, id, p.Terms)); why != "" {
			reasons = append(reasons, s.names(id)+": "+why+".")
		}
	}
	var worth []sim.Worth
	for _, party := range r.Scenario.Parties {
		if len(party.Scores) > 0 {
			worth = append(worth, sim.Worth{Capital: party.Capital, Points: policy.ScoreOf(party.Scores, p.Terms)})
		}
	}
	absent := map[account.NoVersion]string{
		account.NeverProposed:   "The plan was never proposed.",
		account.NeverCommitted:  "The proposal was never committed.",
		account.ProposalRefused: "The proposal was refused.",
	}[account.AbsenceIn(r.Timeline, plan)]
	return []any{"version", p.Version, "objectors", s.names(objectors...), "reasons", strings.Join(reasons, " "), "points", words.Worth(worth),
		"plan", plan, "outcome", p.Outcome, "because", cmp.Or(strings.TrimSpace(because), absent),
		"who", s.names(consented...), "missing", cmp.Or(text.Join(missing, "and"), "nobody")}
}

// adopted returns a judge that checks that a plan is adopted. If it is not, the student gets the
// feedback with this id.
func adopted(id, plan string) judge {
	return func(s *submission, r *run) *mistake {
		if r.isAdopted(plan) {
			return nil
		}
		return s.wrongOutcome(id, r, plan)
	}
}

// names lists capitals by their names, such as "Kyiv and Moscow". Without ids, it returns "nobody".
func (s *submission) names(ids ...string) string {
	var all []string
	for _, id := range ids {
		all = append(all, s.mine.Charter.Name(id))
	}
	return cmp.Or(text.Join(all, "and"), "nobody")
}

// plan returns the state of a plan at the end of the run. A plan that is not in the report is open.
func (r *run) plan(id string) *terms.PlanView {
	if i := slices.IndexFunc(r.Plans, func(p terms.PlanView) bool { return p.ID == id }); i >= 0 {
		return &r.Plans[i]
	}
	return &terms.PlanView{ID: id, Outcome: terms.Open}
}

// isAdopted reports whether a plan was adopted at the end.
func (r *run) isAdopted(plan string) bool { return r.plan(plan).Outcome == terms.Adopted }

// moment returns the moment of an item in the timeline or, for -1, the end of the run.
func (r *run) moment(item int) *Moment {
	if item < 0 {
		return &Moment{Game: r.Game, At: r.EndedAt, Item: len(r.Timeline) - 1, Report: r.Report}
	}
	return &Moment{Game: r.Game, At: r.Timeline[item].At, Item: item, Report: r.Report}
}

// findMove returns the index in the timeline of the first move with this verb, or -1. If refused is
// true, it finds only refused moves, otherwise only moves that were not refused. If capital is
// "kyiv" and plan is "truce", it finds only moves of Kyiv about the truce. The value "" stands for
// any capital or any plan.
func (r *run) findMove(verb terms.Verb, capital, plan string, refused bool) int {
	return slices.IndexFunc(r.Timeline, func(it sim.Item) bool {
		return it.Kind == sim.ItemMove && it.Move.Verb == verb && (it.Move.Code != "") == refused && (capital == "" || it.Move.Capital == capital) && (plan == "" || it.Move.Plan == plan)
	})
}

// refusal says why the move at an index of the timeline was refused, or returns "".
func (r *run) refusal(item int) string {
	m := r.Timeline[item].Move
	return wording.WordsFor(r.Report).Refusal(&terms.Result{Refused: m.Code != "", Code: m.Code, Reason: m.Reason, Facts: m.Facts})
}

// findWait returns the index in the timeline of the first item that says that a capital's move
// cannot be recorded yet or has no answer. If there is no such item, it returns -1.
func (r *run) findWait(capital string) int {
	return slices.IndexFunc(r.Timeline, func(it sim.Item) bool { return it.Kind == sim.ItemWaiting && it.Capital == capital })
}

// electionFrom returns the index of the first election from a time on, or the length of the timeline.
func (r *run) electionFrom(at terms.Duration) int {
	for i, it := range r.Timeline {
		if it.Kind == sim.ItemElection && it.At >= r.Scenario.Start.Add(at) {
			return i
		}
	}
	return len(r.Timeline)
}

// decisionOf returns the index of the item in which a plan was decided, or -1.
func (r *run) decisionOf(plan string) int {
	return slices.IndexFunc(r.Timeline, func(it sim.Item) bool {
		return slices.ContainsFunc(it.Events, func(e terms.Event) bool { return e.Plan == plan && e.Kind == terms.EventDecided })
	})
}

// day writes an instant as text, such as "day 3, 14:00". Day 1 is the date on which the scenario
// starts.
func day(r *sim.Report, at terms.Instant) string {
	w := wording.WordsIn(r.Scenario)
	return fmt.Sprintf("day %d, %s", w.Day(at), w.Clock(at))
}
