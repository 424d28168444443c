package releases

import (
	"crypto/sha256"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"reflect"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"
)

const module = "github.com/parley-sim/parley"

// goAPI is what a version offers to Go programs. apidiff cannot compare it, because apidiff takes a type
// that has moved to another package for a new type, even if an alias keeps the old name.
type goAPI struct {
	// Lines has each exported name, field and method, such as "./scenarios.Plan has the field ID string".
	Lines offer

	// Aliases has the type that each alias stands for. Both are written as in Lines, with their import paths.
	Aliases map[string]string
}

// readGoAPI reads the public packages of the module in a directory.
func readGoAPI(t *testing.T, dir string) goAPI {
	t.Helper()
	config := &packages.Config{
		Mode:      packages.NeedName | packages.NeedTypes | packages.NeedImports | packages.NeedDeps,
		Dir:       dir,
		Env:       append(os.Environ(), "GOFLAGS=-buildvcs=false"),
		ParseFile: parseDeclarations,
	}
	all, err := packages.Load(config, "./...")
	check(t, err)
	api := goAPI{Lines: offer{}, Aliases: map[string]string{}}
	reached, hasPublicName := reachable{}, map[types.Type]bool{}
	for _, p := range all {
		isPublic := p.Name != "main" && !strings.Contains(p.PkgPath+"/", "/internal/")
		for _, name := range p.Types.Scope().Names() {
			object := p.Types.Scope().Lookup(name)
			if alias, isAlias := object.(*types.TypeName); isAlias && alias.IsAlias() {
				api.Aliases[p.PkgPath+"."+name] = types.Unalias(alias.Type()).String()
			}
			if isPublic && object.Exported() {
				api.addObject("."+strings.TrimPrefix(p.PkgPath, module)+"."+name, object)
				reached.add(object.Type())
				if _, isType := object.(*types.TypeName); isType {
					hasPublicName[types.Unalias(object.Type())] = true
				}
			}
		}
	}
	for named := range reached {
		if !hasPublicName[named] {
			api.addMembers(named.Obj().Pkg().Path()+"."+named.Obj().Name(), named)
		}
	}
	for line := range api.Lines {
		if strings.Contains(line, "invalid type") {
			t.Fatalf("%s does not compile: %s", dir, line)
		}
	}
	return api
}

// parseDeclarations drops the bodies of functions, which take most of the time to check.
// The resulting errors, such as unused imports, do not affect the declarations.
func parseDeclarations(files *token.FileSet, name string, src []byte) (*ast.File, error) {
	file, err := parser.ParseFile(files, name, src, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	for _, declaration := range file.Decls {
		if function, isFunction := declaration.(*ast.FuncDecl); isFunction {
			function.Body = nil
		}
	}
	return file, nil
}

func (api goAPI) addObject(name string, object types.Object) {
	switch object := object.(type) {
	case *types.Const:
		api.Lines.add("%s is the constant %s %s", name, object.Type(), shortValue(object.Val().ExactString()))
	case *types.TypeName:
		api.addType(name, types.Unalias(object.Type()))
	case *types.Func:
		api.Lines.add("%s is %s", name, withoutNames(object.Signature()))
	default:
		api.Lines.add("%s is a variable of the type %s", name, object.Type())
	}
}

// shortValue replaces a long value with its digest.
func shortValue(value string) string {
	if len(value) <= 60 {
		return value
	}
	return fmt.Sprintf("with the digest %.6x", sha256.Sum256([]byte(value)))
}

func (api goAPI) addType(name string, of types.Type) {
	api.Lines.add("%s is the type %s", name, of)
	if types.Comparable(of) {
		api.Lines.add("%s is comparable", name)
	}
	switch underlying := of.Underlying().(type) {
	case *types.Struct:
		for field := range underlying.Fields() {
			if field.Exported() { // a struct literal cannot set the fields of an embedded struct
				api.Lines.add("%s has the field %s in struct literals", name, field.Name())
			}
		}
	case *types.Interface:
		// A further method would break the types of other programs that implement the interface.
		api.Lines.add("%s is an interface with %d methods", name, underlying.NumMethods())
	case *types.Signature:
		api.Lines.add("%s is %s", name, withoutNames(underlying))
	default:
		api.Lines.add("%s is %s", name, underlying)
	}
	api.addMembers(name, of)
}

// addMembers adds the fields and methods of a type, which a program can use even if it cannot name the type.
func (api goAPI) addMembers(name string, of types.Type) {
	if fields, isStruct := of.Underlying().(*types.Struct); isStruct {
		api.addFields(name, fields)
	}
	api.addMethods(name+" has the method", of)
	api.addMethods(name+" has the pointer method", types.NewPointer(of))
}

// addFields adds the fields of a struct, and those of the structs that it embeds.
func (api goAPI) addFields(name string, of *types.Struct) {
	for i := range of.NumFields() {
		field := of.Field(i)
		if field.Exported() {
			api.Lines.add("%s has the field %s %s", name, field.Name(), withoutNames(field.Type()))
		}
		tag := reflect.StructTag(of.Tag(i)).Get("json")
		if field.Exported() && tag != "-" { // a field that JSON leaves out may get a key later
			api.Lines.add("%s has the field %s with the JSON tag %q", name, field.Name(), tag)
		}
		inner := field.Type()
		if pointer, isPointer := inner.(*types.Pointer); isPointer {
			inner = pointer.Elem()
		}
		if embedded, isStruct := inner.Underlying().(*types.Struct); isStruct && field.Embedded() {
			api.addFields(name, embedded)
		}
	}
}

func (api goAPI) addMethods(prefix string, of types.Type) {
	for method := range types.NewMethodSet(of).Methods() {
		if method.Obj().Exported() {
			api.Lines.add("%s %s %s", prefix, method.Obj().Name(), withoutNames(method.Type()))
		}
	}
}

// withoutNames returns a function's type without the names of its parameters and results, on which no caller depends.
func withoutNames(of types.Type) types.Type {
	function, isFunction := of.(*types.Signature)
	if !isFunction || function.TypeParams().Len() > 0 {
		return of
	}
	unnamed := func(list *types.Tuple) *types.Tuple {
		var all []*types.Var
		for v := range list.Variables() {
			all = append(all, types.NewParam(token.NoPos, nil, "", withoutNames(v.Type())))
		}
		return types.NewTuple(all...)
	}
	return types.NewSignatureType(nil, nil, nil, unnamed(function.Params()), unnamed(function.Results()), function.Variadic())
}

// reachable has the module's types to which the public API leads, including unexported and internal ones.
type reachable map[*types.Named]bool

func (r reachable) add(of types.Type) {
	switch of := types.Unalias(of).(type) {
	case *types.Named:
		r.addNamed(of)
	case *types.Struct:
		r.addFields(of)
	case *types.Interface:
		r.addMethods(of)
	case *types.Signature:
		r.add(of.Params())
		r.add(of.Results())
	case *types.Tuple:
		for v := range of.Variables() {
			r.add(v.Type())
		}
	case *types.Map:
		r.add(of.Key())
		r.add(of.Elem())
	case interface{ Elem() types.Type }: // a pointer, slice, array or channel
		r.add(of.Elem())
	}
}

func (r reachable) addNamed(of *types.Named) {
	for argument := range of.TypeArgs().Types() {
		r.add(argument)
	}
	of = of.Origin()
	if r[of] || !strings.HasPrefix(of.String(), module) {
		return
	}
	r[of] = true
	r.add(of.Underlying())
	r.addMethods(types.NewPointer(of))
}

// addFields skips the type of an unexported embedded field, because programs see only its promoted members.
func (r reachable) addFields(of types.Type) {
	switch of := of.Underlying().(type) {
	case *types.Pointer:
		r.addFields(of.Elem())
	case *types.Struct:
		for field := range of.Fields() {
			if field.Exported() {
				r.add(field.Type())
			} else if field.Embedded() {
				r.addFields(field.Type())
			}
		}
	}
}

func (r reachable) addMethods(of types.Type) {
	for method := range types.NewMethodSet(of).Methods() {
		if method.Obj().Exported() {
			r.add(method.Type())
		}
	}
}
