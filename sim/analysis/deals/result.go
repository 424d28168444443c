package deals

import (
	"cmp"
	"encoding/json"
	"math/big"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/report/chart"
)

// Result is the analysis of a scenario's deals.
type Result struct {
	Plan  string `json:"plan,omitempty"`  // id of the plan: a deal must pass all stages of this plan's procedure; "" without a plan
	Stage string `json:"stage,omitempty"` // name of the last stage; "" if the file has no procedure
	Rule  string `json:"rule,omitempty"`  // rule of this stage, in words

	Space            *Count            `json:"space"`               // all deals, except those that a link between terms forbids
	Exact            bool              `json:"exact"`               // always true: no figure is an estimate
	Passing          *Count            `json:"passing"`             // deals that pass all stages; nil without a rule
	Unanimous        *Count            `json:"unanimous"`           // deals that no capital with a vote refuses; a capital does not count if the file does not say what it accepts
	AcceptedBy       map[string]*Count `json:"accepted_by"`         // by capital: deals that it accepts
	AcceptedByAllBut map[string]*Count `json:"accepted_by_all_but"` // by capital: deals that all others accept
	RefusedByOnly    map[string]*Count `json:"refused_by_only"`     // by capital: deals that only this capital refuses

	Accepted []Deal `json:"accepted"` // the deals that all capitals accept, sorted by the values of their terms
	// The next four lists (see the package comment) have only deals that Admissible counts.
	Pareto      []Deal `json:"pareto"`       // the Pareto frontier; if it is too long to list, deals that all accept have priority
	Nash        []Deal `json:"nash"`         // of the deals without a negative surplus (score minus walk-away): those with the greatest product of surpluses
	Egalitarian []Deal `json:"egalitarian"`  // the deals whose smallest surplus (score minus walk-away) is the greatest
	GreatestSum []Deal `json:"greatest_sum"` // the deals with the greatest sum of scores
	// Counts says how many deals belong in each of these lists. A long list has only some of them.
	Counts struct {
		Accepted    List `json:"accepted"`
		Pareto      List `json:"pareto"`
		Nash        List `json:"nash"`
		Egalitarian List `json:"egalitarian"`
		GreatestSum List `json:"greatest_sum"`
	} `json:"counts"`

	Admissible       *Count   `json:"admissible"`                            // deals that respect the red lines and needs of all capitals with a sheet
	Unscored         []string `json:"unscored,omitempty"`                    // capitals that can vote, but the file does not say what they accept
	PassingIfConsent *Count   `json:"passing_if_unscored_consent,omitempty"` // deals that pass if the capitals in Unscored consent
	Links            int      `json:"links"`                                 // number of links between terms, such as "if force is un, then troops is at least 5000"
	Terms            []Term   `json:"terms"`                                 // the terms that deals set
	Parties          []Party  `json:"parties"`                               // the capitals with a score sheet

	OpenedBy     []Opening `json:"opened_by,omitempty"`     // each opening would lead to a deal that all capitals accept; none if there is such a deal already
	Openings     *Count    `json:"openings,omitempty"`      // number of all openings, if some are not listed
	MoreOpenings bool      `json:"more_openings,omitempty"` // some openings are not listed
	Notes        []string  `json:"notes,omitempty"`         // what was assumed or left out

	m            *space         // the model from which the result was computed
	plot         *chart.Scatter // what deals are worth to two capitals; nil if there are fewer than two score sheets
	acceptedRows []Deal         // the first deals of Accepted, one for each combination of value classes: see deal
	scoresRefuse bool           // some deal is refused only because it is worth too few points

	refusesEveryFullDeal bool // there are deals that settle all terms, and each is refused
}

// Count is a number of deals. In JSON, a count above 2^53 is a string, since many readers of JSON
// would lose digits.
type Count struct{ big.Int }

// MarshalJSON writes the count as a number or, above 2^53, as a string: see [Count].
func (c *Count) MarshalJSON() ([]byte, error) {
	if c.IsUint64() && c.Uint64() <= 1<<53 {
		return []byte(c.String()), nil
	}
	return json.Marshal(c.String())
}

// List says how long a list of deals in a [Result] is, and how many deals belong in that list. It
// does not have the deals themselves.
type List struct {
	Deals     *Count `json:"deals"`               // how many deals belong in the list, also those that it leaves out
	Exact     bool   `json:"exact"`               // always true: Deals is known to be all of them, also if the list is shorter
	Unanimous *Count `json:"unanimous,omitempty"` // only for the Pareto frontier: its deals that all capitals accept
	Listed    *int   `json:"listed,omitempty"`    // length of the list; nil if it has all deals
}

// Term is a term that deals can set.
type Term struct {
	ID     string `json:"id"`
	Values *Count `json:"values"` // how many values of the term are counted; if a deal can leave the term out, this counts as one more
}

// Party is a capital with a score sheet, which says how many points each value of a term gives.
type Party struct {
	Capital       string       `json:"capital"`
	WalkAway      terms.Number `json:"walk_away"`        // the lowest score that the capital accepts
	Least         terms.Number `json:"least"`            // the lowest score of any deal, even if a link between terms forbids the deal
	Greatest      terms.Number `json:"greatest"`         // the highest score of any deal, even if a link between terms forbids the deal
	UnscoredTerms []string     `json:"silent,omitempty"` // terms for which its sheet gives no points
}

// Deal is a deal with its scores. Some fields are set only in some lists of a [Result].
type Deal struct {
	Terms   Text                   `json:"terms"`                   // each term of the deal with its value
	Scores  map[string]json.Number `json:"scores"`                  // by capital
	Product json.Number            `json:"product,omitempty"`       // only in Result.Nash: the product of the surpluses (score minus walk-away)
	Least   json.Number            `json:"least_surplus,omitempty"` // only in Result.Egalitarian: the smallest surplus (score minus walk-away)
	Sum     json.Number            `json:"sum,omitempty"`           // only in Result.GreatestSum: the sum of the scores
	Refused []string               `json:"refused_by,omitempty"`    // capitals that refuse the deal

	index  int            // says to which combination of value classes the deal belongs: see deal.index
	values []uint64       // the number of each term's value: see axis
	scores []terms.Number // in the order of Result.Parties
}

// Text has the terms of a deal, with their values. In JSON, the values are written as in a scenario
// file: true, 10000, "30d", ["london", "paris"].
type Text []terms.Setting

// MarshalJSON writes an object with a key for each term.
func (t Text) MarshalJSON() ([]byte, error) {
	object := map[string]any{}
	for _, s := range t {
		switch s.Value.Kind {
		case terms.KindFlag:
			object[s.Term] = s.Value.Flag
		case terms.KindQuantity:
			object[s.Term] = json.Number(s.Value.Quantity.String())
		case terms.KindSet:
			object[s.Term] = append([]string{}, s.Value.Set...)
		default:
			object[s.Term] = s.Value.String()
		}
	}
	return json.Marshal(object)
}

// newResult returns a result that describes the rule, the terms and the score sheets.
func (m *space) newResult() *Result {
	r := &Result{m: m, Exact: true, Links: len(m.scenario.Requirements), Notes: m.notes,
		AcceptedBy: map[string]*Count{}, AcceptedByAllBut: map[string]*Count{}, RefusedByOnly: map[string]*Count{}}
	if m.procedure != nil {
		r.Plan, r.Stage, r.Rule, r.Unscored = m.plan, m.lastStage().Name, m.lastStage().Rule.String(), m.unscored()
	}
	for _, a := range m.axes {
		t := Term{ID: a.term.ID, Values: &Count{}}
		for _, c := range a.classes {
			t.Values.Add(&t.Values.Int, c.size)
		}
		r.Terms = append(r.Terms, t)
	}
	for j, sheet := range m.scoredParties {
		p := Party{Capital: sheet.Capital, WalkAway: m.walkAways[j]}
		for _, a := range m.axes {
			byPoints := func(x, y valueClass) int { return cmp.Compare(x.points[j], y.points[j]) }
			p.Least += slices.MinFunc(a.classes, byPoints).points[j]
			p.Greatest += slices.MaxFunc(a.classes, byPoints).points[j]
			if !slices.ContainsFunc(sheet.Scores, func(s model.Score) bool { return s.Term == a.term.ID }) {
				p.UnscoredTerms = append(p.UnscoredTerms, a.term.ID)
			}
		}
		r.Parties = append(r.Parties, p)
	}
	return r
}

// setBestDeals adds the lists of the best deals to a result, such as those with the greatest sum of
// scores. The parameter "pareto" has the indexes of the deals on the Pareto frontier.
func (c *dealCounter) setBestDeals(r *Result, pareto []int) {
	m := c.model
	r.Nash, r.Counts.Nash = m.listDeals(&c.nash.dealGroup)
	r.Egalitarian, r.Counts.Egalitarian = m.listDeals(&c.egalitarian.dealGroup)
	r.GreatestSum, r.Counts.GreatestSum = m.listDeals(&c.greatestSum.dealGroup)
	for i := range r.Nash {
		r.Nash[i].Product = decimal(c.nash.value, decimals*len(m.scoredParties))
	}
	for i := range r.Egalitarian {
		r.Egalitarian[i].Least = decimal(c.egalitarian.value, decimals)
	}
	for i := range r.GreatestSum {
		r.GreatestSum[i].Sum = decimal(c.greatestSum.value, decimals)
	}
	var all, accepted, refused dealGroup
	for d := range m.dealsAt(pareto) {
		if m.accepted(d) {
			accepted.add(d)
		} else {
			refused.add(d)
		}
	}
	all.count.Add(&accepted.count, &refused.count)
	all.indexes = append(accepted.indexes, refused.indexes...)
	r.Pareto, r.Counts.Pareto = m.listDeals(&all)
	r.Counts.Pareto.Unanimous = &Count{accepted.count}
}

// decimals is how many decimal places a [terms.Number] has.
const decimals = 6

// decimal moves the decimal point of n to the left: 28500 and 3 places give "28.5".
func decimal(n *big.Int, places int) json.Number {
	x := new(big.Rat).SetFrac(n, new(big.Int).Exp(big.NewInt(10), big.NewInt(int64(places)), nil))
	return json.Number(strings.TrimSuffix(strings.TrimRight(x.FloatString(places), "0"), "."))
}
