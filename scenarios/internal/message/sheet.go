package message

import (
	_ "embed"
	"slices"
	"strings"
)

// Sheet has sections with an empty line between them. Its last line says where to read more.
//
//go:embed sheet.txt
var Sheet string

// SheetTopic is the part of the cheat sheet that helps with a problem.
type SheetTopic int

const (
	SheetOnSteps SheetTopic = iota + 1
	SheetOnExpectations
)

// sheetTopics has the topics by the first word of their sections.
var sheetTopics = map[string]SheetTopic{"MOVES": SheetOnSteps, "FAULTS": SheetOnSteps, "EXPECTATIONS": SheetOnExpectations}

// SheetFor returns the sections on some topics, each once, or "". For both steps and expectations
// it only points to the sheet, because their sections would push the errors off the screen.
func SheetFor(topics ...SheetTopic) string {
	if slices.Contains(topics, SheetOnSteps) && slices.Contains(topics, SheetOnExpectations) {
		return "\n\nFor a cheat sheet of steps and expectations, run \"parley help scenario\"."
	}
	sections := strings.Split(strings.TrimSpace(Sheet), "\n\n")
	var shown []string
	for _, section := range sections {
		name, _, _ := strings.Cut(section, " ")
		topic, hasTopic := sheetTopics[name]
		if hasTopic && slices.Contains(topics, topic) {
			shown = append(shown, section)
		}
	}
	if shown == nil {
		return ""
	}
	shown = append(shown, sections[len(sections)-1])
	return "\n\nFrom \"parley help scenario\":\n\n" + strings.Join(shown, "\n\n")
}
