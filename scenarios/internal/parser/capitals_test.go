package parser_test

import (
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
)

func TestGroups(t *testing.T) {
	s := mustParse(t, "groups: {all-of-it: [west, parties, kyiv], west: [london, paris], parties: [kyiv, moscow], one: kyiv}\n"+
		"procedures: {a: {proposers: west, amenders: one, stages: [{rule: consensus}, {name: b, members: all-of-it, rule: unanimous}]}}\n"+
		"plans: {p: }\nscript: [{at: 0, say: hi, by: [moscow, west, london]}, {at: 0, say: hi, by: everyone}, {at: 0, crash: all}]")
	testutil.CheckEqual(t, "groups", s.Charter.Groups[0], terms.Group{Name: "all-of-it", Capitals: []string{"london", "paris", "kyiv", "moscow"}})
	proc := s.Charter.Procedures[0]
	everyone := []string{"london", "paris", "kyiv", "moscow"}
	testutil.CheckEqual(t, "default name and members of a stage", []any{proc.Stages[0].Name, proc.Stages[0].Members}, []any{"1", everyone})
	testutil.CheckEqual(t, "members: all-of-it", proc.Stages[1].Members, everyone)
	testutil.CheckEqual(t, "proposers", proc.Proposers, []string{"london", "paris"})
	testutil.CheckEqual(t, "amenders", proc.Amenders, []string{"kyiv"})
	testutil.CheckEqual(t, "by: [moscow, west, london]", s.Script[0].By, []string{"moscow", "london", "paris"})
	testutil.CheckEqual(t, "by: everyone", s.Script[1].By, everyone)
	testutil.CheckEqual(t, "crash: all", s.Script[2].Fault.Capitals, everyone)
}
