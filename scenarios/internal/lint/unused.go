package lint

import (
	"github.com/parley-sim/parley/scenarios/internal/syntax"
)

// lintUnused warns about terms, rules, procedures and plans that are not used. Each warning says
// which uses count.
func (p *Linter) lintUnused(f syntax.Value) {
	for _, part := range []struct{ key, warning string }{
		{"terms", "this term is not used by any plan, amendment, pledge or score"},
		{"rules", "no stage uses this rule"},
		{"procedures", "no plan uses this procedure"},
		{"plans", "the script never proposes this plan"},
	} {
		if part.key == "procedures" && p.Scenario.Bargains() { // a sweep can compare them
			continue
		}
		v := f.At(part.key)
		for _, e := range v.Entries {
			if !p.Used[syntax.ChildPath(part.key, e.Key)] && (part.key != "plans" || !p.hasProgram()) { // a program can propose any plan
				p.Warn(v.KeyOf(e), "%s", part.warning)
			}
		}
	}
}
