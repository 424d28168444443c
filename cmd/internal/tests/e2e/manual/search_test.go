package manual

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/commands"
	"github.com/parley-sim/parley/cmd/internal/packaging/manual"
	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/node/host"
)

// firstHit types a query into the manual, presses Enter, and describes the block that is then marked.
// Text has the rows for that name in all sections that were found.
const firstHit = `{
	document.querySelector(".hit")?.classList.remove("hit");
	query.value = %q;
	query.dispatchEvent(new Event("input"));
	query.form.requestSubmit();
	const hit = document.querySelector(".hit");
	({
		Section: found.querySelector("a")?.hash,
		Names: hit?.cells?.[0].textContent.split(", "),
		Text: [...found.querySelectorAll("a")].flatMap((a) => [...document.querySelectorAll(a.hash + " + div tr")])
			.filter((row) => row.cells[0].textContent.split(", ").includes(query.value)).map((row) => row.textContent).join(),
	})
}`

// TestSearchFindsEachDefinitionFirst is in this package because only it knows all flags. A definition
// is a row that begins with the name, and says all that the schema or the help says about it.
func TestSearchFindsEachDefinitionFirst(t *testing.T) {
	t.Parallel()
	page, err := manual.Build(os.DirFS("../../../../.."))
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "manual.html")
	if err := os.WriteFile(file, page, 0o666); err != nil {
		t.Fatal(err)
	}
	tab := browser.Open(t, "file://"+file, 1280, 800, false)
	browser.Eval[bool](tab, `document.body.hidden = true`) // drawing each hit would take most of the time
	scenarioKeys, configKeys := descriptions{}, descriptions{}
	scenarioKeys.addProperties(readSchema(t))
	configKeys.addFields(reflect.TypeFor[host.Config]())
	delete(configKeys, "format") // a scenario has such a key too, and only one row can be the first
	for section, names := range map[string]descriptions{
		"#docs-scenarios-keys":                          scenarioKeys,
		"#docs-engineers-cluster-reference--configjson": configKeys,
		"#flags": flagDescriptions(),
	} {
		if len(names) < 10 {
			t.Errorf("%s: only %d names to search for", section, len(names))
		}
		for name, texts := range names {
			hit := browser.Eval[struct {
				Section, Text string
				Names         []string
			}](tab, fmt.Sprintf(firstHit, name))
			if !slices.Contains(hit.Names, name) {
				t.Errorf("%s finds %q, want its row in %s", name, hit.Text, section)
				continue
			}
			if !strings.HasPrefix(hit.Section, section) {
				t.Errorf("%s finds a row in %s, want %s", name, hit.Section, section)
			}
			for _, text := range texts {
				if !strings.Contains(hit.Text, text) {
					t.Errorf("%s finds %q, which lacks %q", name, hit.Text, text)
				}
			}
		}
	}
}

// descriptions has what the program says about each key or flag.
type descriptions map[string][]string

func readSchema(t *testing.T) (schema map[string]any) {
	t.Helper()
	content, err := os.ReadFile("../../../../../scenarios/schema.json")
	if err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(content, &schema); err != nil {
		t.Fatal(err)
	}
	return schema
}

// addProperties adds the keys of a JSON schema, at any depth.
func (d descriptions) addProperties(schema any) {
	switch schema := schema.(type) {
	case []any:
		for _, part := range schema {
			d.addProperties(part)
		}
	case map[string]any:
		properties, _ := schema["properties"].(map[string]any)
		for key, property := range properties {
			d[key] = append(d[key], property.(map[string]any)["description"].(string))
		}
		for _, part := range schema {
			d.addProperties(part)
		}
	}
}

// addFields adds the JSON keys of a type, at any depth. The program has no text about them.
func (d descriptions) addFields(of reflect.Type) {
	switch of.Kind() {
	case reflect.Slice, reflect.Pointer:
		d.addFields(of.Elem())
	case reflect.Struct:
		for _, field := range reflect.VisibleFields(of) {
			if key, _, _ := strings.Cut(field.Tag.Get("json"), ","); key != "" {
				d[key] = nil
				d.addFields(field.Type)
			}
		}
	}
}

func flagDescriptions() descriptions {
	d := descriptions{}
	for _, command := range commands.App(&console.Env{}).Commands {
		for _, f := range command.Flags {
			usage := strings.ReplaceAll(usageLine(f), "`", "")
			for _, name := range f.Names() {
				d[dashed(name)] = append(d[dashed(name)], usage)
			}
		}
	}
	return d
}

func usageLine(f cli.Flag) string {
	usage := f.(cli.DocGenerationFlag).GetUsage()
	return strings.Join(strings.Fields(usage), " ")
}

// dashed returns the name of a flag as the help writes it.
func dashed(name string) string {
	if len(name) == 1 {
		return "-" + name
	}
	return "--" + name
}
