package scenarios

import (
	_ "embed" // for the cheat sheet
	"slices"
	"strings"
)

// sheet has sections with an empty line between them. Its last line says where to read more.
//
//go:embed sheet.txt
var sheet string

// CheatSheet returns one page of plain text with what a first scenario needs.
func CheatSheet() string { return sheet }

// sheetTopic is the part of the cheat sheet that helps with a problem.
type sheetTopic int

const (
	sheetOnSteps sheetTopic = iota + 1
	sheetOnExpectations
)

// sheetTopics has the topics by the first word of their sections.
var sheetTopics = map[string]sheetTopic{"MOVES": sheetOnSteps, "FAULTS": sheetOnSteps, "EXPECTATIONS": sheetOnExpectations}

// sheetProblem is a step or an expectation that Parley does not recognize.
type sheetProblem struct {
	topic      sheetTopic
	pos        Position
	text, hint string
	choices    string // follows the text where no sheet is printed, as in JSON
	isCured    bool   // the hint has the words to paste
}

// rejectWithSheet records a problem. Unless its correction is known, [Errors.Error] adds its part of the cheat sheet.
func (p *reader) rejectWithSheet(v value, x sheetProblem) {
	before := len(p.problems)
	p.problem(x.pos, v.path, x.hint, "%s", x.text+x.choices)
	if len(p.problems) == before {
		return
	}
	added := &p.problems[before]
	added.headline = printable(x.text)
	if added.Meant == "" && !x.isCured {
		added.topic = x.topic
	}
}

// sheetFor returns the sections that some problems need, each once, or "".
func sheetFor(problems []Problem) string {
	sections := strings.Split(strings.TrimSpace(sheet), "\n\n")
	var shown []string
	for _, section := range sections {
		name, _, _ := strings.Cut(section, " ")
		topic, hasTopic := sheetTopics[name]
		if hasTopic && slices.ContainsFunc(problems, func(p Problem) bool { return p.topic == topic }) {
			shown = append(shown, section)
		}
	}
	if shown == nil {
		return ""
	}
	shown = append(shown, sections[len(sections)-1])
	return "\n\nFrom \"parley help scenario\":\n\n" + strings.Join(shown, "\n\n")
}
