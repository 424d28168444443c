package scenarios

import (
	"strings"
	"testing"
	"time"
)

func TestMachines(t *testing.T) {
	const head = "scenario: m\ncapitals: {a: , b: }\n"
	s, err := Parse("m.yaml", []byte(head+"machines: {trailing_logs: 0, snapshot_threshold: 4, snapshot_interval: 20ms, settle_within: 5s}\n"))
	if err != nil {
		t.Fatal(err)
	}
	zero := uint64(0)
	checkEqual(t, "settings of the nodes", s.Machines, Machines{TrailingLogs: &zero, SnapshotThreshold: 4, SnapshotInterval: 20 * time.Millisecond,
		SettleWithin: 5 * time.Second})
	if s, err = Parse("m.yaml", []byte(head+"machines:\n")); err != nil {
		t.Fatal(err)
	}
	checkEqual(t, "settings of the nodes, if the file gives none", s.Machines, Machines{})
	for line, want := range map[string]string{
		"machines: {trailing_logs: 1000000001}": "from 0 to 1000000000",
		"machines: {trailing_logs: -1}":         "machines.trailing_logs",
		"machines: {snapshot_threshold: 0}":     "machines.snapshot_threshold",
		"machines: {snapshot_interval: 1ms}":    "from 5ms to 1h0m0s",
		"machines: {settle_within: 1d}":         "uses Raft time",
		"machines: {settle_within: 2m}":         "from 3s to 1m0s",
		"machines: {trailing_log: 3}":           `did you mean "trailing_logs"`,
		"machines: [1]":                         "must be a mapping",
		"machines: {snapshot_interval: [20ms]}": "machines.snapshot_interval",
	} {
		_, err := Parse("m.yaml", []byte(head+line+"\n"))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got the error %v, want %q in it", line, err, want)
		}
	}
}

func TestReadAnswers(t *testing.T) {
	known := []string{"how-many", "outcome"}
	got, err := ReadAnswers("a.yaml", []byte("# predict\nhow-many: 2\noutcome:\n"), known)
	if err != nil || got["how-many"] != "2" || got["outcome"] != "" {
		t.Errorf("ReadAnswers = %v, %v; want map[how-many:2 outcome:] and no error", got, err)
	}
	for src, want := range map[string]string{
		"how-many: 2\n":                          `missing answer to question "outcome"`,
		"how-many: 2\noutcom: x\noutcome: x\n":   `did you mean "outcome"`,
		"how-many: [2]\noutcome: x\n":            "a.yaml:1:",
		"how-many: 2\nhow-many: 3\noutcome: x\n": "duplicate",
		"":                                       "a.yaml:1:1",
		"- 2\n":                                  "must be a mapping",
		"how-many: " + strings.Repeat("[", 2000) + "\n": "levels deep",
	} {
		_, err := ReadAnswers("a.yaml", []byte(src), known)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("the answers %.40q: got the error %v, want %q in it", src, err, want)
		}
	}
}

func FuzzReadAnswers(f *testing.F) {
	f.Add([]byte("a: 1\nb: two\n"))
	f.Add([]byte("a: [1\nb: &x *x"))
	f.Fuzz(func(t *testing.T, src []byte) {
		answers, err := ReadAnswers("a.yaml", src, []string{"a", "b"})
		if (err == nil) != (answers != nil) {
			t.Errorf("%q: got the answers %v and the error %v, want either answers or an error", src, answers, err)
		}
	})
}
