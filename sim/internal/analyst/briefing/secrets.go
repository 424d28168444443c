package briefing

import (
	"context"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/analyst/feasible"
	"github.com/parley-sim/parley/sim/internal/analyst/standing"
	"github.com/parley-sim/parley/sim/internal/analyst/tabled"
	"github.com/parley-sim/parley/sim/report"
)

// isForClass reports whether students play a scenario. Its script is one solution, which they must
// not see, and they need all values to negotiate.
func isForClass(s *scenarios.Scenario) bool {
	return len(s.Questions)+len(s.News) > 0 && len(s.Plans) > 0
}

// playFor returns the talks as a party may know them. The policies are gone before the scenario is
// played, so that not even an outcome or a date can depend on them. If simulated is true, they answer
// the tabled papers, but they do not bargain.
func playFor(ctx context.Context, whole *scenarios.Scenario, reader string, simulated bool) (*Talks, error) {
	alone, position, err := bookFor(ctx, whole, reader, false)
	book := alone
	if err == nil && simulated {
		book, position, err = bookFor(ctx, whole, reader, true)
	}
	if err != nil {
		return nil, err
	}
	t := newTalks(book, alone)
	t.reader, t.saidOnly, t.ownColumn = reader, !simulated, position
	t.ownNeeds = unreadNeeds(whole, reader)
	return t, nil
}

// bookFor reads the version of a run that [report.Run.For] makes. It also returns the reader's position.
func bookFor(ctx context.Context, whole *scenarios.Scenario, reader string, simulated bool) (*standing.Book, []terms.Setting, error) {
	played := withParties(withoutWorkingTexts(whole), func(p *scenarios.Party) {
		if !simulated || p.Policy != nil && len(p.Policy.Program) > 0 {
			p.Policy = nil
		} else if p.Policy != nil {
			p.Policy.Bargains = false
		}
	})
	run := &report.Run{Scenario: whole, Report: &sim.Report{}}
	if !isForClass(whole) {
		var err error
		if run.Report, err = sim.Play(ctx, played, sim.Options{On: sim.Direct}); err != nil {
			return nil, nil, err
		}
	}
	version, err := run.For(reader)
	if err != nil {
		return nil, nil, err
	}
	known, position := version.Scenario, report.OwnPosition(version)
	if isForClass(whole) {
		known, position = whole.For(reader), nil
		tabled.HideFile(known)
	}
	known.Basis, _ = Basis(whole)
	for i, p := range known.Parties {
		if p.Capital != reader && played.Parties[i].Policy != nil {
			known.Parties[i].Policy = &scenarios.Policy{} // its silence, too, is simulated
		}
	}
	book := standing.New(feasible.ByName(known))
	book.File = known
	book.Words.HideIDs()
	if simulated {
		book.Learn(version.Report.Timeline)
	}
	if record := version.Report.Record; len(record) > 0 {
		record[0].Move.Charter = new(feasible.CharterByName(record[0].Move.Charter))
	}
	for i := range version.Report.Record {
		book.Take(&version.Report.Record[i])
	}
	return book, position, nil
}

// withoutWorkingTexts returns a copy of a scenario without its working texts and the moves on them.
func withoutWorkingTexts(s *scenarios.Scenario) *scenarios.Scenario {
	isWorking := func(plan string) bool { return s.Plan(plan) != nil && s.Plan(plan).Working }
	c := new(*s)
	c.Plans = filter(s.Plans, func(p scenarios.Plan) bool { return !p.Working })
	c.Script = filter(s.Script, func(x scenarios.Step) bool { return x.Move == nil || !isWorking(x.Move.Plan) })
	for i := range c.Script { // a drawn delay depends on the line of its step, and a secret can add lines
		c.Script[i].Pos.Line = i + 1
	}
	return c
}
