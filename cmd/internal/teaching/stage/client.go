package stage

import (
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/observe/raftsteps"
)

// Each capital has a client, which talks only to its own node. That node answers when it applies the
// request's entry. So an answer needs no message or step of its own, and never crosses a cut link.

// The fates of a request.
const (
	waiting     = "waiting"
	recorded    = "recorded"
	refused     = "refused"      // by the rules
	notRecorded = "not recorded" // it has never left its node
	unknown     = "unknown"
)

// Local is what a node holds, and what its client has been told.
type Local struct {
	Holds *Truce  `json:"holds,omitempty"` // nil until the node has applied the proposal
	Move  Request `json:"move,omitzero"`   // the client's last move
	Read  Request `json:"read,omitzero"`   // its last read
}

// Request is a move or a read, as its client knows it.
type Request struct {
	Serial int    `json:"serial"`
	What   string `json:"what"`
	Fate   string `json:"fate"`
	Why    string `json:"why,omitempty"`
	Value  *Truce `json:"value,omitempty"` // the answer to a read

	move move
}

// request makes a new move or read of a capital's client.
func (s *Stage) request(c int, verb terms.Verb) {
	local := &s.shown[c].Local
	m := move{By: c, Verb: verb, Serial: max(local.Move.Serial, local.Read.Serial) + 1}
	r, what := &local.Move, m.noun()
	switch {
	case verb == verbRead:
		r = &local.Read
	case verb == terms.VerbAmend:
		s.amendments++
		buffers := s.plan.conference.Charter.Terms[0].Options
		m.Buffer = buffers[s.amendments%len(buffers)]
		what += " to " + m.Buffer
	case verb == terms.VerbConsent && local.Holds != nil:
		m.Version = local.Holds.version
	}
	*r = Request{Serial: m.Serial, What: what, Fate: notRecorded, Why: "its node did not know of a leader", move: m}
	s.send(r)
}

// isSettled reports whether the log has answered a request. No retry can change that answer.
func (r *Request) isSettled() bool { return r.Fate == recorded || r.Fate == refused }

// send makes an attempt. One that cannot leave its node says nothing about earlier ones, so the fate stays.
func (s *Stage) send(r *Request) {
	if s.shown[r.move.By].leader != raftsteps.Nobody && !r.isSettled() {
		r.Fate, r.Why = waiting, ""
	}
	s.submit(r.move)
}

// hear gives a request its reply, or that to a repeat. Without one, a reason to doubt that any will come ends the wait.
func (r *Request) hear(replies []reply, doubt string) {
	if r.Fate != waiting && !r.isSettled() {
		return
	}
	for _, reply := range replies {
		if reply.to != r.move {
			continue
		}
		r.Fate, r.Value = recorded, reply.value
		if reply.refusal != "" {
			r.Fate, r.Why = refused, reply.refusal
		} else if reply.isRepeat {
			r.Why = "the retry changed nothing"
		}
		return
	}
	if doubt != "" && !r.isSettled() {
		r.Fate, r.Why = unknown, doubt
	}
}

// localAfter returns what a node holds and has told its client, after it has acted.
func (n *node) localAfter(before, now state) Local {
	local := Local{Move: before.Move, Read: before.Read}
	var replies []reply
	doubt := ""
	if n.process == nil {
		doubt = "its node crashed"
	} else {
		local.Holds, replies = n.process.machine.take()
		if now.term != before.term || now.leader != before.leader {
			doubt = "the leader may have changed"
		}
	}
	local.Move.hear(replies, doubt)
	local.Read.hear(replies, doubt)
	return local
}
