package terms

import (
	"fmt"
	"testing"
	"unicode/utf8"
)

// everyCharacter returns a state whose vetoes have all of Unicode, and whose charter has bytes that are no UTF-8.
func everyCharacter(t *testing.T) *State {
	s := openTalks(t)
	apply := func(who string, m Move) {
		t.Helper()
		m.Capital, m.Number = who, s.LastNumber(who)+1
		if r := s.Apply(&m); r.Refused {
			t.Fatal(r.Reason)
		}
	}
	const atOnce = MaxText / 5
	for first := rune(0); first <= utf8.MaxRune; first += atOnce {
		plan, comment := fmt.Sprint("p", first), []byte("\xff")
		for r := range rune(atOnce) {
			comment = utf8.AppendRune(comment, first+r)
		}
		apply("a", Move{Verb: VerbPropose, Plan: plan, Draft: &Draft{Procedure: "p"}})
		apply("b", Move{Verb: VerbVeto, Plan: plan, Text: string(comment)})
		if s.find(plan).Outcome == Open {
			apply("a", Move{Verb: VerbCall, Plan: plan})
		}
	}
	for _, who := range []string{"a", "b"} {
		apply(who, Move{Verb: VerbAdmit, Admit: &Capital{ID: "c", Name: "\xe2\x82 \ufffd <\u2028\b", Role: Mediator}})
	}
	return s
}

// The hashes are those of release 0.10.0, built with Go 1.26 and with Go 1.27.
func TestFrozenHashOfAllPlanes(t *testing.T) {
	s := everyCharacter(t)
	const under126 = "ca84c055b31fa85bb94d5efe2daa6679216fc717f3bd2596efd3e3fb938fb460"
	const under127 = "269d07b941f13fe14959bd0ca7f2943688a8b15c9f6e987728b8d1008a3f37d6"
	if got := fmt.Sprintf("%x", s.HashUnderGo127()); got != under127 {
		t.Errorf("the hash under Go 1.27 is %s", got)
	}
	if got := fmt.Sprintf("%x", s.Hash()); got != under126 {
		t.Errorf("the hash is %s", got)
	}
}

func TestFrozenWordsOfAnAgenda(t *testing.T) {
	var refused []rune
	for r := range utf8.MaxRune + 1 {
		if !isWords(string(r), maxAgendaValue) {
			refused = append(refused, r)
		}
	}
	const want = "[9 a b c d 20 85 a0 1680 2000 2001 2002 2003 2004 2005 2006 2007 2008 2009 200a 2028 2029 202f 205f 3000]"
	if got := fmt.Sprintf("%x", refused); got != want {
		t.Errorf("these are no words: %s", got)
	}
}
