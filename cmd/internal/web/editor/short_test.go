package editor_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
)

func TestThePageKeepsAShortFileShort(t *testing.T) {
	sentences := strings.Replace(scenarios.Starter, "{buffer: 20 km, monitors: UN}", "[No drones, Open the port]", 1)
	old := strings.Replace(scenarios.Starter, "format: 2\n", "format: 1\n", 1)
	for _, x := range []struct {
		text   string
		change object
		want   string
	}{
		{scenarios.Starter, object{"set": object{"buffer": "20KM"}}, "working: true, terms: {buffer: 20 km}"},
		{old, object{"set": object{"buffer": "15"}}, "buffer: 15 km"},
		{old, object{"set": object{"monitors": "None"}}, "monitors: None"},
		{sentences, object{"set": object{"no-drones": "false"}}, "drones: false"},
		{scenarios.Starter, object{"sheet": "window", "fields": object{"window": list("9")}}, "rule: unanimous, window: 9d}"},
		{scenarios.Starter, object{"sheet": "term:monitors", "remove": true}, "terms: {buffer: 20 km}"},
		{scenarios.Starter, object{"sheet": "party", "fields": object{"name": list("Lake")}}, "members: [north, south, lake]"},
		{scenarios.Starter, object{"party": "isle", "term": "monitors", "value": "UN", "position": "refuses"}, "red_lines"},
		{scenarios.Starter, object{"draft": true}, "based_on: truce"},
	} {
		x.change["plan"] = "truce"
		answer := ask(t, newEngine(), "edit", object{"text": x.text, "change": x.change})
		got, _ := answer["text"].(string)
		if !strings.Contains(got, x.want) || strings.Contains(got, "\nterms:") || strings.Contains(got, "stages") {
			t.Errorf("%v: want %q in a short file, got %v", x.change, x.want, answer)
		}
	}
}

func TestTheFormDeclaresTermsForANewValue(t *testing.T) {
	got, err := fill(t, scenarios.Starter, "term:monitors", object{"values": list("UN", "OSCE", "AU")})
	s, wrong := scenarios.Parse("-", edit.WithEarlierFormat([]byte(got)))
	if err != "" || wrong != nil || len(s.Charter.Term("monitors").Options) != 3 || s.Plans[0].Draft.Terms[0].Value.Choice != "20 km" {
		t.Errorf("got %s, %v:\n%s", err, wrong, got)
	}
}
