package sim

import (
	"cmp"
	"context"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
)

// CheckFormat refuses a file without a "format" line that ends otherwise than in [model.Scenario.Format1], with a
// [*model.Errors]. It plays both readings as written. Only if the script has faults, it calls onNodes, first with
// the present reading. A run that cannot be finished refuses nothing.
func CheckFormat(ctx context.Context, s *model.Scenario, onNodes func(*model.Scenario) (*Report, error)) error {
	if s.Format1 == nil {
		return nil
	}
	old, now := s.Format1, s.Format2
	hasFaults := now.HasFaults()
	hasPrograms := len(Programs(now)) > 0
	if hasPrograms { // they must not be started twice, so only the script is played
		if difference := parsedDifference(old, now, hasFaults); difference != "" {
			return s.FormatError("Parley 0.20 had another default for " + difference + ", which can change how its programs end")
		}
	}
	play := onNodes
	if !hasFaults || hasPrograms {
		play = func(x *model.Scenario) (*Report, error) { return playDirect(ctx, x, x.Seed, Options{On: Direct}, nil) }
	}
	is, err := play(now)
	if err != nil {
		return ctx.Err()
	}
	was, err := play(old)
	if err != nil {
		return ctx.Err()
	}
	if difference := endingDifference(old, was, is, "%s was %s in Parley 0.20, and would now be %s"); difference != "" {
		return s.FormatError(difference)
	}
	return nil
}

// CheckLength refuses a file with programs and without a "format" line, if its run has gone on past the end of
// old, its reading as format 1. [CheckFormat] cannot tell, since it does not start programs.
func CheckLength(old *model.Scenario, r *Report) error {
	if len(Programs(old)) == 0 || r.Horizon() <= old.Longest() {
		return nil
	}
	return old.FormatError(fmt.Sprintf("its run ended after %s in Parley 0.20, and now lasts %s", old.Longest(), r.Horizon()))
}

// playChecked is [PlayVariant] for a scenario with two readings. If it is played as written, the check shares that run.
func playChecked(ctx context.Context, s *model.Scenario, o Options) (*Report, error) {
	own := *s
	own.Format1, own.Format2 = nil, nil
	isAsWritten := cmp.Or(o.On, Virtual) == Virtual && (o.Seed == nil || *o.Seed == s.Seed) && o.Silent == nil && o.Pause == nil
	isAsWritten = isAsWritten && reflect.DeepEqual(&own, s.Format2)
	var report *Report
	var failed error
	err := CheckFormat(ctx, s, func(x *model.Scenario) (*Report, error) {
		if x == s.Format1 || !isAsWritten {
			return PlayVariant(ctx, x, o.forChecks())
		}
		report, failed = PlayVariant(ctx, &own, o)
		return report, failed
	})
	if err = cmp.Or(failed, err); err != nil {
		return nil, err
	}
	if report != nil {
		return report, nil
	}
	if report, err = PlayVariant(ctx, &own, o); err != nil {
		return report, err
	}
	if err := CheckLength(s.Format1, report); err != nil {
		return nil, err
	}
	return report, nil
}

// parsedDifference names a default that matters in a file, or returns "".
func parsedDifference(old, now *model.Scenario, hasFaults bool) string {
	sameKind := func(a, b terms.Term) bool { return a.ID == b.ID && a.Kind == b.Kind }
	isJoint := func(x model.Step) bool {
		return x.Move != nil && len(x.By) > 1 && (x.Move.Verb == terms.VerbPropose || x.Move.Verb == terms.VerbAmend)
	}
	switch {
	case hasFaults && old.AnswersKeepText != now.AnswersKeepText:
		return `"answers_wait"`
	case !reflect.DeepEqual(old.Charter.Procedures, now.Charter.Procedures):
		return `"decides"`
	case !slices.EqualFunc(old.Charter.Terms, now.Charter.Terms, sameKind):
		return "the types of its terms"
	case slices.ContainsFunc(old.Script, isJoint):
		return "a proposal or amendment by several capitals"
	}
	return ""
}

// endingDifference says in what two runs first differ, or returns "". Times and the spelling of values do not count.
// The format takes a subject and its two values.
func endingDifference(old *model.Scenario, was, is *Report, format string) (difference string) {
	compare := func(subject string, before, now any) {
		if a, b := fmt.Sprint(before), fmt.Sprint(now); difference == "" && a != b {
			difference = fmt.Sprintf(format, subject, a, b)
		}
	}
	for _, a := range was.Plans {
		var b terms.PlanView
		if i := slices.IndexFunc(is.Plans, func(x terms.PlanView) bool { return x.ID == a.ID }); i >= 0 {
			b = is.Plans[i]
		}
		compare("the outcome of "+a.ID, outcomeOf(&a), outcomeOf(&b))
		compare("the last version of "+a.ID, a.Version, b.Version)
		for _, x := range slices.Concat(a.Terms, b.Terms) {
			before, now := settingIn(&a, x.Term), settingIn(&b, x.Term)
			if before == nil || now == nil || !isSameValue(old.Charter.Term(x.Term), *before, *now) {
				compare(x.Term+" in "+a.ID, describeValue(before), describeValue(now))
			}
		}
		if a.Agreement != nil && b.Agreement != nil {
			compare("the list of capitals bound by "+a.ID, a.Agreement.Bound, b.Agreement.Bound)
			compare("the agreement "+a.ID, a.Agreement.Status, b.Agreement.Status)
		}
	}
	compare("the list of pledges that count", countingPledges(was), countingPledges(is))
	met := map[bool]string{true: "met", false: "not met"}
	for i := range min(len(was.Findings), len(is.Findings)) {
		compare(fmt.Sprint("the expectation on line ", is.Findings[i].Pos.Line), met[was.Findings[i].Held], met[is.Findings[i].Held])
	}
	return difference
}

func countingPledges(r *Report) (all []string) {
	for _, p := range r.Pledges {
		if p.Counts {
			all = append(all, p.Capital+":"+p.Term)
		}
	}
	return all
}

func outcomeOf(v *terms.PlanView) string {
	if v.Version == 0 {
		return "not proposed"
	}
	return string(v.Outcome)
}

func settingIn(v *terms.PlanView, term string) *terms.Value {
	if i := slices.IndexFunc(v.Terms, func(x terms.Setting) bool { return x.Term == term }); i >= 0 {
		return &v.Terms[i].Value
	}
	return nil
}

func describeValue(v *terms.Value) string {
	if v == nil {
		return "not set"
	}
	return fmt.Sprintf("%q", v.String())
}

// isSameValue reports whether format 1, which has given a term a type, reads the words of format 2 as its value.
func isSameValue(t *terms.Term, old, now terms.Value) bool {
	if t == nil || old.Kind == now.Kind || now.Kind != terms.KindChoice {
		return strings.EqualFold(old.String(), now.String())
	}
	switch old.Kind {
	case terms.KindQuantity:
		n, err := scenarios.ReadNumber(now.Choice, t.Unit)
		return err != nil || n.String() == old.String()
	case terms.KindDuration:
		d, err := scenarios.ReadLength(now.Choice)
		return err != nil || d.String() == old.String()
	}
	return true // no policy chooses among values that the file does not compute with
}
