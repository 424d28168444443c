package trace_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"reflect"
	"strings"
	"sync"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/network"
	"github.com/parley-sim/parley/sim/trace"
)

// scenarioText is a scenario in which a link is cut and a machine crashes. Its texts have accents
// and HTML.
const scenarioText = `
scenario: small
title: "Déjà vu — <b>bold</b>"
start: 2025-03-02T15:00:00Z
horizon: 10d
capitals:
  kyiv: {role: belligerent}
  moscow: {role: belligerent}
  london: {role: mediator}
terms:
  force: {choice: [none, un, coalition]}
procedures:
  plan:
    stages:
      - {name: parties, members: [kyiv, moscow], rule: {unanimous: true}, window: 5d}
plans:
  truce: {terms: {force: coalition}}
script:
  - {at: 0h, propose: truce, by: london}
  - {at: 1h, cut: [kyiv, london]}
  - {at: 2h, consent: truce, by: kyiv}
  - {at: 3h, veto: truce, by: moscow, citing: [force], saying: "</script><script>alert(1)</script>"}
  - {at: 1d, crash: moscow}
  - {at: 2d, restart: moscow}
`

// newRun plays the scenario, and returns the run with all messages and events.
func newRun(t testing.TB) *trace.Run {
	t.Helper()
	s, err := scenarios.Parse("small.yaml", []byte(scenarioText))
	if err != nil {
		t.Fatal(err)
	}
	run := &trace.Run{File: "small.yaml", Text: []byte(scenarioText), Scenario: s, Seed: s.Seed, On: "virtual"}
	var mu sync.Mutex
	run.Report, err = sim.Play(context.Background(), s, sim.Options{
		Trace: func(m network.Message) {
			mu.Lock()
			defer mu.Unlock()
			run.Messages = append(run.Messages, m)
		},
		Watch: func(e sim.Event) {
			mu.Lock()
			defer mu.Unlock()
			run.Events = append(run.Events, e)
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	return run
}

// write writes the trace of a run.
func write(w io.Writer, run *trace.Run) error {
	t := trace.NewWriter(w, run)
	for i := range run.Messages {
		t.Message(run.Messages[i])
	}
	for i := range run.Events {
		t.Event(run.Events[i])
	}
	return t.Close(run.Report, errors.New(run.Failed))
}

func encode(t testing.TB, run *trace.Run) []byte {
	t.Helper()
	var b bytes.Buffer
	if err := write(&b, run); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func TestWriteAndRead(t *testing.T) {
	run := newRun(t)
	b := encode(t, run)
	if !trace.IsTrace(b[:20]) {
		t.Errorf("IsTrace(%q) = false, want true", b[:20])
	}
	runs, err := trace.Read("x", bytes.NewReader(bytes.Repeat(b, 2)))
	if err != nil {
		t.Fatal(err)
	}
	if len(runs) != 2 {
		t.Fatalf("read %d runs, want 2", len(runs))
	}
	for _, got := range runs {
		if !reflect.DeepEqual(got.Events, run.Events) || len(got.Events) < 20 {
			t.Errorf("read %d events, want the same %d as in the run, and at least 20", len(got.Events), len(run.Events))
		}
		if len(got.Messages) != len(run.Messages) || len(got.Messages) < 50 {
			t.Fatalf("read %d messages, want %d, and at least 50", len(got.Messages), len(run.Messages))
		}
		for i := range got.Messages {
			want := run.Messages[i]
			want.Digest = 0 // a trace does not have the digests
			if got.Messages[i] != want {
				t.Fatalf("message %d: got %+v, want %+v", i, got.Messages[i], want)
			}
		}
		if got.Seed != run.Seed || got.On != run.On || string(got.Text) != string(run.Text) || got.Scenario.ID != "small" {
			t.Errorf("read the seed %d, the backend %s, the scenario %s and the text\n%s\nwant %d, %s, small and\n%s",
				got.Seed, got.On, got.Scenario.ID, got.Text, run.Seed, run.On, run.Text)
		}
		if got.Report.RecordHash != run.Report.RecordHash || len(got.Report.Record) != len(run.Report.Record) ||
			len(got.Report.Timeline) != len(run.Report.Timeline) || got.Report.Plans[0].Outcome != run.Report.Plans[0].Outcome {
			t.Errorf("read a report with the hash %x, %d recorded moves, %d items in the timeline and the outcome %s, want %x, %d, %d and %s",
				got.Report.RecordHash, len(got.Report.Record), len(got.Report.Timeline), got.Report.Plans[0].Outcome,
				run.Report.RecordHash, len(run.Report.Record), len(run.Report.Timeline), run.Report.Plans[0].Outcome)
		}
	}
}

// TestWatchingChangesNothing checks that a run has the same record if nobody watches it.
func TestWatchingChangesNothing(t *testing.T) {
	run := newRun(t)
	unwatched, err := sim.Play(context.Background(), run.Scenario, sim.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if unwatched.RecordHash != run.Report.RecordHash {
		t.Error("the record is different if the run is watched")
	}
}

func TestFailedRun(t *testing.T) {
	run := newRun(t)
	run.Report, run.Failed = nil, "the wires burned"
	runs, err := trace.Read("x", bytes.NewReader(encode(t, run)))
	if err != nil || runs[0].Report != nil || runs[0].Failed != "the wires burned" {
		t.Errorf("read %d runs with the error %v, want one run without a report, which failed with “the wires burned”", len(runs), err)
	}
}

func TestDamagedTrace(t *testing.T) {
	whole := string(encode(t, newRun(t)))
	lines := strings.SplitAfter(whole, "\n")
	lines = lines[:len(lines)-1]
	join := func(l []string) string { return strings.Join(l, "") }
	for name, c := range map[string]struct{ text, want string }{
		"empty":                 {"", "the file is empty"},
		"last line cut off":     {whole[:len(whole)-2], "its last line is truncated"},
		"without the last line": {join(lines[:len(lines)-1]), "its last line is missing"},
		"without a line":        {join(append(append([]string{}, lines[:5]...), lines[6:]...)), "it had"},
		"edited":                {strings.Replace(whole, `"from":"london"`, `"from":"moscow"`, 1), "checksum is different"},
		"newer version":         {strings.Replace(whole, `"version":3`, `"version":7`, 1), "has version 7, but this version of Parley reads only up to version 3"},
		"version 0":             {strings.Replace(whole, `"version":3`, `"version":0`, 1), "invalid trace version"},
		"only messages":         {lines[2], "it starts with a message between nodes"},
		"a scenario":            {"scenario: x\n", "a trace starts with"},
		"one word":              {"hello", "a trace starts with"},
		"wrong scenario":        {strings.Replace(whole, `scenario: small`, `scenarioo: small`, 1), "rejects the scenario in the trace"},
		"text after the end":    {whole + "hello\n", "not a Parley trace"},
	} {
		if name == "only messages" {
			for _, l := range lines {
				if strings.HasPrefix(l, `{"scenario"`) {
					c.text = l
					break
				}
			}
		}
		runs, err := trace.Read("run.trace", strings.NewReader(c.text))
		if err == nil || !strings.Contains(err.Error(), c.want) || !strings.HasPrefix(err.Error(), "run.trace:") {
			t.Errorf("%s: got %d runs and the error %v, want an error that starts with “run.trace:” and has %q in it", name, len(runs), err, c.want)
		}
	}
}

// TestChangedLines checks that Read returns an error if a line is removed, repeated or changed.
func TestChangedLines(t *testing.T) {
	lines := bytes.SplitAfter(bytes.TrimSuffix(encode(t, newRun(t)), []byte("\n")), []byte("\n"))
	changes := 0
	for i := 0; i < len(lines)-1; i += 11 {
		middle := len(lines[i]) / 2
		changed := bytes.Clone(lines[i])
		changed[middle] ^= 1
		for name, line := range map[string][]byte{"removed": nil, "repeated": bytes.Repeat(lines[i], 2), "changed": changed} {
			changes++
			all := bytes.Join([][]byte{bytes.Join(lines[:i], nil), line, bytes.Join(lines[i+1:], nil), []byte("\n")}, nil)
			if _, err := trace.Read("x", bytes.NewReader(all)); err == nil {
				t.Errorf("line %d was %s, but Read returned no error", i+1, name)
			}
		}
	}
	if changes < 60 {
		t.Errorf("tried only %d changes, want at least 60", changes)
	}
}

// brokenWriter is like a disk that becomes full: after a number of bytes, Write returns an error.
type brokenWriter struct{ left int } // left: how many more bytes can be written

func (w *brokenWriter) Write(b []byte) (int, error) {
	if w.left -= len(b); w.left < 0 {
		return 0, errors.New("the disk is full")
	}
	return len(b), nil
}

func TestWriteError(t *testing.T) {
	if err := write(&brokenWriter{20_000}, newRun(t)); err == nil || !strings.Contains(err.Error(), "the disk is full") {
		t.Errorf("write to a full disk: got the error %v, want one with “the disk is full”", err)
	}
}

func FuzzRead(f *testing.F) {
	// Each process of the fuzzer first runs these lines. To save time, they play no scenario.
	s, err := scenarios.Parse("small.yaml", []byte(scenarioText))
	if err != nil {
		f.Fatal(err)
	}
	whole := encode(f, &trace.Run{File: "small.yaml", Text: []byte(scenarioText), Scenario: s, Report: &sim.Report{},
		Messages: []network.Message{{Seq: 1, From: "kyiv", To: "london", Number: 1}, {Seq: 2, At: 2e6, Event: network.Lost, From: "kyiv", To: "london", Number: 1}},
		Events:   []sim.Event{{Kind: sim.EventUp, Capital: "kyiv"}, {Kind: sim.EventLine, From: "kyiv", To: "moscow", Line: &network.Faults{Cut: true}}}})
	f.Add(whole)
	f.Add(whole[:len(whole)/3])
	f.Add([]byte(fmt.Sprintf("{\"parley\":\"trace\",\"version\":1,\"text\":%q}\n{\"parley\":\"report\",\"report\":null}\n", scenarioText)))
	f.Add([]byte("{\"parley\":\"trace\",\"version\":9}\n"))
	f.Fuzz(func(t *testing.T, b []byte) {
		runs, err := trace.Read("x", bytes.NewReader(b))
		if (err == nil) != (len(runs) > 0) {
			t.Errorf("got %d runs and the error %v, want either runs or an error", len(runs), err)
		}
		for _, run := range runs {
			if run.Scenario == nil || run.Report == nil && run.Failed == "" {
				t.Errorf("got a run that has no scenario, or that has neither a report nor the reason why the run failed: %+v", run)
			}
		}
	})
}

func TestATraceKeepsItsRulesVersion(t *testing.T) {
	const text = "format: 2\ncapitals: [a, b]\nscript: [{propose: truce, by: a}]\n"
	for origin, want := range map[model.Origin]terms.Edition{model.StoredBy21: 6, model.Stored: 8} {
		s, err := scenarios.ParseFrom(origin, "s.yaml", []byte(text))
		if err != nil {
			t.Fatal(err)
		}
		runs, err := trace.Read("s.trace", bytes.NewReader(encode(t, &trace.Run{File: "s.yaml", Text: []byte(text), Scenario: s, Failed: "stopped"})))
		if err != nil {
			t.Fatal(err)
		}
		if got := runs[0].Scenario.Charter.Rules(); got != want {
			t.Errorf("rules version %d, want %d", got, want)
		}
	}
}
