package page

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// This file shows who is a member, in a run whose script admits or expels.

// notAdmittedRole is the role of a newcomer's node until its admission. See roleCode.
const notAdmittedRole = 7

// beginWithout notes the capitals that are no founders.
func (m *machines) beginWithout(newcomers []string) {
	for _, c := range placesIn(m.capitals, newcomers) {
		m.machines[c].outside = notAdmittedRole
	}
}

// takeMembers follows the admissions and expulsions of an entry that a node has applied for the first time.
func (m *machines) takeMembers(e *terms.Entry) {
	for _, event := range e.Result.Events {
		if event.Kind != terms.EventAdmitted && event.Kind != terms.EventExpelled {
			continue
		}
		for _, c := range placesIn(m.capitals, event.Capitals) {
			m.machines[c].outside = 0
			if event.Kind == terms.EventExpelled {
				m.machines[c].outside = expelledRole
			}
		}
	}
}

// showRoles adds the roles that have changed. An expelled node keeps its role in Raft for as long as it votes.
// A node that is down shows that.
func (m *machines) showRoles(t float64, out *happenings) {
	for c := range m.machines {
		x := &m.machines[c]
		now := [2]float64{x.role, float64(x.term)}
		if x.outside != 0 && x.role != 0 && !slices.Contains(m.voters, c) {
			now[0] = x.outside
		}
		if now != x.shown {
			x.shown = now
			out.Roles = append(out.Roles, [4]float64{t, float64(c), now[0], now[1]})
		}
	}
}

// addOutsiders adds a span for each time in which a capital is expelled, or not admitted yet. Call it after addPlans.
func (p *plotter) addOutsiders(record []terms.Entry, newcomers []string, w wording.Words) {
	open := map[string]int{} // by capital: the index of its span
	begin := func(id string, from float64, order int, words ...string) {
		open[id] = len(p.Spans)
		p.Spans = append(p.Spans, span{Kind: spanExpelled, Lanes: placesIn(p.run.Capitals, []string{id}), Words: words,
			From: from, FromOrder: order, To: p.run.EndsAt, Open: true})
	}
	for _, id := range newcomers {
		begin(id, p.run.StartsAt, 0, "not admitted")
	}
	for i := range record {
		for _, e := range record[i].Result.Events {
			switch e.Kind {
			case terms.EventExpelled:
				begin(e.Capitals[0], p.exactly(float64(e.Time), i), p.entryOrders[i], expulsionLabels(&record[i], w)...)
			case terms.EventAdmitted:
				if at, wasOut := open[e.Capitals[0]]; wasOut {
					p.Spans[at].endAt(p.exactly(float64(e.Time), i), p.entryOrders[i])
				}
			}
		}
	}
}

// expulsionLabels names the plans that an expulsion has adopted. The longest label comes first.
func expulsionLabels(e *terms.Entry, w wording.Words) []string {
	var adopted []string
	_, events := e.SplitEvents()
	for _, x := range events {
		if x.Kind == terms.EventDecided && x.Detail == string(terms.Adopted) {
			adopted = append(adopted, wording.Clean(w.Plan(x.Plan)))
		}
	}
	if adopted == nil {
		return []string{"expelled"}
	}
	return []string{"expelled; adopted as a result: " + text.Join(adopted, "and"), "expelled"}
}

// hideOutsiders says nothing of a node's copy while its capital is no member, since it is not meant to have one.
func (p *plotter) hideOutsiders(all []holding) []holding {
	for _, s := range p.Spans {
		if s.Kind != spanExpelled {
			continue
		}
		for _, h := range all {
			if s.From <= h.at && (h.at < s.To || s.Open) {
				for _, c := range s.Lanes {
					h.nodes[c].applied = -1
				}
			}
		}
	}
	return all
}

// votersFor returns the voters of the newest configuration that a node has in its log or its snapshot.
func (f *detailFinder) votersFor(c int) []int {
	r := &f.replicas[c]
	for _, x := range slices.Backward(f.configurations) {
		if term, isInLog := r.log[x.index]; term == x.term || !isInLog && x.index <= r.commit {
			return x.voters
		}
	}
	return f.voters
}

// configuration is an entry of Raft's log that lists the voters.
type configuration struct {
	index, term uint64
	voters      []int
}

func configurationsIn(events []sim.Event, capitals []filmCapital) (all []configuration) {
	for i := range events {
		if e := &events[i]; e.Kind == sim.EventEntry && e.Content != nil && len(e.Content.Voters) > 0 {
			all = append(all, configuration{e.Index, e.RaftTerm, placesIn(capitals, e.Content.Voters)})
		}
	}
	return all
}
