package parser

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// The key "format" chooses defaults, as a go.mod names its Go. A Scenario has what was chosen, and not the number.

// newestFormat is the highest number that this program reads.
const newestFormat = 2

// The editions of the rules for files. Without the line, a file keeps the earlier if it can, since more releases know that.
// With the line it always has the later, so a record tells the format of its file.
const (
	editionOfFormat1 terms.Edition = 3
	editionOfFormat2 terms.Edition = 4
)

// format reads that key. It comes first, since the keys of a later format would all look like mistakes.
func (p *Parser) format(f syntax.Value) {
	p.Scenario.Charter.Edition = editionOfFormat1
	v, given := f.Get("format")
	if !given {
		return
	}
	switch n, err := syntax.ReadWholeNumber(v.Text); {
	case err != nil || n < 1:
		p.Reject(v, `invalid scenario format: %s; use "format: %d"`, v.Describe(), newestFormat)
	case n > newestFormat:
		p.Stop(v.Pos, "", "the file uses format %d, but this version of Parley only supports formats up to %d; upgrade Parley",
			n, newestFormat)
	case n == 2:
		p.Format2, p.Scenario.Charter.Edition = true, editionOfFormat2
	}
}

// answersWait reads the key "answers_wait".
func (p *Parser) answersWait(f syntax.Value) {
	s := p.Scenario
	s.AnswersWait = p.Format2
	if v, given := f.Get("answers_wait"); given {
		s.AnswersWait = p.Bool(v)
	}
	s.AnswersKeepText = s.AnswersWait && p.Format2
}

// doesNotWait reads the key "waits" of a step.
func (p *Parser) doesNotWait(v syntax.Value) bool {
	waits := p.Bool(v)
	if waits && !p.Scenario.AnswersWait {
		p.Reject(v, `"waits: true" requires "answers_wait: true" at the top level of the file`)
	}
	return !waits
}

// DecidesWithVeto returns the default of "decides" in a stage with the key "veto".
func (p *Parser) DecidesWithVeto() terms.DecisionTime {
	if p.Format2 {
		return terms.FailsAtDeadline
	}
	return terms.AtClose
}

// alsoFormat2 ends a hint that would otherwise lead to a file in format 1: see [LongForm.isNew].
const alsoFormat2 = `; also add "format: 2" at the top level, or the file will be read as format 1`

// guessesFormat1 reports whether a file neither names its format nor implies format 2.
func guessesFormat1(written *syntax.Node) bool {
	return written != nil && !LongFormOf(written).Root.HasField("format")
}

// formatHintIf returns alsoFormat2 if a change of the file would select format 1, and otherwise "".
func (p *Parser) formatHintIf(changed *syntax.Node) string {
	p.AddWork(changed.Pos, len(changed.Steps()))
	if guessesFormat1(changed) {
		return alsoFormat2
	}
	return ""
}

// formatHintIfTimed is for a hint to give a step a time.
func (p *Parser) formatHintIfTimed(step int) string {
	if p.streams != nil {
		step = p.writtenIndex(step)
	}
	if !p.Format2 || step >= len(p.written.Steps()) {
		return ""
	}
	return p.formatHintIf(WithImpliedTimes(p.written, []ImpliedTime{{Step: step, text: "0h"}}))
}

// formatHintIfAdded is for a hint to add a top-level key.
func (p *Parser) formatHintIfAdded(key string) string {
	if p.written == nil || p.written.HasField(key) {
		return ""
	}
	if guessesFormat1(p.written.With(key, &syntax.Node{Kind: syntax.Mapping, Pos: p.written.Pos})) {
		return alsoFormat2
	}
	return ""
}

// addFormatHint extends the hint of a misspelled key whose correction would select format 1.
func addFormatHint(lines []string, problems []model.Problem) {
	i := slices.IndexFunc(problems, func(x model.Problem) bool {
		return x.Corrected != "" && slices.Contains([]string{"at", "when", "plans", "procedure"}, x.Meant)
	})
	isFormat1 := func(lines []string) bool {
		var root *syntax.Node
		p := NewParser("")
		_ = p.Catch(func() { root = p.Tree([]byte(strings.Join(lines, "\n"))) })
		return guessesFormat1(root)
	}
	if i >= 0 && !isFormat1(lines) && isFormat1(correctedLines(lines, problems)) {
		problems[i].Hint += ` (then also add "format: 2" at the top level)`
	}
}
