package editor_test

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/cmd/internal/web/page"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

const day = 24 * 60 * 60

const talksHead = `scenario: own
title: A file of one's own   # a comment after a value
start: 2025-03-03T09:00:00Z
horizon: 20d
answers_wait: true
capitals: [north, south, east]
procedures:
  talks:
    stages:
      - {members: [north, south], rule: unanimous, window: 5d, silence: consent}
plans:
  truce: {title: "Item #2"}
`

// ownFiles are written as people write them.
var ownFiles = map[string]string{
	"comments": talksHead + `script: # the course of the talks
  # East opens.
  - {at: 0h, propose: truce, by: east} # at once
  - {at: 1d,   consent: truce, by: north}    # spaced oddly

  # The storm.
  - {at: 2d, isolate: south, for: 4d} # four days
  - {at: 3d, veto: truce, by: south} # the last step
# The end.
`,
	"anchors": talksHead + `script:
  - {at: &first 0h, propose: truce, by: &host east}
  - {at: *first, consent: truce, by: north}
  - &storm {at: 2d, crash: *host, for: &long 1d}
  - {at: 4d, cut: [north, south], for: *long}
  - {at: 5d, object: truce, by: south}
  - *storm
`,
	"block": talksHead + `script:
- at: 0h
  propose: truce
  by: east
- at: 2d     # it begins
  # between two keys
  partition:
    - [north, east]  # the majority
    - [south]
- veto: truce
  by: south
  at: "3d"
- at: 6d
  heal: everything   # it ends
- crash: north # a comment at the verb
  at: 7d
  for: 12h # a comment at the length
`,
	"short": `format: 1
name: Short
capitals: [north, south, east, west, isle]
procedure: {rule: majority, veto: [south], window: 6d} # the vote
plans: {truce: {terms: {buffer: 20 km, monitors: UN}}}
script:
  - {at:0h, propose: truce, by: east}
  - {At: 1 day, consent: truce, by: north, if: {consented: west}, reason: Only together}
  - {at: 1d12h, isolate: isle}
  - {at: 2d, amend: truce, terms: {buffer: 10 km}, by: east}
  - {at: 2d, isolate: south}
  - {at: 3d, veto: truce, citing: buffer, by: south}
  - {at: 4d, consent: truce, by: [north, west]}
  - {at: 9d, heal: everything}
`,
	"dates": talksHead + `script:
  - {at: 2025-03-03 09:00, propose: truce, by: east}
  - {at: 2025-03-05, crash: south}
  - {at: 2025-03-06 12:30, veto: truce, by: south}
  - {at: 2025-03-07, isolate: north, for: 1w}
  - {at: 2025-03-10, restart: south}`,
}

// try asks a question that may be refused.
func try(t *testing.T, e *editor.Engine, name string, data any) (answer object, err error) {
	t.Helper()
	question, _ := json.Marshal(data)
	got, err := e.Ask(t.Context(), name, question, nil)
	if err != nil {
		return nil, err
	}
	return answer, json.Unmarshal(encoded(t, got), &answer)
}

func encoded(t *testing.T, v any) []byte {
	t.Helper()
	b, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func randomGesture(r *rand.Rand, s *model.Scenario) object {
	capital := func() string { return pick(r, s.Charter.Capitals...).ID }
	g := object{
		"do":      pick(r, "move", "move", "start", "end", "end", "add", "add", "remove", "turn", "turn", "type-at", "type-for"),
		"step":    r.IntN(max(len(s.Script), 1)),
		"at":      r.IntN(10)*day + pick(r, 0, 0, 3600, 60),
		"for":     pick(r, 0, 3600, 2*day),
		"verb":    pick(r, "veto", "object", "consent", "abstain", "propose", "amend", "crash", "pause", "isolate", "partition", "cut"),
		"typed":   pick(r, "2d", "1d12h", "", "soon", "3d # no comment", "1d}, {at: 2d"),
		"capital": capital(),
		"other":   capital(),
	}
	if len(s.Plans) > 0 {
		plan := pick(r, s.Plans...)
		g["plan"] = plan.ID
		if len(plan.Draft.Terms) > 0 {
			x := pick(r, plan.Draft.Terms...)
			g["term"], g["value"] = x.Term, x.Value.String()
		}
		if r.IntN(5) == 0 {
			g["stage"] = pick(r, s.Charter.Procedure(plan.Draft.Procedure).Stages...).Name
			vote := pick(r, list("deadline", ""), list("window", "3d"), list("rule", "majority"), list("rule", "2/3"),
				list("silence", "consent"), list("member", capital()), list("join", "Port Lake"))
			g["do"], g["typed"] = vote[0], vote[1]
		}
	}
	if r.IntN(2) == 0 {
		g["nodes"] = slices.Compact(list(capital(), capital()))
	}
	return g
}

// saved returns the bytes that the page saves for a text.
func saved(t *testing.T, e *editor.Engine, opened []byte, text string) []byte {
	t.Helper()
	file, err := base64.StdEncoding.DecodeString(ask(t, e, "encode", object{"text": text, "bytes": opened})["bytes"].(string))
	if err != nil {
		t.Fatal(err)
	}
	return file
}

// After a gesture, the page has the run of the file that it would save, and that file differs in one thing.
func TestGesturesChangeOneStep(t *testing.T) {
	if testing.Short() {
		t.Skip("it plays a thousand runs")
	}
	r, e := rand.New(rand.NewPCG(8, 5)), newEngine()
	var files [][]byte
	for _, id := range scenarios.All() {
		src := []byte(library(t, id))
		if s := parsed(t, src); len(s.Charter.Capitals) <= 18 && len(s.Script) > 0 {
			files = append(files, src)
		}
	}
	for _, name := range []string{"comments", "anchors", "block", "dates", "short"} {
		lf := []byte(ownFiles[name])
		crlf := bytes.ReplaceAll(lf, []byte("\n"), []byte("\r\n"))
		files = append(files, lf, lf, crlf, append([]byte("\uFEFF"), crlf...))
	}
	files = depth.Sample(files)
	made, refused := 0, 0
	for turn := 0; made < depth.Cases(500); turn++ {
		opened := files[turn%len(files)]
		text := ask(t, e, "open", object{"bytes": opened, "name": "a.yaml"})["text"].(string)
		if !bytes.Equal(saved(t, e, opened, text), opened) {
			t.Fatalf("the unchanged text is saved otherwise than it was opened:\n%s", opened)
		}
		for range 8 {
			g := randomGesture(r, parsed(t, []byte(text)))
			if g["verb"] == "propose" { // with a term, it edits the plan, and not the step
				delete(g, "term")
			}
			answer, err := try(t, e, "play", object{"text": text, "gesture": g})
			if err != nil {
				if refused++; strings.Contains(err.Error(), "internal error") {
					t.Fatalf("%v: %v\n%s", g, err, text)
				}
				continue
			}
			after := answer["text"].(string)
			if wrong := wrongChange(t, text, after, g, int(answer["step"].(float64))); wrong != "" {
				t.Fatalf("after %v, %s:\n%s\nIt was:\n%s", g, wrong, after, text)
			}
			file := saved(t, e, opened, after)
			if bytes.Contains(opened, []byte("\r\n")) && bytes.Count(file, []byte("\n")) != bytes.Count(file, []byte("\r\n")) {
				t.Fatalf("after %v, the file has mixed line ends: %q", g, file)
			}
			if shown, want := withoutMessages(t, answer["film"]), withoutMessages(t, filmOf(t, file)); !bytes.Equal(shown, want) {
				t.Fatalf("after %v, the page does not show the run of its file: %s\n%s", g, firstDifference(shown, want), file)
			}
			if after != text {
				made++
			}
			text = after
		}
	}
	if refused > 2*made {
		t.Errorf("%d gestures were refused, and only %d made", refused, made)
	}
}

func parsed(t *testing.T, file []byte) *model.Scenario {
	t.Helper()
	s, err := scenarios.Parse("the scenario", edit.WithEarlierFormat(edit.WithID(file, "untitled")))
	if err != nil {
		t.Fatalf("%v\n%s", err, file)
	}
	return s
}

// filmOf plays a file without the engine, in the format in which parley run reads it.
func filmOf(t *testing.T, file []byte) (film any) {
	t.Helper()
	s, err := scenarios.Parse("the scenario", edit.WithID(file, "untitled"))
	if err != nil {
		t.Fatal(err)
	}
	run, err := editor.LocalPlayer()(t.Context(), s, file)
	if err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(encoded(t, page.Film(run)), &film); err != nil {
		t.Fatal(err)
	}
	return film
}

// withoutMessages leaves out of a film the list of messages, in which those of one instant stand in any order.
func withoutMessages(t *testing.T, film any) []byte {
	t.Helper()
	delete(film.(object)["runs"].([]any)[0].(object), "messages")
	return encoded(t, film)
}

func firstDifference(a, b []byte) string {
	i := 0
	for i < min(len(a), len(b)) && a[i] == b[i] {
		i++
	}
	around := func(x []byte) []byte { return x[max(i-80, 0):min(i+80, len(x))] }
	return fmt.Sprintf("it has\n%s\nand not\n%s", around(a), around(b))
}

var commentOrAnchor = regexp.MustCompile(`(?m)(^|\s)#.*$|&\w+`)

// wrongChange says what a gesture on a step has changed although it must not, or "".
func wrongChange(t *testing.T, before, after string, g object, step int) string {
	t.Helper()
	for _, kept := range commentOrAnchor.FindAllString(before, -1) {
		if canLoseItsItem := g["do"] == "remove" || g["do"] == "turn" || g["do"] == "member"; canLoseItsItem && kept[0] != '&' {
			continue // see TestEditsKeepEveryComment
		}
		if kept = strings.TrimSpace(kept); strings.Count(after, kept) < strings.Count(before, kept) {
			return kept + " is lost"
		}
	}
	a, b := parsed(t, []byte(before)), parsed(t, []byte(after))
	if g["stage"] != nil {
		return wrongChangeOfVote(a, b, g["do"])
	}
	was := g["step"].(int)
	switch g["do"] {
	case "add":
		was = -1
	case "remove":
		step = -1
	}
	// The editor writes out what a short file implies if a change needs that. The other steps then keep only their meaning.
	hasNewPlan := g["verb"] == "propose" && len(b.Plans) == len(a.Plans)+1
	gains := func(key string) bool { return !strings.Contains(before, key) && strings.Contains(after, key) }
	timesIn := func(text string) int { return strings.Count(text, "{at: ") + strings.Count(text, "- at: ") }
	pinsTime := timesIn(after)-len(b.Script) > timesIn(before)-len(a.Script) // of a step that had none
	isRewritten := pinsTime || gains("\nplans:") || gains("\nformat:") || strings.Count(after, "repeat:") < strings.Count(before, "repeat:")
	// others returns the lines of the steps but one. With a fault, one repair can change or go.
	others := func(s *model.Scenario, text string, own int) (lines, repairs []string) {
		all := strings.Split(text, "\n")
		for i, x := range s.Script {
			line := strings.TrimSpace(all[x.Pos.Line-1])
			if sharesLine := strings.HasPrefix(line, "script: ["); sharesLine || isRewritten {
				line = x.Text
			}
			if isRewritten && x.Fault != nil { // a random fault that is written out gets the time that it drew
				_, line, _ = strings.Cut(line, ": ")
			}
			switch {
			case i == own:
			case x.Fault != nil && x.Fault.Kind.Repairs() && was >= 0 && a.Script[was].Fault != nil:
				repairs = append(repairs, line)
			default:
				lines = append(lines, line)
			}
		}
		return lines, repairs
	}
	old, oldRepairs := others(a, before, was)
	now, repairs := others(b, after, step)
	changed := slices.DeleteFunc(oldRepairs, func(line string) bool { return slices.Contains(repairs, line) })
	if !slices.Equal(old, now) || len(changed) > 1 {
		return "another step has changed"
	}
	if hasTime := g["do"] != "remove" && g["do"] != "turn"; hasTime && b.Horizon > a.Horizon { // it has moved the horizon
		horizon := regexp.MustCompile(`(?m)^horizon: .*\n`)
		before, after = horizon.ReplaceAllString(before, ""), horizon.ReplaceAllString(after, "")
	}
	head, _, _ := strings.Cut(before, "\nscript:")
	_, tail, _ := strings.Cut(before, "\nexpect:")
	keepsTail := strings.HasSuffix(after, tail)
	if isRewritten || hasNewPlan { // the plans and the format can follow the expectations
		expectations, _, _ := strings.Cut(tail, "\nplans:")
		keepsTail = strings.Contains(after, expectations)
	}
	if !hasNewPlan && !strings.HasPrefix(after, head) || !keepsTail {
		return "something outside the script has changed"
	}
	return ""
}

func wrongChangeOfVote(a, b *model.Scenario, action any) string {
	if action == "join" {
		if len(b.Charter.Capitals) != len(a.Charter.Capitals)+1 || len(a.Script) != len(b.Script) {
			return "there is not just one more capital"
		}
		return ""
	}
	changed := 0
	for i, procedure := range a.Charter.Procedures {
		for j, stage := range procedure.Stages {
			now := b.Charter.Procedures[i].Stages[j]
			for _, pair := range [][2]any{{stage.Members, now.Members}, {stage.Rule, now.Rule}, {stage.Silence, now.Silence},
				{stage.Decides, now.Decides}, {fmt.Sprint(stage.Window, stage.Closes), fmt.Sprint(now.Window, now.Closes)}} {
				if !reflect.DeepEqual(pair[0], pair[1]) {
					changed++
				}
			}
		}
	}
	if changed > 1 || !slices.EqualFunc(a.Script, b.Script, func(x, y model.Step) bool { return x.Text == y.Text }) {
		return "more than one key of one vote has changed"
	}
	return ""
}

// This file gets its key "plans" with the first new plan, below its expectations.
func TestNewPlansChangeNothingElse(t *testing.T) {
	e, text := newEngine(), library(t, "steady-load")
	for range 2 {
		g := object{"do": "add", "verb": "propose", "plan": "aid-2", "step": 0, "capital": "north"}
		answer := ask(t, e, "play", object{"text": text, "gesture": g, "preview": true})
		after := answer["text"].(string)
		if wrong := wrongChange(t, text, after, g, int(answer["step"].(float64))); wrong != "" {
			t.Fatalf("%s:\n%s", wrong, after)
		}
		text = after
	}
}

// TestForms gives for each gesture all that it changes, as pairs of old and new words.
func TestForms(t *testing.T) {
	const crash, restart = "  - {at: 2025-03-05, crash: south}\n", "\n  - {at: 2025-03-10, restart: south}"
	vote := func(action, typed string) object {
		return object{"do": action, "plan": "truce", "stage": "1", "typed": typed, "opened": 2 * day, "at": 5 * day}
	}
	turn := func(step int, verb string, nodes ...string) object {
		return object{"do": "turn", "step": step, "verb": verb, "nodes": nodes, "term": "buffer", "value": "5"}
	}
	e := newEngine()
	for _, c := range []struct {
		file    string
		gesture object
		pairs   []string
	}{
		{"short", object{"do": "move", "step": 0, "at": 3600}, list("at:0h", "at: 1h")},
		{"short", object{"do": "move", "step": 1, "at": 3600}, list("At: 1 day", "At: 1h")},
		{"short", turn(1, "veto"), list("consent: truce, by: north, if: {consented: west}", "veto: truce, by: north")},
		{"short", turn(3, "object", "west"), list("amend: truce, terms: {buffer: 10 km}, by: east", "object: truce, by: west")},
		{"short", turn(3, "amend"), list("10 km", "5 km")},
		{"short", turn(5, "amend"), list("veto: truce, citing: buffer, by: south", "amend: truce, by: south, set: {buffer: 5 km}")},
		{"short", turn(4, "crash"), list("isolate: south", "crash: south, for: 7d")},
		{"short", turn(4, "partition", "south", "west"), list("isolate: south", "partition: [[north, east, isle], [south, west]]")},
		{"short", object{"do": "end", "step": 4, "at": 4 * day}, list("isolate: south", "isolate: south, for: 2d")},
		{"short", object{"do": "remove", "step": 4}, list("  - {at: 2d, isolate: south}\n", "")},
		{"short", vote("deadline", ""), list("window: 6d", "window: 3d")},
		{"short", vote("rule", "2/3"), list("majority", "2/3")},
		{"short", vote("member", "isle"), list("6d}", "6d, members: [north, south, east, west]}")},
		{"short", vote("join", "Port Lake"), list("west, isle]", "west, isle, port-lake]")},
		{"dates", turn(1, "isolate"), list("crash: south", "isolate: south", restart, "", "05, isolate: south", "05, isolate: south, for: 5d")},
		{"dates", turn(1, "crash", "east"), list("crash: south", "crash: east", "restart: south", "restart: east")},
		{"dates", object{"do": "remove", "step": 1}, list(crash, "", restart, "")},
		{"dates", object{"do": "type-at", "step": 1, "typed": "2025-03-06"}, list("05, crash", "06, crash", "03-10", "03-11")},
		{"dates", object{"do": "type-for", "step": 1, "typed": "2d"}, list("03-10", "03-07")},
	} {
		want := ownFiles[c.file]
		for pair := range slices.Chunk(c.pairs, 2) {
			want = strings.Replace(want, pair[0], pair[1], 1)
		}
		if answer, err := try(t, e, "play", object{"text": ownFiles[c.file], "gesture": c.gesture}); answer["text"] != want {
			t.Errorf("%v in %s gives (%v):\n%v", c.gesture, c.file, err, answer["text"])
		}
	}
}

func TestGestures(t *testing.T) {
	e := newEngine()
	for _, c := range []struct {
		file     string
		gesture  object
		from, to string // the change; without from, to is the refusal
	}{
		{"comments", object{"do": "end", "step": 2, "at": 4 * day}, "for: 4d} # four", "for: 2d} # four"},
		{"comments", object{"do": "start", "step": 2, "at": day}, "2d, isolate: south, for: 4d", "1d, isolate: south, for: 5d"},
		{"comments", object{"do": "remove", "step": 3}, "  - {at: 3d, veto: truce, by: south} # the last step\n", ""},
		{"comments", object{"do": "turn", "step": 2, "verb": "cut", "other": "east"}, "isolate: south", "cut: [south, east]"},
		{"block", object{"do": "move", "step": 3, "at": 4 * day}, "- at: 6d", "- at: 4d"},
		{"dates", object{"do": "move", "step": 4, "at": 3 * day}, "2025-03-10,", "2025-03-06 09:00,"},
		{"comments", object{"do": "end", "step": 2, "at": day}, "", "A fault must end after it starts."},
		{"comments", object{"do": "type-at", "step": 2, "typed": "soon"}, "", "Not saved: "},
		{"short", object{"do": "end", "step": 4, "at": 10 * day}, "", "This fault would be cut short by a step that also ends other faults"},
		{"anchors", object{"do": "move", "step": 1, "at": day}, "", "This time is a YAML anchor or alias"},
		{"anchors", object{"do": "move", "step": 2, "at": day}, "", "A YAML alias repeats this step"},
		{"anchors", object{"do": "remove", "step": 0}, "", "This step has a YAML anchor"},
	} {
		text := ownFiles[c.file]
		answer, err := try(t, e, "play", object{"text": text, "gesture": c.gesture})
		switch {
		case c.from == "" && !strings.HasPrefix(fmt.Sprint(err), c.to):
			t.Errorf("%v in %s: the refusal is %v, not %q", c.gesture, c.file, err, c.to)
		case c.from != "" && answer["text"] != strings.Replace(text, c.from, c.to, 1):
			t.Errorf("%v in %s gives (%v):\n%v", c.gesture, c.file, err, answer["text"])
		}
	}
}

// With faults, the board has the days of the run.
func TestBoardHasDaysOfRun(t *testing.T) {
	text := strings.Replace(talksHead, "window: 5d, silence: consent", "window: 15d", 1) + `script:
  - {at: 0h, propose: truce, by: east}
  - {at: 1d, consent: truce, by: north}
  - {at: 2d, isolate: south, for: 7d}
  - {at: 3d, consent: truce, by: south}
`
	b := ask(t, newEngine(), "board", object{"text": text})
	all := strings.ReplaceAll(string(encoded(t, b)), "\u00a0", " ")
	const delay = "South accepts. (made on day 4, and delayed by a fault)"
	if !strings.Contains(all, delay) {
		t.Errorf("the story lacks %q:\n%s", delay, all)
	}
	if !strings.Contains(all, "12 March") || strings.Contains(all, "6 March") || b["opensOnRun"] != true {
		t.Errorf("the consent is recorded on 12 March, but the board is:\n%s", all)
	}
}

func TestAnAnswerThatDidNotCountIsToldAsThat(t *testing.T) {
	for now, want := range map[string]string{"- {at: 9d, consent": "voted too late", "#": "did not vote on version 2"} {
		text := strings.NewReplacer("- {at: day 5, consent", now, "  - {at: day 4, partition", "#").Replace(scenarios.Starter)
		if all := string(encoded(t, ask(t, newEngine(), "play", object{"text": text}))); !strings.Contains(all, want) {
			t.Errorf("the run lacks %q", want)
		}
	}
}

func TestBoardBlamesTheFault(t *testing.T) {
	_, text, _ := scenarios.Open("lost-veto")
	all := string(encoded(t, ask(t, newEngine(), "board", object{"text": string(text)})))
	if !strings.Contains(all, "for Moscow: a partition kept its veto from counting") || strings.Contains(all, "its veto was refused") {
		t.Errorf("a partition made Moscow silent, but the board is:\n%s", all)
	}
}

func TestAFaultDoesNotExplainAConsent(t *testing.T) {
	text := talksHead + `script:
  - {at: 0h, propose: truce, by: east}
  - {at: 1d, consent: truce, by: south}
  - {at: 2d, crash: south, for: 7d}
  - {at: 3d, veto: truce, by: south}
`
	all := string(encoded(t, ask(t, newEngine(), "play", object{"text": text})))
	if want := "its veto was not recorded in time, because of the crash of South"; !strings.Contains(all, want) {
		t.Errorf("no card says %q", want)
	}
}

func TestBoardPromisesNothingDespiteFaults(t *testing.T) {
	_, file, _ := scenarios.Open("one-month-truce")
	longer := strings.NewReplacer("for: 18h", "for: 2d6h", "format: 2", "format: 1")
	question := object{"text": longer.Replace(string(file))}
	e := newEngine()
	if marks := string(encoded(t, ask(t, e, "tries", object{"text": string(file)}))); !strings.Contains(marks, `"pass":true`) {
		t.Errorf("the short crash does no harm, but no value has a ✓:\n%s", marks)
	}
	marks := string(encoded(t, ask(t, e, "tries", question)))
	if strings.Contains(marks, `"pass":true`) || !strings.Contains(marks, "Without the faults: ") {
		t.Errorf("the crash makes each text lapse, but the marks are:\n%s", marks)
	}
	frames := ask(t, e, "board", question)["frames"].([]any)
	for _, head := range frames[len(frames)-1].(object)["heads"].([]any) {
		if head := head.(object); head["id"] == "paris" && (head["word"] != "consented" || head["detail"] != "automatic") {
			t.Errorf("the record has the consent that the policy of Paris gave, but the board has %v", head)
		}
	}
}

func TestOpenVoteCountsItsOwnStage(t *testing.T) {
	text := `scenario: two
horizon: 2d
capitals: [north, south, isle]
terms: {truce: {flag: true}}
procedures:
  p: {stages: [{name: a, members: [north], rule: unanimous, window: 1d}, {name: b, members: [south, isle], rule: unanimous, window: 9d}]}
plans: {truce: {terms: {truce: true}}}
script:
  - {at: 0h, propose: truce, by: north}
  - {at: 1d, consent: truce, by: south}
`
	all := string(encoded(t, ask(t, newEngine(), "play", object{"text": text})))
	if !strings.Contains(all, "1 of 2 has consented") || strings.Contains(all, "of 3 ha") {
		t.Errorf("one of the two members of the second stage has consented, but the run is:\n%s", all)
	}
}

func TestExampleWithFaultsClaimsNoOutcome(t *testing.T) {
	for _, x := range ask(t, newEngine(), "list", object{})["examples"].([]any) {
		if x := x.(object); x["id"] == "lost-veto" {
			if words := string(encoded(t, x)); !strings.Contains(words, "WITH FAULTS") || strings.Contains(words, "REJECTED") {
				t.Errorf("the partition turns the outcome, but the example is %s", words)
			}
			return
		}
	}
	t.Error("the examples lack the lost veto")
}

// South can still join, so the deadline is not why its consent was refused.
func TestAConsentToAnOldVersionIsNotCalledLate(t *testing.T) {
	all := string(encoded(t, ask(t, newEngine(), "play", object{"text": `format: 2
capitals: [north, south, isle]
procedure: {rule: majority}
plans: {truce: {terms: {buffer: 20 km}}}
script:
  - {at: day 1, propose: truce, by: isle}
  - {at: day 2, amend: truce, set: {buffer: 10 km}, by: [isle, north]}
  - {at: day 3, consent: truce, version: 1, by: south}
`})))
	if strings.Contains(all, "too late") || !strings.Contains(all, "refused: old version") {
		t.Errorf("the page does not give the cause of the refusal:\n%s", all)
	}
}
