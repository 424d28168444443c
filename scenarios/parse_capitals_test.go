package scenarios

import (
	"testing"

	"github.com/parley-sim/parley/node/terms"
)

func TestGroups(t *testing.T) {
	s := mustParse(t, "groups: {all-of-it: [west, parties, kyiv], west: [london, paris], parties: [kyiv, moscow], one: kyiv}\n"+
		"procedures: {a: {proposers: west, amenders: one, stages: [{rule: consensus}, {name: b, members: all-of-it, rule: unanimous}]}}\n"+
		"plans: {p: }\nscript: [{at: 0, say: hi, by: [moscow, west, london]}, {at: 0, say: hi, by: everyone}, {at: 0, crash: all}]")
	checkEqual(t, "groups", s.Charter.Groups[0], terms.Group{Name: "all-of-it", Capitals: []string{"london", "paris", "kyiv", "moscow"}})
	proc := s.Charter.Procedures[0]
	everyone := []string{"london", "paris", "kyiv", "moscow"}
	checkEqual(t, "default name and members of a stage", []any{proc.Stages[0].Name, proc.Stages[0].Members}, []any{"1", everyone})
	checkEqual(t, "members: all-of-it", proc.Stages[1].Members, everyone)
	checkEqual(t, "proposers", proc.Proposers, []string{"london", "paris"})
	checkEqual(t, "amenders", proc.Amenders, []string{"kyiv"})
	checkEqual(t, "by: [moscow, west, london]", s.Script[0].By, []string{"moscow", "london", "paris"})
	checkEqual(t, "by: everyone", s.Script[1].By, everyone)
	checkEqual(t, "crash: all", s.Script[2].Fault.Capitals, everyone)
}
