package why_test

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/why"
	"github.com/parley-sim/parley/sim/explain/replay"
)

// testPlayer plays scenarios in the process of the test.
type testPlayer struct {
	t       testing.TB
	backend sim.Backend
}

// play is a [why.Player]. An error, or a failed check of the run, fails the test.
func (p testPlayer) play(ctx context.Context, s *model.Scenario, _ bool) (*sim.Report, error) {
	if p.backend != sim.Direct { // a process can play only one scenario at a time in virtual time
		virtualTime.Lock()
		defer virtualTime.Unlock()
	}
	report, err := sim.PlayVariant(ctx, s, sim.Options{On: p.backend})
	if err == nil && !report.ChecksHeld() {
		err = fmt.Errorf("a check of the run failed: %+v", report.Checks)
	}
	if err != nil {
		p.t.Error(err)
	}
	return report, err
}

var virtualTime sync.Mutex

func parse(t testing.TB, text string) *model.Scenario {
	t.Helper()
	s, err := scenarios.Parse("-", edit.WithEarlierFormat([]byte(text)))
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	return s
}

// explain explains the plan o.Plan or, if this is empty, the first plan of the scenario.
func explain(t testing.TB, player testPlayer, text string, o why.Options) *why.Answer {
	t.Helper()
	s := parse(t, text)
	o.Seed, o.Places = s.Seed, edit.Locate("-", []byte(text))
	if o.Plan == "" {
		o.Plan = s.Plans[0].ID
	}
	base, err := why.PlayUnchanged(t.Context(), s, s.Seed, player.play)
	if err != nil {
		t.Fatal(err)
	}
	a, err := why.Explain(t.Context(), s, base, player.play, o)
	if err != nil {
		t.Fatal(err)
	}
	return a
}

// editByHand changes the text of a scenario file as a reader of the answer would. At the places
// that the answer names, editByHand writes or removes what the answer says.
func editByHand(t testing.TB, text string, changes []why.Change) string {
	t.Helper()
	lines := strings.Split(text, "\n")
	var added []string
	before := map[int][]string{} // the steps to write before a line
	done := map[string]bool{}
	for _, c := range changes {
		for _, w := range append([]why.Where{c.Where}, c.Also...) {
			switch {
			case done[w.Path+w.Write]: // another change had the same edit
			case w.How == "add" && w.Path == "script":
				added = append(added, w.Write)
			case regexp.MustCompile(`^script\[\d+\]$`).MatchString(w.Path):
				if w.How != "add" {
					removeStep(t, lines, w.Line-1)
				}
				if w.How != "remove" {
					before[w.Line-1] = append(before[w.Line-1], w.Write)
				}
			default:
				editKey(t, lines, &w)
			}
			done[w.Path+w.Write] = true
		}
	}
	end := slices.IndexFunc(lines, func(l string) bool { return strings.HasPrefix(l, "expect:") })
	if end < 0 {
		end = len(lines)
	}
	indent := regexp.MustCompile(`(?m)^( *)- \{at`).FindStringSubmatch(text)
	for at, steps := range before {
		lines[at] = indent[1] + strings.Join(steps, "\n"+indent[1]) + "\n" + lines[at]
	}
	for _, l := range added {
		lines = slices.Insert(lines, end, indent[1]+l)
		end++
	}
	return strings.Join(lines[:end], "\n") + "\n" // without the key expect, which is about the unchanged file
}

// removeStep removes a step of the script. The step can have more than one line.
func removeStep(t testing.TB, lines []string, at int) {
	t.Helper()
	if !strings.Contains(lines[at], "- {") {
		t.Fatalf("the answer says to remove the step in line %d, but no step begins there: %s", at+1, lines[at])
	}
	open := 0
	for ; at < len(lines); at++ {
		open += strings.Count(lines[at], "{") - strings.Count(lines[at], "}")
		if lines[at] = ""; open == 0 {
			return
		}
	}
}

// editKey replaces, adds or removes the key, or the item of a list, that w names.
func editKey(t testing.TB, lines []string, w *why.Where) {
	t.Helper()
	key, value, _ := strings.Cut(w.Write, ": ")
	at := w.Line - 1
	if item, list, ok := strings.Cut(key, " of "); ok && w.How == "replace" { // "item 1 of lasts: 49d"
		n, from := int(item[len(item)-1]-'0'), strings.Index(lines[at], list+": [")+len(list)+3
		for range n - 1 {
			from += valueEnd(lines[at][from:]) + 2
		}
		lines[at] = lines[at][:from] + value + lines[at][from+valueEnd(lines[at][from:]):]
		return
	}
	if item, list, ok := strings.Cut(w.Write, " of "); ok && w.How == "remove" { // "item 2 of red_lines"
		var n int
		if _, err := fmt.Sscanf(item, "item %d", &n); err != nil {
			t.Fatal(err)
		}
		from := strings.Index(lines[at], list+": [") + len(list) + 3
		for range n - 1 {
			from += valueEnd(lines[at][from:]) + 2
		}
		rest := lines[at][from:]
		lines[at] = strings.Replace(lines[at][:from]+strings.TrimPrefix(rest[valueEnd(rest):], ", "), ", ]", "]", 1)
		return
	}
	if w.How == "add" {
		name := regexp.MustCompile(`([^.[]+)(\[\d+\])?$`).FindStringSubmatch(w.Path)[1]
		open := regexp.MustCompile(`(?:` + regexp.QuoteMeta(name) + `: (?:&\S+ )?\[?|- )\{`).FindStringIndex(lines[at])
		if indent := regexp.MustCompile(`^( *(?:- )?)`).FindString(lines[at]); open == nil { // each key has its own line
			lines[at] = indent + w.Write + "\n" + strings.Repeat(" ", len(indent)) + lines[at][len(indent):]
			return
		}
		lines[at] = lines[at][:open[1]] + w.Write + ", " + lines[at][open[1]:]
		return
	}
	pattern := regexp.MustCompile(`(^|[ {,])` + regexp.QuoteMeta(key) + `: *`)
	place := pattern.FindStringIndex(lines[at])
	for ; place == nil && at > 0; place = pattern.FindStringIndex(lines[at]) {
		at-- // the value begins below its key, and w.Line is the line of the value
	}
	if place == nil {
		t.Fatalf("the answer says to edit the key %s in line %d, but neither this line nor one above has it: %s", key, w.Line, lines[w.Line-1])
	}
	line := lines[at]
	end := place[1] + valueEnd(line[place[1]:])
	for i := at + 1; strings.TrimSpace(line[place[1]:]) == "" && i < len(lines) && len(lines[i])-len(strings.TrimLeft(lines[i], " ")) > len(line)-len(strings.TrimLeft(line, " ")); i++ {
		lines[i] = ""
	}
	if w.How == "replace" {
		lines[at] = strings.TrimRight(line[:place[1]], " ") + " " + value + line[end:]
		return
	}
	before, after := strings.TrimRight(line[:place[0]], " ,"), strings.TrimLeft(line[end:], " ,")
	if line[place[0]] == '{' {
		before = line[:place[0]+1]
	}
	if before != "" && !strings.HasSuffix(before, "{") && !strings.HasPrefix(after, "}") {
		before += ", "
	}
	lines[at] = before + after
}

// valueEnd returns the length of the YAML value with which s begins. The value is on one line.
func valueEnd(s string) int {
	depth := 0
	for i, c := range s {
		switch {
		case strings.ContainsRune("{[", c):
			depth++
		case strings.ContainsRune("}]", c):
			if depth--; depth < 0 {
				return i
			}
			if depth == 0 {
				return i + 1
			}
		case depth == 0 && c == ',':
			return i
		case depth == 0 && c == '#' && i > 0 && s[i-1] == ' ':
			return i - 1
		}
	}
	return len(s)
}

// checkFlips makes the changes of each [why.Flip] by hand in the text of the file, and plays the
// result. The plan must end as the answer says.
func checkFlips(t testing.TB, player testPlayer, text string, a *why.Answer) {
	t.Helper()
	for i, f := range a.Flips {
		report, err := player.play(t.Context(), parse(t, editByHand(t, text, f.Changes)), true)
		if err != nil {
			t.Fatal(err)
		}
		for _, p := range report.Plans {
			if p.ID != a.Plan {
				continue
			}
			got := fmt.Sprint(p.Outcome, " in version ", p.Version, " on ", p.DecidedAt)
			want := fmt.Sprint(f.After.Outcome, " in version ", f.After.Version, " on ", f.After.DecidedAt)
			if p.Agreement != nil {
				got += fmt.Sprint(", ", p.Agreement.Status, " until ", p.Agreement.Until)
				want += fmt.Sprint(", ", f.After.Agreement, " until ", f.After.Until)
			}
			if got != strings.ReplaceAll(want, "<nil>", terms.Instant(0).String()) {
				t.Errorf("%s: after this change by hand, the plan is %s, want %s", flipsOf(a)[i], got, want)
			}
		}
	}
}

// A program may give sim.Play as its player. That must not refuse the copies of a file that it accepts.
func TestPlayAcceptsTheCopiesOfAFileThatItAccepts(t *testing.T) {
	const head = "format: 2\ncapitals: [a, b, c]\nprocedure: {rule: majority, window: 5d, silence: consent}\n" +
		"script: [{at: day 1, propose: truce, by: a}, {at: day 2, veto: truce, by: [b, c]}]\n"
	play := func(ctx context.Context, s *model.Scenario, _ bool) (*sim.Report, error) {
		return sim.Play(ctx, s, sim.Options{On: sim.Direct})
	}
	if _, err := why.PlayUnchanged(t.Context(), parse(t, head+"expect: [{refused: veto}]\n"), 1, play); err != nil {
		t.Errorf("the file expects the refusal: %v", err)
	}
	misleading := parse(t, head)
	variants := replay.Raft(func(ctx context.Context, s *model.Scenario) (*sim.Report, error) { return play(ctx, s, true) })
	if _, err := variants.Play(t.Context(), misleading); err != nil {
		t.Errorf("a changed copy is refused: %v", err)
	}
	if _, err := why.PlayUnchanged(t.Context(), misleading, 1, play); err == nil {
		t.Error("a file with a misleading veto is explained")
	}
}
