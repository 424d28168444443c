package edit

import (
	"strings"

	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/model"
)

// variant is a valid scenario that is being edited. After an error, it stays as it is.
type variant struct {
	*model.Scenario
	origin     model.Origin
	file, text string
	places     *Places
	err        error
}

// read replaces the whole text.
func (v *variant) read(text string) {
	s, err := parser.ParseFrom(v.origin, v.file, []byte(text))
	if err != nil {
		v.err = err
		return
	}
	v.Scenario, v.text, v.places = s, text, Locate(v.file, []byte(text))
	v.places.keepsLines = true
}

func (v *variant) edit(edits ...Edit) {
	if v.err != nil {
		return
	}
	text, err := v.places.Edited(edits...)
	if err != nil {
		v.err = err
		return
	}
	v.read(text)
}

// set replaces a value. The lines below it keep their numbers, on which messages and random delays depend.
func (v *variant) set(value string, path ...string) {
	before := *v
	edit := Edit{Path: path, Values: []string{value}, Last: true, Alone: true}
	v.edit(edit)
	lost := strings.Count(before.text, "\n") - strings.Count(v.text, "\n")
	if lost > 0 {
		*v = before
		edit.Values = []string{value + strings.Repeat("\n", lost)}
		v.edit(edit)
	}
}

// removeExpectations keeps the length of the run, which an expectation may have extended.
func (v *variant) removeExpectations() {
	horizon := v.Horizon
	if len(v.Expect) > 0 {
		v.set("[]", "expect")
	}
	if v.Horizon < horizon {
		v.set("at least "+horizon.String(), "horizon")
	}
}
