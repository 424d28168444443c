//go:build !short

package page

import (
	"encoding/json"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/sim/network"
)

// rolesAt returns the role and the Raft term of each machine at a Raft time, as the page finds them.
func rolesAt(f *filmRun, t float64) (roles, raftTerms []float64) {
	roles, raftTerms = make([]float64, len(f.Capitals)), make([]float64, len(f.Capitals))
	for _, x := range f.Roles {
		if x[0] <= t {
			roles[int(x[1])], raftTerms[int(x[1])] = x[2], x[3]
		}
	}
	return roles, raftTerms
}

// TestStepsShowTheirOwnState follows the faults of exercise 14, of which many share an instant.
func TestStepsShowTheirOwnState(t *testing.T) {
	for _, run := range []*Run{playExercise(t, "14-an-old-entry", "term.yaml"), asReleased(playExercise(t, "18-who-can-win", "logs.yaml"))} {
		f := filmOf(run)
		down := make([]bool, len(f.Capitals))
		for _, s := range f.Steps {
			for _, c := range s.Who {
				if s.Verb == "crash" || s.Verb == "restart" {
					down[c] = s.Verb == "crash"
				}
			}
			roles, _ := rolesAt(&f, s.T)
			running := 0
			for c, role := range roles {
				if (role == 0) != down[c] {
					t.Errorf("%s: at the step %q, the node of %s has the role %v", f.ID, s.Text, f.Capitals[c].ID, role)
				}
				if !down[c] {
					running++
				}
			}
			after := slices.IndexFunc(append(f.Reach, filmReach{T: s.T + 1}), func(r filmReach) bool { return r.T > s.T })
			if running < 3 && len(f.Reach[after-1].Majority) > 0 {
				t.Errorf("%s: at the step %q, %d of five nodes run, and reach a majority", f.ID, s.Text, running)
			}
		}
	}
}

// TestDetails checks that the small steps are in order, and show the roles and terms of which they speak.
func TestDetails(t *testing.T) {
	f := filmOf(playExercise(t, "14-an-old-entry", "term.yaml"))
	claims := map[string]struct {
		role float64
		lag  float64 // by how much the machine's term is behind the one that the step names
	}{
		`^(\w+) requests pre-votes.* in term (\d+)`:                {asksOnly, 1},
		`^(\w+) starts term (\d+) .* pre-votes from a majority\.$`: {roleCode("Candidate"), 0},
		`^(\w+) votes for`: {roleCode("Follower"), 0},
		`^(\w+)'s commit index rises .* own term \((\d+)\)`:          {roleCode("Leader"), 0},
		`learns? that .* the leader, (\w+), `:                        {roleCode("Leader"), 0},
		`cannot commit it yet.* and (\w+) is leader in term (\d+)\.`: {roleCode("Leader"), 0},
		`^(\w+) backtracks`: {roleCode("Leader"), 0},
	}
	for pattern, want := range claims {
		seen := false
		for i, d := range f.Details.List {
			if i > 0 && d.T < f.Details.List[i-1].T {
				t.Errorf("the step %q is earlier than the one before it", d.Text)
			}
			m := regexp.MustCompile(pattern).FindStringSubmatch(d.Text)
			if m == nil {
				continue
			}
			seen = true
			c := slices.IndexFunc(f.Capitals, func(c filmCapital) bool { return c.Name == m[1] })
			roles, raftTerms := rolesAt(&f, d.T)
			if roles[c] != want.role || len(m) > 2 && fmt.Sprint(raftTerms[c]+want.lag) != m[2] {
				t.Errorf("at the step %q, the nodes have the roles %v and the Raft terms %v", d.Text, roles, raftTerms)
			}
		}
		if !seen {
			t.Errorf("no step is like %s", pattern)
		}
	}
	if got, want := f.Ending.Trouble.Headline, "Paris's consent never reached the record."; got != want {
		t.Errorf("the headline is %q, want %q", got, want)
	}
	if last, _ := json.Marshal(f.Plans[len(f.Plans)-1]); strings.Contains(string(last), "did not vote") || strings.Contains(string(last), "no vote recorded") {
		t.Errorf("Paris has consented, but the page ends with %s", last)
	}
}

func TestSuccessNamesWhatWasStored(t *testing.T) {
	all, answers := joinEvents(playExercise(t, "19-the-old-leaders-tail", "tail.yaml").Messages), 0
	for _, m := range all {
		if m.Kind != network.Append || !m.Answer || !m.OK {
			continue
		}
		answers++
		request := all[slices.IndexFunc(all, func(r *message) bool {
			return !r.Answer && r.Kind == m.Kind && r.From == m.To && r.To == m.From && r.Number == m.Request
		})]
		if m.index != request.Index {
			t.Errorf("entries up to %d were stored, but the answer names the index %d", request.Index, m.index)
		}
	}
	if answers == 0 {
		t.Error("the run has no answer to entries")
	}
}

// walk ticks the switch, and returns the sentence of each step, with a mark if it draws a message.
const walk = `(() => {
	document.querySelector(".stepper input").click();
	const slider = document.querySelector(".play input"), all = [];
	for (let i = 0; i <= slider.max; i++) {
		document.querySelector(".stepper [aria-label^=Next]").click();
		all.push(document.querySelector(".machine-event").textContent + (document.querySelector(".message line") ? " →" : ""));
	}
	return all;
})()`

func TestElectionStepByStep(t *testing.T) {
	p := browser.Open(t, savePage(t, "", playExercise(t, "14-an-old-entry", "term.yaml")), wide, 900, false)
	steps := browser.Eval[[]string](p, walk)
	for _, want := range []string{
		"Repair: Moscow's node restarts.",
		"Moscow requests pre-votes",
		"London would vote for Moscow: Moscow's last entry (term 3) is newer than its own (term 2). →",
		"Moscow starts term 5 as a candidate",
		"London votes for Moscow: Moscow's last entry (term 3) is newer than its own (term 2). →",
		"Raft: Moscow's node is leader, term 5, after ",
		"Moscow's commit index rises to 7: after ",
	} {
		i := slices.IndexFunc(steps, func(s string) bool { return strings.HasPrefix(s, want) })
		if i < 0 {
			t.Fatalf("no step says %q; the steps after the last one that was found are:\n%s", want, strings.Join(steps, "\n"))
		}
		steps = steps[i:]
	}
	p.MustBeClean()
}

// TestViewsAreLegible looks at the shared views in the page of a run. The workbench and the class
// have tests of the same name.
func TestViewsAreLegible(t *testing.T) {
	for _, run := range []*Run{playExercise(t, "05-the-minority-that-kept-talking", "sides.yaml"), playExercise(t, "02-quorum-arithmetic", "quorum.yaml"),
		playExercise(t, "13-the-snapshot-that-never-ends", "loop.yaml"), playBargained(t)} {
		address := savePage(t, "", run)
		for _, width := range []int64{1440, 390} {
			p := browser.Open(t, address, width, 900, false)
			unfoldLanes(p)
			browser.Eval[int](p, `(document.querySelectorAll("details").forEach((d) => (d.open = true)), document.querySelector(".stepper input").click(), 0)`)
			p.MustBeLegible(run.Scenario.ID+" at its end", ".run-view")
			press(p, "Home")
			for step := range 6 {
				press(p, "ArrowRight")
				p.MustBeLegible(fmt.Sprint(run.Scenario.ID, " at step ", step+2), ".wires, .logs, .play")
			}
			p.MustBeClean()
		}
	}
}

// TestLateCommitIsTold checks that an entry which waited in two logs does not read as recorded at once.
func TestLateCommitIsTold(t *testing.T) {
	text, err := os.ReadFile("../../../../scenarios/exercises/19-the-old-leaders-tail/solution/tail.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var late []string
	for _, s := range filmOf(play(t, "tail.yaml", text)).Steps {
		if strings.Contains(s.Text, "not committed until") {
			late = append(late, s.Text)
		}
	}
	if len(late) != 1 || !strings.HasPrefix(late[0], "Paris consents") || !strings.Contains(late[0], "2025-03-05") {
		t.Errorf("these moves were committed late: %q, want the consent of Paris, on day 3", late)
	}
}
