package recap

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// faces has the word and the symbol on the card of each kind of answer.
var faces = map[account.Kind]struct {
	word   string
	symbol Symbol
}{
	account.Consented:   {"consented", Yes},
	account.OnCondition: {"consented conditionally", Unsure},
	account.Objected:    {"objected", No},
	account.Vetoed:      {"vetoed", No},
	account.Abstained:   {"abstained", Unsure},
	account.Silent:      {"silent, counted as consent", Unsure},
	account.None:        {"no vote recorded", None},
	account.KeptOut:     {"not counted due to a fault", Fault},
}

// card words the recorded answer of a party.
func (c *Conference) card(p *account.Plan, a account.Answer) Party {
	card := c.scored(a.Capital, c.Assess(p.View, a.Capital))
	card.Word, card.Symbol = faces[a.Is].word, faces[a.Is].symbol
	switch {
	case a.Is != account.None:
	case a.Away == account.Left:
		card.Word = "left the talks"
	case a.Away == account.Expelled:
		card.Word = "expelled"
	case a.Ended != nil && a.Ended.By == terms.VerbExpel:
		card.Word = "vote cancelled by its expulsion"
	case a.HeldBack != nil:
		card.Word, card.Symbol = "holds back consent", Unsure
	case a.Stage == "":
		card.Word = "stage not reached"
	case a.Attempt() == account.AttemptLost && a.Fault.Is == account.Delayed:
		card.Word, card.Symbol = "vote delayed by a fault", Fault
	case a.Joined:
		card.Word = "consented after the vote"
	case !p.Closed && a.Stage == p.View.Stage && a.Fault != nil && a.Fault.Pending && a.Fault.Is == account.Lost:
		card.Word, card.Symbol = "vote pending", Fault
		if a.Fault.GivenUp {
			card.Word = "vote not committed"
		}
	case !p.Closed && a.Stage == p.View.Stage:
		card.Word = "no vote recorded yet"
	case a.Refused != nil && a.Late && c.Wording.Book.KnowsOnlyRecord():
		card.Word = "vote recorded too late"
	case a.Refused != nil && a.Late:
		card.Word = "voted too late"
	case a.Refused != nil && a.OldVersion(a.Refused) > 0:
		card.Word = "refused: old version"
	case a.Refused != nil, a.Withheld != nil:
		card.Word = "vote not counted"
	}
	notes := slices.DeleteFunc(slices.Concat(c.aboutMove(p, a), c.aboutSilence(a), []string{c.exit(p.View.Agreement, a)}), func(s string) bool { return s == "" })
	if a.Is == account.Silent && a.Stage != p.View.Stage {
		notes = slices.Insert(notes, 0, "in an earlier stage")
	}
	card.Detail = text.OneLine(strings.Join(notes, " · "))
	if a.Fault != nil {
		card.Fault = c.faultNote(a)
	}
	return card
}

// aboutMove returns notes on the move that gave an answer.
func (c *Conference) aboutMove(p *account.Plan, a account.Answer) (notes []string) {
	if a.Entry == nil {
		return nil
	}
	m := &a.Entry.Move
	if a.By == account.Policy {
		notes = append(notes, "automatic")
	} else if a.By != "" {
		notes = append(notes, "by its "+string(a.By))
	}
	switch {
	case m.Verb == terms.VerbPropose:
		notes = append(notes, "proposed the plan")
	case m.Verb == terms.VerbAmend:
		notes = append(notes, "amended the plan")
	case m.If != nil && a.Is == account.Consented:
		notes = append(notes, "its condition was met")
	case m.If != nil:
		notes = append(notes, "only if "+c.Wording.Condition(*m.If)+"; that condition is not met")
	case len(m.Citing) > 0:
		notes = append(notes, "citing "+c.Wording.Terms(m.Citing))
	}
	if old := a.OldVersion(a.Entry); old > 0 {
		notes = append(notes, fmt.Sprint("in response to version ", old))
	}
	if p.View.Outcome != terms.Adopted && a.Stage != "" && a.Stage != p.View.Stage {
		notes = append(notes, "voted in an earlier stage")
	}
	return notes
}

// aboutSilence returns notes on a party whose answer the vote lacks.
func (c *Conference) aboutSilence(a account.Answer) (notes []string) {
	if a.IsMove() {
		return nil
	}
	if h := a.Fault; a.Attempt() == account.AttemptLost && h.Made != 0 && h.By != nil {
		times := wording.MoveNoun(&h.Move) + " made on " + c.Wording.When(h.Made)
		if a.Refused != nil && a.Refused.Move.Verb == h.Move.Verb && a.Refused.Move.Time > h.Made {
			times += ", reached the log on " + c.Wording.When(a.Refused.Move.Time)
		}
		notes = append(notes, times)
	}
	if a.Is == account.KeptOut && a.BySilence() {
		notes = append(notes, "silence counted as consent")
	}
	if a.HeldBack != nil && a.Is != account.None {
		notes = append(notes, "had held back its consent")
	}
	if a.Refused != nil && a.Attempt() != account.AttemptLost {
		notes = append(notes, "its "+wording.MoveNounTo(&a.Refused.Move, a.OldVersion(a.Refused))+" was refused")
	}
	if a.Attempt() == account.AttemptWithheld {
		notes = append(notes, c.Wording.Attempt(a))
	}
	if a.PastNo != nil {
		notes = append(notes, c.Wording.Attempt(account.Answer{Capital: a.Capital, Is: account.None, PastNo: a.PastNo}))
	}
	if a.Earlier != nil {
		notes = append(notes, faces[a.Earlier.Is].word+" in an earlier stage")
	} else if a.Undone > 0 {
		notes = append(notes, fmt.Sprint("consented to version ", a.Undone))
	}
	return notes
}

// exit says how a party has joined or left an agreement, or returns "".
func (c *Conference) exit(x *terms.Agreement, a account.Answer) string {
	if x == nil {
		return ""
	}
	isOwn := func(e terms.Exit) bool { return e.Capital == a.Capital }
	switch out := slices.IndexFunc(x.Out, isOwn); {
	case out >= 0 && x.Out[out].Reason == terms.ExitExcluded:
		return "later excluded"
	case out >= 0:
		return "later quit"
	case slices.ContainsFunc(x.Leaving, isOwn):
		return "later gave notice to quit"
	case a.Joined:
		return "later joined"
	}
	return ""
}

// faultNote says on a card what a fault did to its party.
func (c *Conference) faultNote(a account.Answer) string {
	move := "its " + wording.MoveNounTo(&a.Fault.Move, a.Fault.OldVersion)
	note := map[account.Harm]string{
		account.Lost:      move + " was not recorded in time",
		account.Dropped:   move + " was dropped",
		account.Delayed:   move + " was delayed",
		account.Down:      "it could not vote",
		account.NoQuorum:  "no moves could be committed",
		account.Unheard:   "it never learned of the vote",
		account.HeardLate: "it learned of the vote late",
		account.Outage:    "it may have been unable to vote",

		account.MissedAmendment: fmt.Sprint("it missed the amendment and voted on version ", a.Fault.OldVersion),
		account.MissedProposal:  fmt.Sprint("it missed the new proposal and voted on version ", a.Fault.OldVersion),
	}[a.Fault.Is]
	switch goesOn := !c.Wording.Book.HasEnded(); {
	case !a.Fault.Pending:
	case a.Fault.Is == account.Lost && goesOn && !a.Fault.GivenUp:
		note = move + " has not been recorded yet"
	case a.Fault.Is == account.Lost:
		note = move + " was not recorded"
	case a.Fault.Is == account.Down && goesOn:
		note = "it cannot vote right now"
	case a.Fault.Is == account.Unheard && goesOn:
		note = "it has not learned of the vote yet"
	}
	if a.Is == account.KeptOut {
		return note
	}
	if a.Fault.By != nil {
		return note + ", because of " + c.Wording.Failures(a.Fault.By) // first, "because" would seem to explain the answer above it
	}
	return "fault: " + note
}
