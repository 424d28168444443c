// Package exercises has the texts and files of the exercises: the questions, the files that a student
// starts with, a solution, and typical wrong answers with the feedback for each. The package
// cmd/internal/teaching/lesson grades the work of a student.
// This package serves the parley command. To read a scenario, use [github.com/parley-sim/parley/scenarios].
//
// [All] returns the exercises of Parley, and [Load] reads a teacher's own. Each is a folder, which
// has these files and folders:
//   - lesson.yaml: see [Lesson]
//   - brief.md: the task
//   - notes.md: notes for the teacher
//   - start: the files that the student gets, without answers.yaml, which [Lesson.Answers] writes
//   - solution: the files that the student should change, with the right changes
//   - wrong/NAME: the files of a typical wrong solution: see [Wrong]
package exercises

import (
	"bytes"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"strconv"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/scenarios/lazy"
)

// AnswersFile is the name of the file in which a student predicts the outcome.
const AnswersFile = "answers.yaml"

// Lesson is one exercise.
type Lesson struct {
	Number           int      `yaml:"-"` // 0 for a teacher's own exercise
	ID               string   `yaml:"-"` // the name of its folder, such as 01-a-commit-is-not-a-consent
	Title            string   `yaml:"title"`
	Teaches          string   `yaml:"teaches"` // what the student learns, in one line
	Minutes          int      `yaml:"minutes"` // how long a student needs
	WorkbenchMinutes int      `yaml:"page"`    // how long a student needs in the workbench, the page in the browser; 0: as long as Minutes
	Courses          []string `yaml:"courses"` // the courses that use the exercise: systems, negotiation
	Edit             string   `yaml:"edit"`    // the name of the scenario file that the student may change
	Moment           string   `yaml:"moment"`  // the time of the script that the questions are about, such as 6d; "": the end
	Change           string   `yaml:"change"`  // what may be changed in this file, in words

	Parts     []string   `yaml:"parts"` // the parts of the file that may be changed, such as script, and paths of single values, such as plans/truce/terms
	StepRules []StepRule `yaml:"steps"` // if Parts has script: the steps that may be added, changed or removed; none: all steps

	Facts     []string          `yaml:"facts"` // what must happen in each run of the unchanged file, such as "day 7: Maple pledges"
	Questions []Question        `yaml:"questions"`
	Checks    []Check           `yaml:"checks"`   // what the solution must achieve
	Feedback  map[string]string `yaml:"feedback"` // the texts of the feedback, by id. A word in braces stands for what the check found.
	Hints     []string          `yaml:"hints"`    // for a student who does not know how to go on, in this order
	Wrong     []Wrong           `yaml:"wrong"`    // typical wrong solutions, each with its feedback

	Brief string            `yaml:"-"` // the task, as Markdown
	Notes string            `yaml:"-"` // for the teacher, as Markdown
	Files map[string][]byte `yaml:"-"` // by name: the files that the student starts with, and AnswersFile

	source fs.FS // the folder of a teacher's own exercise
}

// Question is a question that a student answers before the first run.
type Question struct {
	ID       string            `yaml:"id"`
	Ask      string            `yaml:"ask"`     // the text of the question
	Options  []Option          `yaml:"options"` // the possible answers; none: the answer is a whole number
	Answer   string            `yaml:"answer"`  // the right answer, as the student writes it; "": see IsText
	Points   int               `yaml:"points"`
	Why      string            `yaml:"why"`      // shown with a right answer
	Feedback map[string]string `yaml:"feedback"` // the text for each wrong answer; "*" is for all others
}

// Option is a possible answer.
type Option struct {
	Is   string `yaml:"is"`   // what the student writes
	Says string `yaml:"says"` // what it means
}

// Check is a condition that the student's files must meet.
type Check struct {
	ID     string           `yaml:"id"`
	Text   string           `yaml:"text"` // the condition in words, such as "The truce is adopted"
	Points int              `yaml:"points"`
	*Test  `yaml:",inline"` // never nil in an exercise that was read from its folder
}

// Wrong is a typical wrong solution of an exercise. It differs from the right solution in some
// answers to the questions, or in some files. The folder wrong/NAME has these files.
type Wrong struct {
	Name     string            `yaml:"name"`     // if the files are wrong, this is also the name of their folder in wrong/
	Answers  map[string]string `yaml:"answers"`  // the wrong answers, by the id of the question; none: the files are wrong
	Feedback string            `yaml:"feedback"` // the id of the feedback that it must get; for a wrong answer: QUESTION=ANSWER, such as stored=3; "": any
	Note     int               `yaml:"note"`     // the number of the common misunderstanding in notes.md that it shows; 0: none
}

// Points returns how many points a student can get from Parley, which gives none for free text.
func (l *Lesson) Points() int {
	sum := 0
	for _, q := range l.Questions {
		if !q.IsText() {
			sum += q.Points
		}
	}
	for _, c := range l.Checks {
		sum += c.Points
	}
	return sum
}

// Heading returns the title with the number, if the exercise has one: "Exercise 9: Draft the plan".
func (l *Lesson) Heading() string {
	if l.Number == 0 {
		return "Exercise: " + l.Title
	}
	return fmt.Sprintf("Exercise %d: %s", l.Number, l.Title)
}

// Folder returns the default name of a student's folder.
func (l *Lesson) Folder() string { return "lesson-" + l.ID }

// Question returns the question with that id, or nil if there is none.
func (l *Lesson) Question(id string) *Question {
	for i := range l.Questions {
		if l.Questions[i].ID == id {
			return &l.Questions[i]
		}
	}
	return nil
}

// step matches a numbered step of a brief. forCommands matches a step that the workbench does not
// show, because it is written for the command line.
var (
	step        = lazy.Compile(`^\d+\. +`)
	forCommands = lazy.Compile(`^\d+\. +(Predict|Run it:|Have it checked:)`)
)

// Task returns the brief for the workbench, in paragraphs: the story, and the steps that the
// student takes there. Steps for the command line are left out. A paragraph that begins with a
// space is a table or a drawing, and keeps its lines.
func (l *Lesson) Task() (story, steps []string) {
	all := &story
	add, drop := true, false // add: the next line begins a paragraph; drop: the current step is left out
	for line := range strings.Lines(l.Brief) {
		line = strings.TrimRight(line, " \r\n")
		text := strings.TrimSpace(line)
		last := len(*all) - 1
		switch {
		case text == "":
			add = true
		case (add || all == &steps) && step().MatchString(line):
			if drop = forCommands().MatchString(line); !drop {
				steps = append(steps, step().ReplaceAllString(line, ""))
			}
			all, add = &steps, false
		case drop:
		case strings.HasPrefix(text, "- "):
			*all, add = append(*all, text), false
		case add:
			*all, add = append(*all, line), false
		case strings.HasPrefix((*all)[last], " "):
			(*all)[last] += "\n" + line
		default:
			(*all)[last] += " " + text
		}
	}
	return story, steps
}

// Markdown returns the brief without the steps for the command line, in two parts: the story, and
// all from the first step on. As in Markdown, only the number 1 begins a list in the middle of a
// paragraph: a line that begins with another number goes on with the sentence before it.
func (l *Lesson) Markdown() (story, steps string) {
	to, drop, inParagraph := &story, false, false
	for line := range strings.Lines(l.Brief) {
		goesOn := inParagraph && to == &story && !strings.HasPrefix(line, "1.")
		inParagraph = strings.TrimSpace(line) != "" && !strings.HasPrefix(line, "#")
		switch {
		case forCommands().MatchString(line):
			to, drop = &steps, true
		case step().MatchString(line) && !goesOn:
			to, drop = &steps, false
		case drop && line[0] > ' ':
			drop = false
		}
		if !drop {
			*to += line
		}
	}
	return story, steps
}

// IsText reports whether students answer in their own words. Parley does not mark such an answer.
func (q *Question) IsText() bool { return q.Answer == "" && len(q.Options) == 0 }

// Solution returns the student's files with the right solution and the right answers.
func (l *Lesson) Solution() (map[string][]byte, error) { return l.WrongFiles(&Wrong{}) }

// WrongFiles returns the student's files as they are after a typical wrong solution. If w is empty,
// they have the right solution.
func (l *Lesson) WrongFiles(w *Wrong) (map[string][]byte, error) {
	folders := []string{"start", "solution"}
	if w.Name != "" && len(w.Answers) == 0 {
		folders = append(folders, path.Join("wrong", w.Name))
	}
	all, err := l.files(folders...)
	if err != nil {
		return nil, err
	}
	answers := map[string]string{}
	for _, q := range l.Questions {
		answers[q.ID] = q.Answer
	}
	maps.Copy(answers, w.Answers)
	all[AnswersFile] = l.Answers(answers)
	return all, nil
}

// Answers returns the text of the file answers.yaml: the questions, each with its answer. The
// parameter is a map from the ids of the questions to the answers. Without a map, the answers are
// empty.
func (l *Lesson) Answers(given map[string]string) []byte {
	var b bytes.Buffer
	fmt.Fprintf(&b, "# %s\n# Predict before you run anything: write each answer after its colon.\n", l.Heading())
	for _, q := range l.Questions {
		b.WriteString("\n")
		for _, line := range terse.Fill(strings.Fields(q.Ask), " ", 78, 78) {
			fmt.Fprintf(&b, "# %s\n", line)
		}
		answer := given[q.ID]
		if q.IsText() {
			b.WriteString("#   in your own words, on as many lines as you like; your teacher will read it\n")
			if answer != "" {
				answer = strconv.Quote(answer) // YAML knows these escapes, too
			}
		} else if len(q.Options) == 0 {
			b.WriteString("#   a whole number\n")
		}
		for _, o := range q.Options {
			if strings.TrimSpace(o.Says) == "" {
				fmt.Fprintf(&b, "#   %s\n", o.Is)
			}
			for _, line := range terse.Fill(strings.Fields(o.Says), " ", 60, 60) {
				fmt.Fprintf(&b, "#   %-12s %s\n", o.Is, line)
				o.Is = "" // the other lines of this option have only the text
			}
		}
		b.WriteString(strings.TrimSpace(q.ID+": "+answer) + "\n")
	}
	return bytes.Map(func(r rune) rune { // the texts can come from a stranger
		if unicode.IsControl(r) && r != '\n' {
			return -1
		}
		return r
	}, b.Bytes())
}
