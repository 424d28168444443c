package exercises

import (
	"fmt"
	"slices"
	"time"
)

// Test is a check as data: which runs are played, and what must be true in each of them.
type Test struct {
	After    string    `yaml:"after"`    // the id of an earlier check that must hold first; "": this check is played and scored in any case
	Runs     []Run     `yaml:"runs"`     // none: the student's file as it is
	Seeds    int       `yaml:"seeds"`    // how often each run is played, with other random delays each time; 0: five times
	Enough   int       `yaml:"enough"`   // the check holds if each run succeeds with so many of its seeds; 0: with all
	Expect   []Line    `yaml:"expect"`   // written as under "expect" in a scenario; none: the package cmd/internal/teaching/lesson has code for this check
	Mistakes []Mistake `yaml:"mistakes"` // if an expectation fails, the first of these that fits gives the feedback
	Say      string    `yaml:"say"`      // the feedback if no mistake fits: a text, or an id in Lesson.Feedback
}

// Line is a step or an expectation, as a scenario file writes it.
type Line map[string]any

// Run is a changed copy of the student's file.
type Run struct {
	Add    []Line         `yaml:"add"`    // steps that are added to the script, such as faults
	Script []Line         `yaml:"script"` // steps that replace the script
	Set    map[string]any `yaml:"set"`    // new values by their paths, such as capitals/moscow/policy
	Say    string         `yaml:"say"`    // replaces Test.Say for this run
}

// Mistake recognises a typical mistake in a run that has failed.
type Mistake struct {
	If   []Line    `yaml:"if"`   // expectations that all hold in the run
	Step *StepRule `yaml:"step"` // a step that the student's script has; nil: any script
	Say  string    `yaml:"say"`  // as Test.Say
}

// StepRule describes steps of a script. An empty field fits every step.
type StepRule struct {
	Do   Words `yaml:"do"`   // the verb is one of these, such as consent or crash
	By   Words `yaml:"by"`   // all capitals that move, or whose machines fail, are among these
	At   Words `yaml:"at"`   // the step happens at exactly one of these times
	Plan Words `yaml:"plan"` // the move is about one of these plans
	If   *bool `yaml:"if"`   // whether the move has a condition
	When *bool `yaml:"when"` // whether the step waits for a condition
	Most int   `yaml:"most"` // in Lesson.StepRules: the script has at most so many such moves, or times with such a fault; 0: no limit
}

// Words is a list of words. In a file, a single word needs no brackets.
type Words []string

// UnmarshalYAML reads a word or a list of words.
func (w *Words) UnmarshalYAML(read func(any) error) error {
	var value any
	if err := read(&value); err != nil {
		return err
	}
	list, isList := value.([]any)
	if !isList {
		list = []any{value}
	}
	if slices.ContainsFunc(list, isDate) { // a date stays as it is written, because a scenario has its own time zone
		*w = make(Words, 1)
		if isList {
			return read((*[]string)(w))
		}
		return read(&(*w)[0])
	}
	for _, word := range list {
		*w = append(*w, fmt.Sprint(word))
	}
	return nil
}

func isDate(value any) bool {
	_, is := value.(time.Time)
	return is
}
