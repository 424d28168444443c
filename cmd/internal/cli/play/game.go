// Package play lets a person step through a run, and add moves and faults. It is parley run --with, with the steps
// given late, so the same runner plays both.
//
// # When the nodes restart
//
// The nodes get the charter and the plans when they start. If a typed step changes either, the nodes start again
// with empty logs, and replay the script up to the present. If the leaders, Raft terms or indexes then differ, the
// rows are printed again.
//
// A new plan always causes a restart. So does a new term or value, with one exception: a plain string needs no
// restart in a file of format 2 that has no policies and does not declare its terms.
//
// If the file does not declare its terms, a typed proposal or amendment can set any term. In format 2, a typed pledge
// can be new, too.
package play

import (
	"context"
	"errors"
	"reflect"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
)

// Player is the person, with her screen and her disk.
type Player interface {
	// Begin is called at the first pause of each run. The result stands above the first rows.
	Begin() (head string, err error)
	Print(text string)
	Watch(at *sim.Pause) // at each pause
	Turn() error         // until it lets the game go on; an error ends the game
	Save(s *Script) error
}

// Game is a run that waits for a player.
type Game struct {
	Script Script
	Style  report.Options
	Player Player

	At   *sim.Pause
	Now  terms.Instant // after At.Now if time was skipped; while the game goes to a time, that time
	Rows *report.Stream

	goal    goal
	then    string        // see Step.Then
	typedAt terms.Instant // of the last typed step
	past    *sim.Pause    // where the run stood that had to begin again; nil once the new one is there
}

// goal is where a game stands next.
type goal int

const (
	nextEvent goal = iota
	someTime
	theEnd
	thePresent // of a run that begins again
	reached
)

// Play plays the game to its end.
func (g *Game) Play(ctx context.Context, o sim.Options) (*sim.Report, error) {
	o.Seed, o.Pause = new(g.Script.Seed), g.pause
	g.Now = g.Script.Own.Start
	for {
		r, err := sim.PlayVariant(ctx, opened(g.Script.Played), o)
		if err == nil && g.Rows == nil { // no step has let the nodes settle
			g.Rows = report.NewStream(r, g.Style)
			g.Player.Print(g.Rows.Head(""))
		}
		if !errors.Is(err, sim.ErrOtherPast) {
			return r, err
		}
		g.past, g.Rows, g.goal = g.At, nil, someTime
	}
}

// opened lets the nodes take new words. The terms keep their ids and kinds, so the moves are those of a run.
// A policy can choose among all values of the charter, so with one, a new value can change the past.
func opened(s *model.Scenario) *model.Scenario {
	hasPolicy := func(p model.Party) bool { return p.Policy != nil }
	if !s.InfersTerms || !s.Charter.Rules().HasOwnWords() || slices.ContainsFunc(s.Parties, hasPolicy) {
		return s
	}
	open := *s
	open.Charter.Edition = s.Charter.Rules().WithOpenAgenda()
	return &open
}

func (g *Game) pause(at *sim.Pause) error {
	g.At, g.Now = at, max(g.Now, at.Now)
	if err := g.begin(); err != nil {
		return err
	}
	news := g.news()
	g.Player.Print(news)
	g.Player.Watch(at)
	if g.goal == someTime && g.past == nil {
		if err := g.passHorizon(); err != nil {
			g.Player.Print("Cannot extend the run: " + err.Error() + ".\n")
		}
		if g.goal == thePresent {
			return sim.ErrOtherPast
		}
	}
	isOnItsWay := g.goal == nextEvent && news == "" || g.goal == someTime && at.Next <= g.Now
	if g.goal == theEnd || isOnItsWay && !g.IsOver() {
		return nil
	}
	g.stopAtEnd()
	for g.goal = reached; g.goal == reached; {
		if err := g.turn(); err != nil {
			return err
		}
	}
	if g.goal == thePresent {
		return sim.ErrOtherPast
	}
	return nil
}

// turn makes the second half of the last step, or asks the player.
func (g *Game) turn() error {
	keys := g.then
	g.then = ""
	madeText := func(e terms.Entry) bool {
		isOffer := e.Move.Verb == terms.VerbPropose || e.Move.Verb == terms.VerbAmend
		return isOffer && e.Move.Time >= g.typedAt && !e.Result.Refused
	}
	switch {
	case keys == "":
		return g.Player.Turn()
	case slices.ContainsFunc(g.At.Report.Record, madeText):
		return g.Type(Step{Keys: keys})
	}
	g.Player.Print("The other capitals' consents were not submitted.\n")
	return nil
}

// CatchUp prints what the nodes have done while the prompt waited, such as an election.
func (g *Game) CatchUp() {
	g.At.CatchUp()
	g.Player.Print(g.Rows.News())
}

func (g *Game) begin() error {
	if g.Rows != nil {
		return nil
	}
	g.Rows = report.NewStream(g.At.Report, g.Style)
	own, err := g.Player.Begin()
	if err == nil && g.past == nil {
		g.Player.Print(g.Rows.Head(own))
	}
	return err
}

// news returns the new rows. Those of a past that is played again are new only if it went otherwise.
func (g *Game) news() string {
	if g.past == nil {
		return g.Rows.News()
	}
	if g.At.Next <= g.past.Now && !g.IsOver() {
		return ""
	}
	rows, before := g.Rows.News(), g.past.Report
	g.past = nil
	if !slices.EqualFunc(before.Record, g.At.Report.Record, isAlike) {
		return "The replay differs from the original session:\n" + rows
	}
	if !slices.Equal(raftFacts(before), raftFacts(g.At.Report)) {
		return "The replay has different leaders, terms or indexes. These rows replace those above:\n" + rows
	}
	return ""
}

// isAlike compares two entries under different charters.
func isAlike(a, b terms.Entry) bool {
	gist := func(e *terms.Entry) []any {
		return []any{e.Move.Time, e.Move.Capital, e.Move.Verb, e.Move.Plan, e.Move.Set, e.Result.Code}
	}
	return a.Move.Verb.HasNoCapital() && a.Move.Verb == b.Move.Verb || reflect.DeepEqual(gist(&a), gist(&b))
}

// raftFact is the winner and the term of an election, or the index of a move.
type raftFact struct {
	leader string
	number uint64
}

// raftFacts returns what the rows have said of Raft.
func raftFacts(r *sim.Report) (all []raftFact) {
	for _, it := range r.Timeline {
		if it.Kind == sim.ItemElection {
			all = append(all, raftFact{it.Capital, it.RaftTerm})
		}
	}
	for _, e := range r.Record {
		all = append(all, raftFact{number: e.Index})
	}
	return all
}

// IsOver reports whether nothing more is due.
func (g *Game) IsOver() bool { return g.At.Next > g.At.End }

// Next goes on to the next row.
func (g *Game) Next() { g.goal = nextEvent }

// Finish goes on to the end.
func (g *Game) Finish() { g.goal = theEnd }

// Skip goes on for a time or, if that is 0, to the next deadline.
func (g *Game) Skip(length terms.Duration) error {
	switch {
	case length != 0:
		g.Now = g.Script.Played.Charter.Zone.Add(g.Now, length)
	case g.At.Deadline != nil:
		g.Now = *g.At.Deadline
	default:
		return errors.New(`cannot skip to a deadline right now; specify a duration, as in "skip 5d"`)
	}
	err := g.passHorizon()
	if g.goal == thePresent {
		return nil
	}
	if g.At.Next <= g.Now && !g.IsOver() {
		g.goal = someTime
	}
	g.stopAtEnd()
	return err
}

// Type adds a step at the next free time, and goes there. After an error, nothing has changed.
func (g *Game) Type(step Step) error {
	before, at := g.Script.Played, g.At.FreeAfter(g.Now)
	if at > g.Script.lastInstant() {
		return errors.New(`the scenario has reached its horizon; to add later steps, increase "horizon" in the file`)
	}
	script, err := g.Script.with(at, step)
	if err == nil {
		err = g.Player.Save(&script)
	}
	if err != nil {
		return err
	}
	g.Script, g.Now, g.goal = script, at, someTime
	g.then, g.typedAt = step.Then, at
	if g.At.Add(script.Played) != nil {
		g.goal = thePresent
		what := "how the scenario runs"
		if !reflect.DeepEqual(before.Charter, script.Played.Charter) {
			what = "the terms in the initial configuration"
		} else if step.Plan != nil {
			what = "the plans"
		}
		g.Player.Print("This changes " + what + ".\nRestarting the nodes with empty logs, and replaying the session so far.\n")
	}
	return nil
}
