// Package progress merges what a student has done in the puzzles into the file that she hands in.
//
// A merge only adds, so tabs, restarts and saved files can come in any order. A puzzle is solved if a replay of its
// address says so, whatever else a file claims. The package does not know where the file is stored.
package progress

import (
	"cmp"
	"encoding/json"
	"fmt"
	"sync"
	"time"

	"github.com/parley-sim/parley/sim/internal/stage"
)

// Question has what is to be merged. The first three are texts of files.
type Question struct {
	Stored  string   `json:"stored"` // "" for none
	Known   string   `json:"known"`  // from the page's last answer, in case that could not be stored
	Opened  *string  `json:"opened"` // one that the student has chosen
	Changes []Change `json:"changes"`
	Student string   `json:"student"` // "" keeps the name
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
	student string
	works   map[string]*work
}

// Merge adds up files and changes. It fails only for what no page sends.
func (k *Keeper) Merge(house *stage.House, q Question) (*Answer, error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.solved == nil || len(k.solved) > mostVerdicts {
		k.solved = map[attempt]bool{}
	}
	m := &merger{solved: k.solved, house: house, student: q.Student, works: map[string]*work{}}
	a := &Answer{Puzzles: map[string]Standing{}}
	if q.Stored != "" {
		a.NotStored = wordsOf(m.addFile(q.Stored))
	}
	if q.Known != "" && q.Known != q.Stored {
		if err := m.addFile(q.Known); err != nil {
			return nil, err
		}
	}
	for _, c := range q.Changes {
		if err := m.add(c.work(), true); err != nil {
			return nil, err
		}
	}
	if q.Opened != nil {
		a.NotOpened = wordsOf(m.addFile(*q.Opened))
	}
	return a, m.fill(a)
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

// addFile adds each puzzle that can be read, and returns the first error.
func (m *merger) addFile(text string) error {
	f, err := parse(text)
	for _, w := range f.Exercises {
		err = cmp.Or(err, m.add(w, false))
	}
	if err == nil {
		m.student = cmp.Or(m.student, f.Student)
	}
	return err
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

func (m *merger) fill(a *Answer) error {
	f := file{Student: m.student, Exercises: []*work{}}
	for _, p := range stage.Puzzles() {
		if w := m.works[p.ID]; w != nil {
			f.Exercises = append(f.Exercises, w)
			sum := Change{p.ID, w.Text, w.Hints, w.FirstAnswers[QuestionID], w.SolutionUsed}
			a.Puzzles[p.ID] = Standing{sum, w.isSolved}
		}
	}
	text, err := json.MarshalIndent(f, "", " ")
	if len(text) >= MaxSize {
		return fmt.Errorf("the progress would have more than %d bytes", MaxSize)
	}
	a.File, a.Student = string(text)+"\n", m.student
	return err
}
