package scenarios

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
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
func (p *parser) format(f value) {
	p.scenario.Charter.Edition = editionOfFormat1
	v, given := f.get("format")
	if !given {
		return
	}
	switch n, err := ReadWholeNumber(v.text); {
	case err != nil || n < 1:
		p.reject(v, `invalid scenario format: %s; use "format: %d"`, v.describe(), newestFormat)
	case n > newestFormat:
		p.stop(v.pos, "", "the file uses format %d, but this version of Parley only supports formats up to %d; upgrade Parley",
			n, newestFormat)
	case n == 2:
		p.format2, p.scenario.Charter.Edition = true, editionOfFormat2
	}
}

// answersWait reads the key "answers_wait".
func (p *parser) answersWait(f value) {
	s := p.scenario
	s.AnswersWait = p.format2
	if v, given := f.get("answers_wait"); given {
		s.AnswersWait = p.bool(v)
	}
	s.AnswersKeepText = s.AnswersWait && p.format2
}

// doesNotWait reads the key "waits" of a step.
func (p *parser) doesNotWait(v value) bool {
	waits := p.bool(v)
	if waits && !p.scenario.AnswersWait {
		p.reject(v, `"waits: true" requires "answers_wait: true" at the top level of the file`)
	}
	return !waits
}

// decidesWithVeto returns the default of "decides" in a stage with the key "veto".
func (p *parser) decidesWithVeto() terms.DecisionTime {
	if p.format2 {
		return terms.FailsAtDeadline
	}
	return terms.AtClose
}

// alsoFormat2 ends a hint that would otherwise lead to a file in format 1: see [longForm.isNew].
const alsoFormat2 = `; also add "format: 2" at the top level, or the file will be read as format 1`

// guessesFormat1 reports whether a file neither names its format nor implies format 2.
func guessesFormat1(written *node) bool {
	return written != nil && !longFormOf(written).root.hasField("format")
}

// formatHintIf returns alsoFormat2 if a change of the file would select format 1, and otherwise "".
func (p *parser) formatHintIf(changed *node) string {
	p.addWork(changed.pos, len(changed.steps()))
	if guessesFormat1(changed) {
		return alsoFormat2
	}
	return ""
}

// formatHintIfTimed is for a hint to give a step a time.
func (p *parser) formatHintIfTimed(step int) string {
	if !p.format2 || step >= len(p.written.steps()) {
		return ""
	}
	return p.formatHintIf(withTimes(p.written, []impliedTime{{step: step, text: "0h"}}))
}

// formatHintIfAdded is for a hint to add a top-level key.
func (p *parser) formatHintIfAdded(key string) string {
	if p.written == nil || p.written.hasField(key) {
		return ""
	}
	return p.formatHintIf(p.written.with(key, &node{kind: mapping, pos: p.written.pos}))
}

// addFormatHint extends the hint of a misspelled key whose correction would select format 1.
func addFormatHint(lines []string, problems []Problem) {
	i := slices.IndexFunc(problems, func(x Problem) bool {
		return x.Corrected != "" && slices.Contains([]string{"at", "when", "plans", "procedure"}, x.Meant)
	})
	isFormat1 := func(lines []string) bool { return guessesFormat1(Locate("", []byte(strings.Join(lines, "\n"))).root) }
	if i >= 0 && !isFormat1(lines) && isFormat1(correctedLines(lines, problems)) {
		problems[i].Hint += ` (then also add "format: 2" at the top level)`
	}
}
