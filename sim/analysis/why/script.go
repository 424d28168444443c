package why

import (
	"fmt"
	"strconv"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// addScript adds changes of steps of the script. For example, a move is not made or is made later,
// or a fault does not happen.
func (f *changeFinder) addScript() {
	for i := range f.scenario.Script {
		s := &f.scenario.Script[i]
		m := s.Move
		switch {
		case s.IsFault() && !f.options.NoMachines:
			f.addFault(i, s.Fault)
		case m == nil || m.Verb == terms.VerbReport: // addViolations handles reports
		case f.isRelevant(m) || m.Verb == terms.VerbLeave || m.Verb == terms.VerbReturn || m.Subject() != "":
			f.addOmissions(i, s)
			if m.If != nil {
				text := f.words.List(f.makersOf(i)) + " had " + participles[m.Verb] + f.subjectOf(m) + " unconditionally" + f.dayOfStep(i)
				f.addChange(KindCondition, text, removeKey("script", strconv.Itoa(i), "if").as(func(v *variant) { v.move(i).If = nil })).Capitals = f.makersOf(i)
			}
			if s.At != nil && !s.At.IsRange() && len(s.By) == 1 && (f.goal.Name != "kept" && f.goal.Name != "longer" || m.Verb == terms.VerbExtend) {
				f.addOtherTimes(i, s)
			}
		}
	}
}

// addOmissions adds a change for each capital of a step: the capital does not make the move of this
// step. There is no such change for a proposal. The verbs "do", "confirm" and "extend" get such a
// change only if objections can lead to the goal. For amendments, see addTexts. For answers, see
// addAnswers. A joint denunciation also gets one change for all its capitals.
func (f *changeFinder) addOmissions(step int, s *model.Step) {
	m, kind := s.Move, KindMove
	switch m.Verb {
	case terms.VerbPropose, terms.VerbAmend, terms.VerbConsent, terms.VerbObject, terms.VerbVeto, terms.VerbAbstain:
		return
	case terms.VerbDo, terms.VerbConfirm, terms.VerbExtend:
		if !f.goal.moreObjections {
			return
		}
	case terms.VerbPledge, terms.VerbUnpledge:
		kind = KindPledge
	}
	text := "had not " + participles[m.Verb] + f.subjectOf(m) + f.dayOfStep(step)
	add := func(capitals []string, removal fileEdit) *Change {
		c := f.addChangeBy(kind, capitals, text, removal)
		if m.Term != "" {
			c.Terms = []string{m.Term}
		}
		if m.Verb == terms.VerbDenounce {
			c.overrules = "decision to denounce the agreement"
		}
		return c
	}
	var joint *Change
	makers := f.makersOf(step)
	if m.Verb == terms.VerbDenounce && len(makers) > 1 {
		joint = add(makers, removeKey("script", strconv.Itoa(step)))
	}
	for _, id := range makers {
		add([]string{id}, removeFromStep(step, id)).partOf = joint
	}
}

// subjectOf returns the name of what a move is about, with a space before the name: a step of an
// agreement, a plan, a term or a capital. If the move is about none of these, subjectOf returns "".
func (f *changeFinder) subjectOf(m *terms.Move) string {
	switch {
	case m.Step != "":
		return " " + m.Step
	case m.Plan != "":
		return " " + f.planName(m.Plan)
	case m.Term != "":
		return " " + f.words.termName(m.Term)
	case m.Subject() != "":
		return " " + f.words.Name(m.Subject())
	}
	return ""
}

// addOtherTimes adds changes with which the move of a step is made earlier or later.
func (f *changeFinder) addOtherTimes(step int, s *model.Step) {
	for size, d := range shifts {
		for _, at := range []terms.Duration{s.At.Min - d, s.At.Min + d} {
			if at < 0 || at > f.scenario.Horizon || at == f.scenario.Horizon && s.At.HasFraction() {
				continue
			}
			way := "later"
			if at < s.At.Min {
				way = "earlier"
			}
			text := fmt.Sprintf("had %s%s %s %s%s", participles[s.Move.Verb], f.subjectOf(s.Move), d.Words(), way, f.dayText(f.scenario.Start.Add(at)))
			exact := model.MillisOf(at) + s.At.MinFraction
			e := setKey(f.scenario.WriteExactTime(exact), "script", strconv.Itoa(step), "at").
				as(func(v *variant) { v.Script[step].At = new(model.SpanOf(exact, exact)) })
			c := f.addChangeBy(KindTime, []string{s.By[0]}, text, e)
			c.target, c.extent, c.newTime, c.onlySingle = fmt.Sprintf("at/%d/", step), size, f.scenario.Start.Add(at), true
		}
	}
}

// addFault adds a change with which a fault does not happen. If the fault hits several capitals,
// addFault also adds a change for each of them: the fault hits only the others.
func (f *changeFinder) addFault(step int, fault *model.Fault) {
	path := []string{"script", strconv.Itoa(step)}
	var removed *model.Step
	if !fault.Kind.Repairs() {
		removed = &f.scenario.Script[step]
	}
	item := len(writtenSteps(f.scenario.Script[:step+1])) - 1                                  // the rounds of a repeated step are one item of the file
	what := string(fault.Kind) + f.writtenAt("script", strconv.Itoa(item), string(fault.Kind)) // such as "isolate kyiv"
	c := f.addChange(KindFault, fmt.Sprintf("the fault “%s” had not happened%s", what, f.dayOfStep(step)), removeKey(path...))
	c.Capitals = append(c.Capitals, fault.Capitals...) // if the fault names no capitals, the list stays empty: it must not be nil
	c.fault = removed
	for _, id := range fault.Capitals {
		if rest := without(fault.Capitals, id); len(rest) > 0 {
			e := setKey(listYAML(rest), append(path, string(fault.Kind))...).as(func(v *variant) {
				v.Script[step].Fault = new(*v.Script[step].Fault)
				v.Script[step].Fault.Capitals = without(v.Script[step].Fault.Capitals, id)
			})
			part := f.addVariant(KindFault, phrase{"the fault “" + what + "” had not affected ", f.dayOfStep(step)}, f.words.Name(id), e)
			part.Capitals, part.fault = []string{id}, removed
		}
	}
}
