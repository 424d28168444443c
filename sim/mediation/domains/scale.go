package domains

import (
	"cmp"
	"fmt"
	"math"
	"math/big"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// rows returns a row of utilities for each issue, and a last row with the reservation value. The
// last row is empty if the profile has no reservation value.
func (p *Profile) rows() [][]*big.Rat {
	last := slices.DeleteFunc([]*big.Rat{p.Reservation}, func(r *big.Rat) bool { return r == nil })
	return append(slices.Clip(p.Utility), last)
}

// scale turns all utilities into points. To do so, it multiplies them by a factor, which is the
// same for all parties. The factor is the smallest whole number with which the points need at most
// six decimal places. If the points would then be too large for the type terms.Number, the factor
// is a power of ten, and the points can be a little too high or too low. The result has the points
// by profile, by row (see [Profile.rows]) and by value.
func (d *Domain) scale() (factor *big.Rat, points [][][]string) {
	var utilities []*big.Rat
	// The loop adds up the greatest absolute value of each row, for all parties. The sum begins
	// above 0, because it is a divisor below.
	sum := big.NewRat(1, 1_000_000)
	for i := range d.Profiles {
		for _, row := range d.Profiles[i].rows() {
			most := new(big.Rat)
			for _, u := range row {
				if size := new(big.Rat).Abs(u); size.Cmp(most) > 0 {
					most = size
				}
			}
			sum.Add(sum, most)
			utilities = append(utilities, row...)
		}
	}
	exact, million := commonDivisor(utilities).Denom(), big.NewInt(int64(terms.One))
	factor = new(big.Rat).SetFrac(exact, new(big.Int).GCD(nil, nil, exact, million))
	// A scenario counts points in millionths, as whole numbers of 64 bits. So that every sum fits,
	// the points of all parties together are limited to 2,000,000,000,000.
	if most := new(big.Rat).Quo(big.NewRat(2_000_000_000_000, 1), sum); factor.Cmp(most) > 0 {
		size, _ := most.Float64()
		factor, _ = new(big.Rat).SetString(fmt.Sprintf("1e%.0f", math.Floor(math.Log10(size))))
		d.addLoss("points", "the utilities have too many digits for a scenario, so the points may differ a little from %s times the utilities", decimal(factor))
	}
	for i := range d.Profiles {
		rows := d.Profiles[i].rows()
		text, least, last := make([][]string, len(rows)), new(big.Rat), len(rows)-1
		same := unroundedFactor(slices.Concat(rows...), factor) // one factor for the whole profile, if possible
		for j, row := range rows {
			ratio := cmp.Or(same, unroundedFactor(row, factor), factor)
			scores := make([]*big.Rat, len(row))
			for k, u := range row {
				scores[k] = new(big.Rat).SetFrac(inMillionths(new(big.Rat).Mul(u, ratio)), million)
				text[j] = append(text[j], decimal(scores[k]))
			}
			if len(row) > 0 {
				least.Add(least, slices.MinFunc(scores, (*big.Rat).Cmp))
			}
		}
		if text[last] == nil && least.Sign() < 0 {
			text[last] = []string{decimal(least)}
			d.addLoss(d.Profiles[i].Name, "the file has no reservation value, so the party accepts every deal: its walk_away is the score of the worst deal")
		}
		points = append(points, text)
	}
	return factor, points
}

// unroundedFactor returns a number near the given factor. Utilities times this number have at most
// six decimal places, so the points need no rounding. If one such number fits a whole profile,
// deals of equal utility also have equal points. It returns nil if no such number is near enough.
func unroundedFactor(utilities []*big.Rat, factor *big.Rat) *big.Rat {
	step := new(big.Rat).Mul(commonDivisor(utilities), factor)
	whole := inMillionths(step)
	rounded := new(big.Rat).SetFrac(whole, big.NewInt(int64(terms.One)))
	switch {
	case rounded.Cmp(step) == 0:
		return factor
	case whole.Cmp(big.NewInt(1_000_000_000)) < 0: // the factor could change by more than 0.5e-9 of its value
		return nil
	}
	return rounded.Quo(rounded, step).Mul(rounded, factor)
}

// commonDivisor returns the greatest number of which all given numbers are whole multiples: 0.25
// for 0.5 and 0.75. If the numbers have too many digits, the last numbers of the list are ignored.
// The result is then so small that [Domain.scale] takes a power of ten as the factor.
func commonDivisor(numbers []*big.Rat) *big.Rat {
	top, bottom := new(big.Int), big.NewInt(1)
	for _, n := range numbers {
		top.GCD(nil, nil, top, new(big.Int).Abs(n.Num()))
		if bottom = lcm(bottom, n.Denom()); bottom.BitLen() > 4096 {
			break
		}
	}
	return new(big.Rat).SetFrac(top, bottom)
}

// inMillionths converts n to millionths, and rounds them to a whole number: 2.5 becomes 2500000.
func inMillionths(n *big.Rat) *big.Int {
	x := new(big.Rat).Mul(n, big.NewRat(int64(terms.One), 1))
	x.Add(x, big.NewRat(1, 2))
	return new(big.Int).Div(x.Num(), x.Denom()) // rounds down, also below zero
}

// lcm returns the least common multiple.
func lcm(a, b *big.Int) *big.Int {
	return new(big.Int).Mul(a, new(big.Int).Quo(b, new(big.Int).GCD(nil, nil, a, b)))
}
