package parser_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/scenarios/internal/parser"
)

const wordsTop = "format: 2\ncapitals: [a, b, c]\n"

func TestWordsAboutRaftLeadToTheirSteps(t *testing.T) {
	const jitter, replies = "{slow: everything, by: 10ms..200ms}", "{cut: {from: everything, to: CAPITAL}}"
	for _, x := range [][2]string{ // a part of a file, and what its message has
		{"script: [{freeze: a}]", "{pause: a}"},
		{"script: [{compact: a}]", "{snapshot: a}"},
		{"raft: {pre_vote: false}", "machines: {pre_vote: false}"},
		{"expect: [{node: a, snapshots: 1}]", "snapshots_installed"},
		{"script: [{jitter: everything, by: 50ms}]", jitter},
		{"script: [{slow: everything, by: 50ms, jitter: 10ms}]", jitter},
		{"machines: {jitter: 10ms}", jitter},
		{"script: [{cut: [a, b], only: replies}]", replies},
		{"script: [{drop: [a, b], rate: 50%, only: replies}]", replies},
		{"script: [{propose: truce, by: a}, {resume: truce}]", "not on a plan"},
		{"script: [{resume: leader}]", `"resume: everything"`},
		{"script: [{slow: everything, by: 200ms..10ms}]", "put the smaller value first"},
		{"script: [{when: {node: a, reads: stale}, crash: a}]", `cannot wait for "reads"`},
	} {
		if _, err := parser.Parse("-", []byte(wordsTop+x[0])); !strings.Contains(fmt.Sprint(err), x[1]) {
			t.Errorf("%s: want a message with %s, got\n%v", x[0], x[1], err)
		}
	}
	for _, step := range []string{jitter, strings.ReplaceAll(replies, "CAPITAL", "b")} {
		if _, err := parser.Parse("-", []byte(wordsTop+"script: ["+step+"]")); err != nil {
			t.Errorf("the advice %s is refused: %v", step, err)
		}
	}
}

func TestAThresholdWithoutAnIntervalIsCheckedPromptly(t *testing.T) {
	for settings, want := range map[string]time.Duration{
		"{snapshot_threshold: 5}": 10 * time.Millisecond, "{snapshot_threshold: 5, snapshot_interval: 2s}": 2 * time.Second, "{pre_vote: true}": 0,
	} {
		s, err := parser.Parse("-", []byte(wordsTop+"machines: "+settings))
		if err != nil {
			t.Fatal(err)
		}
		if got := s.Machines.SnapshotInterval; got != want {
			t.Errorf("%s: the interval is %v, want %v", settings, got, want)
		}
	}
}
