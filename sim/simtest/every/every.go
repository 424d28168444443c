// Package every lists the kinds of faults for tests that must cover them all. It finds them in the declarations, so
// a new kind needs no entry here. Only tests import it.
// This package serves the parley command. To play a scenario, use [github.com/parley-sim/parley/sim].
package every

import (
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"testing"
	"time"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/network"
)

// FaultKind returns each constant of the type [model.FaultKind]. It reads the source of that package in dir.
func FaultKind(t testing.TB, dir string) (all []model.FaultKind) {
	t.Helper()
	constant := regexp.MustCompile(`\w+ +FaultKind += "([^"]+)"`)
	files, err := filepath.Glob(filepath.Join(dir, "*.go"))
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range constant.FindAllSubmatch(source, -1) {
			all = append(all, model.FaultKind(match[1]))
		}
	}
	if len(all) == 0 {
		t.Fatalf("%s declares no kind of fault", dir)
	}
	return all
}

// LinkFault returns, for the name of each field of [network.Faults], a link that has only this fault.
func LinkFault(t testing.TB) map[string]network.Faults {
	t.Helper()
	all := map[string]network.Faults{}
	for _, field := range reflect.VisibleFields(reflect.TypeFor[network.Faults]()) {
		var faults network.Faults
		switch value := reflect.ValueOf(&faults).Elem().FieldByIndex(field.Index).Addr().Interface().(type) {
		case *bool:
			*value = true
		case *float64:
			*value = 1
		case *time.Duration:
			*value = 100 * time.Millisecond
		default:
			t.Fatalf("package every has no value for the field %s of network.Faults", field.Name)
		}
		all[field.Name] = faults
	}
	return all
}
