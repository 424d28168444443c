package grown

import (
	"testing"

	"github.com/parley-sim/parley/scenarios"
)

func TestASheetHasItsSize(t *testing.T) {
	for _, size := range []Sheet{{Articles: 280, Parties: 5, Drafts: 2}, {Articles: 28, Parties: 50, Drafts: 10, Bargains: true}} {
		s, err := scenarios.Parse("grown.yaml", size.Scenario())
		if err != nil {
			t.Fatalf("%+v: %v", size, err)
		}
		if len(s.Charter.Terms) != size.Articles || len(s.Parties) != size.Parties+1 || len(s.Plans) != size.Drafts {
			t.Errorf("%+v gives %d terms, %d capitals and %d plans", size, len(s.Charter.Terms), len(s.Parties), len(s.Plans))
		}
	}
}
