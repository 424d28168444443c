package parser_test

import (
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
)

func TestAStoredCharterKeepsTheEarlierReading(t *testing.T) {
	text := withValues("0600 hours", `"48 hours"`, "")
	s := testutil.ParseAfterHints(t, text)
	stored := &terms.Charter{Terms: []terms.Term{{ID: "x", Kind: terms.KindDuration}}}
	if got := parser.UnderCharter(s, stored, []byte(text)).Plans[0].Draft.Terms[0].Value; !got.Equal(terms.Span(25 * terms.Day)) {
		t.Errorf("got %v, want the 25 days of that conference", got)
	}
	if parser.UnderCharter(s, &s.Charter, []byte(text)) != s || parser.UnderCharter(s, nil, []byte(text)) != s {
		t.Error("a conference of today got the earlier reading")
	}
}
