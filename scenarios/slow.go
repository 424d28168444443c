package scenarios

import (
	"slices"
	"time"

	"github.com/parley-sim/parley/node/terms"
)

// RaftPatience is how long a simulated machine waits for the answer to a request of Raft.
const RaftPatience = 500 * time.Millisecond

// RoundTrip returns the longest delay that a fault adds to a message and its answer together. From
// [RaftPatience] on, no answer comes in time.
func (f *Fault) RoundTrip() time.Duration {
	hasWayBack := func(l Link) bool { return slices.Contains(f.Links, Link{From: l.To, To: l.From}) }
	if f.By > 0 && slices.ContainsFunc(f.Links, hasWayBack) {
		return 2 * f.By
	}
	return f.By
}

// slow reads which lines become slow, and by how much. v is the value of the key "slow" in the step f.
func (p *parser) slow(out *Fault, f, v value) {
	out.Links = p.linksOf(v, "slow")
	by := p.detail(f, v, "by", "the delay, such as 200ms")
	if d, err := ReadDuration(by.text); err == nil && d > terms.Hour {
		p.reject(by, `the delay for "slow" cannot exceed 1h. To delay messages for longer, replace "slow" with "hold", `+
			`and "by" with "for: %s"`, by.text)
	}
	out.By = p.raftTime(by, time.Microsecond, time.Hour)
	if trip := out.RoundTrip(); trip >= RaftPatience {
		p.warn(by, "this link is too slow for elections and commits (round trip: %v, Raft timeout: %v); use a delay below %v, "+
			`or use "cut" to block all traffic`,
			trip, RaftPatience, RaftPatience/(trip/out.By))
	}
}
