// Package dealsearch compares the search, and the commands that use it, with playing every text. Beside
// the inner tests of package feasible, these would make Go compile the commands again.
package dealsearch

import (
	"cmp"
	"fmt"
	"math/bits"
	"slices"
	"strconv"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/grown"
)

func parse(t testing.TB, src string) *model.Scenario {
	t.Helper()
	s, err := scenarios.Parse("-", []byte(src))
	if err != nil {
		t.Fatalf("%v\n%s", err, src)
	}
	return s
}

// truth is what playing every text of a random scenario gives.
type truth struct {
	t       *testing.T
	s       *model.Scenario
	program *sim.Program
	played  map[string]bool // by the stances of the parties, and whether the text sets b and d

	texts              [][]terms.Setting // all that break no link and have all articles of the draft
	nearest, leftOut   int               // the fewest changes with which a text passes; none if none does
	allAccept, canPass bool
}

const none = 99

func newTruth(t *testing.T, s *model.Scenario) *truth {
	program, err := sim.Compile(s)
	if err != nil {
		t.Fatal(err)
	}
	b := &truth{t: t, s: s, program: program, played: map[string]bool{}, nearest: none, leftOut: none}
	all := [][]terms.Setting{nil}
	for i := range s.Charter.Terms {
		for _, text := range all {
			for _, v := range feasible.Values(&s.Charter.Terms[i], nil) {
				all = append(all, feasible.With(text, s.Charter.Terms[i].ID, &v))
			}
		}
	}
	for _, text := range all {
		if b.breaksLink(text) {
			continue
		}
		whole := !slices.ContainsFunc(s.Plans[0].Draft.Terms, func(x terms.Setting) bool { return feasible.ValueIn(text, x.Term) == nil })
		if whole {
			b.texts, b.allAccept = append(b.texts, text), b.allAccept || b.suitsAll(text)
		}
		switch {
		case whole && b.play(s.Parties, text):
			b.nearest, b.canPass = min(b.nearest, b.distance(text)), true
		case !whole && b.passes(s.Parties, text):
			b.leftOut = min(b.leftOut, b.distance(text))
		}
	}
	return b
}

func (b *truth) breaksLink(text []terms.Setting) bool {
	return slices.ContainsFunc(b.s.Requirements, func(r model.Requirement) bool {
		return policy.AllHold(r.If, text) && !policy.AllHold(r.Then, text)
	})
}

func (b *truth) distance(text []terms.Setting) (n int) {
	for _, t := range b.s.Charter.Terms {
		if !feasible.SameValue(feasible.ValueIn(text, t.ID), feasible.ValueIn(b.s.Plans[0].Draft.Terms, t.ID)) {
			n++
		}
	}
	return n
}

func (b *truth) suitsAll(text []terms.Setting) bool {
	asked := b.s.Charter.Reserved(text)
	for _, stage := range b.s.Charter.Procedures[0].Stages {
		asked = append(asked, stage.Members...)
	}
	return !slices.ContainsFunc(asked, func(id string) bool {
		a, p := policy.Assess(b.s, id, text), feasible.PartyOf(b.s, id).Policy
		objects := slices.ContainsFunc(b.s.Script, func(x model.Step) bool { return x.Move.Verb == terms.VerbObject && x.By[0] == id })
		return objects || a.Stance() != policy.Accepts || p != nil && !a.Scored && p.Otherwise != model.AnswerConsent
	})
}

// play plays the scenario's own script with other parties and another text.
func (b *truth) play(parties []model.Party, text []terms.Setting) bool {
	s := *b.s
	s.Parties, s.Plans = parties, slices.Clone(s.Plans)
	s.Plans[0].Draft.Terms = text
	return b.program.With(&s).Play(1).Plans[0].Outcome == terms.Adopted
}

// passes is like play, but plays only one of the texts that get the same answers.
func (b *truth) passes(parties []model.Party, text []terms.Setting) bool {
	s, key := &model.Scenario{Parties: parties}, fmt.Sprint(feasible.ValueIn(text, "b") != nil, feasible.ValueIn(text, "d") != nil)
	for _, p := range parties {
		key += string(policy.Assess(s, p.Capital, text).Stance())
	}
	if _, known := b.played[key]; !known {
		b.played[key] = b.play(parties, text)
	}
	return b.played[key]
}

// broken returns the limits that a text breaks. A walk-away falls to the points of the text.
func (b *truth) broken(text []terms.Setting) (all []feasible.Limit) {
	for _, l := range feasible.LimitsOf(b.s, func(string) bool { return true }) {
		if l.Kind != feasible.Link && policy.AllHold(l.Tests, text) == (l.Kind == feasible.RedLine) {
			all = append(all, l)
		}
	}
	for _, p := range b.s.Parties {
		if a := policy.Assess(b.s, p.Capital, text); a.TooFewPoints() && p.Policy != nil {
			all = append(all, feasible.Limit{Capital: p.Capital, Kind: feasible.WalkAway, To: a.Points})
		}
	}
	return all
}

// without returns the parties without some limits.
func (b *truth) without(limits []feasible.Limit) []model.Party {
	parties := slices.Clone(b.s.Parties)
	for i := range parties {
		p := &parties[i]
		if p.Policy == nil {
			continue
		}
		own := *p.Policy
		p.Policy = &model.Policy{Otherwise: own.Otherwise}
		keep := func(kind feasible.Kind, all [][]terms.Test) (kept [][]terms.Test) {
			for n, tests := range all {
				if !slices.ContainsFunc(limits, func(l feasible.Limit) bool { return l.Capital == p.Capital && l.Kind == kind && l.Index == n }) {
					kept = append(kept, tests)
				}
			}
			return kept
		}
		p.Policy.RedLines, p.Policy.Needs = keep(feasible.RedLine, own.RedLines), keep(feasible.Need, own.Needs)
		for _, l := range limits {
			if l.Capital == p.Capital && l.Kind == feasible.WalkAway {
				p.WalkAway = &l.To
			}
		}
	}
	return parties
}

func names(limits []feasible.Limit) (all []string) {
	for _, l := range limits {
		all = append(all, l.Capital+"."+string(l.Kind)+"."+strconv.Itoa(l.Index))
	}
	slices.Sort(all)
	return all
}

// ways returns each set of limits whose dropping lets a text pass and that has none to spare, the
// smallest first.
func (b *truth) ways() (all [][]string) {
	broken := make([][]feasible.Limit, len(b.texts))
	for i, text := range b.texts {
		broken[i] = b.broken(text)
	}
	for size := 1; size <= 20; size++ {
		for n, text := range b.texts {
			var try func(from, chosen []feasible.Limit)
			try = func(from, chosen []feasible.Limit) {
				if len(chosen)+len(from) < size {
					return
				}
				own := names(chosen)
				switch {
				case slices.ContainsFunc(all, func(way []string) bool {
					return !slices.ContainsFunc(way, func(l string) bool { return !slices.Contains(own, l) })
				}):
				case len(chosen) < size:
					for i := range from {
						try(from[i+1:], append(slices.Clip(chosen), from[i]))
					}
				case b.passes(b.without(chosen), text):
					all = append(all, own)
				}
			}
			try(broken[n], nil)
		}
	}
	return all
}

// fewestConcessions counts the limits of one party on the same terms as one, in the smallest of some ways.
func (b *truth) fewestConcessions(ways [][]string) int {
	about := map[string]string{}
	for _, l := range feasible.LimitsOf(b.s, func(string) bool { return true }) {
		var ids []string
		for _, test := range l.Tests {
			ids = append(ids, test.Term)
		}
		slices.Sort(ids)
		about[names([]feasible.Limit{l})[0]] = fmt.Sprint(l.Capital, slices.Compact(ids))
	}
	fewest := none
	for _, way := range ways {
		concessions := map[string]bool{}
		for _, name := range way {
			concessions[cmp.Or(about[name], name)] = true
		}
		fewest = min(fewest, len(concessions))
	}
	return fewest
}

// checkTie checks that no text as near as a deal is refused by fewer, where each party consents within its
// limits, and that the deal has just the values of those that are refused by as many.
func checkTie(b *truth, d *feasible.Deal, fail func(string, ...any)) {
	if slices.ContainsFunc(b.s.Parties[1:], func(p model.Party) bool { return p.Policy == nil || p.Policy.Otherwise != model.AnswerConsent }) {
		return
	}
	var tied [][]terms.Setting
	for _, text := range b.texts {
		asked := b.s.Charter.Reserved(text)
		for _, stage := range b.s.Charter.Procedures[0].Stages {
			asked = append(asked, stage.Members...)
		}
		slices.Sort(asked)
		refusing := slices.DeleteFunc(slices.Compact(asked), func(id string) bool { return policy.Assess(b.s, id, text).Stance() == policy.Accepts })
		if b.distance(text) != len(d.Changes) || len(refusing) > len(d.Refusing) || !b.passes(b.s.Parties, text) {
			continue
		}
		if tied = append(tied, text); len(refusing) < len(d.Refusing) {
			fail("%v is refused by %v, but %v only by %v", d.Text, d.Refusing, text, refusing)
		}
	}
	for i := range b.s.Charter.Terms {
		term := &b.s.Charter.Terms[i]
		from, c := feasible.ValueIn(b.s.Plans[0].Draft.Terms, term.ID), feasible.Change{MayStay: true}
		if at := slices.IndexFunc(d.AllChanges(), func(c feasible.Change) bool { return c.Term == term.ID }); at >= 0 {
			c = d.AllChanges()[at]
		}
		isInATie := func(v *terms.Value) bool {
			return slices.ContainsFunc(tied, func(text []terms.Setting) bool { return feasible.SameValue(feasible.ValueIn(text, term.ID), v) })
		}
		if c.MayStay != isInATie(from) {
			fail("%s may stay: %t, but the nearest texts are %v", term.ID, c.MayStay, tied)
		}
		for _, v := range feasible.Values(term, nil) {
			isListed := slices.ContainsFunc(c.Either, func(x feasible.Choice) bool { return x.Has(v) })
			if !feasible.SameValue(from, &v) && isListed != isInATie(&v) {
				fail("%s: %s is listed: %t, but the nearest texts are %v", term.ID, v, isListed, tied)
			}
		}
	}
}

// seeds returns how many random files a test tries.
func seeds(short, all uint64) uint64 {
	if testing.Short() {
		return short
	}
	return depth.Cases(all)
}

// TestAgainstPlayingEveryText compares both answers, the nearest texts and all ways with runs.
func TestAgainstPlayingEveryText(t *testing.T) {
	seen := map[string]int{}
	for seed := range seeds(60, 500) {
		src := grown.Random(seed)
		s := parse(t, src)
		drafts := draftsOf(s)
		b, p := newTruth(t, s), feasible.NewFinder(s, nil, drafts...).Find(drafts...)
		fail := func(format string, args ...any) {
			t.Helper()
			t.Fatalf("seed %d: %s\n%s", seed, fmt.Sprintf(format, args...), src)
		}
		if p.CanPass != b.canPass || p.AllAccept != b.allAccept || !p.Exact {
			fail("can pass %t, all accept %t, exact %t; want %t, %t and true", p.CanPass, p.AllAccept, p.Exact, b.canPass, b.allAccept)
		}
		if p.AllAccept && !b.suitsAll(p.ForAll.Text) {
			fail("not all accept %v", p.ForAll.Text)
		}
		seen[fmt.Sprint(p.CanPass, p.AllAccept)]++
		if p.CanPass {
			checkDeal(b, s.Parties, p.Nearest, b.nearest, fail)
			checkOpen(b, p, fail)
			checkTie(b, p.Nearest, fail)
			continue
		}
		if (p.LeftOut != nil) != (b.leftOut != none) {
			fail("with terms left out: %v; want %d changes", p.LeftOut, b.leftOut)
		} else if p.LeftOut != nil {
			checkDeal(b, s.Parties, p.LeftOut, b.leftOut, fail)
		}
		want := b.ways()
		if seen[fmt.Sprint("ways of ", len(slices.Concat(want[:min(1, len(want))]...)))]++; want == nil {
			if p.Ways != nil || p.Blocked == nil && b.texts != nil {
				fail("the ways %v and the blocking parties %v, but no limit matters", p.Ways, p.Blocked)
			}
			continue
		}
		if len(p.Ways) != min(len(want), 12) || p.MoreWays != (len(want) > 12) || !p.Fewest || p.Count != b.fewestConcessions(want) || !p.Proved {
			fail("the ways are %+v (more: %t, fewest: %t), want %v", p.Ways, p.MoreWays, p.Fewest, want)
		}
		isWay := func(limits []feasible.Limit) bool {
			return slices.ContainsFunc(want, func(w []string) bool { return slices.Equal(w, names(limits)) })
		}
		for _, w := range p.Ways {
			if !isWay(w.Limits) {
				fail("%v is none of the ways %v", names(w.Limits), want)
			}
			parties, nearest := b.without(w.Limits), none
			for _, text := range b.texts {
				if b.passes(parties, text) {
					nearest = min(nearest, b.distance(text))
				}
			}
			if slices.ContainsFunc(w.Changes, func(c feasible.Change) bool { return c.Edge }) { // the edge can be one more change
				nearest = max(nearest, min(len(w.Changes), nearest+1))
			}
			checkDeal(b, parties, &w.Deal, nearest, fail)
			checkFall(b, w, fail)
		}
		product := [][]feasible.Limit{nil}
		for _, c := range p.Clashes {
			var longer [][]feasible.Limit
			for _, o := range c.Openings {
				for _, limits := range product {
					longer = append(longer, slices.Concat(limits, o))
				}
			}
			product = longer
			for _, row := range c.Rows {
				checkStandIns(b, c, row, fail)
			}
		}
		if seen[fmt.Sprint("clashes ", min(len(p.Clashes), 2))]++; !p.MoreWays && len(product) != len(want) || slices.ContainsFunc(product, func(l []feasible.Limit) bool { return !isWay(l) }) {
			fail("the clashes %+v do not give the ways %v", p.Clashes, want)
		}
	}
	for _, kind := range []string{"true true", "true false", "false false", "ways of 0", "ways of 1", "ways of 2", "clashes 2"} {
		if seen[kind] == 0 {
			t.Errorf("no file of the kind %q among %v", kind, seen)
		}
	}
	t.Log(seen)
}

// checkDeal checks that a deal has the fewest changes, and passes with every combination of its values.
func checkDeal(b *truth, parties []model.Party, d *feasible.Deal, changes int, fail func(string, ...any)) {
	if len(d.Changes) != changes || b.distance(d.Text) != changes || !d.Fewest {
		fail("%v has %d changes (fewest: %t), want %d", d.Text, len(d.Changes), d.Fewest, changes)
	}
	texts := [][]terms.Setting{d.Text}
	for _, c := range d.Changes {
		for _, text := range texts {
			for _, choice := range c.Either {
				texts = append(texts, feasible.With(text, c.Term, &choice.Low))
			}
		}
	}
	for _, text := range texts {
		if b.breaksLink(text) || !b.passes(parties, text) {
			fail("%v does not pass", text)
		}
	}
}

// checkStandIns checks that any so many of the parties of a row are enough for its text.
func checkStandIns(b *truth, c feasible.Clash, row feasible.Row, fail func(string, ...any)) {
	for set := uint(0); row.Any > 0 && set < 1<<len(row.Among); set++ {
		if bits.OnesCount(set) != row.Any {
			continue
		}
		givesWay := func(l feasible.Limit) bool {
			at := slices.Index(row.Among, l.Capital)
			return slices.Contains(row.Must, l.Capital) || at >= 0 && set&(1<<at) != 0
		}
		elsewhere := slices.DeleteFunc(slices.Clone(row.Way.Limits), func(l feasible.Limit) bool {
			return slices.Contains(names(row.Limits), names([]feasible.Limit{l})[0])
		})
		dropped := slices.DeleteFunc(slices.Concat(c.Openings...), func(l feasible.Limit) bool { return !givesWay(l) })
		for i := range dropped { // a walk-away falls to the points of the text
			dropped[i].To = policy.Assess(b.s, dropped[i].Capital, row.Way.Text).Points
		}
		if !b.passes(b.without(append(dropped, elsewhere...)), row.Way.Text) {
			fail("%v and any %d of %v give way, but %v are not enough", row.Must, row.Any, row.Among, names(dropped))
		}
	}
}

// checkFall checks that the only walk-away of a way falls no further than it must.
func checkFall(b *truth, w feasible.Way, fail func(string, ...any)) {
	limits, isWalk := slices.Clone(w.Limits), func(l feasible.Limit) bool { return l.Kind == feasible.WalkAway }
	if i := slices.IndexFunc(limits, isWalk); i >= 0 && !slices.ContainsFunc(limits[i+1:], isWalk) {
		limits[i].To++
		if parties := b.without(limits); slices.ContainsFunc(b.texts, func(text []terms.Setting) bool { return b.passes(parties, text) }) {
			fail("the walk-away of %s need not fall to %s", limits[i].Capital, w.Limits[i].To)
		}
	}
}

// checkOpen checks the open values and the margins of a scenario in which a text can pass.
func checkOpen(b *truth, p *feasible.Prospect, fail func(string, ...any)) {
	for i := range b.s.Charter.Terms {
		term := &b.s.Charter.Terms[i]
		open := p.Open(term.ID)
		for _, v := range feasible.Values(term, nil) {
			want := slices.ContainsFunc(b.texts, func(text []terms.Setting) bool {
				return feasible.SameValue(feasible.ValueIn(text, term.ID), &v) && b.passes(b.s.Parties, text)
			})
			for _, l := range feasible.LimitsOf(b.s, func(id string) bool { return slices.Contains(p.Parties, id) }) {
				for _, test := range l.Tests {
					holds := test.Holds(feasible.With(nil, term.ID, &v))
					want = want && !(test.Term == term.ID && (l.Kind == feasible.Need && !holds || l.Kind == feasible.RedLine && holds && len(l.Tests) == 1))
				}
			}
			if got := slices.ContainsFunc(open, func(c feasible.Choice) bool { return c.Has(v) }); got != want {
				fail("%s: %s is open: %t, want %t", term.ID, v, got, want)
			}
		}
	}
	for _, m := range p.Margins() {
		for _, rise := range []terms.Number{0, 1} {
			parties := b.without([]feasible.Limit{{Capital: m.Capital, Kind: feasible.WalkAway, To: m.BreakEven + rise}})
			if got := slices.ContainsFunc(b.texts, func(text []terms.Setting) bool { return b.passes(parties, text) }); got != (rise == 0) {
				fail("%s breaks even at %s; with a walk-away of %s a text passes: %t", m.Capital, m.BreakEven, m.BreakEven+rise, got)
			}
		}
	}
}

// draftsOf returns the plans as the file has them, before any amendment.
func draftsOf(s *model.Scenario) (all []feasible.Draft) {
	by := map[string]string{}
	for _, step := range s.Script {
		if m := step.Move; m != nil && m.Verb == terms.VerbPropose && !m.NoConsent && len(step.By) > 0 {
			by[m.Plan] = step.By[0]
		}
	}
	for _, p := range s.Plans {
		all = append(all, feasible.Draft{Plan: p.ID, Procedure: p.Draft.Procedure, Text: p.Draft.Terms, By: by[p.ID], Working: p.Working})
	}
	return all
}
