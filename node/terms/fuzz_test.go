package terms

import (
	"testing"
	"unicode/utf8"
)

// sampleState returns a state with two open plans, an adopted one, a veto and a conditional pledge.
func sampleState() *State {
	s := newState(sampleCharter)
	for _, line := range []string{
		"a propose p by staged set flag=true line=x", "b consent p", "c veto p citing flag", "a propose q by closing",
		"a propose r by quick set span=1h", "b consent r if consented a", "d pledge sum 2 if plan r is adopted", "c consent r",
	} {
		m := parseMove(line[2:])
		m.Capital, m.Time = line[:1], s.now+1
		m.Number = s.LastNumber(m.Capital) + 1
		s.Apply(&m)
	}
	return s
}

// FuzzApply checks that no submission makes Apply panic. It also checks that a move has the same
// effect after it is encoded and decoded.
func FuzzApply(f *testing.F) {
	for _, text := range []string{
		"propose n by stays set who=a+b requires plan p is adopted", "amend p set flag=false drop line", "pledge sum 4 if pledged sum total 2",
		"veto p citing line", "report r of span", "extend r for 1h", "clock", "consent q if all(consented b, term sum >= 2)",
	} {
		m := parseMove(text)
		f.Add(must(m.AsSubmission().Encode()))
	}
	founding := Move{Verb: VerbCharter, Charter: sampleCharter}
	f.Add(must(founding.AsSubmission().Encode()))
	last := Move{Capital: "a", Time: maxInstant, Verb: VerbClock}
	f.Add(must(last.AsSubmission().Encode()))
	f.Fuzz(func(t *testing.T, b []byte) {
		sub, err := DecodeSubmission(b)
		if err != nil {
			return
		}
		New(Options{}).ApplySigned(sub, nil)
		sampleState().ApplySigned(sub, nil)
		m := sub.Moves[0]
		New(Options{}).Apply(&m)
		apply := func(m Move) *State {
			s := sampleState()
			s.Apply(&m)
			if m.Capital == "" {
				m.Capital = "a"
			}
			m.Number, m.Time = s.LastNumber(m.Capital)+1, max(m.Time, s.now)
			s.Apply(&m)
			s.Plans()
			return s
		}
		s := apply(m)
		decoded := encodeAndDecode(&m)
		if apply(decoded).Hash() != s.Hash() {
			t.Fatalf("the first move of %q has another effect after it is encoded and decoded", b)
		}
	})
}

// FuzzParse checks numbers, durations and instants: a value must stay the same when it is written
// as text, and this text is parsed.
func FuzzParse(f *testing.F) {
	for _, s := range []string{"-0.5", "10_000", "3999999999999.999999", "1d12h", "0h", "52178w", "2025-03-02T15:00:00+01:00", "0001-01-01T00:00:00Z"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		if !utf8.ValidString(s) {
			return
		}
		checkTextRoundTrip(t, s, ParseNumber, Number.String)
		checkTextRoundTrip(t, s, ParseDuration, Duration.String)
		checkTextRoundTrip(t, s, ParseInstant, Instant.String)
	})
}

func checkTextRoundTrip[T comparable](t *testing.T, s string, parse func(string) (T, error), write func(T) string) {
	v, err := parse(s)
	if err != nil {
		return
	}
	if w, err := parse(write(v)); err != nil || w != v {
		t.Errorf("%q is parsed as %v. This value is written as %q, but that text is parsed as %v (error: %v), want %v", s, v, write(v), w, err, v)
	}
}
