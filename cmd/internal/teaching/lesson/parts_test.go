package lesson_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/scenarios/exercises"
)

func TestAFreePartChangesWhatNamesIt(t *testing.T) {
	const all, fewer = "council: [north, south]", "council: [north]"
	for _, c := range []struct {
		parts  string
		change []string
		want   bool
	}{
		{"procedure", []string{"unanimous", "majority"}, true},
		{"procedure", []string{all, fewer}, false},
		{"capitals", []string{all, fewer}, true},
		{"capitals, script", []string{all, fewer}, true},
		{"capitals", []string{"south]", "south, west]"}, true},
		{"capitals", []string{all, fewer, "unanimous", "majority"}, false},
		{"capitals", []string{all, fewer, "day 2", "day 3"}, false},
		{"capitals", []string{"[harbour, north, south]", "{harbour: {}, north: {policy: consent}, south: {}}"}, false},
	} {
		rules := "# "
		if strings.Contains(c.parts, "script") {
			rules = "steps: [{do: crash}] # "
		}
		l := exercise(exercises.Template(), "parts: [script]", "parts: ["+c.parts+"]", "steps: ", rules,
			"procedure: {members: [north, south]", "groups: {"+all+"}\nprocedure: {members: council",
			"by: harbour}", "by: harbour}\n  - {at: day 2, abstain: truce, by: council}")
		l = must(lesson.Load(files{"mine.json": string(must(lesson.Pack(l)))}.write(t) + "/mine.json"))
		text := strings.NewReplacer(c.change...).Replace(string(l.Files[l.Edit]))
		if got := lesson.Allows(l, text); got != c.want {
			t.Errorf("with the parts [%s], the change %q is allowed: %t", c.parts, c.change, got)
		}
	}
}

func TestAFreePathReachesAPlanThatItsProposalDefines(t *testing.T) {
	const short = "capitals: [a, b, c]\nscript: [{propose: p, terms: {x: 1}, lasts: 9d, by: a}, {consent: p, by: b}]\n"
	l := &exercises.Lesson{Edit: "talks.yaml", Parts: []string{"plans/p/lasts"}, Files: map[string][]byte{"talks.yaml": []byte(short)}}
	for change, want := range map[[2]string]bool{
		{"9d", "20d"}:                      true,
		{"{consent", "{at: 1min, consent"}: true,
		{"x: 1", "x: 2"}:                   false,
	} {
		if got := lesson.Allows(l, strings.Replace(short, change[0], change[1], 1)); got != want {
			t.Errorf("the change %q is allowed: %t", change, got)
		}
	}
}
