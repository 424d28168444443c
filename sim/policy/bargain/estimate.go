package bargain

import (
	"cmp"
	"math"
	"slices"
)

// estimate returns how well a capital likes a deal, as far as its answers show. Each value has a for
// the texts with it that the capital could live with, and b for the objections that cite it. It
// counts (a+1) / (a+3b+2), so a value that nothing is known about counts one half. The estimate is
// the mean over the terms, less most of what even the worst deal has: else all deals would look
// nearly alike.
func (v *view) estimate(answers []placed) sum {
	a, b := v.newSum(), v.against
	for _, part := range b.parts {
		clear(part)
	}
	for _, x := range answers {
		d := v.deals[x.version]
		yes, no := x.weights(len(v.space))
		for i, k := range d {
			if k < 0 {
				continue
			}
			if a.parts[i][k] += yes; len(x.Citing) == 0 {
				b.parts[i][k] += no
			}
		}
		for n, id := range x.Citing {
			if i, has := v.axes[id]; has && d[i] >= 0 && !slices.Contains(x.Citing[:n], id) {
				b.parts[i][d[i]] += no
			}
		}
	}
	for i, part := range a.parts {
		for k, yes := range part {
			if no := b.parts[i][k]; yes+no > 0 {
				part[k] = (yes + 1) / (yes + float64(3*no) + 2)
			} else {
				part[k] = math.NaN()
			}
		}
		v.space[i].fill(part)
		for k := range part {
			part[k] /= float64(len(v.space))
		}
		a.base -= float64(0.9 * slices.Min(part))
	}
	return a
}

// weights returns what an answer adds to a for each value of its text, and to b for each value that
// it cites. An objection that cites nothing is against all terms.
func (x *Answer) weights(terms int) (yes, no float64) {
	share := 1 / float64(cmp.Or(len(x.Citing), terms))
	switch x.Stance {
	case Consents:
		return 1, 0
	case Abstains:
		return 0, 0
	case NotYet:
		return 0.5, share
	case TooLittle: // waiting will not cure it
		return 0, 3 * share
	case RedLines, HoldsBack:
		return 0, 1
	}
	return 0, share
}

// nearness returns a sum that is greatest for the deal that differs from the first text in the
// fewest terms. Among the other values of a term, it prefers those that are least likely to cross a
// red line of the voters.
func (v *view) nearness(t *Talks, voters []string) sum {
	f, fine := v.newSum(), v.newSum()
	for i := range f.parts {
		for k := range f.parts[i] {
			f.parts[i][k] = 1 / float64(len(v.space)+1) // all other values together count less than one unchanged term
		}
	}
	for _, id := range voters {
		v.noteFine(fine, t, id)
		for i, part := range f.parts {
			for k := range part {
				part[k] *= 1 - float64((1-fine.parts[i][k])/float64(1+len(voters)/8))
			}
		}
	}
	for i, first := range v.deals[0] {
		if first >= 0 {
			f.parts[i][first] = 1
		}
	}
	return f
}

// noteFine sets for each value how sure it is that the value alone is no red line of a capital: 0
// if the capital has called it one, and 1 if it has let the value pass.
func (v *view) noteFine(fine sum, t *Talks, capital string) {
	for i, part := range fine.parts {
		for k := range part {
			part[k] = math.NaN()
		}
		for n := range t.Versions {
			for _, x := range t.Versions[n].Answers {
				switch k := v.deals[n][i]; {
				case k < 0 || x.By != capital || x.lifted:
				case !slices.Contains(x.Citing, v.space[i].term.ID):
					if part[k] != 0 {
						part[k] = 1
					}
				case x.Stance == RedLines || x.Stance == HoldsBack || len(x.Citing) == 1:
					part[k] = 0
				default: // a red line together with other values
					part[k] = 0.4
				}
			}
		}
		v.space[i].fill(part)
	}
}

// fill replaces each NaN, which stands for a value that nothing is known about, by one half. But
// numbers and durations are like their neighbours: between two known values, the estimate lies on
// the line from one to the other, and beyond the last it fades to one half.
func (a *axis) fill(part []float64) {
	const unknown = 0.5
	first := 0
	if a.values[0].Kind == "" {
		first = 1
	}
	known := func(x float64) bool { return !math.IsNaN(x) }
	if a.isOrdered() && slices.ContainsFunc(part[first:], known) {
		at := func(k int) float64 { return float64(amount(a.values[k])) }
		width, left := at(len(part)-1)-at(first), -1
		for k := first; k < len(part); k++ {
			if known(part[k]) {
				left = k
				continue
			}
			// Both ends are a place and an estimate. A missing end lies a whole range away.
			right := slices.IndexFunc(part[k:], known)
			var x0, y0, x1, y1 float64
			switch {
			case left < 0:
				x0, y0, x1, y1 = at(k+right)-width, unknown, at(k+right), part[k+right]
			case right < 0:
				x0, y0, x1, y1 = at(left), part[left], at(left)+width, unknown
			default:
				x0, y0, x1, y1 = at(left), part[left], at(k+right), part[k+right]
			}
			part[k] = y0 + (y1-y0)*(at(k)-x0)/max(1, x1-x0)
		}
	}
	for k := range part {
		if !known(part[k]) {
			part[k] = unknown
		}
	}
}
