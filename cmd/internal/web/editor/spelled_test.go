package editor_test

import (
	"strings"
	"testing"
)

// TestTypedValue checks that a value is read as in a file, that one with two meanings stays as it
// was typed, and that a plan which shares the terms by an alias keeps them.
func TestTypedValue(t *testing.T) {
	const text = `scenario: talks
capitals: [north, south]
terms: {troops: {quantity: 0..10000}}
procedures: {signing: {stages: [{rule: unanimous}]}}
plans:
  truce: {terms: &t {troops: 1000}}
  peace: {working: true, terms: *t}
script: [{at: 0h, propose: truce, by: north}]
`
	for typed, want := range map[string]string{"4 000": "4000", "4k": "4000", "4.000": "4.000"} {
		x := ask(t, newEngine(), "edit", object{"text": text, "change": object{"plan": "peace", "term": "troops", "value": typed}})
		if want := strings.Replace(text, "*t", "{troops: "+want+"}", 1); x["text"] != want {
			t.Errorf("%s: got %v, want\n%s", typed, x, want)
		}
	}
}
