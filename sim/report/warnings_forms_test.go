package report_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"testing"
)

func TestUntilPlaysLikeFor(t *testing.T) {
	faults := []string{"crash: south", "crash: everything", "isolate: south", "hold: [south, everything]"}
	for seed := range uint64(8) {
		random := rand.New(rand.NewPCG(seed, 0))
		first, days := 2+random.IntN(2), 2+random.IntN(4)
		fileWith := func(end string) string {
			steps := fmt.Sprintf("at: day %d, %s, %s; at: day 3 12:00, consent: truce, by: [north, south]", first, faults[seed%4], end)
			return scriptedFile("rule: unanimous, window: 5d", steps, "format: 2\n")
		}
		short := playWritten(t, fileWith(fmt.Sprintf("until: day %d", first+days-1)), true)
		long := playWritten(t, fileWith(fmt.Sprintf("for: %dd", days)), true)
		if short.RecordHash != long.RecordHash {
			t.Errorf("seed %d: the records differ", seed)
		}
	}
}

func TestStepsThatDoLessThanTheySay(t *testing.T) {
	const (
		adopted  = "at: 1d, consent: truce, by: [north, south]; "
		shelling = "report: shelling, of: truce, against: south, by: "
		isolated = "at: 1d, isolate: [north, south]; "
	)
	for steps, want := range map[string]string{
		adopted + "at: 2d, " + shelling + "north; at: 3d, " + shelling + "north": "\n8: .*same incident.*different description",
		adopted + "at: 2d, " + shelling + "north; at: 3d, " + shelling + "isle":  "",

		isolated + "at: 2d, heal: [north, south]":                           "\n7: .*does not end.*:6.*",
		isolated + "at: 2d, heal: [north, south]; at: 2d, heal: everything": "",
		isolated + "at: 2d, heal: north":                                    "",
		"at: 1d, isolate: leader; at: 2d, heal: leader":                     "\n7: .*does not end.*:6.*",

		"at: 1d, extend: truce, for: 3d, by: isle":                     "\n6: .*refused.*call: truce.*",
		adopted + "when: truce, after: 2d, crash: south, until: day 3": "\n7: .*end time has already passed.*",
	} {
		_, got := toldOf(t, scriptedFile("rule: unanimous, window: 5d", steps, "format: 2\n"))
		if !regexp.MustCompile("^" + want + "$").MatchString(got) {
			t.Errorf("%s: got %q, want %q", steps, got, want)
		}
	}
}
