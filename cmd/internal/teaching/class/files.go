package class

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/teaching/class/web"
	"github.com/parley-sim/parley/sim/report/sheet"
	"github.com/parley-sim/parley/sim/text"
)

// The files for the discussion: its page, and a table of all that happened.
const (
	pageFile  = "discussion.html"
	movesFile = "moves.csv"
)

// The table's words for the consents that are no tap on Accept.
const (
	conditionalConsent = "conditional consent"
	automaticConsent   = "automatic consent"
)

// save writes the files for the discussion to the folder of the class, since the lecturer could
// forget to save them.
func (c *Class) save(ctx context.Context) error {
	a := c.discussion(ctx, true)
	return errors.Join(c.saveFile(a, movesFile), c.saveFile(a, pageFile))
}

func (c *Class) saveFile(a *AfterState, file string) error {
	var b bytes.Buffer
	if err := a.write(&b, file); err != nil {
		return err
	}
	path := filepath.Join(c.options.Folder, file)
	old, err := os.ReadFile(path)
	if err == nil && bytes.Equal(old, b.Bytes()) {
		return nil
	}
	mayBeEdited := file == movesFile && !errors.Is(err, os.ErrNotExist)
	if mayBeEdited && c.options.BeforeReplace != nil {
		if err := c.options.BeforeReplace(path); err != nil {
			return err
		}
	}
	return os.WriteFile(path, b.Bytes(), 0o600)
}

// write writes one of the files. The table has the moves of all rooms with what happened to their
// machines, and then the changes of seat, the notes, the news and the students.
func (a *AfterState) write(w io.Writer, file string) error {
	if file == pageFile {
		return web.After.Write(w, a)
	}
	rows := [][]string{{"minute", "room", "seat", "name", "move", "text", "points", "to"}}
	for _, r := range a.Rooms {
		points := r.Points
		for _, s := range r.Story {
			if s.Points != nil {
				points = s.Points
			}
			worth := points[s.Seat].String()
			if s.Symbol == machineSign {
				worth = ""
			}
			if s.Computer {
				s.Person = "the computer"
			}
			rows = append(rows, []string{fmt.Sprint(s.Minute), fmt.Sprint(r.Room), s.Seat, s.Person, string(s.verb), s.Text, worth, ""})
		}
	}
	for _, s := range a.SeatChanges {
		rows = append(rows, []string{fmt.Sprint(s.Minute), fmt.Sprint(s.Room), s.Seat, s.Person, "seat change", s.Text, "", ""})
	}
	for _, n := range a.Notes {
		rows = append(rows, []string{fmt.Sprint(n.Minute), fmt.Sprint(n.Room), n.From, n.Person, "note", n.Text, "", n.To})
	}
	for _, n := range a.News {
		rows = append(rows, []string{fmt.Sprint(n.Minute), "", "", "", "news", n.Text, "", n.To})
	}
	for _, s := range a.Students {
		room, about := "", ""
		if s.Room > 0 {
			room = fmt.Sprint(s.Room)
		}
		if s.Left {
			about = "left the class"
		}
		rows = append(rows, []string{"", room, s.Seat, s.Name, "student", about, "", ""})
	}
	return sheet.Write(w, rows)
}

// addPeople adds to the discussion what is in no record: the students, their seats, their notes, and the news
// that was sent. If names is false, it leaves out who is who. The caller holds c.mu.
func (c *Class) addPeople(a *AfterState, names bool) {
	a.Capitals, a.Notes = c.seats, slices.Clone(c.state.Notes)
	slices.SortStableFunc(a.Notes, func(x, y Message) int { return x.Room - y.Room })
	for i, p := range slices.Concat(c.state.People, c.state.Former) {
		a.Students = append(a.Students, Student{p.Name, p.Room, p.Seat, i >= len(c.state.People)})
	}
	seat := func(s Student) int { return slices.IndexFunc(c.seats, func(n Name) bool { return n.ID == s.Seat }) }
	slices.SortStableFunc(a.Students, func(x, y Student) int { return (x.Room-y.Room)*(len(c.seats)+1) + seat(x) - seat(y) })
	for _, x := range c.state.SeatChanges {
		m := Message{Minute: x.At / 60, Room: x.From.Room, Seat: x.From.Seat, Text: "Leaves the class."}
		if x.To.Seat != "" {
			m.Text = fmt.Sprintf("Moves to %s in room %d.", c.words.Name(x.To.Seat), x.To.Room)
		}
		if names {
			m.Person = x.Person
		}
		a.SeatChanges = append(a.SeatChanges, m)
	}
	if !names {
		for i := range a.Notes {
			a.Notes[i].Person = ""
		}
		for i := range a.Students {
			a.Students[i].Name = ""
		}
	}
	sent := slices.DeleteFunc(slices.Clone(c.state.News), func(n News) bool { return !n.Sent })
	slices.SortStableFunc(sent, func(x, y News) int { return x.Number - y.Number })
	for _, n := range sent {
		a.News = append(a.News, Message{Minute: n.Minute, Text: n.Text, To: c.audience(n.To)})
	}
}

// audience writes [News.To] for people. A spreadsheet would read "2/march" as a date.
func (c *Class) audience(to string) string {
	room, seat, isSeat := strings.Cut(to, "/")
	switch {
	case to == "all":
		return to
	case isSeat:
		return c.words.Name(seat) + " in room " + room
	case strings.Trim(to, "0123456789") == "":
		return "room " + to
	}
	var names []string
	for id := range strings.SplitSeq(to, ",") {
		names = append(names, c.words.Name(id))
	}
	return text.Join(names, "and")
}
