package page

import (
	"slices"
	"strings"
	"testing"
)

func TestAPausedNodeKeepsItsRoleOnThePage(t *testing.T) {
	f := filmOf(play(t, "pause.yaml", []byte(`
format: 2
capitals: [a, b, c]
script:
  - {at: day 2, pause: a, for: 2d}
  - {at: day 3, say: Hello, by: b}
  - {at: day 4, isolate: c, for: 1d}
  - {at: day 4, say: Again, by: b}
  - {at: day 4, read: c, local: true}
  - {at: day 6, pause: c}
  - {at: day 7, crash: c}
`)))
	var changes [][2]float64
	for _, p := range f.Paused {
		changes = append(changes, [2]float64{p[1], p[2]})
	}
	if want := [][2]float64{{0, 1}, {0, 0}, {2, 1}, {2, 0}}; !slices.Equal(changes, want) {
		t.Fatalf("got the pauses %v, want %v", changes, want)
	}
	for _, r := range f.Roles {
		if r[1] == 0 && f.Paused[0][0] <= r[0] && r[0] < f.Paused[1][0] {
			t.Errorf("A's node changes its role while it is paused: %v", r)
		}
	}
	if !slices.ContainsFunc(f.Course.Marks, func(m mark) bool { return m.Lane == 2 && m.Words[0] == "stale read" }) {
		t.Errorf("the read has no mark: %+v", f.Course.Marks)
	}
	if lead := strings.Join(f.Ending.Trouble.Lead, " "); !strings.Contains(lead, "went down in this run: C.") {
		t.Errorf("got %q", lead)
	}
}
