package rename

import "testing"

// A move or a condition names a plan, an obligation or a term by its id alone.
func TestPlansObligationsAndTermsNeverShareAnID(t *testing.T) {
	kinds := []Kind{Plan, Step, Term}
	for _, first := range kinds {
		for _, second := range kinds {
			for name, title := range map[string]string{"secret": "Withdrawal", "withdrawal": ""} {
				a, b := ID{Kind: first, Name: "retreat"}, ID{Kind: second, Name: name}
				table := New([]ID{a, b}, Titles{a: "Withdrawal", b: title})
				if table.Of(a) == table.Of(b) || table.Of(a) == a.Name {
					t.Errorf("%v and %v become %q and %q", a, b, table.Of(a), table.Of(b))
				}
			}
		}
	}
}
