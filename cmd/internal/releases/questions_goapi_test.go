package releases

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"reflect"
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
