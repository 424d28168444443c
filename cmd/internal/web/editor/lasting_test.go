package editor_test

import (
	"fmt"
	"testing"
)

const lasting = `format: 2
capitals: [north, south]
terms: {length: {duration: [180min, 9d]}, pause: {duration: [180min, 9d]}}
plans: {truce: {terms: {length: 9d, pause: 9d}, lasts: length}}
script: [{propose: truce, by: everyone}]
`

func TestTheFormGivesNoAgreementABareM(t *testing.T) {
	for typed, want := range map[string]string{
		"6m\n9 days":   `"6m" is ambiguous; use 6min for minutes or 6mo for months`,
		"3 or 180m":    `"180m" is ambiguous; use 180min for minutes or 180mo for months`,
		"6min\n9 days": "length: {duration: [6min, 9d]}",
		"3 or 6mo":     "length: {duration: [3mo, 6mo]}",
	} {
		after, err := fill(t, lasting, "term:length", object{"values": list(typed)})
		wantParts(t, typed, after+err, want)
	}
	after, err := fill(t, lasting, "term", object{"title": list("Zone"), "values": list("500m", "900m")})
	wantParts(t, "metres", after+err, "zone: {title: Zone, choice:")
}

func TestAValueGivesNoAgreementABareM(t *testing.T) {
	for _, c := range []struct{ term, value, want string }{
		{"length", "180m", "use 180min for minutes or 180mo for months"},
		{"length", "180min", "terms: {length: 3h}"},
		{"pause", "180m", "terms: {pause: 3h}"},
	} {
		answer := ask(t, newEngine(), "edit", object{"text": lasting, "change": object{"plan": "truce", "term": c.term, "value": c.value}})
		wantParts(t, fmt.Sprint(c), fmt.Sprint(answer), c.want)
	}
	for _, value := range list("6m", "180m") {
		gesture := object{"do": "turn", "step": 0, "verb": "propose", "term": "length", "value": value}
		wantParts(t, "on Run", fmt.Sprint(ask(t, newEngine(), "play", object{"text": lasting, "gesture": gesture})["error"]), "mo for months")
	}
}
