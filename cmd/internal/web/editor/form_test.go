package editor_test

import (
	"fmt"
	"maps"
	"strings"
	"testing"
)

// fill fills in a sheet: the small form for one part of the file, such as a party. It returns the
// changed file, or the old file and an error. If fields is nil, fill asks to remove this part.
func fill(t *testing.T, text, sheet string, fields object) (string, string) {
	t.Helper()
	change := object{"sheet": sheet, "fields": fields}
	if fields == nil {
		change["remove"] = true
	}
	got := ask(t, newEngine(), "edit", object{"text": text, "change": change})
	if err, _ := got["error"].(string); err != "" {
		return text, err
	}
	return got["text"].(string), ""
}

func list(s ...string) []string { return s }

// sentence returns the sentence of the form. The parts that a user can change are in brackets.
func sentence(form object) string {
	var b strings.Builder
	for _, x := range form["sentence"].([]any) {
		if p := x.(object); p["sheet"] != nil {
			fmt.Fprintf(&b, "[%s]", p["text"])
		} else {
			fmt.Fprint(&b, p["text"])
		}
	}
	return strings.ReplaceAll(b.String(), "\u00a0", " ")
}

// rows returns the rows of the form: one line for each party and each term.
func rows(form object) string {
	var b strings.Builder
	for _, g := range form["groups"].([]any) {
		for _, r := range g.(object)["rows"].([]any) {
			fmt.Fprintf(&b, "%s: %s\n", r.(object)["title"], r.(object)["text"])
		}
	}
	return strings.ReplaceAll(b.String(), "\u00a0", " ")
}

func TestForm(t *testing.T) {
	form := ask(t, newEngine(), "form", object{"text": strait(t)})
	if got, want := sentence(form), "[All three] must accept [The text of the North] within [15 days] of [2 June 2025]."; got != want {
		t.Errorf("the sentence of the form is %s, want %s", got, want)
	}
	if got, want := rows(form), `Harbour: less than 60 points; a plan without “How long it holds: at least 180 days”
North: less than 50 points
South: less than 55 points; “Who watches the strait: harbour, together with Patrols of each navy: at least 4 boats”
Who watches the strait: nobody · un · harbour
Patrols of each navy: 0 to 6 boats in steps of 2
The ports of the South: closed · grain · open
How long it holds: 90 days · 180 days · 360 days
`; got != want {
		t.Errorf("the rows of the form are\n%s\nwant\n%s", got, want)
	}
	if got, want := form["only"], "The form does not show these parts of the file: what each value is worth to the parties; "+
		"the rule that “The ports of the South: open” needs “Who watches the strait: un or harbour”."; got != want {
		t.Errorf("the note about parts that the form does not show is\n%s\nwant\n%s", got, want)
	}
}

// TestSilenceCounts checks the sentence of the form if silence counts as consent, and if the date
// of the proposal is not certain.
func TestSilenceCounts(t *testing.T) {
	source := strings.NewReplacer("window: 15d", "window: 15d, silence: consent", "at: 0h", "at: 1d..3d").Replace(strait(t))
	form := ask(t, newEngine(), "form", object{"text": source})
	if got := sentence(form); !strings.Contains(got, ". Silence counts as consent.") || strings.Contains(got, "2025") {
		t.Errorf("the sentence of the form is %q, want the silence in it, and no date", got)
	}
}

// TestOnlyInFile checks that the form names two parts of the file that the form does not show.
func TestOnlyInFile(t *testing.T) {
	source := strings.Replace(strait(t), "lasts: length", "lasts: 30d\n    notice: 5d", 1) + "machines: {trailing_logs: 2}\n"
	got, _ := ask(t, newEngine(), "form", object{"text": source})["only"].(string)
	for _, want := range []string{"the rules that apply after adoption", "the node settings"} {
		if !strings.Contains(strings.ReplaceAll(got, "\u00a0", " "), want) {
			t.Errorf("the note about parts that the form does not show is %q, want %q in it", got, want)
		}
	}
}

// TestNewScenario checks each step in which a user turns the new file into a truce of two parties.
func TestNewScenario(t *testing.T) {
	e := newEngine()
	text := ask(t, e, "list", nil)["new"].(object)["text"].(string)
	wantHeadline := func(after, want string) {
		t.Helper()
		moments := ask(t, e, "quick", object{"text": text})["moments"].([]any)
		if got := moments[len(moments)-1].(object)["headline"]; got != want {
			t.Errorf("after %s: got the headline %q, want %q", after, got, want)
		}
	}
	wantHeadline("opening the new file", "No known objection. It would be adopted.")
	for _, step := range []struct {
		sheet    string
		fields   object
		headline string // "" if fill returns an error
	}{
		{"party:first", object{"name": list("North")}, "No known objection. It would be adopted."},
		{"party:second", object{"name": list("South: the islands")}, "No known objection. It would be adopted."},
		{"title", object{"title": list("A truce, at last")}, "No known objection. It would be adopted."},
		{"term", object{"title": list("Who watches the border"), "values": list("both sides", "the UN", "nobody")}, "No known objection. It would be adopted."},
		{"term", object{"title": list("Soldiers near the border"), "values": list("0 to 5000 soldiers")}, "No known objection. It would be adopted."},
		{"party:first", object{"refuses:who-watches-the-border": list("both-sides", "nobody")}, "North would refuse."},
		{"party:second", object{"more:soldiers-near-the-border": list("300"), "refuses:length": list("30d")}, "Two would refuse."},
		{"term:length", object{"values": list("2, 3 or 4 months")}, ""}, // an error: South refuses 30 days, but this would no longer be a value
		{"party:second", object{"refuses:length": list()}, "North would refuse."},
		{"term:length", object{"values": list("2, 3 or 4 months")}, "North would refuse."},
		{"window", object{"window": list("40")}, "North would refuse."},
		{"start", object{"start": list("2025-06-02")}, "North would refuse."},
		{"party", object{"name": list("The UN")}, "North would refuse."},
		{"rule", object{"rule": list("{yes: 2}")}, "North would refuse. It would be adopted."},
		{"party:the-un", nil, "North would refuse."},
	} {
		after, err := fill(t, text, step.sheet, step.fields)
		if (err != "") != (step.headline == "") {
			t.Fatalf("%s %v: got the error %q, want an error: %t", step.sheet, step.fields, err, step.headline == "")
		}
		if text = after; step.headline != "" {
			wantHeadline(fmt.Sprint(step.sheet, " ", step.fields), step.headline)
		}
	}
	text = ask(t, e, "edit", object{"text": text, "change": object{"plan": "text", "term": "who-watches-the-border", "value": "the-un"}})["text"].(string)
	wantHeadline("choosing the UN", "No known objection. It would be adopted.")
	if want := `format: 2
scenario: new
title: A new plan
start: 2025-06-02

capitals:
  first: {name: North, policy: {replies_in: 1d, red_lines: [{who-watches-the-border: [both-sides, nobody]}]}}
  second: {name: "South: the islands", policy: {replies_in: 1d, red_lines: [{soldiers-near-the-border: "> 300"}]}}
  mediator: {role: mediator} # proposes the plan and does not vote

terms:
  length: {duration: [2mo, 3mo, 4mo], title: Duration}
  who-watches-the-border: {title: Who watches the border, choice: {both-sides: both sides, the-un: the UN, nobody: nobody}}
  soldiers-near-the-border: {title: Soldiers near the border, quantity: 0..5000, unit: soldiers}

procedures:
  signatures:
    stages:
      - {members: [first, second], rule: {yes: 2}, window: 40d}

plans:
  text:
    title: "A truce, at last"
    working: true # a private draft
    terms: {length: 2mo, who-watches-the-border: the-un, soldiers-near-the-border: 0}
    lasts: length

script:
  - {at: 0h, propose: text, by: mediator}
`; text != want {
		t.Errorf("after all steps, the file is\n%s\nwant\n%s", text, want)
	}
}

// TestLimits changes the minimum or maximum that a party accepts for a term. Red lines and needs
// that say something else must stay.
func TestLimits(t *testing.T) {
	limits := `{red_lines: [{size: "> 300"}, {size: 500}, {size: "< 10"}, {zone: large, size: "> 100"}], needs: [{size: ">= 20"}, {zone: small}]}`
	text := strings.Replace(talks, "policy: {}", "policy: "+limits, 1)
	for name, c := range map[string]struct{ field, value, want string }{
		"new maximum": {"more:size", "400", `{red_lines: [{size: 500}, {size: "< 10"}, {zone: large, size: "> 100"}, {size: "> 400"}], needs: [{size: ">= 20"}, {zone: small}]}`},
		"new minimum": {"less:size", "30", `{red_lines: [{size: "> 300"}, {size: 500}, {zone: large, size: "> 100"}, {size: "< 30"}], needs: [{zone: small}]}`},
		"in words":    {"more:size", "0,4k", `{red_lines: [{size: 500}, {size: "< 10"}, {zone: large, size: "> 100"}, {size: "> 400"}], needs: [{size: ">= 20"}, {zone: small}]}`},
		"no maximum":  {"more:size", "", `{red_lines: [{size: 500}, {size: "< 10"}, {zone: large, size: "> 100"}], needs: [{size: ">= 20"}, {zone: small}]}`},
	} {
		after, err := fill(t, text, "party:b", object{c.field: list(c.value)})
		if want := strings.Replace(text, limits, c.want, 1); err != "" || after != want {
			t.Errorf("%s: got the error %q and a wrong file (-want +got):\n%s", name, err, difference(want, after))
		}
	}
}

// TestTitlesOfValues checks that a new value does not change the ids and titles of other values.
func TestTitlesOfValues(t *testing.T) {
	titled := strings.Replace(strait(t), "choice: [nobody, un, harbour]", "choice: {nobody: Nobody, un: The UN, harbour: Harbour}", 1)
	after, err := fill(t, titled, "term:observers", object{"values": list("Nobody", "The UN", "Harbour", "Both sides, by turns")})
	if want := strings.Replace(titled, "harbour: Harbour}", `harbour: Harbour, both-sides-by-turns: "Both sides, by turns"}`, 1); err != "" || after != want {
		t.Errorf("after adding the value “Both sides”: got the error %q and a wrong file (-want +got):\n%s", err, difference(want, after))
	}
}

// TestLargeNumbers checks that a user can write large numbers as people do.
func TestLargeNumbers(t *testing.T) {
	for values, want := range map[string]string{
		"0 to 5 000 soldiers":                       "new: {title: New, quantity: 0..5000, unit: soldiers}\n",
		"0 to 2,500,000 people in steps of 100,000": "new: {title: New, quantity: 0..2500000, step: 100000, unit: people}\n",
		"0 to 5 100mm guns":                         "new: {title: New, quantity: 0..5, unit: 100mm guns}\n",
		"0 to 1,000 soldiers":                       "is ambiguous",
		"0 to 12 155 mm guns":                       "is ambiguous",
	} {
		if after, err := fill(t, strait(t), "term", object{"title": list("New"), "values": list(values)}); !strings.Contains(after+err, want) {
			t.Errorf("%s: got the error %q and the change\n%s\nwant %s", values, err, difference(strait(t), after), want)
		}
	}
}

// TestFormErrors checks that an impossible change returns an error.
func TestFormErrors(t *testing.T) {
	for _, c := range []struct {
		sheet  string
		fields object
		want   string
	}{
		{"nothing", object{}, "no longer exists"},
		{"party:nobody", object{"name": list("x")}, "no longer exists"},
		{"title", nil, "no longer exists"}, // a title cannot be removed
		{"window", object{"window": list("-1")}, "would cause an error on line"},
		{"start", object{"start": list("tomorrow")}, "would cause an error on line"},
		{"rule", object{"rule": list("{yes: 4}")}, "would cause an error on line"},
		{"party", object{}, "enter a name for the new party"},
		{"party:north", object{"points": list("many")}, "“Minimum acceptable points”: "},
		{"party:north", object{"points": list("5.000")}, "is ambiguous"},
		{"party:north", object{"points": list("1,500")}, "is ambiguous"},
		{"party:north", object{"refuses:ports": list("closed", "grain", "open")}, "must accept at least one"},
		{"term", object{"title": list("Mines")}, "at least two values"},
		{"term", object{"title": list("Mines"), "values": list("none")}, "at least two values"},
		{"term:ports", object{"values": list("closed", "open")}, "would cause an error on line 21"},
		{"term:observers", nil, "would cause an error on line"}, // open ports need observers
	} {
		if after, err := fill(t, strait(t), c.sheet, c.fields); !strings.Contains(err, c.want) || after != strait(t) {
			t.Errorf("%s %v: got the error %q, want %q in it, and an unchanged file", c.sheet, c.fields, err, c.want)
		}
	}
	shared := strings.Replace(talks, "a: {role: belligerent}", "a: {policy: &calm {replies_in: 1h}}", 1)
	shared = strings.Replace(shared, "policy: {}", "policy: *calm", 1)
	if after, err := fill(t, shared, "party:b", object{"refuses:zone": list("large")}); err != "" || after != strings.Replace(shared, "*calm", "{replies_in: 1h, red_lines: [{zone: [large]}]}", 1) {
		t.Errorf("a change of a policy that two parties share: got the error %q, want a policy of its own for B; got the change\n%s", err, difference(shared, after))
	}
	if got := ask(t, newEngine(), "form", object{"text": "scenario: x\ncapitals: {a: {}, b: {}}"})["error"]; got == nil {
		t.Error("got a form for a file without a plan, want an error")
	}
}

// TestFormKeepsOtherLines changes each kind of field in the sheets of all examples. A change may
// affect at most three lines of the file, and no comment.
func TestFormKeepsOtherLines(t *testing.T) {
	e := newEngine()
	// filled counts the fields that were changed. seen has the kinds of fields that were tested,
	// for each example.
	filled, seen := 0, map[string]bool{}
	for _, x := range ask(t, e, "list", nil)["examples"].([]any) {
		example := x.(object)
		text := example["text"].(string)
		if strings.Contains(text, ": *") || testing.Short() && filled >= 100 { // who shares a value by an alias gets a copy of it
			continue
		}
		form := ask(t, e, "form", object{"text": text})
		if form["error"] != nil {
			t.Errorf("the form of %s: got the error %s, want none", example["id"], form["error"])
			continue
		}
		for _, s := range sheets(form) {
			fields := object{}
			for _, f := range s["fields"].([]any) {
				f := f.(object)
				fields[f["id"].(string)] = f["value"]
			}
			if after, err := fill(t, text, s["id"].(string), fields); err == "" && after != text {
				t.Errorf("%s, %s: the sheet changes the file, although no field has changed:\n%s", example["id"], s["id"], difference(text, after))
			}
			for _, f := range s["fields"].([]any) {
				f := f.(object)
				kind, _, exists := strings.Cut(s["id"].(string), ":")
				field, _, _ := strings.Cut(f["id"].(string), ":")
				if key := fmt.Sprint(example["id"], kind, exists, field); seen[key] {
					continue
				} else {
					seen[key] = true
				}
				other := maps.Clone(fields)
				switch f["kind"] {
				case "text":
					other[f["id"].(string)] = list("Something: else")
				case "lines":
					other["values"] = list("yes", "no")
				case "number":
					other[f["id"].(string)] = list("7")
				case "date":
					other[f["id"].(string)] = list("2025-01-02")
				default:
					options := f["options"].([]any)
					other[f["id"].(string)] = list(options[len(options)-1].(object)["value"].(string))
				}
				after, err := fill(t, text, s["id"].(string), other)
				if err != "" {
					continue // this change is impossible; TestFormErrors checks such errors
				}
				filled++
				gone := linesOnlyIn(text, after)
				if len(gone) > 3 {
					t.Errorf("%s, %s, %s: %d lines changed, want at most 3:\n%s", example["id"], s["id"], f["id"], len(gone), difference(text, after))
				}
				if a, b := strings.Count(text, "#"), strings.Count(after, "#"); a != b {
					t.Errorf("%s, %s, %s: a comment is lost:\n%s", example["id"], s["id"], f["id"], difference(text, after))
				}
			}
		}
	}
	if filled < 100 {
		t.Errorf("in all examples together, %d fields could be changed, want at least 100", filled)
	}
}

// sheets returns all sheets of a form.
func sheets(form object) (all []object) {
	add := func(x any) {
		if s, ok := x.(object); ok {
			all = append(all, s)
		}
	}
	for _, p := range form["sentence"].([]any) {
		add(p.(object)["sheet"])
	}
	for _, g := range form["groups"].([]any) {
		add(g.(object)["add"])
		for _, r := range g.(object)["rows"].([]any) {
			add(r.(object)["sheet"])
		}
	}
	return all
}

// linesOnlyIn returns the lines of a text that the other text does not have.
func linesOnlyIn(text, other string) (gone []string) {
	left := map[string]int{}
	for _, line := range strings.Split(other, "\n") {
		left[line]++
	}
	for _, line := range strings.Split(text, "\n") {
		if left[line]--; left[line] < 0 {
			gone = append(gone, line)
		}
	}
	return gone
}

func difference(a, b string) string {
	return "- " + strings.Join(linesOnlyIn(a, b), "\n- ") + "\n+ " + strings.Join(linesOnlyIn(b, a), "\n+ ")
}
