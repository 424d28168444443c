package report

import (
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/explain/account"
)

// Words writes capitals, plans, terms, rules, times and reasons for a person to read. It writes
// every sentence from data, and never reads or edits one. Copies of a Words share what it learns.
type Words struct {
	charter  *terms.Charter                  // the capitals, terms and procedures of the conference
	scenario *scenarios.Scenario             // has the limits of the capitals; nil if they are not known
	plans    map[string]*terms.Draft         // the title, terms and steps of each known plan, by the plan's id
	dating   scenarios.Dating                // how times are written
	ids      bool                            // name plans by their ids, for somebody who types commands
	inRows   bool                            // write times as the column AT has them, and a line of the file as file:N
	isoDates bool                            // write 2025-03-09 outside of rows, too
	saysZone bool                            // write the zone after each time
	seconds  bool                            // write the seconds of each time
	saysYes  bool                            // write the value of a flag that is set, too
	verbose  bool                            // leave out nothing: List names all capitals, however many they are
	latest   int                             // if not 0: only this many violations and accusations are listed, the latest ones
	omitted  func(plan, capital string) bool // see Omitting; can be nil
	adviser  Adviser                         // can be nil
	shift    terms.Instant                   // is subtracted from each time that is written: see [sim.LiveCluster]
	naming   *naming
	memory

	isUnfolded bool                     // see unfolded
	isOfCopy   bool                     // a finding is about the copy of one node, which can lag behind
	causes     map[string]account.Cause // by plan; see withCauses
}

// WordsOf returns the [Words] for a running conference. They write the id of a plan instead of its
// title until Take or Learn gets the move that proposes the plan.
func WordsOf(charter *terms.Charter) Words {
	w := newWords(charter)
	w.book.KnowOnlyRecord()
	return w
}

func newWords(charter *terms.Charter) Words {
	return Words{
		charter: charter, plans: map[string]*terms.Draft{}, dating: scenarios.Dates,
		naming: new(naming), memory: newMemory(charter),
	}
}

// WordsForCommands returns the Words for somebody who types commands, and so needs ids of plans.
func WordsForCommands(charter *terms.Charter) Words {
	w := WordsOf(charter).WithISODates()
	w.ids = true
	return w
}

// WordsIn returns the [Words] for a scenario. They know the titles of its plans from the start.
func WordsIn(s *scenarios.Scenario) Words {
	w := newWords(&s.Charter)
	w.scenario, w.dating, w.seconds = s, s.Dating, s.UsesSeconds
	for i := range s.Plans {
		w.plans[s.Plans[i].ID] = &s.Plans[i].Draft
	}
	return w
}

// WordsFor returns the [Words] for the end of a run: they have taken its whole record, and know its faults.
func WordsFor(r *sim.Report) Words { return WordsIn(r.Scenario).atEnd(r, account.RunOf(r.Scenario, r)) }

// inFileTimes returns Words that give a run on a live cluster the times that its file has.
func (w Words) inFileTimes(r *sim.Report) Words {
	if r != nil && r.Live != nil {
		w.shift = terms.Instant(r.Live.Shift)
	}
	return w
}

func (w Words) atEnd(r *sim.Report, known *account.Run) Words {
	w.after(r.Record, known).book.End(r.EndedAt)
	return w
}

func (w Words) after(record []terms.Entry, known *account.Run) Words {
	w.book.Know(known)
	for i := range record {
		w.Take(&record[i])
	}
	return w
}

// Book returns the account that the Words word. It is for Parley's own packages.
func (w Words) Book() *account.Book { return w.book }

// Omitting returns Words that do not name some of the consents to adopted plans, such as those that a signature
// does not prove. They also leave it to the caller to tell the answers that did not count, and to name the time zone.
func (w Words) Omitting(consent func(plan, capital string) bool) Words {
	w.omitted = consent
	return w
}

// Learn takes the title and the steps of a plan from the move that proposes the plan. It ignores
// other moves. [Words.Take] learns more.
func (w Words) Learn(m *terms.Move) {
	if m.Verb == terms.VerbPropose && m.Draft != nil {
		w.plans[m.Plan] = m.Draft
	}
}
