package wording

import (
	"cmp"
	"fmt"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/text"
)

// This file words the fates of moves that had to wait.

const HowNotToWait = "to run the step on schedule with the node's current version of the plan, add \"waits:\u00a0false\""

// LacksProposal reports whether a step waited for a proposal that never came. Without waiting, it would be refused.
func LacksProposal(a *sim.Awaited) bool {
	if a == nil || a.Verb != terms.VerbPropose {
		return false
	}
	hasText := a.OtherText || a.ForVersion > 0 || a.Stage != ""
	return a.InVain && !hasText
}

// awaitedMove names what a step waits for: "Hill's amendment (talks.yaml:10)".
func (w Words) awaitedMove(a *sim.Awaited) string {
	if a != nil && a.Verb == "" && a.Stage != "" {
		return "stage " + text.Quoted(a.Stage)
	}
	if a == nil || a.Verb == "" {
		return "the plan to reach the same point as in the fault-free run"
	}
	move := w.WhoseAmid(a.Capital) + " " + MoveNoun(&terms.Move{Verb: a.Verb})
	return terse.Only(a.OtherText, "the version created by ") + move + w.InFile(a.Pos)
}

// forReplacedText says, without a subject, which past version an answer was for. It returns "" for any other move.
func forReplacedText(a *sim.Awaited) string {
	if a == nil || a.ForVersion == 0 {
		return ""
	}
	return fmt.Sprintf("was for version %d, which was replaced", a.ForVersion)
}

// WhyHeld says, without a subject, why the script holds a step. The verb is "waits" or "waited".
func (w Words) WhyHeld(verb string, a *sim.Awaited) string {
	return cmp.Or(forReplacedText(a), verb+" for "+w.awaitedMove(a))
}

// dependence says, without a subject, what a withheld move lacked.
func (w Words) dependence(a *sim.Awaited) string {
	if a == nil || a.Verb == "" && a.Stage == "" {
		return "depended on the plan reaching the same point as in the fault-free run"
	}
	return cmp.Or(forReplacedText(a), "depended on "+w.awaitedMove(a))
}

// Waited says how long a move had to wait, and why. It returns "" if no scenario time passed.
func (w Words) Waited(x *sim.Wait) string {
	f, move := x.Fate, w.OwnedMove(moveOf(x))
	switch {
	case f.Is == sim.FateNotMade:
		return fmt.Sprintf("%s was scheduled for %s, but never happened because it %s.", move, w.Plus(f.DueFraction).When(f.Due), w.WhyHeld("waited", f.Awaited))
	case f.Due < f.Made && !f.Stalled && forReplacedText(f.Awaited) != "":
		return fmt.Sprintf("%s waited %s: it %s.", move, Span(f.Made.Sub(f.Due)), forReplacedText(f.Awaited))
	case f.Due < f.Made && !f.Stalled:
		return fmt.Sprintf("%s waited %s for %s.", move, Span(f.Made.Sub(f.Due)), w.awaitedMove(f.Awaited))
	}
	result, why := "recorded", text.OneLine(x.Why)
	if f.Code != "" {
		result = "refused"
	}
	if later := w.Book.LaterFailures(x); len(later) > 0 {
		why = why + ", and then " + w.Failures(later) + " delayed it further"
	}
	switch delay := x.Until.Sub(f.Made); {
	case !x.Ended:
		return fmt.Sprintf("%s, made on %s, was never recorded: %s.", move, w.Plus(f.MadeFraction).When(f.Made), why) +
			terse.Only(f.Is == sim.FateUnknown, " The last attempt got no answer.")
	case delay > 0 && f.Code != "":
		return fmt.Sprintf("%s was delayed by %s: %s. It was then refused.", move, Span(delay), why)
	case delay > 0:
		return fmt.Sprintf("%s was recorded after a delay of %s: %s.", move, Span(delay), why)
	case x.Answered == 0:
		return fmt.Sprintf("%s was %s immediately, but %s never found out: %s.", move, result, w.Name(x.Capital), why)
	case x.Answered > x.Since:
		after := Span(x.Answered.Sub(x.Since))
		return fmt.Sprintf("%s was %s immediately, but %s only found out %s later: %s.", move, result, w.Name(x.Capital), after, why)
	}
	return ""
}
