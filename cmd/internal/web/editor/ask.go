package editor

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/deals"
	"github.com/parley-sim/parley/sim/analysis/power"
	"github.com/parley-sim/parley/sim/analysis/why"
	"github.com/parley-sim/parley/sim/report/chart"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// Ways lists changes of the file that would have led to another outcome.
type Ways struct {
	Title string `json:"title"` // the beginning of all sentences: "It would have been adopted if …"
	Ways  []Way  `json:"ways"`  // the changes, in the same order as why.Answer.Flips
}

// Way is one way to another outcome: a change of the file, or several changes together.
type Way struct {
	Sentence string `json:"sentence"` // the end of a sentence: "… South had consented."
	Text     string `json:"text"`     // the file with the change; "" if the open exercise or [Engine.checkRuns] would refuse it
}

const (
	realRuns   = 20     // the most runs on real Raft for one search
	mostDeals  = 30     // the most deals that an answer lists
	quickDeals = 20_000 // Outcome.Texts is filled in only if the values to choose from give at most this many texts
)

// why finds changes that would have led to another outcome.
func (e *Engine) why(ctx context.Context, q *question, progress func(any)) (*Ways, error) {
	if q.s.Plan(q.Plan) == nil {
		return nil, errors.New("no plan is proposed, so there is no outcome to change. Add a plan and propose it first")
	}
	player := func(ctx context.Context, s *model.Scenario, _ bool) (*sim.Report, error) {
		run, err := e.player(ctx, s, []byte(q.Text))
		if err != nil {
			return nil, err
		}
		return run.Report, nil
	}
	checked := *q.s // by checkRuns
	checked.KeepsRefusedVetoes = true
	base, err := why.PlayUnchanged(ctx, &checked, q.s.Seed, player)
	if err != nil {
		return nil, err
	}
	o := why.Options{Plan: q.Plan, Seed: q.s.Seed, RaftRuns: realRuns, Places: q.reading.places()}
	o.Progress = func(done, _ int) {
		if done%10 == 0 {
			time.Sleep(time.Nanosecond) // in a browser, this lets the question "stop" come in
		}
	}
	a, err := why.Explain(ctx, q.s, base, player, o)
	if err != nil {
		return nil, err
	}
	w := &Ways{Title: a.Goal.Text + " …", Ways: []Way{}}
	for _, flip := range a.Flips {
		var changes []string
		for _, change := range flip.Changes {
			changes = append(changes, change.Text)
		}
		way := Way{Sentence: "… " + wording.Clean(strings.Join(changes, " and ")) + "."}
		if q.allows(flip.File) && e.wouldRun(ctx, q, flip.File) {
			way.Text = flip.File
		}
		w.Ways = append(w.Ways, way)
	}
	progress(w)
	return w, nil
}

// wouldRun reports whether the page would play another text. A change can make a refused veto, or a missing format, matter.
func (e *Engine) wouldRun(ctx context.Context, q *question, text string) bool {
	changed := &question{Text: text}
	changed.read(&readings{origin: q.readings.origin}) // so that the page's own readings stay cached
	if q.lesson == nil {
		e.checkRuns(ctx, changed)
	}
	return changed.s != nil
}

// Analysis says who can block a plan, and which texts all capitals would accept. For the texts, a
// capital counts only if the file says what it accepts. If no capital has a score sheet, Texts and
// Count are about red lines and needs: see addZone.
type Analysis struct {
	Block []string `json:"block"` // who can block the plan, in sentences
	Texts []Deal   `json:"texts"` // texts that all would accept, if possible only the best; if there are none, the best of the texts that somebody refuses
	Count string   `json:"count"` // how many texts would be accepted by all, and how to read Texts; or why this is unknown
}

// Deal is a possible text, with what it is worth to each capital that has a score sheet.
type Deal struct {
	Text    string `json:"text"`              // each term with its value, such as "Duration: 30 days; Monitor: UN"
	Points  string `json:"points"`            // what the text is worth to each capital, such as "North 50 · South 88"
	Refused string `json:"refused,omitempty"` // the names of the capitals that refuse the text; "" if all accept it
}

// analyze finds out who can block a plan, and which texts all capitals would accept.
func analyze(ctx context.Context, q *question) (*Analysis, error) {
	s, a := q.s, &Analysis{Block: []string{}, Texts: []Deal{}}
	if err := s.RequireFixedMembers("the analysis"); err != nil {
		return nil, err
	}
	rules, err := power.Scenario(ctx, s, power.Choice{Plan: q.Plan}, power.Options{})
	if err != nil {
		return nil, err
	}
	answers, _ := rules.Sections()
	for _, section := range answers {
		for _, block := range section.Blocks {
			if p, ok := block.(chart.Para); ok && p.Text != "" && p.Look != chart.Faint {
				a.Block = append(a.Block, wording.Clean(p.Text))
			}
		}
	}
	if q.keepsBack() {
		a.Count = errKeptBack.Error()
		return a, nil
	}
	r, err := deals.Analyze(ctx, s, deals.Options{Plan: q.Plan})
	if errors.Is(err, deals.ErrNoSheets) {
		if zone, _ := deals.FindZone(s, deals.Options{Plan: q.Plan}); zone != nil {
			a.addZone(zone)
			return a, nil
		}
	}
	if err != nil {
		a.Count = wording.Clean(err.Error())
		return a, nil
	}
	w := wording.WordsIn(s)
	judges := capitalsThat(&s.Charter, func(id string) bool { return r.AcceptedBy[id] != nil }) // the capitals for which the file says what they accept
	a.Count = fmt.Sprintf("Accepted by %s: %s of %s deals.", w.List(judges), text.Number(&r.Unanimous.Int), text.Number(&r.Space.Int))
	texts := r.Pareto // the deals that cannot be better for one capital without being worse for another
	switch {
	case r.Unanimous.Sign() == 0:
		a.Count += " Below each deal, ✕ marks the capitals that refuse it."
	case r.Counts.Pareto.Unanimous.Sign() > 0:
		a.Count += " Only Pareto-optimal deals are shown."
	default: // somebody refuses each deal in r.Pareto
		texts = r.Accepted
	}
	for _, x := range texts {
		if len(a.Texts) == mostDeals || len(x.Refused) > 0 && r.Unanimous.Sign() > 0 {
			continue // the list is full, or a capital refuses this deal and there are deals that nobody refuses
		}
		var values, points []string
		for _, t := range x.Terms {
			values = append(values, recap.TitleOf(&s.Charter, t.Term)+": "+w.Value(t.Term, t.Value))
		}
		for _, p := range r.Parties {
			points = append(points, w.Name(p.Capital)+" "+string(x.Scores[p.Capital]))
		}
		a.Texts = append(a.Texts, Deal{strings.Join(values, "; "), strings.Join(points, " · "), w.List(x.Refused)})
	}
	return a, nil
}

// addZone adds the values that the red lines and needs allow or, if they allow no text, the reason.
func (a *Analysis) addZone(z *deals.Zone) {
	for _, block := range deals.Answer(z, nil)[0].Blocks {
		p := block.(chart.Para)
		if line := wording.Clean(p.Text); p.Mark == "" && len(a.Texts) == 0 {
			a.Count = strings.TrimSpace(a.Count + " " + line)
		} else {
			a.Texts = append(a.Texts, Deal{Text: line})
		}
	}
}

// counts answers the question "counts".
func counts(ctx context.Context, q *question) (map[string]string, error) {
	end, err := q.end(ctx)
	if err != nil {
		return nil, err
	}
	var o Outcome
	if o.addCounts(ctx, q.s, end, q.Plan); q.keepsBack() {
		o.Texts = ""
	}
	return map[string]string{"block": o.Block, "texts": o.Texts}, nil
}

// addCounts adds to the outcome who can block a plan, and how many texts would be accepted by all.
func (o *Outcome) addCounts(ctx context.Context, s *model.Scenario, end *recap.Conference, plan string) {
	v, proposed := end.State.Plan(plan)
	if !proposed {
		return
	}
	c, procedure, canBlock := &s.Charter, end.State.Charter().ProcedureOf(&v), map[string]bool{}
	for i := range procedure.Stages {
		b, err := c.StageBallot(procedure, i, v.Terms)
		if err != nil {
			return
		}
		for j, voter := range b.Voters() {
			alone := slices.Repeat([]terms.Position{terms.Consent}, len(b.Voters()))
			alone[j] = terms.Absent // with a quorum, to stay away can block where a no cannot
			canBlock[voter.ID] = canBlock[voter.ID] || b.Vetoes(j) || procedure.Stages[i].Silence != terms.SilenceConsent && !b.Wins(alone)
		}
	}
	blockers := capitalsThat(c, func(id string) bool { return canBlock[id] })
	switch n := len(blockers); {
	case n == 0:
		o.Block = "no single capital"
	case n == len(canBlock) && n > 2:
		o.Block = "any of the " + recap.Number(n)
	case n <= 3:
		o.Block = end.Wording.List(blockers)
	default:
		o.Block = fmt.Sprintf("%d of %d", n, len(canBlock))
	}
	if s.ChangesMembers() { // the count would include the limits of capitals that have no vote
		return
	}
	texts := 1
	for i := range c.Terms {
		t := &c.Terms[i]
		if texts *= max(1, len(recap.Options(s, t, nil))); texts > quickDeals || t.Kind == terms.KindSet {
			return
		}
	}
	if r, err := deals.Analyze(ctx, s, deals.Options{Plan: v.ID}); err == nil { // there is an error if the file has no score sheets
		o.Texts = text.Number(&r.Unanimous.Int) + " of " + text.Number(&r.Space.Int)
	}
}
