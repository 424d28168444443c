package report_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

func TestABadLinkWithoutTimeToActGetsAWarning(t *testing.T) {
	const (
		lossy   = "[{at: day 2, drop: everything, rate: 99%, for: 5d"
		expects = "}]\nexpect: [{leader: a}]"
	)
	for script, warns := range map[string]bool{
		lossy + expects: true,
		lossy + "}, {at: day 9, say: Hello, by: a" + expects: true,
		"[{at: day 2, slow: b, by: 400ms, for: 5d" + expects: true,
		"[{at: day 2, cut: [a, b], for: 5d" + expects:        true,
		"[{at: day 2, drop: everything, rate: 99%" + expects: true,
		lossy + ", settle: 5s" + expects:                     false,
		lossy + "}]":                                         false,
		"[{slow: b, by: 20ms}, {say: Hello, by: b" + expects: false,
	} {
		file := threeNodesAnd + script
		all, _ := report.Warnings(reporttest.PlayOnMachines(t, file), []byte(file))
		got := len(all) == 1 && strings.Contains(all[0].Cure, "settle: 5s")
		if got != warns {
			t.Errorf("%s\ngets the warnings %v", script, all)
		}
	}
}
