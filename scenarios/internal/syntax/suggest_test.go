package syntax_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
)

func TestASuggestionIsNeverTheOpposite(t *testing.T) {
	for pair := range strings.FieldsSeq(`vote/veto voted/vetoed passed/lapsed aborted/adopted elected/rejected oppose/propose
		contest/consent assent/absent announce/denounce no/do nay/say halt/heal accept/except minority/majority and/any
		min_troops/max_troops troops-min/troops-max minimum/maximum total_at_most/total_at_least includes_after/excludes_after
		objection_from/no_objection_from machines/no-machines import/export increase/decrease online/offline on/no one/none
		north/south east/west legal/illegal militarized/demilitarized zone-armed/zone-unarmed Armed/UNARMED`) {
		a, b, _ := strings.Cut(pair, "/")
		if got := syntax.Nearest(a, []string{b}) + syntax.Nearest(b, []string{a}); got != "" {
			t.Errorf("%s: got the suggestion %q", pair, got)
		}
	}
}

// The words are those of scenario files, and random ones, which stand for the names that users choose.
func TestASuggestionKeepsANegation(t *testing.T) {
	all := slices.Concat(slices.Sorted(maps.Keys(syntax.AllKeys())), parser.PlanStates())
	random := rand.New(rand.NewPCG(1, 2))
	for range 200 {
		word := make([]byte, 4+random.IntN(12))
		for i := range word {
			word[i] = byte('a' + random.IntN(26))
		}
		all = append(all, string(word))
	}
	for _, word := range all {
		for prefix := range strings.FieldsSeq("un dis de in non non- not- not_ no_ anti-") {
			if got := syntax.Nearest(prefix+word, []string{word}) + syntax.Nearest(word, []string{prefix + word}); got != "" {
				t.Fatalf("%s and %s: got the suggestion %q", word, prefix+word, got)
			}
		}
		if slip := word + word[len(word)-1:]; syntax.Nearest(slip, []string{word}) != word {
			t.Errorf("%s is not corrected to %s", slip, word)
		}
	}
}

func TestSynonymsComeBeforeSpellings(t *testing.T) {
	for written, want := range map[string]string{
		"passed": "adopted", "Passed": "adopted", "oppose": "object", "assent": "consent", "uncut": "heal", "unveto": "lift",
		"vote": "", "voted": "", "vots": "", "npledge": "",
		"veot": "veto", "lapsd": "lapsed", "unpldge": "unpledge", "pldge": "pledge", "dopted": "adopted",
	} {
		if got := syntax.Nearest(written, append(syntax.Verbs(), parser.PlanStates()...)); got != want {
			t.Errorf("%s: got %q, want %q", written, got, want)
		}
	}
}

func TestAVoteIsOfferedEveryPosition(t *testing.T) {
	s := testutil.ParseAfterHints(t, testutil.ShortFile)
	_, inFile := parser.Parse("-", []byte(testutil.ShortFile+"  - {at: 1d, vote: truce, by: north}\n"))
	_, typed := parser.NewWords(&s.Charter, s.Plans).Move("", "north", "{vote: truce}")
	for _, err := range []error{inFile, typed} {
		got, _, _ := strings.Cut(fmt.Sprint(err), "\n\n") // without the cheat sheet
		if !strings.Contains(got, `"consent", "object", "abstain" or "veto"`) || strings.Contains(got, "veto: truce") {
			t.Errorf("got %s", got)
		}
	}
}

func TestNearest(t *testing.T) {
	known := []string{"moscow", "london", "kyiv", "un", "nato"}
	for written, want := range map[string]string{
		"moscwo": "moscow", "mosow": "moscow", "MOSCOW": "moscow", "lodnon": "london", "kiev": "kyiv", "kyivv": "kyiv",
		"unn": "un", "x": "", "": "", "nuto": "nato", "washington": "", "moscow": "",
	} {
		if got := syntax.Nearest(written, known); got != want {
			t.Errorf("Nearest(%q) = %q, want %q", written, got, want)
		}
	}
}
