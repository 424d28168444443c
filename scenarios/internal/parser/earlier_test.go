package parser_test

import (
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
	"github.com/parley-sim/parley/scenarios/model"
)

func TestAStoredCharterKeepsTheEarlierReading(t *testing.T) {
	text := withValues("0600 hours", `"48 hours"`, "")
	s := testutil.ParseAfterHints(t, text)
	stored := &terms.Charter{Terms: []terms.Term{{ID: "x", Kind: terms.KindDuration}}}
	//lint:ignore SA1019 the deprecated method must keep its result
	for _, under := range []func(*model.Scenario, *terms.Charter, []byte) *model.Scenario{parser.UnderCharter} {
		if got := under(s, stored, []byte(text)).Plans[0].Draft.Terms[0].Value; !got.Equal(terms.Span(25 * terms.Day)) {
			t.Errorf("got %v, want the 25 days of that conference", got)
		}
		if under(s, &s.Charter, []byte(text)) != s || under(s, nil, []byte(text)) != s {
			t.Error("a conference of today got the earlier reading")
		}
	}
}
