package stage

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/observe/raftsteps"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// trial plays a stage, and checks each click against the referee and the claims.
type trial struct {
	*Stage
	t       *testing.T
	referee *referee
	history *history
	sent    map[int]any
	used    map[string]bool
	past    []Frame
}

// newTrial opens free play. With all rules, the stage checks figure 3 all the same, so that a false alarm shows.
func newTrial(t *testing.T, size int, off Rule, used map[string]bool) *trial {
	five.nodes = five.nodes[:size] // the claims ask it which nodes there are
	t.Cleanup(func() { five.nodes = five.nodes[:capitals] })
	scene := fmt.Sprint(noScene, size)
	if off != "" {
		scene += without + string(off)
	}
	s, first := open(t, scene)
	if off == "" {
		s.switchOff("")
	}
	x := &trial{s, t, newReferee(), &history{leaders: map[int]int{}}, map[int]any{}, used, []Frame{first}}
	now := truthOf(s)
	x.referee.check(now[:size], now[:size])
	x.history.check(now, now)
	return x
}

func (x *trial) last() *Frame { return &x.past[len(x.past)-1] }

func (x *trial) fail(format string, args ...any) {
	x.t.Helper()
	x.t.Fatalf("%s: %s\nThe last steps:\n%s", addressOf(x.Stage, 0), fmt.Sprintf(format, args...), textOf(x.past[max(len(x.past)-8, 0):]))
}

func (x *trial) press(p Press) {
	x.t.Helper()
	for _, m := range x.underWay() {
		x.sent[m.id] = m.body
	}
	before := truthOf(x.Stage)
	frames := do(x.t, x.Stage, p)
	now := truthOf(x.Stage)
	x.past = append(x.past, frames...)
	x.history.check(before, now)
	broken := x.referee.check(before[:len(x.nodes)], now[:len(x.nodes)])
	if broken != x.last().Violates || x.hasEnded() != (broken != "") || x.off == "" && broken != "" {
		x.fail("the referee finds %q, and the stage %q", broken, x.last().Violates)
	}
	if len(frames) == 0 && p.Do == "next" && !x.isIdle() {
		x.fail("Next has made no step, although the nodes have work left")
	}
	if wrong := differs(x.last(), now); wrong != "" {
		x.fail("the picture of %s is not that of its node", wrong)
	}
	x.checkForgottenVotes()
	if x.hasEnded() {
		x.checkViolation(now)
	}
	for _, f := range frames {
		m := &moment{before: before, now: now, frame: &f, history: x.history, sent: x.sent}
		if x.off != "" {
			m.referee = x.referee
		}
		if wrong := falseIn(m, x.used); wrong != "" {
			x.fail("this is false, or no claim knows it: %q", wrong)
		}
		if f.Waived {
			x.referee.hasLapsed[m.subject] = true
		}
		saysSo := strings.Contains(f.Rest, "it would have") || strings.Contains(f.Rest, "loses its vote")
		if f.Without != x.off || f.Waived != saysSo {
			x.fail("the step %q lacks the rule %q; waived: %v", f.Head, f.Without, f.Waived)
		}
	}
}

func (x *trial) play(written string) {
	x.t.Helper()
	clicks, err := parseClicks(written, len(x.nodes))
	must(err)
	for _, p := range clicks {
		if x.hasEnded() || !x.offers(p) {
			x.fail("the click %s is not possible", p.code())
		}
		x.press(p)
	}
}

// stormyPress has more elections, moves and crashes than randomPress. It never runs on, so the referee sees each click.
func stormyPress(r *rand.Rand, s *Stage) Press {
	if r.IntN(5) == 0 {
		some := []string{"timeout", "timeout", "amend", "amend", "crash", "restart", "restart", "isolate", "reconnect", "reconnect"}
		return Press{Do: some[r.IntN(len(some))], Capital: r.IntN(len(s.nodes))}
	}
	if p := randomPress(r, s); p.Do != "run" {
		return p
	}
	return Press{Do: "next"}
}

// rivalPresses makes rival candidates, and crashes the nodes that have something to lose, which stormyPress rarely does.
func rivalPresses(r *rand.Rand, s *Stage) (presses []Press) {
	switch n := r.IntN(20); {
	case n < 2:
		return []Press{{Do: "timeout", Capital: r.IntN(len(s.nodes))}, {Do: "timeout", Capital: r.IntN(len(s.nodes))}}
	case n < 12 && s.off == voteStorage || n < 4:
		for c, node := range s.shown {
			isExposed := node.vote != raftsteps.Nobody && node.vote != c
			if s.off == entryStorage {
				isExposed = node.commit < node.last()
			}
			if isExposed && s.runs(c) {
				presses = append(presses, Press{Do: "crash", Capital: c}, Press{Do: "restart", Capital: c})
			}
		}
		return append(presses, Press{Do: "next"})
	}
	return []Press{stormyPress(r, s)}
}

// TestRandomPressesWithoutARule is the invariant: play ends at the first violation of figure 3 and names it, every
// sentence up to there is true, and the link gives the same steps again. With all rules, there is no violation.
// The nodes that a violation names, and its first offending index, are drawn and marked.
func TestRandomPressesWithoutARule(t *testing.T) {
	seeds := depth.Seeds[uint64](200)
	if testing.Short() {
		seeds = seeds[7:10] // both kinds of clicks, and the clock
	}
	used := map[string]bool{}
	for _, off := range []Rule{"", restriction, consistency, entryStorage, voteStorage} {
		for _, size := range []int{3, 5} {
			ends := map[string]int{}
			for _, seed := range seeds {
				t.Run(fmt.Sprintf("%d nodes without %q seed %d", size, off, seed), func(t *testing.T) {
					x, r := newTrial(t, size, off, used), rand.New(rand.NewPCG(seed, 0))
					if seed%10 == 9 {
						x.press(Press{Do: "clock", Longest: 300})
					}
					for len(x.clicks) < 150 && !x.hasEnded() {
						presses := []Press{stormyPress(r, x.Stage)}
						if seed%2 == 0 && (off == voteStorage || off == entryStorage) {
							presses = rivalPresses(r, x.Stage)
						}
						for _, p := range presses {
							if !x.hasEnded() {
								x.press(p)
							}
						}
					}
					ends[x.last().Violates]++
					if _, again := stepsOf(t, addressOf(x.Stage, 0)); digestOf(again) != digestOf(x.past) {
						x.fail("the link gives other steps")
					}
				})
			}
			t.Logf("%d nodes without %q: %v", size, off, ends)
			if depth.IsFull() && off != "" && len(ends) < 2 {
				t.Errorf("%d nodes without %q must have runs with and without a violation: %v", size, off, ends)
			}
		}
	}
	wantAllSaid(t, ruleClaims, used)
}

func TestEachRuleIsNeeded(t *testing.T) {
	for _, c := range []struct {
		size           int
		off            Rule
		clicks, breaks string
	}{
		{3, restriction, "i2v0n3h12t2n3", "Leader Completeness"},
		{3, restriction, "v0d1m3m2i0t2n3", "Leader Completeness"}, // no node knows of the commit
		{3, consistency, "i0v0t1n7t2n3r0n", "Log Matching"},
		{5, consistency, "i0v0t1n18t2n6k32i2t1n17h12n5h02d32", "State Machine Safety"}, // no other log still has the late entry
		{3, entryStorage, "i2v0n3c1s1h12t2n3", "Leader Completeness"},
		{3, consistency, "i0v0t1n8v1n4v2n5t2n7t1n7t2n7r0n4", "Log Matching"}, // many entries follow the differing one
		{3, entryStorage, "v0n2c0c1c2s0s1s2n6", "Leader Completeness"},       // no log still has the entry
		{3, voteStorage, "t1t2d1d5c0s0d3d8", "Election Safety"},
		{5, entryStorage, "v0d1d5c1d2d6", ""}, // only two logs have the committed entry
	} {
		t.Run(fmt.Sprint(c.off, " ", c.clicks), func(t *testing.T) {
			x := newTrial(t, c.size, c.off, map[string]bool{})
			x.play(c.clicks)
			last := x.last()
			if last.Violates != c.breaks {
				x.fail("want a violation of %q", c.breaks)
			}
			if c.breaks == "" {
				return
			}
			more, note, _ := x.Press(Press{Do: "next"})
			if more != nil || last.End != last.Head+last.Rest || !strings.HasPrefix(note, last.End) || last.Timer != "" {
				x.fail("play goes on, with the end %q and the note %q", last.End, note)
			}
			if _, longer := stepsOf(t, addressOf(x.Stage, 0)+"n9"); digestOf(longer) != digestOf(x.past) {
				x.fail("a link plays past the violation")
			}
		})
	}
}

func TestAMissingRuleExcludesSnapshotsAndMembers(t *testing.T) {
	var house House
	defer house.Close()
	for _, off := range switches {
		scene := "free3" + without + string(off.ID)
		s, first := open(t, scene)
		if !strings.Contains(first.Rest, off.About) || first.Members != nil || first.Snapshots != nil {
			t.Errorf("%s begins with %s", scene, jsonOf(first))
		}
		for _, p := range []Press{{Do: "snapshot"}, {Do: "remove", Other: 1}} {
			if frames, note, _ := s.Press(p); frames != nil || !strings.Contains(note, "while a rule is switched off") {
				t.Errorf("%s in %s gives the note %q", p.Do, scene, note)
			}
			if _, err := house.Ask(opening(scene + ".0." + p.code())); !strings.Contains(fmt.Sprint(err), "while a rule is switched off") {
				t.Errorf("a link to %s with %s gives %v", scene, p.Do, err)
			}
		}
	}
	for _, scene := range []string{"free3-without-termcheck", "free3-without-", "election-without-vote", "p-elect-without-vote", "-without-vote"} {
		if _, err := house.Ask(opening(scene)); !strings.Contains(fmt.Sprint(err), "unknown scene") {
			t.Errorf("%s gives %v", scene, err)
		}
	}
}

func TestAPuzzleEndsWithItsClicksUnderAllRules(t *testing.T) {
	for link, want := range map[string]string{
		solving(PuzzleNamed("p-forget")):   "London does not vote for Kyiv",
		solving(PuzzleNamed("p-behind")):   "Paris does not vote for Kyiv",
		solving(PuzzleNamed("p-mismatch")): "London refuses Kyiv's entry 5",
		solving(PuzzleNamed("p-unsaved")):  "Paris does not vote for Kyiv",

		"p-unsaved.0.t1n20i2v1n3c0s0h02t2n3": "London does not vote for Kyiv", // an earlier step has only other words
	} {
		id, clicks, _ := strings.Cut(link, ".0.")
		full, frames := stepsOf(t, "free3.0."+clicks)
		step := frames[slices.IndexFunc(frames, func(f Frame) bool { return f.Head == want })]
		got := verdictOn(t, id, clicks).WithAllRules
		if !strings.Contains(got, "“"+step.Head+step.Rest+"”") || !strings.HasSuffix(got, "no property is violated.") {
			t.Errorf("%s ends with %q, want the step %q", id, got, want)
		}
		for c, n := range full.shown {
			if says := fmt.Sprintf("%s leads term %d", full.names[c], n.term); strings.Contains(got, says) != slices.Contains(full.leaders(), c) {
				t.Errorf("%s ends with %q, and the leaders are %v", id, got, full.leaders())
			}
		}
	}
}

// TestPuzzlesWithoutARuleCanAlwaysBeSolved leaves each puzzle to random clicks. If they end play, they must have solved it.
// Otherwise, the student repairs all faults and solves it with elections alone.
func TestPuzzlesWithoutARuleCanAlwaysBeSolved(t *testing.T) {
	rescues := map[string]string{"p-behind": "i2t1n30h12t2t2n9", "p-mismatch": "t1n3i1t2n30t0n3r1n9", "p-unsaved": "i2t1n5c0s0h02t2t2n9"}
	for id, rescue := range rescues {
		for _, seed := range depth.Seeds[uint64](50) {
			t.Run(fmt.Sprint(id, " seed ", seed), func(t *testing.T) {
				s, _ := open(t, id)
				r := rand.New(rand.NewPCG(seed, 3))
				for range 100 {
					do(t, s, stormyPress(r, s))
				}
				for len(s.held) > 0 && !s.hasEnded() {
					do(t, s, Press{Do: "drop", Message: s.held[0].id})
				}
				clicks, err := parseClicks("r0r1r2s0s1s2n90t0n90"+rescue, len(s.nodes))
				must(err)
				for _, p := range clicks {
					do(t, s, p)
				}
				if v := s.verdict; !v.Solved || v.End == "" || !strings.HasSuffix(v.WithAllRules, "no property is violated.") {
					t.Errorf("%s ends with %+v", addressOf(s, 0), v)
				}
			})
		}
	}
}
