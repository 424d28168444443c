package editor_test

import (
	"fmt"
	"testing"
)

func TestTypedTimesCanHaveFractions(t *testing.T) {
	const text = "format: 2\nhorizon: 1d\ncapitals: [a, b, c]\nscript:\n  - {at: 2500ms, pause: a, for: 300ms}\n"
	add := func(at, length string) object {
		return object{"do": "add", "verb": "crash", "capital": "b", "typed": at, "typedFor": length}
	}
	for _, c := range []struct {
		gesture object
		want    string
	}{
		{object{"do": "type-at", "typed": "1.5s"}, "{at: 1.5s, pause: a, for: 300ms}"},
		{object{"do": "type-at", "typed": "Day 1 · 00:00:01.250"}, "{at: 1250ms, pause: a, for: 300ms}"},
		{object{"do": "type-for", "typed": "1.5s"}, "{at: 2500ms, pause: a, for: 1.5s}"},
		{add("3.5s", "200ms"), "{at: 3.5s, crash: b, for: 200ms}"},
		{add("1d", "200ms"), "horizon: 2d"},
	} {
		answer := ask(t, newEngine(), "play", object{"text": text, "gesture": c.gesture})
		wantParts(t, fmt.Sprint(c.gesture), fmt.Sprint(answer["text"], answer["error"]), c.want)
	}
}
