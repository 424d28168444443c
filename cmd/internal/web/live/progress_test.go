package live

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/teaching/progress"
	"github.com/parley-sim/parley/cmd/internal/teaching/stage"
)

// stageOn starts a server, and returns a function that asks it as a page of some origin.
func stageOn(t *testing.T, file, origin string) func(progress.Question) progress.Answer {
	server, err := StageWithProgress(t.Context(), func(io.Writer) error { return nil }, file)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Close)
	return func(q progress.Question) (a progress.Answer) {
		data, _ := json.Marshal(q)
		request, _ := http.NewRequest("POST", server.Address+"progress", bytes.NewReader(data))
		request.Header.Set("Origin", origin)
		response, err := http.DefaultClient.Do(request)
		if err != nil {
			t.Error(err)
			return a
		}
		defer response.Body.Close()
		_ = json.NewDecoder(response.Body).Decode(&a) // a refusal leaves it empty
		return a
	}
}

func solve(p *stage.Puzzle, answer string) progress.Question {
	address := strings.Replace(p.Solution, "-solution", "", 1)
	return progress.Question{Changes: []progress.Change{{Puzzle: p.ID, Address: address, Answer: answer}}}
}

func TestSeveralStagesShareTheirProgress(t *testing.T) {
	file := filepath.Join(t.TempDir(), "parley", "puzzles.json")
	var all sync.WaitGroup
	for _, p := range stage.Puzzles() {
		ask := stageOn(t, file, "")
		all.Go(func() { ask(solve(p, p.Answer)) })
	}
	all.Wait()
	a := stageOn(t, file, "")(solve(stage.Puzzles()[0], "timer"))
	for _, p := range stage.Puzzles() {
		if got := a.Puzzles[p.ID]; !got.Solved || got.Answer != p.Answer {
			t.Errorf("%s has become %+v", p.ID, got)
		}
	}
}

func TestUnreadableProgressStays(t *testing.T) {
	file := filepath.Join(t.TempDir(), "puzzles.json")
	ask := stageOn(t, file, "")
	good := ask(solve(stage.Puzzles()[0], "")).File
	for _, bad := range []string{
		good[:50], "{}", `{"exercises": [null]}`, good + strings.Repeat(" ", progress.MaxSize),
		strings.Replace(good, `"version": 1`, `"version": 3`, 1),
		strings.ReplaceAll(good, "p-elect", "p-later"),
		strings.Replace(good, "t2n7", "c0", 1),
	} {
		if err := os.WriteFile(file, []byte(bad), 0o600); err != nil {
			t.Fatal(err)
		}
		a := ask(progress.Question{Known: good, Opened: &bad})
		if !strings.Contains(a.NotStored, file) || a.NotOpened == "" || !a.Puzzles["p-elect"].Solved {
			t.Errorf("%.300s gives %+v", bad, a)
		}
		if now, _ := os.ReadFile(file); string(now) != bad {
			t.Errorf("%.300s is overwritten", bad)
		}
	}
}

func TestAnotherPageStoresNoProgress(t *testing.T) {
	file := filepath.Join(t.TempDir(), "puzzles.json")
	a := stageOn(t, file, "null")(solve(stage.Puzzles()[0], ""))
	if _, missing := os.Stat(file); missing == nil || a.File != "" {
		t.Errorf("a request of another origin was served: %+v", a)
	}
}

func TestNoSwitchWithoutStorage(t *testing.T) {
	ask := stageOn(t, "", "")
	known := ask(solve(stage.Puzzles()[0], "")).File
	if a := ask(progress.Question{Known: known, SwitchTo: new("Olaf")}); known == "" || a.File != "" {
		t.Errorf("the page gives up %q for %+v", known, a)
	}
}
