package account

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
)

// IsRepeat reports whether a move of a run only repeats the answer that its capital has in the same vote.
// Whatever a fault does to such a move, that answer counts.
func IsRepeat(r *sim.Report, m *sim.Played) bool {
	if !m.IsAnswer() || m.If != nil {
		return false
	}
	var last *sim.Played // the capital's move before it
	for i := range r.Timeline {
		x := r.Timeline[i].Move
		if x == nil || x.Capital != m.Capital || x.Plan != m.Plan && x.Verb != terms.VerbLeave {
			continue
		}
		if x.Pos == m.Pos && x.First == m.First && x.Verb == m.Verb {
			break
		}
		last = x
	}
	if last == nil || !hasCounted(&last.Fate) || !saysTheSame(&last.Move, &m.Move) {
		return false
	}
	opensVote := func(e terms.Event) bool {
		isOpening := e.Kind == terms.EventStageOpened || e.Kind == terms.EventVersion || e.Kind == terms.EventExtended
		return isOpening && e.Plan == m.Plan && e.Time <= m.Fate.Made
	}
	for i := range r.Record {
		e := &r.Record[i]
		isSince := e.Index > last.Fate.Index || e.Index == last.Fate.Index && last.IsAnswer()
		if isSince && slices.ContainsFunc(e.Result.Events, opensVote) {
			return false
		}
	}
	return true
}

// hasCounted reports whether a move has counted in a vote. A party's copy has no indexes, so it cannot show in which.
func hasCounted(f *sim.Fate) bool {
	return f.Is == sim.FateCounted && f.Index > 0 && len(f.Missed) == 0 && !f.AfterVote
}

// saysTheSame reports whether an answer adds nothing to an earlier move. Who writes a text consents to it.
func saysTheSame(earlier, answer *terms.Move) bool {
	if earlier.Verb == terms.VerbPropose || earlier.Verb == terms.VerbAmend {
		return answer.Verb == terms.VerbConsent && !earlier.NoConsent
	}
	return earlier.Verb == answer.Verb && earlier.If == nil && slices.Equal(earlier.Citing, answer.Citing)
}
