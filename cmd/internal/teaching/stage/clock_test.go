package stage

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/golden"
)

// failOver crashes the leader, and returns how many terms and milliseconds pass until there is another one.
func failOver(t *testing.T, seed uint64, longest, mostTerms int) (terms, ms int) {
	s, _, _ := Open("")
	defer s.Close()
	s.clock.draws.Seed(seed, seed*0x9e3779b97f4a7c15)
	for _, p := range []Press{{Do: "clock", Longest: longest}, {Do: "next"}, {Do: "next"}, {Do: "crash"}} {
		do(t, s, p)
	}
	crashed := s.clock.now
	for len(s.leaders()) == 0 && terms < mostTerms {
		for _, n := range do(t, s, Press{Do: "next"})[0].Nodes {
			terms = max(terms, int(n.Term)-2)
		}
	}
	return terms, s.clock.now - crashed
}

// TestNarrowTimeoutsSplitVotes is §5.2 of the paper. With -v it prints the table of the manual.
func TestNarrowTimeoutsSplitVotes(t *testing.T) {
	const mostTerms = 40
	seeds, medians := depth.Cases(200), map[int]int{}
	for _, longest := range []int{300, 200, 175, 160, 155} {
		var terms, times []int
		for seed := range seeds {
			n, ms := failOver(t, uint64(seed), longest, mostTerms)
			terms, times = append(terms, n), append(times, ms)
		}
		slices.Sort(terms)
		slices.Sort(times)
		atOnce, _ := slices.BinarySearch(terms, 2)
		ended, _ := slices.BinarySearch(terms, mostTerms)
		medians[longest] = terms[seeds/2]
		t.Logf("150-%d ms: %d of %d won in the first term, %d before term %d; median %d terms and %d ms; most %d terms",
			longest, atOnce, seeds, ended, mostTerms, terms[seeds/2], times[seeds/2], terms[seeds-1])
	}
	if medians[300] != 1 || medians[155] < 3 {
		t.Errorf("the median numbers of terms are %v", medians)
	}
	if terms, _ := failOver(t, 0, shortestTimeout, mostTerms); terms < mostTerms { // no seed matters here
		t.Errorf("equal timeouts elect a leader after %d terms", terms)
	}
}

// randomPressInTime mostly lets time run, and now and then chooses another range.
func randomPressInTime(r *rand.Rand, s *Stage) Press {
	switch {
	case !s.isTimed() && r.IntN(3) == 0, r.IntN(50) == 0:
		return Press{Do: "clock", Longest: []int{300, 300, 175, 155, 150, 0}[r.IntN(6)]}
	case r.IntN(3) == 0:
		return randomPress(r, s)
	}
	return Press{Do: "next"}
}

// TestTimedAddresses pins the durations, the generator and the order of the draws, on which links depend.
// Do not update its file: a difference means that links on slides now show other steps.
func TestTimedAddresses(t *testing.T) {
	var got strings.Builder
	for _, address := range []string{
		"timeouts.0.n150", "timeouts.0.n70w300n60", "free.0.w300n2c0n60s0n30", "free.0.w175n4i0y0n80r0n40",
		"free.0.w150c0n50w0n20", "free3.0.w300y1n3lc0n40", "free7.0.w155c0n200", "ex14.0.w300c0n80",
	} {
		_, frames := stepsOf(t, address)
		fmt.Fprintln(&got, address, digestOf(withBarrierAsRead(withoutWording(withoutMessages(frames)))))
	}
	golden.Check(t, "testdata/timed-addresses.txt", got.String())
}

// withBarrierAsRead gives entry 11 of ex14 the label that it has in the pinned digest.
func withBarrierAsRead(frames []Frame) []Frame {
	for _, f := range frames {
		for _, n := range f.Nodes {
			if i := slices.IndexFunc(n.Entries, func(e Entry) bool { return e.What == "barrier" }); i >= 0 {
				n.Entries[i].What, n.Entries[i].By = "read", "Paris"
			}
		}
	}
	return frames
}

// TestAdviceOfTheTimedScene checks the scene's last remark, and does what it says.
func TestAdviceOfTheTimedScene(t *testing.T) {
	s, _ := open(t, timedScene)
	frames := do(t, s, Press{Do: "run"})
	said := textOf(frames)
	if !frames[len(frames)-1].SceneEnds || strings.Count(said, "votes for itself:") != 8 || len(s.leaders()) > 0 {
		t.Fatalf("want four candidates in each of two terms:\n%s", said)
	}
	do(t, s, Press{Do: "clock", Longest: longestTimeout})
	if said := textOf(do(t, s, Press{Do: "run"})); !strings.Contains(said, "is elected leader of term 5") {
		t.Errorf("the wide range elects no leader at once:\n%s", said)
	}
}

// wrongTick compares the steps of Next with the clock before them.
func wrongTick(last Frame, frames []Frame) string {
	if len(frames) == 0 {
		return "time stands still"
	}
	was, now := last.Clock, frames[len(frames)-1].Clock
	if now.Now != was.Next || now.Now < was.Now || last.Timer != timerOf(frames) {
		return fmt.Sprintf("%+v and the timer of %q were announced, and the time is %d", was, last.Timer, now.Now)
	}
	for c, n := range frames[len(frames)-1].Nodes {
		isMember := slices.Contains(frames[len(frames)-1].Members.Nodes[c].Counts, c)
		end, hasTimer := now.Ends[c], n.Role == "follower" && isMember || n.Role == "candidate"
		isNew := end != was.Ends[c] && end > 0
		switch {
		case hasTimer != (end > 0), hasTimer && end < now.Now, n.Name == last.Timer && was.Ends[c] != now.Now,
			isNew && (end < now.Now+shortestTimeout || end > now.Now+now.Longest),
			isNew && !strings.Contains(textOf(frames), n.Name) && !strings.Contains(textOf(frames), "committed"):
			return fmt.Sprintf("%s's timer: %+v, then %+v", n.Name, was, now)
		}
	}
	return ""
}

// TestTimeRunsToTheLastClick keeps a leader for as long as an address can be, with and without its majority.
func TestTimeRunsToTheLastClick(t *testing.T) {
	for _, clicks := range []string{"w150n4999", "w300c1c2c3c4n4995"} {
		if s, _ := stepsOf(t, "free.0."+clicks); !slices.Equal(s.leaders(), []int{london}) || s.shown[london].term != 2 {
			t.Errorf("after %s, London no longer leads", clicks)
		}
	}
}

func TestPuzzlesHaveNoClock(t *testing.T) {
	for _, p := range Puzzles() {
		if _, err := p.Judge(p.ID + ".0.w300"); err == nil || !strings.Contains(err.Error(), "not allowed") {
			t.Errorf("%s: got %v", p.ID, err)
		}
	}
}
