package quorum

import "testing"

func TestWhoCanLeadRecordAndSend(t *testing.T) {
	up, down, observer := Node{Votes: true}, Node{Votes: true, Down: true}, Node{}
	for _, c := range []struct {
		name               string
		nodes              []Node
		blocked            []Link
		lead, record, send string // the numbers of the nodes that can
	}{
		{"one of three is down", []Node{up, up, down}, nil, "01", "01", "01"},
		{"half is no majority", []Node{up, up, down, down}, nil, "", "", ""},
		{"an observer has no vote", []Node{up, down, observer}, nil, "", "", ""},
		{"one hears nothing", []Node{up, up, up}, []Link{{0, 2}, {1, 2}}, "01", "01", "012"},
		{
			"a chain has only one relay", []Node{up, observer, observer, observer},
			[]Link{{2, 0}, {3, 0}, {3, 1}}, "0", "012", "012",
		},
	} {
		r := New(c.nodes, c.blocked)
		who := func(can func(int) bool) (numbers string) {
			for i := range c.nodes {
				if can(i) {
					numbers += string(rune('0' + i))
				}
			}
			return numbers
		}
		got := [3]string{who(r.CanLead), who(r.CanRecord), who(r.CanSend)}
		if want := [3]string{c.lead, c.record, c.send}; got != want {
			t.Errorf("%s: got %q, want %q", c.name, got, want)
		}
		if r.Exists() != (c.lead != "") {
			t.Errorf("%s: Exists is %t", c.name, r.Exists())
		}
	}
}
