package terms

import (
	"slices"
	"strings"
)

// History is a part of the record. The founding of a conference begins the first history, and each
// restore from a backup begins a new one. A signed move can be recorded only in the history for
// which it was signed.
type History struct {
	ID    string `json:"id"`    // 16 hexadecimal digits, drawn at random
	Since uint64 `json:"since"` // the number that its first move has in the record: see [Result.Sequence]
}

// IsHistoryID reports whether a text has the form of a history's id.
func IsHistoryID(text string) bool {
	return len(text) == 16 && strings.Trim(text, "0123456789abcdef") == ""
}

// notAHistory is the reason for refusing a new history with a malformed id.
const notAHistory = "invalid history id %.64q; expected 16 lowercase hexadecimal digits"

// History returns the id of the record's present history, or "" if it has none.
func (s *State) History() string {
	if len(s.histories) == 0 {
		return ""
	}
	return s.histories[len(s.histories)-1].ID
}

// Histories returns the histories of the record, the present one last. For example, a record that
// was restored once has two: see [History]. An old record may lack the first one.
func (s *State) Histories() []History { return slices.Clone(s.histories) }

// beginHistory begins a new history of the record, for example after the record was restored from a
// backup. The move has the id of the new history. If this is already the id of the present history,
// nothing changes.
func (s *State) beginHistory(m *Move) Result {
	i := slices.IndexFunc(s.histories, func(h History) bool { return h.ID == m.History })
	switch {
	case s.charter == nil:
		return *refuse(RefusedNotFounded, "the cluster has no initial configuration yet; try again once it has been created")
	case m.Conference != s.charter.Conference:
		return *refuse(RefusedConference, "the move is for cluster %.64q, but the record belongs to cluster %q",
			m.Conference, s.charter.Conference)
	case !IsHistoryID(m.History):
		return *refuse(RefusedMalformed, notAHistory, m.History)
	case i >= 0 && i == len(s.histories)-1:
		return Result{Repeat: true, Sequence: s.histories[i].Since}
	case i >= 0:
		return *refuse(RefusedHistory, "history %s ended when the cluster was restored from a backup; the current history is %s",
			m.History, s.History())
	case len(m.Text) > MaxText:
		return *refuse(RefusedMalformed, "the reason for the new history is too long: the limit is %d bytes, got %d",
			MaxText, len(m.Text))
	}
	if why := s.checkTime(m); why != nil {
		return *why
	}
	s.carryOutDeadlines(m.Time, false)
	s.now = m.Time
	s.sequence++
	s.histories = append(s.histories, History{ID: m.History, Since: s.sequence})
	s.carryOutEffects()
	// There is no call of keepHashes here, so a vote that has just closed keeps a stale hash until a later move
	// renews it. Do not correct this: stored hashes, and nodes of other releases, depend on it.
	s.extendChain(m.Digest(), "")
	return Result{Sequence: s.sequence, Events: s.events}
}
