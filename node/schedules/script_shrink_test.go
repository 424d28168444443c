package schedules

import (
	"reflect"
	"strings"
	"testing"
)

// TestParse checks that parse reads each script that String writes, and refuses wrong lines.
func TestParse(t *testing.T) {
	for seed := range int64(500) {
		s := randomSchedule(seed)
		if parsed, err := parse(s.String()); err != nil || !reflect.DeepEqual(s, parsed) {
			t.Fatalf("the schedule\n%v\nwas parsed as\n%v\nwith the error %v", s, parsed, err)
		}
	}
	for _, wrong := range []string{"at 1s explode leader", "at soon crash leader", "at 1s crash rome", "at 1s crash leader before lunch",
		"at 1s cut leader", "at 1s crash leader for", "capitals 9", "newcomers 3", "speed 3"} {
		if _, err := parse(wrong); err == nil {
			t.Errorf("parse(%q) returned no error", wrong)
		}
	}
}

// TestShrink checks that shrink keeps only the steps that the failure needs, and rounds times.
func TestShrink(t *testing.T) {
	s, err := parse("seed 7\ncapitals 5\ntrailing 0\nat 1.23s crash leader for 2.34s\nat 2s snapshot rome\nat 3.21s isolate follower1 for 1s\nat 4s transfer kyiv")
	if err != nil {
		t.Fatal(err)
	}
	got := shrink(s, "lost: a", func(s schedule) []string {
		if text := s.String(); strings.Contains(text, "crash") && strings.Contains(text, "isolate") {
			return []string{"doubled: b", "lost: c"}
		}
		return []string{"doubled: b"}
	})
	if want := "seed 7\nat 0s crash leader for 2s\nat 2s isolate follower1 for 1s\n"; got.String() != want {
		t.Errorf("shrink returned\n%v\nwant\n%v", got, want)
	}
}
