package editor_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/analysis/faultfile"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

const repeatedInBlock = `format: 2
capitals: [
  north,
  south,
  isle
  ]
script:
  - at: day 1
    propose: aid
    by:
      - north
      - isle
    repeat: 3
    every: 1d
  - {at: day 1, crash: south, for: 1h, repeat: 2, every: 1d}
`

var (
	marker     = regexp.MustCompile(`# L\d+$`)
	opensText  = regexp.MustCompile(`: [|>]-?$`)
	firstWord  = regexp.MustCompile(`[\pL\d]+`)
	oldComment = regexp.MustCompile(`(^|\s+)#.*`)
)

// withComments puts a numbered comment on every line that can have one.
func withComments(text string) string {
	lines, textIndent := strings.Split(text, "\n"), -1
	for i, line := range lines {
		indent := len(line) - len(strings.TrimLeft(line, " "))
		if strings.TrimSpace(line) == "" || textIndent >= 0 && indent > textIndent {
			continue
		}
		if textIndent = -1; opensText.MatchString(line) {
			textIndent = indent
		}
		lines[i] = fmt.Sprintf("%s # L%d", line, i+1)
		if _, err := scenarios.Parse("-", edit.WithEarlierFormat([]byte(strings.Join(lines, "\n")))); err != nil { // a text goes on below
			lines[i] = line
		}
	}
	return strings.Join(lines, "\n")
}

// itemsOfComments returns the line that each numbered comment is about: its own, or the next that is no comment.
func itemsOfComments(text string) map[string]string {
	items, next := map[string]string{}, ""
	for _, line := range slices.Backward(strings.Split(text, "\n")) {
		if code := strings.TrimSpace(oldComment.ReplaceAllString(line, "")); code != "" || strings.TrimSpace(line) == "" {
			next = code
		}
		if m := marker.FindString(line); m != "" {
			items[m] = next
		}
	}
	return items
}

// strayComment names a comment that has left its item, or that has gone without it.
func strayComment(before, after string) string {
	old, now := itemsOfComments(before), itemsOfComments(after)
	count := func(text, item string) (n int) {
		for line := range strings.Lines(text) {
			if strings.Trim(oldComment.ReplaceAllString(line, ""), "-, \n") == strings.Trim(item, "-, ") {
				n++
			}
		}
		return n
	}
	for m, item := range old {
		word := firstWord.FindString(item)
		isWrittenOut := word == "repeat" || word == "every"
		switch place, stays := now[m]; {
		case word == "":
		case !stays && count(after, item) >= count(before, item):
			return fmt.Sprintf("%s is lost, but %q is still there", m, item)
		case stays && !isWrittenOut && !isSameItem(item, place):
			return fmt.Sprintf("%s has moved from %q to %q", m, item, place)
		}
	}
	return ""
}

// isSameItem allows for what an edit can change in a line: its value, the verb of a step, or the members of a side.
func isSameItem(old, now string) bool {
	if strings.HasPrefix(old, "- {") && strings.HasPrefix(now, "- {") {
		keeps := func(pair string) bool { return strings.Contains(now, pair) }
		return slices.ContainsFunc(strings.Split(strings.Trim(old, "- {}"), ", "), keeps)
	}
	a, b := firstWord.FindString(old), firstWord.FindString(now)
	isVerb := func(word string) bool {
		return slices.Contains(slices.Concat(faultfile.Moves, faultfile.NodeFaults, list("heal", "restart", "resume")), word)
	}
	isSide := func(line string) bool { return strings.HasPrefix(line, "- [") }
	return strings.EqualFold(a, b) || isVerb(a) && isVerb(b) || isSide(old) && isSide(now)
}

// randomEdit returns a question that changes a file: a gesture on Run, a click on Terms, or a sheet of the form.
func randomEdit(r *rand.Rand, s *model.Scenario) (name string, data object) {
	g, capital := randomGesture(r, s), pick(r, s.Charter.Capitals...).ID
	switch r.IntN(10) {
	case 0:
		g = object{"do": pick(r, "rename", "dismiss"), "nodes": list(capital), "typed": fmt.Sprint("Port ", r.IntN(99))}
	case 1:
		g["do"], g["typed"], g["stage"] = pick(r, "member", "veto"), capital, "1"
	case 2:
		g["do"], g["verb"], g["value"], g["nodes"] = "turn", pick(r, "propose", "amend", "partition"), "", list(capital)
	case 3:
		return "edit", object{"change": object{"plan": g["plan"], "term": g["term"], "value": g["value"], "party": pick(r, "", capital), "position": "refuses"}}
	case 4:
		return "edit", object{"change": object{"plan": g["plan"], "sheet": fmt.Sprint("term:", g["term"]), "remove": true}}
	}
	return "play", object{"gesture": g, "preview": true}
}

// A comment stays beside its item, and is removed only with it.
func TestEditsKeepEveryComment(t *testing.T) {
	files := list(testdata(t, "commented.yaml"), repeatedInBlock, ownFiles["block"])
	files = slices.Repeat(files, max(2, depth.Cases(10)))
	for _, id := range depth.Sample(scenarios.All()) {
		files = append(files, library(t, id))
	}
	e, made := newEngine(), 0
	for seed, file := range files {
		r, text := rand.New(rand.NewPCG(uint64(seed), 2)), withComments(file)
		if s := parsed(t, []byte(text)); len(s.Parties) > 9 || s.HasFaults() && len(s.Script) > 15 { // each edit plays a run
			continue
		}
		for range 12 {
			name, data := randomEdit(r, parsed(t, []byte(text)))
			data["text"] = text
			answer, err := try(t, e, name, data)
			if delete(data, "text"); err != nil {
				continue
			}
			after := answer["text"].(string)
			if wrong := strayComment(text, after); wrong != "" {
				t.Fatalf("seed %d: after %v, %s:\n%s\nIt was:\n%s", seed, data, wrong, after, text)
			}
			text, made = after, made+1
		}
	}
	if made < 2*len(files) {
		t.Errorf("only %d edits were made in %d files", made, len(files))
	}
}

// TestCommentsInLists gives for each gesture all that it changes, as pairs of old and new words.
func TestCommentsInLists(t *testing.T) {
	file, e := testdata(t, "commented.yaml"), newEngine()
	asMapping := list("- north   #", "north: {}   #", "- south   #", "south: {}   #", "- isle    #", "isle: {}    #", "- west    #", "west: {}    #")
	vote := func(action, typed string) object {
		return object{"do": action, "plan": "truce", "stage": "1", "typed": typed}
	}
	for _, c := range []struct {
		gesture object
		pairs   []string
	}{
		{object{"do": "rename", "nodes": list("north"), "typed": "Upland"}, append(asMapping, "north: {}", "north: {name: Upland}")},
		{vote("join", "Lake"), list("spare\n", "spare\n  - lake\n", "isle, west]", "isle, west, lake]")},
		{vote("veto", "west"), list("- south        # C8 insisted on it\n", "- south        # C8 insisted on it\n    - west\n")},
		{object{"do": "turn", "step": 3, "verb": "partition", "nodes": list("south", "west")}, list("isle, west]", "isle]", "[south]", "[south, west]")},
		{object{"do": "turn", "step": 5, "verb": "consent", "nodes": list("north", "west")}, list("      - south         # C33 by letter\n", "")},
		{object{"do": "turn", "step": 5, "verb": "consent", "nodes": list("west")},
			list("      - north         # C32 by phone\n      - south         # C33 by letter\n      - west", "      west")},
		{object{"do": "turn", "step": 0, "verb": "propose", "term": "buffer"},
			list("      # C11 source: minutes p. 4\n      buffer: 20 km    # C12 north's figure\n", "")},
		{object{"do": "add", "verb": "crash", "nodes": list("west")}, list("script:\n", "script:\n  - {at: day 1, crash: west}\n")},
	} {
		want := file
		for pair := range slices.Chunk(c.pairs, 2) {
			want = strings.Replace(want, pair[0], pair[1], 1)
		}
		if answer, err := try(t, e, "play", object{"text": file, "gesture": c.gesture}); answer["text"] != want {
			t.Errorf("%v gives (%v):\n%v", c.gesture, err, answer["text"])
		}
	}
}

func TestChangingARoundKeepsTheComments(t *testing.T) {
	text := withComments(repeatedInBlock)
	for _, step := range []int{1, 4} {
		answer := ask(t, newEngine(), "play", object{"text": text, "gesture": object{"do": "move", "step": step, "at": day + 3600}})
		after := fmt.Sprint(answer["text"])
		if wrong := strayComment(text, after); wrong != "" || strings.Count(after, "#") != strings.Count(text, "#") {
			t.Errorf("step %d: a comment is lost or has moved (%s):\n%s", step, wrong, after)
		}
	}
}
