package scenarios

import (
	"fmt"
	"strings"
	"testing"
)

func TestAGuessIsShownOnlyIfItCanBeRead(t *testing.T) {
	for _, x := range [][4]string{ // a part of shortFile, the mistake in its place, what the message has, and what not
		{"propose: truce", "violate: truce", "scenario cookbook", "mean"},
		{"plans:", "plans:\n  peace: {after: truce}", "scenario cookbook", "based_on:"},
		{"window: 5d", "deadline: soon", "scenario cookbook", "mean"},
		{"at: 0h, propose", "at: soon, propse", `did you mean "propose"?`, "write: "},
		{"propose", "propse", "write: - {at: 0h, propose: truce, by: isle}", "scenario cookbook"},
		{"[north,", `[{north: {policy: {needs: {monitors: [UN, "> 5"]}}}},`, "must be one of", "choice:"},
	} {
		for _, line := range []string{"", format2} {
			_, err := Parse("-", []byte(strings.Replace(shortFile, x[0], x[1], 1)+line))
			if got := fmt.Sprint(err); !strings.Contains(got, x[2]) || strings.Contains(got, x[3]) {
				t.Errorf("%s: want %q and not %q, got %s", x[1], x[2], x[3], got)
			}
		}
	}
}
