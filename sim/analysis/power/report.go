package power

import (
	"context"
	"encoding/json"
	"fmt"
	"math/big"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// Report is the analysis of the rules that a [Choice] selects: of each stage, and of each procedure
// as a whole.
type Report struct {
	Scenario   *model.Scenario
	Stages     []Part // one part or more for each stage: see Part
	Procedures []Part // one part or more for each procedure as a whole: see Part
}

// Part is the analysis of one stage, or of a whole procedure. To win a whole procedure, a coalition
// must win every stage.
//
// A stage can have several parts, because plans can need different consents. If only one plan sets
// a term that is reserved to London, this plan also needs the consent of London. So this plan has a
// part of its own.
type Part struct {
	Name      string      // name of the stage; "" for a whole procedure
	Procedure string      // name of the procedure
	Plans     []string    // ids of the plans that this part is about; none if Choice names a procedure, or if there are no plans
	Stages    []string    // for a whole procedure: the names of its stages; none for a single stage
	Rule      *terms.Rule // rule of the stage; nil for a whole procedure
	Members   []string    // ids of the members of the stage or, for a whole procedure, of all capitals that vote
	Holders   []string    // ids of the capitals that must consent in this stage or procedure, because a term of the plan is reserved to them
	Result    *Result     // how much power each capital has in this stage or procedure
	game      *Game

	// Objections are not the only way to block: a quorum is missed if too many members stay away.
	absent []string // ids of the capitals that make the rule fail if they alone stay away
	tooFew int      // for a stage with a quorum: how many members must stay away for it to be missed; otherwise 0
	leave  bool     // silence counts as consent, so to stay away, a capital must leave the conference
}

// Choice selects rules of a scenario. The zero value selects the rules of all plans or, without
// plans, of all procedures.
type Choice struct {
	Plan      string // id of a plan: only its rules are selected
	Procedure string // name of a procedure: only its rules are selected, without regard to reserved terms
}

// Scenario analyses the rules that a [Choice] selects: first each stage alone, then each procedure
// as a whole. It returns an error if a rule can never be met, or if ctx ends.
func Scenario(ctx context.Context, s *model.Scenario, choice Choice, o Options) (*Report, error) {
	return ScenarioWithProgress(ctx, s, choice, o, func(float64) {})
}

// ScenarioWithProgress is like [Scenario]. The function progress receives the share of the work
// that is done: a number from 0 to 1.
func ScenarioWithProgress(ctx context.Context, s *model.Scenario, choice Choice, o Options, progress func(part float64)) (*Report, error) {
	r, plans := &Report{s, []Part{}, []Part{}}, s.Plans
	if choice.Procedure != "" || len(plans) == 0 { // analyse each procedure as for a plan without terms
		plans = nil
		for i := range s.Charter.Procedures {
			plans = append(plans, model.Plan{Draft: terms.Draft{Procedure: s.Charter.Procedures[i].Name}})
		}
	}
	for i := range plans {
		p := &plans[i]
		if choice.Plan != "" && choice.Plan != p.ID || choice.Procedure != "" && choice.Procedure != p.Draft.Procedure {
			continue
		}
		if err := r.add(p); err != nil {
			return nil, err
		}
	}
	results := map[*Game]*Result{}
	for _, p := range slices.Concat(r.Stages, r.Procedures) {
		results[p.game] = nil
	}
	done := 0.0 // how many games are analysed
	for _, parts := range [][]Part{r.Stages, r.Procedures} {
		for i := range parts {
			g := parts[i].game
			if results[g] == nil {
				g.progress = func(part float64) { progress((done + part) / float64(len(results))) }
				var err error
				if results[g], err = g.Analyze(ctx, o); err != nil {
					return nil, err
				}
				done++
			}
			parts[i].Result = results[g]
		}
	}
	return r, nil
}

// add adds to the report each stage that a plan must pass, and the procedure as a whole. If a term
// of the plan is reserved to some capitals, these capitals must consent, too.
func (r *Report) add(p *model.Plan) error {
	proc := r.Scenario.Charter.Procedure(p.Draft.Procedure)
	whole := Part{Procedure: proc.Name}
	if p.ID != "" {
		whole.Plans = []string{p.ID}
	}
	var ballots []*terms.Ballot
	for i := range proc.Stages {
		st := &proc.Stages[i]
		b, err := r.Scenario.Charter.StageBallot(proc, i, p.Draft.Terms)
		if err != nil {
			return fmt.Errorf("procedure %s, stage %s: %w", proc.Name, st.Name, err)
		}
		whole.game = New(b)
		part := Part{Name: st.Name, Procedure: proc.Name, Plans: whole.Plans, Rule: &st.Rule, Members: st.Members, game: whole.game}
		part.Holders = r.Scenario.Charter.Holders(proc, i, p.Draft.Terms)
		part.absent, part.tooFew = neededToAttend(b), tooFew(b.Requirement())
		part.leave = st.Silence == terms.SilenceConsent && (st.Window > 0 || st.Closes != 0)
		whole.absent, whole.leave = append(whole.absent, part.absent...), whole.leave || part.leave && len(part.absent) > 0
		r.Stages = addPart(r.Stages, part)
		ballots, whole.Stages, whole.Holders = append(ballots, b), append(whole.Stages, st.Name), append(whole.Holders, part.Holders...)
	}
	if len(ballots) > 1 { // otherwise the only stage is the same game
		whole.game = New(ballots...)
	}
	whole.Members = whole.game.players
	r.Procedures = addPart(r.Procedures, whole)
	return nil
}

// addPart adds p to a list of parts. If the list already has a part for the same stage or procedure
// and the same consents, addPart only adds the plans of p to that part.
func addPart(list []Part, p Part) []Part {
	for i := range list {
		if x := &list[i]; x.Procedure == p.Procedure && x.Name == p.Name && slices.Equal(x.Holders, p.Holders) && slices.Equal(x.Members, p.Members) {
			x.Plans = slices.Concat(x.Plans, p.Plans)
			return list
		}
	}
	return append(list, p)
}

// JSON describes the report for other programs.
func (r *Report) JSON() map[string]any {
	return map[string]any{"scenario": r.Scenario.ID, "stages": r.Stages, "procedures": r.Procedures}
}

// MarshalJSON describes the analysis of one stage, or of a whole procedure, for other programs.
func (p Part) MarshalJSON() ([]byte, error) {
	r, absent, capitals := p.Result, p.absent, map[string]map[string]any{}
	isComplete := func(list [][]string, n *big.Int) bool { return n != nil && n.Cmp(big.NewInt(int64(len(list)))) == 0 }
	m := map[string]any{"procedure": p.Procedure, "members": p.Members, "capitals": capitals, "exact": r.Exact(), "method": r.Method,
		"winning": jsonNumber(r.Winning), "winning_share": r.WinningShare.Value, "minimal_winning": jsonNumber(r.MinimalWinning),
		"minimal_blocking": r.Blocking, "minimal_blocking_count": jsonNumber(r.MinimalBlocking), "minimal_blocking_complete": isComplete(r.Blocking, r.MinimalBlocking)}
	if p.Name != "" {
		m["name"], m["rule"] = p.Name, p.Rule.String()
	}
	// The key "heard" has the capitals that are not members, but must consent.
	heard := slices.DeleteFunc(slices.Clone(p.Holders), func(id string) bool { return slices.Contains(p.Members, id) })
	for key, list := range map[string][]string{"plans": p.Plans, "stages": p.Stages, "heard": heard} {
		if len(list) > 0 {
			m[key] = list
		}
	}
	if isComplete(r.Winners, r.MinimalWinning) {
		m["minimal_winning_coalitions"] = r.Winners
	}
	if !r.Exact() {
		m["samples"], m["sample_seed"], m["winning_share_interval"] = r.Samples, r.Seed, [2]float64{r.WinningShare.Low, r.WinningShare.High}
	}
	for i := range r.Players {
		p := &r.Players[i]
		c := map[string]any{"swings": jsonNumber(p.Swings), "veto": p.Veto, "dummy": p.isDummy(), "coleman_prevent": nil, "coleman_initiate": nil}
		if r.Exact() { // the capital's swings per winning coalition, and per losing coalition (Coleman 1971)
			losing := new(big.Int).Sub(new(big.Int).Lsh(big.NewInt(1), uint(len(r.Players))), r.Winning)
			c["coleman_prevent"], c["coleman_initiate"] = fraction(p.Swings, r.Winning).Value, fraction(p.Swings, losing).Value
		} else if p.BanzhafAbsolute.Value == 0 {
			c["dummy"] = nil // the random coalitions do not show whether the capital is a dummy
		}
		c["blocks_by_absence"] = slices.Contains(absent, p.ID)
		p.Banzhaf.put(c, "banzhaf_value", "banzhaf", "banzhaf_interval")
		p.BanzhafAbsolute.put(c, "banzhaf_absolute", "banzhaf_absolute_fraction", "banzhaf_absolute_interval")
		p.ShapleyShubik.put(c, "shapley_shubik_value", "shapley_shubik", "shapley_shubik_interval")
		capitals[p.ID] = c
	}
	return json.Marshal(m)
}

// jsonNumber returns a count for JSON. A count of 2^53 or more becomes a string, since many readers
// of JSON would lose digits.
func jsonNumber(n *big.Int) any {
	if n != nil && n.BitLen() > 53 {
		return n.String()
	}
	return n
}

// put writes a figure into m, under the given keys: its value, its exact fraction (null for an
// estimate), and its interval (only for an estimate).
func (f Figure) put(m map[string]any, value, fraction, interval string) {
	m[value], m[fraction] = f.Value, nil
	if f.Exact != nil {
		m[fraction] = f.Exact.RatString()
	} else {
		m[interval] = [2]float64{f.Low, f.High}
	}
}

// ids returns the ids of the players with these indexes of r.Players.
func (r *Result) ids(players []int) []string {
	ids := make([]string, len(players))
	for i, player := range players {
		ids[i] = r.Players[player].ID
	}
	return ids
}
