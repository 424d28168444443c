package message

import (
	_ "embed"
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

// SheetTopics has the topics by the first word of their sections.
var SheetTopics = map[string]SheetTopic{"MOVES": SheetOnSteps, "FAULTS": SheetOnSteps, "EXPECTATIONS": SheetOnExpectations}
