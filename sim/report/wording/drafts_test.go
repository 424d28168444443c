package wording_test

import (
	"cmp"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// twinCharter gives one title to each id and to that id with an x, which is how changeEach changes an id.
func twinCharter() *terms.Charter {
	c := &terms.Charter{Edition: terms.NewestEdition()}
	for _, x := range []string{"", "x"} {
		c.Capitals = append(c.Capitals, terms.Capital{ID: "a" + x, Name: "North"}, terms.Capital{ID: "b" + x, Name: "South"})
		c.Terms = append(c.Terms, terms.Term{ID: "t" + x, Title: "Who", Options: []string{"un", "unx"}, Titles: []string{"UN", "UN"}})
		c.Procedures = append(c.Procedures, terms.Procedure{Name: "p" + x, Stages: []terms.Stage{{Name: "1"}}})
	}
	return c
}

// drafter draws drafts in which each field that is set has an effect.
type drafter struct{ *rand.Rand }

func anyOf[T any](r drafter, all ...T) T { return all[r.IntN(len(all))] }

func (r drafter) span() terms.Duration {
	return terms.Duration(1+r.IntN(90)) * anyOf(r, terms.Day, terms.Hour)
}

func (r drafter) who() []string { return anyOf(r, []string{"a"}, []string{"a", "b"}) }

func (r drafter) moment() terms.Moment {
	return anyOf(r, terms.Moment{After: r.span()}, terms.MomentAt(terms.Instant(20_000*terms.Day+r.span())))
}

func (r drafter) value() terms.Value {
	return anyOf(r, terms.Flag(true), terms.Choice("un"), terms.Quantity(terms.One), terms.Span(r.span()), terms.Set(r.who()...))
}

func (r drafter) conditions(depth int) (all []terms.Condition) {
	for range min(depth, 1+r.IntN(2)) {
		c := anyOf(r, []terms.Condition{{Consented: r.who(), To: "q"}, {Bound: r.who(), To: "q"}, {Plan: "q", Is: "adopted"},
			{Pledged: "t", By: r.who(), ByAtLeast: 3, TotalAtLeast: terms.One}, {Step: "s", Is: "done"},
			{Violated: "q", By: r.who(), Times: 2},
			{Test: &terms.Test{Term: "t", Op: terms.OpIn, Values: []terms.Value{r.value()}}, To: "q"}}...)
		if parts := r.conditions(depth - 1); parts != nil {
			c = anyOf(r, c, terms.Condition{All: parts}, terms.Condition{Any: parts})
		}
		c.Not = r.IntN(3) == 0
		all = append(all, c)
	}
	return all
}

func (r drafter) body(silence terms.Silence) *terms.Body {
	parts := []terms.Rule{{Kind: terms.RuleYes, N: 2}, {Kind: terms.RuleConsentOf, Capitals: r.who()},
		{Kind: terms.RuleShare, Number: terms.One, Over: 3 * terms.One, Strict: true, Of: terms.Cast, Among: r.who()}}
	list := terms.Rule{Kind: anyOf(r, terms.RuleAll, terms.RuleAny), Rules: parts, Among: anyOf(r, nil, r.who())}
	return &terms.Body{Members: r.who(), Rule: anyOf(r, list, anyOf(r, parts...)), Silence: silence}
}

func (r drafter) draft() *terms.Draft {
	step := anyOf(r, []terms.Step{{Every: r.span()}, {After: r.moment(), Within: r.moment()}, {AfterTerm: "t", WithinTerm: "t"}}...)
	step.ID, step.By, step.Title, step.Requires, step.VerifiedBy = "s", "a", "Pull back", r.conditions(1), r.body("")
	lifetime := anyOf(r, []terms.Lifetime{{For: r.moment()}, {Term: "t"}, {While: &r.conditions(2)[0]}}...)
	return &terms.Draft{Title: "Truce", Procedure: "p", Terms: []terms.Setting{{Term: "t", Value: r.value()}},
		Starts: r.moment(), Requires: r.conditions(3), Steps: []terms.Step{step},
		Lasts: r.span(), LastsTerm: anyOf(r, "", "t"), LongestOf: []terms.Lifetime{lifetime}, Notice: r.span(),
		ExtendedBy: r.body(terms.SilenceConsent), VerifiedBy: r.body(""), Replaces: []string{"q", "r"}, RivalOf: []string{"u", "v"},
		ExcludesAfter: 2, ExcludesWithin: r.span(), CollapsesAfter: 3, CollapsesWithin: r.span()}
}

// changeEach makes the smallest change to each value that is set, one at a time. It notes in wasSet which fields it has met.
func changeEach(v reflect.Value, name string, wasSet map[string]bool, check func(name string)) {
	if wasSet[name] = wasSet[name] || !v.IsZero(); v.IsZero() {
		return
	}
	was := reflect.ValueOf(v.Interface())
	switch v.Kind() {
	case reflect.Struct:
		for i := range v.NumField() {
			changeEach(v.Field(i), v.Type().Name()+"."+v.Type().Field(i).Name, wasSet, check)
		}
		return
	case reflect.Pointer:
		changeEach(v.Elem(), name, wasSet, check)
		v.SetZero()
	case reflect.Slice:
		for i := range v.Len() {
			changeEach(v.Index(i), name, wasSet, check)
		}
		v.SetLen(v.Len() - 1)
	case reflect.String:
		other := map[string]string{string(terms.OpIn): string(terms.OpNot), string(terms.RuleAll): string(terms.RuleAny)}
		v.SetString(cmp.Or(other[v.String()], v.String()+"x"))
	case reflect.Bool:
		v.SetZero()
	default:
		v.SetInt(v.Int() + 1)
	}
	check(name)
	v.Set(was)
}

// printsOf returns what parley plan, record and log print of a proposal.
func printsOf(c *terms.Charter, d *terms.Draft) []string {
	e := terms.Entry{Index: 1, Move: terms.Move{Capital: "a", Verb: terms.VerbPropose, Plan: "truce", Draft: d}}
	var plan, record strings.Builder
	w, o := wording.WordsForCommands(c), report.Options{Width: 80}
	w.Take(&e)
	view := terms.PlanView{ID: "truce", Version: 1, Outcome: terms.Open, Procedure: "p", Stage: "1", Terms: d.Terms}
	_ = report.WritePlans(w, &plan, []terms.PlanView{view}, nil, o)
	_ = report.RecordWriterFrom(wording.WordsForCommands(c), &record, 0, o)(&e)
	stored := node.LogEntry{Index: 1, Moves: []node.LogMove{{Capital: "a", Verb: terms.VerbPropose, Plan: "truce"}}}
	log := report.LogView{Words: wording.WordsForCommands(c), Record: []terms.Entry{e}, Nodes: make([]report.LogNode, 1)}
	log.Nodes[0].Entries = []node.LogEntry{stored}
	return []string{plan.String(), record.String(), log.Table(o, 0)}
}

func TestDraftsThatBindDifferentlyNeverPrintAlike(t *testing.T) {
	c, wasSet := twinCharter(), map[string]bool{}
	for seed := range depth.Cases(uint64(100)) {
		d := drafter{rand.New(rand.NewPCG(seed, 1))}.draft()
		before := printsOf(c, d)
		changeEach(reflect.ValueOf(d).Elem(), "Draft", wasSet, func(name string) {
			for i, after := range printsOf(c, d) {
				bindsNobody := name == "Draft.Title" || name == "Value.Kind" // the rules refuse a value of another kind
				if after == before[i] && !bindsNobody {
					t.Fatalf("seed %d: with another %s, this stays:\n%s", seed, name, after)
				}
			}
		})
	}
	for name, isTested := range wasSet {
		if !isTested && depth.IsFull() {
			t.Errorf("no draft has %s", name)
		}
	}
}

func TestDraftsWithTheSameWordsDiffer(t *testing.T) {
	article := func(term, value string) terms.Draft {
		return terms.Draft{Terms: []terms.Setting{{Term: term, Value: terms.Choice(value)}}}
	}
	both := func(inner, outer []string) terms.Draft {
		parts := []terms.Rule{{Kind: terms.RuleYes, N: 2}, {Kind: terms.RuleConsensus, Among: inner}}
		return terms.Draft{VerifiedBy: &terms.Body{Rule: terms.Rule{Kind: terms.RuleAll, Rules: parts, Among: outer}}}
	}
	w := wording.WordsOf(&terms.Charter{Edition: terms.EditionOpenAgenda})
	for _, pair := range [][2]terms.Draft{
		{article("a: b", "c"), article("a", "b: c")},
		{article("a", "20"), article("a", "2\x010")},
		{article("§ Obligation s “a", "b” for c."), {Steps: []terms.Step{{ID: "s", Title: "a: b", By: "c"}}}},
		{both([]string{"a"}, nil), both(nil, []string{"a"})},
	} {
		if got := w.WholeDraft(&pair[0]).Lines(); slices.Equal(got, w.WholeDraft(&pair[1]).Lines()) {
			t.Errorf("two drafts read %q", got)
		}
	}
}
