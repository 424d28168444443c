package deals

import (
	"reflect"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/briefing"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/report/wording"
)

// Zone is the zone of possible agreement: the values of each term that the red lines, needs and
// links between terms allow. It does not depend on scores. Capitals without a vote are left out:
// see hasVote.
type Zone struct {
	Possible  bool       `json:"possible"`  // there is a deal that respects all red lines and needs; not certain if Exact is false
	Terms     []Range    `json:"terms"`     // the values of each term that everybody can accept; none if no deal is possible
	Conflicts []Conflict `json:"conflicts"` // why no deal is possible
	Linked    []Limit    `json:"linked"`    // the limits on several terms; none if they allow every combination of the values in Terms
	Exact     bool       `json:"exact"`     // all limits were checked; false if there are too many combinations of values to check those in Linked

	words    wording.Words // writes names, terms and values for people
	deadlock string        // the headline if every deal must leave out a term; else ""
}

// Range says which values of a term everybody can accept.
type Range struct {
	Term     string   `json:"term"`               // id of the term
	Title    string   `json:"title,omitempty"`    // title of the term
	Values   string   `json:"values"`             // the values in words, such as "28.5 to 37 %" or "un or nobody"
	Capitals []string `json:"capitals,omitempty"` // the capitals with a red line or need about this term
}

// Conflict is a set of limits that no deal can respect together. If one of them is given up, a deal
// can respect the others.
type Conflict struct {
	Limits []Limit  `json:"limits"`
	Terms  []string `json:"terms"` // ids of the terms that the limits are about
}

// Limit is a red line or a need of some capitals, or a link between terms, such as "if ports is
// open, then observers is un".
type Limit struct {
	Capitals []string `json:"capitals"` // the capitals that have this red line or need; none for a link
	Kind     string   `json:"kind"`     // "red_line", "need" or "link"
	Text     string   `json:"text"`     // the limit in words, such as "territory is at least 28.5"

	limit feasible.Limit // as its first capital has it
}

// terms returns the ids of the terms that the limit is about.
func (l *Limit) terms() []string {
	var all []string
	for _, t := range slices.Concat(l.limit.Tests, l.limit.Then) {
		all = append(all, t.Term)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// limitsOf returns the red lines and needs of the capitals that vote, and the links between terms,
// such as "if force is un, then troops is at least 5000". If several capitals have the same limit,
// it is listed once.
func limitsOf(s *model.Scenario, votes func(capital string) bool) []Limit {
	var all []Limit
	words := wording.WordsIn(s)
	for _, x := range feasible.LimitsOf(s, votes) {
		l := Limit{Capitals: []string{x.Capital}, Kind: string(x.Kind), Text: words.Tests(x.Tests), limit: x}
		if x.Kind == feasible.Link {
			l.Capitals, l.Text = []string{}, "if "+l.Text+", then "+words.Tests(x.Then)
		}
		if i := slices.IndexFunc(all, func(o Limit) bool {
			return o.Kind == l.Kind && o.Text == l.Text && reflect.DeepEqual(o.limit.Tests, x.Tests) && reflect.DeepEqual(o.limit.Then, x.Then)
		}); i >= 0 {
			all[i].Capitals = slices.Compact(append(all[i].Capitals, l.Capitals...)) // a capital can list a limit twice
		} else {
			all = append(all, l)
		}
	}
	return all
}

// FindZone returns the zone of possible agreement. It uses the red lines and needs of the capitals
// that have a vote (see hasVote), and returns nil if these capitals have neither.
func FindZone(s *model.Scenario, o Options) (*Zone, error) {
	votes := func(id string) bool { return hasVote(s, o, id) }
	limits := limitsOf(s, votes)
	if !slices.ContainsFunc(limits, func(l Limit) bool { return l.Kind != "link" }) {
		return nil, nil
	}
	var own []feasible.Limit
	var all []int
	named, limiting := map[string][]terms.Value{}, map[string][]string{} // by term
	for k, l := range limits {
		own, all = append(own, l.limit), append(all, k)
		for _, t := range slices.Concat(l.limit.Tests, l.limit.Then) {
			named[t.Term] = append(named[t.Term], t.Values...)
			limiting[t.Term] = append(limiting[t.Term], slices.DeleteFunc(slices.Clone(l.Capitals), func(id string) bool { return slices.Contains(limiting[t.Term], id) })...)
		}
	}
	clauses := feasible.NewClauses(s, own, nil)
	z := &Zone{Possible: clauses.CanKeep(all...), Terms: []Range{}, Conflicts: []Conflict{}, Linked: []Limit{}, words: wording.WordsIn(s)}
	if o.progress(0.5); !z.Possible {
		z.Conflicts, z.Exact = conflicts(clauses, limits, all), true
		return z, nil
	}
	has, combine := clauses.Zone(all)
	var leftOut []string
	for i := range s.Charter.Terms {
		t := &s.Charter.Terms[i]
		a, _, err := newAxis(t, &s.Charter, named[t.ID], true)
		if err != nil {
			return nil, err
		}
		spans := slices.DeleteFunc(a.spans(), func(x span) bool { return !has(t.ID, feasible.ValueIn(a.text(x), t.ID)) })
		z.Terms = append(z.Terms, Range{t.ID, t.Title, a.inWords(z.words, spans), limiting[t.ID]})
		hasValue := slices.ContainsFunc(spans, func(x span) bool { return a.text(x) != nil })
		if !hasValue && len(limiting[t.ID]) > 0 {
			leftOut = append(leftOut, t.ID)
		}
	}
	if leftOut != nil || feasible.RefuseEveryFullText(s, votes) {
		z.deadlock = wording.Clean(briefing.Deadlock(&s.Charter, leftOut))
	}
	if z.Exact = clauses.Exact(); !combine || !z.Exact {
		z.Linked = slices.DeleteFunc(limits, func(l Limit) bool { return len(l.terms()) < 2 })
	}
	return z, nil
}

// hasVote reports whether a capital is a member of any stage of the plan or procedure that the
// options name, or whether the plan sets a term that is reserved to it. If the options name
// neither, all plans count. If the file has no plans either, all capitals have a vote except
// observers.
func hasVote(s *model.Scenario, o Options, capital string) bool {
	used := map[string]bool{o.Procedure: true}
	for _, p := range s.Plans {
		if o.Procedure == "" && (o.Plan == "" || o.Plan == p.ID) {
			if slices.Contains(s.Charter.Reserved(p.Draft.Terms), capital) {
				return true
			}
			used[p.Draft.Procedure] = true
		}
	}
	for _, p := range s.Charter.Procedures {
		if used[p.Name] && slices.ContainsFunc(p.Stages, func(st terms.Stage) bool { return slices.Contains(st.Members, capital) }) {
			return true
		}
	}
	return len(s.Plans) == 0 && o.Procedure == "" && s.Charter.Capital(capital).Role != terms.Observer
}

// conflicts says why no deal respects all limits. It returns each limit that no deal respects, and
// each pair of limits that exclude each other. If there is no such limit or pair, it returns one
// larger set of limits that exclude each other.
func conflicts(clauses *feasible.Clauses, limits []Limit, all []int) (found []Conflict) {
	add := func(some ...int) bool {
		if clauses.CanKeep(some...) {
			return false
		}
		var c Conflict
		for _, k := range some {
			c.Limits, c.Terms = append(c.Limits, limits[k]), append(c.Terms, limits[k].terms()...)
		}
		slices.Sort(c.Terms)
		found = append(found, Conflict{c.Limits, slices.Compact(c.Terms)})
		return true
	}
	possible := slices.DeleteFunc(slices.Clone(all), func(k int) bool { return add(k) })
	for i, k := range possible {
		ids := limits[k].terms()
		for _, other := range possible[:i] {
			if slices.ContainsFunc(ids, limits[other].limit.IsAbout) {
				add(other, k)
			}
		}
	}
	if found == nil {
		add(clauses.Core(all)...)
	}
	return found
}
