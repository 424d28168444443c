package scenarios

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// linter looks for probable mistakes in a scenario that has been read without errors.
type linter struct {
	*parser

	settings map[string][]terms.Setting // by the id of a plan: what it sets, in its draft or by an amendment
	proposed map[string]terms.Duration  // by the id of a plan: how long after the start the script can first propose it
}

// lint adds warnings about what is allowed, but is probably a mistake. The file must have no
// errors. Other warnings are added where a value is read: see [reader.warn].
func (p *linter) lint(f value) {
	p.settings, p.proposed = map[string][]terms.Setting{}, map[string]terms.Duration{}
	for i := range p.scenario.Plans {
		p.settings[p.scenario.Plans[i].ID] = slices.Clip(p.scenario.Plans[i].Draft.Terms)
	}
	for _, s := range p.scenario.Script {
		if s.Move == nil {
			continue
		}
		p.settings[s.Move.Plan] = append(p.settings[s.Move.Plan], s.Move.Set...)
		if s.Move.Verb == terms.VerbPropose {
			at := terms.Duration(0) // a step without "at" can run at any time
			if s.At != nil {
				at = s.At.Min
			}
			if first, known := p.proposed[s.Move.Plan]; !known || at < first {
				p.proposed[s.Move.Plan] = at
			}
			p.used[child("plans", s.Move.Plan)] = true
		}
	}
	if plan := p.scenario.OpenedByBargainer(); plan != nil {
		p.used[child("plans", plan.ID)] = true
	}
	for _, e := range p.expectedLeaves() {
		if e.Not && e.Recorded+e.Refused == "" { // perhaps nobody should propose the plan
			p.used[child("plans", e.Plan)] = true
		}
	}
	p.lintUnused(f)
	for i := range p.scenario.Charter.Procedures {
		proc := &p.scenario.Charter.Procedures[i]
		for j, x := range stagesIn(procedureIn(f, proc.Name)) {
			p.lintStage(proc, j, x)
		}
	}
	for i := range p.scenario.Plans {
		p.lintAgreement(&p.scenario.Plans[i], f.at("plans", p.scenario.Plans[i].ID), p.wholePlans[i].has("lasts"))
	}
	p.lintCycles(f.at("plans"))
	p.lintWeights(f.at("capitals"))
	p.lintConditionalConsents(f.at("script").asList())
	p.lintNeeds(f)
	p.lintAccepts(f)
	p.lintScript(f.at("script").asList())
	p.lintExpectations(f.at("expect").asList())
	p.lintVetoed(f)
	p.lintPlusTimes(f.at("script").asList())
	p.lintUnsettled(f.at("script").asList())
	p.lintRandomDelays(f.at("script").asList())
	p.lintOpenWithin(f)
	for _, v := range negatable(f) {
		p.lintNegations(v)
	}
	p.lintScores(f)
	p.lintBargains(f)
}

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

// hasProgram reports whether a program plays one of the capitals.
func (p *linter) hasProgram() bool {
	return slices.ContainsFunc(p.scenario.Parties, func(x Party) bool { return x.Policy != nil && len(x.Policy.Program) > 0 })
}

// lintStage warns about one stage of a procedure. The parameter i is the index of the stage, and v
// is the stage as the file has it.
func (p *linter) lintStage(proc *terms.Procedure, i int, v value) {
	s := &proc.Stages[i]
	if x := v.at("window"); s.Window.Nominal() > p.scenario.Longest() {
		p.warn(x, "the window is longer than the run's horizon (%s); use a shorter window or a longer horizon",
			p.scenario.Longest())
	}
	if x := v.at("name"); slices.Contains(slices.Concat(words(terms.Outcomes()), words(terms.Statuses())), s.Name) {
		p.warn(x, "%q is also a plan state, so {plan: ..., is: %s} would be ambiguous; rename the stage", s.Name, s.Name)
	}
	rule := v.at("rule")
	var weights, vetoers []string
	eachRule(&s.Rule, func(r *terms.Rule) {
		if r.Of != "" && r.Of != terms.Members && r.Of != terms.Cast && r.Of != terms.Present {
			weights = append(weights, r.Of)
		}
		if r.Kind == terms.RuleNoObjectionFrom {
			vetoers = append(vetoers, r.Capitals...)
		}
	})
	slices.Sort(weights)
	for _, name := range slices.Compact(weights) {
		p.addWork(rule.pos, len(s.Members))
		without := slices.DeleteFunc(slices.Clone(s.Members), func(id string) bool {
			return p.scenario.Charter.Capital(id).Weight(name) != 0
		})
		if len(without) > 0 {
			p.warn(rule, "these members have no %q weight, so their votes add nothing to the total: %s",
				name, joinWords(without, "and"))
		}
	}
	if late := p.lateVetoers(proc, i, vetoers); !s.Decides.WaitsForAll() && len(late) > 0 {
		p.warn(rule, `the stage can pass before %s has voted, and a later objection cannot stop it; `+
			`to wait for that vote, use "decides: at-close"`,
			joinWords(late, "or"))
	}
}

// lateVetoers returns the capitals whose veto can come too late, because the stage can pass before
// they answer. The parameter i is the index of the stage, and "vetoers" has the capitals to check.
func (p *linter) lateVetoers(proc *terms.Procedure, i int, vetoers []string) []string {
	ballot, err := p.scenario.Charter.StageBallot(proc, i, nil)
	if err != nil {
		return nil
	}
	slices.Sort(vetoers)
	return slices.DeleteFunc(slices.Compact(vetoers), func(id string) bool {
		voters := ballot.Voters()
		p.addWork(Position{1, 1}, len(voters))
		positions := make([]terms.Position, len(voters))
		for j, v := range voters {
			if v.ID != id {
				positions[j] = terms.Consent
			}
		}
		return ballot.Verdict(positions, proc.Stages[i].Silence == terms.SilenceConsent) != terms.Won
	})
}

// lintNeeds warns if a plan never sets a term that a capital needs. It ignores capitals that
// consent in the script, and needs with {set: true}, which ask for the term on purpose.
func (p *linter) lintNeeds(f value) {
	if p.hasProgram() || p.isForClass() { // programs and students can add terms to a plan
		return
	}
	for i := range p.scenario.Plans {
		plan := &p.scenario.Plans[i]
		asked := p.askedCapitals(plan)
		for _, s := range p.scenario.Script {
			if s.Move != nil && s.Move.Plan == plan.ID && (s.Move.Verb == terms.VerbPropose || s.Move.Verb == terms.VerbConsent) {
				asked = slices.DeleteFunc(asked, func(id string) bool { return slices.Contains(s.By, id) })
			}
		}
		for _, party := range p.scenario.Parties {
			if party.Policy == nil || party.Policy.Bargains || !slices.Contains(asked, party.Capital) { // a draft can add the term
				continue
			}
			policy := f.at("capitals", party.Capital, "policy")
			for j, v := range append(policy.at("needs").asList(), policy.at("unsure", "needs").asList()...) {
				p.addWork(v.pos, len(party.Policy.Needs[j])*len(p.settings[plan.ID]))
				k := slices.IndexFunc(party.Policy.Needs[j], func(t terms.Test) bool {
					return t.Op != terms.OpSet && !t.Holds(nil) && !sets(p.settings[plan.ID], t.Term)
				})
				if k >= 0 {
					p.warn(v, "%s needs %q, but plan %q never sets that term, so %[1]s will never consent to it; "+
						"add the term to the plan, "+
						`or remove the need and list the values %[1]s refuses under "red_lines"`,
						party.Capital, party.Policy.Needs[j][k].Term, plan.ID)
				}
			}
		}
	}
}

// lintScript warns about moves that will be refused. If the file expects a refused move, lintScript
// skips all moves with the same verb. The item values[i] is step i of the script, as the file
// writes it.
func (p *linter) lintScript(values []value) {
	expected := map[terms.Verb]bool{}
	for _, e := range p.expectedLeaves() {
		if !e.Not {
			expected[e.Refused] = true
		}
	}
	for i := range p.scenario.Script {
		s := &p.scenario.Script[i]
		if s.Move == nil || expected[s.Move.Verb] {
			continue
		}
		at := values[i]
		if first := p.proposed[s.Move.Plan]; s.At != nil && s.At.Max < first {
			p.warn(at, "this step runs before %q is proposed (%s after the start, at the earliest)", s.Move.Plan, first)
			continue
		}
		if by, ok := at.get("by"); ok {
			at = by
		}
		by := s.By
		if s.Others != nil {
			by = by[:1]
		}
		if why := cmp.Or(p.refusal(s.Move, by), p.whyNoDelay(s)); why != "" {
			if s.Move.Verb == terms.VerbVeto {
				why += "; a member without a veto can vote no with object: " + WriteText(s.Move.Plan)
			}
			p.warn(at, "a move in this step will be refused: %s", why)
		}
	}
}

// refusal returns why the move of at least one of these capitals will certainly be refused, or ""
// if that is not certain.
func (p *linter) refusal(m *terms.Move, by []string) string {
	if m.Incident != "" && m.Verb != terms.VerbReport && !slices.Contains(p.incidents, m.Incident) {
		return "no accusation matches " + quote(m.Incident)
	}
	plan, allowed := p.scenario.Plan(m.Plan), p.everyone()
	if plan != nil {
		proc := p.scenario.Charter.Procedure(plan.Draft.Procedure)
		if m.Verb == terms.VerbDenounce && len(proc.Binds) > 0 {
			return plan.ID + ` cannot be denounced, because its procedure makes it mandatory with "binds"`
		}
		if i := slices.IndexFunc(m.Drop, func(term string) bool { return !sets(p.settings[plan.ID], term) }); i >= 0 {
			return plan.ID + " never sets " + m.Drop[i] + ", so this term cannot be dropped"
		}
		allowed = p.allowedCapitals(m, plan, proc)
	} else if m.Verb != terms.VerbPledge && m.Verb != terms.VerbUnpledge {
		return ""
	}
	p.addWork(Position{1, 1}, len(allowed)*len(by))
	if !slices.ContainsFunc(by, func(id string) bool { return !slices.Contains(allowed, id) }) {
		return ""
	} else if len(allowed) == 0 {
		return `no capital can make this move (voting on an obligation or accusation requires "verified_by" in the plan; ` +
			`a veto requires a rule that grants one, such as "no_objection_from")`
	}
	return "only " + joinWords(slices.Compact(slices.Sorted(slices.Values(allowed))), "and") + " can make this move"
}

// allowedCapitals returns the capitals that may make a move on a plan. The list can be too long:
// for "withdraw", it has everyone, not only the proposer.
func (p *linter) allowedCapitals(m *terms.Move, plan *Plan, proc *terms.Procedure) []string {
	verifiers, extenders := plan.Draft.VerifiedBy, cmp.Or(plan.Draft.ExtendedBy, &terms.Body{})
	if i := slices.IndexFunc(plan.Draft.Steps, func(s terms.Step) bool { return s.ID == m.Step }); i >= 0 {
		if m.Verb == terms.VerbDo {
			return doers(plan, m.Step)
		}
		verifiers = cmp.Or(plan.Draft.Steps[i].VerifiedBy, verifiers)
	}
	verifiers = cmp.Or(verifiers, &terms.Body{})
	switch {
	case m.Verb == terms.VerbReport:
		return slices.Concat(p.bindableCapitals(plan), verifiers.Members)
	case m.Verb == terms.VerbObject && m.Incident != "":
		return slices.Concat(verifiers.Members, p.bindableCapitals(plan)) // the accused can deny it
	case m.Verb == terms.VerbConfirm, m.Step != "" && m.Verb != terms.VerbExtend:
		return verifiers.Members
	case m.Verb == terms.VerbConsent:
		return p.askedCapitals(plan)
	case m.Verb == terms.VerbObject, m.Verb == terms.VerbAbstain:
		return slices.Concat(p.askedCapitals(plan), extenders.Members)
	case m.Verb == terms.VerbVeto:
		return slices.Concat(p.vetoHolders(plan), extenders.Members)
	}
	named := map[terms.Verb][]string{terms.VerbPropose: proc.Proposers, terms.VerbAmend: proc.Amenders, terms.VerbCall: proc.Callers,
		terms.VerbExtend: extenders.Members}[m.Verb]
	if len(named) == 0 {
		return p.everyone()
	}
	return named
}

// askedCapitals lists the capitals that are asked about a plan: the members of its stages, and
// those that must consent because a term is reserved to them.
func (p *linter) askedCapitals(plan *Plan) []string {
	all := slices.Clone(p.scenario.Charter.Reserved(p.settings[plan.ID]))
	for _, s := range p.scenario.Charter.Procedure(plan.Draft.Procedure).Stages {
		p.addWork(plan.Pos, len(s.Members))
		all = append(all, s.Members...)
	}
	return all
}

// vetoHolders lists the capitals that have a veto in one or more stages of a plan: if such a
// capital objects, the stage cannot pass. If the rule of a stage is not valid, vetoHolders lists
// all capitals that are asked about the plan.
func (p *linter) vetoHolders(plan *Plan) (all []string) {
	proc := p.scenario.Charter.Procedure(plan.Draft.Procedure)
	for i := range proc.Stages {
		ballot, err := p.scenario.Charter.StageBallot(proc, i, p.settings[plan.ID])
		if err != nil {
			return p.askedCapitals(plan)
		}
		p.addWork(plan.Pos, len(ballot.Voters())*len(ballot.Voters()))
		for j, v := range ballot.Voters() {
			if ballot.Vetoes(j) {
				all = append(all, v.ID)
			}
		}
	}
	return all
}

// These warnings are about lines that seem to decide a vote, and never do.

// lintWeights warns once of each weight that no rule adds up.
func (p *linter) lintWeights(capitals value) {
	settled := map[string]bool{}
	note := func(r *terms.Rule) { settled[r.Of] = true }
	for _, proc := range p.scenario.Charter.Procedures {
		for i := range proc.Stages {
			eachRule(&proc.Stages[i].Rule, note)
		}
	}
	noteBody := func(b *terms.Body) {
		if b != nil {
			eachRule(&b.Rule, note)
		}
	}
	for i := range p.scenario.Plans {
		d := &p.scenario.Plans[i].Draft
		noteBody(d.ExtendedBy)
		noteBody(d.VerifiedBy)
		for j := range d.Steps {
			noteBody(d.Steps[j].VerifiedBy)
		}
	}
	for _, c := range p.scenario.Charter.Capitals {
		for _, w := range c.Weights {
			if !settled[w.Name] {
				settled[w.Name] = true
				p.doubt(capitals.at(c.ID, "weights", w.Name).atKey(),
					"no rule uses the weight %s; to count it, add a rule such as {share: 60%%, of: %[1]s}", w.Name)
			}
		}
	}
}

// lintConditionalConsents warns of a yes to one text on the condition that it is another.
func (p *linter) lintConditionalConsents(steps []value) {
	if p.hasProgram() || p.scenario.Bargains() { // they write texts that the file does not have
		return
	}
	for i := range p.scenario.Script {
		m := p.scenario.Script[i].Move
		if m != nil && m.Verb == terms.VerbConsent && m.If != nil && p.needsAmendment(i, *m.If) {
			p.doubt(steps[i].at("if"), "this consent can never count: its condition requires an amendment, "+
				"and amending a plan resets its consents. Move this step after the amendment, "+
				`or give the capital a policy with "needs"`)
		}
	}
}

// needsAmendment reports whether a condition fails for each text that a step of the script can meet.
func (p *linter) needsAmendment(step int, c terms.Condition) bool {
	fails := func(part terms.Condition) bool { return p.needsAmendment(step, part) }
	script := p.scenario.Script
	own := &script[step]
	plan := p.scenario.Plan(own.Move.Plan)
	if c.Test == nil || plan == nil || c.To != "" && c.To != plan.ID {
		return slices.ContainsFunc(c.All, fails) || len(c.Any) > 0 && every(c.Any, fails)
	}
	for i := range script {
		m, at := script[i].Move, script[i].At
		if m == nil || m.Verb != terms.VerbAmend || m.Plan != plan.ID {
			continue
		}
		areTimed := at != nil && own.When == nil && own.Move.Version == 0
		isLater := areTimed && (at.Min > own.At.Max || at.Min == own.At.Max && i > step)
		changesTerm := sets(m.Set, c.Test.Term) || slices.Contains(m.Drop, c.Test.Term)
		if !isLater && changesTerm && c.Test.Holds(m.Set) {
			return false
		}
	}
	return !c.Test.Holds(plan.Draft.Terms)
}
