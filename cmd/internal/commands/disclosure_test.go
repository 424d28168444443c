//go:build !short

package commands

import (
	"archive/zip"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
)

// kindsOfCopy has each command that writes a redacted copy, to the file copy.* or to standard output.
var kindsOfCopy = []string{
	"export -o copy.md", "export -o copy.html", "export -o copy.docx", "export -o copy.csv", "export -o copy.xlsx",
	"export --simulated -o copy.md", "export --without spare -o copy.md",
	"run --direct", "run --direct --verbose", "run --direct --quiet", "run --direct --json",
	"run --direct --html copy.html", "view --no-open --html copy.html",
	"run --direct --simulated", "run --direct --simulated --json", "view --simulated --no-open --html copy.html",
}

var marker = regexp.MustCompile(`qz\d+x`)

// markedScenarios returns scenarios in which the user's texts are placeholders, such as ${plan.title 2}.
func markedScenarios(t *testing.T) map[string]string {
	const forClass = "questions: [${file.questions}]\nnews: [{text: ${news.text}}]\n"
	talks := read(t, "testdata/disclosure/talks.yaml")
	return map[string]string{"talks": talks, "class": talks + forClass, "short": read(t, "testdata/disclosure/short.yaml")}
}

func TestACopyListsEveryTextThatItDiscloses(t *testing.T) {
	percents := []int{0, 50, 100}
	if testing.Short() {
		percents = []int{50}
	}
	for name, template := range markedScenarios(t) {
		for _, percent := range percents {
			t.Run(fmt.Sprintf("%s with %d percent of its titles", name, percent), func(t *testing.T) {
				newUser(t)
				markers, placeholders := map[string]string{}, map[string]string{}
				mark := func(placeholder string) string {
					if markers[placeholder] == "" {
						markers[placeholder] = fmt.Sprintf("qz%dx", len(markers))
						placeholders[markers[placeholder]] = placeholder
					}
					return markers[placeholder]
				}
				file := mark("the file's name") + ".yaml"
				write(t, file, os.Expand(withOptionalLines(template, percent), mark))
				for _, kind := range kindsOfCopy {
					if name == "class" && strings.HasPrefix(kind, "export") {
						isRoleSheet := !strings.Contains(kind, "--without") // it has every term
						kind = strings.Replace(kind, "export", fmt.Sprint("export --role-sheet=", isRoleSheet), 1)
					}
					for _, reader := range []string{mark("file.capitals reader"), model.Everyone} {
						content, lists := redact(t, kind, file, reader)
						found := marker.FindAllString(content, -1)
						if found == nil {
							t.Errorf("%s --for %s has no marker at all", kind, reader)
						}
						slices.Sort(found)
						for _, m := range slices.Compact(found) {
							if !strings.Contains(lists, m) {
								t.Errorf("%s --for %s does not list: %s", kind, reader, placeholders[m])
							}
						}
					}
				}
			})
		}
	}
}

func TestTheIDOfAnUntitledPlanIsAbsentOrListed(t *testing.T) {
	newUser(t)
	for _, id := range []string{"fallback-17", "north-takes-17"} {
		write(t, "s.yaml", "capitals: [north, south]\nscript: [{propose: "+id+", terms: {zone: 10 km}, by: north}]\n")
		content, lists := redact(t, "export -o copy.md", "s.yaml", "south")
		if strings.Contains(content, id) && !strings.Contains(lists, id) {
			t.Errorf("the copy has %s, but the lists do not:\n%s", id, lists)
		}
	}
}

// withOptionalLines keeps a random share of a template's optional lines.
func withOptionalLines(template string, percent int) string {
	r := rand.New(rand.NewPCG(1, 17))
	isDropped := func(line string) bool { return strings.HasSuffix(line, "# optional") && r.IntN(100) >= percent }
	return strings.Join(slices.DeleteFunc(strings.Split(template, "\n"), isDropped), "\n")
}

// redact returns a copy and the indented lines of the sender's lists, both in lower case.
func redact(t *testing.T, kind, file, reader string) (content, lists string) {
	t.Helper()
	content, told := makeCopy(t, kind, file, reader)
	listed := regexp.MustCompile(`(?m)^  \pL.*`).FindAllString(told, -1)
	return strings.ToLower(content), strings.ToLower(strings.Join(listed, "\n"))
}

// makeCopy returns a copy, and what its sender is told.
func makeCopy(t *testing.T, kind, file, reader string) (content, told string) {
	t.Helper()
	var out, errs strings.Builder
	args := append(strings.Fields("parley "+kind), "--for", reader, file)
	if status := Run(t.Context(), args, strings.NewReader(""), &out, &errs); status != 0 {
		t.Fatalf("%s: exit status %d\n%s%s", args, status, &out, &errs)
	}
	if at := strings.Index(kind, "copy."); at >= 0 {
		out.WriteString(unzipped(t, read(t, kind[at:])))
		check(t, os.Remove(kind[at:]))
	}
	return out.String(), errs.String()
}

// unzipped returns all parts of a Word or Excel file, and any other content unchanged.
func unzipped(t *testing.T, content string) string {
	archive, err := zip.NewReader(strings.NewReader(content), int64(len(content)))
	if err != nil {
		return content
	}
	var all strings.Builder
	for _, f := range archive.File {
		part, err := fs.ReadFile(archive, f.Name)
		check(t, err)
		all.Write(part)
	}
	return all.String()
}

func TestEveryKeyOfTheSchemaIsMarkedOrHasNoText(t *testing.T) {
	covered := map[string]bool{}
	for _, template := range markedScenarios(t) {
		for _, placeholder := range regexp.MustCompile(`\$\{([\w.]+)`).FindAllStringSubmatch(template, -1) {
			covered[placeholder[1]] = true
		}
	}
	for line := range strings.Lines(read(t, "testdata/disclosure/unmarked.txt")) {
		if owner, keys, ok := strings.Cut(line, ":"); ok && !strings.HasPrefix(line, "#") {
			for key := range strings.FieldsSeq(keys) {
				covered[owner+"."+key] = true
			}
		}
	}
	var schema map[string]any
	check(t, json.Unmarshal(scenarios.Schema(), &schema))
	keys := map[string]bool{}
	for name, definition := range schema["$defs"].(map[string]any) {
		owner, _, _ := strings.Cut(name, ".") // all kinds of step count as one, and so do all kinds of expectation
		if strings.HasSuffix(name, "Expectation") {
			owner = "expectation"
		}
		addKeys(keys, owner, definition)
	}
	delete(schema, "$defs")
	addKeys(keys, "file", schema)
	for _, key := range slices.Sorted(maps.Keys(keys)) {
		if !covered[key] {
			t.Errorf("give %s a placeholder in testdata/disclosure, or add it to unmarked.txt there", key)
		}
	}
	for key := range covered {
		if !keys[key] {
			t.Errorf("testdata/disclosure names %s, which the schema lacks", key)
		}
	}
}

// addKeys adds the properties at any depth of a part of the schema.
func addKeys(keys map[string]bool, owner string, part any) {
	switch part := part.(type) {
	case []any:
		for _, child := range part {
			addKeys(keys, owner, child)
		}
	case map[string]any:
		properties, _ := part["properties"].(map[string]any)
		for key := range properties {
			keys[owner+"."+key] = true
		}
		for _, child := range part {
			addKeys(keys, owner, child)
		}
	}
}
