//go:build unix

package cluster

import (
	"bufio"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

// drawnCourse is what the timeline of a live page draws.
type drawnCourse struct {
	Spans []struct {
		Kind     string
		From, To int64
		Lanes    []int
		ToOrder  int
	}
	Marks []struct {
		Kind, Plan, Verb  string
		At                int64
		Lane, Order, Wait int
	}
}

// readCourse returns the present timeline of a live page. Each rebuild of the page has the next number.
func readCourse(t *testing.T, address string) (course drawnCourse) {
	t.Helper()
	for film := 1; film < 200; film++ {
		answer, err := http.Get(fmt.Sprintf("%sevents?once&film=%d", address, film))
		if err != nil {
			t.Fatal(err)
		}
		var parts []struct{ Course drawnCourse }
		lines := bufio.NewScanner(answer.Body)
		lines.Buffer(nil, 1<<24)
		for lines.Scan() && err == nil {
			if data, isData := strings.CutPrefix(lines.Text(), "data: ["); isData {
				err = json.Unmarshal([]byte("["+data), &parts)
			}
		}
		_ = answer.Body.Close()
		if err != nil {
			t.Fatal(err)
		}
		if len(parts) > 0 {
			return parts[len(parts)-1].Course
		}
	}
	return course
}

// wantMovesShownOnce checks the page and a saved session after a script about the plan truce, whose faults are all
// repaired, and whose last move is its only statement. It returns the saved steps.
func (m scriptedCluster) wantMovesShownOnce(t *testing.T, results scriptResults) (saved []string) {
	t.Helper()
	want := results.Moves.Recorded + results.Moves.Refused + results.Moves.Unknown
	view := harness.StartParley(t, "view", "--data", m.Folder, "--as", "north", "--no-open")
	var course drawnCourse
	harness.WaitUntil(t, "the page has the last move", func() bool {
		course = readCourse(t, view.Address())
		for _, mark := range course.Marks {
			if mark.Verb == "say" {
				return true
			}
		}
		return false
	})
	drawn := 0
	for _, mark := range course.Marks {
		isSecondMark := mark.Kind == "arrival"
		if !isSecondMark && (mark.Plan == "truce" || mark.Verb == "say") {
			drawn++
		}
		for _, s := range course.Spans {
			isOutage := (s.Kind == "crash" || s.Kind == "isolate") && slices.Contains(s.Lanes, mark.Lane)
			isBeforeRepair := mark.At < s.To || mark.At == s.To && mark.Order < s.ToOrder
			if isOutage && mark.Kind != "waiting" && s.From < mark.At && isBeforeRepair {
				t.Errorf("the page commits %+v inside the fault %+v", mark, s)
			}
		}
	}
	if drawn != want {
		t.Errorf("the page has %d moves, want %d: %+v", drawn, want, course.Marks)
	}

	file := m.w.Path("kept.yaml")
	m.Want(0, "record --keep "+file)
	text, err := os.ReadFile(file)
	m.w.Check(err)
	for line := range strings.Lines(string(text)) {
		if strings.Contains(line, ": truce, by: ") || strings.Contains(line, " say: ") {
			saved = append(saved, strings.TrimSpace(line))
		}
	}
	if len(saved) != want {
		t.Errorf("the saved session has %d moves, want %d:\n%s", len(saved), want, text)
	}
	return saved
}

func TestQueuedMovesOfAScriptAreShownOnce(t *testing.T) {
	t.Parallel()
	m := upForScripts(t, "--rule", "unanimous", "--window", "9d")
	results := scriptResultsOf(t, m.run(`procedure: {rule: unanimous, window: 9d}
script:
  - {at: 0h, propose: truce, terms: {zone: 5 km}, by: north}
  - {at: 1d, isolate: isle, for: 1d}
  - {at: 1d6h, consent: truce, by: isle}
  - {at: 3d, crash: [north, isle], for: 1d}
  - {at: 3d6h, consent: truce, by: south}
  - {at: 5d, say: enough, by: north}`, "--json"))
	saved := m.wantMovesShownOnce(t, results)
	if len(saved) != 4 || !strings.Contains(saved[1], "at: 1d6h") || !strings.Contains(saved[2], "at: 3d6h") {
		t.Errorf("want the consents at the times when they were due: %q", saved)
	}
	replay := harness.RunInProcess(t, "run", m.w.Path("kept.yaml"), "--json")
	if got := scriptResultsOf(t, replay).Moves; got != results.Moves {
		t.Errorf("the replay has the moves %+v, want %+v", got, results.Moves)
	}
}
