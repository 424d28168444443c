package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/parley-sim/parley/node/internal/fault"
)

// route sends a request to the leader and returns the answer. If this capital leads, it carries out
// the request itself. If the capital that asks cannot reach the leader directly, it tries the other
// capitals as relays, one after the other. route sends the request to no capital twice.
func (n *Node) route(ctx context.Context, q *request) reply {
	if q.Kind == kindSubmit {
		if err := n.checkFormat(ctx, q.Move); err != nil {
			return mustUpgrade(err)
		}
	}
	best := failed(notStored, ErrUnavailable)
	if n.IsLeader() {
		best = n.answerAsLeader(ctx, q)
		if best.Fate != notStored || best.tooEarly {
			return best
		}
	}
	known := n.Leader()
	leader := known
	best.Leader = leader
	if n.cfg.Links == nil || q.Hops == 0 {
		return best
	}
	tried := append([]string{n.cfg.ID}, q.Via...)
	// A leader that is passed over stays silent for this request, even if it answers an earlier call.
	passedOver := ""
	isSilent := func(id string) bool { return id == passedOver || n.isSilent(id) }
	// try sends the request to one capital, unless that capital was tried before. It reports
	// whether there is an answer, or no use in trying others.
	try := func(to string) bool {
		if to == "" || slices.Contains(tried, to) || ctx.Err() != nil {
			return false
		}
		tried = append(tried, to)
		a := n.attempt(ctx, q, to, isSilent(to))
		doubt := best.Fate == inDoubt
		if a.Fate == answered {
			best, best.doubt = a, doubt
			return true
		}
		leader, best = a.Leader, a
		if doubt {
			best.Fate = inDoubt // an earlier attempt may still succeed
		}
		return a.needsUpgrade()
	}
	for range 2 { // the second time, the request goes to the leader that the first capital has named
		if q.Hops == maxHops && n.isSilent(leader) { // it gets its turn after the relays
			passedOver = leader
			break
		}
		if try(leader) {
			return best
		}
	}
	if q.Hops < 2 { // this capital is a relay itself, and sends requests only to the leader
		return best
	}
	for _, peer := range n.relays() {
		if now := n.Leader(); isSilent(peer) && now != "" && now != known { // a new leader is the better chance
			break
		}
		if try(peer) {
			break
		}
	}
	return best
}

// attempt forwards a request to the leader or to a relay.
func (n *Node) attempt(ctx context.Context, q *request, to string, isSilent bool) reply {
	// If another capital becomes the leader, a read stops waiting. A move must keep waiting:
	// otherwise nobody knows whether it is recorded.
	if (q.Kind == kindRead || q.Kind == kindNumber) && (to == n.Leader() || isSilent) {
		var end func()
		ctx, end = n.watch.pending.withLeader(ctx, to)
		defer end()
	}
	return n.forward(ctx, q, to)
}

// forward sends the request to another capital and returns its answer.
func (n *Node) forward(ctx context.Context, q *request, to string) reply {
	ctx, cancel := context.WithTimeout(ctx, n.cfg.AttemptTimeout)
	defer cancel()
	deadline, _ := ctx.Deadline()
	passed := *q
	passed.Hops, passed.Wait = q.Hops-1, min(time.Until(deadline), maxWait)
	passed.Via = append(slices.Clip(q.Via), n.cfg.ID)
	if passed.Wait <= 0 {
		return failed(notStored, context.DeadlineExceeded)
	}
	sent := time.Now()
	answer, err := n.send(ctx, to, passed.encode())
	if errors.Is(err, ErrNotDelivered) {
		return failed(notStored, err)
	}
	if err != nil {
		return failed(inDoubt, err)
	}
	a, err := decodeReply(answer)
	if err != nil {
		return failed(inDoubt, fmt.Errorf("%s cannot use %s's reply: %w", n.cfg.ID, to, err))
	}
	a.sent, a.received = sent, time.Now()
	if q.Kind == kindSubmit && a.Fate == answered && len(a.Results) == 0 {
		return failed(inDoubt, fmt.Errorf("%s responded, but did not report the move's outcome", to))
	}
	a.Via = append([]string{to}, a.Via...)
	return a
}

// call sends this capital's own request to the leader and retries until there is an answer or ctx
// ends. tries is the number of attempts. doubt is true if the move may be in a log because an
// attempt had no answer.
func (n *Node) call(ctx context.Context, q request) (a reply, tries int, doubt bool, err error) {
	q.Hops = maxHops
	for pause := minPause; ; pause = min(2*pause, maxPause) {
		tries++
		jumps := n.clock.jumpCount()
		a = n.route(ctx, &q)
		switch a.Fate {
		case answered:
			n.clock.follow(&a, jumps)
			n.noteAcknowledged(&q, &a)
			if len(a.Via) == 0 {
				a.Via = []string{n.cfg.ID}
			}
			return a, tries, doubt || a.doubt, nil
		case inDoubt:
			doubt = true
		}
		if a.needsUpgrade() {
			return a, tries, doubt, ErrMustUpgrade
		}
		if err := cmp.Or(n.pause(ctx, pause), context.Cause(ctx)); err != nil {
			return a, tries, doubt, fault.Of(err, errors.New(a.Reason))
		}
	}
}

// The first pause between two attempts is minPause. Each pause is twice as long as the one before,
// up to maxPause. No pause is zero, because virtual time advances only while all goroutines wait.
const (
	minPause = 5 * time.Millisecond
	maxPause = 50 * time.Millisecond
)

// pause waits for a duration, or until ctx ends. The pause is slightly longer than d, by a time
// that is different for each capital: see offsetOf.
func (n *Node) pause(ctx context.Context, d time.Duration) error {
	timer := time.NewTimer(d + n.wakeOffset)
	defer timer.Stop()
	select {
	case <-timer.C:
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// serve answers a request of another capital. Start gives this function to Links.Handle.
func (n *Node) serve(ctx context.Context, from string, body []byte) []byte {
	if answer, isQuestion := n.answerQuestion(from, body); isQuestion {
		return answer
	}
	a := n.answer(ctx, from, body)
	return a.encode()
}

// answer returns the reply to a request of another capital.
func (n *Node) answer(ctx context.Context, from string, body []byte) reply {
	q, err := decodeRequest(body)
	if err != nil {
		return failed(notStored, fmt.Errorf("%s refused the request: %w", n.cfg.ID, err))
	}
	if !n.group.enter() {
		return failed(notStored, ErrClosed)
	}
	defer n.group.leave()
	// Stop a little before the sender stops waiting, so that the answer still arrives in time.
	within, cancel := context.WithTimeout(n.ctx, q.Wait-q.Wait/8)
	defer cancel()
	if ctx.Done() != nil {
		defer context.AfterFunc(ctx, cancel)()
	}
	switch q.Kind {
	case kindStanding:
		a, _ := n.expelledReply(from)
		a.Leader = n.Leader()
		return a
	case kindRecall:
		return n.recallReply(from, q.Entries == wantsLog)
	case kindFound:
		if err := n.enterHistory(q.History); err != nil {
			return failed(notStored, err)
		}
		return reply{Fate: answered, History: q.History}
	case kindCompare:
		return n.compareReply(q.Entries)
	}
	if len(q.Via) == 0 {
		q.Via = []string{from} // the leader reads in Via who asks
	}
	return n.route(within, q)
}
