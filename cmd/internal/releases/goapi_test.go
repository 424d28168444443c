package releases

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
)

const (
	module  = "github.com/parley-sim/parley"
	apidiff = "golang.org/x/exp/cmd/apidiff@v0.0.0-20261121134650-e1094eeca1b5"
)

// goAPI returns the exported Go names of a version.
func goAPI(t *testing.T, v version) []byte {
	file := filepath.Join(t.TempDir(), "api")
	v.inSource(t, "go", "run", apidiff, "-m", "-w", file, module)
	content, err := os.ReadFile(file)
	check(t, err)
	return content
}

// apiChanges returns the changes of exported Go names that can break a program, and the additions.
func apiChanges(t *testing.T, was, is []byte) (incompatible, added []string) {
	folder := t.TempDir()
	check(t, os.WriteFile(filepath.Join(folder, "was"), was, 0o600))
	check(t, os.WriteFile(filepath.Join(folder, "is"), is, 0o600))
	before, after, _ := strings.Cut(tool(t, folder, "go", "run", apidiff, "-m", "was", "is"), "Compatible changes:")
	return listItems(before), listItems(after)
}

func listItems(text string) []string {
	return slices.DeleteFunc(strings.Split(text, "\n"), func(line string) bool { return !strings.HasPrefix(line, "- ") })
}

// printNewNames lets a maintainer decide on each name before a release makes it permanent.
func printNewNames(release string, added []string) {
	slices.Sort(added)
	fmt.Printf("Exported since release %s (%d):\n%s\n", release, len(added), strings.Join(added, "\n"))
}

// addTags adds the JSON keys of exported types, which apidiff does not look at.
func (o offer) addTags(t *testing.T, v version) {
	list := tool(t, v.source, "go", "list", "-f", `{{if ne .Name "main"}}{{range .GoFiles}}{{$.Dir}}/{{.}}{{"\n"}}{{end}}{{end}}`, "./...")
	for path := range strings.Lines(list) {
		path = strings.TrimSpace(path)
		if path == "" || strings.Contains(strings.TrimPrefix(path, v.source), "/internal/") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		check(t, err)
		for node := range ast.Preorder(file) {
			if spec, is := node.(*ast.TypeSpec); is && spec.Name.IsExported() {
				o.addTagsOf(file.Name.Name+"."+spec.Name.Name, spec.Type)
			}
		}
	}
}

func (o offer) addTagsOf(name string, of ast.Node) {
	for node := range ast.Preorder(of) {
		if field, is := node.(*ast.Field); is && field.Tag != nil {
			if key, _, _ := strings.Cut(reflect.StructTag(strings.Trim(field.Tag.Value, "`")).Get("json"), ","); key != "" && key != "-" {
				o.add("key of the type %s: %s", name, key)
			}
		}
	}
}
