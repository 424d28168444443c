package terms

import (
	"crypto/ed25519"
	"fmt"
	"strings"
	"testing"
)

// The ids of two histories. Each restore from a backup begins a new history of the record: see
// [History].
const (
	firstHistory  = "00000000000000a1"
	secondHistory = "00000000000000b2"
)

// newHistoryState returns a state whose record is in its first history. The function say returns a
// signed move of Kyiv that makes a statement.
func newHistoryState(t *testing.T) (s *State, say func(history string, number uint64, text string) *Move) {
	t.Helper()
	public, key, err := ed25519.GenerateKey(nil)
	if err != nil {
		t.Fatal(err)
	}
	charter := &Charter{Conference: "talks", Capitals: []Capital{{ID: "kyiv", Role: Belligerent, Key: public}}}
	s = New(Options{})
	if r := s.Apply(&Move{Verb: VerbCharter, Conference: "talks", History: firstHistory, Charter: charter}); r.Refused {
		t.Fatalf("the founding move is refused: %s", r.Reason)
	}
	return s, func(history string, number uint64, text string) *Move {
		m := &Move{Conference: "talks", History: history, Capital: "kyiv", Number: number, Verb: VerbSay, Text: text}
		m.Sign(key)
		return m
	}
}

// beginHistory returns a move that begins a new history, as after a restore.
func beginHistory(history string) *Move {
	return &Move{Verb: VerbHistory, Conference: "talks", History: history, Text: "Restored from a backup."}
}

// TestMovesOfOtherHistories checks that a new move must be signed for the present history. A move
// that is already in the record is recognized, whichever history it names.
func TestMovesOfOtherHistories(t *testing.T) {
	s, say := newHistoryState(t)
	apply := func(m *Move, wantCode Refusal, wantRepeat bool) {
		t.Helper()
		if r := s.Apply(m); r.Code != wantCode || r.Repeat != wantRepeat {
			t.Errorf("verb %q, number %d, history %q: got %+v, want the code %q and Repeat %t", m.Verb, m.Number, m.History, r, wantCode, wantRepeat)
		}
	}
	apply(say(firstHistory, 1, "a"), "", false)
	apply(say("", 2, "b"), RefusedHistory, false)
	apply(say(secondHistory, 2, "b"), RefusedHistory, false)
	late := say(firstHistory, 2, "late")
	apply(beginHistory(secondHistory), "", false)
	if r := s.Apply(late); r.Code != RefusedHistory || r.Sequence != 0 || !strings.Contains(r.Reason, firstHistory) || !strings.Contains(r.Reason, secondHistory) {
		t.Errorf("a move of the earlier history: got %+v, want the code \"history\", Sequence 0 and a reason that names both histories", r)
	}
	late.History = secondHistory
	apply(late, RefusedSignature, false)
	apply(say(firstHistory, 1, "a"), "", true)
	apply(say(secondHistory, 1, "a"), "", true)
	apply(say(secondHistory, 2, "b"), "", false)
	apply(beginHistory(secondHistory), "", true)
	apply(beginHistory(firstHistory), RefusedHistory, false)
	apply(beginHistory("x"), RefusedMalformed, false)
	apply(&Move{Verb: VerbHistory, Conference: "others", History: "00000000000000c3"}, RefusedConference, false)
	if got := s.Histories(); len(got) != 2 || got[1] != (History{secondHistory, 3}) || s.History() != secondHistory || s.Sequence() != 4 {
		t.Errorf("got the histories %+v and %d moves; want 4 moves and two histories: the second is %s, and begins with move 3", got, s.Sequence(), secondHistory)
	}
}

// TestHistoriesInHash checks that a clone has its own histories, and that the hash depends on them.
func TestHistoriesInHash(t *testing.T) {
	s, _ := newHistoryState(t)
	clone := s.Clone()
	if s.Apply(beginHistory(secondHistory)).Refused || clone.Apply(beginHistory("00000000000000c3")).Refused {
		t.Fatal("a new history was refused")
	}
	if s.Hash() == clone.Hash() || clone.Histories()[1].ID == secondHistory {
		t.Error("a state and its clone began different histories, but have the same hash or the same history")
	}
}

// TestHistoryIsSigned checks that the history of a move is signed, but is not in its digest.
func TestHistoryIsSigned(t *testing.T) {
	a, b := &Move{Verb: VerbSay, History: firstHistory}, &Move{Verb: VerbSay, History: secondHistory}
	sameDigest, sameBytes := a.Digest() == b.Digest(), string(Encode(a.AsSubmission().signed)) == string(Encode(b.AsSubmission().signed))
	if !sameDigest || sameBytes {
		t.Errorf("two moves that differ only in their history: same digest %t, want true; same signed bytes %t, want false", sameDigest, sameBytes)
	}
}

// TestRestoreKeepsStaleHash pins the hashes of 0.18.0 after votes have closed during a restore: see State.beginHistory.
func TestRestoreKeepsStaleHash(t *testing.T) {
	s := newState(sampleCharter)
	later := s.Now() + Instant(Day)
	var hashes []string
	for _, m := range []Move{
		{Verb: VerbPropose, Time: s.Now(), Plan: "p", Draft: &Draft{Procedure: "staged"}},
		{Verb: VerbPropose, Time: s.Now(), Plan: "q", Draft: &Draft{Procedure: "staged"}},
		{Verb: VerbPropose, Time: s.Now(), Plan: "r", Draft: &Draft{Procedure: "closing"}},
		{Verb: VerbHistory, Time: later, Conference: sampleCharter.Conference, History: secondHistory},
		{Verb: VerbClock, Time: later},              // renews the hash of r, which was adopted
		{Verb: VerbPropose, Time: later, Plan: "p"}, // is malformed, but renews the hash of p
		{Verb: VerbLeave, Time: later},              // renews the hash of q
	} {
		m.Capital, m.Number = "a", s.LastNumber("a")+1
		s.Apply(&m)
		hashes = append(hashes, fmt.Sprintf("%.4x", s.Hash()))
		if m.Verb == VerbClock && s.find("p").keptHash == s.find("p").hash() {
			t.Error("the hash of p is not stale")
		}
	}
	const want = "7847bba7 bb802bec 0c151f44 96cc84cc a06eccf3 1431a261 f6a581ab"
	if got := strings.Join(hashes, " "); got != want {
		t.Errorf("got the hashes %s, want %s", got, want)
	}
}
