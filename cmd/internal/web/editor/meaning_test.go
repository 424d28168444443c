package editor_test

import (
	"fmt"
	"strings"
	"testing"
)

// talks is a scenario. The capital "a" answers in the script. The capital "b" has an empty policy:
// some tests write another policy in its place.
const talks = `scenario: talks
start: 2025-01-01
horizon: 10d
capitals:
  a: {role: belligerent} # keeps its comment
  b: {role: belligerent, policy: {}}
  c: {role: mediator}
terms:
  zone: {choice: [none, small, large], title: The zone}
  size: {quantity: 0..1000, title: Its size}
procedures:
  p: {stages: [{name: s, members: [a, b], rule: unanimous, window: 5d}]}
plans:
  x: {terms: {zone: small, size: 500}}
script:
  - {at: 0h, propose: x, by: c}
  - {at: 1d, consent: x, by: a}
`

// marks returns how the vote would end with each value, by "term=value". A result begins with ✓ if
// all accept, and with ? if this is not known.
func marks(t *testing.T, text string) map[string]string {
	t.Helper()
	answer := ask(t, newEngine(), "tries", object{"text": text})
	if answer["error"] != nil {
		t.Fatal(answer["error"])
	}
	all := map[string]string{}
	for _, m := range answer["marks"].([]any) {
		m := m.(object)
		sign := "? "
		if pass, known := m["pass"].(bool); known {
			sign = map[bool]string{true: "✓ ", false: ""}[pass]
		}
		all[m["term"].(string)+"="+m["value"].(string)] = sign + m["says"].(string)
	}
	return all
}

// TestAskedAgain checks the words for a capital that must answer again in the next stage.
func TestAskedAgain(t *testing.T) {
	text := strings.Replace(talks, "members: [a, b], rule: unanimous, window: 5d}", "members: [a], rule: unanimous, window: 5d}, {name: last, members: [a, b], rule: unanimous, window: 5d}", 1)
	moments := ask(t, newEngine(), "quick", object{"text": text})["moments"].([]any)
	var words []string
	for _, m := range moments {
		words = append(words, m.(object)["parties"].([]any)[0].(object)["word"].(string))
	}
	if got, want := strings.Join(words, ", "), "no vote yet, is asked again, is asked again, voted only in an earlier stage"; got != want {
		t.Errorf("the words for A are %q, want %q", got, want)
	}
}

// TestPropose checks the lines that are added to a file in which nobody proposes a text.
func TestPropose(t *testing.T) {
	e := newEngine()
	for text, added := range map[string]string{
		"scenario: x\ncapitals: {a: {role: observer}, b: {}, c: {}}\n": `terms: {ceasefire: {flag: true, title: A ceasefire}, length: {duration: [30d, 90d, 180d], title: Duration}}
procedures: {signing: {stages: [{rule: unanimous}]}}
plans: {text: {title: First draft, terms: {ceasefire: true, length: 90d}, lasts: length}}
script: [{at: 0h, propose: text, by: b}]
`,
		"scenario: x\ncapitals: {a: {}, b: {}}\nterms: {ceasefire: {flag: true}, safe: {flag: true}}\nprocedures: {both: {stages: [{rule: unanimous}]}, one: {stages: [{rule: {all_but: 1}}]}}\n": `plans: {text: {title: First draft, procedure: both, terms: {ceasefire: true, safe: true}, lasts: forever}}
script: [{at: 0h, propose: text, by: a}]
`,
		strings.Replace(talks, "  - {at: 0h, propose: x, by: c}\n  - {at: 1d, consent: x, by: a}\n", "  - {at: 1d, say: hello, by: a}\n", 1): "  - {at: 0h, propose: x, by: a}\n",
	} {
		before := ask(t, e, "quick", object{"text": text})["moments"].([]any)
		got := ask(t, e, "edit", object{"text": text, "change": object{"propose": true}})
		if headline := before[len(before)-1].(object)["headline"]; headline != "Nobody has proposed anything." {
			t.Errorf("before the proposal, the headline is %q, want “Nobody has proposed anything.”", headline)
		}
		if got["text"] != text+added {
			t.Errorf("after the proposal: got the error %v and the file\n%v\nwant these new lines at its end:\n%s", got["error"], got["text"], added)
			continue
		}
		after := ask(t, e, "quick", object{"text": got["text"]})["moments"].([]any)
		if first := after[0].(object); first["headline"] != "Nobody has voted yet." || len(first["text"].([]any)) != 2 {
			t.Errorf("after the proposal, the first moment is %v, want the headline “Nobody has voted yet.” and 2 terms", first)
		}
	}
}

// TestEdit checks that a change writes one fault, such as a cut line between two
// machines, and keeps the rest of the file.
func TestEdit(t *testing.T) {
	amended := talks + "  - {at: 12h, amend: x, by: c, set: {zone: large}} # better\n"
	for name, c := range map[string]struct {
		text     string
		change   object
		old, new string
	}{
		"cut link": {amended, object{"fault": "cut", "capitals": []string{"a", "b"}, "at": 90000},
			"# better", "# better\n  - {at: 1d1h, cut: [a, b]}"},
		"slow line": {talks, object{"fault": "slow", "capitals": []string{"a", "b"}},
			"consent: x, by: a}", "consent: x, by: a}\n  - {at: 0h, slow: [a, b], by: 500ms}"},
	} {
		t.Run(name, func(t *testing.T) {
			got := ask(t, newEngine(), "edit", object{"text": c.text, "change": c.change})
			if want := strings.Replace(c.text, c.old, c.new, 1); fmt.Sprint(got["text"]) != want {
				t.Errorf("got the error %v and the file\n%v\nwant\n%v", got["error"], got["text"], want)
			}
		})
	}
}

// TestReason checks the reason after an objection that cites a term, and the label of a value.
func TestReason(t *testing.T) {
	text := strings.NewReplacer("consent: x, by: a}", "object: x, by: a, citing: [size]}", "[none, small, large]", "{none: None, small: Ten miles, large: Fifty miles}").Replace(talks)
	moments := ask(t, newEngine(), "quick", object{"text": text})["moments"].([]any)
	last := moments[len(moments)-1].(object)
	if got, want := last["reason"], "A objects because of “Its size”."; got != want {
		t.Errorf("the reason is %q, want %q", got, want)
	}
	if got := last["text"].([]any)[0].(object)["values"].([]any)[1].(object); got["value"] != "small" || got["label"] != "Ten miles" {
		t.Errorf("got the value %v, want “small” with the label “Ten miles”", got)
	}
}

// TestDays checks the labels of durations that begin with 0.
func TestDays(t *testing.T) {
	text := strings.NewReplacer("{choice: [none, small, large]", "{duration: [0h, 30d, 60d]", "zone: small", "zone: 30d").Replace(talks)
	moments := ask(t, newEngine(), "quick", object{"text": text})["moments"].([]any)
	var labels []string
	for _, v := range moments[0].(object)["text"].([]any)[0].(object)["values"].([]any) {
		labels = append(labels, v.(object)["label"].(string))
	}
	if got, want := strings.Join(labels, ", "), "0 hours, 30 days, 60 days"; got != want {
		t.Errorf("the labels are %q, want %q", got, want)
	}
}

// TestStory checks the sentence and the headline after a move.
func TestStory(t *testing.T) {
	needs := strings.Replace(talks, "policy: {}", "policy: {needs: [{zone: large}]}", 1)
	twoPlans := strings.NewReplacer("script:", "  y: {}\nscript:", "consent: x, by: a}", "object: x, by: a}\n  - {at: 6d, propose: y, by: a}\n  - {at: 7d, consent: x, by: a}").Replace(talks)
	for _, c := range []struct {
		text            string
		moment          int
		story, headline string
	}{
		{needs, 1, "B asks for “The zone: large”.", "B would hold back."},
		{strings.Replace(needs, "consent: x, by: a}", "say: We wait, by: b}", 1), 2, "B says: “We wait”.", "B would hold back."},
		{twoPlans, 6, "Refused: A's consent to x. x is no longer open: its outcome is “rejected”.", "No known objection. It would be adopted."}, // the headline is about y
	} {
		m := ask(t, newEngine(), "quick", object{"text": c.text})["moments"].([]any)[c.moment].(object)
		if m["story"] != c.story || m["headline"] != c.headline {
			t.Errorf("got the story %q and the headline %q, want %q and %q", m["story"], m["headline"], c.story, c.headline)
		}
	}
}

// TestNoScoreSheets checks which texts all would accept if there are only red lines.
func TestNoScoreSheets(t *testing.T) {
	text := strings.Replace(talks, "policy: {}", "policy: {red_lines: [{zone: large}, {size: '< 200'}]}", 1)
	got := ask(t, newEngine(), "analyze", object{"text": text, "plan": "x"})
	lines := []string{fmt.Sprint(got["count"])}
	for _, x := range got["texts"].([]any) {
		lines = append(lines, x.(object)["text"].(string))
	}
	want := `Yes: some deals respect all red lines and needs. The red lines and needs allow these values (the zone of possible agreement):
The zone (zone): none or small, limited by B
Its size (size): 200 to 1,000, limited by B`
	if got := strings.Join(lines, "\n"); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

// TestOnlyRefusedFrontier checks the list of texts if each text that all accept gives fewer points
// than one that a capital without a score sheet refuses.
func TestOnlyRefusedFrontier(t *testing.T) {
	text := strings.NewReplacer("{role: belligerent} #", "{policy: {red_lines: [{zone: large}]}} #", "policy: {}", "scores: {zone: {none: 0, small: 5, large: 9}}, walk_away: 4",
		"  size: {quantity: 0..1000, title: Its size}\n", "", ", size: 500", "").Replace(talks)
	got := ask(t, newEngine(), "analyze", object{"text": text, "plan": "x"})
	if texts, _ := got["texts"].([]any); len(texts) != 1 || texts[0].(object)["text"] != "The zone: small" || got["count"] != "Accepted by A and B: 1 of 3 deals." {
		t.Errorf("got the error %v, the count %q and the texts %v; want 1 of 3 deals: “The zone: small”", got["error"], got["count"], got["texts"])
	}
}
