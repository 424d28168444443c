package parser_test

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
)

func TestTheSheetFitsAPageAndNamesEachStep(t *testing.T) {
	if rows := strings.Count(message.Sheet, "\n"); rows > 82 {
		t.Errorf("%d lines, want at most 82", rows)
	}
	if wide := regexp.MustCompile(`.{81,}`).FindString(message.Sheet); wide != "" {
		t.Errorf("more than 80 columns: %s", wide)
	}
	steps := message.SheetFor(message.SheetOnSteps)
	for _, verb := range syntax.Verbs() {
		if !regexp.MustCompile(` ` + verb + `[:,.]`).MatchString(steps) {
			t.Errorf("the sheet lacks %q", verb)
		}
	}
}

func TestTheCopiesOfTheSheetAreEqual(t *testing.T) {
	for _, file := range []string{"../../../README.md", "../../../docs/cheat-sheet.md"} {
		page, err := os.ReadFile(file)
		if err != nil || !strings.Contains(string(page), "```text\n"+message.Sheet+"```\n") {
			t.Errorf("%s needs a copy of sheet.txt (error: %v)", file, err)
		}
	}
}

func TestAnUnknownWordPrintsItsSectionOnce(t *testing.T) {
	const steps, checks = "MOVES FAULTS More", "EXPECTATIONS More"
	heading := regexp.MustCompile(`(?m)^([A-Z]+|More)\b`)
	for _, x := range [][3]string{ // a part of a file, what the message has, and the sections
		{"script: [{juggle: a}, {whistle: b}]", "unknown step \"whistle\"\n", steps},
		{"script: [{time: day 2, who: a, juggle: a}]", `unknown step "juggle"`, steps},
		{"script: [{violate: truce, by: a}]", `unknown step "violate"`, steps},
		{"script: [{at: day 2, by: a}]", "no move or fault\n", steps},
		{"script: [juggle]", "must be a mapping", steps},
		{"script: [{kill: a}]", "write: script: [{crash: a}]", ""},
		{"script: [{plan: truce, action: consent, by: a}]", "use consent: truce", ""},
		{"expect: [{happy: a}, {node: a, cheerful: yes}]", "unknown expectation \"cheerful\"\n", checks},
		{"expect: [safety]", "must be a mapping", checks},
		{"expect: [{leeder: a}]", "write: expect: [{leader: a}]", ""},
		{"expect: [{adopted: truce}]", "use plan: truce, is: adopted", ""},
		{"script: [{juggle: a}]\nexpect: [{happy: a}]", `run "parley help scenario"`, ""},
	} {
		_, err := parser.Parse("-", []byte("capitals: [a, b]\nplans: {truce: {}}\n"+x[0]))
		got := fmt.Sprint(err)
		if !strings.Contains(got, x[1]) || strings.Join(heading.FindAllString(got, -1), " ") != x[2] {
			t.Errorf("%s: want %q and the sections %q, got\n%s", x[0], x[1], x[2], got)
		}
	}
}
