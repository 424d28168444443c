package editor_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/cmd/internal/web/page"
	"github.com/parley-sim/parley/scenarios"
)

const sheetTalks = `format: 1
capitals: [oslo, lima, cairo, rome]
procedure: {members: [oslo, lima, rome], rule: majority, veto: [lima, rome], window: 5d}
plans:
  truce: {terms: {zone: 20 km, watch: UN}}
  second: {based_on: truce}
script:
  - {at: 0h, propose: truce, by: oslo}
  - {at: 1d, veto: truce, citing: watch, by: [lima, rome]}
  - {at: 2d, amend: truce, set: {zone: 10 km}, by: oslo}
  - {at: 2d, partition: [[oslo, lima, rome], [cairo]], for: 1d}
  - {at: 9d, propose: second, by: oslo}
`

// answerTo returns the engine's answer as JSON. The parameter "more" has further keys of the question.
func answerTo(t *testing.T, name, text, more string) string {
	quoted, _ := json.Marshal(text)
	question := `{"text": ` + string(quoted) + `, ` + more + `}`
	answer, err := editor.New(editor.LocalPlayer(), page.Film).Ask(t.Context(), name, []byte(question), func(any) {})
	if err != nil {
		return err.Error()
	}
	encoded, _ := json.Marshal(answer)
	return string(encoded)
}

func TestTermsVetoesAndCapitalsAreChangedOnRun(t *testing.T) {
	const (
		declared = "terms: {zone: {quantity: 10..20, unit: km}, watch: {choice: [UN, EU]}}\n"
		titled   = "terms: {zone: {quantity: 10..20, unit: km}, watch: {choice: {UN: The UN, EU: The EU}}}\n"
		propose  = `"do": "turn", "verb": "propose", `
		amend    = `"do": "turn", "verb": "amend", "step": 2, `
	)
	for _, c := range []struct{ head, gesture, want string }{
		{"", propose + `"term": "road", "value": "open"`, "watch: UN, road: open}"},
		{"", propose + `"term": "watch"`, "based_on: truce, terms: {watch: UN}"},
		{"", propose + `"step": 4, "term": "zone"`, "without: zone"},
		{"", amend + `"term": "zone", "drop": true`, "amend: truce, by: oslo, drop: zone}"},
		{declared, amend + `"term": "zone", "value": "5 km"`, "quantity: 5..20"},
		{declared, amend + `"term": "watch", "value": "Red Cross"`, "[UN, EU, Red Cross]"},
		{titled, amend + `"term": "watch", "value": "Red Cross"`, "watch: Red Cross"},
		{declared, amend + `"term": "Road", "value": "open"`, "zone: 10 km, road: open"},
		{"", `"do": "turn", "verb": "veto", "step": 1, "citing": ["zone"]`, "citing: zone"},
		{"", `"do": "veto", "plan": "truce", "stage": "1", "typed": "oslo"`, "veto: [lima, rome, oslo]"},
		{"", `"do": "type-at", "step": 4, "typed": "Day 41 · 06:00"`, "horizon: 41d"},
		{"start: 2025-12-25\n", `"do": "type-at", "step": 4, "typed": "5 Jan"`, "at: 11d"},
		{"start: 2025-12-25\n", `"do": "type-at", "step": 4, "typed": "Day 12 · 5 Jan"`, "at: 11d"},
		{"", `"do": "dismiss", "nodes": ["rome"]`, "[[oslo, lima], [cairo]]"},
		{"", `"do": "dismiss", "nodes": ["cairo"]`, "line 11 refers to Cairo"},
		{"", `"do": "rename", "nodes": ["rome"], "typed": "lima"`, "already in use"},
	} {
		if got := answerTo(t, "play", c.head+sheetTalks, `"gesture": {`+c.gesture+`}`); !strings.Contains(got, c.want) {
			t.Errorf("%s: want %q in %.700s", c.gesture, c.want, got)
		}
	}
}

func TestACitedTermStays(t *testing.T) {
	text := strings.Replace(sheetTalks, "based_on: truce", "", 1)
	got := answerTo(t, "play", text, `"gesture": {"do": "turn", "verb": "propose", "term": "watch"}`)
	wantParts(t, "the answer", got, "is still used elsewhere")
}

func TestTheFormKeepsAPartitionWhole(t *testing.T) {
	for change, want := range map[string]string{
		`"sheet": "party", "fields": {"name": ["Bern"]}`: "[[oslo, lima, rome, bern], [cairo]]",
		`"sheet": "party:rome", "remove": true`:          "[[oslo, lima], [cairo]]",
	} {
		if got := answerTo(t, "edit", sheetTalks, `"change": {`+change+`}`); !strings.Contains(got, want) {
			t.Errorf("%s: want %q in %s", change, want, got)
		}
	}
}

func TestAHeadlineIsFairToBothSides(t *testing.T) {
	for id, want := range map[string]string{
		"moscow-red-line":   "Lapsed. Kyiv held back consent. Moscow had opposed an earlier version.",
		"washington-august": "Lapsed. Moscow tried to consent after the vote had closed.",
	} {
		_, text, _ := scenarios.Open(id)
		if !strings.Contains(answerTo(t, "play", string(text), `"seed": 1`), want) {
			t.Errorf("%s lacks the headline %q", id, want)
		}
	}
}

func TestAnAmendmentDropsATermThatOnlyItHas(t *testing.T) {
	text := strings.Replace(sheetTalks, "zone: 10 km", "zone: 10 km, road: open", 1)
	got := answerTo(t, "play", text, `"gesture": {"do": "turn", "verb": "amend", "step": 2, "term": "road", "drop": true}`)
	if !strings.Contains(got, "set: {zone: 10 km}, by: oslo}") {
		t.Errorf("got %.700s", got)
	}
}

func TestARefusedFileIsOfferedBothLines(t *testing.T) {
	const file = "capitals: [a, b]\nprocedure: {rule: unanimous, window: 5d}\nplans: {truce: {title: Truce}}\n" +
		"script: [{at: day 1, propose: truce, by: [a, b]}]\n"
	e := newEngine()
	opening, err := e.Opening(t.Context(), file, "talks.yaml")
	if got := string(encoded(t, opening.Board)); err != nil || !strings.Contains(got, `"formats":["1","2"]`) {
		t.Fatalf("got %v and the board %s", err, got)
	}
	for format, want := range map[string]string{"1": "lapsed", "2": "adopted"} {
		chosen := ask(t, e, "format", object{"text": file, "format": format})["text"]
		got := string(encoded(t, ask(t, e, "quick", object{"text": chosen})))
		if strings.Contains(got, `"formats"`) || !strings.Contains(strings.ToLower(got), want) {
			t.Errorf("format %s: got %s, want %s", format, got, want)
		}
	}
}
