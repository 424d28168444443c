//go:build !short

package class

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
)

// vote records the same answer of some capitals to a version.
func (c *testClass) vote(phones map[string]*client, version int, answer string, capitals ...string) {
	c.t.Helper()
	for _, id := range capitals {
		phones[id].insist(c.t, "/seat/answer", object{"version": version, "answer": answer, "terms": []string{"signal"}})
	}
}

// finish ends the class, and waits until the vote of room 1 is closed.
func (c *testClass) finish() {
	c.t.Helper()
	c.desk.mustPost(200, "/desk/end", object{})
	c.desk.insist(c.t, "/desk/close", object{"room": 1})
}

func TestSignedDespiteLostNo(t *testing.T) {
	t.Parallel()
	c, phones := playing(t, "the-storm")
	phones["reef"].insist(t, "/seat/propose", object{"version": 1, "values": object{"begins": "sunset"}})
	c.vote(phones, 2, "yes", "cove")
	c.strike("crash", "cove")
	phones["cove"].mustPost(503, "/seat/answer", object{"version": 2, "answer": "no"})
	c.vote(phones, 2, "yes", "cape", "dune")
	c.finish()
	a, _ := c.debrief()
	for _, want := range []string{"1 of 1 room signed.", "Cove voted again: its yes was recorded, but its later no was not."} {
		if !strings.Contains(a.Reason, want) {
			t.Errorf("the debrief says %q, want %q", a.Reason, want)
		}
	}
	if got := c.wallState().Rooms[0].Headline; got != "The plan is signed." {
		t.Errorf("the projector view says %q", got)
	}
}

// TestLostChangeOfMind checks that no final screen tells a no as the last word of a capital whose
// later yes was lost.
func TestLostChangeOfMind(t *testing.T) {
	t.Parallel()
	c, phones := playing(t, "the-storm")
	c.vote(phones, 1, "no", "reef")
	c.strike("crash", "reef")
	phones["reef"].mustPost(503, "/seat/answer", object{"version": 1, "answer": "yes"})
	if got := c.wallState().Rooms[0].Headline; got != "Reef says no." {
		t.Errorf("during the talks, the projector view says %q, want only what was recorded", got)
	}
	c.finish()
	x := c.wallState().Rooms[0]
	a, _ := c.debrief()
	said := strings.Join([]string{x.Headline, x.Reason, a.Headline, a.Reason, a.Rooms[0].Result}, "\n")
	if strings.Contains(said, "says no") || strings.Contains(said, "Because") || !strings.Contains(said, "its later yes was not") {
		t.Errorf("the final screens say\n%s", said)
	}
	if got := c.phoneOf("reef").Machine; got != "" {
		t.Errorf("after the end, the phone says %q", got)
	}
}

// TestFailedMoveEndsPromise checks that the phone, and only the phone, says that a failed vote has
// ended its "Accept if".
func TestFailedMoveEndsPromise(t *testing.T) {
	t.Parallel()
	c, phones := playing(t, "the-storm")
	phones["fjord"].insist(t, "/seat/answer", object{"version": 1, "answer": "if", "values": object{"begins": "sunset"}})
	c.strike("crash", "fjord")
	phones["fjord"].mustPost(503, "/seat/answer", object{"version": 1, "answer": "abstain"})
	check := func(when string) {
		t.Helper()
		phone := c.phoneOf("fjord")
		_, answered := phone.Text.Answers["fjord"]
		if answered || phone.Text.Answer != "" || strings.Contains(wordOf(phone.Text, "fjord"), "accept") || phone.AcceptIf != promiseEnded {
			t.Errorf("%s, the phone shows %q and %+v", when, phone.AcceptIf, phone.Text)
		}
		if got := c.phoneOf("reef").AcceptIf; got != "" {
			t.Errorf("%s, another phone shows %q", when, got)
		}
	}
	check("during the crash")
	c.strike("restart", "fjord")
	check("after the restart")
	phones["reef"].insist(t, "/seat/propose", object{"version": 1, "values": object{"begins": "sunset"}})
	check("after the amendment")
	c.vote(phones, 2, "yes", "fjord")
	if phone := c.phoneOf("fjord"); phone.AcceptIf != "" || phone.Text.Answer != "yes" {
		t.Errorf("after a new vote, the phone shows %q and the answer %q", phone.AcceptIf, phone.Text.Answer)
	}
	c.finish()
	if a, _ := c.debrief(); a.Rooms[0].Why[0] != "By the capitals' instructions, this plan would have passed." {
		t.Errorf("the debrief says %q, although three seats with working nodes never voted", a.Rooms[0].Why)
	}
}

func TestEndWithoutQuorum(t *testing.T) {
	t.Parallel()
	c, phones := playing(t, "the-storm")
	c.vote(phones, 1, "yes", "cape", "cove")
	for _, id := range []string{"dune", "fjord", "reef"} {
		c.strike("crash", id)
	}
	c.desk.mustPost(200, "/desk/end", object{})
	for _, x := range []*Text{c.wallState().Rooms[0], c.phoneOf("cape").Text} {
		if x.Headline != "The vote has no result." || !strings.Contains(x.Result, "have not recorded") {
			t.Errorf("a final screen says %q and %q", x.Headline, x.Result)
		}
	}
}

// TestRecordedLater checks that a vote that timed out is not lost if the record gets that same vote.
// Whether Raft commits such a vote depends on timing, so the test adds the incident itself.
func TestRecordedLater(t *testing.T) {
	t.Parallel()
	c, phones := playing(t, "the-storm")
	r := c.rooms[0]
	_ = c.change(func(*state) error {
		for _, id := range []string{"cove", "reef"} {
			c.addIncident(r, unrecordedMove(r, id, id, terms.Move{Verb: terms.VerbAbstain, Plan: "storm", Version: 1}))
		}
		return nil
	})
	c.vote(phones, 1, "abstain", "reef")
	c.vote(phones, 1, "yes", "cove") // another move with the same number
	c.finish()
	a, table := c.debrief()
	for _, want := range []string{
		"Reef abstains, but its node times out waiting for a quorum. The move is recorded later.",
		"Cove abstains, but the move is not recorded",
	} {
		if !strings.Contains(table, want) {
			t.Errorf("the table lacks %q:\n%s", want, table)
		}
	}
	if got := strings.Join(a.Questions, " "); !strings.Contains(got, "1 move that was not recorded") {
		t.Errorf("the questions are %q, want only Cove's move counted", got)
	}
}

// TestWhetherLostVoteDecided checks that the debrief gives a lost vote as the cause of the outcome
// only if counting that vote changes the outcome. The storm needs four of five.
func TestWhetherLostVoteDecided(t *testing.T) {
	t.Parallel()
	for _, x := range []struct {
		name, yes, no, lost, want string
		decided                   bool
	}{
		{"a no", "cape cove reef", "dune", "no", "Fjord voted no on", false},
		{"an abstention", "cape cove reef", "dune", "abstain", "Fjord abstained on", false},
		{"a condition", "cape cove reef", "dune", "if", "Fjord voted yes with a condition on", false},
		{"the fourth yes", "cape cove reef", "dune", "yes", "Fjord voted yes on", true},
		{"the third yes", "cape reef", "dune", "yes", "Fjord voted yes on", false},
		{"a no to a signed plan", "cape cove reef dune", "", "no", "Fjord voted no on", false},
	} {
		t.Run(x.name, func(t *testing.T) {
			t.Parallel()
			c, phones := playing(t, "the-storm")
			c.strike("crash", "fjord")
			vote := object{"version": 1, "answer": x.lost, "sure": true}
			if x.lost == "if" {
				vote["values"] = object{"begins": "sunset"}
			}
			phones["fjord"].mustPost(503, "/seat/answer", vote)
			c.vote(phones, 1, "no", strings.Fields(x.no)...)
			c.vote(phones, 1, "yes", strings.Fields(x.yes)...)
			c.finish()
			a, _ := c.debrief()
			if strings.Contains(a.Reason, "technical failure") != x.decided {
				t.Errorf("the debrief opens with %q", a.Reason)
			}
			for _, said := range []string{a.Reason, a.Rooms[0].Result} {
				if !strings.Contains(said, x.want) || strings.Contains(said, "would not have changed the outcome") == x.decided {
					t.Errorf("the debrief says %q", said)
				}
			}
		})
	}
}

// TestNoThatDoesNotBlock checks that a no is not the only cause given if a missing yes would have
// passed the plan.
func TestNoThatDoesNotBlock(t *testing.T) {
	t.Parallel()
	for _, x := range []struct {
		name, yes, no, line string
		fault               bool
	}{
		{"no fault", "cape reef fjord", "dune", "Cove did not vote", false},
		{"a repaired fault", "cape reef fjord", "dune", "Cove has no vote recorded", true},
		{"the noes block", "cape reef", "dune fjord", "", false},
	} {
		t.Run(x.name, func(t *testing.T) {
			t.Parallel()
			c, phones := playing(t, "the-storm")
			if x.fault {
				c.strike("crash", "cove")
				c.strike("restart", "cove")
			}
			c.vote(phones, 1, "yes", strings.Fields(x.yes)...)
			c.vote(phones, 1, "no", strings.Fields(x.no)...)
			c.finish()
			a, _ := c.debrief()
			for said, want := range map[string]string{a.Rooms[0].Result: x.line, c.wallState().Rooms[0].Headline: "Cove has no vote recorded"} {
				isNamed := strings.Contains(said, "Cove") && strings.Contains(said, want)
				if !strings.Contains(said, "Dune") || isNamed != (x.line != "") {
					t.Errorf("a final screen says %q", said)
				}
			}
		})
	}
}

func TestAFailedYesIsNotSentBeforeTheNextMove(t *testing.T) {
	t.Parallel()
	c, phones := playing(t, "the-storm")
	c.vote(phones, 1, "no", "reef") // so its node knows the next number
	c.isolate("cut", "reef")
	phones["reef"].mustPost(503, "/seat/answer", object{"version": 1, "answer": "yes", "sure": true})
	c.vote(phones, 1, "no", "cove") // the others have a leader, whose log lacks the yes
	c.isolate("heal", "reef")
	c.vote(phones, 1, "no", "reef")
	c.finish()
	if _, table := c.debrief(); strings.Contains(table, "reef,consent,") || strings.Contains(table, "recorded later") {
		t.Errorf("the failed yes is in the record:\n%s", table)
	}
}

func TestAFailedProposalIsNotTakenForALaterOne(t *testing.T) {
	propose := func(term string) *terms.Move {
		return &terms.Move{Verb: terms.VerbPropose, Number: 3, Draft: &terms.Draft{Terms: []terms.Setting{{Term: term}}}}
	}
	if !isSameMove(propose("water"), propose("water")) || isSameMove(propose("water"), propose("power")) {
		t.Error("proposals with one number must be the same move exactly if they have the same terms")
	}
}
