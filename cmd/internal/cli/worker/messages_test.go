package worker

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/network"
	"github.com/parley-sim/parley/sim/trace"
)

// TestMessagesApart checks that a run has all its messages, whether or not its trace has them.
func TestMessagesApart(t *testing.T) {
	text := []byte("scenario: x\ncapitals: {a: , b: , c: }\nscript: [{at: 1h, cut: [a, b]}, {at: 2h, say: hello, by: b}, {at: 3h, heal: all}]")
	s, err := scenarios.Parse("-", text)
	if err != nil {
		t.Fatal(err)
	}
	results := newPool(t, "worker-plays").PlayAll(t.Context(), []Job{{Scenario: s, Text: text}, {Scenario: s, Text: text, MessagesApart: true}, {Scenario: s}}, nil)
	runs, err := ReadRuns("the trace", results)
	if err != nil || len(runs) != 2 {
		t.Fatalf("got %d runs and the error %v, want 2 runs", len(runs), err)
	}
	for i, run := range runs {
		var sent uint64
		for _, m := range run.Messages {
			if m.Event == network.Sent {
				sent++
			}
		}
		if want := uint64(run.Report.Raft.Messages); sent < want || want == 0 {
			t.Errorf("run %d has %d messages, want the %d of its report", i, sent, want)
		}
	}
	lines := func(run *trace.Run) (all []network.Faults) { // a line that works again has no faults, which gob could take for no line
		for _, e := range run.Events {
			if e.Kind == sim.EventLine && e.Line != nil {
				all = append(all, *e.Line)
			}
		}
		return all
	}
	if got, want := lines(runs[1]), lines(runs[0]); !slices.Equal(got, want) || !slices.Contains(want, network.Faults{}) {
		t.Errorf("got the faults of lines %v, want %v, with a line that works again", got, want)
	}
	if whole, apart := len(results[0].Trace), len(results[1].Trace); apart > whole/2 {
		t.Errorf("without the messages, the trace has %d of %d bytes, want less than half", apart, whole)
	}
}

// TestPackedMessages checks that each field of a message returns as it was, except the digest.
func TestPackedMessages(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	var log messageLog
	want := make([]network.Message, 2000) // more than one chunk
	for i := range want {
		want[i] = network.Message{Seq: r.Uint64(), At: time.Duration(r.Int64()), Event: network.Event(r.IntN(4)), From: fmt.Sprint(r.IntN(200)), To: fmt.Sprint(r.IntN(200)),
			Kind: network.Kind(r.IntN(256)), Answer: r.IntN(2) == 0, Number: r.Uint64(), Term: r.Uint64(), Index: r.Uint64(), Entries: r.Int(), OK: r.IntN(2) == 0,
			LastTerm: r.Uint64(), Transfer: r.IntN(2) == 0, Request: r.Uint64(), Failure: []network.Failure{"", network.PeerDown, network.Declined}[r.IntN(3)]}
		log.addMessage(want[i])
	}
	if got, _, err := unpack(log.bytes()); err != nil || !slices.Equal(got, want) {
		t.Errorf("the messages have changed; error %v", err)
	}
	if fields := reflect.TypeFor[network.Message]().NumField(); fields != 17 {
		t.Errorf("a message has %d fields now: pack the new ones, too", fields)
	}
}
