package scenarios

// lintUnused warns about terms, rules, procedures and plans that are not used. Each warning says
// which uses count.
func (p *linter) lintUnused(f value) {
	for _, part := range []struct{ key, warning string }{
		{"terms", "this term is not used by any plan, amendment, pledge or score"},
		{"rules", "no stage uses this rule"},
		{"procedures", "no plan uses this procedure"},
		{"plans", "the script never proposes this plan"},
	} {
		if part.key == "procedures" && p.scenario.Bargains() { // a sweep can compare them
			continue
		}
		v := f.at(part.key)
		for _, e := range v.entries {
			if !p.used[child(part.key, e.key)] && (part.key != "plans" || !p.hasProgram()) { // a program can propose any plan
				p.warn(v.keyOf(e), "%s", part.warning)
			}
		}
	}
}
