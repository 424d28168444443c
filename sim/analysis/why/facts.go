package why

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/explain/replay"
	prose "github.com/parley-sim/parley/sim/text"
)

// addFact adds a fact about some capitals to the answer.
func (a *Answer) addFact(capitals []string, format string, args ...any) {
	a.Facts = append(a.Facts, Fact{fmt.Sprintf(format, args...), append([]string{}, capitals...), []string{}})
}

// addFacts adds facts to an answer, such as "More time would not have helped." They follow from the
// runs that were played. The answer must already have its Flips.
func (x *changeSearch) addFacts(a *Answer, alone, time claim) {
	rounds := x.roundsOf(x.view.ID)
	if phaseOf(x.view) == notAdopted && len(rounds) > 0 {
		x.addMissingConsents(a, rounds)
		x.addAbstentions(a, rounds[len(rounds)-1])
	}
	hasLimits := slices.ContainsFunc(x.limitsFor(x.view.ID).holders, func(id string) bool { return x.policyOf(id) != nil })
	if x.goal.Name == "adopted" && x.view.Version > 0 && len(x.texts) > 2 && !x.textSucceeds && hasLimits {
		a.addFact(nil, "Tried %d other combinations of terms; none would have been adopted.", len(x.texts))
	}
	switch {
	case time.holds:
		a.addFact(nil, "More time would not have helped.")
	case time.refuted && !slices.ContainsFunc(a.Flips, func(f Flip) bool { return f.Changes[0].Kind == KindWindow }):
		a.addFact(nil, "With more time to vote, the plan would have been adopted.")
		a.reachedInFacts = true
	}
	x.addAlone(a, alone)
	var crossed []string // the capitals whose limits the flips cross
	for _, f := range a.Flips {
		if len(f.Crosses) == 0 {
			return
		}
		for _, c := range f.Crosses {
			crossed = union(crossed, c.Capital)
		}
	}
	if len(crossed) > 0 && x.hasLimits() {
		a.addFact(crossed, "Every change below crosses a limit, such as a red line or an objection. "+
			"The limits are set by %s.", x.words.ListAll(crossed))
	}
}

// addAbstentions adds a fact if several capitals said no in the last round, and the plan would also
// have failed if they had abstained.
func (x *changeSearch) addAbstentions(a *Answer, last *round) {
	against := account.Who(last.told.Answers, account.Answer.SaysNo)
	abstain := func(_ string, now terms.Position) terms.Position {
		if now == terms.Object {
			return terms.Abstain
		}
		return now
	}
	if len(against) < 2 || last.ballot.Wins(last.positions(abstain)) {
		return
	}
	isNotNeeded := func(id string) bool { return last.winsWithout(id, terms.Abstain) }
	switch who := x.words.ListAll(against); {
	case slices.ContainsFunc(against, isNotNeeded):
		a.addFact(against, "If %s had abstained, the plan would still have had too few consents.", who)
	case x.view.Outcome != terms.Open && x.view.Outcome != terms.Withdrawn:
		a.addFact(against, "%s voted no. Abstaining would not have been enough, because the plan needed their consent.", who)
	}
}

// addAlone adds who alone could have changed the outcome with several answers, or that nobody could.
func (x *changeSearch) addAlone(a *Answer, alone claim) {
	if alone.holds && x.goal.leftOpen != nil && x.goal.leftOpen.Load() {
		a.addFact(nil, "Some changes leave the plan undecided at the end, which does not count as a failure.")
	} else if alone.holds {
		a.addFact(nil, "No single capital could have changed the outcome by voting differently.")
	}
	var ways []string
	for _, id := range alone.capitals {
		if !slices.Contains(ways, alone.probed[id]) {
			ways = append(ways, alone.probed[id])
		}
	}
	listed := slices.ContainsFunc(a.Flips, func(f Flip) bool {
		return !slices.ContainsFunc(f.Changes, func(c Change) bool {
			return !slices.Contains(answerKinds, c.Kind) || !slices.Equal(c.Capitals, f.Changes[0].Capitals)
		})
	})
	for _, way := range ways {
		capitals := slices.DeleteFunc(slices.Clone(alone.capitals), func(id string) bool { return alone.probed[id] != way })
		who, unlisted := x.words.ListAll(capitals), ""
		if len(capitals) > 1 {
			who = "Each of " + who
		}
		if way != "" || !listed {
			a.reachedInFacts = true
			if len(a.Flips) > 0 {
				unlisted = " This change was tested, but is not listed below."
			}
		}
		a.addFact(capitals, "%s alone could have changed the outcome by %s.%s", who, cmp.Or(way, "voting differently"), unlisted)
	}
}

// addMissingConsents adds a fact if versions of the plan failed because of different capitals:
// "Kyiv refused version 1; Moscow refused versions 2 and 3". It names the capitals that said no or
// held back, and whose consent was needed.
func (x *changeSearch) addMissingConsents(a *Answer, rounds []*round) {
	var missing []string              // each group of capitals whose consent was missing, in words
	versions := map[string][]string{} // for each of these groups: the versions that lacked its consent
	var all []string                  // the capitals of all groups
	for _, r := range rounds {
		needed := account.Who(r.told.Answers, func(a account.Answer) bool {
			refuses := a.SaysNo() || a.HeldBack != nil
			return refuses && !r.winsWithout(a.Capital, a.Counts)
		})
		if who := x.words.Amid(needed); who != "" {
			missing, all = union(missing, who), union(all, needed...)
			versions[who] = union(versions[who], strconv.Itoa(r.version))
		}
	}
	if len(missing) < 2 {
		return
	}
	parts := make([]string, len(missing))
	for i, who := range missing {
		s := ""
		if len(versions[who]) > 1 {
			s = "s"
		}
		parts[i] = fmt.Sprintf("%s refused version%s %s", who, s, prose.Join(versions[who], "and"))
	}
	a.addFact(all, "No version got all the consents it needed: %s.", strings.Join(parts, "; "))
}

// unansweredText says which capitals would have answered the plan if the run had lasted 30 days
// longer. It returns "" if there are none, if no vote on the plan was open at the end, or if no
// majority of the machines was connected then.
func (x *changeSearch) unansweredText() string {
	if x.view.Outcome != terms.Open || x.view.Version == 0 || x.base.NoQuorum {
		return ""
	}
	longer := newVariant(x.scenario)
	longer.extendHorizon(30 * terms.Day)
	x.tried.Plays++
	asked := x.told.Present().Answers
	awaited := account.Who(asked, func(a account.Answer) bool { return a.Counts == terms.Absent })
	r, err := replay.Faultless(x.ctx, &longer.Scenario, x.base)
	if err != nil { // the search was cancelled, and explain says so
		return ""
	}
	var late []string
	for _, e := range r.Record {
		m := &e.Move
		answers := m.Plan == x.view.ID && m.IsAnswer() && !e.Result.Refused
		if answers && m.Time >= x.scenario.End() && slices.Contains(awaited, m.Capital) {
			late = union(late, m.Capital)
		}
	}
	if len(late) == 0 {
		return ""
	}
	when := "before " + x.words.ListAll(late) + " voted"
	if slices.ContainsFunc(asked, func(a account.Answer) bool { return slices.Contains(late, a.Capital) && !a.IsIdle() }) {
		when = "while votes were still pending"
	}
	return fmt.Sprintf("The run ended on day %d, %s. To see more, set a longer horizon in the scenario file.", x.words.Day(x.scenario.End()-1), when)
}
