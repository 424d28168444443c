package connect

import (
	"errors"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/sim"
)

func TestAnUnknownFieldMeansAnOldNode(t *testing.T) {
	for detail, want := range map[string]string{
		`unknown field "replaces"`:  `older version of Parley that does not support "replaces"`,
		`unknown field "any_other"`: `older version of Parley that does not support "any_other"`,
		"the body is not UTF-8":     "the body is not UTF-8",
	} {
		err := new(Session).UserError(&api.Problem{Code: api.CodeMalformed, Detail: "/v1/moves received an invalid request: " + detail})
		got, isFailure := errors.AsType[*console.Failure](err)
		if !isFailure || got.Status != sim.StatusInvalid || !strings.Contains(got.Text, want) {
			t.Errorf("%s: got %#v, want status 2 and %q", detail, err, want)
		}
	}
}

func TestTheIDOfAnUnreadableNodeNamesNoOtherCapital(t *testing.T) {
	s := &Session{
		Configs:    []*host.Config{{Capital: "north-east"}},
		Unreadable: []host.UnreadableConfig{{Capital: "north_east"}},
	}
	if got := s.capitalNamed("north_east"); got != "north_east" {
		t.Errorf("the move would be made for %s", got)
	}
}
