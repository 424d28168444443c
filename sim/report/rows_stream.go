package report

import (
	"fmt"
	"time"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report/internal/rows"
	"github.com/parley-sim/parley/sim/text"
)

// Stream words a run like [Text], but while it is under way, and so folds no moves. It serves the parley command.
type Stream struct {
	options Options
	run     *Run
	teller  *runTeller
	printer *rows.Printer
	told    []itemKey
}

// itemKey finds an item again in the finished timeline, which is sorted by time.
type itemKey struct {
	kind    sim.ItemKind
	raftAt  time.Duration
	move    *sim.Played
	capital string
}

func keyOfItem(it *sim.Item) itemKey { return itemKey{it.Kind, it.RaftAt, it.Move, it.Capital} }

// NewStream takes the report of a [sim.Pause].
func NewStream(r *sim.Report, o Options) *Stream {
	run := &Run{Scenario: r.Scenario, Seed: r.Seed, On: r.On, Report: r}
	s := &Stream{options: o, run: run, teller: newRunTeller(run)}
	capitals := r.Scenario.Charter.Capitals
	end := s.teller.TimeCell(r.Scenario.End() + 1)
	widest := rows.Row{At: end, Mark: "waits", Yes: fmt.Sprintf("%d/%[1]d", len(capitals))}
	samples := []rows.Row{widest}
	for _, c := range capitals {
		samples = append(samples, rows.Row{Who: s.teller.Name(c.ID)})
	}
	s.printer = rows.Measure(samples)
	return s
}

// Time writes a time as the words of a row have it.
func (s *Stream) Time(at terms.Instant) string { return text.OneLine(s.teller.Since(at)) }

func (s *Stream) page() *page {
	s.run.Scenario = s.run.Report.Scenario // it can have got a step
	return newPage(s.options, forRows(s.run.words()))
}

// Head returns what stands above the rows. The caller's own lines, which end with an empty one, precede the headings.
func (s *Stream) Head(own string) string {
	above, headings := s.page(), s.page()
	above.rowsHead(s.run, "")
	s.printer.Head(headings.Page)
	return above.String() + own + headings.String()
}

// News returns the rows that it has not returned before.
func (s *Stream) News() string {
	p := s.page()
	var news []rows.Row
	for _, it := range s.run.Report.Timeline[len(s.told):] {
		s.told = append(s.told, keyOfItem(&it))
		news = append(news, s.teller.item(&it)...)
	}
	s.print(p, news)
	return p.String()
}

func (s *Stream) print(p *page, all []rows.Row) {
	all = rows.FoldElections(all)
	for i := range all {
		s.printer.Print(p.Page, &all[i])
	}
}

// End returns the last rows, and the result of a run: the finished one, or a replay with its record.
// The caller's own lines precede the last line.
func (s *Stream) End(run *Run, own string) string {
	run = run.complete()
	last, result, verdict, told := s.page(), s.page(), s.page(), map[itemKey]int{}
	for _, key := range s.told {
		told[key]++
	}
	var news []rows.Row
	for _, it := range s.run.Report.Timeline {
		if key := keyOfItem(&it); told[key] > 0 {
			told[key]--
		} else {
			news = append(news, s.teller.item(&it)...)
		}
	}
	s.print(last, append(news, s.teller.unended()...))
	d := diagnose(run)
	result.rowsResult(d)
	result.Gap()
	verdict.words = result.words
	verdict.verdict(run, d)
	return last.String() + "\n" + result.String() + own + verdict.String()
}
