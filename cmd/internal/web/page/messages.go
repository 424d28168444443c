package page

import (
	"cmp"
	"slices"
	"time"

	"github.com/parley-sim/parley/sim/network"
)

// mostMessages limits the messages of each run in a page, so that the page does not become too
// large. If a run has more, messagesOf leaves out the least important messages and, if that is not
// enough, the last ones.
const mostMessages = 24_000

// messages are the messages of a run, in order of the time at which they were sent.
type messages struct {
	Count   int            `json:"count"`    // how many messages were sent
	LeftOut map[string]int `json:"left_out"` // how many messages are not in the page, by kind
	// List has nine numbers for each message:
	//	- when it was sent: how many µs of Raft time after the previous message
	//	- how many µs later it arrived or was lost; -1 if neither happened before the run ended
	//	- its sender, as an index in filmRun.Capitals
	//	- its receiver
	//	- its network.Kind, plus 16 for an answer
	//	- its fate, a sum: 1 if it was lost, 2 if its line held it back, 4 for a positive answer,
	//	  8 for an answer that is an error, and for a request 16 times why it has no answer: see unanswered
	//	- its Raft term
	//	- the last log index in it; for a positive answer to entries or a snapshot, that of its request
	//	- how many log entries it has
	List [][9]int64 `json:"list"`
}

// message is a message as it was sent, with what happened to it.
type message struct {
	*network.Message
	index uint64        // see messages.List
	fate  int64         // what happened to it, as a number: see messages.List
	end   time.Duration // how long after the start of the run it arrived or was lost; -1 if neither has happened
}

// The parts of a message's fate: see messages.List.
const (
	fateLost     = 1
	fateHeld     = 2
	fateOK       = 4
	fateDeclined = 8
	fateNoAnswer = 16
)

// unanswered has the numbers for why a request has no answer. The network reports these failures
// like answers, but no machine has sent them.
var unanswered = map[network.Failure]int64{network.PeerDown: 1, network.PeerStopped: 2, network.PeerSilent: 3}

// answerLost is the number for a request whose answer was sent, but lost.
const answerLost = 4

// joinEvents joins the events of each message, such as sent and lost, into one message. It returns
// only messages that a machine has sent.
func joinEvents(events []network.Message) []*message {
	type key struct { // these fields identify a message: see network.Message
		from, to string
		kind     network.Kind
		answer   bool
		number   uint64
	}
	var all []*message
	known := map[key]*message{}
	noAnswer := func(answer *network.Message, why int64) {
		if request := known[key{answer.To, answer.From, answer.Kind, false, answer.Request}]; request != nil {
			request.fate |= why * fateNoAnswer
		}
	}
	for i := range events {
		e := &events[i]
		k := key{e.From, e.To, e.Kind, e.Answer, e.Number}
		m := known[k]
		switch {
		case unanswered[e.Failure] != 0:
			noAnswer(e, unanswered[e.Failure])
		case e.Answer && e.Request == 0 && e.Term == 0 && !e.OK: // an older trace, which does not say whose error this is
		case e.Event == network.Sent:
			m = &message{Message: e, end: -1}
			if e.Failure != "" {
				m.fate = fateDeclined
			} else if e.OK {
				m.fate = fateOK
			}
			m.index = e.Index
			if e.Answer && e.OK { // hashicorp/raft answers with the end of its log before it stored the entries
				m.index = 0
				if request := known[key{e.To, e.From, e.Kind, false, e.Request}]; request != nil && e.Kind != network.PreVote && e.Kind != network.Vote {
					m.index = request.Index
				}
			}
			known[k], all = m, append(all, m)
		case m == nil: // the trace is damaged: it does not say when the message was sent
		case e.Event == network.Held:
			m.fate |= fateHeld
		case e.Event == network.Lost:
			if m.end, m.fate = e.At, m.fate|fateLost; e.Answer {
				noAnswer(e, answerLost)
			}
		default:
			m.end = e.At
		}
	}
	slices.SortStableFunc(all, func(a, b *message) int { return cmp.Compare(a.At, b.At) })
	return all
}

// messagesOf returns the messages that a page shows, or nil if there are none.
func messagesOf(events []network.Message, capitals []filmCapital) *messages {
	all := joinEvents(events)
	if len(all) == 0 {
		return nil
	}
	out := &messages{Count: len(all), LeftOut: map[string]int{}}
	for _, isMinor := range []func(*message) bool{
		func(m *message) bool { return m.Kind == network.Heartbeat },
		func(m *message) bool { return m.Kind == network.CommitNotice },
		func(m *message) bool { return m.Answer },
	} {
		if len(all) <= mostMessages {
			break
		}
		all = slices.DeleteFunc(all, func(m *message) bool {
			leaveOut := isMinor(m) && m.fate&(fateLost|fateHeld) == 0 // this step keeps messages that were lost or held back
			if leaveOut {
				out.LeftOut[m.Kind.String()]++
			}
			return leaveOut
		})
	}
	for ; len(all) > mostMessages; all = all[:len(all)-1] {
		out.LeftOut[all[len(all)-1].Kind.String()]++
	}
	before := int64(0)
	for _, m := range all {
		from, to, kind := placeIn(capitals, m.From), placeIn(capitals, m.To), int64(m.Kind)
		if from < 0 || to < 0 {
			continue
		}
		sent, took := m.At.Round(time.Microsecond).Microseconds(), int64(-1) // millis rounds the other times in the same way
		if m.end >= 0 {
			took = max(m.end.Round(time.Microsecond).Microseconds()-sent, 0)
		}
		if m.Answer {
			kind += 16
		}
		out.List = append(out.List, [9]int64{sent - before, took, int64(from), int64(to), kind, m.fate, int64(m.Term), int64(m.index), int64(m.Entries)})
		before = sent
	}
	return out
}
