package standing

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
)

// The standings themselves are compared with runs in the tests of package briefing.

func TestArticles(t *testing.T) {
	c := &terms.Charter{Terms: []terms.Term{{ID: "x", Title: "Ports"}}}
	for n := 1; n <= 9; n++ {
		c.Terms = append(c.Terms, terms.Term{ID: fmt.Sprint(n), Title: fmt.Sprint(n, ". Title")})
	}
	for ids, want := range map[string]string{"4": "term 4", "2 1": "terms 1 and 2", "1 3 4 5 6 8 9": "terms 1, 3 to 6, 8 and 9", "1 x": "“Ports” and “Title”"} {
		if got := Articles(c, strings.Fields(ids)); got != want {
			t.Errorf("%s: got %q, want %q", ids, got, want)
		}
	}
}
