package editor

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/mediation/briefing"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/tabled"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// board is all that the page shows about one plan, and the tabs of the others.
type board struct {
	Problems []Problem `json:"problems"`        // if there is a mistake, all other fields are empty
	Folds    []Fold    `json:"folds,omitzero"`  // only if the question asks for places in the file
	Cause    *Place    `json:"cause,omitempty"` // likewise
	Title    string    `json:"title"`
	Basis    []string  `json:"basis,omitempty"` // what the limits rest on: the first sentence, and the rest
	Sources  []string  `json:"sources,omitempty"`
	Caveat   string    `json:"caveat,omitempty"` // says that its author has assumed or invented some of it

	Answer   briefing.Answer `json:"answer"` // the top of the page; without a headline, the verdict on the draft stands there
	Tabs     []tab           `json:"tabs"`
	Plan     string          `json:"plan"` // "" if the file has none
	Proposed bool            `json:"proposed"`
	Rivals   []string        `json:"rivals,omitempty"` // the plans of the same articles, with this one

	Frames   []frame  `json:"frames"`           // the plan after each move that concerns it; the last is the end
	Versions [][]line `json:"versions"`         // the matrix for each text that the plan had
	Groups   []group  `json:"groups,omitempty"` // none for a short text
	Order    string   `json:"order,omitempty"`  // the label for "all in order", such as "1 to 28"

	Positions bool `json:"positions,omitempty"` // the file is only a table of positions: it has no days to play, and no machines to see

	OpensOnRun bool `json:"opensOnRun,omitempty"` // the page of its run says more than the board
	OnlyRun    bool `json:"onlyRun,omitempty"`    // the page offers neither the board nor the form

	Scripted []string `json:"scripted,omitempty"` // the capitals whose cells have no menu: see scriptedVoters

	Bargaining bargaining `json:"bargaining,omitzero"`

	Press    string   `json:"press,omitempty"` // what a press on a value does; "" if none is offered
	Working  *working `json:"working,omitempty"`
	Exercise bool     `json:"exercise,omitempty"` // neither drafts nor positions can be added
	Fixed    []string `json:"fixed,omitempty"`    // the terms whose values cannot be pressed

	explained *recap.Conference // in which a value of the file can have led to the outcome; nil if none has
}

// working describes a text that nobody has tabled.
type working struct {
	Note    string   `json:"note"`
	Changed []string `json:"changed,omitempty"` // the terms in which it differs from the plan that it is based on
}

// tab is a plan and its state.
type tab struct {
	Plan     string       `json:"plan"`
	Title    string       `json:"title"`
	Badge    string       `json:"badge"`
	Symbol   recap.Symbol `json:"sign"`
	Proposed bool         `json:"proposed"`
	Working  bool         `json:"working,omitempty"`
	Note     string       `json:"note,omitempty"`    // who refuses it, or that it is in force
	Verdict  string       `json:"verdict,omitempty"` // only in a comparison
}

// frame is a plan at one moment.
type frame struct {
	Time     string        `json:"time"`
	At       int64         `json:"at"`
	Story    string        `json:"story,omitempty"`
	Symbol   recap.Symbol  `json:"sign"`
	Headline string        `json:"headline"`
	Reason   string        `json:"reason"`
	Press    bool          `json:"press,omitempty"` // the page says after the reason what a press does
	Heads    []recap.Party `json:"heads"`           // the parties that have a column
	Rest     string        `json:"rest,omitempty"`  // the answers of the others
	Version  int           `json:"version"`         // index in Versions
	State    []string      `json:"state,omitempty"` // of the agreement
	Steps    [][]string    `json:"steps,omitempty"` // a table; the first row is its head

	Simulated bool `json:"simulated,omitempty"` // the agreement rests on answers that nobody has given
}

// showBoard answers the question "board". If the script has faults, its outcomes and days are those of the run on nodes.
func (e *Engine) showBoard(ctx context.Context, q *question) (*board, error) {
	if q.s == nil {
		return &board{Problems: problemsOf(q.mistakes, false)}, nil
	}
	end, err := q.end(ctx)
	if err != nil {
		return nil, err
	}
	seen := q
	if q.paper = q.paper && q.s.Plan(q.Plan) != nil && isTabled(end, q.Plan) && isBargained(end, q.Plan); q.paper {
		seen = q.unbargained()
	}
	b, err := e.boardOf(ctx, seen)
	if err != nil {
		return nil, err
	}
	b.Caveat = tabled.Caveat(q.s)
	b.OpensOnRun = opensOnRun(q.s) && !b.Positions
	b.OnlyRun = q.lesson == nil && !q.reading.hasPrograms && isPurelyScripted(q.s)
	b.Scripted = scriptedVoters(q.s)
	if b.Problems = q.warnings(); q.Places {
		o := &Outcome{Problems: b.Problems, Folds: []Fold{}}
		o.addNotes(q.s, q.file())
		b.Problems, b.Folds = o.Problems, o.Folds
		if b.explained != nil {
			b.Cause = cause(b.explained, strings.TrimPrefix(b.Plan, paperTab), q.file())
		}
	}
	return b, ctx.Err()
}

// boardOf plays a file, and describes the plan that a question is about.
func (e *Engine) boardOf(ctx context.Context, q *question) (*board, error) {
	direct, err := q.end(ctx)
	if err != nil {
		return nil, err
	}
	played := q.reading.played.Load()
	shown := direct
	if q.s.HasFaults() && e.player != nil {
		f, err := e.faulted(ctx, q)
		if err != nil {
			return nil, err
		}
		if !f.isPolitical() {
			return f.board(ctx, q, q.Plan)
		}
		played, shown = f.report, after(q.s, f.report)
	}
	talks, err := briefing.Of(ctx, shown.Book) // first, since the book learns from it which outcomes are facts
	if err != nil {
		return nil, err
	}
	b, d := newBoard(q.s, shown, q.Plan)
	if d != nil && !q.keepsBack() && !q.s.ChangesMembers() { // the search for a deal has fixed voters
		b.Answer = talks.Answer(b.Plan)
	}
	if !talks.IsUnwritten(b.Plan) {
		b.explained = shown
	}
	b.Bargaining = bargainingOf(q.s, played, b.Plan)
	if q.lesson == nil && hasOnlyPositions(q.s, shown) {
		b.showPositions(q.s, talks)
	}
	b.hideVerdictOnStartingText(talks)
	return b, q.finish(ctx, b, shown)
}

// finish adds to a board what the user can do with its plan.
func (q *question) finish(ctx context.Context, b *board, end *recap.Conference) error {
	switch p := q.s.Plan(b.Plan); {
	case p == nil:
	case q.lesson != nil:
		q.fitToExercise(ctx, end, b)
	case needsCopy(end, b.Plan):
		b.Press = "Click a value to try it in a private draft."
	default:
		b.Press = "Click a value to change this draft."
		if !p.Working {
			break
		}
		b.Working = &working{Note: "This private draft has not been proposed."}
		if base := q.s.Plan(baseOf(q.file(), p.ID)); base != nil {
			b.Working.Note = "A private draft based on " + end.Wording.Plan(base.ID) + "."
			b.Working.Changed = differing(saidText(end, base.ID), textOf(end, p.ID))
		}
	}
	return q.paperTabs(ctx, b)
}

// newBoard describes a plan of a conference that has ended, without the answer at the top. The
// drafts are nil if the file has no plan.
func newBoard(s *model.Scenario, end *recap.Conference, plan string) (*board, *drafts) {
	end.OnBoard = true
	b := &board{Title: titleOfScenario(s), Tabs: []tab{}, Versions: [][]line{{}}, Plan: opening(end, plan)}
	if first, rest := briefing.Basis(s); first != "" {
		b.Basis = []string{first, rest}
	}
	for _, source := range s.Sources {
		b.Sources = append(b.Sources, text.OneLine(source))
	}
	for _, id := range plans(end) {
		b.Tabs = append(b.Tabs, tabOf(end, id))
	}
	if b.Plan == "" {
		b.Frames, _ = frames(end, s, nil)
		return b, nil
	}
	d := newDrafts(s, end, b.Plan)
	b.Proposed, b.Rivals = end.State.Version(b.Plan) > 0, d.rivals
	var texts [][]terms.Setting
	b.Frames, texts = frames(end, s, d)
	var columns []string
	for _, f := range b.Frames {
		for _, p := range f.Heads {
			columns = append(columns, p.ID)
		}
	}
	slices.Sort(columns)
	columns = slices.Compact(columns)
	b.Versions = make([][]line, len(texts))
	for i, settings := range texts {
		b.Versions[i] = d.lines(settings, columns)
	}
	b.Groups, b.Order = groupsOf(d.Table, len(d.rivals))
	return b, d
}

// plans returns the plans in the order in which they were proposed, and then the others.
func plans(c *recap.Conference) (ids []string) {
	for _, v := range c.State.Plans() {
		ids = append(ids, v.ID)
	}
	for i := range c.Scenario.Plans {
		if id := c.Scenario.Plans[i].ID; !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	return ids
}

// opening returns the wanted plan if the file has it, else the latest in force, else the first.
func opening(c *recap.Conference, wanted string) (plan string) {
	if c.Scenario.Plan(wanted) != nil {
		return wanted
	}
	var since terms.Instant
	for _, v := range c.State.Plans() {
		if a := v.Agreement; a != nil && a.Status == terms.InForce && (plan == "" || a.Since > since) {
			plan, since = v.ID, a.Since
		}
	}
	return cmp.Or(plan, cmp.Or(plans(c)...))
}

// textOf returns the present text of a plan, also of one that nobody has proposed.
func textOf(c *recap.Conference, plan string) []terms.Setting {
	if v, proposed := c.State.Plan(plan); proposed {
		return v.Terms
	}
	return c.Scenario.Plan(plan).Draft.Terms
}

func tabOf(c *recap.Conference, plan string) tab {
	t := tab{Plan: plan, Title: c.Wording.NamingRounds().Title(plan), Badge: "NOT PROPOSED", Symbol: recap.None, Working: c.Scenario.Plan(plan).Working}
	if t.Proposed = c.State.Version(plan) > 0; t.Proposed {
		m := c.Standing(plan, true)
		t.Title, t.Badge, t.Symbol, t.Note = m.Title, m.Badge, m.BadgeSymbol, note(c, plan)
	} else if why := account.AbsenceIn(c.Timeline, plan); why != account.NeverProposed {
		t.Badge = strings.ToUpper(why.String())
	}
	return t
}

// frames replays the record, and describes a plan after each move that concerns it. It also returns
// the texts that the frames have. Without a plan, d is nil.
func frames(c *recap.Conference, s *model.Scenario, d *drafts) (all []frame, texts [][]terms.Setting) {
	now, plan, version := recap.NewConference(s), "", 0
	now.Learn(c.Timeline)
	now.Book.Unsaid = c.Book.Unsaid
	if c.Run != nil {
		know(now, c.Run)
	}
	if now.OnBoard = true; d != nil {
		plan, texts = d.plan, [][]terms.Setting{s.Plan(d.plan).Draft.Terms}
	}
	add := func(story string, symbol recap.Symbol, ended bool) {
		if v := now.State.Version(plan); v != version {
			if version = v; v > 1 {
				texts = append(texts, textOf(now, plan))
			}
		}
		f := frameOf(now, d, ended)
		f.Story, f.Symbol, f.Version = story, symbol, max(len(texts)-1, 0)
		all = append(all, f)
	}
	// Without a limit, the answer could be much larger than the file.
	room := func() bool {
		return len(all)*len(s.Charter.Capitals) < 5_000 && len(texts)*len(s.Charter.Terms) < 2_000
	}
	delayed := delayedMoves(c)
	madeAt := func(e *terms.Entry) terms.Instant { return delayed[moveKey{e.Move.Capital, e.Move.Number}] }
	madeAlike := func(a, b *terms.Entry) bool {
		return now.Book.IsComputed(&a.Move) == now.Book.IsComputed(&b.Move) && madeAt(a) == madeAt(b)
	}
	var who []string // the capitals that gave the last answer
	var last *terms.Entry
	for i := range c.Record {
		e := &c.Record[i]
		events, isNews := now.Take(e)
		events = slices.DeleteFunc(slices.Clone(events), func(x terms.Event) bool { return x.Plan != "" && x.Plan != plan })
		switch about := planOf(now, &e.Move); {
		case !isNews || !room():
			continue
		case e.Move.Verb != terms.VerbClock && (about == plan || about == ""):
			if last != nil && sameAnswer(last, e) && madeAlike(last, e) {
				all, who = all[:len(all)-1], feasible.Alphabetical(&s.Charter, append(who, e.Move.Capital))
			} else {
				who = []string{e.Move.Capital}
			}
			story, symbol := now.Story(who, e, events)
			switch working := now.Book.IsWorking(plan); {
			case working && e.Move.Verb == terms.VerbPropose && !e.Result.Refused:
				story = "A simulated vote on the private draft begins."
			case !working && now.Book.IsComputed(&e.Move):
				story += " (automatic)"
			case working && about == plan:
				story += " (simulated)"
			}
			if at := madeAt(e); at != 0 {
				story += " (made on " + c.Date(at) + ", and delayed by a fault)"
			}
			add(story, symbol, false)
			last = e
		case len(events) > 0:
			now.Time, last = events[len(events)-1].Time, nil
			add(now.Deadline(events), recap.None, false)
		}
	}
	if v, proposed := now.State.Plan(plan); len(all) == 0 || !room() || proposed && v.Outcome == terms.Open {
		now.Time = max(now.Time, s.End())
		add(map[bool]string{true: "The scenario ends."}[proposed], recap.None, true)
	}
	return all, texts
}

// planOf returns the plan that a move is about, or "" if it concerns all.
func planOf(c *recap.Conference, m *terms.Move) string {
	if g := c.Wording.Grounds(m); g != nil {
		return g.Plan
	} else if m.Step != "" {
		return c.Scenario.PlanOfStep(m.Step)
	}
	return m.Plan
}

// frameOf describes the present state of a plan.
func frameOf(c *recap.Conference, d *drafts, ended bool) frame {
	if d == nil {
		m := c.Standing("", ended)
		return frame{Time: m.Time, At: m.At, Headline: m.Headline, Reason: m.Reason, Heads: []recap.Party{}}
	}
	m := c.Standing(d.plan, ended)
	f := frame{Time: m.Time, At: m.At, Headline: m.Headline, Reason: m.Reason}
	v, proposed := c.State.Plan(d.plan)
	if !proposed {
		f.Headline, f.Reason = "This plan has not been proposed.", d.rule+"."
	} else if v.Agreement != nil {
		ending := c.Wording.Ending(&v)
		for _, line := range ending.Lines {
			if line.Kind != wording.AboutText {
				f.State = append(f.State, line.Text)
			}
		}
		f.Steps, f.Simulated = ending.Steps, c.Book.IsSimulated(&v)
	}
	// The matrix shows red lines, so only the other reasons need words, if they are few.
	if reasons := recap.Decisive(m.Parties); proposed && v.Agreement == nil && len(reasons) > 0 && (len(reasons) > 2 || slices.ContainsFunc(reasons, func(p recap.Party) bool {
		return p.Articles > 2 || p.Articles > 0 && p.SaysNo
	})) {
		f.Reason, f.Press = d.rule+".", true
	}
	if proposed && (ended || v.Outcome != terms.Open) {
		f.Reason = text.Fold(f.Reason + " " + scripted(c, &v, false))
	}
	f.Heads, f.Rest = columnsOf(m.Parties)
	return f
}

// columnsOf chooses the parties that get a column, and counts the others. Those who refuse are
// named, even if they are too many for columns.
func columnsOf(parties []recap.Party) (heads []recap.Party, rest string) {
	const most = 5
	heads = slices.Clone(parties)
	if len(heads) > most {
		if heads = slices.DeleteFunc(heads, func(p recap.Party) bool { return !p.Refuses && p.Symbol != recap.No }); len(heads) > most+1 {
			heads = []recap.Party{}
		}
	}
	rest = tally(slices.DeleteFunc(slices.Clone(parties), func(p recap.Party) bool { return slices.Contains(heads, p) }))
	for i, p := range heads {
		if heads[i].Why = p.Reason; p.Simulated && p.Refuses && p.Articles > 0 { // the cells below name them
			heads[i].Detail = text.Count(p.Articles, "term")
		}
	}
	return heads, rest
}

// tally names those who refuse, and counts the others: "Objects: Oslo, Rome · accepts: 22".
func tally(parties []recap.Party) string {
	var words, parts []string
	names, refuse := map[string][]string{}, map[string]bool{}
	for _, p := range parties {
		if names[p.Word] == nil {
			words = append(words, p.Word)
		}
		names[p.Word], refuse[p.Word] = append(names[p.Word], p.Name), p.Refuses || p.Symbol == recap.No
	}
	for _, word := range words {
		if refuse[word] {
			parts = append(parts, word+": "+strings.Join(names[word], ", "))
		} else {
			parts = append(parts, fmt.Sprintf("%s: %d", word, len(names[word])))
		}
	}
	return text.UpperFirst(strings.Join(parts, " · "))
}
