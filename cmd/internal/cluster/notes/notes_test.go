package notes

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// format1 is stored data: it must stay readable.
const format1 = `{"format":1}
{"time":"2026-12-29T11:22:51Z","history":"0d","length":2,"fault":{"Kind":"partition","Sides":[["a","b"],["c"]]},"no_quorum":["c"]}
{"time":"2026-12-29T11:22:51Z","history":"0d","length":2,"move":{"capital":"c","time":"2026-12-29T11:22:51Z","verb":"veto","plan":"dam"}}
`

func TestReadSaysWhatMayBeMissing(t *testing.T) {
	for _, c := range []struct {
		file, gap string
		notes     int
	}{
		{format1, "<nil>", 3},
		{format1[:len(format1)-9], "line 3 of", 2},
		{"", "does not go back to the start", 1},
		{`{"format":2}` + "\n", "uses format 2", 0},
	} {
		folder := t.TempDir()
		if _, gap := Read(folder); gap == nil {
			t.Error("a missing file is no gap")
		}
		if c.file != "" {
			if err := os.WriteFile(File(folder), []byte(c.file), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		if err := Add(folder, &Note{Mark: Backup}); err != nil {
			t.Fatal(err)
		}
		all, gap := Read(folder)
		if len(all) != c.notes || !strings.Contains(fmt.Sprint(gap), c.gap) {
			t.Errorf("%d notes and the gap %q, want %d and %q", len(all), gap, c.notes, c.gap)
		}
		if c.file == format1 && (all[0].Fault.Sides[1][0] != "c" || all[1].Move.Verb != terms.VerbVeto) {
			t.Errorf("format 1 is read as %+v", all)
		}
	}
}

func TestPlace(t *testing.T) {
	record := []terms.Entry{
		{Move: terms.Move{Verb: terms.VerbCharter, History: "old", Time: 10}},
		{Move: terms.Move{Verb: terms.VerbSay, Capital: "a", Number: 1, Time: 20}},
		{Move: terms.Move{Verb: terms.VerbHistory, History: "new", Time: 20}},
		{Move: terms.Move{Verb: terms.VerbClock, Time: 90}},
	}
	fault := func(kind model.FaultKind, history string, length uint64, at terms.Instant) Note {
		return Note{Time: at, History: history, Length: length, Fault: &model.Fault{Kind: kind, Capitals: []string{"a"}}}
	}
	say := func(number uint64) Note {
		return Note{Time: 50, History: "new", Length: 4, Move: &terms.Move{Verb: terms.VerbSay, Capital: "a", Number: number}}
	}
	backup := Note{History: "old", Length: 2, Mark: Backup}
	for name, c := range map[string]struct {
		notes []Note
		want  string
	}{
		"after a backup":       {[]Note{fault("crash", "old", 2, 20), backup, fault("isolate", "old", 2, 20)}, "crash 2 "},
		"after a dropped move": {[]Note{fault("crash", "old", 3, 20), fault("isolate", "", 0, 21)}, ""},
		"of another record":    {[]Note{fault("crash", "other", 1, 10)}, ""},
		"while all were down":  {[]Note{fault("crash", "old", 1, 10), fault("restart", "", 0, 15)}, "crash 1 restart 1 "},
		"idle repairs":         {[]Note{fault("heal", "new", 4, 90), fault("restart", "new", 4, 90)}, ""},
		"recorded after all":   {[]Note{say(1)}, ""},
		"overtaken by a skip":  {[]Note{say(2)}, "say 3 "},
	} {
		got := ""
		for _, n := range Place(c.notes, record) {
			if n.Fault != nil {
				got += fmt.Sprintf("%s %d ", n.Fault.Kind, n.Length)
			} else {
				got += fmt.Sprintf("%s %d ", n.Move.Verb, n.Length)
			}
		}
		if got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

func TestAnotherAmendmentCanGetTheNumberOfALostOne(t *testing.T) {
	lost := terms.Move{Capital: "a", Number: 1, Verb: terms.VerbAmend, Plan: "truce", Drop: []string{"aid"}}
	other := lost
	other.Drop = []string{"buffer"}
	if n := (Note{Move: &lost}); n.isIn([]terms.Entry{{Move: other}}) || !n.isIn([]terms.Entry{{Move: lost}}) {
		t.Error("the two amendments are not told apart")
	}
}

func TestThePageGetsNoRefusalAsALostMove(t *testing.T) {
	folder := t.TempDir()
	for id, n := range map[string]Note{"a": {Unseen: true}, "b": {Refused: terms.RefusedTime}, "c": {}} {
		n.Move = &terms.Move{Capital: id, Verb: terms.VerbVeto, Plan: "dam"}
		if err := Add(folder, &n); err != nil {
			t.Fatal(err)
		}
	}
	if shown := ForPage(folder)(make([]terms.Entry, 1)); len(shown) != 1 || shown[0].Move.Capital != "c" {
		t.Errorf("the page gets %+v, want only the move of c", shown)
	}
}
