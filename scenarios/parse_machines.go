package scenarios

import (
	"time"

	"github.com/parley-sim/parley/node/textfile"
)

// Machines are Raft's settings for a scenario. If the file does not have a setting about snapshots,
// this setting is the same as for a capital that runs outside a simulation.
//
// Raft time is the time on the clocks of the machines: an election takes some seconds. The time of
// the scenario is another one, and counts days.
type Machines struct {
	TrailingLogs      *uint64       // how many log entries from before a snapshot are kept; nil: as outside a simulation
	SnapshotThreshold uint64        // a machine makes a snapshot after this number of new log entries; 0: as outside a simulation
	SnapshotInterval  time.Duration // the shortest time between two checks whether a snapshot is due, in Raft time; 0: as outside a simulation
	SettleWithin      time.Duration // the longest time that the run waits until the machines are idle, in Raft time; 0: a minute
}

// machines reads the settings of the machines: machines: {trailing_logs: 2, snapshot_threshold: 4}.
func (p *parser) machines(f value) {
	v := f.at("machines")
	p.checkMapping(v, "machines", keysOf["machines"])
	to := &p.scenario.Machines
	if x, ok := v.get("trailing_logs"); ok {
		n := uint64(p.wholeNumber(x, 0))
		to.TrailingLogs = &n
	}
	to.SnapshotThreshold = uint64(readKey(v, "snapshot_threshold", p.positive))
	if x, ok := v.get("snapshot_interval"); ok { // Raft allows no shorter interval
		to.SnapshotInterval = p.raftTime(x, 5*time.Millisecond, time.Hour)
	}
	if x, ok := v.get("settle_within"); ok { // an election can take three seconds
		to.SettleWithin = p.raftTime(x, 3*time.Second, time.Minute)
	}
}

// raftTime reads a duration on the clocks of the machines, such as 200ms: see [Machines]. The
// parameters "shortest" and "longest" are its limits.
func (p *parser) raftTime(v value, shortest, longest time.Duration) time.Duration {
	d, err := time.ParseDuration(p.word(v))
	if err != nil {
		p.reject(v, "invalid duration %s; this setting uses Raft time, not scenario time, so use a value such as 200ms or 1.5s",
			quote(v.text))
	} else if d < shortest || d > longest {
		p.reject(v, "expected a duration from %v to %v, got %v",
			textfile.Duration(shortest), textfile.Duration(longest), textfile.Duration(d))
	}
	return d
}
