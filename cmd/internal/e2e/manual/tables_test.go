package manual

import (
	"cmp"
	"flag"
	"fmt"
	"maps"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
)

var update = flag.Bool("update", false, "rewrite the manual's tables of keys")

// meaning is what a key means in some places of a file.
type meaning struct {
	text   string
	places []string
}

// lookupTable has the meanings of each key.
type lookupTable map[string][]*meaning

func (l lookupTable) add(name, place, text string) {
	for _, m := range l[name] {
		if m.text == text {
			m.places = append(m.places, place)
			return
		}
	}
	l[name] = append(l[name], &meaning{text, []string{place}})
}

// rows returns one row for each key. A meaning names its places, unless that is only the main place.
func (l lookupTable) rows(mainPlace string) string {
	var b strings.Builder
	for _, name := range slices.Sorted(maps.Keys(l)) {
		fmt.Fprintf(&b, "| `%s` |", name)
		for _, m := range l[name] {
			if places := shortList(m.places); places != mainPlace {
				fmt.Fprintf(&b, " **%s:**", places)
			}
			b.WriteString(" " + m.text)
		}
		b.WriteString(" |\n")
	}
	return b.String()
}

func shortList(places []string) string {
	const mostListed, examples = 8, 3
	if len(places) <= mostListed {
		return strings.Join(places, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(places[:examples], ", "), len(places)-examples)
}

// keyGroups has the sections of the page, with patterns for their parts of the schema. The first part is the main one.
var keyGroups = []struct{ heading, parts string }{
	{"Top of the file", "top"},
	{"A capital", "capital news unread"},
	{"A policy", "policy concession join unsure"},
	{"A term", "term"},
	{"A stage", "stage"},
	{"A procedure", "procedure"},
	{"A voting rule", "rule"},
	{"A plan", "plan limit verifiers extenders"},
	{"An obligation", "planStep"},
	{"A condition", "condition pledged isSet"},
	{"A step of the script", "step.*"},
	{"An expectation", "*Expectation tally"},
	{"Nodes and links", "machines slow drop oneWay linksOfOne"},
	{"Constraints on deals", "deals requirement"},
}

// keyTables returns the sections of the page.
func keyTables(t *testing.T) (text string) {
	schema := readSchema(t)
	parts := schema["$defs"].(map[string]any)
	delete(schema, "$defs")
	parts["top"] = schema
	for _, group := range keyGroups {
		table, patterns := lookupTable{}, strings.Fields(group.parts)
		for _, pattern := range patterns {
			for _, name := range slices.Sorted(maps.Keys(parts)) {
				if matches, _ := path.Match(pattern, name); matches {
					table.addPart(name, parts[name])
					delete(parts, name)
				}
			}
		}
		text += "\n## " + group.heading + "\n\n| Key | Meaning |\n|---|---|\n" + table.rows(placeOfPart(patterns[0]))
	}
	rest := lookupTable{}
	for name, part := range parts {
		rest.addPart(name, part)
	}
	if len(rest) > 0 {
		t.Errorf("keyGroups has no place for these keys:\n%s", rest.rows(""))
	}
	return text
}

func (l lookupTable) addPart(name string, schema any) {
	keys := descriptions{}
	keys.addProperties(schema)
	for key, texts := range keys {
		slices.Sort(texts)
		l.add(key, placeOfPart(name), strings.Join(slices.Compact(texts), " "))
	}
}

func TestTableOfKeys(t *testing.T) {
	const file = "../../../../docs/scenarios/keys.md"
	page, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	introduction, _, _ := strings.Cut(string(page), "\n## ")
	want := introduction + keyTables(t)
	if string(page) == want {
		return
	}
	if !*update {
		t.Fatalf("%s is out of date: go test ./cmd/internal/e2e/manual -run %s -update", file, t.Name())
	}
	if err := os.WriteFile(file, []byte(want), 0o666); err != nil {
		t.Fatal(err)
	}
}

// placeOfPart returns what the author of a scenario calls a part of the schema.
func placeOfPart(name string) string {
	if verb, isStep := strings.CutPrefix(name, "step."); isStep {
		return verb
	}
	if subject, isExpectation := strings.CutSuffix(name, "Expectation"); isExpectation {
		return subject
	}
	places := map[string]string{
		"extenders":   "extended_by",
		"isSet":       "test of a term",
		"join":        "joins",
		"limit":       "collapses_after, excludes_after",
		"linksOfOne":  "links of one capital",
		"oneWay":      "one-way link",
		"requirement": "require",
		"verifiers":   "verified_by",
	}
	return cmp.Or(places[name], name)
}
