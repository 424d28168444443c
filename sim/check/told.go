package check

import "github.com/parley-sim/parley/node/terms"

// act stands for all moves of a capital that a reader cannot tell apart.
type act struct {
	capital, plan string
	verb          terms.Verb
}

func actOf(m *terms.Move) act { return act{m.Capital, m.Plan, m.Verb} }

// Told records that the report of the run has a move, and whether it calls it refused.
func (r *Run) Told(m *terms.Move, refused bool) {
	defer r.lock()()
	r.told = append(r.told, terms.Entry{Move: *m, Result: terms.Result{Refused: refused}})
}

// matchTold tests that a move counts if, and only if, the report does not call it refused.
func (r *Run) matchTold(record []terms.Entry) {
	told, counted := takenIn(r.told), takenIn(record)
	for i := range r.told {
		if a := actOf(&r.told[i].Move); told[a] != counted[a] {
			r.fail(ExactlyOnce, "the record counts %d %q moves by %s, but the report counts %d",
				counted[a], a.verb, a.capital, told[a])
		}
	}
}

func takenIn(entries []terms.Entry) map[act]int {
	taken := map[act]int{}
	for i := range entries {
		if e := &entries[i]; !e.Result.Refused && !e.Result.Repeat {
			taken[actOf(&e.Move)]++
		}
	}
	return taken
}
