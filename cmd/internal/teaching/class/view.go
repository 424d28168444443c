package class

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// clock returns the clock of the class. The caller holds c.mu.
func (c *Class) clock() Clock {
	return Clock{c.state.Phase, c.state.Total - c.elapsed(), c.state.Total}
}

// madeBy says who made a move, and when. The caller holds c.mu.
func (c *Class) madeBy(r *room, e *terms.Entry) moveOrigin {
	origin := c.state.seatAt(place{r.number, e.Move.Capital}).Moves[e.Move.Number]
	if !origin.Failed {
		return origin
	}
	for _, x := range c.state.incidentsIn(r.number) { // several students can have tried under this number
		wasSent := x.Kind == notRecorded && !x.Down && !x.Unsent
		if wasSent && x.isAttemptAt(e) {
			return moveOrigin{Person: x.Person, At: x.At, Automatic: x.Automatic}
		}
	}
	return origin
}

// byComputer reports whether the computer has given an answer. The event can be nil if there is no
// answer. The caller holds c.mu.
func (c *Class) byComputer(r *room, answer *recap.Event) bool {
	return answer != nil && c.madeBy(r, answer.Entry).Person == ""
}

// computerMade reports whether the computer has made a move. The first text comes from the scenario.
// The caller holds c.mu.
func (c *Class) computerMade(r *room, e *terms.Entry) bool {
	_, made := c.state.seatAt(place{r.number, e.Move.Capital}).Moves[e.Move.Number]
	return made && c.madeBy(r, e).Person == ""
}

// player returns the name of a capital, and says so if the computer has acted for it.
func (c *Class) player(capital string, computer bool) string {
	if computer {
		return c.words.Name(capital) + " (the computer)"
	}
	return c.words.Name(capital)
}

// players is player for several capitals.
func (c *Class) players(ids []string, computer func(id string) bool) string {
	if len(ids) > 1 && !slices.ContainsFunc(ids, func(id string) bool { return !computer(id) }) {
		return c.words.List(ids) + " (" + agree(ids[1:], "both", "all") + " the computer)"
	}
	if !slices.ContainsFunc(ids, computer) {
		return c.words.List(ids)
	}
	var names []string
	for _, id := range ids {
		names = append(names, c.player(id, computer(id)))
	}
	return text.Join(names, "and")
}

// lastProposal returns the move that made the present version of the text: a proposal or an
// amendment.
func lastProposal(t *recap.Table) *terms.Entry {
	for _, x := range slices.Backward(t.Story) {
		if x.Terms != nil {
			return x.Entry
		}
	}
	return nil
}

// answerOf returns the last event in which a capital has answered the text, or nil if it has not
// answered. A veto that names terms still counts after amendments that change none of these terms.
func answerOf(t *recap.Table, capital string) *recap.Event {
	vetoes := slices.ContainsFunc(t.Plan.Vetoes, func(v terms.VetoView) bool { return v.Capital == capital })
	for i := len(t.Story) - 1; i >= 0 && (vetoes || t.Story[i].Terms == nil); i-- {
		if m := &t.Story[i].Entry.Move; m.Capital == capital && m.Plan == t.Plan.ID && m.Verb != terms.VerbCall {
			return &t.Story[i]
		}
	}
	return nil
}

// story returns the moves in a room as sentences. The caller holds c.mu.
func (c *Class) story(r *room, t *recap.Table) []Message {
	all, holders, vetoing := []Message{}, vetoHolders(t), vetoers(t)
	for _, x := range t.Story {
		m := &x.Entry.Move
		said := Message{Minute: c.madeBy(r, x.Entry).At / 60, Text: x.Story, Symbol: x.Symbol, Seat: m.Capital, verb: m.Verb}
		if m.Verb == terms.VerbClock || m.Verb == terms.VerbCall {
			said.Seat = "" // the lecturer or the clock closes a vote
			if hasEvent(x.Entry, terms.EventDecided, terms.EventStagePassed) {
				said.Text, _ = c.closingWords(r, x.Entry)
			}
		} else if a, is := c.answerIn(m); is {
			isVeto := m.Verb == terms.VerbVeto && slices.Contains(holders, m.Capital)
			if last := answerOf(t, m.Capital); last != nil && last.Entry == x.Entry { // the answer still counts
				isVeto = slices.Contains(vetoing, m.Capital) && !isNotYet(m)
			}
			if isVeto {
				a.Kind = "veto"
			}
			said.Computer = c.byComputer(r, &x)
			does := a.words(false)
			if a.Kind == "if" {
				said.verb = conditionalConsent
			} else if c.madeBy(r, x.Entry).Automatic {
				said.verb, does = automaticConsent, acceptsAutomatically
			}
			said.Text = c.player(m.Capital, said.Computer) + " " + does + "."
		} else if said.Computer = c.computerMade(r, x.Entry); said.Computer {
			said.Text += " The computer made this move."
		}
		all = append(all, said)
	}
	return all
}

// proposedTerms returns a sentence to append to that of a proposal, or "" if the move sets no terms.
func (c *Class) proposedTerms(settings []terms.Setting) string {
	var quoted []string
	for _, line := range c.words.Articles(settings) {
		quoted = append(quoted, text.Quoted(line))
	}
	if len(quoted) == 0 {
		return ""
	}
	return " The proposal says " + text.Join(quoted, "and") + "."
}

// timeOfLastMove writes how long the rooms had talked at the last move of a room: "21 minutes". The
// caller holds c.mu.
func (c *Class) timeOfLastMove(r *room, t *recap.Table) string {
	return text.Count(wholeMinutes(c.madeBy(r, t.Story[len(t.Story)-1].Entry).At), "minute")
}

// wholeMinutes returns a length of time in minutes, at least 1. It rounds down, as the minute of a
// move does.
func wholeMinutes(seconds int) int { return max(1, seconds/60) }

// rows returns the terms of a text. If there is a score sheet, each value has its points.
func (c *Class) rows(settings []terms.Setting, sheet []model.Score) []recap.Row {
	rows := recap.Rows(c.public, settings)
	for i := range rows {
		row := &rows[i]
		for _, s := range settings {
			if s.Term == row.Term {
				row.Says = c.words.Value(s.Term, s.Value)
			}
		}
		if len(sheet) == 0 {
			continue
		}
		own := slices.DeleteFunc(slices.Clone(sheet), func(s model.Score) bool { return s.Term != row.Term })
		for j := range row.Values {
			x := &row.Values[j]
			if one, err := c.withValues(nil, map[string]string{row.Term: x.Value}); err == nil {
				x.Points = json.Number(policy.ScoreOf(own, one).String())
			}
		}
	}
	return rows
}

// withValues returns a text in which some terms have other values. The map has the new values, by
// term.
func (c *Class) withValues(settings []terms.Setting, values map[string]string) ([]terms.Setting, error) {
	words := scenarios.NewWords(&c.scenario.Charter, c.scenario.Plans)
	all := slices.DeleteFunc(slices.Clone(settings), func(s terms.Setting) bool { return values[s.Term] != "" })
	for term, value := range values {
		v, err := words.Value("", term, value)
		if err != nil {
			return nil, refusef(400, "Invalid value: %v.", err)
		}
		all = append(all, terms.Setting{Term: term, Value: v})
	}
	slices.SortFunc(all, func(a, b terms.Setting) int { return strings.Compare(a.Term, b.Term) })
	return all, nil
}

// withSent is withValues for the values of a request. Unlike stored ones, they can be corrected, so a
// bare "m" is refused for the length of an agreement.
func (c *Class) withSent(settings []terms.Setting, values map[string]string) ([]terms.Setting, error) {
	for term, value := range values {
		for i := range c.scenario.Plans {
			if err := scenarios.CheckLasting(&c.scenario.Plans[i].Draft, term, value); err != nil {
				return nil, refusef(400, "Invalid value: %v.", err)
			}
		}
	}
	return c.withValues(settings, values)
}

// sheetOf returns the points of a text for a party, or nil if the party has no score sheet.
func (c *Class) sheetOf(p *model.Party, settings []terms.Setting) *Sheet {
	if len(p.Scores) == 0 {
		return nil
	}
	s := &Sheet{Points: json.Number(policy.Assess(c.scenario, p.Capital, settings).Points.String()), Best: json.Number(policy.BestScore(p.Scores).String())}
	if p.WalkAway != nil {
		s.WalkAway = json.Number(p.WalkAway.String())
	}
	return s
}

// unproposed returns the values of a draft that differ from the proposed text.
func (c *Class) unproposed(d Draft, proposed []terms.Setting) map[string]string {
	drafted, _ := c.withValues(nil, d.Values) // Class.draft stores no impossible value
	values := map[string]string{}
	for _, s := range missingIn(proposed, drafted) {
		values[s.Term] = scenarios.WriteValue(s.Value) // a phone sends it back, and a stored "6m" would be refused
	}
	return values
}

// assessDraft returns a draft with its points, or without points if the party has no score sheet.
// If the draft is not allowed, the result also has the reason. If the draft changes nothing, or if a
// value in it is impossible, the result is nil.
func (c *Class) assessDraft(d Draft, proposed []terms.Setting, p *model.Party) *Draft {
	d.Values = c.unproposed(d, proposed)
	settings, err := c.withValues(proposed, d.Values)
	if err != nil || len(d.Values) == 0 {
		return nil
	}
	d.Forbidden = recap.Forbidden(c.public, settings)
	if s := c.sheetOf(p, settings); s != nil {
		d.Points = s.Points
	}
	return &d
}

// seatState returns everything that the page on a phone shows, or nil if nobody has this key.
func (c *Class) seatState(key string) any {
	c.mu.Lock()
	defer c.mu.Unlock()
	who := c.state.withKey(key)
	if who == nil {
		return nil
	}
	s := &SeatState{Title: c.public.Title, Room: who.Room, Rooms: c.state.Rooms, Clock: c.clock(), Person: who.Name, Ended: c.state.Ended}
	if who.Claim != nil && who.Claim.Key != key && !s.Ended {
		s.Claim = &Claim{who.Name, who.Claim.Number, who.Claim.Admitted}
	}
	if who.Seat == "" {
		return s
	}
	r, here, p := c.rooms[who.Room-1], c.state.seatAt(who.place), c.party(who.Seat)
	t := r.table(who.Seat)
	if c.state.Phase == Over { // the result must be the true one, also where a node has missed it
		t = r.table("")
	}
	s.Seat = &Name{who.Seat, c.words.Name(who.Seat)}
	s.Others = slices.DeleteFunc(c.state.peopleAt(who.place), func(x string) bool { return x == who.Name })
	s.Pen, s.PenAsked, s.Hand = here.Pen, here.Asked, here.Hand != ""
	s.Brief = map[string]string{"common": paragraphs(c.scenario.Brief), "own": paragraphs(p.Brief)}
	s.Limits, _ = recap.Limits(c.scenario, who.Seat, "You", nil)
	s.Computer = c.byComputer(r, answerOf(t, who.Seat))
	s.Text, s.Sheet, s.Story = c.textIn(r, t), c.sheetOf(p, t.Plan.Terms), c.story(r, t)
	if !s.Text.Signed && c.state.Phase != Over {
		s.Draft = c.assessDraft(here.Draft, t.Plan.Terms, p)
	}
	s.Text.Rows = c.rows(t.Plan.Terms, p.Scores)
	if position, answered := t.State.PositionOf(t.Plan.ID, who.Seat); answered {
		s.Text.Answer = answers[position]
	}
	s.Text.NoVote = c.whyNotAsked(t, who.Seat)
	s.Capitals, s.NotesOn, s.Notes = c.seats, c.state.NotesOn, c.notes(who.Room, who.Seat)
	s.News = slices.DeleteFunc(slices.Clone(c.state.News), func(n News) bool { return !n.Sent || !isFor(n.To, who.place) })
	slices.SortStableFunc(s.News, func(a, b News) int { return a.Number - b.Number })
	if c.state.Phase != Over {
		s.Machine = c.outageNotice(r, who.Seat)
	}
	if !s.Text.Open || c.state.Ended {
		showCancelledPromise(s, t, here.Unrecorded)
	} else if x := c.promiseOf(r, t, who.Seat); x != nil {
		c.showPromise(s, x, t.Plan.Terms)
	}
	return s
}

// whyNotAsked says why a seat cannot answer the open text, or returns "" if it can.
func (c *Class) whyNotAsked(t *recap.Table, capital string) string {
	switch {
	case t.Plan.Outcome != terms.Open || t.State.IsAsked(t.Plan.ID, capital):
		return ""
	case c.hasVote(capital):
		return c.words.Name(capital) + " does not vote in this stage."
	}
	return c.words.Name(capital) + " does not vote. Help the others reach a deal."
}

// notes returns the notes in a room that a seat has sent or received. If seat is "", it returns all
// notes in the room. The caller holds c.mu.
func (c *Class) notes(room int, seat string) []Message {
	return slices.DeleteFunc(slices.Clone(c.state.Notes), func(n Message) bool {
		return n.Room != room || seat != "" && n.From != seat && n.To != seat && n.To != "all"
	})
}

// isFor reports whether a seat gets some news. The news can be for "all", a room ("2"), a seat in a
// room ("2/south"), or some capitals in all rooms ("north,south").
func isFor(to string, p place) bool {
	return to == "all" || to == fmt.Sprint(p.Room) || to == fmt.Sprintf("%d/%s", p.Room, p.Seat) || slices.Contains(strings.Split(to, ","), p.Seat)
}

// paragraphs writes each paragraph of a text in one line, with an empty line between paragraphs.
func paragraphs(s string) string { return strings.Join(wording.Paragraphs(s), "\n\n") }
