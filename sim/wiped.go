package sim

// In the direct world, a node that has lost its disk counts for no quorum until it has rejoined the cluster.

func (w *direct) Wipe(capital string) {
	if w.wiped != nil || w.r.voters < 3 {
		w.fail(capital + "'s disk is wiped, and the other nodes may not have the log")
	}
	w.wiped = w.r.byID[capital]
	w.changed = true
}

// rejoin gives a wiped node its vote back once it runs and reaches a leader. A real node first asks all
// the others about their logs, so only real Raft can tell what happens if it reaches just some of them.
func (w *direct) rejoin() {
	if w.wiped == nil || w.wiped.machine == nil || w.leader == nil {
		return
	}
	if w.grouped && !w.follows(w.wiped) {
		return
	}
	for _, c := range w.r.capitals {
		if c != w.wiped && !w.r.connected(c, w.wiped) {
			w.fail(w.wiped.id + "'s disk is wiped, and its node cannot reach all the others")
		}
	}
	w.wiped = nil
}
