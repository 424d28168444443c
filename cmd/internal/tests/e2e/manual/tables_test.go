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

// rows returns one row for each key. A meaning names its places, unless that is only the main place or the key itself.
// Such a meaning comes first, so that it does not seem to belong to the label before it.
func (l lookupTable) rows(mainPlace string) string {
	var b strings.Builder
	kinds := l.kindsOfPlaces()
	for _, name := range slices.Sorted(maps.Keys(l)) {
		var plain, labeled string
		for _, m := range l[name] {
			if where := label(m.places, kinds); where == mainPlace || where == name {
				plain += " " + m.text
			} else {
				labeled += fmt.Sprintf(" **%s:** %s", where, m.text)
			}
		}
		fmt.Fprintf(&b, "| `%s` |%s%s |\n", name, plain, labeled)
	}
	return b.String()
}

// kindOfPlace is a name for many places, such as "any move".
type kindOfPlace struct {
	name   string
	places []string
}

// kindsOfPlaces recognizes each kind by a key that all its places have.
func (l lookupTable) kindsOfPlaces() []kindOfPlace {
	moves := l.placesOf("saying")
	return []kindOfPlace{
		{"any step", l.placesOf("settle")},
		{"any move", moves},
		{"any fault", without(l.placesOf("for"), moves)},
		{"any expectation", l.placesOf("not")},
	}
}

func (l lookupTable) placesOf(key string) (places []string) {
	for _, m := range l[key] {
		places = append(places, m.places...)
	}
	return places
}

// label names the places by their kind if they are most of that kind, and otherwise lists them.
func label(places []string, kinds []kindOfPlace) string {
	const mostExceptions = 3
	for _, kind := range kinds {
		if len(places) <= mostExceptions || len(without(places, kind.places)) > 0 {
			continue
		}
		switch exceptions := without(kind.places, places); {
		case len(exceptions) == 0:
			return kind.name
		case len(exceptions) <= mostExceptions:
			return kind.name + " except " + strings.Join(exceptions, ", ")
		}
	}
	return strings.Join(places, ", ")
}

func without(places, others []string) []string {
	return slices.DeleteFunc(slices.Clone(places), func(place string) bool { return slices.Contains(others, place) })
}

// keyGroups has the sections of the page, with patterns for their parts of the schema. The first part is the main one.
var keyGroups = []struct{ heading, parts string }{
	{"Top of the file", "top"},
	{"A capital", "capital"},
	{"A policy", "policy concession join unsure"},
	{"A term", "term"},
	{"A stage", "stage"},
	{"A procedure", "procedure"},
	{"A voting rule", "rule"},
	{"A plan", "plan limit verifiers extenders"},
	{"An obligation", "planStep"},
	{"A condition", "condition isSet"},
	{"A step of the script", "step.*"},
	{"An expectation", "*Expectation tally"},
	{"Nodes and links", "machines slow drop oneWay linksOfOne"},
	{"Constraints on deals", "deals requirement"},
	{"A note under `unread`", "unread"},
	{"An item of `news`", "news"},
}

// keyTables returns the sections of the page.
func keyTables(t *testing.T) (text string) {
	schema := readSchema(t)
	parts := schema["$defs"].(map[string]any)
	delete(schema, "$defs")
	parts["top"] = schema
	delete(parts, "pledged") // a condition has the same keys, with the same meanings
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
		l.add(key, placeOfKey(name, key), strings.Join(slices.Compact(texts), " "))
	}
}

func TestTableOfKeys(t *testing.T) {
	const file = "../../../../../docs/scenarios/keys.md"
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
		t.Fatalf("%s is out of date: go test ./cmd/internal/tests/e2e/manual -run %s -update", file, t.Name())
	}
	if err := os.WriteFile(file, []byte(want), 0o666); err != nil {
		t.Fatal(err)
	}
}

func TestTablesSayWhereAKeyApplies(t *testing.T) {
	sections := map[string]string{}
	for section := range strings.SplitSeq(keyTables(t), "\n## ") {
		heading, table, _ := strings.Cut(section, "\n")
		sections[heading] = table
	}
	for _, c := range []struct{ heading, row string }{
		{"A note under `unread`", "| `party` | The capital"},
		{"An item of `news`", "| `left` | How much time"},
		{"A step of the script", "| `at` | **any step:** "},
		{"A step of the script", "| `saying` | **any move:** "},
		{"A step of the script", "| `for` | **any fault:** "},
		{"A step of the script", "| `version` | **abstain, amend, call, consent, lift, object, veto, withdraw:** "},
		{"A step of the script", "| `crash` | Stops nodes."},
		{"A step of the script", "| `drop` | Drops a share of the messages on a link. **amend:** "},
		{"An expectation", "| `at` | **any expectation:** "},
		{"An expectation", "| `node` | **any expectation except elections, leader, slowest:** "},
		{"An expectation", "| `plan` | The plan. **bound, consented:** "},
		{"An expectation", "| `in` | **term:** "},
		{"An expectation", "| `term` | Tests of terms"},
	} {
		if !strings.Contains(sections[c.heading], c.row) {
			t.Errorf("the table %q has no row that begins with %q", c.heading, c.row)
		}
	}
	if strings.Contains(sections["A capital"], "**") {
		t.Errorf("the table of a capital has keys from other places:%s", sections["A capital"])
	}
}

// placeOfKey is like placeOfPart, but splits textExpectation: that part covers two subjects, and is named after neither.
func placeOfKey(part, key string) string {
	switch {
	case part != "textExpectation":
		return placeOfPart(part)
	case key == "term" || key == "in":
		return "term"
	}
	return "consented"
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
