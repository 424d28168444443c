package api

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"net/http/httptrace"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
)

// cutOff is a node that reaches no quorum for a while, with its interface. It must run in virtual time.
type cutOff struct {
	*fake
	from, until time.Time

	own     sync.Mutex // protects the fields below
	random  *rand.Rand
	handler http.Handler
	process context.Context
	stop    context.CancelFunc
	copies  sync.WaitGroup  // of moves that are on their way to the leader
	sent    map[string]bool // the texts of the moves that have left the node
}

func newCutOff(t *testing.T, seed uint64, from, until time.Duration) *cutOff {
	time.Sleep(time.Until(stoppedClock().Time()))
	n := &cutOff{fake: newFake(t, "kyiv"), from: time.Now().Add(from), until: time.Now().Add(until),
		random: rand.New(rand.NewPCG(seed, 2)), sent: map[string]bool{}}
	n.write()
	n.start()
	return n
}

// start begins a new process, which remembers only the record.
func (n *cutOff) start() {
	n.own.Lock()
	defer n.own.Unlock()
	isRestart := n.stop != nil
	if isRestart {
		n.stop()
	}
	n.process, n.stop = context.WithCancel(context.Background())
	n.handler = handlerOf(n, Options{Identify: func(*http.Request) (string, error) { return n.id, nil }, Clock: wallClock, Restarted: isRestart})
}

func (n *cutOff) upTo(most time.Duration) time.Duration {
	n.own.Lock()
	defer n.own.Unlock()
	return 1 + time.Duration(n.random.Int64N(int64(most)))
}

// delay returns when the leader gets a message that leaves now.
func (n *cutOff) delay() time.Duration {
	if d := n.upTo(300 * time.Millisecond); time.Now().Add(d).Before(n.from) {
		return d
	}
	return max(0, time.Until(n.until)) + n.upTo(300*time.Millisecond)
}

func (n *cutOff) Read(ctx context.Context, c node.Consistency, see func(*terms.State)) (uint64, error) {
	if c == node.Linearizable {
		select {
		case <-time.After(n.delay()):
		case <-ctx.Done():
			return 0, node.ErrUnavailable
		}
	}
	return n.fake.Read(ctx, c, see)
}

// Submit sends a copy that arrives even if its caller has left.
func (n *cutOff) Submit(ctx context.Context, m terms.Move) (node.Receipt, error) {
	if m.Number == 0 {
		if _, err := n.Read(ctx, node.Linearizable, func(s *terms.State) { m.Number = s.LastNumber(n.id) + 1 }); err != nil {
			return node.Receipt{Outcome: node.Unknown}, node.ErrNotRecorded
		}
	}
	n.own.Lock()
	n.sent[m.Text] = true
	n.own.Unlock()
	var receipt node.Receipt
	var err error
	arrived := make(chan struct{})
	n.copies.Go(func() {
		time.Sleep(n.delay())
		receipt, err = n.fake.Submit(ctx, m)
		close(arrived)
	})
	select {
	case <-arrived:
		return receipt, err
	case <-ctx.Done():
		return node.Receipt{Outcome: node.Unknown, MayBeRecorded: true, InDoubt: true, Number: m.Number}, node.ErrUnknown
	}
}

func (n *cutOff) RoundTrip(r *http.Request) (*http.Response, error) {
	n.own.Lock()
	handler, process := n.handler, n.process
	n.own.Unlock()
	if trace := httptrace.ContextClientTrace(r.Context()); trace != nil {
		trace.WroteHeaders()
	}
	ctx, cancel := context.WithCancel(r.Context())
	defer cancel()
	defer context.AfterFunc(process, cancel)()
	answer := httptest.NewRecorder()
	handler.ServeHTTP(answer, r.Clone(ctx))
	if process.Err() != nil {
		return nil, errors.New("the connection was lost")
	}
	return answer.Result(), nil
}

func (n *cutOff) client() *Client { return NewClient(&http.Client{Transport: n}, "http://kyiv") }

// givenMove is a move of one of a capital's clients.
type givenMove struct {
	terms.Move
	at      time.Time
	version int    // of the plan at that time
	about   string // the step or report that it confirms or denies
	answer  MoveAnswer
}

// verify makes it a move that confirms or denies a step or a report.
func (m *givenMove) verify(random *rand.Rand) {
	m.Verb = []terms.Verb{terms.VerbConfirm, terms.VerbObject}[random.IntN(2)]
	m.Plan, m.Against = []string{"peace", ""}[random.IntN(2)], []string{"", "london", "paris"}[random.IntN(3)]
	if m.about = []string{"guns", "mines", "shots"}[random.IntN(3)]; m.about != "shots" {
		m.Step = m.about
		return
	}
	m.Incident = m.about
	if m.Verb == terms.VerbConfirm && random.IntN(2) == 0 {
		m.Verb, m.Plan = terms.VerbReport, "peace"
	}
}

func (m *givenMove) isNo() bool { return m.Verb == terms.VerbVeto || m.Verb == terms.VerbObject }

func (m *givenMove) isOnSame(other *givenMove) bool {
	if m.about == "" {
		return other.about == "" && m.Plan == other.Plan
	}
	return m.about == other.about && (m.Against == other.Against || m.Against == "" || other.Against == "")
}

// giveMoves lets several clients of the capital make a move each, at random times, and waits for their answers.
func (n *cutOff) giveMoves(t *testing.T, random *rand.Rand) []*givenMove {
	verbs := []terms.Verb{terms.VerbConsent, terms.VerbConsent, terms.VerbAbstain, terms.VerbLift, terms.VerbAmend, terms.VerbExtend,
		terms.VerbObject, terms.VerbObject, terms.VerbVeto}
	var moves []*givenMove
	var clients sync.WaitGroup
	verifies := random.IntN(3) == 0
	for i := range 2 + random.IntN(5) {
		m := &givenMove{Move: terms.Move{Verb: verbs[random.IntN(len(verbs))], Plan: "peace", Text: fmt.Sprint("move ", i)}}
		switch {
		case verifies && random.IntN(6) > 0:
			m.verify(random)
		case random.IntN(6) == 0:
			m.Plan = "other"
		case isYes(&m.Move):
			m.Version = random.IntN(2)
		}
		if m.Verb == terms.VerbAmend {
			m.NoConsent, m.Set = random.IntN(2) == 0, []terms.Setting{{Term: "days", Value: terms.Value{Kind: terms.KindDuration, Duration: terms.Week}}}
		}
		submit := (*Client).SubmitUntilKnown
		if random.IntN(4) == 0 {
			submit = (*Client).Submit // with neither a number nor an age
		}
		moves = append(moves, m)
		clients.Go(func() {
			time.Sleep(n.upTo(12 * time.Second))
			m.at, m.version = time.Now(), record.MovesOf(n.Record()).TextOf(m.Plan).Version
			m.answer, _ = submit(n.client(), within(t, time.Minute), m.Move)
		})
	}
	clients.Wait()
	n.copies.Wait()
	return moves
}

// TestAWaitingMoveNeverOverrulesALaterOne cuts a node off while several clients of its capital vote. Meanwhile
// another capital may amend the plan, and the node may restart.
func TestAWaitingMoveNeverOverrulesALaterOne(t *testing.T) {
	cancelledAfterSending := map[bool]int{}
	for seed := range uint64(600) {
		synctest.Test(t, func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 1))
			n := newCutOff(t, seed, time.Duration(random.IntN(5000))*time.Millisecond, time.Duration(5+random.IntN(10))*time.Second)
			restarts := random.IntN(4) == 0
			if restarts {
				defer time.AfterFunc(n.upTo(15*time.Second), n.start).Stop()
			}
			if random.IntN(4) == 0 {
				defer time.AfterFunc(n.upTo(15*time.Second), n.write).Stop()
			}
			moves := n.giveMoves(t, random)
			entries := n.Record()
			place := func(m *givenMove) int {
				return slices.IndexFunc(entries, func(e terms.Entry) bool { return e.Move.Text == m.Text })
			}
			for _, yes := range moves {
				isCancelled, hasLaterNo := yes.answer.Code == RefusedCancelled, false
				for _, no := range moves {
					if yes.isNo() || !no.isNo() || !no.isOnSame(yes) || !no.at.After(yes.at) {
						continue
					}
					hasLaterNo = true
					if place(no) >= 0 && place(yes) > place(no) {
						t.Errorf("seed %d: %s is recorded after the %s that was given %v later", seed, yes.Verb, no.Verb, no.at.Sub(yes.at))
					}
					if waited := yes.at.After(n.from) && no.at.Before(n.until); waited && !restarts && place(yes) >= 0 {
						t.Errorf("seed %d: %s is recorded, although it was still waiting when %s was given", seed, yes.Verb, no.Verb)
					}
				}
				switch at := place(yes); {
				case isCancelled && at >= 0:
					t.Errorf("seed %d: %s is recorded, but its client was told that it is cancelled", seed, yes.Verb)
				case isCancelled && !hasLaterNo && !restarts:
					t.Errorf("seed %d: %s is cancelled without a later no", seed, yes.Verb)
				case isCancelled:
					cancelledAfterSending[n.sent[yes.Text]]++
				case at >= 0 && isYes(&yes.Move) && !entries[at].Result.Refused && record.MovesOf(entries[:at]).TextOf(yes.Plan).Version > yes.version:
					t.Errorf("seed %d: %s counts for a version that came after it", seed, yes.Verb)
				}
			}
		})
	}
	if cancelledAfterSending[true] == 0 || cancelledAfterSending[false] == 0 {
		t.Errorf("cancelled moves, by whether they had been sent: %v; want both kinds", cancelledAfterSending)
	}
}

func TestACancelledMoveSaysWhyWithoutAQuorum(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newCutOff(t, 1, 0, time.Hour)
		var vetoing sync.WaitGroup
		defer vetoing.Wait()
		vetoing.Go(func() {
			time.Sleep(2 * time.Second)
			_, _ = n.client().SubmitUntilKnown(within(t, time.Minute), terms.Move{Verb: terms.VerbVeto, Plan: "peace"})
		})
		a, err := n.client().SubmitUntilKnown(within(t, time.Minute), terms.Move{Verb: terms.VerbConsent, Plan: "peace", Version: 1})
		if err != nil || a.Code != RefusedCancelled || !strings.Contains(a.Reason, "kyiv submitted a veto on peace") {
			t.Errorf("got %+v, %v; want it cancelled by the veto", a, err)
		}
	})
}

func TestOnlyAStatedAgeCancelsANumberedMove(t *testing.T) {
	for waited, want := range map[string]string{"": `"recorded"`, "0s": `"recorded"`, "1h": `"cancelled"`, "-1s": `"malformed"`, "soon": `"malformed"`} {
		for _, restarts := range []bool{false, true} {
			synctest.Test(t, func(t *testing.T) {
				n := newCutOff(t, 1, time.Hour, time.Hour)
				_, _ = n.client().Submit(t.Context(), terms.Move{Verb: terms.VerbObject, Plan: "peace"})
				if restarts {
					n.start()
				}
				got := n.post(t.Context(), "/v1/moves", waited, `{"verb":"consent","plan":"peace","version":1,"number":2}`)
				if !strings.Contains(got, want) {
					t.Errorf("with the age %s (restart: %v), got %s; want %s", cmp.Or(waited, "left out"), restarts, got, want)
				}
			})
		}
	}
}

// post submits a move without a client's retries, and returns the response.
func (n *cutOff) post(ctx context.Context, path, waited, move string) string {
	r := httptest.NewRequestWithContext(ctx, "POST", path, strings.NewReader(move))
	r.Header = http.Header{"Content-Type": {"application/json"}, headerWaited: {waited}}
	w := httptest.NewRecorder()
	n.handler.ServeHTTP(w, r)
	return w.Body.String()
}

func TestAVetoThatPassesAStandInCancelsOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newCutOff(t, 1, time.Hour, time.Hour)
		_, _ = n.client().Submit(t.Context(), standIn(1))
		for _, isRetry := range []bool{false, true} {
			time.Sleep(time.Minute)
			n.post(t.Context(), "/v1/moves", "", `{"verb":"veto","plan":"peace","number":1}`)
			got := n.post(t.Context(), "/v1/waiting", "30s", `{"verb":"consent","plan":"peace"}`)
			if strings.Contains(got, "cancelled") == isRetry {
				t.Errorf("a consent before the veto (a retry: %v) got %s", isRetry, got)
			}
		}
	})
}

func TestTheRetryOfAVetoCancelsNoLaterConsent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newCutOff(t, 1, time.Hour, time.Hour)
		n.submit = func(terms.Move) (node.Receipt, error, bool) {
			return node.Receipt{Outcome: node.Unknown, MayBeRecorded: true, InDoubt: true, Number: 1}, node.ErrUnknown, true
		}
		for _, move := range []string{`{"verb":"veto","plan":"peace"}`, `{"verb":"veto","plan":"peace","number":1}`} {
			time.Sleep(time.Minute)
			if got := n.post(t.Context(), "/v1/moves", "", move); !strings.Contains(got, `"unknown"`) {
				t.Fatalf("%s got %s; want an unknown outcome", move, got)
			}
		}
		if got := n.post(t.Context(), "/v1/waiting", "30s", `{"verb":"consent","plan":"peace"}`); strings.Contains(got, "cancelled") {
			t.Errorf("a consent between the veto and its retry got %s", got)
		}
	})
}

func TestAYesAgesWhileItsClientSleeps(t *testing.T) {
	for _, c := range []struct {
		verb       terms.Verb
		wall, want time.Duration
	}{{terms.VerbConsent, time.Hour, time.Hour}, {terms.VerbConsent, -time.Hour, time.Second}, {terms.VerbVeto, time.Hour, time.Second}} {
		if got := safeAge(&terms.Move{Verb: c.verb, Plan: "peace"}, time.Second, c.wall); got != c.want {
			t.Errorf("%s after 1s, or %v by the wall clock, has the age %v; want %v", c.verb, c.wall, got, c.want)
		}
	}
}
