package sweep

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/text"
)

const (
	maxRows = 32 // of the table of one plan

	// maxSegments bounds the memory for a range. For each segment and ending, only the lowest and the
	// highest value are kept.
	maxSegments = 2048
)

// layout says which inputs the table of a sweep has.
type layout struct {
	all      conditions
	hasTable bool       // false: there are too many cases
	lists    conditions // each combination of their values has its own rows
	axis     *input     // the range whose neighbouring values share a row, or nil
}

func (w *Sweep) layout() layout {
	l := layout{all: w.conditions()}
	if l.all.cases() <= maxRows {
		l.hasTable, l.lists = true, l.all
		return l
	}
	longest := slices.MaxFunc(l.all, func(a, b *input) int { return cmp.Compare(a.count, b.count) })
	others := slices.DeleteFunc(slices.Clone(l.all), func(in *input) bool { return in == longest })
	if !w.hasChance && longest.isRange() && others.cases() <= maxRows {
		l.hasTable, l.lists, l.axis = true, others, longest
	}
	return l
}

// ending is what a row says about a plan.
type ending struct {
	outcome       terms.Outcome
	vetoedBy      string // names
	version       int    // the adopted version, if the table lists outcomes; otherwise 0
	notInForce    bool
	changedTerms  string // the varied terms that the adopted text has otherwise, such as "fare and trips"
	withoutFaults terms.Outcome
	change        account.Change
	maybeFault    bool
	failure       string // a key of failureWords, or ""
}

// failureWords describes the technical outcomes that a summary always names.
var failureWords = map[string]string{
	Unrecorded:  "some moves were never recorded",
	NoQuorum:    "the nodes could not commit at the end",
	CheckFailed: "a consistency check failed",
	Unfinished:  "the simulation could not finish",
}

func (m *Sum) endingOf(r *Result, plan string) ending {
	e := ending{outcome: Unknown}
	if failureWords[r.Technical] != "" {
		e.failure = r.Technical
	}
	p := r.Plans[plan]
	if p == nil || r.Technical == CheckFailed {
		return e
	}
	e.outcome, e.notInForce, e.maybeFault = p.Outcome, p.NotInForce, p.MaybeFault
	e.changedTerms = text.Join(p.ChangedTerms, "and")
	e.withoutFaults, e.change = p.WithoutFaults, account.Change(p.Change)
	isStopped := p.Outcome == terms.Vetoed || p.Outcome == terms.Rejected && !p.Outvoted
	listsOutcomes := m.layout.hasTable && !m.sweep.hasChance
	if isStopped && listsOutcomes {
		e.vetoedBy = m.sweep.vetoedBy(p)
	}
	if p.Outcome == terms.Adopted && listsOutcomes {
		e.version = p.Version
	}
	return e
}

// omitCommonVersion leaves the adopted versions in the rows only if they differ.
func omitCommonVersion(rows []row) {
	versions := map[int]bool{}
	for _, r := range rows {
		if r.ending.version > 0 {
			versions[r.ending.version] = true
		}
	}
	if len(versions) > 1 {
		return
	}
	for i := range rows {
		rows[i].ending.version = 0
	}
}

func (w *Sweep) vetoedBy(p *PlanResult) string {
	var names []string
	for _, b := range p.Blocked {
		if b.Kind != terms.ReasonVeto {
			continue
		}
		for _, id := range b.Capitals {
			names = append(names, w.Base.Charter.Name(id))
		}
	}
	return text.Join(names, "and")
}

func outcomeWords[T ~string](outcome T) string { return strings.ReplaceAll(string(outcome), "-", " ") }

// String writes "REJECTED: VETOED by Moscow", or "LAPSED (adopted without faults)".
func (e ending) String() string {
	words := strings.ToUpper(outcomeWords(e.outcome))
	if e.version > 0 {
		words += fmt.Sprintf(" as v%d", e.version)
	}
	if e.changedTerms != "" {
		words += ", but with a changed " + e.changedTerms
	}
	switch {
	case e.notInForce && e.changedTerms != "":
		words += ", and not in force"
	case e.notInForce:
		words += ", but not in force"
	case e.vetoedBy != "" && e.outcome == terms.Vetoed:
		words += " by " + e.vetoedBy
	case e.vetoedBy != "":
		words += ": VETOED by " + e.vetoedBy
	}
	var technical []string
	if e.failure != "" {
		technical = append(technical, failureWords[e.failure])
	}
	if e.maybeFault {
		technical = append(technical, "perhaps changed by faults")
	} else if e.withoutFaults != "" {
		technical = append(technical, outcomeWords(e.withoutFaults)+" without faults")
	} else if e.change != account.Unchanged {
		technical = append(technical, "changed by faults")
	}
	if technical == nil {
		return words
	}
	return words + " (" + strings.Join(technical, "; ") + ")"
}

// row is the runs of a plan that have the same listed values, neighbouring values on the axis, and the same ending.
type row struct {
	rowKey
	low, high uint64 // numbers of values of the axis
	runs      int
}

type rowKey struct {
	listed  int // the case of layout.lists
	segment uint64
	ending  ending
}

// rowCounts has the rows of a plan, before those of neighbouring segments are joined.
type rowCounts map[rowKey]*row

func (all rowCounts) add(l *layout, run int, e ending) {
	key := rowKey{listed: l.lists.caseOf(run), ending: e}
	var x uint64
	if l.axis != nil {
		x = l.axis.draw(run)
		key.segment = x / (l.axis.count/maxSegments + 1)
	}
	r := all[key]
	if r == nil {
		r = &row{rowKey: key, low: x}
		all[key] = r
	}
	r.low, r.high = min(r.low, x), max(r.high, x)
	r.runs++
}

// joined returns the rows in the order of the table. Neighbours with the same ending become one row.
func (all rowCounts) joined() (rows []row) {
	sorted := slices.SortedFunc(maps.Values(all), func(a, b *row) int {
		if order := cmp.Or(a.listed-b.listed, cmp.Compare(a.low, b.low)); order != 0 {
			return order
		}
		return strings.Compare(a.ending.String(), b.ending.String())
	})
	for _, r := range sorted {
		last := len(rows) - 1
		if last < 0 || rows[last].listed != r.listed || rows[last].ending != r.ending {
			rows = append(rows, *r)
			continue
		}
		rows[last].high = r.high
		rows[last].runs += r.runs
	}
	return rows
}

// fits reports whether the rows of a plan make a table. If endings alternate within a segment,
// the rows overlap, and would be wrong about the values between their ends.
func (l *layout) fits(rows []row) bool {
	if l.axis == nil {
		return l.hasTable
	}
	for i := 1; i < len(rows); i++ {
		if rows[i].listed == rows[i-1].listed && rows[i].low <= rows[i-1].high {
			return false
		}
	}
	return len(rows) <= maxRows
}

func rowsOfCase(rows []row, listed int) []row {
	return slices.DeleteFunc(slices.Clone(rows), func(r row) bool { return r.listed != listed })
}

// changedTermsIn counts the runs that adopted a text without a varied value: "fare in 20". It returns "" for none.
func changedTermsIn(rows []row) string {
	counts := map[string]int{}
	for _, r := range rows {
		if r.ending.changedTerms != "" {
			counts[r.ending.changedTerms] += r.runs
		}
	}
	return byFrequency(counts, "%s in %s")
}

// tally counts runs by their outcome.
type tally map[terms.Outcome]int

func tallyOf(rows []row) tally {
	t := tally{}
	for _, r := range rows {
		t[r.ending.outcome] += r.runs
	}
	return t
}

// known returns the number of runs with a political outcome.
func (t tally) known() (n int) {
	for _, outcome := range outcomes {
		n += t[outcome]
	}
	return n
}
