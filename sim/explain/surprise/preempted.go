package surprise

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
)

// Ballot is one capital's part in the vote on one version of a plan, in one stage.
type Ballot struct {
	Capital, Plan string
	Version       int
	Stage         string
}

// Preemptions returns the scripted votes that came after a vote by the same capital's policy, each with
// the ballot that the policy had cast. A no after the deadline is left out, because it is about the agreement.
func Preemptions(r *sim.Report) map[*sim.Played]Ballot {
	type voter struct{ capital, plan string }
	f := &finder{plans: map[string]*plan{}}
	byPolicy, all := map[voter][]*vote{}, map[*sim.Played]Ballot{}
	for i := range r.Timeline {
		item := &r.Timeline[i]
		if m := item.Move; item.Kind == sim.ItemMove && m != nil {
			p, who := f.plan(m.Plan), voter{m.Capital, m.Plan}
			switch {
			case !m.IsAnswer() || p.latest() == nil || p.extending:
			case m.Policy && m.Code == "":
				byPolicy[who] = append(byPolicy[who], p.latest())
			case !m.Policy:
				if v := p.meantBy(m, byPolicy[who]); v != nil {
					all[m] = Ballot{m.Capital, m.Plan, v.opened.Version, v.opened.Stage}
				}
				delete(byPolicy, who)
			}
			p.noteMove(item)
		}
		for k := range item.Events {
			f.plan(item.Events[k].Plan).follow(&item.Events[k])
		}
	}
	return all
}

// meantBy returns the first of a policy's votes that a scripted move could have cast instead, or nil.
func (p *plan) meantBy(m *sim.Played, byPolicy []*vote) *vote {
	last := p.voteFor(&m.Move)
	if !slices.Contains(byPolicy, last) || m.Code == terms.RefusedVersion {
		return nil
	}
	for _, v := range byPolicy {
		if v.opened.Version == last.opened.Version && v.hadTimeFor(m) {
			return v
		}
	}
	if m.Verb == terms.VerbConsent { // whoever consents late had not consented in time
		return last
	}
	return nil
}
