package briefing

import (
	"context"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/standing"
	"github.com/parley-sim/parley/sim/mediation/tabled"
	"github.com/parley-sim/parley/sim/report"
)

// playFor returns the talks as a party may know them. The policies are gone before the scenario is
// played, so that not even an outcome or a date can depend on them. With o.Simulated, a second
// version follows, in which they answer the tabled papers, but do not bargain.
func playFor(ctx context.Context, whole *model.Scenario, o Options) ([]*report.Run, error) {
	alone, err := versionFor(ctx, whole, Options{Reader: o.Reader, RoleSheet: o.RoleSheet})
	if err != nil || !o.Simulated {
		return []*report.Run{alone}, err
	}
	answered, err := versionFor(ctx, whole, o)
	return []*report.Run{alone, answered}, err
}

// talksFor reads the versions that playFor has made. o.Reader is the party's id in the whole scenario.
func talksFor(whole *model.Scenario, o Options, versions []*report.Run) *Talks {
	last, simulated := versions[len(versions)-1], len(versions) > 1
	alone := bookFor(versions[0], false)
	book := alone
	if simulated {
		book = bookFor(last, true)
	}
	t := newTalks(book, alone)
	t.reader, t.saidOnly, t.ownNeeds = report.Reader(last), !simulated, unreadNeeds(whole, o.Reader)
	if !o.RoleSheet {
		t.ownColumn = report.OwnPosition(last)
	}
	return t
}

// playUnredacted returns the run that a party's version tells, and the scenario that was played for it.
func playUnredacted(ctx context.Context, whole *model.Scenario, o Options) (*report.Run, *model.Scenario, error) {
	played := ScriptOnly(whole)
	if o.Simulated {
		played = withParties(withoutWorkingTexts(whole), func(p *model.Party) {
			if p.Policy != nil && len(p.Policy.Program) > 0 {
				p.Policy = nil
			} else if p.Policy != nil {
				p.Policy.Bargains = false
			}
		})
	}
	run := &report.Run{Scenario: whole, Report: &sim.Report{}}
	var err error
	if !o.RoleSheet {
		run.Report, err = PlayScriptFirst(ctx, played)
	}
	return run, played, err
}

// versionFor plays a scenario, and returns what [report.Run.For] makes of the run.
func versionFor(ctx context.Context, whole *model.Scenario, o Options) (*report.Run, error) {
	run, played, err := playUnredacted(ctx, whole, o)
	if err != nil {
		return nil, err
	}
	version, err := run.For(o.Reader)
	if err != nil {
		return nil, err
	}
	if o.RoleSheet {
		version.Scenario = whole.For(o.Reader)
		tabled.HideFile(version.Scenario)
	}
	known := version.Scenario
	known.Basis, _ = Basis(whole)
	for i, p := range known.Parties {
		if p.Capital != o.Reader && played.Parties[i].Policy != nil {
			known.Parties[i].Policy = &model.Policy{} // its silence, too, is simulated
		}
	}
	return version, nil
}

func bookFor(version *report.Run, simulated bool) *standing.Book {
	book := standing.New(feasible.ByName(version.Scenario))
	book.File = version.Scenario
	book.Words.HideIDs()
	if simulated {
		book.Learn(version.Report.Timeline)
	}
	record := slices.Clone(version.Report.Record)
	if len(record) > 0 {
		record[0].Move.Charter = new(feasible.CharterByName(record[0].Move.Charter))
	}
	for i := range record {
		book.Take(&record[i])
	}
	return book
}

// withoutWorkingTexts returns a copy of a scenario without its working texts and the moves on them.
func withoutWorkingTexts(s *model.Scenario) *model.Scenario {
	c := new(*s)
	c.Plans = terse.Filter(s.Plans, func(p model.Plan) bool { return !p.Working })
	c.Script = publicSteps(s)
	for i := range c.Script { // a drawn delay depends on the line of its step, and a secret can add lines
		c.Script[i].Pos.Line = i + 1
	}
	return c
}

// publicSteps returns a copy of the script without the moves on working texts.
func publicSteps(s *model.Scenario) []model.Step {
	isWorking := func(plan string) bool { return s.Plan(plan) != nil && s.Plan(plan).Working }
	return terse.Filter(s.Script, func(x model.Step) bool { return x.Move == nil || !isWorking(x.Move.Plan) })
}

// withoutPrograms returns a copy of a scenario in which no program plays a capital.
func withoutPrograms(s *model.Scenario) *model.Scenario {
	return withParties(s, func(p *model.Party) {
		if p.Policy != nil && len(p.Policy.Program) > 0 {
			p.Policy = nil
		}
	})
}
