package parser_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/model"
)

func TestTimesTakeMilliseconds(t *testing.T) {
	for step, want := range map[string][]model.Millis{ // the first and last time of each round, and the end of the fault
		"at: 1.005s, for: 1.250 s":                        {1005, 1005, 2255},
		"at: 1.5s, for: 300ms":                            {1500, 1500, 1800},
		"at: 1m1s500ms, until: 62.25s":                    {61500, 61500, 62250},
		"at: day 1 00:00:01.5, until: day 1 00:00:02.025": {1500, 1500, 2025},
		"at: 500ms..1.5s, for: 0.75 seconds":              {500, 1500, 1250},
		"at: 100..300ms, for: 2000ms":                     {100, 300, 2100},
		"at: 1s, for: 1ms, repeat: 2, every: 750ms":       {1000, 1000, 1001, 1750, 1750, 1751},
		"at: day 2, for: 1s, repeat: 2, every: 1.5s":      {86400_000, 86400_000, 86401_000, 86401_500, 86401_500, 86402_500},
	} {
		s, err := parser.Parse("test.yaml", []byte(threeNodes+"script: [{crash: south, "+step+"}]"))
		if err != nil {
			t.Errorf("%s: %v", step, err)
			continue
		}
		for i := range s.Script {
			x := &s.Script[i]
			got := [3]model.Millis{x.At.Least(), x.At.Most(), s.FaultEnd(x, x.At.Least())}
			if len(want) != 3*len(s.Script) || got != [3]model.Millis(want[3*i:]) {
				t.Errorf("%s: round %d has %d, want %d", step, i, got, want)
			}
		}
	}
}

func TestWhereAFractionOfASecondIsRefused(t *testing.T) {
	for text, want := range map[string]string{
		"procedure: {rule: majority, window: 1500ms}":            `only "at", "after"`,
		"expect: [{recorded: say, within: 1.5s}]":                `only "at", "after"`,
		"script: [{at: 0.0005s, crash: south}]":                  "whole number of milliseconds",
		"script: [{at: 1.5s, crash: south, until: 1200ms}]":      "must end after it starts",
		"horizon: 5s\nscript: [{at: 5001ms, crash: south}]":      "beyond the run's horizon",
		"script: [{at: 1500ms..1200ms, crash: south, for: 1ms}]": "1500ms is greater than 1200ms",
	} {
		if _, err := parser.Parse("test.yaml", []byte(threeNodes+text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", text, err, want)
		}
	}
}
