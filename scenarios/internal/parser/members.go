package parser

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// This file reads and checks what changes the members: "founder: false", "admit" and "expel".

// changeOfMembers completes a step that admits or expels. A group in "by" leaves out the capital in question.
func (p *Parser) changeOfMembers(s *model.Step, v syntax.Value) {
	s.KeepsVoters = syntax.ReadKey(v, "change_voters", func(v syntax.Value) bool { return !p.Bool(v) })
	subject := s.Subject()
	if !slices.Contains(s.By, subject) {
		return
	}
	if len(s.By) == 1 || isWritten(v.At("by"), subject) {
		const text = `%s has no vote on whether to %s it; under "by", list the other members, or write "everyone"`
		p.Reject(v.At("by"), text, subject, s.Move.Verb)
		return
	}
	s.By = slices.DeleteFunc(slices.Clone(s.By), func(id string) bool { return id == subject })
}

// isWritten reports whether a value has a capital's own id, and not only a group with that capital.
func isWritten(v syntax.Value, id string) bool {
	return v.Text == id || slices.ContainsFunc(v.Entries, func(e syntax.Entry) bool { return isWritten(v.ValueOf(e), id) })
}

// unwritten returns those of some capitals that a value names only through groups.
func unwritten(v syntax.Value, ids []string) (rest []string) {
	for _, id := range ids {
		if !isWritten(v, id) {
			rest = append(rest, id)
		}
	}
	return rest
}

// noteGroups notes which capitals each step, plan and expectation names only through groups: see [model.Outsiders].
func (p *Parser) noteGroups(f syntax.Value) {
	s := p.Scenario
	if !s.ChangesMembers() {
		return
	}
	changing := p.canBeOutsiders()
	for i, v := range f.At("script").AsList() {
		step := &s.Script[i]
		if by, given := v.Get("by"); given {
			step.IfMember = unwritten(by, step.By)
		} else if step.Move != nil { // {leave: everyone}
			step.IfMember = unwritten(v.At(string(step.Move.Verb)), step.By)
		} else if step.Fault != nil && !step.IsFault() { // {read: everyone}
			step.IfMember = unwritten(v.At(string(step.Fault.Kind)), step.Fault.Capitals)
		}
		if v.Has("when") || v.Has("if") {
			step.IfMemberInConditions = unwritten(v.At("if"), unwritten(v.At("when"), changing))
		}
		if step.Trigger != nil {
			step.Trigger.IfMember = unwritten(v.At("when"), changing)
		}
	}
	for i, v := range p.wholePlans {
		s.Plans[i].IfMember = unwritten(v, changing)
	}
	for i, v := range f.At("expect").AsList() {
		s.Expect[i].IfMember = unwritten(v, changing)
	}
}

// canBeOutsiders lists the newcomers, and the capitals that a step expels.
func (p *Parser) canBeOutsiders() []string {
	ids := slices.Clone(p.Scenario.Newcomers)
	for _, s := range p.Scenario.Script {
		if id := s.Subject(); id != "" && s.Move.Verb == terms.VerbExpel {
			ids = syntax.Union(ids, id)
		}
	}
	return ids
}

// checkMembers reports what keeps the founders from starting alone, or a step from ever changing the members.
func (p *Parser) checkMembers(f syntax.Value) {
	s := p.Scenario
	if !s.ChangesMembers() {
		return
	}
	for _, x := range s.Parties {
		if x.Policy != nil && (x.Policy.Bargains || len(x.Policy.Program) > 0) {
			p.Reject(f.At("capitals", x.Capital, "policy"), `a scenario that changes its members cannot have a capital with "bargains" or `+
				`"program", because these assume fixed voters; use another policy, or write the capital's moves in the script`)
		}
	}
	p.checkAdmissions(f.At("script").AsList())
	p.checkNewcomers(f)
}

// checkAdmissions refuses to admit a capital that is always a member.
func (p *Parser) checkAdmissions(steps []syntax.Value) {
	canBeOut := p.canBeOutsiders()
	for i, s := range p.Scenario.Script {
		if id := s.Subject(); id != "" && !slices.Contains(canBeOut, id) {
			p.Reject(steps[i].At("admit"), `%s is a member from the start; under "capitals", write {%[1]s: {founder: false}}`, id)
			canBeOut = append(canBeOut, id) // one message is enough
		}
	}
}

// checkNewcomers checks that the charter is valid without the newcomers, and has a seat for each of them.
func (p *Parser) checkNewcomers(f syntax.Value) {
	s, before := p.Scenario, len(p.Problems)
	if len(s.Newcomers) == 0 {
		return
	}
	founding := s.Founding()
	seats := founding.SeatsOf()
	at := func(id string) syntax.Value { return f.At("capitals", id, "founder") }
	if !slices.ContainsFunc(founding.Capitals, func(c terms.Capital) bool { return c.VotesInRaft() }) {
		p.Reject(at(s.Newcomers[0]), `no founder is a Raft voter, so nobody could be admitted; remove "founder: false" from a capital that votes`)
		return
	}
	for _, id := range s.Newcomers {
		lacksSeat := slices.ContainsFunc(s.Charter.SeatsOf(id), func(seat string) bool { return !slices.Contains(seats, seat) })
		namesIt := func(t terms.Term) bool { return slices.Contains(t.ReservedTo, id) || slices.Contains(t.Members, id) }
		if i := slices.IndexFunc(s.Charter.Terms, namesIt); i >= 0 {
			p.Reject(at(id), `%s is not a founder, so the term %q cannot list it: the capitals of a "set" or of "reserved_to" are `+
				`fixed at the start. List only founders there`, id, s.Charter.Terms[i].ID)
		} else if lacksSeat {
			p.Reject(at(id), `the procedures must also work before %s is admitted, but one of their lists has no founder; add one to it`, id)
		}
	}
	if len(p.Problems) > before || s.Charter.Validate() != nil { // checkPlayable reports the latter
		return
	}
	if err := founding.Validate(); err != nil {
		p.Reject(at(s.Newcomers[0]), "the founders alone must be able to meet each rule, but they cannot: %v", firstError(err))
	}
}

// membersCure returns the hint on a step such as {join: ankara}, or "". Raft's own changes are no steps: the nodes follow the moves.
func (p *Parser) membersCure(key, step syntax.Value) string {
	verb := map[string]terms.Verb{"join": terms.VerbAdmit, "add": terms.VerbAdmit, "promote": terms.VerbAdmit, "remove": terms.VerbExpel}[key.Text]
	what := step.At(key.Text)
	if verb == "" || key.Text == "join" && p.Scenario.Plan(p.withPlanID(what).Text) != nil { // to join a plan is to consent
		return ""
	}
	id := "CAPITAL"
	if what.Kind == syntax.Scalar && syntax.IsID(what.Text) {
		id = what.Text
	}
	if verb == terms.VerbExpel {
		return fmt.Sprintf("to remove a capital and its node, use {expel: %s, by: everyone}", id)
	}
	return fmt.Sprintf(`to add a capital and its node, list it under "capitals" as {%s: {founder: false}}, and use {admit: %[1]s, by: everyone}; `+
		"the node becomes a Raft voter once it has the log", id)
}
