package lesson

import (
	"fmt"
	"maps"
	"reflect"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// Exercise 6: veto, objection, abstention. The student changes one position on the plan "tower",
// and one on the plan "fee".

// positions returns what each capital does with a plan in the script: the verb of its last move on
// this plan, such as consent or veto.
func positions(s *model.Scenario, plan string) map[string]terms.Verb {
	all := map[string]terms.Verb{}
	for _, a := range actsOf(s.Script, s) {
		if a.isMove() && a.step.Move.Plan == plan {
			all[a.target.From] = a.step.Move.Verb
		}
	}
	return all
}

// checkPositions returns a mistake if the student gave too many capitals a new position on a plan,
// such as a veto instead of a consent. The limit is how many capitals may have a new position. The
// parameter "id" names the text that the student then reads: see "feedback" in lesson.yaml.
func (s *submission) checkPositions(plan string, limit int, id string) *mistake {
	before, now := positions(s.given, plan), positions(s.mine, plan)
	both := maps.Clone(before)
	maps.Copy(both, now)
	changed := slices.DeleteFunc(slices.Sorted(maps.Keys(both)), func(id string) bool { return before[id] == now[id] })
	if len(changed) <= limit {
		return nil
	}
	return s.mistake(id, nil, "plan", plan, "n", len(changed), "who", s.names(changed...))
}

// towerAdopted checks that the plan "tower" is adopted without the consent of Paris. The student
// may change the position of only one capital on this plan, and no position on the plans "lamp" and
// "date".
func towerAdopted(s *submission, r *run) *mistake {
	for _, plan := range []string{"lamp", "date"} {
		if m := s.checkPositions(plan, 0, "other-steps"); m != nil {
			return m
		}
	}
	if m := s.checkPositions("tower", 1, "too-many"); m != nil {
		return m
	}
	if slices.Contains(r.plan("tower").Tally.Consent, "paris") {
		return s.mistake("paris-consents", r.moment(r.decisionOf("tower")))
	}
	return adopted("tower-failed", "tower")(s, r)
}

// feeVetoed checks that the fee is vetoed. For this, the student may change the position of only
// one capital.
func feeVetoed(s *submission, r *run) *mistake {
	if m := s.checkPositions("fee", 1, "too-many"); m != nil {
		return m
	}
	switch {
	case r.plan("fee").Outcome == terms.Vetoed:
		return nil
	case positions(s.mine, "fee")["london"] == terms.VerbVeto:
		return s.wrongOutcome("by-another-name", r, "fee")
	}
	return s.wrongOutcome("fee-failed", r, "fee")
}

// Exercise 8: write the rule. For every combination of members that consent, the student's rule
// must have the same outcome as the rule of the treaty.

// outcomeByTreaty returns the outcome by the treaty's rule if only the given members consent. The
// plan is adopted if they are at least 55 % of the members and have at least 65 % of the
// population. It is also adopted if at most two members do not consent. The second result is the
// share of the population that the consenting members have, in per cent.
func outcomeByTreaty(members []terms.Capital, consent []string) (outcome terms.Outcome, share terms.Number) {
	for i := range members {
		if slices.Contains(consent, members[i].ID) {
			share += members[i].Weights[0].Value
		}
	}
	n := len(consent)
	if n*100 >= 55*len(members) && share >= 65*terms.One || len(members)-n < 3 {
		return terms.Adopted, share
	}
	return terms.Rejected, share
}

// votesByTreaty checks that each vote in the student's file ends as the treaty's rule says.
func votesByTreaty(s *submission, r *run) *mistake {
	for _, p := range r.Plans {
		if want, share := outcomeByTreaty(s.mine.Charter.Capitals, p.Tally.Consent); p.Outcome != want {
			return s.wrongOutcome("vote-wrong", r, p.ID, "consent", s.names(p.Tally.Consent...), "n", len(p.Tally.Consent), "share", share, "want", want)
		}
	}
	return nil
}

// allVotesByTreaty checks that the student's rule and the treaty's rule give the same outcome for
// every combination of yes and no. The student's rule must not name capitals.
func allVotesByTreaty(s *submission, _ *run) *mistake {
	c := &s.mine.Charter
	ballot, err := c.StageBallot(&c.Procedures[0], 0, nil)
	if err != nil {
		s.fail(err)
		return nil
	}
	right, total := 0, 1<<len(c.Capitals) // total: how many combinations of yes and no there are
	var wrong []string                    // who consents in the first vote that the rule decides wrongly
	// The variable set has one bit for each capital: 1 means yes.
	for set := range total {
		yes, answers := []string{}, make([]terms.Position, len(c.Capitals))
		for i := range c.Capitals {
			if answers[i] = terms.Object; set&(1<<i) != 0 {
				yes, answers[i] = append(yes, c.Capitals[i].ID), terms.Consent
			}
		}
		if want, _ := outcomeByTreaty(c.Capitals, yes); ballot.Wins(answers) == (want == terms.Adopted) {
			right++
		} else if wrong == nil {
			wrong = yes
		}
	}
	if wrong != nil {
		want, share := outcomeByTreaty(c.Capitals, wrong)
		got := map[terms.Outcome]terms.Outcome{terms.Adopted: terms.Rejected, terms.Rejected: terms.Adopted}[want]
		n := len(wrong)
		return s.mistake("other-wrong", nil, "right", right, "all", total, "consent", s.names(wrong...), "n", n, "share", share, "want", want, "got", got,
			"why", fmt.Sprintf("(Consents: %d of 9, or %.1f %% of the members. Objections: %d.)", n, float64(n)*100/9, 9-n))
	}
	if namesCapitals(c.Procedures[0].Stages[0].Rule) {
		return s.mistake("not-heads", nil)
	}
	return nil
}

// namesCapitals reports whether a rule names capitals, as "consent_of: [kyiv]" does.
func namesCapitals(r terms.Rule) bool {
	return len(r.Capitals) > 0 || slices.ContainsFunc(r.Rules, namesCapitals)
}

// solvesFirstTask reports whether a file solves exercise 9 as release e324b4c0 set it. Its plan had
// no "lasts", and the task was an adopted text after the fewest amendments of one term each: three.
// Such work still passes, although there may be a better text.
func solvesFirstTask(s *submission) bool {
	draft, amendments := &s.mine.Plans[0].Draft, 0
	for _, step := range s.mine.Script {
		if m := step.Move; m != nil && m.Verb == terms.VerbAmend {
			amendments += len(m.Set) + len(m.Drop)
		}
	}
	return draft.LastsTerm == "" && amendments <= 3 && reflect.DeepEqual(draft.Terms, s.given.Plans[0].Draft.Terms)
}

// Exercise 12: play a capital. The student's program negotiates with capitals that have the
// policies in the file, and then with capitals that have other policies.

// programAnswers checks that the student's program did not fail, for example by giving no answer.
func programAnswers(s *submission, r *run) *mistake {
	for _, p := range r.Programs {
		if p.Fault == "" {
			continue
		}
		// No moment is shown: for its page, the program would run again, and could hang again.
		return s.mistake("failed", nil, "day", day(r.Report, r.EndedAt), "text", p.Fault)
	}
	return nil
}

// programSucceeds returns a judge that checks three things: the program did not fail, it proposed
// nothing that its own red lines forbid, and its plan was adopted. The parameter "id" names the
// feedback for a plan that was proposed, but not adopted.
func programSucceeds(id string) judge {
	return func(s *submission, r *run) *mistake {
		if m := programAnswers(s, r); m != nil {
			return m
		}
		if m := s.checkRedLines(r); m != nil {
			return m
		}
		if r.findMove(terms.VerbPropose, "", "truce", false) < 0 {
			return s.mistake("never-proposed", r.moment(-1))
		}
		return adopted(id, "truce")(s, r)
	}
}

// checkRedLines returns a mistake if the student's program has proposed a text that the red lines
// of its own capital forbid, or has amended the plan to such a text.
func (s *submission) checkRedLines(r *run) *mistake {
	state := terms.New(terms.Options{Verify: func(*terms.Submission, []byte) bool { return true }}) // the machines have checked the signatures already
	for i := range r.Record {
		e := &r.Record[i]
		state.Apply(&e.Move)
		if e.Result.Refused || e.Move.Capital != "dogwood" || e.Move.Verb != terms.VerbPropose && e.Move.Verb != terms.VerbAmend {
			continue
		}
		plan, _ := state.Plan("truce")
		var crossed []string
		for _, line := range policy.Assess(s.given, "dogwood", plan.Terms).RedLines {
			crossed = append(crossed, wording.WordsIn(s.given).Limit(line))
		}
		if len(crossed) > 0 {
			at := slices.IndexFunc(r.Timeline, func(it sim.Item) bool { return it.Kind == sim.ItemMove && it.Move.Index == e.Index })
			return s.mistake("crossed", r.moment(at), "version", plan.Version, "terms", text.Join(crossed, "and"))
		}
	}
	return nil
}
