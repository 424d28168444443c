package parser

import (
	"errors"
	"reflect"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// firstProblem returns the first problem as an error of one line. It is for texts that do not come
// from a file: see [Words]. If the caller has named the source of the text, such as "move 2", the
// error begins with this name.
func firstProblem(e *model.Errors) error {
	p := e.Problems[0]
	if p.Path == p.File { // the source can be a command, such as "do", that is also the key
		p.Path = ""
	}
	text := strings.TrimPrefix(p.File+": "+message.WithPath(p.Path, p.Text), ": ")
	if p.Hint != "" {
		text += "; " + p.Hint
	}
	return errors.New(text)
}

// Words reads values and moves that are written as in a scenario file, but come from elsewhere,
// such as the command line. It does the work of scenarios.Words, which documents Doubt and File.
type Words struct {
	Doubt func(warning string)
	File  func() []byte

	Charter *terms.Charter
	plans   []model.Plan // the plans that a move can name
	reports []string     // the texts of earlier reports of violations
}

// NewWords returns Words for a negotiation with this charter and these plans. The parameter
// "reports" has the texts of earlier reports of violations: a capital that confirms a report gives
// the text of this report.
func NewWords(charter *terms.Charter, plans []model.Plan, reports ...string) *Words {
	return &Words{Charter: charter, plans: plans, reports: reports}
}

// Read parses a text as YAML, and calls f with the result. The parameter "source" is for messages:
// it says where the text comes from, such as "--set".
func (w *Words) Read(source, text string, f func(p *Parser, v syntax.Value)) error {
	if strings.TrimSpace(text) == "" {
		return errors.New(strings.TrimPrefix(source+": missing value", ": "))
	}
	var inferred *Inference
	read := func(p *Parser, v syntax.Value) {
		w.prepare(p)
		p.hasFile = w.File != nil
		if inferred != nil {
			p.Inference = new(*inferred)
		}
		f(p, v)
	}
	p, err := ReadRespelled(source, []byte(text), read)
	if err != nil && w.File != nil {
		inferred = w.inference()
		p, err = ReadRespelled(source, []byte(text), read)
	}
	if wrong := (*model.Errors)(nil); errors.As(err, &wrong) {
		if p.Inference != nil && len(p.Inference.refused) > 0 {
			return undeclaredError{firstProblem(wrong)}
		}
		return firstProblem(wrong)
	}
	if i := slices.IndexFunc(p.Warnings, func(w model.Problem) bool { return w.Misread }); i >= 0 && w.Doubt != nil {
		w.Doubt(firstProblem((&model.Errors{Problems: p.Warnings[i:]})).Error())
	}
	return nil
}

// inference returns what the file's terms are inferred from, or nil if these are not the charter's.
func (w *Words) inference() *Inference {
	p, err := ReadRespelled("", w.File(), (*Parser).Read)
	if err != nil || !reflect.DeepEqual(p.Scenario.Charter.Terms, w.Charter.Terms) {
		return nil
	}
	return p.Inference
}

// prepare tells a parser what a text can name.
func (w *Words) prepare(p *Parser) {
	s := p.Scenario
	s.Start, s.Charter, s.Plans, p.incidents = w.Charter.Start, *w.Charter, w.plans, w.reports
	p.Defaults = defaultsOf[1]
	if s.Charter.Rules().HasOwnWords() {
		p.Defaults = defaultsOf[newestFormat]
	}
	for i := range s.Plans {
		for _, step := range s.Plans[i].Draft.Steps {
			p.steps[step.ID] = s.Plans[i].ID
		}
	}
	for _, g := range s.Charter.Groups {
		p.groups.done[g.Name] = g.Capitals
	}
}

// Value implements the method of this name of scenarios.Words, which has its documentation.
func (w *Words) Value(source, term, text string) (found terms.Value, err error) {
	err = w.Read(source, text, func(p *Parser, v syntax.Value) {
		if same := syntax.SameWords(term, p.termWords()); len(same) == 1 && w.Charter.Term(term) == nil {
			term = same[0]
		}
		if t := p.findTerm(v.WithText(term, model.Position{})); t != nil {
			found = p.termValue(t, v)
		}
	})
	return found, err
}

// Lasts implements the method of this name of scenarios.Words, which has its documentation.
func (w *Words) Lasts(source, text string, d *terms.Draft) error {
	return w.Read(source, text, func(p *Parser, v syntax.Value) {
		d.Lasts, d.LastsTerm, d.LongestOf = 0, "", nil
		p.lasts(d, v)
	})
}

// Time implements the method of this name of scenarios.Words, which has its documentation.
func (w *Words) Time(text string) (at terms.Instant, err error) {
	err = w.Read("", spelling.WriteText(strings.TrimSpace(text)), func(p *Parser, v syntax.Value) {
		if NotationOf(v.Text) == model.AsOffset {
			at = w.Charter.Zone.Add(w.Charter.Start, p.length(v))
		} else {
			at = w.Charter.Start.Add(p.pointInRun(v))
		}
	})
	return at, err
}

// Move implements the method of this name of scenarios.Words, which has its documentation.
func (w *Words) Move(source, capital, text string) (m terms.Move, err error) {
	err = w.Read(source, text, func(p *Parser, v syntax.Value) {
		verb := p.verb(v)
		if verb == "" {
			return
		}
		if !syntax.IsMoveVerb(verb) {
			p.Reject(v, `%q is a fault, but a capital can only make moves, such as "consent"`, verb)
			return
		}
		p.checkMapping(v, "a move with "+message.Quote(verb), slices.Concat([]string{verb, "saying"}, syntax.VerbKeys[verb]))
		m = *p.move(terms.Verb(verb), v)
		m.Capital = capital
		p.checkLastingTerms()
		if what := v.At(verb); (m.Verb == terms.VerbLeave || m.Verb == terms.VerbReturn) && namesCapitals(what) && what.Text != capital {
			p.Reject(what, "cannot make this move on behalf of another capital; use {%s: true}", verb)
		}
	})
	if err != nil {
		return terms.Move{}, err
	}
	return m, nil
}

// Fault implements the method of this name of scenarios.Words, which has its documentation.
func (w *Words) Fault(kind model.FaultKind, text string) (f *model.Fault, err error) {
	var warnings []model.Problem
	err = w.Read("", text, func(p *Parser, v syntax.Value) {
		f = p.fault(kind, v)
		warnings = p.Warnings
	})
	if err != nil {
		return nil, err
	}
	for i := range warnings {
		if w.Doubt != nil && !warnings[i].Misread { // read has passed those on
			w.Doubt(firstProblem((&model.Errors{Problems: warnings[i:]})).Error())
		}
	}
	return f, nil
}

// WrongValue implements the method of this name of scenarios.Words, which has its documentation.
func (w *Words) WrongValue(capital, text string) (m terms.Move, ok bool) {
	_ = w.Read("", text, func(p *Parser, v syntax.Value) { // the caller has the error from Move
		ok = false // a respelled text is read again
		verb := p.verb(v)
		if !syntax.IsMoveVerb(verb) {
			return
		}
		p.checkMapping(v, "a move with "+verb, slices.Concat([]string{verb, "saying"}, syntax.VerbKeys[verb]))
		read := p.move(terms.Verb(verb), v)
		p.checkLastingTerms()
		m = terms.Move{Capital: capital, Verb: read.Verb, Plan: read.Plan, Term: read.Term, Text: read.Text}
		ok = p.wrongValues > 0 && p.wrongValues == len(p.Problems)+len(p.Guesses)
	})
	return m, ok
}
