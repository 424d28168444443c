package class

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/deals"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/text"
)

const (
	mostTexts = 2000             // how many possible texts the page for the discussion can show
	mostWays  = 3                // how many ways to an agreement the page can list for a room
	thinkTime = 20 * time.Second // how long the search for these texts and ways may take, for all rooms together
)

// after answers GET /after/{file}: it sends the data of the discussion page, or one of the files to
// save. With ?names=no, it leaves out the names of the students.
func (c *Class) after(w http.ResponseWriter, r *http.Request) {
	file, infix := r.PathValue("file"), "-"
	if r.FormValue("names") == "no" {
		infix = "-without-names-"
	}
	a := c.discussion(r.Context(), infix == "-")
	switch file {
	case "state":
		reply(w, a, nil)
	case pageFile, movesFile:
		w.Header().Set("Content-Disposition", `attachment; filename="`+c.scenario.ID+infix+file+`"`)
		_ = a.write(w, file) // an error means that the browser has closed the connection
	default:
		http.NotFound(w, r)
	}
}

// discussion returns what the page for the discussion shows: a comparison of the rooms. It leaves
// out rooms without students, unless no room had a student. If names is true, the page says which
// student made each move.
func (c *Class) discussion(ctx context.Context, names bool) *AfterState {
	ctx, cancel := context.WithTimeout(ctx, thinkTime)
	defer cancel()
	c.mu.Lock()
	rooms := c.playingRooms()
	talked := 0
	if seconds := c.elapsed(); seconds > 0 {
		talked = wholeMinutes(seconds)
	}
	a := &AfterState{Title: c.public.Title, Minutes: talked, Texts: []AfterText{}, Rooms: []AfterRoom{}, Sheets: []AfterSheet{}, Questions: append([]string{}, c.scenario.Questions...),
		About: fmt.Sprintf("%s, %s, %s", text.Count(len(rooms), "room"), text.Count(len(c.state.People)+len(c.state.Former), "student"), text.Count(talked, "minute"))}
	for _, r := range rooms {
		a.Rooms = append(a.Rooms, c.afterRoom(r, names))
	}
	c.addPeople(a, names)
	unplayed := c.state.Unplayed
	c.mu.Unlock()
	for _, seat := range c.seats {
		p := c.party(seat.ID)
		if sheet := c.sheetOf(p, nil); sheet != nil {
			limits, _ := recap.Limits(c.scenario, seat.ID, seat.Name, nil)
			rows := c.rows(nil, p.Scores)
			for i := range rows {
				if rows[i].Range != nil {
					rows[i].Values = c.pointsInRange(p, rows[i].Term)
				}
			}
			a.Sheets = append(a.Sheets, AfterSheet{seat, sheet.WalkAway, limits, rows})
		}
	}
	// Without score sheets, Sample returns an error and no texts. Then the page has no map of the
	// possible texts.
	every, _ := deals.Sample(ctx, c.scenario, mostTexts)
	for _, d := range every {
		a.Texts = append(a.Texts, AfterText{d.Scores, d.Refused})
	}
	if unplayed {
		a.Headline = unplayedWords
		return a
	}
	for i, r := range rooms {
		t := r.table("")
		if t.Plan.Outcome == terms.Adopted {
			a.Rooms[i].limits, a.Rooms[i].apart = c.limitFacts(&a.Rooms[i], t), slices.DeleteFunc(c.leftOut(t), a.Rooms[i].isHindered)
			for _, id := range a.Rooms[i].apart {
				a.Rooms[i].apartWhy = strings.TrimSpace(a.Rooms[i].apartWhy + " " + c.against(id, t.Plan.Terms, false))
			}
			continue
		}
		a.Rooms[i].apart = slices.DeleteFunc(vetoers(t), a.Rooms[i].isHindered)
		a.Rooms[i].Why, a.Rooms[i].steps = c.ways(ctx, &t.Plan)
		for _, p := range t.Now.Parties {
			if len(a.Sheets) == 0 && p.Symbol == recap.No && !a.Rooms[i].isHindered(p.ID) {
				a.Table = append(a.Table, Refusal{r.number, c.player(p.ID, slices.Contains(a.Rooms[i].computers, p.ID)), c.words.Terms(t.Plan.Cited(p.ID))})
			}
		}
	}
	a.conclude(c.powerFacts(a.Rooms))
	return a
}

// pointsInRange returns what the numbers of a term are worth to a party, if the term has too many
// numbers to list them all. Numbers with the same points share a line, such as "0 to 99 soldiers".
func (c *Class) pointsInRange(p *model.Party, term string) (lines []recap.Value) {
	s, least := *c.public, terms.Quantity(c.public.Charter.Term(term).Min)
	s.Parties = []model.Party{*p} // so Alternatives returns the numbers at which the points change
	from := least                 // where the last line begins
	own := slices.DeleteFunc(slices.Clone(p.Scores), func(x model.Score) bool { return x.Term != term })
	for _, v := range append([]terms.Value{least}, recap.Alternatives(&s, term, []terms.Setting{{Term: term, Value: least}})...) { // the smallest first
		line := recap.Value{Value: v.String(), Label: c.words.Value(term, v), Points: json.Number(policy.ScoreOf(own, []terms.Setting{{Term: term, Value: v}}).String())}
		if last := len(lines) - 1; last >= 0 && lines[last].Points == line.Points {
			lines[last].Label = c.words.Amount(term, from) + " to " + line.Label
		} else {
			lines, from = append(lines, line), v
		}
	}
	return lines
}

// afterRoom returns what has happened in a room and, if names is true, which student made each
// move. The caller holds c.mu.
func (c *Class) afterRoom(r *room, names bool) AfterRoom {
	t := r.table("")
	x := c.textIn(r, t)
	a := AfterRoom{Room: r.number, Symbol: recap.No, Points: c.points(t.Plan.Terms), Rows: x.Rows, Story: c.story(r, t),
		Why: []string{}, hindered: c.hindrances(r, t), faultless: !c.hadFaults(r)}
	if a.Result = c.resultWords(r, t, x, a.hindered); x.Signed {
		a.Symbol = recap.Yes
	}
	for i := range a.Story {
		if names {
			a.Story[i].Person = c.madeBy(r, t.Story[i].Entry).Person
		}
		if t.Story[i].Terms != nil {
			a.Story[i].Points, a.Story[i].IsVersion = c.points(t.Story[i].Terms), true
		}
		if a.Story[i].verb == terms.VerbPropose { // the sentence of an amendment has its changes
			a.Story[i].Text += c.proposedTerms(t.Story[i].Terms)
		}
	}
	a.Story = c.withIncidents(r, t, a.Story, names)
	if f, lost, had := c.machineFact(r, t, a.hindered); had {
		a.machines, a.lost = &f, lost
	}
	var silent []string
	for _, p := range x.Parties {
		_, answered := x.Answers[p.ID]
		switch last := lastProposal(t); {
		case x.byComputer(p.ID), !answered && last.Move.Capital == p.ID && c.computerMade(r, last):
			a.computers = append(a.computers, p.ID)
		case !answered && isUnanswered(t, p) && c.policyPlays(place{r.number, p.ID}):
			if a.computers = append(a.computers, p.ID); !a.isHindered(p.ID) {
				silent = append(silent, p.ID)
			}
		}
	}
	hasNotAccepted := func(id string) bool {
		return !slices.ContainsFunc(x.Parties, func(p recap.Party) bool { return p.ID == id && p.Symbol == recap.Yes })
	}
	if yes := slices.DeleteFunc(slices.Clone(a.computers), hasNotAccepted); x.Signed && len(yes) > 0 {
		a.Result += " The computer accepted on behalf of " + c.words.List(yes) + "."
	}
	if slices.ContainsFunc(x.Parties, func(p recap.Party) bool { return p.Symbol == recap.No && x.byComputer(p.ID) }) {
		a.held = c.sentences(x, recap.No)
	}
	if len(silent) > 0 {
		a.held = strings.TrimSpace(a.held + " " + c.words.List(silent) + " (played by the computer) had not voted on this version.")
	}
	a.accepted = c.studentsAccept(r, t)
	return a
}

// resultWords says how the vote on a room's last text has ended, and what has decided it. The caller
// holds c.mu.
func (c *Class) resultWords(r *room, t *recap.Table, x *Text, hindered []hindrance) string {
	result, closed, reason := x.Result, "", x.Reason
	switch closing := closingOf(t); {
	case closing != nil:
		_, closed = c.closingWords(r, closing.Entry)
	case x.Open && !c.state.Ended:
		result, reason = "The vote has not ended.", ""
	}
	if x.Signed {
		reason = c.sentences(x, recap.No)
	}
	said := []string{result, closed, reason, c.hindranceWords(t, hindered), harmlessLoss(t, hindered)}
	return strings.Join(slices.DeleteFunc(said, func(s string) bool { return s == "" }), " ")
}

// isHindered reports whether a fault has kept a capital out of the room's last vote. The record may
// then not have what the capital wanted.
func (a *AfterRoom) isHindered(capital string) bool {
	return slices.ContainsFunc(a.hindered, func(h hindrance) bool { return h.capital == capital })
}

// points returns how many points a text is worth to each capital that has a score sheet.
func (c *Class) points(settings []terms.Setting) map[string]json.Number {
	points := map[string]json.Number{}
	for _, seat := range c.seats {
		if sheet := c.sheetOf(c.party(seat.ID), settings); sheet != nil {
			points[seat.ID] = sheet.Points
		}
	}
	return points
}

// ways returns sentences that say how a room's last text would have passed. They assume, and say,
// that all capitals decide by their instructions: their score sheets and policies.
//
// The second result is how many values each sentence changes: 1, or 2 if one change is not enough.
// It is 0 if the text needed no change, or if no way was found.
func (c *Class) ways(ctx context.Context, v *terms.PlanView) (ways []string, values int) {
	if c.passes(v, v.Terms) {
		return []string{"By the capitals' instructions, this plan would have passed."}, 0
	}
	type change struct {
		recap.Row
		to terms.Value
	}
	var singles, pairs [][]change
	for _, row := range c.rows(v.Terms, nil) {
		for _, other := range recap.Alternatives(c.scenario, row.Term, v.Terms) {
			one := change{row, other}
			for _, before := range singles {
				if before[0].Term != row.Term {
					pairs = append(pairs, []change{before[0], one})
				}
			}
			singles = append(singles, []change{one})
		}
	}
	ways = []string{}
	known := map[string]bool{} // the terms that the listed ways change; other values of the same terms are not listed
	for _, changes := range append(singles, pairs...) {
		if ctx.Err() != nil || len(ways) == mostWays || len(ways) > 0 && len(changes) > values {
			break
		}
		settings, which, words := slices.Clone(v.Terms), "", make([]string, len(changes))
		for i, x := range changes {
			settings[slices.IndexFunc(settings, func(s terms.Setting) bool { return s.Term == x.Term })].Value = x.to
			which += " " + x.Term
			words[i] = text.Quoted(x.Title+": "+c.words.Value(x.Term, x.to)) + " instead of " + text.Quoted(x.Says)
		}
		if !known[which] && recap.Forbidden(c.public, settings) == "" && c.passes(v, settings) {
			known[which], values = true, len(changes)
			ways = append(ways, "By the capitals' instructions, the plan would have passed with "+strings.Join(words, " and ")+".")
		}
	}
	return ways, values
}

// passes reports whether a text would pass if all capitals decided by their score sheets and
// policies. It plays the vote.
func (c *Class) passes(v *terms.PlanView, settings []terms.Setting) bool {
	s := *c.scenario
	s.Plans, s.Expect = slices.Clone(s.Plans), nil
	s.Plan(v.ID).Draft.Terms = settings
	s.Script = []model.Step{{At: &model.Span{}, By: []string{v.Proposer}, Move: &terms.Move{Verb: terms.VerbPropose, Plan: v.ID, NoConsent: true}}}
	program, err := sim.Compile(&s)
	return err == nil && slices.ContainsFunc(program.Play(s.Seed).Plans, func(x terms.PlanView) bool { return x.ID == v.ID && x.Outcome == terms.Adopted })
}
