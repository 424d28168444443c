// Package progress merges what a student has done in the puzzles into the file that she hands in.
//
// A merge only adds, so tabs, restarts and saved files can come in any order. A puzzle is solved if a replay of its
// address says so, whatever else a file claims. The package does not know where the file is stored.
// The work of students who share a computer is stored side by side, and never merged.
package progress

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/parley-sim/parley/cmd/internal/teaching/stage"
)

// Question has what is to be merged. The first three are texts of files.
type Question struct {
	Stored  string   `json:"stored"` // "" for none
	Known   string   `json:"known"`  // from the page's last answer, in case that could not be stored
	Opened  *string  `json:"opened"` // one that the student has chosen
	Changes []Change `json:"changes"`
	Student string   `json:"student"` // whose the work is, after the page has asked; "" keeps the name

	// SwitchTo names the student who takes over, after the changes and before the opened file.
	SwitchTo *string `json:"switchTo"`
}

// Change is what a student has done in a puzzle. Empty fields change nothing.
type Change struct {
	Puzzle       string `json:"puzzle"`
	Address      string `json:"address"`
	Hints        int    `json:"hints"`
	Answer       string `json:"answer"` // only the first counts
	SolutionUsed bool   `json:"solutionUsed"`
}

// Standing is the sum of all changes to a puzzle.
type Standing struct {
	Change
	Solved bool `json:"solved"`
}

// Answer has all that could be read.
type Answer struct {
	File    string              `json:"file"`
	Student string              `json:"student"`
	Puzzles map[string]Standing `json:"puzzles"` // those that are begun, by id

	Store  string   `json:"store"`            // the next Question.Stored
	Others []string `json:"others,omitempty"` // the other students in it; "" for work without a name
	Added  int      `json:"added,omitempty"`  // how many puzzles were read from the opened file

	NotStored string `json:"notStored,omitempty"` // what is wrong with the stored file; it must then stay as it is
	NotOpened string `json:"notOpened,omitempty"` // the same for the opened one
}

// mostVerdicts bounds the memory of a Keeper.
const mostVerdicts = 1000

// Keeper remembers verdicts, so that a click does not replay every puzzle. The zero value is usable, and safe
// for concurrent use.
type Keeper struct {
	mu     sync.Mutex
	solved map[attempt]bool
}

type attempt struct{ puzzle, address string }

// merger is one call of [Keeper.Merge].
type merger struct {
	solved  map[attempt]bool
	house   *stage.House
	all     roster
	at      int // the place of the page's student, whose name and work follow
	student string
	works   map[string]*work
}

// Merge adds up files and changes. It fails for a switch that would lose work, for a classmate's name, and for what no page sends.
func (k *Keeper) Merge(house *stage.House, q Question) (*Answer, error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.solved == nil || len(k.solved) > mostVerdicts {
		k.solved = map[attempt]bool{}
	}
	all, notStored := parseRoster(q.Stored)
	m := &merger{solved: k.solved, house: house, all: all}
	var known file
	if q.Known != "" {
		var err error
		if known, err = parse(q.Known); err != nil {
			return nil, err
		}
		m.all, m.at = all.withOwnerOf(known)
	}
	notStored = cmp.Or(notStored, m.load())
	if _, err := m.addFile(known); err != nil {
		return nil, err
	}
	for _, c := range q.Changes {
		if err := m.add(c.work(), true); err != nil {
			return nil, err
		}
	}
	if q.SwitchTo != nil {
		if err := cmp.Or(notStored, m.switchTo(*q.SwitchTo)); err != nil {
			return nil, fmt.Errorf("cannot read the saved progress: %w", err)
		}
	}
	if err := m.rename(cmp.Or(q.Student, m.student)); err != nil {
		return nil, err
	}
	a := &Answer{Puzzles: map[string]Standing{}, NotStored: wordsOf(notStored)}
	if q.Opened != nil {
		m.open(*q.Opened, a)
	}
	return a, m.fill(a)
}

// load begins with the stored work of the page's student.
func (m *merger) load() error {
	m.student, m.works = m.all[m.at].Student, map[string]*work{}
	_, err := m.addFile(m.all[m.at])
	return err
}

// save puts her work back into the roster.
func (m *merger) save() {
	f := file{Student: m.student, Exercises: []*work{}}
	for _, p := range stage.Puzzles() {
		if w := m.works[p.ID]; w != nil {
			f.Exercises = append(f.Exercises, w)
		}
	}
	m.all[m.at] = f
}

func (m *merger) switchTo(student string) error {
	m.save()
	m.all, m.at = m.all.switchedTo(student), 0
	return m.load()
}

// rename gives the work a name. Only work without a name can join that of a classmate.
func (m *merger) rename(student string) error {
	if at := m.all.find(student); at < 0 || isSameName(student, m.student) {
		m.student = student
		return nil
	}
	if m.student != "" {
		return fmt.Errorf("%s has other work on this computer; switch to it first", student)
	}
	m.save()
	unnamed := m.all[m.at]
	clear(m.works)
	if err := m.switchTo(student); err != nil {
		return err
	}
	_, err := m.addFile(unnamed)
	return err
}

// open adds a chosen file, unless it is another student's. A file without a name can be anybody's.
func (m *merger) open(text string, a *Answer) {
	f, err := parse(text)
	hasPuzzles := slices.ContainsFunc(f.Exercises, func(w *work) bool {
		_, err := w.puzzle()
		return err == nil
	})
	if hasPuzzles && f.Student != "" && !isSameName(f.Student, m.student) {
		err = fmt.Errorf("it belongs to %s", f.Student)
	}
	if err == nil && len(f.Exercises) == 0 {
		err = errors.New("the file contains no puzzles")
	}
	if err == nil {
		a.Added, err = m.addFile(f)
	}
	a.NotOpened = wordsOf(err)
}

func wordsOf(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}

// work keeps the fractions of a second, since the marker takes equal work with an equal start for a copy.
func (c Change) work() *work {
	w := &work{Format: format, Lesson: c.Puzzle, Started: time.Now().UTC(), Hints: c.Hints,
		SolutionUsed: c.SolutionUsed, Text: cmp.Or(c.Address, c.Puzzle)}
	if c.Answer != "" {
		w.FirstAnswers = map[string]string{QuestionID: c.Answer}
	}
	return w
}

// addFile adds each puzzle that can be read, and returns their number and the first error.
func (m *merger) addFile(f file) (added int, err error) {
	for _, w := range f.Exercises {
		unread := m.add(w, false)
		if unread == nil {
			added++
		}
		err = cmp.Or(err, unread)
	}
	if err == nil {
		m.student = cmp.Or(m.student, f.Student)
	}
	return added, err
}

func (m *merger) add(w *work, isLater bool) error {
	p, err := w.puzzle()
	if err != nil {
		return err
	}
	key := attempt{p.ID, w.Text}
	if _, known := m.solved[key]; !known {
		verdict, err := m.house.Judge(p, w.Text)
		if err != nil {
			return fmt.Errorf("puzzle %d: %w", p.Number, err)
		}
		m.solved[key] = verdict.Solved
	}
	w.isSolved = m.solved[key]
	if m.works[p.ID] == nil {
		m.works[p.ID] = &work{Format: format, Version: version, Lesson: p.ID, Started: w.Started, Text: p.ID}
	}
	m.works[p.ID].add(w, isLater)
	return nil
}

func (m *merger) fill(a *Answer) (err error) {
	m.save()
	a.Student = m.student
	for id, w := range m.works {
		sum := Change{id, w.Text, w.Hints, w.FirstAnswers[QuestionID], w.SolutionUsed}
		a.Puzzles[id] = Standing{sum, w.isSolved}
	}
	for i, f := range m.all {
		if i != m.at {
			a.Others = append(a.Others, f.Student)
		}
	}
	if a.File, err = (roster{m.all[m.at]}).encode(); err != nil {
		return err
	}
	a.Store, err = m.all.encode()
	return err
}
