package page

import (
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// offers is what the rules let the control panel offer at the end of the record. All lists of capitals have ids.
type offers struct {
	Plans    map[string]planOffers `json:"plans"`              // by id
	Requests []extension           `json:"requests,omitempty"` // those that are open
}

type planOffers struct {
	VetoHolders []string    `json:"vetoHolders,omitempty"`
	Rivals      string      `json:"rivals,omitempty"`     // in words
	Extensions  []extension `json:"extensions,omitempty"` // of its vote, or of its agreement and its obligations
}

// extension has the arguments of "parley extend", and the capitals that can run it.
type extension struct {
	Text    string   `json:"text"`
	Subject string   `json:"subject,omitempty"` // a plan or a step
	For     string   `json:"for,omitempty"`
	Version int      `json:"version,omitempty"` // only for a vote, so that a late move cannot extend the agreement
	By      []string `json:"by,omitempty"`
}

// ampleTime reaches past any deadline, also that of an obligation which is long overdue.
const ampleTime = 100 * 365 * terms.Day

// currentOffers computes the offers once for each move, since that tries many moves.
func (l *Live) currentOffers() *offers {
	if l.offers == nil {
		l.offers = offersOf(l.politics.conference.State, l.politics.words)
	}
	return l.offers
}

func offersOf(s *terms.State, w wording.Words) *offers {
	all := &offers{Plans: map[string]planOffers{}}
	members := terse.Each(s.Members(), func(c terms.Capital) string { return c.ID })
	for _, v := range s.Plans() {
		offer := func(words, step string, length terms.Moment, capitals []string) extension {
			x := extension{Text: wording.Clean(words), Subject: v.ID, For: length.String()}
			if length.At == 0 {
				x.For = scenarios.WriteValue(terms.Span(length.After)) // the command refuses a bare m
			}
			m := terms.Move{Verb: terms.VerbExtend, Plan: v.ID, Step: step, For: length.After, Until: length.At}
			if step != "" {
				x.Subject = step
			} else if v.Outcome == terms.Open {
				x.Version, m.Version = v.Version, v.Version
			}
			x.By = terse.Filter(capitals, func(id string) bool { return accepts(s, m, id) })
			return x
		}
		own := planOffers{Rivals: text.Join(terse.Each(s.RivalsOf(v.ID), w.Plan), "and")}
		own.VetoHolders = terse.Filter(members, func(id string) bool { return s.MayVeto(v.ID, id) })
		ample := terms.Moment{After: ampleTime}
		switch a := v.Agreement; {
		case v.Outcome == terms.Open:
			own.Extensions = []extension{offer("the vote", "", ample, members)}
		case a != nil && a.Status == terms.InForce:
			own.Extensions = []extension{offer("the agreement", "", ample, members)}
			for _, step := range s.Draft(v.ID).Steps {
				if !slices.ContainsFunc(own.Extensions[1:], func(x extension) bool { return x.Subject == step.ID }) { // a duty of several has parts
					own.Extensions = append(own.Extensions, offer(w.Step(step.ID), step.ID, ample, members))
				}
			}
		}
		all.Plans[v.ID] = own
		for _, r := range s.RequestsOn(v.ID) {
			if !r.Ended {
				all.Requests = append(all.Requests, offer(w.Plan(v.ID)+": "+w.Request(r), r.Step, r.For, wording.Without(members, r.Agreed)))
			}
		}
	}
	for _, words := range w.MemberRequests() {
		all.Requests = append(all.Requests, extension{Text: wording.Clean(words)})
	}
	return all
}

// accepts tries a capital's move on a copy of the state.
func accepts(s *terms.State, m terms.Move, capital string) bool {
	m.Conference, m.History, m.Time = s.Charter().Conference, s.History(), s.Now()
	m.Capital, m.Number = capital, s.LastNumber(capital)+1
	return !s.Clone().Apply(&m).Refused
}
