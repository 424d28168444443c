package network_test

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/sim/bubble"
	"github.com/parley-sim/parley/sim/network"
)

func cut(f *network.Faults)  { f.Cut = true }
func hold(f *network.Faults) { f.Held = true }
func heal(f *network.Faults) { *f = network.Faults{} }

func slow(by time.Duration) func(*network.Faults) { return func(f *network.Faults) { f.Slow = by } }
func drop(share float64) func(*network.Faults)    { return func(f *network.Faults) { f.Drop = share } }

// counts says how often each event happened to each kind of message. For example, "sent call" is
// the key for the number of calls that were sent, with their answers.
type counts map[string]int

// trace counts an event. It is for Config.Trace.
func (c counts) trace(m network.Message) { c[m.Event.String()+" "+m.Kind.String()]++ }

// expect fails the test if the counts are different from want.
func (c counts) expect(t *testing.T, want counts) {
	t.Helper()
	if !maps.Equal(c, want) {
		t.Errorf("counted the events %v, want %v", c, want)
	}
}

// inBubble runs a test in virtual time.
func inBubble(t *testing.T, f func()) {
	t.Helper()
	if err := bubble.Run(bubble.Options{Seed: 1}, f); err != nil {
		t.Fatal(err)
	}
}

// echo connects capitals that answer each call with "id: body".
func echo(n *network.Network, ids ...string) {
	for _, id := range ids {
		n.Up(id)
		n.Handle(id, func(_ context.Context, _ string, body []byte) []byte {
			return append([]byte(id+": "), body...)
		})
	}
}

// call makes a call with a timeout of one second. It also returns how long the call took.
func call(n *network.Network, from, to, body string) (string, time.Duration, error) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	began := time.Now()
	answer, err := n.Call(ctx, from, to, []byte(body))
	return string(answer), time.Since(began), err
}

func TestCall(t *testing.T) {
	inBubble(t, func() {
		events := counts{}
		n := network.New(network.Config{Trace: events.trace})
		defer n.Close()
		echo(n, "paris", "kyiv")
		answer, took, err := call(n, "paris", "kyiv", "hello")
		if answer != "kyiv: hello" || err != nil {
			t.Errorf("paris called kyiv with \"hello\": got the answer %q and the error %v, want \"kyiv: hello\"", answer, err)
		}
		if took < time.Millisecond || took > 6*time.Millisecond {
			t.Errorf("the call took %v, want 1 to 6 ms: the delays of two messages", took)
		}
		events.expect(t, counts{"sent call": 2, "delivered call": 2})
		if sent := n.Sent(); sent[network.Call] != 2 {
			t.Errorf("Sent counts %d messages of the kind call, want 2: the request and the answer", sent[network.Call])
		}
	})
}

func TestCutOneWay(t *testing.T) {
	inBubble(t, func() {
		n := network.New(network.Config{})
		defer n.Close()
		echo(n, "paris", "kyiv")
		received := 0
		n.Handle("kyiv", func(context.Context, string, []byte) []byte { received++; return nil })

		n.Change("paris", "kyiv", cut)
		if _, took, err := call(n, "paris", "kyiv", ""); !errors.Is(err, context.DeadlineExceeded) || took != time.Second {
			t.Errorf("the link of the request is cut: got the error %v after %v, want a timeout after 1s", err, took)
		}
		bubble.Wait() // without Wait, the next read could be a data race
		if received != 0 {
			t.Error("a request arrived over a cut link")
		}

		n.Change("paris", "kyiv", heal)
		n.Change("kyiv", "paris", cut)
		if _, took, err := call(n, "paris", "kyiv", ""); !errors.Is(err, context.DeadlineExceeded) || took != time.Second {
			t.Errorf("the link of the answer is cut: got the error %v after %v, want a timeout after 1s", err, took)
		}
		bubble.Wait() // without Wait, the next read could be a data race
		if received != 1 {
			t.Errorf("the request arrived %d times, want once: only the link of the answer was cut", received)
		}

		healAll(n, "paris", "kyiv")
		if _, _, err := call(n, "paris", "kyiv", ""); err != nil {
			t.Errorf("got the error %v after the links were healed", err)
		}
	})
}

func TestCutLosesMessages(t *testing.T) {
	inBubble(t, func() {
		events := counts{}
		n := network.New(network.Config{Trace: events.trace})
		defer n.Close()
		echo(n, "paris", "kyiv")
		time.AfterFunc(100*time.Microsecond, func() { n.Change("paris", "kyiv", cut); n.Change("kyiv", "paris", cut) })
		if _, _, err := call(n, "paris", "kyiv", ""); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("the link was cut while the request was on its way: got the error %v, want a timeout", err)
		}
		bubble.Wait() // without Wait, the next read could be a data race
		events.expect(t, counts{"sent call": 1, "lost call": 1})
	})
}

func TestSlow(t *testing.T) {
	inBubble(t, func() {
		n := network.New(network.Config{})
		defer n.Close()
		echo(n, "paris", "kyiv")
		n.Change("kyiv", "paris", slow(200*time.Millisecond))
		if _, took, err := call(n, "paris", "kyiv", ""); err != nil || took < 201*time.Millisecond || took > 206*time.Millisecond {
			t.Errorf("the link of the answer is slow: got the error %v after %v, want an answer after 201 to 206 ms", err, took)
		}
		healAll(n, "paris", "kyiv")
		if _, took, err := call(n, "paris", "kyiv", ""); err != nil || took > 6*time.Millisecond {
			t.Errorf("the link is healed: got the error %v after %v, want an answer after 1 to 6 ms", err, took)
		}
	})
}

func TestDropRate(t *testing.T) {
	lostCalls := func(seed int64) (calls []int) {
		inBubble(t, func() {
			n := network.New(network.Config{Seed: seed})
			defer n.Close()
			echo(n, "paris", "kyiv")
			n.Change("paris", "kyiv", drop(0.3))
			for i := range 200 {
				if _, _, err := call(n, "paris", "kyiv", ""); err != nil {
					calls = append(calls, i)
				}
			}
			n.Change("paris", "kyiv", drop(1))
			if _, _, err := call(n, "paris", "kyiv", ""); err == nil {
				t.Error("a link with the drop rate 1 delivered a request")
			}
		})
		return calls
	}
	first := lostCalls(1)
	if len(first) < 40 || len(first) > 80 {
		t.Errorf("%d of 200 calls were lost at a rate of 0.3, want 40 to 80", len(first))
	}
	if !slices.Equal(first, lostCalls(1)) {
		t.Error("two runs with the seed 1 lost different calls, want the same")
	}
	if slices.Equal(first, lostCalls(2)) {
		t.Error("runs with the seeds 1 and 2 lost the same calls, want different ones")
	}
}

func TestHoldKeepsOrder(t *testing.T) {
	inBubble(t, func() {
		n := network.New(network.Config{})
		defer n.Close()
		echo(n, "paris", "kyiv")
		var got []string
		n.Handle("kyiv", func(_ context.Context, _ string, body []byte) []byte {
			got = append(got, string(body))
			return nil
		})
		n.Change("paris", "kyiv", hold)
		var want []string
		for i := range 20 {
			body := string(rune('a' + i))
			want = append(want, body)
			go func() { _, _, _ = call(n, "paris", "kyiv", body) }()
			time.Sleep(3 * time.Second) // the caller gives up, but its message stays on the link
		}
		if f := n.InFlight(); f != 0 {
			t.Errorf("%d requests are in flight, want 0: held messages do not count", f)
		}
		n.Down("paris") // its messages must still arrive
		n.Change("paris", "kyiv", heal)
		if f := n.InFlight(); f != 20 {
			t.Errorf("%d requests are in flight after the release, want 20", f)
		}
		time.Sleep(time.Second)
		bubble.Wait() // without Wait, the next read could be a data race
		if !slices.Equal(got, want) {
			t.Errorf("kyiv received the messages %v, want %v: the order in which they were sent", got, want)
		}
		if f := n.InFlight(); f != 0 {
			t.Errorf("%d requests are in flight at the end, want 0", f)
		}
	})
}

// TestCloseBeforeRequestArrives closes the network before a request arrives, while the link for the
// answer is held. It checks that no goroutine waits for ever.
func TestCloseBeforeRequestArrives(t *testing.T) {
	inBubble(t, func() {
		n := network.New(network.Config{})
		echo(n, "kyiv", "paris")
		n.Change("kyiv", "paris", slow(5*time.Second))
		n.Change("paris", "kyiv", hold)
		call(n, "kyiv", "paris", "hello")
		n.Close()
	})
}

func TestReleaseBeforeTimeout(t *testing.T) {
	inBubble(t, func() {
		n := network.New(network.Config{})
		defer n.Close()
		echo(n, "paris", "kyiv")
		for _, link := range [][2]string{{"paris", "kyiv"}, {"kyiv", "paris"}} {
			n.Change(link[0], link[1], hold)
			time.AfterFunc(300*time.Millisecond, func() { n.Change(link[0], link[1], heal) })
			answer, took, err := call(n, "paris", "kyiv", "x")
			if answer != "kyiv: x" || err != nil || took < 300*time.Millisecond {
				t.Errorf("the link %v was held for 300 ms: got the answer %q and the error %v after %v, want \"kyiv: x\" after at least 300 ms", link, answer, err, took)
			}
		}
	})
}

func TestDownRefuses(t *testing.T) {
	inBubble(t, func() {
		n := network.New(network.Config{})
		defer n.Close()
		echo(n, "paris", "kyiv")
		n.Down("kyiv")
		if _, took, err := call(n, "paris", "kyiv", ""); !errors.Is(err, network.ErrRefused) || took < time.Millisecond || took > 6*time.Millisecond {
			t.Errorf("kyiv is down: got the error %v after %v, want ErrRefused after 1 to 6 ms", err, took)
		}
		if _, took, err := call(n, "kyiv", "paris", ""); !errors.Is(err, network.ErrClosed) || took == 0 {
			t.Errorf("the caller is down: got the error %v after %v, want ErrClosed after a delay", err, took)
		}
		n.Change("kyiv", "paris", cut) // this link carries the refusal
		if _, _, err := call(n, "paris", "kyiv", ""); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("the link of the refusal is cut: got the error %v, want a timeout", err)
		}
		healAll(n, "paris", "kyiv")
		n.Up("kyiv")
		if _, _, err := call(n, "paris", "kyiv", ""); !errors.Is(err, network.ErrRefused) {
			t.Errorf("kyiv has no handler: got the error %v, want ErrRefused", err)
		}
	})
}

func TestDownWhileServingResets(t *testing.T) {
	inBubble(t, func() {
		n := network.New(network.Config{})
		defer n.Close()
		echo(n, "paris", "kyiv")
		n.Handle("kyiv", func(ctx context.Context, _ string, _ []byte) []byte {
			<-ctx.Done()
			return []byte("too late")
		})
		time.AfterFunc(100*time.Millisecond, func() {
			if n.InFlight() != 1 {
				t.Errorf("%d requests are in flight, want 1: a request counts until it has its answer", n.InFlight())
			}
			n.Down("kyiv")
		})
		if answer, _, err := call(n, "paris", "kyiv", ""); !errors.Is(err, network.ErrReset) {
			t.Errorf("kyiv went down before it answered: got the answer %q and the error %v, want ErrReset", answer, err)
		}
	})
}

func TestCallerGoesDown(t *testing.T) {
	inBubble(t, func() {
		n := network.New(network.Config{})
		defer n.Close()
		echo(n, "paris", "kyiv")
		received := 0
		n.Handle("kyiv", func(context.Context, string, []byte) []byte { received++; return nil })
		time.AfterFunc(100*time.Microsecond, func() { n.Down("paris") })
		if _, _, err := call(n, "paris", "kyiv", ""); !errors.Is(err, network.ErrClosed) {
			t.Errorf("the caller went down during its call: got the error %v, want ErrClosed", err)
		}
		time.Sleep(time.Second)
		bubble.Wait() // without Wait, the next read could be a data race
		if received != 1 {
			t.Errorf("the request arrived %d times, want once: the request was sent before the caller went down", received)
		}
	})
}

func TestCallTimeoutWithoutDeadline(t *testing.T) {
	inBubble(t, func() {
		n := network.New(network.Config{})
		defer n.Close()
		echo(n, "paris", "kyiv")
		n.Change("paris", "kyiv", cut)
		began := time.Now()
		_, err := n.Call(context.Background(), "paris", "kyiv", nil)
		if !errors.Is(err, network.ErrTimeout) || time.Since(began) != 10*time.Second {
			t.Errorf("a call without a deadline, on a cut link: got the error %v after %v, want ErrTimeout after 10s", err, time.Since(began))
		}
	})
}

func TestTraceShowsEveryEvent(t *testing.T) {
	inBubble(t, func() {
		var lines []string
		n := network.New(network.Config{Trace: func(m network.Message) {
			lines = append(lines, strings.Join([]string{m.Event.String(), m.From, m.To, m.Kind.String()}, " "))
		}})
		defer n.Close()
		echo(n, "paris", "kyiv")
		n.Change("kyiv", "paris", hold)
		time.AfterFunc(100*time.Millisecond, func() { n.Change("kyiv", "paris", heal) })
		if _, _, err := call(n, "paris", "kyiv", ""); err != nil {
			t.Fatal(err)
		}
		n.Down("kyiv")
		_, _, _ = call(n, "paris", "kyiv", "")
		want := []string{
			"sent paris kyiv call", "delivered paris kyiv call",
			"sent kyiv paris call", "held kyiv paris call", "delivered kyiv paris call",
			"sent paris kyiv call", "lost paris kyiv call", // kyiv is down ...
			"sent kyiv paris call", "delivered kyiv paris call", // ... so the network refuses the request
		}
		if !slices.Equal(lines, want) {
			t.Errorf("the trace has the events\n%s\nwant\n%s", strings.Join(lines, "\n"), strings.Join(want, "\n"))
		}
		if n.TraceHash() == 0 {
			t.Error("TraceHash returned 0, want the hash of the events")
		}
	})
}

func TestSimultaneousMessages(t *testing.T) {
	inBubble(t, func() {
		arrivals := make(map[time.Duration]int)
		n := network.New(network.Config{Trace: func(m network.Message) {
			if m.Event == network.Delivered {
				arrivals[m.At]++
			}
		}})
		defer n.Close()
		echo(n, "hub")
		for i := range 193 {
			echo(n, string(rune('a'+i)))
		}
		for i := range 193 {
			go func() { _, _, _ = call(n, "hub", string(rune('a'+i)), "") }()
		}
		time.Sleep(time.Second)
		bubble.Wait() // without Wait, the next read could be a data race
		if len(arrivals) != 2*193 {
			t.Errorf("%d messages arrived at %d different times, want a different time for each", 2*193, len(arrivals))
		}
	})
}

// healAll ends the faults of all links between some capitals.
func healAll(n *network.Network, ids ...string) {
	for _, from := range ids {
		for _, to := range ids {
			if from != to {
				n.Change(from, to, func(f *network.Faults) { *f = network.Faults{} })
			}
		}
	}
}
