package parser_test

import (
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
	"github.com/parley-sim/parley/scenarios/model"
)

const threeNodes = "format: 2\ncapitals: [north, south, isle]\n"

func TestSettleTakesATruthOrADuration(t *testing.T) {
	for written, want := range map[string]model.Step{
		"0": {NoSettle: true}, "false": {NoSettle: true}, "1": {}, "true": {},
		"5s": {SettleFor: 5 * time.Second}, "60s": {SettleFor: time.Minute},
	} {
		got := mustParse(t, "script: [{at: 1h, isolate: kyiv, settle: "+written+"}]").Script[0]
		testutil.CheckEqual(t, written, model.Step{NoSettle: got.NoSettle, SettleFor: got.SettleFor}, want)
	}
}

func TestMistakesInRaftTests(t *testing.T) {
	for text, want := range map[string]string{
		"script: [{at: 1h, isolate: south, settle: 61s}]":    "expected a duration from 100ms to",
		"script: [{at: 1h, isolate: south, settle: 5}]":      "200ms or 1.5s",
		"script: [{at: 1h, say: hi, by: south, settle: 5s}]": "true or false",
		"script: [{at: 1h, crash: follower}]":                "name a capital",
		"script: [{when: {logs: equal}, crash: south}]":      `cannot wait for "logs"`,
		"expect: [{node: south, logs: equal}]":               "at least two nodes",
		"expect: [{node: south, term: 2}]":                   "raft_term: 2",
		"expect: [{node: south, any: [{role: leader}]}]":     `its own "node"`,
		"expect: [{slowest: failover}]":                      "needs a limit",
		"expect: [{slowest: election, under: 1s}]":           "available: failover, commit",
		"expect: [{slowest: commit, under: 61s}]":            "expected a duration from 1ms to",
		"expect: [{leader: [south, isle], within: 2s}]":      "{slowest: failover",
		"script: [{when: {slowest: commit}, crash: south}]":  `cannot wait for "slowest"`,
		"expect: [{role: chief}]":                            "unknown Raft role",
	} {
		if _, err := parser.Parse("test.yaml", []byte(threeNodes+text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want an error with %q", text, err, want)
		}
	}
}

func TestATermOrAPlanCanBeNamedSlowest(t *testing.T) {
	for _, text := range []string{
		"script: [{propose: truce, terms: {slowest: convoy}, by: north}]\nexpect: [{slowest: convoy}]",
		"script: [{propose: slowest, by: north}]\nexpect: [{slowest: open}]",
		"script: [{propose: under, by: north}]\nexpect: [{under: open}]",
	} {
		if s, err := parser.Parse("test.yaml", []byte(threeNodes+text)); err != nil || s.BoundsRaftTime() {
			t.Errorf("%s: want an expectation about the plan, got the error %v", text, err)
		}
	}
}

func TestTheHintOnWithinCanBeFollowed(t *testing.T) {
	for _, claim := range []string{"node: north, role: follower", "logs: equal", "consented: north"} {
		for _, limit := range []string{"200ms", "soon", "5s", "2d", "day 3"} {
			file := func(rest string) []byte {
				return []byte(threeNodes + "script: [{propose: truce, by: north}]\nexpect: [{" + claim + rest + "]")
			}
			_, err := parser.Parse("test.yaml", file(", within: "+limit+"}"))
			if err == nil {
				t.Fatalf("%s: within: %s is accepted", claim, limit)
			}
			cure := ", at: " + limit + "}"
			if !strings.Contains(err.Error(), "use at: "+limit) {
				_, example, _ := strings.Cut(err.Error(), `remove "within"; a limit in Raft time is a separate expectation, such as `)
				if cure = "}, " + example; example == "" {
					t.Fatalf("%s: no hint to follow in %v", claim, err)
				}
			}
			if _, after := parser.Parse("test.yaml", file(cure)); after != nil {
				t.Errorf("following the hint of\n%v\ngives\n%v", err, after)
			}
		}
	}
}
