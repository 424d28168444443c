package fault

import (
	"context"
	"errors"
	"fmt"
	"testing"
)

func TestWhy(t *testing.T) {
	lost, late := errors.New("not recorded"), context.DeadlineExceeded
	for want, err := range map[string]error{
		"timed out waiting for a response":       Of(lost, late),
		"call: timed out waiting for a response": Errorf(lost, "call: %w", Plain(late)),
		"no leader is known":                     Of(lost, Errorf(late, "no %s is known", "leader")),
		"oslo cannot read: not recorded: x":      fmt.Errorf("oslo cannot read: %w", Errorf(lost, "x")),
		"the plan “node: not recorded: wire":     Errorf(lost, "the plan “node: not recorded: wire"), // a user's text stays as it is
	} {
		if got := Why(err); got != want || !errors.Is(err, lost) {
			t.Errorf("Why(%q) = %q, want %q; it is of its kind: %t", err, got, want, errors.Is(err, lost))
		}
	}
}
