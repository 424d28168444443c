package why

import (
	"fmt"
	"iter"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report/wording"
)

// This file names the version that a changed answer is for. Another change can remove an amendment,
// so only the changed run shows its number.

// changedVote is an answer that a change gives or removes.
type changedVote struct {
	round *round // in the run without changes
	at    terms.Instant
	text  phrase // the words around the name of the version
}

// addVote adds a change of a capital's answer.
func (f *changeFinder) addVote(k Kind, capital string, v *changedVote, edits ...fileEdit) *Change {
	c := f.addChangeBy(k, []string{capital}, v.text.with(f.versionName(v.round, v.round.version)), edits...)
	c.vote = v
	return c
}

// versionName names what the capitals vote on in a round, such as "version 2 of truce in stage 1".
// It leaves out the version if the plan had only one, and the stage if the plan reached only one.
func (f *changeFinder) versionName(r *round, version int) string {
	text := f.planName(r.plan)
	if slices.ContainsFunc(f.roundsOf(r.plan), func(o *round) bool { return o.version != r.version }) {
		if text = fmt.Sprintf("version %d", version); r.plan != f.view.ID {
			text += " of " + f.planName(r.plan)
		}
	}
	if slices.ContainsFunc(f.roundsOf(r.plan), func(o *round) bool { return o.stage != r.stage }) {
		text += inStage(r.stage)
	}
	return text
}

// withVersion returns a change whose text names the given version, if it names one.
func (f *changeFinder) withVersion(c Change, version int) Change {
	if v := c.vote; v != nil {
		c.phrase.after = " " + v.text.with(f.versionName(v.round, version))
		c.Text = wording.Clean(c.phrase.with(c.variant))
	}
	return c
}

// versionsIn returns, for each change of an answer, the version that it is about in the changed run.
func versionsIn(r *sim.Report, changes []*Change) []int {
	versions := make([]int, len(changes))
	for i, c := range changes {
		if c.vote != nil {
			versions[i] = c.versionIn(r)
		}
	}
	return versions
}

// versionIn returns the version for which the new answer counts. If there is no such answer, it returns
// the version that the plan has at the time.
func (c *Change) versionIn(r *sim.Report) int {
	v, current := c.vote, 1
	for m, version := range countedMoves(r, v.round.plan) {
		if !m.Policy && m.Capital == c.Capitals[0] && m.Verb == c.answer && m.Fate.Due == v.at {
			return version
		}
		if m.Time < v.at || m.Time == v.at && version <= v.round.version {
			current = version
		}
	}
	return current
}

// countedMoves returns the moves on a plan that count in a run, each with the version that the plan then has.
func countedMoves(r *sim.Report, plan string) iter.Seq2[*sim.Played, int] {
	return func(yield func(*sim.Played, int) bool) {
		version := 1
		for i := range r.Timeline {
			it := &r.Timeline[i]
			for _, e := range it.Events {
				if e.Plan == plan {
					version = max(version, e.Version)
				}
			}
			counts := it.Kind == sim.ItemMove && it.Move.Plan == plan && it.Move.Fate.Is == sim.FateCounted
			if counts && !yield(it.Move, version) {
				return
			}
		}
	}
}
