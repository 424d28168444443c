package terms

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

// openTalks returns an open agenda with the plan truce, which sets nothing yet.
func openTalks(t testing.TB) *State {
	s := New(Options{})
	s.Apply(&Move{Verb: VerbCharter, Charter: &Charter{Edition: EditionOpenAgenda,
		Capitals:   []Capital{{ID: "a", Role: Mediator}, {ID: "b", Role: Mediator}},
		Terms:      []Term{{ID: "length", Kind: KindDuration}},
		Procedures: []Procedure{{Name: "p", Stages: []Stage{{Name: "all", Members: []string{"a", "b"}, Rule: Rule{Kind: RuleUnanimous}}}}}}})
	if r := s.Apply(&Move{Capital: "a", Number: 1, Verb: VerbPropose, Plan: "truce", Draft: &Draft{Procedure: "p"}}); r.Refused {
		t.Fatal(r.Reason)
	}
	return s
}

func offer(s *State, set ...Setting) Result {
	return s.Apply(&Move{Capital: "a", Number: s.LastNumber("a") + 1, Verb: VerbAmend, Plan: "truce", Set: set})
}

func TestARefusedOfferLeavesTheAgenda(t *testing.T) {
	for want, x := range map[string]Setting{
		"one line of 1 to 1024 bytes": {strings.Repeat("x", 1025), Choice("v")},
		`got "a\nb"`:                  {"a\nb", Choice("v")},
		"got 4097 bytes":              {"x", Choice(strings.Repeat("v", 4097))},
		"got 1 bytes":                 {"x", Choice(" ")},
		"UTF-8 text":                  {"x", Choice("\xff")},
		"free-text term":              {"x", Flag(true)},
		`of kind "duration"`:          {"length", Choice("long")},
	} {
		s := openTalks(t)
		if r := offer(s, Setting{"fine", Choice("v")}, x); !strings.Contains(r.Reason, want) || len(s.Charter().Terms) != 1 {
			t.Errorf("got %q and %d terms, want %q and 1", r.Reason, len(s.Charter().Terms), want)
		}
	}
}

func TestTheLimitsOfAnAgenda(t *testing.T) {
	s := openTalks(t)
	want := func(reason string, set ...Setting) {
		t.Helper()
		if r := offer(s, set...); r.Refused != (reason != "") || !strings.Contains(r.Reason, reason) {
			t.Fatalf("got %q, want %q", r.Reason, reason)
		}
	}
	many := func(n int, value string) (set []Setting) {
		for i := range n {
			set = append(set, Setting{fmt.Sprint(i), Choice(value)})
		}
		return set
	}
	want("", Setting{strings.Repeat("x", 1024), Choice(strings.Repeat("v", 4096))})
	for _, value := range []string{"a", "b", "c", "d", "e"} {
		want("", many(1998, value)...)
	}
	want("can have at most 2000 terms", many(1999, "a")...)
	want("can have at most 10000 values", many(10, "f")...)
	want("", many(9, "f")...)
	want("", many(1998, "a")...)
	if err := s.Charter().Validate(); err != nil {
		t.Errorf("nobody could be admitted: %v", err)
	}
}

func TestClonesHaveTheirOwnAgendas(t *testing.T) {
	s := openTalks(t)
	for _, value := range []string{"1", "2", "3"} {
		offer(s, Setting{"x", Choice(value)})
	}
	held, clone := s.Charter(), s.Clone()
	offer(s, Setting{"x", Choice("UN")})
	offer(clone, Setting{"x", Choice("un")})
	for want, c := range map[string]*Charter{"1 2 3": held, "1 2 3 UN": s.Charter(), "1 2 3 un": clone.Charter()} {
		if got := c.Term("x").Options; !slices.Equal(got, strings.Fields(want)) {
			t.Errorf("the options are %q, want %s", got, want)
		}
	}
	offer(s, Setting{"x", Choice("1")})
	offer(clone, Setting{"x", Choice("1")})
	if s.Hash() == clone.Hash() {
		t.Error("two agendas have one hash")
	}
}

// BenchmarkOffers compares 2,000 offers of new values with 200.
func BenchmarkOffers(b *testing.B) {
	took := map[int]time.Duration{}
	for b.Loop() {
		for _, n := range []int{200, 2000} {
			s, began := openTalks(b), time.Now()
			for i := range n {
				if r := offer(s, Setting{"buffer", Choice(fmt.Sprint(i, " km"))}); r.Refused {
					b.Fatal(r.Reason)
				}
			}
			took[n] += time.Since(began)
		}
	}
	b.ReportMetric(float64(took[2000])/float64(took[200]), "times")
}

// BenchmarkNewTerms compares one offer of 2,000 new terms with one of 200.
func BenchmarkNewTerms(b *testing.B) {
	var set []Setting
	for i := range maxAgendaTerms - 1 { // the charter has one
		set = append(set, Setting{fmt.Sprint("point ", i), Choice("agreed")})
	}
	took := map[int]time.Duration{}
	for b.Loop() {
		for _, n := range []int{200, len(set)} {
			s, began := openTalks(b), time.Now()
			if r := offer(s, set[:n]...); r.Refused {
				b.Fatal(r.Reason)
			}
			took[n] += time.Since(began)
		}
	}
	b.ReportMetric(float64(took[len(set)])/float64(took[200]), "times")
}

func TestARefusedTermCanBeTabledLater(t *testing.T) {
	s := openTalks(t)
	offer(s, Setting{"x", Choice(" ")})
	offer(s, Setting{"y", Choice("1")})
	offer(s.Clone(), Setting{"x", Choice("3")})
	offer(s, Setting{"x", Choice("2")})
	if x := s.Charter().Term("x"); x == nil || !slices.Equal(x.Options, []string{"2"}) {
		t.Errorf("the term is %+v", x)
	}
}
