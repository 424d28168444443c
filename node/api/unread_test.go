package api

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
)

// shakyNode is kyiv's node, which can be cut off, restarted and restored.
type shakyNode struct {
	*fake
	t       *testing.T
	handler http.Handler
	client  *Client
	held    []terms.Move // sent during a cut; they arrive when it ends

	made     int            // how many texts and histories there have been; it makes each one unique
	restored map[string]int // by plan: its version in the first restored backup that had it
}

func newShakyNode(t *testing.T) *shakyNode {
	n := &shakyNode{fake: newFake(t, "kyiv"), t: t, restored: map[string]int{}}
	n.client = NewClient(&http.Client{Transport: headerTransport{"kyiv", n}}, "http://kyiv")
	n.client.pause = func(context.Context, int) error { return context.Canceled }
	n.start(false)
	return n
}

func (n *shakyNode) start(restarted bool) {
	n.handler = handlerOf(n, Options{Identify: identifyByHeader, Clock: stoppedClock, Restarted: restarted})
}

func (n *shakyNode) RoundTrip(r *http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	n.handler.ServeHTTP(w, r)
	return w.Result(), nil
}

func (n *shakyNode) Submit(ctx context.Context, m terms.Move) (node.Receipt, error) {
	m.History = n.state.History()
	if n.readErr == nil {
		return n.fake.Submit(ctx, m)
	}
	m.Capital = n.id
	if m.Number == 0 {
		m.Number = n.state.LastNumber(n.id) + 1
	}
	n.held = append(n.held, m)
	return node.Receipt{Outcome: node.Unknown, MayBeRecorded: true, InDoubt: true, Number: m.Number}, node.ErrUnknown
}

func (n *shakyNode) heal() {
	for _, m := range n.held {
		n.apply(m)
	}
	n.held, n.readErr = nil, nil
}

// restore keeps the first moves of the record, and begins a new history.
func (n *shakyNode) restore(length int) {
	backup := n.record[1:length]
	n.fake, n.held = newFake(n.t, "kyiv"), nil
	for _, e := range backup {
		n.apply(e.Move)
	}
	n.made++
	history := terms.Move{Verb: terms.VerbHistory, Conference: "test", History: fmt.Sprintf("%016x", n.made),
		Text: "restored", Time: stoppedClock()}
	if r := n.apply(history); r.Refused {
		n.t.Fatal(r.Reason)
	}
	clear(n.restored)
	for i, e := range n.record {
		for _, plan := range unreadPlans {
			if e.Move.Verb == terms.VerbHistory && n.restored[plan] == 0 {
				n.restored[plan] = record.MovesOf(n.record[:i]).TextOf(plan).Version
			}
		}
	}
	n.start(true)
}

// newText returns a proposal or an amendment that no other move equals.
func (n *shakyNode) newText(verb terms.Verb, plan string) terms.Move {
	n.made++
	m := terms.Move{Verb: verb, Plan: plan, NoConsent: true, Text: fmt.Sprint("text ", n.made)}
	days := []terms.Setting{{Term: "days", Value: terms.Span(terms.Day * terms.Duration(n.made))}}
	if verb == terms.VerbPropose {
		m.Draft = &terms.Draft{Procedure: "plain", Terms: days}
	} else {
		m.Set = days
	}
	return m
}

func (n *shakyNode) asLondon(m terms.Move) {
	m.Capital, m.Number, m.Time, m.History = "london", n.state.LastNumber("london")+1, stoppedClock(), n.state.History()
	n.apply(m)
}

var unreadPlans = []string{"peace", "aid"}

func TestAYesNeverCountsForAnUnreadText(t *testing.T) {
	cases := map[string]int{}
	for seed := range uint64(150) {
		n, random := newShakyNode(t), rand.New(rand.NewPCG(seed, 2))
		known := map[string]bool{} // by the comment of the move that made it: kyiv has read, written or named this text
		named := map[string]bool{} // by its comment: this yes has named a version
		var last terms.Move        // kyiv's last move, with its number
		checked := 0
		for step := range 60 {
			plan := unreadPlans[random.IntN(len(unreadPlans))]
			current := record.MovesOf(n.record).TextOf(plan)
			submit := []submitFunc{(*Client).Submit, (*Client).SubmitUntilKnown}[random.IntN(2)]
			switch event := random.IntN(20); {
			case current.Made == nil:
				n.asLondon(n.newText(terms.VerbPropose, plan))
			case event < 3:
				n.asLondon(n.newText(terms.VerbAmend, plan))
			case event == 3:
				n.asLondon(terms.Move{Verb: terms.VerbWithdraw, Plan: plan})
				n.asLondon(n.newText(terms.VerbPropose, plan))
			case event < 7:
				if _, err := n.client.Plan(t.Context(), plan, node.Linearizable); err == nil {
					known[current.Made.Move.Text] = true
				}
			case event == 7:
				n.readErr = node.ErrUnavailable
			case event < 10:
				n.heal()
			case event == 10:
				n.start(true)
			case event == 11 && seed%2 == 0:
				n.restore(1 + random.IntN(len(n.record)))
				checked, last = len(n.record), terms.Move{}
			case event == 12 && last.Number != 0:
				_, _ = submit(n.client, t.Context(), last)
			case event == 13:
				_, _ = submit(n.client, t.Context(), terms.Move{Verb: terms.VerbObject, Plan: plan})
			default:
				verb := []terms.Verb{terms.VerbConsent, terms.VerbAbstain, terms.VerbLift, terms.VerbAmend}[random.IntN(4)]
				last = terms.Move{Verb: verb, Plan: plan, Text: fmt.Sprint("yes ", step)}
				if verb == terms.VerbAmend {
					last = n.newText(verb, plan)
					last.NoConsent, known[last.Text] = false, true
				}
				if random.IntN(3) == 0 {
					last.Version, named[last.Text] = current.Version, true
				}
				a, _ := submit(n.client, t.Context(), last)
				last.Number = a.Number
				isAmbiguous := n.restored[plan] > 0 && current.Version > n.restored[plan]
				if a.Code == terms.RefusedUnseen && last.Version != 0 && !isAmbiguous {
					t.Fatalf("seed %d, step %d: a yes that names its version is refused: %s", seed, step, a.Reason)
				}
				if a.Code == terms.RefusedUnseen {
					cases[fmt.Sprint("refused, named: ", named[last.Text])]++
				}
			}
			for ; checked < len(n.record); checked++ {
				e := &n.record[checked]
				if e.Move.Capital != n.id || e.Result.Refused || !isYes(&e.Move) {
					continue
				}
				text, inBackup := record.MovesOf(n.record[:checked]).TextOf(e.Move.Plan), n.restored[e.Move.Plan]
				isAmbiguous := inBackup > 0 && text.Version > inBackup
				if text.Version == 1 || named[e.Move.Text] && !isAmbiguous {
					known[text.Made.Move.Text] = true
					continue
				}
				if !known[text.Made.Move.Text] {
					t.Fatalf("seed %d, step %d: kyiv's %s counts for version %d of %s, which it has not read (in the backup: %d)",
						seed, step, e.Move.Verb, text.Version, e.Move.Plan, inBackup)
				}
				cases[fmt.Sprint("counted, made after a restore: ", isAmbiguous)]++
			}
		}
	}
	if len(cases) != 4 {
		t.Errorf("not all cases have occurred: %v", cases)
	}
}

func TestAfterARestoreAVersionNeedsARead(t *testing.T) {
	n := newShakyNode(t)
	consent := terms.Move{Verb: terms.VerbConsent, Plan: "peace", Version: 2}
	want := func(when string, code terms.Refusal) MoveAnswer {
		t.Helper()
		a, err := n.client.SubmitUntilKnown(t.Context(), consent)
		if err != nil || a.Code != code {
			t.Fatalf("%s: got %+v, %v; want the code %q", when, a, err, code)
		}
		return a
	}
	n.asLondon(n.newText(terms.VerbPropose, "peace"))
	backup := slices.Clone(n.record)
	n.asLondon(n.newText(terms.VerbAmend, "peace"))
	_, _ = n.client.Plan(t.Context(), "peace", node.Local)
	n.restore(len(backup))
	n.asLondon(n.newText(terms.VerbAmend, "peace"))
	want("read before the restore", terms.RefusedUnseen)
	_ = n.client.NoteShown(t.Context(), "peace", 1)
	want("another version was shown", terms.RefusedUnseen)
	_, _ = n.client.Plan(t.Context(), "peace", node.Local)
	consent.Number = want("read after the restore", "").Number
	n.start(true)
	if a := want("a retry after a restart", ""); !a.Repeat {
		t.Errorf("the retry is a new move: %+v", a)
	}
	consent.Number = 0
	n.start(true)
	want("a new vote after a restart", terms.RefusedUnseen)
	_ = n.client.NoteShown(t.Context(), "peace", 2)
	want("the version was shown", "")

	n.start(true)
	draft := n.newText(terms.VerbAmend, "peace")
	draft.Version, consent.Version = 2, 3
	_, _ = n.client.Submit(t.Context(), draft)
	want("its own amendment of an unread text", terms.RefusedUnseen)
}

// lagging is a node that lacks the end of the record until it asks the leader.
type lagging struct {
	*shakyNode
	length int
}

func (l *lagging) Moves() record.Moves { return record.MovesOf(l.record[:l.length]) }

func (l *lagging) Read(ctx context.Context, c node.Consistency, see func(*terms.State)) (uint64, error) {
	if c == node.Linearizable {
		l.length = len(l.record)
	}
	return l.shakyNode.Read(ctx, c, see)
}

func TestANodeThatLacksTheRestoreAsksTheLeader(t *testing.T) {
	n := newShakyNode(t)
	n.asLondon(n.newText(terms.VerbPropose, "peace"))
	behind := &lagging{n, len(n.record)}
	n.restore(behind.length)
	n.asLondon(n.newText(terms.VerbAmend, "peace"))
	client, _ := serve(t, behind, Options{Clock: stoppedClock})
	a, err := client.Submit(t.Context(), terms.Move{Verb: terms.VerbConsent, Plan: "peace", Version: 2})
	if err != nil || a.Code != terms.RefusedUnseen {
		t.Errorf("got %+v, %v; want it refused as unseen", a, err)
	}
}
