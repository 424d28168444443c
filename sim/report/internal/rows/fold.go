package rows

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/sim/text"
)

const (
	leastEqual     = 4 // moves in a row that become one
	leastElections = 3 // in a row that become one
	mostVersions   = 7 // of a bargained plan that are all shown
)

// Fold shortens a table. bargained has the last version of each plan whose texts policies have offered.
func Fold(all []Row, bargained map[string]int) (folded []Row) {
	for len(all) > 0 {
		row, n := all[0], 1
		if middle := countMiddle(all, bargained); middle > 1 {
			row, n = foldVersions(all[:middle]), middle
		} else if equal := countEqual(all); equal >= leastEqual {
			row, n = foldEqual(all[:equal]), equal
		}
		folded, all = append(folded, row), all[n:]
	}
	// Shared rows go last, so that no fold joins the rows on both sides of one.
	return slices.DeleteFunc(FoldElections(folded), func(r Row) bool { return r.Kind == Shared })
}

// FoldElections makes one row of each series of elections. Lossy links can cause hundreds.
func FoldElections(all []Row) (folded []Row) {
	for len(all) > 0 {
		row, n := all[0], 0
		for n < len(all) && all[n].Elected != "" {
			n++
		}
		if n < leastElections {
			n = 1
		} else {
			last, until := &all[n-1], ""
			if last.At != row.At {
				until = " up to " + text.Unbroken(last.At.String())
			}
			row.What = fmt.Sprintf("Raft: %d elections%s; then %s", n, until, last.Elected)
		}
		folded, all = append(folded, row), all[n:]
	}
	return folded
}

// countMiddle counts the first rows that are about neither the first version of one plan, nor its last two.
func countMiddle(all []Row, bargained map[string]int) (n int) {
	plan := all[0].Bargain.Plan
	last := bargained[plan]
	isMiddle := func(d Draft) bool { return d.Plan == plan && d.Version > 1 && d.Version < last-1 }
	for last > mostVersions && n < len(all) && isMiddle(all[n].Bargain) {
		n++
	}
	return n
}

func foldVersions(all []Row) Row {
	first, last := &all[0], &all[len(all)-1]
	what := fmt.Sprintf("%s on %s v%d", text.Count(len(all), "move"), first.Bargain.Plan, first.Bargain.Version)
	if last.Bargain != first.Bargain {
		what += fmt.Sprint(" to v", last.Bargain.Version)
	}
	return Row{At: first.At, First: first.First, Last: last.Last, What: what + "; use --verbose to see them", Look: text.Faint}
}

// countEqual counts the first rows that are the same move of different capitals. Only the last can have
// effects, and only if the fold has their time.
func countEqual(all []Row) int {
	first := &all[0]
	seen := map[string]bool{first.Who: true}
	n := 1
	for ; first.Many != "" && n < len(all) && !all[n-1].hasEffect(); n++ {
		next := &all[n]
		isEqual := next.Many == first.Many && slices.Equal(next.Details, first.Details)
		if !isEqual || seen[next.Who] || next.hasEffect() && next.At != first.At {
			break
		}
		seen[next.Who] = true
	}
	return n
}

func (r *Row) hasEffect() bool {
	return slices.ContainsFunc(r.Effects, func(e Effect) bool { return !e.Passing })
}

func foldEqual(all []Row) Row {
	var names []string
	for i := range all {
		names = append(names, all[i].Who)
	}
	row, who := all[len(all)-1], strings.Join(names, ", ")
	if row.At != all[0].At {
		who += "; the last on " + text.Unbroken(row.At.String())
	}
	row.At, row.First, row.Who, row.What = all[0].At, all[0].First, text.Count(len(all), "capital"), row.Many
	row.Details = append([]string{who}, row.Details...)
	return row
}
