package lesson

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// checksOf returns the checks of an exercise that need code, by their ids in lesson.yaml.
func checksOf(number int) map[string]check {
	most := quorumStep{model.FaultCrash, 1 * terms.Day, 2 * terms.Day, "We are still here", true, "no-quorum", 2, "too-few"}
	oneMore := quorumStep{model.FaultCrash, 3 * terms.Day, 4 * terms.Day, "Is anybody there", false, "still-recorded", 1, "too-many"}
	back := quorumStep{model.FaultRestart, 5 * terms.Day, 5 * terms.Day, "Is anybody there", true, "still-waiting", 1, "too-much-back"}
	return map[int]map[string]check{
		2:  {"most": {judge: most.judge}, "one-more": {judge: oneMore.judge}, "back": {judge: back.judge}},
		3:  {"unheard": {judge: consentWaits}},
		5:  {"in-time": {judge: majoritySide}},
		6:  {"tower": {judge: towerAdopted}, "fee": {judge: feeVetoed}},
		8:  {"votes": {judge: votesByTreaty}, "all": {judge: allVotesByTreaty}},
		9:  {"best": {excused: solvesFirstTask}},
		12: {"answers": {judge: programAnswers, slow: true}, "adopted": {judge: programSucceeds("not-adopted")}, "others": {judge: programSucceeds("not-adopted-others"), few: true}},
		13: {"rest": catchesUp("loops"), "longer": catchesUp("longer-loops")},
		14: {"recorded": {judge: moveRecorded}, "few": {judge: notAllGetEntries}},
		15: {"alone": {remark: leftoverPolicy}, "joins": {remark: leftoverPolicy}},
		16: {"adopted": {judge: truceWithNewMachines}, "fails": {judge: oneMoreFailure, variants: withOneMoreFailure}},
		18: {"london": {judge: allStartTogether}},
	}[number]
}

// Exercise 2: quorum arithmetic. Three steps of the script take machines down and bring one back.
// Six machines vote. So two of them can be down while the others are still a majority.

// quorumStep is a step that the script must have. It also says whether a statement of Kyiv must be
// recorded after this step, or must still wait.
type quorumStep struct {
	kind        model.FaultKind
	at, checkAt terms.Duration // when the step happens, and when Kyiv's words are checked
	words       string         // the statement of Kyiv that is checked
	recorded    bool           // whether the words must be recorded at checkAt; if not, they must still wait
	otherwise   string         // the id of the feedback which says that the opposite happened
	voters      int            // how many voting machines the step must stop or start
	otherVoters string         // the id of the feedback which says that this number is wrong
}

// judge checks which nodes stop or start at x.at. It also checks Kyiv's statement at the time
// x.checkAt: if x.recorded is true, the statement must be recorded, and otherwise it must still
// wait.
func (x quorumStep) judge(s *submission, r *run) *mistake {
	before, after := r.brokenAt(x.at-1), r.brokenAt(x.at)
	if x.kind == model.FaultRestart {
		before, after = after, before
	}
	capitals := s.capitalsThat(func(id string) bool { return after.isDown(id) && !before.isDown(id) })
	voters := slices.DeleteFunc(slices.Clone(capitals), func(id string) bool { return !s.mine.Charter.Capital(id).VotesInRaft() })
	observer, why, last, recorded := "", "", 0, false
	if len(voters) < len(capitals) {
		observer = "Ankara is an observer: its node does not vote, so it does not count towards the quorum."
	}
	for i := range r.Timeline {
		it := &r.Timeline[i]
		if it.Move == nil || it.Move.Text != x.words {
			continue
		}
		if last = i; it.Kind == sim.ItemMove {
			recorded = it.At <= r.Scenario.Start.Add(x.checkAt)
			break
		}
		why = it.Text
	}
	var id string
	switch {
	case x.kind == model.FaultCrash && x.recorded && slices.Contains(capitals, "kyiv"):
		id = "kyiv-down"
	case recorded != x.recorded:
		id = x.otherwise
	case len(voters) != x.voters:
		id = x.otherVoters
	default:
		return nil
	}
	return s.mistake(id, r.moment(last), "day", day(r.Report, r.Scenario.Start.Add(x.checkAt)), "what", s.names(capitals...), "n", len(voters), "down", len(voters),
		"up", 6-len(voters), "why", why, "observer", observer)
}

// Exercise 3: the chair falls ill, that is, the machine of the Raft leader crashes. Kyiv receives
// no answer if its message is lost, and also if only the answer is lost. So Kyiv cannot know which
// of these happened.

// consentWaits checks that Kyiv's consent was recorded late or never. Late means that Kyiv had to
// wait for an answer, and that the first three days had passed.
func consentWaits(s *submission, r *run) *mistake {
	recorded := r.findMove(terms.VerbConsent, "kyiv", "truce", false)
	switch {
	case recorded >= 0 && r.findWait("kyiv") < 0:
		return s.mistake("a-way-out", r.moment(recorded))
	case recorded >= 0 && r.Timeline[recorded].At < r.Scenario.Start.Add(3*terms.Day):
		return s.mistake("recorded-already", r.moment(recorded))
	}
	return nil
}

// Exercise 5: the minority that kept talking. The student moves one capital to the
// other side of the partition.

// majoritySide checks that Washington is on the side of the majority, so that its consent need not
// wait. For this, the student may move only one capital, and not Kyiv.
func majoritySide(s *submission, r *run) *mistake {
	links := r.brokenAt(2 * terms.Day)
	sideOf := func(id string) []string {
		return s.capitalsThat(func(other string) bool { return !links.isCut(id, other) })
	}
	bridges := s.capitalsThat(func(id string) bool {
		reached := sideOf(id)
		return slices.ContainsFunc(reached, func(a string) bool {
			return slices.ContainsFunc(reached, func(b string) bool { return links.isCut(a, b) })
		})
	})
	if len(bridges) > 0 {
		return s.mistake("no-group", nil, "who", s.names(bridges...))
	}
	side := sideOf("washington")
	if item := r.findWait("washington"); item >= 0 || !r.isAdopted("truce") {
		if item < 0 {
			item = r.decisionOf("truce")
		}
		return s.mistake("minority", r.moment(item), "why", r.Timeline[max(0, item)].Text, "side", s.names(side...), "n", len(side))
	}
	// Sides have no names. So either these capitals have moved or all others have, with Washington: the fewer count.
	differs := func(id string) bool { return slices.Contains(side, id) != (id == "washington" || id == "paris") }
	moved := s.capitalsThat(differs)
	if others := s.capitalsThat(func(id string) bool { return !differs(id) }); len(others) < len(moved) {
		moved = others
	}
	switch {
	case len(moved) != 1:
		return s.mistake("moved-more", nil, "n", len(moved))
	case moved[0] == "kyiv":
		return s.mistake("kyiv-moved", nil)
	}
	return nil
}

// Exercise 14: an old entry. A majority has stored an entry of an earlier Raft term. This entry can
// still be lost until a majority has also stored an entry of the present term (figure 8 of the Raft
// paper).

// moveRecorded checks that the consent of Paris was recorded before day 5.
func moveRecorded(s *submission, r *run) *mistake {
	day5 := r.Scenario.Start.Add(4 * terms.Day)
	if slices.ContainsFunc(r.Waits, func(w sim.Wait) bool { return w.Capital == "paris" && w.Ended && w.Until < day5 }) {
		return nil
	}
	next, leader := slices.IndexFunc(r.Timeline, func(it sim.Item) bool { return it.Kind == sim.ItemElection && it.At >= day5 }), "nobody"
	if next >= 0 {
		leader = s.names(r.Timeline[next].Capital)
	}
	return s.mistake("not-recorded", r.moment(next), "leader", leader, "outcome", r.plan("truce").Outcome)
}

// notAllGetEntries checks that on day 4, at least one running node does not get the entries of
// Paris. In the original file, London and Kyiv do not get them. In the right solution, one of the
// two gets them, but not both.
func notAllGetEntries(s *submission, r *run) *mistake {
	elected := r.electionFrom(3 * terms.Day)
	first, last := r.brokenBy(r.Timeline[:elected]), r.brokenAt(3*terms.Day)
	isKeptOut := func(b damage, id string) bool {
		// Only London has Paris's old entries. Any other node gets the new one only after its refusal has arrived.
		return b.losesEntries("paris", id) || id != "london" && b.isCut(id, "paris")
	}
	getsNone := func(id string) bool { return !last.isDown(id) && isKeptOut(first, id) && isKeptOut(last, id) }
	if len(s.capitalsThat(getsNone)) > 0 {
		return nil
	}
	return s.mistake("too-many", nil)
}

// Exercise 15: a stale read.

// leftoverPolicy points to Dogwood's policy if the student has not deleted it.
func leftoverPolicy(s *submission) string {
	for _, p := range s.mine.Parties {
		if p.Capital == "dogwood" && p.Policy != nil && len(p.Policy.Joins) > 0 {
			return "Your file still has Dogwood's policy, which can send a pledge without a condition. Delete the policy."
		}
	}
	return ""
}

// Exercise 16: new machines. The disk of a new machine is empty. So the leader takes away the vote
// that this machine has in Raft, and gives it back when the machine has the record. A majority of
// the machines must store each of these two changes.

// truceWithNewMachines checks that Paris, London and Warsaw have new machines that run on day 6,
// and that the truce is adopted.
func truceWithNewMachines(s *submission, r *run) *mistake {
	var old []string
	for _, id := range []string{"paris", "london", "warsaw"} {
		replaced, runs := false, true // whether the machine was replaced, and whether it runs on day 6
		for i := range r.Timeline {
			if isSkipped(&r.Timeline[i]) {
				continue
			}
			if f := r.Timeline[i].Fault; f != nil && slices.Contains(f.Capitals, id) && r.Timeline[i].At <= r.Scenario.Start.Add(5*terms.Day) {
				runs = f.Kind == model.FaultRestart
				replaced = replaced || !runs
			}
		}
		if !replaced || !runs {
			old = append(old, id)
		}
	}
	if len(old) > 0 {
		return s.mistake("not-new", nil, "who", s.names(old...))
	}
	return adopted("no-leader", "truce")(s, r)
}

// withOneMoreFailure returns one scenario for each time at which the student replaces machines,
// that is, wipes their disks. One minute later, the disk of Kyiv's machine is wiped too.
func withOneMoreFailure(s *submission) (all []variant) {
	acts := actsOf(s.mine.Script, s.mine)
	for i, a := range acts {
		if a.kind == model.FaultWipe && !slices.ContainsFunc(acts[:i], a.isLike) {
			failure := []exercises.Line{{"at": (a.time().Whole() + terms.Minute).String(), "wipe": "kyiv"}, {"at": "5d12h", "restart": "kyiv"}}
			all = append(all, s.variant(&exercises.Test{}, exercises.Run{Add: failure}))
		}
	}
	return all
}

// isSkipped reports whether an item is a fault that has broken nothing, such as one whose end had passed.
func isSkipped(it *sim.Item) bool {
	return it.Fault != nil && it.Failed != "" && !it.Fault.Kind.Repairs()
}

// oneMoreFailure checks that the truce is adopted even if one more machine fails: see
// withOneMoreFailure. That failure can miss the moment at which two new machines wait for the
// record, so such a moment is a mistake by itself.
func oneMoreFailure(s *submission, r *run) *mistake {
	added := r.Scenario.Script[len(s.mine.Script)].Pos
	var own []sim.Item // the faults of the student
	var two *mistake
	for i, it := range r.Timeline {
		if it.Fault == nil || isSkipped(&it) {
			continue
		}
		if it.Pos != added {
			own = append(own, it)
		}
		without := s.capitalsThat(r.brokenBy(own).isDown) // their old machines are gone, and the new ones have not started
		switch {
		case it.Fault.Kind != model.FaultWipe || len(without) < 2:
		case it.Pos == added && !r.isAdopted("truce"):
			return s.mistake("no-reserve", r.moment(i), "who", s.names(without...), "outcome", r.plan("truce").Outcome)
		case two == nil || two.moment.At == it.At:
			two = s.mistake("two-at-once", r.moment(i), "who", s.names(without...))
		}
	}
	if two != nil {
		return two
	}
	return adopted("no-leader", "truce")(s, r)
}

// Exercise 18: who can win? Between two lines of one time, the nodes can hold an election.

// allStartTogether checks that no node starts only after the election of day 5.
func allStartTogether(s *submission, r *run) *mistake {
	elected := r.electionFrom(4 * terms.Day)
	first, last := r.brokenBy(r.Timeline[:elected]), r.brokenBy(r.Timeline)
	if late := s.capitalsThat(func(id string) bool { return first.isDown(id) && !last.isDown(id) }); len(late) > 0 {
		return s.mistake("late-start", r.moment(elected), "who", s.names(late...))
	}
	return nil
}
