package rename

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/policy"
)

// notIDs lists the strings that are text or keywords, or that the sender is shown as free text.
var notIDs = strings.Fields(`Title Titles Name Text Brief Unit Stage Is Incident Conference History File Address Rule.Of
	Scenario.ID Basis AsOf Program Outcome Reason Words Detail Comment ConditionalView.If Played.Written Failed Why
	Seating.Seats Read.Result`)

// notInAVersion lists what Scenario.For leaves out.
var notInAVersion = strings.Fields(`Scenario.Script Scenario.Expect Scenario.Warnings Scenario.Added Scenario.Unread
	Scenario.About Scenario.Sources Scenario.Questions Scenario.Withheld Scenario.NotWithheld Plan.WrittenName`)

func TestEveryStringIsClassified(t *testing.T) {
	seen, exempt := map[reflect.Type]bool{}, slices.Concat(notIDs, notInAVersion)
	var check func(owner reflect.Type)
	check = func(owner reflect.Type) {
		seen[owner] = true
		for field := range owner.Fields() {
			name, inner := owner.Name()+"."+field.Name, field.Type
			if slices.Contains(exempt, name) || slices.Contains(exempt, field.Name) {
				continue
			}
			for inner.Kind() == reflect.Pointer || inner.Kind() == reflect.Slice {
				inner = inner.Elem()
			}
			hasStrings := inner == reflect.TypeFor[string]() || inner.Kind() == reflect.Map
			if hasStrings && kindOf(owner, field.Name) == "" {
				t.Errorf("%s: add it to fields if it holds ids, and otherwise to notIDs", name)
			}
			if inner.Kind() == reflect.Struct && !seen[inner] {
				check(inner)
			}
		}
	}
	for _, root := range []any{model.Scenario{}, sim.Item{}, sim.Wait{}, sim.Unheard{}, sim.Unable{}, policy.Grounds{}} {
		check(reflect.TypeOf(root))
	}
}
