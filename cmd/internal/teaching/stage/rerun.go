package stage

import (
	"fmt"

	"github.com/parley-sim/parley/sim/text"
)

// freeSize returns the number of nodes if the first part of an address is free play, or else 0.
func freeSize(scene string) int {
	switch {
	case scene == "":
		return capitals
	case puzzleIn(scene) != nil:
		return 0
	}
	return sizeIn(scene)
}

// playedUpTo returns the clicks of an address up to the one that makes its step.
func playedUpTo(at address) ([]playedClick, error) {
	s, _, err := Open(at.scene)
	if err != nil {
		return nil, err
	}
	defer s.Close()
	s.keepsPlayed = true
	err = s.follow(at, true, func([]Frame) {})
	return s.played, err
}

// rerun repeats a run of free play on a new stage that has other rules. The note says how far it got.
// It repeats nothing from a scene, whose own actions are not clicks.
func (s *Stage) rerun(at address) (frames []Frame, note string, err error) {
	if freeSize(at.scene) != len(s.nodes) || freeSize(s.began) == 0 {
		return nil, "", nil
	}
	played, err := playedUpTo(at)
	if err != nil || len(played) == 0 {
		return nil, "", err
	}
	for i, click := range played {
		p, isPossible := s.equivalentOf(click)
		if isPossible {
			more := s.click(p)
			frames = append(frames, more...)
			hasNothingToDrop := p.Do == "lose" && len(more) == 0 && len(click.steps) > 0
			isPossible = !hasNothingToDrop
		}
		place := fmt.Sprintf("click %d of %d", i+1, len(played))
		if !isPossible {
			return frames, fmt.Sprintf("The replay stops: %s (%s) is no longer possible.", place, s.nameClick(click)), nil
		}
		if s.hasEnded() {
			return frames, fmt.Sprintf("The replay stops at the violation, after %s.", place), nil
		}
	}
	return frames, fmt.Sprintf("Replayed %s with these rules.", text.Count(len(played), "click")), nil
}

// nameClick names a click that can become impossible, which one on a link or on the clock cannot.
func (s *Stage) nameClick(click playedClick) string {
	switch {
	case click.isOnMessage():
		return fmt.Sprintf("%s %s → %s", click.Do, s.names[click.route.from], s.names[click.route.to])
	case click.Do == "lose":
		return "drop the next message"
	case click.Do == "remove" || click.Do == "add":
		return click.Do + " " + s.names[click.Other]
	}
	return click.Do + " on " + s.names[click.Capital]
}
