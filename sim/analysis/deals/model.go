package deals

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"math/big"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/report/wording"
	prose "github.com/parley-sim/parley/sim/text"
)

// MaxDeals limits how many deals are compared, since each of them takes time. If no capital and
// no link between terms treats two values differently, the two count as one value.
const MaxDeals = 5_000_000

// space has the terms of a scenario, and the reasons of each capital to refuse a deal.
type space struct {
	scenario *model.Scenario
	words    wording.Words      // writes names, terms and values for people
	axes     []axis             // the possible values of each term that deals can set, in the order of the charter's terms
	progress func(part float64) // receives how far the method deals has come; can be nil
	partial  bool               // deals that leave out a term could matter, but there are too many to count them
	notes    []string           // what a reader must know about the counted deals, such as values that were left out

	scoredParties []*model.Party // capitals with a score sheet or a walk-away, if they have a vote
	walkAways     []terms.Number // the lowest score that each of the scoredParties accepts, in their order
	walks         []bool         // whether each of them refuses a deal with a lower score

	judges     []judge        // first the capitals with a sheet, in the order of scoredParties
	judgeOf    map[string]int // from capitals to indexes of judges
	conditions []condition    // everything that a deal can break, such as a red line

	needs   set // the set of all needs; unlike a red line, a need is broken if its tests do not hold
	limits  set // the set of red lines and needs of capitals with a sheet; a high score cannot outweigh them
	reasons set // the set of reasons to refuse a deal: all conditions except those of kind reserved

	plan      string           // id of the plan that the deals are about; "" without a plan
	procedure *terms.Procedure // a deal must pass all stages of this procedure; nil if the file has none
	votes     func(capital string) bool

	vote, hopeful *feasible.Vote // the vote, and the vote if those consent of which the file says nothing
}

// judge says which deals a capital accepts. Capitals without a score sheet share a judge if they
// have the same policy.
type judge struct {
	capitals   []string // one capital, or several with the same policy
	conditions set      // a set of conditions; the judge accepts a deal that breaks none of them

	never bool // it has a condition of the kind refusesAll
}

// condition is something that a deal can break, such as a red line. A capital refuses each deal
// that breaks one of its conditions. Conditions of the kind "reserved" are different: a deal that
// breaks them can need more consents, but no capital refuses it for this reason.
//
// The first conditions of a model are the walk-aways, in the order of the score sheets. A walk-away
// is the lowest score that a capital accepts.
type condition struct {
	judge int          // the index of the judge that refuses; not used for reserved terms
	kind  string       // walkAway, redLine, need, refusesAll or reserved
	tests []terms.Test // for a red line, a need or a reserved term; nil for the other kinds
}

// The kinds of condition.
const (
	walkAway   = "walk_away" // broken if the score of the deal is lower than the walk-away
	redLine    = "red_line"  // broken if all tests hold
	need       = "need"      // broken unless all tests hold
	refusesAll = "policy"    // always broken, since the policy consents to nothing
	reserved   = "reserved"  // broken if the deal sets a term that is reserved to some capitals: then these may have to consent, too
)

// ErrNoSheets is returned if no capital has a score sheet, or if only capitals without a vote have one.
var ErrNoSheets = errors.New("no capital has a score sheet (not counting observers and others that do not vote), " +
	"so deals cannot be compared; add \"scores:\" under a capital")

// ErrNoTerms is returned if there is no term that deals could set.
var ErrNoTerms = errors.New("no score sheet lists a term, so there are no deals to compare; add a term to a capital's \"scores:\"")

// ErrTooMany is returned if there are more deals than [MaxDeals]. The error that wraps it says
// which terms to leave out.
var ErrTooMany = errors.New("too many deals to compare")

// newModel reads what a scenario says about deals. It returns an error if they cannot be compared.
func newModel(ctx context.Context, s *model.Scenario, o Options) (*space, error) {
	plan, proc, err := choosePlan(s, o)
	if err != nil {
		return nil, err
	}
	m := &space{scenario: s, words: wording.WordsIn(s), judgeOf: map[string]int{}, procedure: proc}
	if plan != nil {
		m.plan = plan.ID
	}
	m.votes = func(id string) bool {
		return proc == nil || slices.ContainsFunc(proc.Stages, func(st terms.Stage) bool { return slices.Contains(st.Members, id) }) ||
			slices.ContainsFunc(s.Charter.Terms, func(t terms.Term) bool { return slices.Contains(t.ReservedTo, id) })
	}
	if m.addWithSheet(); len(m.scoredParties) == 0 {
		return nil, ErrNoSheets
	}
	m.addWithoutSheet()
	named, optional := m.namedValues(plan)
	for i := range s.Charter.Terms {
		t := &s.Charter.Terms[i]
		if values, ok := named[t.ID]; ok {
			a, note, err := newAxis(t, &s.Charter, values, optional[t.ID])
			if err != nil {
				return nil, err
			}
			if note != "" {
				m.notes = append(m.notes, note)
			}
			m.axes = append(m.axes, a)
		}
	}
	if len(m.axes) == 0 {
		return nil, ErrNoTerms
	}
	if err := m.checkPoints(); err != nil {
		return nil, err
	}
	reasons := len(m.conditions)
	for _, a := range m.axes {
		if len(a.term.ReservedTo) > 0 {
			m.conditions = append(m.conditions, condition{kind: reserved, tests: []terms.Test{{Term: a.term.ID, Op: terms.OpSet}}})
		}
	}
	for j := range m.judges {
		m.judges[j].conditions = newSet(len(m.conditions))
		for _, id := range m.judges[j].capitals {
			m.judgeOf[id] = j
		}
	}
	m.reasons, m.needs, m.limits = newSet(len(m.conditions)), newSet(len(m.conditions)), newSet(len(m.conditions))
	for i, c := range m.conditions[:reasons] {
		m.reasons.add(i)
		m.judges[c.judge].conditions.add(i)
		if c.kind == need {
			m.needs.add(i)
		}
		if (c.kind == redLine || c.kind == need) && c.judge < len(m.scoredParties) {
			m.limits.add(i)
		}
	}
	if proc != nil {
		if err := m.setVotes(ctx); err != nil {
			return nil, err
		}
	}
	return m, m.classifyAll()
}

// choosePlan returns the plan that the deals are about, and the procedure that decides on them. If
// the options name neither, it takes the first plan or, if there are no plans, the first procedure.
func choosePlan(s *model.Scenario, o Options) (plan *model.Plan, proc *terms.Procedure, err error) {
	if o.Plan == "" && o.Procedure == "" && len(s.Plans) > 0 {
		o.Plan = s.Plans[0].ID
	}
	switch {
	case o.Plan != "":
		if plan = s.Plan(o.Plan); plan == nil {
			return nil, nil, fmt.Errorf("unknown plan %q", o.Plan)
		}
		proc = s.Charter.Procedure(plan.Draft.Procedure)
	case o.Procedure != "":
		if proc = s.Charter.Procedure(o.Procedure); proc == nil {
			return nil, nil, fmt.Errorf("unknown procedure %q", o.Procedure)
		}
	case len(s.Charter.Procedures) > 0:
		proc = &s.Charter.Procedures[0]
	}
	return plan, proc, nil
}

// addWithSheet adds a [judge] for each capital with a score sheet or a walk-away, if they have a vote.
// It adds the walk-aways, red lines and needs of these capitals to m.conditions.
func (m *space) addWithSheet() {
	for i := range m.scenario.Parties {
		p := &m.scenario.Parties[i]
		switch {
		case len(p.Scores) == 0 && p.WalkAway == nil:
			continue
		case m.scenario.Charter.Capital(p.Capital).Role == terms.Observer:
			m.notes = append(m.notes, m.words.Name(p.Capital)+" is an observer, so its score sheet does not count")
			continue
		case !m.votes(p.Capital):
			m.notes = append(m.notes, m.words.Name(p.Capital)+" does not vote, so its score sheet does not count")
			continue
		}
		var walk terms.Number
		if p.WalkAway != nil {
			walk = *p.WalkAway
		} else if policy.IsScored(p) {
			m.notes = append(m.notes, m.words.Name(p.Capital)+" has no walk_away in the file, so its walk-away is 0")
		} else {
			m.notes = append(m.notes, m.words.Name(p.Capital)+" has no walk_away in the file, "+
				"so it never refuses a deal on points; its surplus is measured from 0")
		}
		m.conditions = append(m.conditions, condition{judge: len(m.judges), kind: walkAway})
		m.judges = append(m.judges, judge{capitals: []string{p.Capital}})
		m.scoredParties, m.walkAways, m.walks = append(m.scoredParties, p), append(m.walkAways, walk), append(m.walks, policy.IsScored(p))
	}
	for j, p := range m.scoredParties {
		if p.Policy != nil {
			m.addPolicy(j, p)
		}
	}
}

// addWithoutSheet adds judges for the capitals that have a policy, but neither a score sheet nor a
// walk-away, if they have a vote. Nobody knows what a program accepts, so a capital with a program
// gets no judge. Capitals with the same policy accept the same deals, so they share a judge.
func (m *space) addWithoutSheet() {
	same := map[string]int{}
	for i := range m.scenario.Parties {
		p := &m.scenario.Parties[i]
		if p.Policy == nil || len(p.Policy.Program) > 0 || len(p.Scores) > 0 || p.WalkAway != nil || m.scenario.Charter.Capital(p.Capital).Role == terms.Observer || !m.votes(p.Capital) {
			continue
		}
		key := fmt.Sprint(p.Policy.RedLines, p.Policy.Needs, p.Policy.Otherwise)
		if j, known := same[key]; known {
			m.judges[j].capitals = append(m.judges[j].capitals, p.Capital)
			continue
		}
		j := len(m.judges)
		same[key] = j
		m.judges = append(m.judges, judge{capitals: []string{p.Capital}})
		m.addPolicy(j, p)
	}
}

// addPolicy adds the red lines and needs of a policy to the conditions. The parameter "judge" is
// the index in m.judges of the capital, or of the group of capitals, that has this policy.
func (m *space) addPolicy(judge int, party *model.Party) {
	p := party.Policy
	for _, tests := range p.RedLines {
		m.conditions = append(m.conditions, condition{judge, redLine, tests})
	}
	for _, tests := range p.Needs {
		m.conditions = append(m.conditions, condition{judge, need, tests})
	}
	if p.Otherwise != model.AnswerConsent && !policy.IsScored(party) {
		m.judges[judge].never = true
		m.conditions = append(m.conditions, condition{judge: judge, kind: refusesAll})
	}
}

// namedValues returns the values that the file names for each term of a deal. If a red line, a need
// or a link asks whether a term is set, the term is optional: a deal can leave it out. For other
// reasons to do so, see mayBeLeftOut.
func (m *space) namedValues(plan *model.Plan) (values map[string][]terms.Value, optional map[string]bool) {
	values, optional = map[string][]terms.Value{}, map[string]bool{}
	add := func(tests []terms.Test) {
		for _, t := range tests {
			values[t.Term] = append(values[t.Term], t.Values...)
			optional[t.Term] = optional[t.Term] || t.Op == terms.OpSet || t.Op == terms.OpUnset
		}
	}
	for _, c := range m.conditions {
		add(c.tests)
	}
	for _, r := range m.scenario.Requirements {
		add(r.If)
		add(r.Then)
	}
	for _, p := range m.scoredParties {
		for _, s := range p.Scores {
			values[s.Term] = append(values[s.Term], s.Test.Values...)
		}
	}
	if plan != nil {
		for _, s := range plan.Draft.Terms {
			values[s.Term] = append(values[s.Term], s.Value)
		}
	}
	return values, optional
}

// checkPoints returns an error if a score, or the sum of all scores of a deal, could overflow.
func (m *space) checkPoints() error {
	for j, p := range m.scoredParties {
		sum := math.Abs(float64(m.walkAways[j]))
		for _, s := range p.Scores {
			sum += math.Abs(float64(s.Points))
		}
		if sum*float64(len(m.scoredParties)) > 1<<62 {
			return fmt.Errorf("the points and walk_away for %s are too large to add up exactly; use smaller numbers", p.Capital)
		}
	}
	return nil
}

// checkSize returns an error if there are too many deals. The error says which terms to leave out.
func (m *space) checkSize() error {
	count := func(axes []axis) *big.Int {
		n := big.NewInt(1)
		for _, a := range axes {
			n.Mul(n, big.NewInt(int64(len(a.classes))))
		}
		return n
	}
	var out []string
	rest, most := slices.Clone(m.axes), big.NewInt(MaxDeals)
	slices.SortStableFunc(rest, func(a, b axis) int { return cmp.Compare(len(a.classes), len(b.classes)) })
	for ; count(rest).Cmp(most) > 0; rest = rest[:len(rest)-1] {
		a := rest[len(rest)-1]
		out = append(out, fmt.Sprintf("%s (%d values)", a.term.ID, len(a.classes)))
	}
	if out == nil {
		return nil
	}
	return fmt.Errorf("%w: there are %s, and at most %s are allowed. Remove %s from \"scores:\", \"red_lines:\" and \"needs:\" "+
		"of all capitals, and from \"deals: require:\". That leaves %s. Alternatively, give the terms fewer values",
		ErrTooMany, prose.Number(count(m.axes)), prose.Number(most), prose.Join(out, "and"), prose.Number(count(rest)))
}
