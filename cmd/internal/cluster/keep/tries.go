package keep

import (
	"maps"
	"slices"
	"strconv"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
)

// try is a plan of the cluster until it is proposed again with another text. A plan of a file has one text, so each
// try becomes a plan. The last keeps the id, since only it can be adopted, and other plans may wait for that.
type try struct {
	id     string // in the file
	draft  *terms.Draft
	from   uint64 // its proposal's number in the record
	before int    // how many versions the earlier tries have
	end    terms.PlanView
}

// tries has them by the plan's id on the cluster, in their order.
type tries map[string][]*try

// replay applies a record, and returns its state and its tries.
func replay(record []terms.Entry) (*terms.State, tries) {
	state := terms.New(terms.Options{NoHashes: true, Verify: func(*terms.Submission, []byte) bool { return true }})
	all := tries{}
	for i := range record {
		m := &record[i].Move
		earlier := all[m.Plan]
		isProposed := m.Verb == terms.VerbPropose && !record[i].Result.Refused
		if isProposed && (earlier == nil || !isSameDraft(m.Draft, earlier[len(earlier)-1].draft)) {
			if earlier != nil {
				earlier[len(earlier)-1].end = endBefore(state, m)
			}
			all[m.Plan] = append(earlier, &try{draft: m.Draft, from: record[i].Result.Sequence, before: state.Version(m.Plan)})
		}
		state.Apply(m)
	}
	for id, of := range all {
		of[len(of)-1].end, _ = state.Plan(id)
	}
	return state, all
}

// endBefore returns the plan that a proposal replaces. Its deadline may pass only with that move.
func endBefore(state *terms.State, m *terms.Move) terms.PlanView {
	state = state.Clone()
	state.Apply(&terms.Move{Conference: m.Conference, History: m.History, Capital: m.Capital, Number: m.Number, Time: m.Time, Verb: terms.VerbSay})
	end, _ := state.Plan(m.Plan)
	return end
}

func isSameDraft(a, b *terms.Draft) bool { return slices.Equal(plan(a, 0), plan(b, 0)) }

// name gives each try its id in the file.
func (all tries) name(written []model.Plan) {
	taken := map[string]bool{}
	for _, p := range written {
		taken[idKey(p.ID)] = true
	}
	for id := range all {
		taken[idKey(id)] = true
	}
	for _, id := range slices.Sorted(maps.Keys(all)) {
		for i, x := range all[id] {
			switch {
			case i+1 < len(all[id]):
				x.id = freeID(id+"-try-"+strconv.Itoa(i+1), taken)
			case scenarios.IDFrom(id) == id:
				x.id = id
			default: // a cluster takes any name
				x.id = freeID(id, taken)
			}
		}
	}
}

// at returns the try that a move is about when the record has some length, or nil. The version can be 0.
func (all tries) at(plan string, length uint64, version int) (found *try) {
	for i, x := range all[plan] {
		if i == 0 || x.from <= length && (version == 0 || version > x.before) {
			found = x
		}
	}
	return found
}

// address lets each move name its try, and the version within that.
func (all tries) address(acts []act) {
	var length uint64
	for i, a := range acts {
		committedAt := length
		if a.entry != nil {
			committedAt = a.entry.Result.Sequence
		}
		if !a.isQueued { // the entry of a queued move comes after those of the next acts
			length = committedAt
		}
		if a.move != nil && all[a.move.Plan] != nil {
			acts[i].move = all.addressed(a.move, all.at(a.move.Plan, committedAt, a.move.Version))
		}
		if a.move != nil && a.move.Draft != nil {
			acts[i].move = all.namingTries(a.move.Plan, *acts[i].move)
		}
	}
}

// namingTries lets a proposal of a plan name the agreements that it replaces, and its rivals, by their ids in the file.
// Only the last try of a plan can be replaced, but each is a rival.
func (all tries) namingTries(plan string, m terms.Move) *terms.Move {
	m.Draft = new(*m.Draft)
	m.Draft.Replaces = slices.Clone(m.Draft.Replaces)
	for i, id := range m.Draft.Replaces {
		if of := all[id]; of != nil {
			m.Draft.Replaces[i] = of[len(of)-1].id
		}
	}
	var rivals []string
	for _, id := range m.Draft.RivalOf {
		switch {
		case id == plan:
		case all[id] == nil:
			rivals = append(rivals, id)
		default:
			rivals = append(rivals, terse.Each(all[id], func(x *try) string { return x.id })...)
		}
	}
	m.Draft.RivalOf = rivals
	return &m
}

func (all tries) addressed(typed *terms.Move, to *try) *terms.Move {
	m := terms.Rewriter{Visit: func(c *terms.Condition) {
		for _, id := range []*string{&c.Plan, &c.To, &c.Violated} {
			if of := all[*id]; *id == typed.Plan {
				*id = to.id
			} else if of != nil {
				*id = of[len(of)-1].id
			}
		}
	}}.Move(*typed)
	m.Plan, m.Version = to.id, max(0, m.Version-to.before)
	if of := all[typed.Plan]; m.Draft != nil && to != of[len(of)-1] {
		m.Draft.Steps = nil // a step belongs to one plan, and these never began
	}
	return m
}
