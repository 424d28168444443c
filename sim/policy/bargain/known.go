package bargain

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// known is what the record says about the deals that cannot pass.
type known struct {
	*view
	round     *round
	voters    []string   // of all stages that a new text must pass
	seats     [][]int    // by stage and voter of its ballot: the index in voters
	away      []bool     // by voter
	answers   [][]placed // by voter: those that it has not taken back, in the record's order
	positions []terms.Position
	bans      []ban
	lost      []refusal
}

// placed is an answer with the index of its version.
type placed struct {
	*Answer
	version int
}

// refusal says that a voter refuses one whole deal.
type refusal struct {
	by   int
	deal deal
}

// newKnown collects the refusals in the record. With onlyFirm, it leaves out objections without a
// known reason, since a capital can take those back.
func newKnown(v *view, r *round, onlyFirm bool) *known {
	k := &known{view: v, round: r, bans: slices.Clone(v.links)}
	index := map[string]int{}
	for _, b := range r.ahead {
		var seats []int
		for _, x := range b.Voters() {
			i, has := index[x.ID]
			if !has {
				index[x.ID] = len(k.voters)
				i, k.voters, k.away = len(k.voters), append(k.voters, x.ID), append(k.away, r.isAway(x.ID))
			}
			seats = append(seats, i)
		}
		k.seats = append(k.seats, seats)
	}
	k.positions, k.answers = make([]terms.Position, len(k.voters)), make([][]placed, len(k.voters))
	for n := range r.Versions {
		x := &r.Versions[n]
		for j := range x.Answers {
			a := &x.Answers[j]
			by, votes := index[a.By]
			if !votes || a.lifted {
				continue
			}
			k.answers[by] = append(k.answers[by], placed{a, n})
			switch {
			case !a.Stance.Against() || a.Stance == NotYet || x.StanceOf(a.By) == Consents:
			case (a.Stance == RedLines || a.Stance == HoldsBack) && len(a.Citing) > 0:
				for i := range a.Citing {
					k.ban(by, v.deals[n], a.Citing[i:i+1])
				}
			case (a.Stance == RedLine || a.Stance == Vetoes) && len(a.Citing) > 0:
				k.ban(by, v.deals[n], a.Citing)
			case a.Stance == TooLittle || !onlyFirm:
				k.lost = append(k.lost, refusal{by, v.deals[n]})
			}
		}
	}
	for _, text := range r.refused {
		k.lost = append(k.lost, refusal{always, v.locate(text)})
	}
	return k
}

// ban notes that a voter refuses the values that some terms have in a deal.
func (k *known) ban(by int, d deal, citing []string) {
	b := ban{by: by}
	for _, id := range citing {
		i := k.find(id)
		if d[i] < 0 {
			return
		}
		m := match{i, make([]bool, len(k.space[i].values))}
		m.values[d[i]] = true
		b.on = append(b.on, m)
	}
	k.bans = append(k.bans, b)
}

// passes reports whether a deal passes all stages if everybody consents who is present and does not
// refuse it.
func (k *known) passes(refuses []int) bool {
	for n, b := range k.round.ahead {
		positions := k.positions[:len(k.seats[n])]
		for i, by := range k.seats[n] {
			switch {
			case k.away[by]:
				positions[i] = terms.Absent
			case refuses[by] > 0:
				positions[i] = terms.Object
			default:
				positions[i] = terms.Consent
			}
		}
		if !b.Wins(positions) {
			return false
		}
	}
	return true
}

// needs reports whether no deal passes that a voter refuses.
func (k *known) needs(id string) bool {
	refuses := make([]int, len(k.voters))
	refuses[slices.Index(k.voters, id)] = 1
	return !k.passes(refuses)
}

// search returns a search among the deals that could still pass and that no further ban rules out.
// weigh is as in the type search, and can be nil.
func (k *known) search(sums []sum, further []ban, weigh func(deal) float64) *search {
	s := &search{space: k.space, sums: sums, bans: slices.Concat(k.bans, further), passes: k.passes, refuses: make([]int, len(k.voters))}
	s.weigh = func(d deal) float64 {
		var refuses []int
		for _, x := range k.lost {
			switch {
			case !slices.Equal(x.deal, d):
				continue
			case x.by == always:
				return 0
			case refuses == nil:
				refuses = slices.Clone(s.refuses)
			}
			refuses[x.by]++
		}
		switch {
		case refuses != nil && !k.passes(refuses):
			return 0
		case weigh == nil:
			return 1
		}
		return weigh(d)
	}
	return s
}
