package progress

import (
	"cmp"
	"math/rand/v2"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/teaching/stage"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// computer stores progress, and has two tabs.
type computer struct {
	t      *testing.T
	keeper *Keeper
	stored string
	tabs   [2]Answer
}

func (c *computer) ask(tab int, q Question) Answer {
	c.t.Helper()
	q.Stored, q.Known = c.stored, c.tabs[tab].File
	a, err := c.keeper.Merge(&stage.House{}, q)
	if err != nil || a.NotStored != "" {
		c.t.Fatalf("got %+v and the error %v", a, err)
	}
	c.stored, c.tabs[tab] = a.Store, *a
	return *a
}

// Each student answers with her own name, so an answer shows whose it is.
func TestStudentsKeepTheirOwnWork(t *testing.T) {
	names, keeper := []string{"Ida", "Olaf", "Ida Teal"}, &Keeper{}
	for _, seed := range depth.Seeds[uint64](200) {
		random := rand.New(rand.NewPCG(seed, 0))
		c := &computer{t: t, keeper: keeper}
		saved, want := map[string]string{}, map[[2]string]string{}
		for _, name := range names {
			home := &computer{t: t, keeper: keeper}
			saved[name] = home.ask(0, Question{Student: name, Changes: []Change{{Puzzle: "p-elect", Answer: name}}}).File
			want[[2]string{name, "p-elect"}] = name
		}
		c.ask(1, Question{Changes: []Change{{Puzzle: "p-elect", Answer: "Ida"}}})
		c.ask(0, Question{Student: "Ida"})
		for range 30 {
			tab, other := random.IntN(2), names[random.IntN(len(names))]
			student := cmp.Or(c.tabs[tab].Student, "Ida")
			switch random.IntN(3) {
			case 0:
				id := stage.Puzzles()[random.IntN(6)].ID
				c.ask(tab, Question{Changes: []Change{{Puzzle: id, Answer: student}}})
				want[[2]string{student, id}] = student
			case 1:
				if a := c.ask(tab, Question{Opened: new(saved[other])}); (a.NotOpened == "") != (student == other) {
					t.Fatalf("seed %d: %s opens the file of %s, with the error %q", seed, student, other, a.NotOpened)
				}
			default:
				student = other
				c.ask(tab, Question{Opened: new(saved[other]), SwitchTo: &other})
			}
			for _, p := range stage.Puzzles() {
				if a := c.tabs[tab]; a.Student != student || a.Puzzles[p.ID].Answer != want[[2]string{student, p.ID}] {
					t.Fatalf("seed %d: %s has the wrong answer to %s:\n%s", seed, student, p.ID, a.File)
				}
			}
		}
	}
}

func TestOnlyUnnamedWorkJoinsAClassmates(t *testing.T) {
	c := &computer{t: t, keeper: &Keeper{}}
	c.ask(0, Question{Changes: []Change{{Puzzle: "p-split", Hints: 1}}})
	c.ask(0, Question{SwitchTo: new("Ida")})
	c.ask(0, Question{Changes: []Change{{Puzzle: "p-elect", Hints: 1}}, SwitchTo: new("Olaf")})
	if a, err := c.keeper.Merge(&stage.House{}, Question{Stored: c.stored, Student: "IDA"}); err == nil {
		t.Errorf("Olaf has taken Ida's name: %+v", a)
	}
	c.ask(0, Question{SwitchTo: new("")})
	if a := c.ask(0, Question{Student: "IDA"}); a.Student != "Ida" || len(a.Puzzles) != 2 || len(a.Others) != 0 {
		t.Errorf("got %+v, want only Ida, with both puzzles", a)
	}
}

func TestHowMuchOfAFileWasRead(t *testing.T) {
	const good, bad = `{"format": "parley-lesson", "lesson": "p-elect", "text": "p-elect"}`,
		`{"format": "parley-lesson", "lesson": "p-split", "text": "p-split.x"}`
	for text, want := range map[string]int{
		"": 0, "hello": 0, "[]": 0, `{"a": 1}`: 0, `{"student": "Ida", "exercises": []}`: 0,
		`{"exercises": [` + bad + `]}`: 0, `{"exercises": [` + bad + "," + good + `]}`: 1,
	} {
		c := &computer{t: t, keeper: &Keeper{}}
		if a := c.ask(0, Question{Opened: &text}); a.Added != want || a.NotOpened == "" || a.Student != "" {
			t.Errorf("%q: got %+v, want an error and %d puzzles", text, a, want)
		}
	}
}
