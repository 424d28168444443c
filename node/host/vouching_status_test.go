package host

import "testing"

func TestWhyMovesDoNotVouch(t *testing.T) {
	old := Machine{ID: "a", State: follower}
	waits := Machine{ID: "b", State: leader, programFormat: 4, vouching: vouching{recordFormat: 3, commonFormat: 3}}
	vouches := Machine{ID: "b", State: leader, programFormat: 4, vouching: vouching{recordFormat: 4, commonFormat: 4}}
	for name, test := range map[string]struct {
		st   ConferenceStatus
		want string
	}{
		"nobody answers":    {ConferenceStatus{Capitals: []Machine{{ID: "a", State: Down}}}, ""},
		"left behind":       {ConferenceStatus{Capitals: []Machine{old, vouches}, NotUpgraded: []string{"a"}}, ""},
		"only old programs": {ConferenceStatus{Capitals: []Machine{old}}, "the version of Parley at a does not support vouching (upgrade it)"},
		"old and unknown": {ConferenceStatus{Capitals: []Machine{old, waits}, NotUpgraded: []string{"a", "c"}},
			"the version of Parley at a does not support vouching (upgrade it); no version that supports vouching is known to be running at c (start one there)"},
	} {
		if test.st.findVouching(); test.st.NotVouching != test.want {
			t.Errorf("%s: got %q, want %q", name, test.st.NotVouching, test.want)
		}
	}
}
