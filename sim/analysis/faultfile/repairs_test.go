package faultfile

import (
	"strings"
	"testing"
)

func TestARepairGoesWithItsFault(t *testing.T) {
	const (
		crash, isolate = "at: 2d, crash: a; ", "at: 2d, isolate: a; "
		restart, both  = "at: 7d, restart: a; ", "at: 7d, restart: [a, b]; "
		heal, again    = "at: 7d, heal: everything; ", "at: 8d, crash: a; at: 9d, restart: a; "
	)
	for _, c := range []struct{ removed, rest, want string }{
		{crash, restart, ""},
		{crash, "at: 6d..8d, restart: a; ", ""},
		{crash, restart + again, again},
		{crash, "at: 3d, crash: b; " + both, "at: 3d, crash: b; at: 7d, restart: b; "},
		{isolate, heal, ""},
		{isolate, "at: 3d, isolate: b; " + heal, "at: 3d, isolate: b; " + heal},
		{crash, heal, heal}, // it ended nothing before, either
	} {
		earlier := stepsOf(t, scripted(c.removed+c.rest+consent))
		got := must(stepsOf(t, scripted(c.rest+consent)).withoutIdleRepairs(earlier.File)).Text
		if got != scripted(c.want+consent) {
			t.Errorf("%q: got\n%s", c, strings.TrimPrefix(got, talks))
		}
	}
}
