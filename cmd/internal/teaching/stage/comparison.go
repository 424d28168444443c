package stage

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/parley-sim/parley/sim/observe/raftsteps"
	"github.com/parley-sim/parley/sim/text"
)

// A puzzle without a rule ends with what its clicks do on nodes that have all rules. Only a replay can tell.

// playedClick is a click that will be repeated under other rules, and its steps.
type playedClick struct {
	Press
	route route // of the message that was clicked
	steps []playedStep
}

// playedStep is what tells a step from the one that the other run makes in its place.
type playedStep struct {
	head   string
	arrows []raftsteps.Arrow
}

// matches also compares the messages, because a missing rule changes the wording of some steps that have the same result.
func (p playedStep) matches(f Frame) bool {
	return p.head == f.Head || len(p.arrows) > 0 && slices.Equal(p.arrows, f.Arrows)
}

// route tells a message from others in both runs. Its number cannot, once one run has sent more messages.
type route struct {
	from, to int
	kind     reflect.Type
}

// routeOf returns the zero value for nil.
func routeOf(m *message) route {
	if m == nil {
		return route{}
	}
	return route{m.from, m.to, reflect.TypeOf(m.body)}
}

// notePlayed keeps the present click for the comparison.
func (s *Stage) notePlayed(p Press, clicked route) {
	if !s.keepsPlayed {
		return
	}
	played := playedClick{Press: p, route: clicked}
	for _, f := range s.frames {
		played.steps = append(played.steps, playedStep{f.Head, f.Arrows})
	}
	s.played = append(s.played, played)
}

// equivalentOf returns the press that repeats a click of the other run, and reports whether it is possible.
func (s *Stage) equivalentOf(click playedClick) (p Press, isPossible bool) {
	p = click.Press
	if p.isOnMessage() && routeOf(s.numbered(p.Message)) != click.route {
		all := s.underWay()
		i := slices.IndexFunc(all, func(m *message) bool { return routeOf(m) == click.route })
		if i < 0 {
			return p, false
		}
		p.Message = all[i].id
	}
	return p, s.allows(p.Do, p.Capital) && s.offers(p)
}

// withAllRules replays the puzzle's clicks with all rules. It says what differs, and how the run ends.
func (s *Stage) withAllRules() string {
	full, _ := s.puzzle.start.play()
	defer full.Close()
	full.isStill, full.safety = false, newSafety()
	full.noteHistory()
	var parting *Frame  // the first step that differs
	var survivors []int // the nodes that keep the offending entry through a crash
	skipped := 0
	for _, click := range s.played {
		p, isPossible := full.equivalentOf(click)
		if !isPossible {
			skipped++
			continue
		}
		for i, f := range full.click(p) {
			isSame := i < len(click.steps) && click.steps[i].matches(f)
			if !isSame && parting == nil {
				parting = &f
			}
		}
		if p.Do == "crash" && s.safety.violation.isHeldBy(full.shown[p.Capital]) {
			survivors = append(survivors, p.Capital)
		}
	}
	said := s.differences(parting, survivors)
	if skipped > 0 {
		said = append(said, fmt.Sprintf("The replay skips %s that %s no longer possible.",
			text.Count(skipped, "click"), raftsteps.Agree(skipped, "is", "are")))
	}
	return strings.Join(append(said, full.outcome()), " ")
}

// differences says what the missing rule changes.
func (s *Stage) differences(parting *Frame, survivors []int) []string {
	const opening = "With all rules, the same clicks"
	if s.off != entryStorage {
		if parting == nil {
			return []string{"The same clicks were replayed with all rules."}
		}
		return []string{fmt.Sprintf("%s lead to this step: “%s%s”", opening, parting.Head, parting.Rest)}
	}
	kept := opening + " lose no entry in a crash."
	if len(survivors) > 0 {
		kept = fmt.Sprintf("With all rules and the same clicks, entry %d survives the crash of %s.",
			s.safety.violation.index, s.names.List(survivors))
	}
	// Other steps tell what a leader knows to be committed, which would seem to contradict the violation.
	isRefusal := parting != nil && slices.ContainsFunc(parting.Arrows, func(a raftsteps.Arrow) bool { return a.Refuses })
	if !isRefusal {
		return []string{kept}
	}
	return []string{kept, fmt.Sprintf("The runs part here: “%s%s”", parting.Head, parting.Rest)}
}

// outcome says who leads, and whether a property has failed.
func (s *Stage) outcome() string {
	leads := "no node leads"
	if len(s.leaders()) > 0 {
		var each []string
		for _, c := range s.leaders() {
			each = append(each, fmt.Sprintf("%s leads term %d", s.names[c], s.shown[c].term))
		}
		leads = text.Join(each, "and")
	}
	violated := "no property"
	if s.hasEnded() {
		violated = s.safety.violation.property
	}
	return fmt.Sprintf("In the end, %s, and %s is violated.", leads, violated)
}
