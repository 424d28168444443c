package report

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/explain/surprise"
	"github.com/parley-sim/parley/sim/report/wording"
)

// OldDefault plays the file of a run again with "format: 2". If a plan then has another outcome or agreed
// text, it returns a warning about the first such plan, and otherwise nil.
func OldDefault(ctx context.Context, run *Run, file []byte) *Warning {
	run = run.complete()
	if run.Report == nil || run.isBuiltIn(string(file)) {
		return nil
	}
	twin := surprise.Twin(ctx, run.Report, file)
	if twin == nil {
		return nil
	}
	for _, a := range run.Report.Plans {
		i := slices.IndexFunc(twin.Plans, func(b terms.PlanView) bool { return b.ID == a.ID })
		written := run.Scenario.Plan(a.ID)
		if i < 0 || written == nil {
			continue
		}
		if change := changeOf(run, twin, &a, &twin.Plans[i]); change != "" {
			line := run.Scenario.LineInFile(written.Pos.Line)
			return &Warning{line, "because this file uses the older format's defaults, " + change, addAtTop("format: 2")}
		}
	}
	return nil
}

// UsesOldDefaults reports whether [OldDefault] can have a warning about a file, so that a run of it is worth playing.
func UsesOldDefaults(s *model.Scenario, file []byte) bool {
	return surprise.CanHaveTwin(s, edit.Locate(s.File, file))
}

// guessedFormat says that a file is read as format 1 although it does not ask for that. For any other file, it is "".
func (r *Run) guessedFormat() string {
	if r.Source == "" || r.party != "" || r.Scenario.AnswersKeepText { // only format 2 sets that
		return ""
	}
	_, isChosen := edit.Locate(r.Scenario.File, []byte(r.Source)).At("format")
	return terse.Only(!isChosen && !r.isBuiltIn(r.Source), `read as format 1 (older defaults), because it has no "format" line`)
}

// isBuiltIn reports whether the text of a run is a built-in scenario, whose format the user cannot change.
// Flags edit that text, so with them the name of the file decides.
func (r *Run) isBuiltIn(source string) bool {
	s := r.Scenario
	builtIn := scenarios.BuiltIn(s.ID)
	hasFlags := r.Vote != nil || len(s.Added) > 0
	return builtIn != nil && (source == string(builtIn) || hasFlags && s.File == s.ID+".yaml")
}

// changeOf says how a plan differs from what the present defaults make of it, or returns "".
func changeOf(run *Run, twin *sim.Report, a, b *terms.PlanView) string {
	old, now := run.words(), wording.WordsIn(twin.Scenario)
	outcome := func(r *sim.Report, v *terms.PlanView) string {
		if v.Version == 0 {
			return account.AbsenceIn(r.Timeline, v.ID).String()
		}
		return string(v.Outcome)
	}
	switch is, wouldBe := outcome(run.Report, a), outcome(twin, b); {
	case a.Version == 0 && b.Version == 0:
		return ""
	case is != wouldBe:
		return fmt.Sprintf("the outcome of %s is %s instead of %s", a.ID, is, wouldBe)
	case a.Outcome != terms.Adopted:
		return ""
	case a.Version != b.Version:
		return fmt.Sprintf("version %d of %s is adopted instead of version %d", a.Version, a.ID, b.Version)
	}
	for _, x := range a.Terms {
		i := slices.IndexFunc(b.Terms, func(y terms.Setting) bool { return y.Term == x.Term })
		if i < 0 || isOnlySpelledOut(x.Value, b.Terms[i].Value) {
			continue
		}
		read, typed := old.Value(x.Term, x.Value), now.Value(x.Term, b.Terms[i].Value)
		if !strings.EqualFold(withoutSpaces(read), withoutSpaces(typed)) {
			return fmt.Sprintf("%s is adopted with %s “%s” instead of “%s”", a.ID, x.Term, read, typed)
		}
	}
	return ""
}

// isOnlySpelledOut reports whether a value was typed in Parley's own notation, such as 30d or a list of capitals.
func isOnlySpelledOut(read, typed terms.Value) bool {
	return read.Kind == terms.KindSet || read.Kind == terms.KindDuration && read.String() == typed.Choice
}

func withoutSpaces(s string) string { return strings.Join(strings.Fields(s), "") }
