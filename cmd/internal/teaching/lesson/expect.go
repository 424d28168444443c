package lesson

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report/wording"
)

// This file carries out checks that are data: see lessons.Test. The expectations of a check, and
// those that recognise its mistakes, are written into a copy of the student's file. So they mean
// exactly what they mean in any scenario.

// variant is a copy of the student's file that a check plays.
type variant struct {
	text  string // with the changes of its run, and with the expectations of the check
	shown string // without these expectations, for a page that the student opens
	say   string // see lessons.Run.Say
}

// checkFor returns how a check of the exercise is carried out.
func (s *submission) checkFor(c *exercises.Check) check {
	test := cmp.Or(c.Test, &exercises.Test{})
	how := checksOf(s.lesson.Number)[c.ID]
	if inCode := how.judge; len(test.Expect) > 0 {
		how.judge = func(s *submission, r *run) *mistake {
			if m := s.judgeBy(test, r); m != nil || inCode == nil {
				return m
			}
			return inCode(s, r)
		}
	}
	if how.judge == nil {
		s.fail(inputf("check %q in the exercise has no expectations", c.ID))
	}
	if how.variants == nil {
		how.variants = func(s *submission) (all []variant) {
			for _, r := range test.Runs {
				all = append(all, s.variant(test, r, how.probes...))
			}
			if all == nil {
				all = append(all, s.variant(test, exercises.Run{}, how.probes...))
			}
			return all
		}
	}
	how.seeds = seedsOf(s.lesson, min(cmp.Or(test.Seeds, s.seeds, DefaultSeeds), cmp.Or(s.seeds, test.Seeds, DefaultSeeds)))
	if how.enough = test.Enough; how.enough > 0 { // fewer seeds would change the task
		how.seeds = seedsOf(s.lesson, cmp.Or(test.Seeds, DefaultSeeds))
	}
	return how
}

// variant returns the student's file as one run of a check plays it.
func (s *submission) variant(test *exercises.Test, r exercises.Run, probes ...exercises.Line) variant {
	lines := slices.Clone(test.Expect)
	for _, m := range test.Mistakes {
		lines = append(lines, m.If...)
	}
	lines = append(lines, probes...)
	v := variant{shown: s.edited(r, nil), say: r.Say}
	if v.text = v.shown; len(lines) > 0 {
		v.text = s.edited(r, lines)
	}
	return v
}

// edited returns the student's file with the changes of a run, and with these expectations if there
// are any.
func (s *submission) edited(r exercises.Run, expect []exercises.Line) string {
	name := s.lesson.Edit
	text, _, err := applyEdits(name, s.files[name], editsFor(s.mine, r, expect))
	if err == nil {
		return text
	}
	// If the same changes do not fit the solution either, the student is not to blame.
	if files, missing := s.lesson.Solution(); missing == nil {
		if solved, wrong := scenarios.ParseFrom(model.StoredUpTo20, name, files[name]); wrong == nil {
			if _, _, err := applyEdits(name, files[name], editsFor(solved, r, expect)); err != nil {
				s.fail(inputf(`the exercise's %s has an error under "checks". `+
					"Applying the checks to a copy of the solution failed:\n%w", exercises.File, err))
			}
		}
	}
	s.fail(inputf("%s: cannot apply this check's test changes to a copy of your file: %w. "+
		"Keep the structure of the original file in the parts you edited. To see the original, "+
		"start the exercise again in a new directory",
		filepath.Join(s.folder, name), err))
	return text
}

// editsFor returns the edits that turn a scenario into one run of a check.
func editsFor(s *model.Scenario, r exercises.Run, expect []exercises.Line) (edits []edit.Edit) {
	for _, path := range slices.Sorted(maps.Keys(r.Set)) {
		edits = append(edits, edit.Edit{Path: strings.Split(path, "/"), Values: []string{asYAML(r.Set[path])}})
	}
	if len(r.Add) > 0 {
		added := edit.Edit{Path: []string{"script", fmt.Sprint(len(s.Script))}}
		for _, step := range r.Add {
			added.Values = append(added.Values, asYAML(step))
		}
		edits = append(edits, added)
	}
	if len(r.Script) > 0 {
		edits = append(edits, edit.Edit{Path: []string{"script"}, Values: []string{asYAML(r.Script)}})
	}
	switch {
	case len(expect) > 0:
		edits = append(edits, edit.Edit{Path: []string{"expect"}, Values: []string{asYAML(expect)}})
	case len(r.Script) > 0 && len(s.Expect) > 0: // they are about another script
		edits = append(edits, edit.Edit{Path: []string{"expect"}})
	}
	return edits
}

// applyEdits makes edits to a file, one after the other, and parses the result.
func applyEdits(name string, file []byte, edits []edit.Edit) (text string, s *model.Scenario, err error) {
	text = string(edit.WithEarlierFormat(file))
	for _, e := range edits {
		if text, err = edit.Locate(name, []byte(text)).Edited(e); err != nil {
			return "", nil, err
		}
	}
	s, err = scenarios.ParseFrom(model.StoredUpTo20, name, []byte(text))
	return text, s, err
}

// judgeBy returns a mistake if an expectation of a check failed in a run.
func (s *submission) judgeBy(test *exercises.Test, r *run) *mistake {
	for _, p := range r.Programs {
		if p.Fault != "" { // the run has ended early, so it shows nothing
			return s.mistake("The program for {by} failed: {text}.", nil, "by", s.names(p.Capital), "text", p.Fault)
		}
	}
	fails := func(f sim.Finding) bool { return !f.Held }
	failed := slices.IndexFunc(r.Findings[:len(test.Expect)], fails)
	if failed < 0 {
		return nil
	}
	e := &r.Scenario.Expect[failed]
	if f := r.Findings[failed]; f.Unjudged {
		s.fail(inputf("cannot evaluate the exercise's expectation that %s: found %s", f.Text, f.Found))
		return nil
	}
	say, about := cmp.Or(r.say, test.Say), r.Scenario.Expect[failed:failed+1]
	from := len(test.Expect)
	for _, m := range test.Mistakes {
		to := from + len(m.If)
		if !slices.ContainsFunc(r.Findings[from:to], fails) && (m.Step == nil || s.does(m.Step)) {
			say, about = m.Say, slices.Concat(r.Scenario.Expect[from:to], about)
			break
		}
		from = to
	}
	var pledged []string
	for _, p := range r.Pledges {
		if p.Counts && !slices.Contains(pledged, p.Capital) {
			pledged = append(pledged, p.Capital)
		}
	}
	plan := e.Plan
	if plan == "" && len(r.Plans) > 0 {
		plan = r.Plans[0].ID
	}
	item, by, reason := r.decisionOf(plan), "nobody", "no move was refused"
	expected, found := wording.WordsFor(r.Report).Finding(r.Report, failed)
	values := []any{"decided", day(r.Report, r.moment(item).At), "pledges", len(pledged), "pledged", s.names(pledged...),
		"expected", expected, "found", found}
	if i := r.moveOf(about); i >= 0 {
		item, by = i, s.names(r.Timeline[i].Move.Capital)
		reason = cmp.Or(r.refusal(i), reason)
	}
	for _, f := range r.Findings {
		if f.Facts != nil && f.Facts.Better != nil {
			values = append(values, "better", wording.WordsFor(r.Report).Worth(f.Facts.Better.Points))
			break
		}
	}
	values = append(values, "by", by, "reason", reason)
	return s.mistake(cmp.Or(say, "Expected: {expected}. Found: {found}."), r.moment(item), append(values, s.aboutPlan(r, plan)...)...)
}

// moveOf returns the index in the timeline of the first move that one of the expectations is about,
// or -1.
func (r *run) moveOf(about []model.Expectation) int {
	for _, e := range (&model.Expectation{All: about}).Leaves() {
		by := e.By
		if len(by) == 0 {
			by = []string{""}
		}
		if verb := cmp.Or(e.Refused, e.Recorded); verb != "" {
			if i := r.findMove(verb, by[0], e.Plan, e.Refused != ""); i >= 0 {
				return i
			}
		}
	}
	return -1
}
