package feasible

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/policy"
)

// Draft is a text from which a search starts.
type Draft struct {
	Plan, Procedure string
	Text            []terms.Setting

	By      string // who tabled it as its own paper; can be ""
	Working bool   // it is no tabled paper
	Adopted bool   // a run has adopted this text, so it can pass, whatever the limits say
}

// DraftsOf returns the plans as the file has them.
func DraftsOf(s *scenarios.Scenario) (all []Draft) {
	by := map[string]string{}
	for _, step := range s.Script {
		if m := step.Move; m != nil && m.Verb == terms.VerbPropose && !m.NoConsent && len(step.By) > 0 {
			by[m.Plan] = step.By[0]
		}
	}
	for _, p := range s.Plans {
		all = append(all, Draft{Plan: p.ID, Procedure: p.Draft.Procedure, Text: p.Draft.Terms, By: by[p.ID], Working: p.Working})
	}
	return all
}

// Prospect says whether there is a deal and, if not, what must give way.
type Prospect struct {
	*Knowledge
	Parties   []string // all with a vote, in the alphabetical order of their names
	Scripted  []Stand  // those of them without a policy
	Limits    int      // how many limits they have
	HasUnsure bool     // some of these are unsure

	CanPass   bool // some text passes all stages
	AllAccept bool // some text is refused by no party with a vote
	Exact     bool // else a search was cut, and false above means that no such text was found

	Nearest *Deal // if CanPass
	ForAll  *Deal // if AllAccept: the nearest text that all accept
	LeftOut *Deal // unless CanPass: the nearest text that passes without some articles, or nil

	Outlook // unless CanPass

	// If no text passes even without any limits, Blocked has the parties that consent to none, and
	// Unblocked the answer if they consented within their limits. Both are nil if links are the cause.
	Blocked   []Stand
	Unblocked *Prospect

	spaces []*space
}

// Stand is the answer of a party to a text that breaks none of its limits.
type Stand struct {
	Capital  string
	Position terms.Position
	Scripted bool // it has no policy, so it gives this answer to every text
}

// space has the texts that can be made of some drafts with the same articles and the same vote.
type space struct {
	*model
	*Knowledge
	vote     *Vote
	drafts   []Draft
	starts   [][]int
	passing  *found       // the nearest text that can pass
	spacious *found       // see roomy
	program  *sim.Program // see plays
}

// found is a text that a search has found.
type found struct {
	*search
	*node
	draft  *Draft
	fewest bool
}

// Find answers for rival drafts together: a text can be made of any of them. Of equally near
// drafts, it takes the first.
func Find(s *scenarios.Scenario, drafts ...Draft) *Prospect {
	return NewFinder(s, drafts...).Find(drafts...)
}

// FindFor answers for one draft. Its rivals only add to what is known of the values.
func FindFor(s *scenarios.Scenario, d Draft, rivals ...Draft) *Prospect {
	return NewFinder(s, append([]Draft{d}, rivals...)...).Find(d)
}

// Finder answers for several drafts of a scenario, one after the other.
type Finder struct {
	model *model
	known *Knowledge
}

// NewFinder returns a finder for some drafts.
func NewFinder(s *scenarios.Scenario, drafts ...Draft) *Finder {
	var texts [][]terms.Setting
	for _, d := range drafts {
		texts = append(texts, d.Text)
	}
	return &Finder{newModel(s, withWalkAways(s), texts...), Know(s, drafts...)}
}

// Find is like the function [Find], for some of the finder's drafts.
func (f *Finder) Find(drafts ...Draft) *Prospect {
	var spaces []*space
	s, byKey := f.known.s, map[string]*space{}
	for _, d := range drafts {
		vote, start := NewVote(s, d.Plan, s.Charter.Procedure(d.Procedure)), f.model.optionsOf(d.Text)
		key := fmt.Append(nil, d.Procedure, vote.usual, vote.author, vote.called)
		for v, o := range start {
			if o == f.model.vars[v].absent() {
				key = fmt.Append(key, " ", v)
			}
		}
		sp := byKey[string(key)]
		if sp == nil {
			sp = &space{model: f.model, Knowledge: f.known, vote: vote}
			byKey[string(key)], spaces = sp, append(spaces, sp)
		}
		sp.drafts, sp.starts = append(sp.drafts, d), append(sp.starts, start)
	}
	return prospectOf(f.known, spaces)
}

func prospectOf(k *Knowledge, spaces []*space) *Prospect {
	p := &Prospect{Knowledge: k, spaces: spaces}
	p.describeParties()
	passes, all := &effort{}, &effort{}
	for _, sp := range spaces {
		passes.left = searchSteps
		sp.passing = sp.nearest(sp.vote, false, passes)
		deal := sp.deal(sp.passing, nil)
		p.Nearest = nearer(p.Nearest, deal)
		switch all.left = searchSteps; {
		case sp.vote.hasScripted(), deal != nil && !sp.passing.suitsAll():
			p.ForAll = nearer(p.ForAll, sp.deal(sp.nearest(sp.vote.ofAll(), false, all), nil))
		default: // a text that all accept would pass
			p.ForAll, all.cut = nearer(p.ForAll, deal), all.cut || passes.cut
		}
		for _, d := range sp.drafts {
			if d.Adopted && (p.Nearest == nil || len(p.Nearest.Changes) > 0) {
				p.Adopt(d.Plan, d.Text)
			}
		}
	}
	p.CanPass, p.AllAccept = p.Nearest != nil, p.ForAll != nil
	if p.Exact = (p.CanPass || !passes.cut) && (p.AllAccept || !all.cut); !p.CanPass {
		p.explain()
	}
	return p
}

// AllAcceptLess reports whether all accept a text that may leave articles out.
func (p *Prospect) AllAcceptLess() bool {
	return slices.ContainsFunc(p.spaces, func(sp *space) bool { return sp.nearest(sp.vote.ofAll(), true, &effort{left: searchSteps / 10}) != nil })
}

// Adopt notes that a run has adopted a text. So it can pass, whatever the limits say.
func (p *Prospect) Adopt(plan string, text []terms.Setting) {
	p.CanPass, p.Nearest = true, &Deal{Plan: plan, Text: text, Fewest: true}
	p.Outlook, p.LeftOut, p.Blocked, p.Unblocked = Outlook{}, nil, nil, nil
	for _, id := range p.Parties {
		if policy.Assess(p.s, id, text).Stance() != policy.Accepts {
			p.Nearest.Refusing = append(p.Nearest.Refusing, id)
		}
	}
}

func (p *Prospect) describeParties() {
	for _, sp := range p.spaces {
		p.Parties = append(p.Parties, p.s.Charter.Reserved(sp.drafts[0].Text)...)
		for _, stage := range sp.vote.procedure.Stages {
			p.Parties = append(p.Parties, stage.Members...)
		}
	}
	p.Parties = slices.Compact(Alphabetical(&p.s.Charter, p.Parties))
	for _, id := range p.Parties {
		i, vote := p.party(id), p.spaces[0].vote
		p.HasUnsure = p.HasUnsure || slices.ContainsFunc(p.spaces[0].of[i], func(k int) bool { return p.spaces[0].clauses[k].Unsure })
		if p.Limits += len(p.spaces[0].of[i]); vote.scripted[i] {
			p.Scripted = append(p.Scripted, Stand{id, vote.usual[i], true})
		}
	}
}

// explain adds what would let a text pass.
func (p *Prospect) explain() {
	cut := false
	for _, sp := range p.spaces {
		p.LeftOut = nearer(p.LeftOut, sp.deal(sp.nearest(sp.vote, true, &effort{left: searchSteps / 10}), nil))
		o, exact := sp.outlook()
		if cut = cut || !exact; len(o.Ways) > 0 && (p.Ways == nil || p.compare(&o.Ways[0], &p.Ways[0]) < 0) {
			p.Outlook = o
		}
	}
	if p.Fewest = !cut; p.Ways != nil || cut {
		return
	}
	var willing []*space
	for _, sp := range p.spaces {
		w, v := *sp, sp.vote
		w.vote = v.With(func(i int) bool { return v.usual[i] != terms.Consent || i == v.author && v.isAskedLater(i) })
		for _, id := range p.Parties {
			if i := p.party(id); sp == p.spaces[0] && (v.usual[i] != w.vote.usual[i] || i == v.author && w.vote.author != i) {
				p.Blocked = append(p.Blocked, Stand{id, map[bool]terms.Position{false: v.usual[i], true: terms.Absent}[i == v.author], v.scripted[i]})
			}
		}
		willing = append(willing, &w)
	}
	if p.Blocked != nil {
		if p.Unblocked = prospectOf(p.Knowledge, willing); !p.Unblocked.CanPass && p.Unblocked.Ways == nil {
			p.Blocked, p.Unblocked = nil, nil
		}
	}
}

// nearest returns the text that wins a vote with the fewest changes to one of the drafts, or nil.
func (sp *space) nearest(vote *Vote, leaveOut bool, e *effort) (f *found) {
	for i := range sp.drafts {
		s := sp.newSearch(vote, sp.starts[i], 1, leaveOut, e)
		if f != nil {
			s.bound = f.cost
		}
		cut := e.cut
		if s.run(s.root()) != nil {
			f = &found{search: s, node: s.best, draft: &sp.drafts[i]}
		} else if f == nil && !cut && !e.cut {
			break // the other drafts give the same texts
		}
	}
	if f != nil {
		f.fewest = !e.cut || f.cost == 0
	}
	return f
}

// nearer returns the deal with fewer changes. Either can be nil.
func nearer(a, b *Deal) *Deal {
	if a == nil || b == nil {
		return cmp.Or(a, b)
	}
	best := *a
	if len(b.Changes) < len(a.Changes) {
		best = *b
	}
	best.Fewest = a.Fewest && b.Fewest || len(best.Changes) == 0
	return &best
}
