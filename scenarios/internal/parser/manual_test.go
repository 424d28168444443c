package parser_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"go.yaml.in/yaml/v4"
)

// TestExamplesOfThePages checks the tables of the pages that have a column "write". It adds the
// examples in each row to the scenario council.yaml, and parses the result. The last cell of the
// row says where the examples belong, such as "stage". If the last cell is an example too, the
// table's head says where: "write in the stage".
func TestExamplesOfThePages(t *testing.T) {
	page := ""
	files, _ := filepath.Glob("../../../docs/scenarios/*.md")
	for _, file := range files {
		if filepath.Base(file) == "spellings.md" { // its column "write" has corrections, not examples
			continue
		}
		b, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		page += string(b) + "\n"
	}
	council := regexp.MustCompile(`(?s)# council.yaml\n(.*?)` + "```").FindStringSubmatch(page)[1]
	span := regexp.MustCompile("`([^`]+)`")
	head, seen := "", []string{}
	for line := range strings.SplitSeq(page, "\n") {
		if !strings.HasPrefix(line, "|") {
			head = ""
			continue
		}
		cells := strings.Split(strings.Trim(line, "| "), " | ")
		if head == "" {
			head = line
		}
		_, places, ok := strings.Cut(head, "| write ")
		if !ok || line == head || len(cells) < 2 {
			continue
		}
		if last := cells[len(cells)-1]; !strings.Contains(last, "`") {
			places = last
		}
		where := regexp.MustCompile(`\b(top|capitals?|terms|procedure|stage|plans?|script|expect)\b`).FindAllString(places, -1)
		if where == nil {
			t.Errorf("%s: the row does not say where the example belongs: %q", line, places)
			continue
		}
		src := council
		for j, m := range span.FindAllStringSubmatch(strings.Join(cells[1:], ""), -1) {
			src = addExample(t, src, where[min(j, len(where)-1)], m[1])
			seen = append(seen, regexp.MustCompile(`\w+`).FindAllString(m[1], -1)...)
		}
		s, err := parser.Parse("council.yaml", []byte(src))
		if err != nil {
			t.Errorf("%s: the scenario with the examples is not valid: %v", line, err)
			continue
		}
		for _, w := range besidesWeights(s.Warnings) {
			t.Errorf("%s: unexpected warning for the examples: %s: %s", line, w.Path, w.Text)
		}
	}
	// The tests of the manual run the complete files.
	for _, file := range regexp.MustCompile("(?s)```yaml\n.*?```").FindAllString(page, -1) {
		for _, key := range regexp.MustCompile(`(\w+):`).FindAllStringSubmatch(file, -1) {
			seen = append(seen, key[1])
		}
	}
	for _, word := range slices.Concat(syntax.KeysOf["rule"], syntax.KeysOf["policy"], syntax.Verbs()) {
		if !slices.Contains(seen, word) {
			t.Errorf("no page has an example with the key %s", word)
		}
	}
}

// addExample adds an example to a scenario, at a place such as "stage" or "script".
func addExample(t *testing.T, src, place, example string) string {
	t.Helper()
	type mapping = map[string]any
	var file, lines mapping
	if err := yaml.Unmarshal([]byte(src), &file); err != nil {
		t.Fatal(err)
	}
	if step, is := strings.CutPrefix(example, "- "); is {
		list, _ := file[place].([]any)
		var item any
		if err := yaml.Unmarshal([]byte(step), &item); err != nil {
			t.Fatalf("%s: %v", example, err)
		}
		file[place] = append(list, item)
	} else {
		if err := yaml.Unmarshal([]byte(example), &lines); err != nil {
			t.Fatalf("%s: %v", example, err)
		}
		procedure := file["procedure"].(mapping)
		into := map[string]any{
			"top": file, "capitals": file["capitals"], "terms": file["terms"], "plans": file["plans"], "procedure": procedure, "stage": procedure["stages"].([]any)[0],
			"capital": file["capitals"].(mapping)["south"], "plan": file["plans"].(mapping)["truce"],
		}[place].(mapping)
		for key, value := range lines {
			into[key] = value
		}
	}
	b, err := yaml.Marshal(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}
