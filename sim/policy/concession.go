package policy

import (
	"cmp"
	"math"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// A capital can lower its demands with time. It then uses the tactic of Faratin, Sierra and
// Jennings ("Negotiation decision functions for autonomous agents", Robotics and Autonomous Systems
// 24, 1998, section 4.1, the polynomial family). At the time t after the start, the capital has
// given up this part of its demands:
//
//	alpha(t) = kappa + (1 - kappa) * (min(t, T) / T) ^ (1 / beta)
//
// After the time T, it gives up nothing more. In the scenario, kappa is Concession.Initial, and
// beta is Concession.Exponent. With beta below 1 (Boulware), the capital concedes late. With beta
// above 1 (conceder), it concedes early. At the time t, it accepts a text that has at least this
// score:
//
//	best - alpha(t) * (best - walkAway)
//
// Here best is the result of BestScore, and walkAway is the lowest score that the capital ever
// accepts.

// TimeToReach returns how much time passes from the start until a capital has given up a part of
// its demands. The parameter "alpha" is this part, such as 0.5 for half. The parameter "period" is
// T in the formula above: the time after which the capital gives up nothing more. The result is
// rounded up to whole minutes, but it is never longer than period.
func TimeToReach(c *model.Concession, alpha float64, period terms.Duration) terms.Duration {
	if alpha <= c.Initial {
		return 0
	}
	if alpha >= 1 || c.Initial >= 1 {
		return period
	}
	x := math.Pow((alpha-c.Initial)/(1-c.Initial), c.Exponent)
	minutes := math.Ceil(x * float64(period) / float64(terms.Minute))
	return min(terms.Duration(minutes)*terms.Minute, period)
}

// ScoreOf returns what a text, the terms of a plan, is worth to a capital: the sum of the points of
// all lines in the score sheet whose condition holds.
func ScoreOf(scores []model.Score, text []terms.Setting) terms.Number {
	var at map[string]int // so that a long text is not searched for each line
	if len(text) > 40 {
		at = make(map[string]int, len(text))
		for i := range slices.Backward(text) {
			at[text[i].Term] = i + 1
		}
	}
	var sum terms.Number
	var own []terms.Setting // the setting of the line's term, if the text has one
	for k := range scores {
		s := &scores[k]
		if term := s.Test.Term; k == 0 || term != scores[k-1].Test.Term {
			i := at[term] - 1
			if at == nil {
				i = slices.IndexFunc(text, func(x terms.Setting) bool { return x.Term == term })
			}
			own = text[max(i, 0) : i+1]
		}
		if s.Test.Holds(own) {
			sum += s.Points
		}
	}
	return sum
}

// BestScore returns an upper limit for the score of any text. A text has only one value for a term.
// So of the lines "force: un" and "force: none" in a score sheet, only the better one counts. But
// comparisons such as "troops: >= 5000" can hold together, and so can lines about a set of
// capitals. So each line of these two kinds counts if its points are positive.
func BestScore(scores []model.Score) terms.Number {
	best := map[string]terms.Number{}
	var sum terms.Number
	for _, s := range scores {
		if s.Test.Op == terms.OpIn && s.Test.Values[0].Kind != terms.KindSet {
			best[s.Term] = max(best[s.Term], s.Points)
		} else {
			sum += max(s.Points, 0)
		}
	}
	for _, points := range best {
		sum += points
	}
	return sum
}

// timeToAccept returns how much time passes from the start until a capital with a concession
// accepts a score that is not below its walk-away.
func timeToAccept(c *model.Concession, score, best, walkAway terms.Number, horizon terms.Duration) terms.Duration {
	if best <= walkAway || score >= best {
		return 0
	}
	return TimeToReach(c, float64(best-score)/float64(best-walkAway), cmp.Or(c.Over, horizon))
}
