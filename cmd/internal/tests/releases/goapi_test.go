package releases

import (
	"cmp"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

// apiChanges returns the lines of a release's Go API that no longer hold, and the new ones.
func apiChanges(was, is goAPI) (broken, added []string) {
	then, now := was.resolved(is), is.resolved(is)
	added = missing(now, then)
	maps.Copy(now, is.byImportPath().resolved(is))
	return missing(then, now), added
}

// byImportPath begins each line with a full import path, like the lines of a type without a public name.
// So those lines still hold after the type has got a public name.
func (api goAPI) byImportPath() goAPI {
	lines := offer{}
	for line := range api.Lines {
		if strings.HasPrefix(line, ".") {
			lines[module+line[1:]] = true
		}
	}
	return goAPI{Lines: lines, Aliases: api.Aliases}
}

var qualifiedName = regexp.MustCompile(regexp.QuoteMeta(module) + `[\w/]*\.\w+`)

// resolved writes each type under the name that defines it in the present version. So a type gives the same lines
// after it has moved, if an alias has stayed behind. The result leads from each such line to the original one.
func (api goAPI) resolved(present goAPI) map[string]string {
	definition := func(name string) string {
		name = cmp.Or(api.Aliases[name], name)
		name = cmp.Or(present.Aliases[name], name)
		if strings.Contains(name, "/internal/") {
			return "internal/" + path.Base(name) // no program can import the package, so the package may move
		}
		return name
	}
	lines := map[string]string{}
	for line := range api.Lines {
		lines[qualifiedName.ReplaceAllStringFunc(line, definition)] = strings.ReplaceAll(line, module, ".")
	}
	return lines
}

// missing lists the original lines that one version has, and the other has not.
func missing(one, other map[string]string) (lines []string) {
	for resolved, original := range one {
		if other[resolved] == "" {
			lines = append(lines, original)
		}
	}
	slices.Sort(lines)
	return lines
}

var apiName = regexp.MustCompile(`^(\S+)(?: has the (?:field|method|pointer method) (\w+))?`)

// namesIn returns the names that some lines are about, such as ./scenarios.Plan.ID.
func namesIn(lines []string) []string {
	names := map[string]bool{}
	for _, line := range lines {
		match := apiName.FindStringSubmatch(line)
		names[strings.TrimSuffix(match[1]+"."+match[2], ".")] = true
	}
	return slices.Sorted(maps.Keys(names))
}

const planSource = `
type Plan struct {
	ID    string ` + "`json:\"id\"`" + `
	Title string
}
func (p Plan) Name(long bool) string { return "" }
type Reader interface{ Read() Plan }
func Parse(file string) *Plan { return nil }
func Check(p Plan) {}
const Limit = 3
`

// apiOf returns the API of a module with the packages top, model and internal/parts.
func apiOf(t *testing.T, top, model string, parts ...string) goAPI {
	dir := t.TempDir()
	check(t, os.CopyFS(dir, fstest.MapFS{
		"go.mod":                  {Data: []byte("module " + module + "\ngo 1.26\n")},
		"top/top.go":              {Data: []byte("package top\n" + top)},
		"model/model.go":          {Data: []byte("package model\n" + model)},
		"internal/parts/parts.go": {Data: []byte("package parts\n" + strings.Join(parts, "\n"))},
	}))
	return readGoAPI(t, dir)
}

func TestTheGuardOnTheGoAPIFollowsAliases(t *testing.T) {
	t.Parallel()
	const forwarders = `import "` + module + `/model"
type Plan = model.Plan
type Reader = model.Reader
func Parse(name string) *Plan { return nil }
func Check(p model.Plan) {}
const Limit = model.Limit
`
	whole, cut := apiOf(t, planSource, ""), apiOf(t, forwarders, planSource)
	if broken, added := apiChanges(whole, cut); len(broken) > 0 || !slices.Contains(namesIn(added), "./model.Plan.ID") {
		t.Errorf("moving the types breaks %q, and adds %q", broken, added)
	}
	for _, x := range []struct{ change, from, to, name string }{
		{"a removed function", "func Check", "func check", "Check"},
		{"a removed field", "Title string", "", "Plan.Title"},
		{"a removed method", "Name(", "name(", "Plan.Name"},
		{"a method that needs a pointer", "(p Plan) Name", "(p *Plan) Name", "Plan.Name"},
		{"a changed method", "long bool", "long int", "Plan.Name"},
		{"a changed function", "string) *Plan", "[]byte) *Plan", "Parse"},
		{"a changed JSON tag", `json:"id"`, `json:"key"`, "Plan.ID"},
		{"a new JSON tag", "Title string", "Title string `json:\"title\"`", "Plan.Title"},
		{"a type that is no longer comparable", "Title string", "Title string; notes []string", "Plan"},
		{"a further method of an interface", "Read() Plan", "Read() Plan; Close()", "Reader"},
		{"a changed constant", "Limit = 3", "Limit = 4", "Limit"},
	} {
		changed := apiOf(t, strings.Replace(forwarders, x.from, x.to, 1), strings.Replace(planSource, x.from, x.to, 1))
		if broken, _ := apiChanges(whole, changed); !slices.Equal(namesIn(broken), []string{"./top." + x.name}) {
			t.Errorf("%s breaks %q of the release before the move, want only %s", x.change, broken, x.name)
		}
		if broken, _ := apiChanges(cut, changed); !slices.Equal(namesIn(broken), []string{"./model." + x.name, "./top." + x.name}) {
			t.Errorf("%s breaks %q of the release after the move, want %s in both packages", x.change, broken, x.name)
		}
	}

	copied := apiOf(t, planSource, planSource)
	if broken, _ := apiChanges(cut, copied); !slices.Contains(namesIn(broken), "./top.Plan") {
		t.Errorf("an alias that becomes a type of its own breaks only %q", broken)
	}
}

func TestTheGuardOnTheGoAPINoticesAFieldThatMovesIntoAnEmbeddedStruct(t *testing.T) {
	t.Parallel()
	flat := apiOf(t, "type Plan struct{ ID, Title string }", "")
	nested := apiOf(t, "type Plan struct{ ID string; text }; type text struct{ Title string }", "")
	if broken, _ := apiChanges(flat, nested); !slices.Equal(namesIn(broken), []string{"./top.Plan.Title"}) {
		t.Errorf("Plan{Title: title} no longer compiles, but the guard reports %q", broken)
	}
	if broken, _ := apiChanges(nested, flat); len(broken) > 0 {
		t.Errorf("moving the field out of the embedded struct breaks %q", broken)
	}
}

func TestTheGuardOnTheGoAPICoversTypesWithoutAPublicName(t *testing.T) {
	t.Parallel()
	const top = `import "` + module + `/internal/parts"
func Open() *file { return nil }
type file struct{ Next *file; Pages map[string][]parts.Page; lock lock }
func (*file) Close() {}
type lock struct{}
func (lock) Close() {}
`
	const parts = `type Page struct{}
func (Page) Close() {}
func (Page) Rows() func(yield func(Row) bool) { return nil }
type Row interface{ Close() }
type Unused interface{ Close() }
`
	was := apiOf(t, top, "", parts)
	withoutClose := strings.NewReplacer("Close", "close").Replace
	broken, _ := apiChanges(was, apiOf(t, withoutClose(top), "", withoutClose(parts)))
	want := []string{"./internal/parts.Page.Close", "./internal/parts.Row.Close", "./top.file.Close"}
	if !slices.Equal(namesIn(broken), want) {
		t.Errorf("removing the methods breaks %q, want %q", broken, want)
	}
	if broken, _ := apiChanges(was, apiOf(t, top+"type Page = parts.Page", "", parts)); len(broken) > 0 {
		t.Errorf("giving a type a public name breaks %q", broken)
	}
}
