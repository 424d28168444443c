package rows

import (
	"slices"
	"strings"
	"testing"
)

func TestEqualMovesFold(t *testing.T) {
	for _, c := range []struct{ name, capitals, decides, want string }{
		{"too few", "a b c", "", "1 a, 2 b, 3 c"},
		{"enough", "a b c d", "", "1-4 4 capitals"},
		{"one capital twice", "a b c a", "", "1 a, 2 b, 3 c, 4 a"},
		{"an effect ends a fold", "a b c d e", "d", "1-4 4 capitals, 5 e"},
	} {
		var all []Row
		for i, who := range strings.Fields(c.capitals) {
			index, effects := uint64(i+1), []Effect{{Passing: who != c.decides}}
			all = append(all, Row{First: index, Last: index, Who: who, Many: "consent", Effects: effects})
		}
		var folded []string
		for _, r := range Fold(all, nil) {
			folded = append(folded, r.Index()+" "+r.Who)
		}
		if got := strings.Join(folded, ", "); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestWrapCutsOnlyWhatNoLineHolds(t *testing.T) {
	for words, want := range map[string][]string{
		"a long truce now": {"a long", "truce now"},
		"a no-fly":         {"a", "no-fly"},
		"on day\u00a012":   {"on", "day 12"},
		"a demilitarised":  {"a", "demilitar", "ised"},
	} {
		if got := wrap(words, 6, 9); !slices.Equal(got, want) {
			t.Errorf("%q: got %q, want %q", words, got, want)
		}
	}
}
