package parser_test

import (
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
	"github.com/parley-sim/parley/scenarios/model"
)

func TestMachines(t *testing.T) {
	const head = "scenario: m\ncapitals: {a: , b: }\n"
	s, err := parser.Parse("m.yaml", []byte(head+"machines: {trailing_logs: 0, snapshot_threshold: 4, snapshot_interval: 20ms, settle_within: 5s}\n"))
	if err != nil {
		t.Fatal(err)
	}
	zero := uint64(0)
	testutil.CheckEqual(t, "settings of the nodes", s.Machines, model.Machines{TrailingLogs: &zero, SnapshotThreshold: 4, SnapshotInterval: 20 * time.Millisecond,
		SettleWithin: 5 * time.Second})
	if s, err = parser.Parse("m.yaml", []byte(head+"machines:\n")); err != nil {
		t.Fatal(err)
	}
	testutil.CheckEqual(t, "settings of the nodes, if the file gives none", s.Machines, model.Machines{})
	for line, want := range map[string]string{
		"machines: {trailing_logs: 1000000001}": "from 0 to 1000000000",
		"machines: {trailing_logs: -1}":         "machines.trailing_logs",
		"machines: {snapshot_threshold: 0}":     "machines.snapshot_threshold",
		"machines: {snapshot_interval: 1ms}":    "from 5ms to 1h",
		"machines: {settle_within: 1d}":         "200ms or 1.5s",
		"machines: {settle_within: 2m}":         "from 3s to 1m",
		"machines: {trailing_log: 3}":           `did you mean "trailing_logs"`,
		"machines: [1]":                         "must be a mapping",
		"machines: {snapshot_interval: [20ms]}": "machines.snapshot_interval",
	} {
		_, err := parser.Parse("m.yaml", []byte(head+line+"\n"))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got the error %v, want %q in it", line, err, want)
		}
	}
}
