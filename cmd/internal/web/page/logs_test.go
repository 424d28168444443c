package page

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/network"
)

func playExercise(t *testing.T, folder, file string) *Run {
	t.Helper()
	text, err := os.ReadFile("../../../../scenarios/exercises/" + folder + "/start/" + file)
	if err != nil {
		t.Fatal(err)
	}
	return play(t, file, text)
}

// asReleased takes from a run what the traces of earlier releases do not have.
func asReleased(run *Run) *Run {
	run.Events = slices.DeleteFunc(run.Events, func(e sim.Event) bool {
		return slices.Contains([]sim.EventKind{sim.EventState, sim.EventEntry, sim.EventSnapshot, sim.EventCompacted, sim.EventCampaign, sim.EventVote}, e.Kind)
	})
	for i := range run.Messages {
		run.Messages[i].Request, run.Messages[i].Failure = 0, ""
	}
	return run
}

// TestExercisesAreDrawnRight looks at the end of the exercises about commits, snapshots and votes.
func TestExercisesAreDrawnRight(t *testing.T) {
	if !browser.Installed() {
		t.Skip("NOT RUN: the pictures of the exercises need Chromium")
	}
	const allCommitted = `/entries: (\d+), committed: \1\b/.test([...document.querySelectorAll(".logs li .log-head")].find((el) => el.textContent.includes("leader")).textContent)`
	says := func(words string) string { return textOf(".machines") + `.includes("` + words + `")` }
	renew := func() *Run { return playExercise(t, "16-new-machines", "renew.yaml") }
	noVote := []string{says("cannot vote in Raft yet"), "!" + says("can reach a quorum")}
	for name, c := range map[string]struct {
		run  *Run
		want []string
	}{
		"commits":     {playExercise(t, "03-the-chair-falls-ill", "chair.yaml"), []string{allCommitted}},
		"snapshots":   {playExercise(t, "13-the-snapshot-that-never-ends", "loop.yaml"), []string{says("Snapshot of entries 1 to ")}},
		"votes":       {renew(), noVote},
		"older trace": {asReleased(renew()), append(noVote, says("has no commit indexes"), `!document.querySelector(".logs li .sure")`)},
	} {
		p := browser.Open(t, savePage(t, "", c.run), wide, 900, false)
		for _, want := range c.want {
			if !browser.Eval[bool](p, want) {
				t.Errorf("%s: this is not true: %s", name, want)
			}
		}
		p.MustBeClean()
	}
}

// TestCrashedMachineSendsNothing also checks that each request to it says why it has no answer.
func TestCrashedMachineSendsNothing(t *testing.T) {
	text := []byte(hostile + "  - {at: 1d, crash: kyiv}\n  - {at: 2d, say: more, by: moscow}\n")
	for _, older := range []bool{false, true} {
		run := play(t, "hostile.yaml", text)
		if older {
			run = asReleased(run)
		}
		down := run.Events[slices.IndexFunc(run.Events, func(e sim.Event) bool { return e.Kind == sim.EventDown })].At
		asked := 0
		for _, m := range joinEvents(run.Messages) {
			switch {
			case m.At <= down || m.end < 0:
			case m.From == "kyiv":
				t.Errorf("the crashed node sends %+v", *m.Message)
			case m.To == "kyiv" && !m.Answer:
				if asked++; !older && m.fate/fateNoAnswer != unanswered[network.PeerDown] {
					t.Errorf("the request %+v has the fate %d, want no answer, because the node is down", *m.Message, m.fate)
				}
			}
		}
		if asked == 0 {
			t.Error("nobody has asked the crashed node")
		}
	}
}

func TestEntryThatIsSentAgain(t *testing.T) {
	const text = `
scenario: again
capitals: [a, b, c]
script:
  - {at: 0h, say: first, by: a}
  - {at: 1h, isolate: a, settle: false}
  - {at: 1h, say: once, by: a}
  - {at: 2h, heal: all}
`
	var got []string
	for _, e := range filmOf(play(t, "again.yaml", []byte(text))).Entries {
		if strings.HasPrefix(e.Text, "A's") {
			got = append(got, e.Text)
		}
	}
	if len(got) != 3 || got[1] != "A's statement. This entry is a duplicate; the move is recorded only once." || !strings.HasPrefix(got[2], "A's statement, sent again: ") {
		t.Errorf("the entries of A are %q, want its first move, one that was replaced, and one that was sent again", got)
	}
}

// TestWordsStayInTheirEntries has long verbs, and the Raft terms of a new cluster and of a restored one.
func TestWordsStayInTheirEntries(t *testing.T) {
	const outside = `[...document.querySelectorAll(".logs .boxes .box > :not(.sr)")].filter((el) => {
		const [words, box] = [el, el.parentElement].map((one) => one.getBoundingClientRect());
		return words.left < box.left + 1 || words.right > box.right - 1 || words.bottom > box.bottom;
	}).map((el) => el.parentElement.textContent).join(", ")`
	for _, id := range []string{"lost-veto", "oval-office-rift"} {
		run := playLibrary(t, id)
		for _, more := range []uint64{0, 1000} {
			for i := range run.Events {
				if run.Events[i].RaftTerm > 0 {
					run.Events[i].RaftTerm += more
				}
			}
			p := browser.Open(t, savePage(t, "", run), wide, 800, false)
			if !strings.Contains(browser.Eval[string](p, textsOf(".logs .box")), " consents") {
				t.Errorf("%s: no entry says whose move it is", id)
			}
			if got := browser.Eval[string](p, outside); got != "" {
				t.Errorf("%s: these entries are wider than their boxes: %s", id, got)
			}
		}
	}
}

func TestACrashedNodeKeepsItsCommittedEntries(t *testing.T) {
	p := browser.Open(t, savePage(t, "", play(t, "s.yaml", []byte(lateConsent))), wide, 900, false)
	p.Await(`document.querySelector(".logs .down button.box") !== null`)
	if n := browser.Eval[int](p, `document.querySelectorAll(".logs .down button.box:not(.sure)").length`); n > 0 {
		t.Errorf("%d entries of the crashed node are drawn as only stored", n)
	}
}
