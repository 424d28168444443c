package terms

import (
	"crypto/ed25519"
	"slices"
	"testing"
)

// TestSignatures checks that a move needs its capital's signature, and the name of this conference.
func TestSignatures(t *testing.T) {
	c, keys := benchCharter(5, true)
	base := Move{Conference: "test", Capital: "c1", Number: 1, Time: c.Start, Verb: VerbSay, Text: "peace"}
	for _, tt := range []struct {
		name   string
		key    ed25519.PrivateKey
		change func(m *Move) // changes the move after it was signed
		want   Refusal
	}{
		{"signed with the key of its capital", keys[1], func(*Move) {}, ""},
		{"signed with another capital's key", keys[2], func(*Move) {}, RefusedSignature},
		{"signature removed", keys[1], func(m *Move) { m.Signature = nil }, RefusedSignature},
		{"text changed after signing", keys[1], func(m *Move) { m.Text = "war" }, RefusedSignature},
		{"time changed after signing", keys[1], func(m *Move) { m.Time++ }, RefusedSignature},
		{"number changed after signing", keys[1], func(m *Move) { m.Number = 2 }, RefusedSignature},
		{"plan changed after signing", keys[1], func(m *Move) { m.Plan = "p" }, RefusedSignature},
		{"capital changed after signing", keys[1], func(m *Move) { m.Capital = "c2" }, RefusedSignature},
		{"conference changed after signing", keys[1], func(m *Move) { m.Conference = "other" }, RefusedConference},
		{"conference removed after signing", keys[1], func(m *Move) { m.Conference = "" }, RefusedConference},
	} {
		s := newState(c)
		before := s.Hash()
		m := base
		m.Sign(tt.key)
		tt.change(&m)
		m = encodeAndDecode(&m)
		r := s.Apply(&m)
		if r.Code != tt.want {
			t.Errorf("%s: got the code %q, want %q", tt.name, r.Code, tt.want)
		}
		if r.Refused && s.Hash() != before {
			t.Errorf("%s: the refused move changed the state", tt.name)
		}
	}
}

// TestRepeatWithNewSignature checks that a capital can send a move again with a later time, and so
// with another signature.
func TestRepeatWithNewSignature(t *testing.T) {
	c, keys := benchCharter(5, true)
	s := newState(c)
	m := Move{Conference: "test", Capital: "c1", Number: 1, Time: c.Start, Verb: VerbSay, Text: "peace"}
	m.Sign(keys[1])
	first := s.Apply(&m)
	m.Time += 60
	m.Sign(keys[1])
	if again := s.Apply(&m); !again.Repeat || again.Sequence != first.Sequence {
		t.Errorf("the repeated move: got %+v, want a repeat of %+v", again, first)
	}
}

// TestFounding checks that a conference is founded only once, and only with a valid charter.
func TestFounding(t *testing.T) {
	s := New(Options{})
	if r := s.Apply(&Move{Capital: "a", Number: 1, Verb: VerbSay}); r.Code != RefusedNotFounded {
		t.Errorf("a move before the charter: got %+v, want the code %q", r, RefusedNotFounded)
	}
	for name, charter := range map[string]*Charter{"no charter": nil, "an empty charter": {}} {
		if r := s.Apply(&Move{Verb: VerbCharter, Charter: charter}); !r.Refused || s.Charter() != nil {
			t.Errorf("a founding move with %s: got %+v, want a refusal and no conference", name, r)
		}
	}
	founding := Move{Verb: VerbCharter, Charter: sampleCharter}
	if r := s.Apply(&founding); r.Refused || r.Sequence != 1 {
		t.Fatalf("the founding move was not accepted as move 1: %+v", r)
	}
	repeated := encodeAndDecode(&founding)
	if r := s.Apply(&repeated); !r.Repeat || r.Sequence != 1 {
		t.Errorf("the same founding move again: got %+v, want a repeat of move 1", r)
	}
	other, _ := benchCharter(5, false)
	if r := s.Apply(&Move{Verb: VerbCharter, Charter: other}); r.Code != RefusedNotFounded {
		t.Errorf("a founding move with another charter: got %+v, want the code %q", r, RefusedNotFounded)
	}
}

// TestApplyAll checks that the record gets either all moves of a submission or none, even if the
// rules refuse one of them. Otherwise, nobody could check the signature of the submission later.
func TestApplyAll(t *testing.T) {
	c, keys := benchCharter(5, true)
	s := newState(c)
	say := func(from uint64, texts ...string) *Submission {
		sub := &Submission{}
		for i, text := range texts {
			m := Move{Conference: "test", Capital: "c1", Number: from + uint64(i), Time: c.Start, Verb: VerbSay, Text: text}
			if text == "" { // a move that is refused, because there is no such plan
				m.Verb, m.Plan = VerbConsent, "none"
			}
			sub.Moves = append(sub.Moves, m)
		}
		sub.Sign(keys[1])
		return must(DecodeSubmission(must(sub.Encode())))
	}
	var record []Entry
	apply := func(index uint64, sub *Submission, want ...Result) {
		t.Helper()
		for i, r := range s.ApplySigned(sub, nil) {
			if got := jsonText(Result{Code: r.Code, Repeat: r.Repeat, Sequence: r.Sequence}); got != jsonText(want[i]) {
				t.Errorf("submission %d, move %d: got %s, want %s", index, i+1, got, jsonText(want[i]))
			}
			if r.Sequence > 0 && !r.Repeat {
				record = append(record, Entry{Index: index, Move: sub.Moves[i], Result: r})
			}
		}
	}
	three := say(1, "one", "", "three")
	forged := say(1, "one", "two")
	forged.Moves[1].Text = "war"
	apply(1, forged, Result{Code: RefusedSignature}, Result{Code: RefusedSignature})
	apply(2, say(2, "two", "three"), Result{Code: RefusedNumber}, Result{Code: RefusedNumber})
	apply(3, three, Result{Sequence: 2}, Result{Sequence: 3, Code: RefusedUnknown}, Result{Sequence: 4})
	apply(4, three, Result{Sequence: 2, Repeat: true}, Result{Sequence: 3, Code: RefusedUnknown, Repeat: true}, Result{Sequence: 4, Repeat: true})
	apply(5, say(3, "three", "four"), Result{Sequence: 4, Repeat: true}, Result{Code: RefusedNumber})
	apply(6, say(3, "other", "four"), Result{Code: RefusedNumber}, Result{Code: RefusedNumber})
	apply(7, say(4, "four"), Result{Sequence: 5})
	var sizes []int
	for first, sub := range Submissions(record) {
		sizes = append(sizes, len(sub.Moves))
		if !sub.SignedBy(c.Capitals[1].Key) {
			t.Errorf("the signature of the recorded submission that begins with %q is not valid", record[first].Move.Text)
		}
	}
	if !slices.Equal(sizes, []int{3, 1}) {
		t.Errorf("the recorded submissions have %d moves, want [3 1]", sizes)
	}
}
