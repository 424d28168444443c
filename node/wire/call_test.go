package wire

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/internal/undertest"
)

func TestCalls(t *testing.T) {
	c := newConference(t, "kyiv", "moscow", "washington")
	kyiv, moscow := c.wires["kyiv"], c.wires["moscow"]
	if got := kyiv.Peers(); !slices.Equal(got, []string{"moscow", "washington"}) {
		t.Errorf("Peers = %q, want moscow and washington", got)
	}
	_, err := kyiv.Call(t.Context(), "moscow", []byte("hello"))
	if !errors.Is(err, node.ErrNotDelivered) || !strings.Contains(err.Error(), "moscow is not ready yet") {
		t.Errorf("a call before Handle: error %v, want %q with \"moscow is not ready yet\"", err, node.ErrNotDelivered)
	}
	moscow.Handle(echo)
	var group sync.WaitGroup
	for n := range 200 {
		group.Go(func() {
			want := fmt.Sprintf("kyiv says %d", n)
			if b, err := kyiv.Call(t.Context(), "moscow", fmt.Append(nil, n)); string(b) != want || err != nil {
				t.Errorf("a call with the text %d: got %q, %v; want %q", n, b, err, want)
			}
		})
	}
	group.Wait()
	kyiv.mu.Lock()
	if len(kyiv.conns) > maxCallConns {
		t.Errorf("%d connections are open for calls to one capital, want at most %d", len(kyiv.conns), maxCallConns)
	}
	kyiv.mu.Unlock()
	large := bytes.Repeat([]byte("x"), 2<<20)
	if b, err := kyiv.Call(t.Context(), "moscow", large); len(b) != len(large)+len("kyiv says ") || err != nil {
		t.Errorf("the answer to a call of 2 MiB has %d bytes (error %v), want %d", len(b), err, len(large)+len("kyiv says "))
	}
	if b, err := kyiv.Call(t.Context(), "moscow", nil); string(b) != "kyiv says " || err != nil {
		t.Errorf("an empty call: got %q, %v; want %q", b, err, "kyiv says ")
	}
	moscow.Handle(func(context.Context, string, []byte) []byte { return bytes.Repeat(large, 5) })
	if _, err := kyiv.Call(t.Context(), "moscow", nil); err == nil || errors.Is(err, node.ErrNotDelivered) ||
		!strings.Contains(err.Error(), "the response has 10485760 bytes; at most 9437184 are allowed") {
		t.Errorf("an answer of 10 MiB: error %v, want one that says how many bytes are allowed, and not %q", err, node.ErrNotDelivered)
	}
}

func TestCallsThatAreNotDelivered(t *testing.T) {
	c := newConference(t, "kyiv", "moscow", "washington", "london")
	if err := c.wires["moscow"].Close(); err != nil {
		t.Fatal(err)
	}
	c.book.set("berlin", c.book.address("washington"))
	other, err := identity.NewAuthority("other")
	if err != nil {
		t.Fatal(err)
	}
	c.change = func(o *Options) {
		o.Identity = newIdentity(t, other, "paris", identity.ValidFor(time.Hour))
	}
	c.open("paris")
	c.change = func(o *Options) { o.limits = limitsWith(func(l *limits) { l.request = 0 }) }
	c.open("oslo")
	c.wires["oslo"].Handle(echo)
	for to, want := range map[string]string{
		"moscow":  "moscow cannot be reached at 127.0.0.1:",
		"nowhere": `the address of "nowhere" is not known`,
		"berlin":  "berlin was expected at this address, but washington responded",
		"paris":   "it names capital paris of cluster other; this is cluster truce",
		"oslo":    "request body too large",
		"london":  "the request has 2097153 bytes; at most 2097152 are allowed",
	} {
		body := []byte("x")
		if to == "london" { // the request to london is too large
			body = make([]byte, 2<<20+1)
		}
		if _, err := c.wires["kyiv"].Call(t.Context(), to, body); !errors.Is(err, node.ErrNotDelivered) || !strings.Contains(err.Error(), want) {
			t.Errorf("a call to %s: error %v, want %q with the text %q", to, err, node.ErrNotDelivered, want)
		}
	}
	if _, err := c.wires["paris"].Call(t.Context(), "kyiv", nil); !errors.Is(err, node.ErrNotDelivered) {
		t.Errorf("a call from another cluster: error %v, want %v", err, node.ErrNotDelivered)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := c.wires["kyiv"].Call(ctx, "london", nil); !errors.Is(err, node.ErrNotDelivered) || !errors.Is(err, context.Canceled) {
		t.Errorf("a call with a cancelled context: error %v, want %v and %v", err, node.ErrNotDelivered, context.Canceled)
	}
	_ = c.wires["kyiv"].Close()
	if _, err := c.wires["kyiv"].Call(t.Context(), "london", nil); !errors.Is(err, node.ErrNotDelivered) || !errors.Is(err, ErrClosed) {
		t.Errorf("a call after Close: error %v, want %v and %v", err, node.ErrNotDelivered, ErrClosed)
	}
}

// TestCallsWithoutAnswer checks the error if a capital has received a call, but does not answer.
func TestCallsWithoutAnswer(t *testing.T) {
	c := newConference(t, "kyiv", "moscow")
	kyiv, got := c.wires["kyiv"], make(chan string, 10)
	testEnd := make(chan struct{})
	defer close(testEnd)
	wait := func(_ context.Context, _ string, body []byte) []byte {
		got <- string(body)
		<-testEnd
		return nil
	}
	c.wires["moscow"].Handle(wait)
	done := make(chan error, 1)
	call := func(ctx context.Context) {
		_, err := kyiv.Call(ctx, "moscow", []byte("x"))
		done <- err
	}
	go call(t.Context())
	receive(t, got, "the request")
	if err := c.wires["moscow"].Close(); err != nil {
		t.Fatal(err)
	}
	if err := receive(t, done, "the result of the call"); err == nil || errors.Is(err, node.ErrNotDelivered) {
		t.Errorf("moscow closes its wire before it answers: error %v, want an error other than %q", err, node.ErrNotDelivered)
	}

	c.open("moscow") // on the same port
	c.wires["moscow"].Handle(wait)
	ctx := manualDeadline{t.Context(), make(chan struct{})}
	go call(ctx)
	receive(t, got, "the request after a restart")
	close(ctx.expired)
	if err := receive(t, done, "the result of the call"); !errors.Is(err, context.DeadlineExceeded) || errors.Is(err, node.ErrNotDelivered) {
		t.Errorf("the deadline passes before moscow answers: error %v, want %q and not %q", err, context.DeadlineExceeded, node.ErrNotDelivered)
	}
	c.wires["moscow"].Handle(echo)
	if b, err := kyiv.Call(t.Context(), "moscow", []byte("again")); string(b) != "kyiv says again" || err != nil {
		t.Errorf("a call after two calls without an answer: got %q, %v; want %q", b, err, "kyiv says again")
	}
}

func TestFaultsOfCalls(t *testing.T) {
	c := newFaultyConference(t, "kyiv", "moscow")
	kyiv, moscow := c.wires["kyiv"], c.wires["moscow"]
	got := make(chan string, 100)
	moscow.Handle(func(_ context.Context, _ string, body []byte) []byte {
		got <- string(body)
		return body
	})
	call := func(body string, d time.Duration) error {
		ctx, cancel := context.WithTimeout(t.Context(), d)
		defer cancel()
		b, err := kyiv.Call(ctx, "moscow", []byte(body))
		if err == nil && string(b) != body {
			err = fmt.Errorf("got %q", b)
		}
		return err
	}
	wantTimeout := func(name string, err error) {
		t.Helper()
		if !errors.Is(err, context.DeadlineExceeded) || errors.Is(err, node.ErrNotDelivered) {
			t.Errorf("%s: error %v, want %q and not %q", name, err, context.DeadlineExceeded, node.ErrNotDelivered)
		}
	}
	const short, long = 50 * time.Millisecond, undertest.Patience
	if err := call("sound", long); err != nil || receive(t, got, "the call without faults") != "sound" {
		t.Error("a call without faults failed:", err)
	}
	kyiv.Faults().set("moscow", Line{Cut: true})
	wantTimeout("a call over a cut link", call("cut", short))
	kyiv.Faults().set("moscow", Line{})
	kyiv.Faults().set("moscow", Line{Drop: 1})
	wantTimeout("a call that is lost", call("drop", short))
	kyiv.Faults().set("moscow", Line{})

	moscow.Faults().set("kyiv", Line{Cut: true}) // loses the answers
	ctx, done := manualDeadline{t.Context(), make(chan struct{})}, make(chan error, 1)
	go func() {
		_, err := kyiv.Call(ctx, "moscow", []byte("answer cut"))
		done <- err
	}()
	if s := receive(t, got, "the request whose answer is lost"); s != "answer cut" {
		t.Errorf("a call whose answer is lost: moscow received %q, want %q", s, "answer cut")
	}
	close(ctx.expired)
	wantTimeout("a call whose answer is lost", receive(t, done, "the result of the call"))
	c.healAll()
	kyiv.Faults().set("moscow", Line{Delay: 40 * time.Millisecond})
	began := time.Now()
	if err, took := call("slow", long), time.Since(began); err != nil || took < 40*time.Millisecond || receive(t, got, "the delayed call") != "slow" {
		t.Errorf("a call with a delay of 40 ms: error %v, and it took %v; want no error, and 40 ms or more", err, took)
	}
	wantTimeout("a call with a delay of 40 ms and a time limit of 10 ms", call("slower", short/5))
	if s := receive(t, got, "the delayed call"); s != "slower" {
		t.Errorf("a delayed call after its time limit: moscow received %q, want %q", s, "slower")
	}
	kyiv.Faults().set("moscow", Line{Hold: true})
	for _, s := range []string{"1", "2", "3"} {
		wantTimeout("a held call", call(s, short/5))
	}
	if n := kyiv.Faults().countHeld("moscow"); n != 3 {
		t.Errorf("%d messages are held, want 3", n)
	}
	kyiv.Faults().set("moscow", Line{})
	for _, want := range []string{"1", "2", "3"} {
		if s := receive(t, got, "a held call"); s != want {
			t.Errorf("moscow received the held calls in the wrong order: got %q, want %q", s, want)
		}
	}
	if err := call("healed", long); err != nil {
		t.Error("a call failed after the end of all faults:", err)
	}
}

func FuzzReadHello(f *testing.F) {
	for _, h := range []hello{{}, {Version: version, History: "00000000000000a1", API: "127.0.0.1:7001"}} {
		var b bytes.Buffer
		if err := writeHello(&b, h); err != nil {
			f.Fatal(err)
		}
		if got, err := readHello(bytes.NewReader(b.Bytes())); err != nil || got.Version != h.Version || got.History != h.History {
			f.Fatalf("writeHello wrote %+v, but readHello returned %+v, %v", h, got, err)
		}
		f.Add(b.Bytes())
	}
	f.Add([]byte{0xff, 0xff, '{'})
	f.Add([]byte("\x00\x12{\"api\":\"kyiv:\x1b\"}"))
	f.Fuzz(func(t *testing.T, b []byte) {
		if h, err := readHello(bytes.NewReader(b)); err == nil && h.API != "" && !addressPattern().MatchString(h.API) {
			t.Errorf("readHello accepted the invalid address %q", h.API)
		}
	})
}

// manualDeadline is a context whose deadline passes when the test closes the channel "expired".
type manualDeadline struct {
	context.Context
	expired chan struct{}
}

func (d manualDeadline) Done() <-chan struct{} { return d.expired }

func (d manualDeadline) Err() error {
	select {
	case <-d.expired:
		return context.DeadlineExceeded
	default:
		return nil
	}
}
