package feasible

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// plays reports whether a run adopts the text of a way once its limits are dropped. In this run the
// text is the only plan, nobody consents by proposing it, and all answer at once.
func (sp *space) plays(w *Way) bool {
	s, v := *sp.s, sp.vote
	procedure := *v.procedure
	procedure.Proposers, procedure.Stages = nil, slices.Clone(procedure.Stages)
	for i := range procedure.Stages {
		if stage := &procedure.Stages[i]; hasDeadline(stage) {
			stage.Window, stage.Closes = terms.Hour, 0
			if v.calledEarly[i] {
				stage.Silence = ""
			}
		} else if len(v.callers) > 0 {
			stage.Window, stage.Silence = terms.Hour, ""
		}
	}
	s.RunsOn = false
	s.Charter.Procedures, s.Horizon, s.Expect = []terms.Procedure{procedure}, terms.Duration(len(procedure.Stages)+1)*terms.Hour, nil
	s.Plans = []model.Plan{{ID: "way", Draft: terms.Draft{Procedure: procedure.Name, Terms: w.Text}}}
	by := slices.IndexFunc(s.Charter.Capitals, func(c terms.Capital) bool { return c.Role != terms.Observer })
	if v.author != nobody {
		by = v.author
	}
	s.Script = []model.Step{{At: &model.Span{}, By: []string{s.Parties[by].Capital},
		Move: &terms.Move{Verb: terms.VerbPropose, Plan: "way", NoConsent: by != v.author}}}
	s.Parties = make([]model.Party, len(s.Parties))
	for i := range s.Parties {
		s.Parties[i] = sp.yielding(i, w.Limits)
	}
	if sp.program == nil {
		var err error
		if sp.program, err = sim.Compile(&s); err != nil {
			return false
		}
	}
	return slices.ContainsFunc(sp.program.With(&s).Play(0).Plans, func(p terms.PlanView) bool { return p.Outcome == terms.Adopted })
}

// yielding returns a party whose policy gives the answers that the vote expects, without some limits.
func (sp *space) yielding(party int, dropped []Limit) model.Party {
	own := &sp.s.Parties[party]
	p := model.Party{Capital: own.Capital}
	if party == sp.vote.author {
		return p
	}
	p.Policy = &model.Policy{Otherwise: [...]model.Answer{terms.Absent: model.AnswerSilence, terms.Consent: model.AnswerConsent,
		terms.Object: model.AnswerObject, terms.Abstain: model.AnswerAbstain}[sp.vote.usual[party]]}
	for _, k := range sp.of[party] {
		l := sp.clauses[k].Limit
		switch i := slices.IndexFunc(dropped, l.is); {
		case sp.vote.scripted[party]:
		case l.Kind == WalkAway && i >= 0:
			p.Scores, p.WalkAway = own.Scores, &dropped[i].To
		case l.Kind == WalkAway:
			p.Scores, p.WalkAway = own.Scores, &l.From
		case i < 0 && l.Kind == RedLine:
			p.Policy.RedLines = append(p.Policy.RedLines, l.Tests)
		case i < 0:
			p.Policy.Needs = append(p.Policy.Needs, l.Tests)
		}
	}
	return p
}
