// Package editor answers the questions of a page on which somebody edits a scenario: how does it
// end, which value of the text would make everybody accept, where are the mistakes? The page only
// draws the answers.
//
// The page's only model of the talks is the text of the scenario file, so the editor cannot disagree with parley run.
// After a click, web/main.js sends the text and the change in an "edit" request. [Engine.Ask] returns the new text, with
// its comments preserved. The page then sends that text in a "board" request (board.go), and web/board.js draws the reply.
// A drag on the timeline goes from web/grips.js to whatif.go in a "play" request, and strip.go tries it at many positions.
//
// An [Engine] has no files and no network, so it also runs as WebAssembly in a browser. The
// scenario can come from a stranger: its size is limited, and the programs that it names are never
// run.
//
// Lines and columns start at 1. Columns count UTF-16 units, as JavaScript does.
//
// # Details of the editor
//
// The manual describes the editor in docs/scenarios/what-if.md, and leaves out these cases.
//
// The Terms tab and the form are offered if a capital has a policy or scores, or if the script only proposes. A file
// opens on Terms if its script only proposes and a capital has limits or scores, and otherwise on Run. An exercise
// decides for itself. If it fixes the times of its steps, a restart has its own button, and a change of the crash
// leaves the restart as it is.
//
// These cannot be dragged: the answer of a policy, a step with "when", a range of times, and a step with a YAML
// anchor or alias. If a vote closed before its deadline, the deadline's handle shows only while the pointer is over
// the timeline, or while the handle has the keyboard focus.
//
// The form of a move offers six verbs: consent, veto, object, abstain, propose and amend. It lists first the terms
// that the move sets. For a step with both "when" and "at", it shows "at" in the field "waits from". The form of a
// one-way cut has a sender and receivers. A fault that is given another kind keeps its times, and the heal or restart
// that ends it changes with it.
//
// Some edits cause others. If a plan is "based_on" the edited plan, it gets the old value, so that its terms stay the
// same. A move that is given another verb loses the keys that this verb does not allow. If one step heals two faults,
// shortening one of them adds "for" to it and leaves that step alone; the fault cannot be extended past that step.
// Removing a fault also removes a heal or restart that ends only this fault.
//
// In an exercise, a click on a value changes the plan itself if that is allowed, without creating a private draft.
// Otherwise it adds an amendment if that is allowed, or does nothing. A click on the first value takes that back.
// An exercise with faults opens on Run, at the
// moment that it asks about. Grading uses the file as it was when the student clicked Check. The exercise's brief.md
// is rendered as Markdown, with HTML as plain text and images as links.
package editor

import (
	"context"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/cmd/internal/teaching/progress"
	"github.com/parley-sim/parley/cmd/internal/teaching/stage"
	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/trace"
)

// MaxQuestion is the size in bytes of the largest question that is read.
const MaxQuestion = 4 * scenarios.MaxSize

// Engine answers the questions of the page on which somebody edits a scenario, such as "how does it
// end?". It is safe for concurrent use.
type Engine struct {
	player Player                      // plays scenarios on machines
	film   func(*trace.Run) recap.Film // describes a run for the page that shows it
	list   func() (*List, error)       // returns the examples and exercises

	readings  *readings
	savedWork *readings // of the files of exercises
	stages    stage.House
	puzzles   progress.Keeper
	gestures  atomic.Int32 // how many are being played; a strip waits for them
	strips    atomic.Int64 // how many were asked for; only the last is finished

	mu      sync.Mutex         // protects the fields below
	running context.Context    // ends when the next question "stop" comes
	stop    context.CancelFunc // ends the context above

	lesson    *exercises.Lesson // see lessonOf
	lessonKey string
}

// New returns an engine. The player runs scenarios on machines. The function film describes a run
// for the page that shows it: see page.Film. Both can be nil if nothing is run on machines.
func New(player Player, film func(*trace.Run) recap.Film) *Engine {
	e := &Engine{player: player, film: film, list: sync.OnceValues(list), readings: &readings{}, savedWork: &readings{origin: model.StoredUpTo20}}
	e.running, e.stop = context.WithCancel(context.Background())
	return e
}

// question is the data of one question. Each kind of question uses only some of the fields.
type question struct {
	Text   string  `json:"text"`   // the scenario's file
	Plan   string  `json:"plan"`   // the id of the plan that the question is about; "" if the page shows none
	Change *Change `json:"change"` // for the question "edit"
	Seed   *int64  `json:"seed"`   // for the random numbers of a run on machines; by default the seed in the file

	Gesture *gesture `json:"gesture"` // for "play": a change that is made first
	Preview bool     `json:"preview"` // likewise: the drag goes on, so the answer need not say what else can be changed

	Range [2]int64 `json:"range"` // for "strip": the first and the last position of the gesture

	Places bool     `json:"places"` // for "board": also find places in the file, for an open editor
	Typed  bool     `json:"typed"`  // for "tries": the values are typed into the file, so no working text is made
	Plans  []string `json:"plans"`  // for "compare": the ids of two plans
	Lines  []string `json:"lines"`  // for "values": what somebody has typed as the values of a term
	Format string   `json:"format"` // for "export": see [ExportOptions]; for "format": 1 or 2
	For    string   `json:"for"`    // for "export"
	Stop   bool     `json:"stop"`   // for "bargain": the capitals no longer do
	Bytes  []byte   `json:"bytes"`  // for "open": a file, or pasted cells; for "encode": the file as it was opened
	Name   string   `json:"name"`   // for "open": the name of the file; "" for pasted cells
	Roles  []string `json:"roles"`  // for "open": roles of columns, such as "C=notes"
	Layout string   `json:"layout"` // for "open": see [ImportOptions]
	Since  string   `json:"since"`  // for "export": the file of an earlier round
	Same   []string `json:"same"`   // for "open": titles that were changed, as "OLD=NEW"

	Simulated bool     `json:"simulated"` // for "export": a party's version also has the computed answers of the others
	RoleSheet bool     `json:"roleSheet"` // for "export": see [ExportOptions]
	Without   []string `json:"without"`   // for "export": the rows that it leaves out

	Work *lesson.Work `json:"work"` // what a student has done in the exercise to which the file belongs
	Do   string       `json:"do"`   // what the student wants to do: "predict", "check", "hint" or "solution"; "": only see the exercise

	s         *model.Scenario // the scenario in Text; nil if it has mistakes
	mistakes  []model.Problem
	paper     bool              // the question is about Plan as it was tabled, before any bargaining
	bargained *question         // if this question was made by unbargained: the one that was asked
	lesson    *exercises.Lesson // the exercise of Work, or nil
	leftTask  *bool             // the text has a change that the exercise forbids; nil until question.allows needs to know
	reading   *reading
	readings  *readings
}

// parse reads a scenario, or returns its mistakes. It ignores the results that the file expects.
// Capitals that a program would play do only what the script says, because package workbench never
// runs programs. In errors, the file is called "the scenario", because a question does not have the
// file's name.
func parse(text string) (s *model.Scenario, mistakes []model.Problem) {
	whole, mistakes := parseWhole(model.OwnFile, text)
	return withoutExtras(whole), mistakes
}

func parseWhole(origin model.Origin, text string) (*model.Scenario, []model.Problem) {
	s, err := scenarios.ParseFrom(origin, "-", []byte(text))
	if wrong, ok := errors.AsType[*model.Errors](err); ok {
		return nil, wrong.Problems
	}
	return s, nil
}

// withoutExtras returns a copy of a scenario without expectations and programs, or nil for nil.
func withoutExtras(whole *model.Scenario) *model.Scenario {
	if whole == nil {
		return nil
	}
	s := *whole
	s.Format1 = nil // see Engine.checkRuns
	s.File, s.Expect, s.Parties = "the scenario", nil, slices.Clone(s.Parties)
	for i := range s.Parties {
		if p := s.Parties[i].Policy; p != nil && len(p.Program) > 0 {
			s.Parties[i].Policy = nil
		}
	}
	return &s
}

// errMistake is returned if the file has a mistake, and the question needs a file without mistakes.
var errMistake = errors.New("the scenario file has an error; fix it and try again")

// ErrStopped is the error for a question that was stopped before it was answered: by a later
// question "stop", or because the context of the caller ended.
var ErrStopped = errors.New("stopped")

// Ask answers a question. Each kind of question has a name, such as "quick": the map in this
// function has all names. The data of a question is a [question] as JSON. Before Ask returns, it
// can call the function progress with parts of the answer. The page can show the text of an error.
func (e *Engine) Ask(ctx context.Context, name string, data json.RawMessage, progress func(any)) (answer any, err error) {
	q := &question{}
	if len(data) > MaxQuestion {
		return nil, fmt.Errorf("the file is too large (the limit is %d bytes)", scenarios.MaxSize)
	}
	if name == "stage" { // a press on the stage, which has no file
		return e.stages.Ask(data)
	}
	if name == "progress" {
		return e.mergeProgress(data)
	}
	if err := json.Unmarshal(data, q); len(data) > 0 && err != nil {
		return nil, fmt.Errorf("invalid request data: %w", err)
	}
	if progress == nil {
		progress = func(any) {}
	}
	e.mu.Lock()
	if name == "stop" {
		e.stop()
		e.running, e.stop = context.WithCancel(context.Background())
	}
	running := e.running
	e.mu.Unlock()
	asker := ctx
	ctx, cancel := context.WithTimeout(running, 2*time.Minute)
	defer cancel()
	defer context.AfterFunc(asker, cancel)()
	defer func() {
		if r := recover(); r != nil {
			answer, err = nil, fmt.Errorf("internal error: %v. "+
				"Please report it and attach the scenario file (see “Report a bug” in Parley's CONTRIBUTING.md)", r)
		}
	}()
	if q.Work == nil {
		q.read(e.readings)
		e.checkRuns(ctx, q)
	} else {
		q.read(e.savedWork)
		if q.lesson, err = e.lessonOf(q.Work); err != nil {
			return nil, err
		}
	}
	q.Plan, q.paper = strings.CutPrefix(q.Plan, paperTab)
	ask := map[string]func() (any, error){
		"stop":     func() (any, error) { return struct{}{}, nil },                // ends all other questions
		"list":     func() (any, error) { return e.list() },                       // the examples and exercises
		"quick":    func() (any, error) { return quick(ctx, q) },                  // the mistakes in the file, or how the scenario ends without machines
		"board":    func() (any, error) { return e.showBoard(ctx, q) },            // the same for one plan, as articles by parties, and whether they can agree
		"compare":  func() (any, error) { return e.compare(ctx, q) },              // two drafts side by side
		"counts":   func() (any, error) { return counts(ctx, q) },                 // who can block a plan, and how many texts all would accept, in a few words
		"values":   func() (any, error) { return previewValues(q.Lines), nil },    // how the form reads the values of a term
		"open":     func() (any, error) { return open(q) },                        // a file as text, or the scenario that a spreadsheet means
		"class":    func() (any, error) { return MayBeForClass(q.s), nil },        // whether to offer a role sheet
		"readers":  func() (any, error) { return readers(q.s), nil },              // for whom a briefing can be written
		"export":   func() (any, error) { return export(ctx, q) },                 // a briefing or a spreadsheet
		"exercise": func() (any, error) { return e.exercise(ctx, q, progress) },   // what a student does in an exercise
		"tries":    func() (any, error) { return e.tries(ctx, q, progress) },      // how the vote would end with other values
		"edit":     func() (any, error) { return e.answerEdit(ctx, q, progress) }, // the file after a change
		"bargain":  func() (any, error) { return letBargain(ctx, q) },             // the file in which the capitals bargain
		"form":     func() (any, error) { return showForm(q) },                    // the file as a form
		"play":     func() (any, error) { return e.whatIf(ctx, q) },               // the run on nodes after a gesture, and the gestures that it allows
		"encode":   func() (any, error) { return encode(q) },                      // the file with the line ends that it had
		"format":   func() (any, error) { return withFormat(q) },                  // the file with a "format" line
		"run":      func() (any, error) { return e.run(ctx, q) },                  // how the scenario ends on machines
		"page":     func() (any, error) { return e.page(ctx, q) },                 // the page that shows the run on machines, as an HTML file
		"why":      func() (any, error) { return e.why(ctx, q, progress) },        // changes that would lead to another outcome
		"analyze":  func() (any, error) { return analyze(ctx, q) },                // who can block the plan, and which texts all would accept

		// The outcome for each position of a drag: as far as the fast model can say, or also from real runs.
		"strip":         func() (any, error) { return e.strip(ctx, q, false, progress) },
		"strip-on-raft": func() (any, error) { return e.strip(ctx, q, true, progress) },
	}[name]
	switch {
	case ask == nil:
		return nil, fmt.Errorf(`unknown request %q (expected a name such as "quick", "form" or "run")`, name)
	case q.s == nil && !slices.Contains([]string{"stop", "list", "quick", "board", "values", "open", "format", "encode", "exercise"}, name):
		return nil, errMistake
	case q.keepsBack() && (name == "why" || name == "export" && q.Format != "csv" && q.Format != "xlsx"):
		return nil, errKeptBack
	}
	answer, err = ask()
	switch {
	case errors.Is(ctx.Err(), context.DeadlineExceeded):
		return nil, errors.New("timed out after two minutes. Try a scenario with fewer terms, capitals or steps")
	case ctx.Err() != nil:
		return nil, ErrStopped
	}
	return answer, err
}

// valley is the example that the board opens with. A change of one value would lead to an agreement.
//
//go:embed examples/valley.yaml
var valley string

// blank is the file for a new scenario in the form.
//
//go:embed examples/new.yaml
var blank string

// List has the files with which a user can begin.
type List struct {
	Starter string `json:"starter"` // the file that parley new writes
	Sheet   string `json:"sheet"`   // the cheat sheet for scenario files

	New       Example     `json:"new"` // the file for a new scenario
	Examples  []Example   `json:"examples"`
	Exercises []*Exercise `json:"exercises"`
}

// Example is a file with which a user can begin, and what the page says about it.
type Example struct {
	ID       string       `json:"id"`
	Title    string       `json:"title"`
	Sentence string       `json:"sentence"`        // what the scenario is about; for a new scenario: what the user can do
	Parties  string       `json:"parties"`         // the names of the parties or, if there are many, their number; "" for a new scenario
	Status   string       `json:"status"`          // how the scenario ends, such as ADOPTED; "" for a new scenario
	Symbol   recap.Symbol `json:"sign"`            // drawn beside the status
	Text     string       `json:"text"`            // the text of the file
	Group    string       `json:"group,omitempty"` // the heading under which the page lists it
}

// list returns the examples and exercises. It plays the examples, to say how they end. It does not
// play the exercises, since students first predict their outcome.
func list() (*List, error) {
	const firstGroup = "Start here"
	first := scenarios.All()[0]
	examples := []Example{{ID: "valley", Text: valley, Group: firstGroup}}
	for _, shelf := range scenarios.Shelves() {
		for _, id := range shelf.IDs {
			if slices.Contains(scenarios.ForClass(), id) { // students must not see their secret figures
				continue
			}
			_, source, err := scenarios.Open(id)
			if err != nil {
				return nil, err
			}
			if id == first {
				examples = slices.Insert(examples, 0, Example{ID: id, Text: string(source), Group: firstGroup})
			} else {
				examples = append(examples, Example{ID: id, Text: string(source), Group: shelf.Title})
			}
		}
	}
	all, err := exercises.All()
	if err != nil {
		return nil, err
	}
	l := &List{New: Example{ID: "new", Title: "New", Sentence: "Create your own plan using a form.", Symbol: recap.None, Text: blank}}
	l.Starter, l.Sheet = scenarios.Starter, scenarios.CheatSheet()
	for _, exercise := range all {
		l.Exercises = append(l.Exercises, show(exercise, lesson.NewWork(exercise, time.Time{})))
	}
	for _, x := range examples {
		s, _ := parse(x.Text)
		end, err := play(context.Background(), s)
		if err != nil {
			return nil, err
		}
		m := end.Standing(opening(end, ""), true)
		if s.HasFaults() { // they were not played, and can turn the outcome
			m.Badge, m.BadgeSymbol = "WITH FAULTS", recap.Fault
		}
		parties := capitalsThat(&s.Charter, func(id string) bool { return s.Charter.Capital(id).Role != terms.Observer })
		l.Examples = append(l.Examples, Example{x.ID, titleOfScenario(s), firstSentence(s.About), end.Wording.List(parties),
			m.Badge, m.BadgeSymbol, x.Text, x.Group})
	}
	return l, nil
}

func firstSentence(s string) string {
	return strings.TrimSpace(strings.SplitAfterN(wording.Clean(s), ". ", 2)[0])
}

// Opening is the data that is written into a page of the workbench. With this data, the page can
// show a file, and who accepts its plans, before the page asks the engine a question.
type Opening struct {
	Text string `json:"text"`           // the text of the file
	File string `json:"file,omitempty"` // the name of the file in which the page can save the text; "" if it cannot save

	Unsaved bool   `json:"unsaved,omitempty"` // File does not exist until the first change
	Manual  string `json:"manual,omitempty"`  // the address of the manual; "" if there is none

	List  *List    `json:"list"`            // the examples and exercises to choose from
	Quick *Outcome `json:"quick"`           // the mistakes in the file, or how the scenario ends without machines
	Tries *Tries   `json:"tries,omitempty"` // how the vote would end with other values; nil if the file has a mistake or very many terms
	Board any      `json:"board"`           // what the page draws first; only package web knows its form
}

// Opening prepares the data of a page that shows a file. The parameter "text" has the text of the
// file, and the parameter "file" its name. If the name is "", the page shows the valley example
// instead.
func (e *Engine) Opening(ctx context.Context, text, file string) (*Opening, error) {
	list, err := e.list()
	if err != nil {
		return nil, err
	}
	if file == "" {
		text = valley
	}
	o := &Opening{Text: text, File: file, List: list}
	q := &question{Text: text, Places: true}
	q.read(e.readings)
	e.checkRuns(ctx, q)
	if o.Quick, err = quick(ctx, q); err != nil {
		return nil, err
	}
	b, err := e.showBoard(ctx, q)
	if o.Board = b; err == nil && q.s != nil && len(q.s.Charter.Terms) <= 60 { // the page of a longer text opens at once, and asks for its marks
		q.Plan = b.Plan
		o.Tries, err = e.tries(ctx, q, func(any) {})
	}
	return o, err
}

// mergeProgress adds to the progress in the puzzles, which the page stores.
func (e *Engine) mergeProgress(data []byte) (*progress.Answer, error) {
	var q progress.Question
	if err := json.Unmarshal(data, &q); err != nil {
		return nil, fmt.Errorf("invalid request data: %w", err)
	}
	return e.puzzles.Merge(&e.stages, q)
}
