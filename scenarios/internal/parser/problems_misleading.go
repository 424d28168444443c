package parser

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/lint"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// This file finds valid lines that would play another story than they tell: see [syntax.Reader.Mislead].

// checkRedLineWords checks a comparison for being a red line such as "at most 10 km". People say so what they
// accept, but a red line has what they refuse.
func (p *Parser) checkRedLineWords(t *terms.Term, v syntax.Value, op terms.Op, limit string) {
	opposite := map[terms.Op]terms.Op{terms.OpAtMost: terms.OpMore, terms.OpAtLeast: terms.OpLess}[op]
	first, _ := utf8.DecodeRuneInString(v.Text)
	beginsWithWords := unicode.IsLetter(first) && !strings.HasPrefix(v.Text, limit)
	if opposite == "" || !beginsWithWords || !strings.Contains(v.Path, ".red_lines") {
		return
	}
	line := func(op terms.Op) string { return fmt.Sprintf("%s: %q", spelling.WriteText(t.ID), string(op)+" "+limit) }
	hint := fmt.Sprintf("to accept %s, use %s; to refuse it, use %s", v.Text, line(opposite), line(op))
	p.Mislead(v.Pos, v.Path, hint, "this red line may be reversed: it refuses %s and accepts everything else",
		v.Text)
}

// checkPlanKeysInSet checks what an amendment sets for a key of its plan or procedure. That would become a new term.
func (p *Parser) checkPlanKeysInSet(id string, set syntax.Value) {
	plan := p.Scenario.Plan(id)
	if plan == nil || p.whole.Node == nil || set.Kind != syntax.Mapping {
		return
	}
	for _, e := range set.Entries {
		key, t := strings.ReplaceAll(spelling.Key(e.Key), "-", "_"), p.Inference.Find(e.Key)
		if key == "lasts" && p.Inference == nil && len(syntax.SameWords(e.Key, p.termWords())) == 0 {
			p.Problem(e.Pos, set.ValueOf(e).Path, p.howToChange(plan, key, e.Value),
				`an amendment can only change terms, and "lasts" is not a term`)
		}
		switch {
		case t == nil || lint.SetsTerm(plan.Draft.Terms, t.ID) || plan.Draft.LastsTerm == t.ID:
		case (key == "replaces" || key == "rival_of") && p.Scenario.Plan(e.Value.Text) == nil: // it names no plan, so it is an ordinary term
		case slices.Contains(syntax.KeysOf["procedure"], key):
			p.Doubt(set.KeyOf(e), "%q is read as a new term, because amendments cannot change the procedure; rename the term, "+
				"or set %q in the procedure", e.Key, key)
		case slices.Contains(syntax.KeysOf["plan"], key):
			p.Mislead(e.Pos, set.ValueOf(e).Path, p.howToChange(plan, key, e.Value),
				"%q is read as a new term; amendments cannot change the %q setting of plan %q",
				e.Key, key, id)
		}
	}
}

// howToChange says what to write so that a key of a plan gets another value during the talks.
func (p *Parser) howToChange(plan *model.Plan, key string, to *syntax.Node) string {
	d := &plan.Draft
	isNewLength := key == "lasts" && isLength(to.Text)
	switch {
	case isNewLength && d.LastsTerm != "":
		return fmt.Sprintf("use set: {%s: %s}", d.LastsTerm, to.YAML())
	case isNewLength && d.LongestOf == nil && p.Inference.Find("length") == nil && p.Scenario.Charter.Term("length") == nil:
		hint := fmt.Sprintf("use set: {length: %s} here, and lasts: length in the plan", to.YAML())
		if d.Lasts > 0 {
			hint += ", with length: " + spelling.WriteValue(terms.Span(d.Lasts)) + " among its terms"
		}
		if p.Inference == nil {
			hint += `; under "terms", add length: {duration: any}`
		}
		return hint
	}
	return fmt.Sprintf("rename the term, or propose a new plan to change this setting: %s-2: {based_on: %[1]s, %s: %s}",
		plan.ID, key, to.YAML())
}

// joint reads a proposal or an amendment by several. Before format 2 each makes it, so all but one are refused.
func (p *Parser) joint(s *model.Step, v syntax.Value) {
	m := s.Move
	makesText := m.Verb == terms.VerbPropose || m.Verb == terms.VerbAmend
	switch {
	case !makesText || len(s.By) < 2 || !p.Defaults.JointMoves:
	case m.NoConsent:
		p.Reject(v.At("by"), `"consents: false" cannot be used with more than one capital; use "by: %s"`,
			s.By[0])
	default:
		s.Others = &terms.Move{Verb: terms.VerbConsent, Plan: m.Plan}
	}
}

// checkPlusTimes checks times such as +4d, which seem to count from another step or from a condition. Such a time is
// misread if it comes before that of the step above. Of the others, the first gets a warning.
func (p *Parser) checkPlusTimes(steps []syntax.Value) {
	var above model.Millis // the time of the last step that has one, after its cure
	isLater, isTold := false, false
	for i, s := range p.Scenario.Script {
		isLater = isLater || s.When != nil
		if s.At == nil || s.Pos.Round > 0 {
			continue
		}
		at, meant := steps[i].At("at"), *s.At
		switch {
		case !isLater || !strings.HasPrefix(at.Text, "+"):
		case s.When == nil && s.At.Most() < above:
			meant = model.SpanOf(above+s.At.Least(), above+s.At.Most())
			hint := fmt.Sprintf("to measure from that step, use at: %s; to keep the time, use at: %s",
				p.writeSpan(meant), strings.TrimSpace(strings.ReplaceAll(at.Text, "+", "")))
			p.Mislead(at.Pos, at.Path, hint, "%s is measured from the start of the run, so this step runs before the one above it", at.Text)
			isTold = true
		case !isTold:
			p.Warn(at, "%s is measured from the start of the run, despite the plus sign; "+
				`remove the sign if that is intended, or use "when" and "after" to measure from a move`, at.Text)
			isTold = true
		}
		above, isLater = meant.Least(), isLater || s.At.Most() > 0
	}
}
