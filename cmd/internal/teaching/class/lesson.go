package class

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/text"
)

// This file finds what the rooms of a class can teach, for the discussion.

// fact is something that a class can discuss.
type fact struct {
	headline, reason, question string
	about                      string // the id of the capital that the map of texts should have on an axis, or ""
}

// against says in sentences why a capital should not accept a text: its red lines, its needs and
// its points. It returns "" if nothing speaks against the text. If own is true, the sentences speak
// to the students of the capital.
func (c *Class) against(capital string, settings []terms.Setting, own bool) string {
	a, name := policy.Assess(c.scenario, capital, settings), c.words.Name(capital)
	points := fmt.Sprintf("The plan is worth %s to %s, whose walk-away value is %s.", text.Points(a.Points), name, a.WalkAway)
	if own {
		name, points = "You", fmt.Sprintf("This plan is worth %s to you, but your walk-away value is %s.",
			text.Points(a.Points), a.WalkAway)
	}
	_, why := recap.Limits(c.scenario, capital, name, settings)
	if a.TooFewPoints() {
		why = append(why, points)
	}
	return strings.Join(why, " ")
}

// limitFacts returns a fact for each capital of a room that signed a text at its limit or below it.
func (c *Class) limitFacts(r *AfterRoom, t *recap.Table) (facts []fact) {
	room := r.Room
	for _, x := range t.Now.Parties {
		if x.Symbol != recap.Yes || slices.Contains(r.computers, x.ID) || r.isHindered(x.ID) {
			continue // the capital has not consented, may have changed its mind, or has no student to ask
		}
		if why := c.against(x.ID, t.Plan.Terms, false); why != "" {
			what := fmt.Sprintf("In room %d, %s accepted less than its minimum.", room, x.Name)
			facts = append(facts, fact{what, why, fmt.Sprintf("Why did %s sign?", x.Name), x.ID})
		} else if a := policy.Assess(c.scenario, x.ID, t.Plan.Terms); a.Scored && a.Points == a.WalkAway {
			facts = append(facts, fact{fmt.Sprintf("In room %d, %s accepted exactly its minimum.", room, x.Name),
				fmt.Sprintf("The plan is worth %s to %s, the minimum that it can accept.", text.Points(a.Points), x.Name),
				fmt.Sprintf("Why did %s not get more?", x.Name), x.ID})
		}
	}
	return facts
}

// leftOut returns the capitals without which a room has signed: they said no, or did not accept a
// text that is against their limits. An abstention lets a text pass on purpose, so it does not count.
func (c *Class) leftOut(t *recap.Table) (ids []string) {
	for _, x := range t.Now.Parties {
		abstains := slices.Contains(t.Plan.Tally.Abstain, x.ID)
		if x.Symbol == recap.No || x.Symbol != recap.Yes && !abstains && c.against(x.ID, t.Plan.Terms, false) != "" {
			ids = append(ids, x.ID)
		}
	}
	return ids
}

// powerFacts returns what the rule has done to the rooms: texts that a veto stopped, and then texts
// that were signed without somebody. Rooms in which the same happened share a fact.
func (c *Class) powerFacts(rooms []AfterRoom) (facts []fact) {
	for _, signed := range []bool{false, true} {
		told := map[int]bool{}
		for _, r := range rooms {
			if told[r.Room] || len(r.apart) == 0 || signed != (r.Symbol == recap.Yes) {
				continue
			}
			var numbers []string
			for _, x := range rooms {
				if x.Symbol == r.Symbol && slices.Equal(x.apart, r.apart) && c.whoApart(&x) == c.whoApart(&r) {
					numbers, told[x.Room] = append(numbers, fmt.Sprint(x.Room)), true
				}
			}
			where, who := agree(numbers, "room ", "rooms ")+text.Join(numbers, "and"), c.whoApart(&r)
			f := fact{fmt.Sprintf("In %s, %s vetoed the plan.", where, who), strings.Join(r.Why[:min(1, len(r.Why))], ""),
				"What terms would " + who + " have allowed to pass?", r.apart[0]}
			if signed {
				f = fact{fmt.Sprintf("%s signed without %s.", text.UpperFirst(where), who), r.apartWhy, "Will this agreement hold?", r.apart[0]}
			}
			if len(numbers) > 1 && f.reason != "" {
				f.reason = fmt.Sprintf("Room %d: %s", r.Room, f.reason)
			}
			facts = append(facts, f)
		}
	}
	return facts
}

// whoApart names the capitals in r.apart.
func (c *Class) whoApart(r *AfterRoom) string {
	return c.players(r.apart, func(id string) bool { return slices.Contains(r.computers, id) })
}

// conclude sets the headline, which is about the first of these facts that is true: the machines
// lost an answer, one of the facts in first, a room was close to an agreement, a room missed a better text, a capital signed
// at its limit or below it. If none is true, the headline says how many rooms have signed.
//
// conclude also adds questions about up to four such facts, and about the machines.
func (a *AfterState) conclude(first []fact) {
	var lost, near, better, limits, machines []fact
	agreed := 0
	for _, r := range a.Rooms {
		if r.Symbol == recap.Yes {
			agreed++
		}
		if r.lost { // its students are not asked why they did not sign
			lost = append(lost, *r.machines)
			continue
		}
		if r.machines != nil {
			machines = append(machines, *r.machines)
		}
		if r.Symbol != recap.Yes {
			headline, question := fmt.Sprintf("Room %d was %s away from an agreement.", r.Room, text.Count(r.steps, "change")),
				"What kept the room from amending its plan this way?"
			if r.steps == 0 {
				headline, question = fmt.Sprintf("Room %d had a plan that could have passed, but did not sign it.", r.Room),
					"Why did the room not sign it?"
			}
			if r.steps == 0 && !r.faultless {
				question = "Did the faults or the talks keep the room from signing it?"
			}
			if r.steps == 0 && r.accepted && r.held != "" {
				headline, question = fmt.Sprintf("In room %d, all students accepted, but the computer did not.", r.Room), "Would a person in the computer's seat have signed?"
			}
			if len(r.Why) > 0 && len(r.apart) == 0 {
				near = append(near, fact{headline, strings.TrimSpace(r.Why[0] + " " + r.held), question, ""})
			}
			continue
		}
		for _, x := range a.Rooms {
			if x.Symbol == recap.Yes && isBetter(x.Points, r.Points) {
				better = append(better, fact{fmt.Sprintf("Room %d missed a better deal.", r.Room),
					fmt.Sprintf("Room %d's deal is better than room %d's for at least one capital, and worse for none.",
						x.Room, r.Room),
					fmt.Sprintf("How did room %d reach its deal?", x.Room), ""})
			}
		}
		limits = append(limits, r.limits...)
	}
	facts := slices.Concat(lost, first, near, better, limits)
	if a.Headline = roomsSigned(agreed, len(a.Rooms)); len(facts) > 0 {
		a.Headline, a.Reason = facts[0].headline, strings.TrimSpace(facts[0].reason+" "+a.Headline)
	}
	if len(a.Rooms) == 1 && len(machines) == 1 { // with several rooms, the line of each room tells its lost votes
		a.Reason = strings.TrimSpace(a.Reason + " " + machines[0].reason)
	}
	for _, f := range facts {
		if a.Axis == "" && slices.ContainsFunc(a.Sheets, func(s AfterSheet) bool { return s.ID == f.about }) {
			a.Axis = f.about
		}
	}
	for _, f := range slices.Concat(facts[:min(len(facts), 4)], machines) {
		a.Questions = append(a.Questions, text.OneLine(f.headline+" "+f.reason+" "+f.question))
	}
}

// isBetter reports whether the first text is better than the second: it is worth more to at least
// one capital, and not less to any. The parameters have the points of the two texts, by capital.
func isBetter(a, b map[string]json.Number) bool {
	more := false
	for id := range a {
		x, _ := a[id].Float64()
		y, _ := b[id].Float64()
		if x < y {
			return false
		}
		more = more || x > y
	}
	return more
}
