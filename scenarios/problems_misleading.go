package scenarios

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// This file finds valid lines that would play another story than they tell: see [reader.mislead].

// checkRedLineWords checks a comparison for being a red line such as "at most 10 km". People say so what they
// accept, but a red line has what they refuse.
func (p *parser) checkRedLineWords(t *terms.Term, v value, op terms.Op, limit string) {
	opposite := map[terms.Op]terms.Op{terms.OpAtMost: terms.OpMore, terms.OpAtLeast: terms.OpLess}[op]
	first, _ := utf8.DecodeRuneInString(v.text)
	beginsWithWords := unicode.IsLetter(first) && !strings.HasPrefix(v.text, limit)
	if opposite == "" || !beginsWithWords || !strings.Contains(v.path, ".red_lines") {
		return
	}
	line := func(op terms.Op) string { return fmt.Sprintf("%s: %q", WriteText(t.ID), string(op)+" "+limit) }
	hint := fmt.Sprintf("to accept %s, use %s; to refuse it, use %s", v.text, line(opposite), line(op))
	p.mislead(v.pos, v.path, hint, "this red line may be reversed: it refuses %s and accepts everything else",
		v.text)
}

// checkPlanKeysInSet checks what an amendment sets for a key of its plan or procedure. That would become a new term.
func (p *parser) checkPlanKeysInSet(id string, set value) {
	plan := p.scenario.Plan(id)
	if plan == nil || p.whole.node == nil || set.kind != mapping {
		return
	}
	for _, e := range set.entries {
		key, t := strings.ReplaceAll(spelling.Key(e.key), "-", "_"), p.inference.find(e.key)
		if key == "lasts" && p.inference == nil && len(sameWords(e.key, p.termWords())) == 0 {
			p.problem(e.pos, set.valueOf(e).path, p.howToChange(plan, key, e.value),
				`an amendment can only change terms, and "lasts" is not a term`)
		}
		switch {
		case t == nil || sets(plan.Draft.Terms, t.ID) || plan.Draft.LastsTerm == t.ID:
		case key == "replaces" && p.scenario.Plan(e.value.text) == nil: // it names no plan, so it is an ordinary term
		case key == "replaces": // only a warning, because such a file was valid before plans had this key
			p.doubt(set.keyOf(e), "%q is read as a new term, because amendments cannot change what a plan replaces; %s",
				e.key, p.howToChange(plan, key, e.value))
		case slices.Contains(keysOf["procedure"], key):
			p.doubt(set.keyOf(e), "%q is read as a new term, because amendments cannot change the procedure; rename the term, "+
				"or set %q in the procedure", e.key, key)
		case slices.Contains(keysOf["plan"], key):
			p.mislead(e.pos, set.valueOf(e).path, p.howToChange(plan, key, e.value),
				"%q is read as a new term; amendments cannot change the %q setting of plan %q",
				e.key, key, id)
		}
	}
}

// howToChange says what to write so that a key of a plan gets another value during the talks.
func (p *parser) howToChange(plan *Plan, key string, to *node) string {
	d := &plan.Draft
	isNewLength := key == "lasts" && isLength(to.text)
	switch {
	case isNewLength && d.LastsTerm != "":
		return fmt.Sprintf("use set: {%s: %s}", d.LastsTerm, to.yaml())
	case isNewLength && d.LongestOf == nil && p.inference.find("length") == nil && p.scenario.Charter.Term("length") == nil:
		hint := fmt.Sprintf("use set: {length: %s} here, and lasts: length in the plan", to.yaml())
		if d.Lasts > 0 {
			hint += ", with length: " + WriteValue(terms.Span(d.Lasts)) + " among its terms"
		}
		if p.inference == nil {
			hint += `; under "terms", add length: {duration: any}`
		}
		return hint
	}
	return fmt.Sprintf("rename the term, or propose a new plan to change this setting: %s-2: {based_on: %[1]s, %s: %s}",
		plan.ID, key, to.yaml())
}

// joint reads a proposal or an amendment by several. Before format 2 each makes it, so all but one are refused.
func (p *parser) joint(s *Step, v value) {
	m := s.Move
	makesText := m.Verb == terms.VerbPropose || m.Verb == terms.VerbAmend
	switch {
	case !makesText || len(s.By) < 2 || !p.format2:
	case m.NoConsent:
		p.reject(v.at("by"), `"consents: false" cannot be used with more than one capital; use "by: %s"`,
			s.By[0])
	default:
		s.Others = &terms.Move{Verb: terms.VerbConsent, Plan: m.Plan}
	}
}

// mislead warns of words that are read otherwise than most authors mean them. The hint has what to write.
func (p *reader) mislead(pos Position, path, hint, format string, args ...any) {
	if len(p.warnings) < 3*maxProblems {
		w := p.newProblem(pos, path, hint, fmt.Sprintf(format, args...))
		w.Misread, w.misleads = true, true
		p.warnings = append(p.warnings, w)
	}
}

// refuseMisleading makes mistakes of those warnings under format 2. Some are found before the format is known.
func (p *reader) refuseMisleading() {
	for _, w := range p.warnings {
		if p.format2 && w.misleads {
			p.problem(w.Pos, w.Path, w.Hint, "%s", w.Text)
		}
	}
}
