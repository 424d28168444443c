package report

import (
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report/internal/rename"
	"github.com/parley-sim/parley/sim/report/wording"
)

// WithoutIDs returns copies of versions that [Run.For] has made, with ids that are made from the titles.
// All output for a party is written from such a copy, so that no printer has to hide an id.
// [Text], [Summary] and [JSON] make their own. If there are several versions, they must be of one scenario, and get the same ids.
func WithoutIDs(versions ...*Run) []*Run {
	versions = listOf(versions, (*Run).complete)
	titles := rename.Titles{}
	for _, v := range versions {
		titles.Add(v.Scenario, v.record())
	}
	table := rename.New(rename.In(listOf(versions, contentOf)), titles)
	return listOf(versions, func(v *Run) *Run { return v.renamed(table) })
}

// printable returns a complete run that, if it is a party's version, has none of the file's ids.
func (r *Run) printable() *Run {
	if r.party == "" {
		return r.complete()
	}
	return WithoutIDs(r)[0]
}

// Reader returns the id of the capital for which a version is, or [model.Everyone]. For other runs it returns "".
func Reader(version *Run) string { return version.party }

func (r *Run) record() []terms.Entry {
	if r.Report == nil {
		return nil
	}
	return r.Report.Record
}

// content has the parts of a version from which the rest follows.
type content struct {
	Plans    []model.Plan // first, so that their procedures get the first numbers
	Moves    []terms.Move // without the founding
	Scenario *model.Scenario
	Timeline []sim.Item
	Waits    []sim.Wait
	Unheard  []sim.Unheard
	Unable   []sim.Unable
}

func contentOf(version *Run) content {
	c := content{Plans: version.Scenario.Plans, Scenario: version.Scenario}
	for _, e := range version.record() {
		if e.Move.Charter == nil {
			c.Moves = append(c.Moves, e.Move)
		}
	}
	if r := version.Report; r != nil {
		c.Timeline, c.Waits, c.Unheard, c.Unable = r.Timeline, r.Waits, r.Unheard, r.Unable
	}
	return c
}

func (r *Run) renamed(table rename.Table) *Run {
	version := *r
	version.Scenario, version.position = rename.Apply(table, r.Scenario), rename.Apply(table, r.position)
	version.party = table.Of(rename.ID{Kind: rename.Capital, Name: r.party})
	if r.Report != nil {
		version.Report = replayRenamed(r.Report, table)
		version.Report.Scenario = version.Scenario
	}
	return &version
}

// withPlanIDs returns a version in which some plans have new ids.
func (r *Run) withPlanIDs(newIDs map[string]string) *Run {
	if len(newIDs) == 0 {
		return r
	}
	table := rename.Table{}
	for old, id := range newIDs {
		table[rename.ID{Kind: rename.Plan, Name: old}] = id
	}
	return r.renamed(table)
}

// replayRenamed applies the renamed moves again, because the rules quote ids in the sentences of their results.
func replayRenamed(old *sim.Report, table rename.Table) *sim.Report {
	r := *old
	r.Record, r.Timeline, r.Moves = nil, nil, sim.MoveCounts{}
	r.Waits, r.Unheard, r.Unable = rename.Apply(table, old.Waits), rename.Apply(table, old.Unheard), rename.Apply(table, old.Unable)
	r.Programs = rename.Apply(table, old.Programs)
	played := map[uint64]*sim.Played{}
	for _, it := range old.Timeline {
		if it.Kind == sim.ItemMove {
			played[it.Move.Index] = it.Move
		} else if it.Kind != sim.ItemEvents {
			r.Timeline = append(r.Timeline, rename.Apply(table, it))
		}
	}
	t := &retelling{words: wording.WordsIn(old.Scenario), state: unsignedState(), report: &r}
	for i := range old.Record {
		e := &old.Record[i]
		m := rename.Apply(table, e.Move)
		grounds := t.words.Grounds(&e.Move)
		if grounds != nil {
			m.Text = rename.Apply(table, grounds).Comment()
		}
		renamed := rename.Apply(table, played[e.Index])
		if grounds == nil && t.mustDecode(played[e.Index]) {
			t.applyWithoutComment(m, renamed, e.Result.Events)
		} else {
			t.apply(m, renamed)
		}
		t.words.Take(e)
	}
	t.finish()
	return &r
}
