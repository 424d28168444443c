package stress

import "testing"

func TestManyPlansShareAClause(t *testing.T) {
	all := []planClause{{"truce", "lapses", 1}}
	for _, n := range "1234567" {
		all = append(all, planClause{"aid-" + string(n), "is adopted", 2})
	}
	all = append(all, planClause{"swap", "lapses", 1})
	want := "truce lapses; each of 7 plans (aid-1 to aid-7) is adopted; swap lapses"
	if got := joinClauses(all); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
