package page

import (
	"fmt"
	"slices"
	"testing"
)

// The page keeps the commit index of a node that is down, and must know that it is.
func TestAnExpelledNodeCanBeDown(t *testing.T) {
	f := filmOf(play(t, "members.yaml", []byte("format: 2\ncapitals: [a, b, c]\nscript: [{expel: a, by: everyone}, {crash: a}]")))
	var roles []float64
	for _, r := range f.Roles {
		if r[1] == 0 {
			roles = append(roles, r[2])
		}
	}
	if !slices.Contains(roles, expelledRole) || roles[len(roles)-1] != 0 {
		t.Errorf("A's roles are %v", roles)
	}
}

func TestThePageFollowsTheMembers(t *testing.T) {
	f := filmOf(play(t, "members.yaml", []byte(`format: 2
capitals: [minsk, kyiv, london, {ankara: {founder: false}}]
procedure: {rule: unanimous, window: 5d}
script:
  - {at: day 2, propose: grain, terms: {ports: 3}, by: [kyiv, london, minsk]}
  - {at: day 3, admit: ankara, by: everyone}
  - {at: day 4, expel: minsk, by: everyone}
  - {at: day 5, propose: truce, terms: {zone: wide}, by: everyone}
`)))
	const minsk, ankara = 0, 3
	roles := map[int][]float64{}
	for _, r := range f.Roles {
		roles[int(r[1])] = slices.Compact(append(roles[int(r[1])], r[2]))
	}
	if got := roles[ankara]; got[0] != notAdmittedRole || got[1] != roleCode("Follower") {
		t.Errorf("Ankara's roles are %v", got)
	}
	if got := roles[minsk]; got[len(got)-1] != expelledRole || !slices.Contains(got, roleCode("Leader")) {
		t.Errorf("Minsk's roles are %v", got)
	}
	var voters, lanes []string
	for _, r := range f.Reach {
		voters = slices.Compact(append(voters, fmt.Sprint(r.Voters)))
	}
	if want := []string{"[0 1 2]", "[0 1 2 3]", "[1 2 3]"}; !slices.Equal(voters, want) {
		t.Errorf("Raft's voters are %q, want %q", voters, want)
	}
	for _, s := range f.Course.Spans {
		if s.Plan == "" && s.Kind != spanLeader {
			lanes = append(lanes, fmt.Sprint(s.Lanes, s.Words, (s.From-f.StartsAt)/86400, s.Open))
		}
	}
	if want := []string{"[3] [not admitted] 0 false", "[0] [expelled] 3 true"}; !slices.Equal(lanes, want) {
		t.Errorf("the lanes show %q, want %q", lanes, want)
	}
	if len(f.Course.Bands) > 0 {
		t.Errorf("a node is shown as behind: %+v", f.Course.Bands)
	}
}
