package report_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/grown"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

// A command reads only an excerpt of the record, and must print what it would with the whole.
func TestAnExcerptTellsWhatTheRecordTells(t *testing.T) {
	seeds := 12
	if testing.Short() {
		seeds = 2
	}
	for seed := range seeds {
		recordOf := func(file string) []terms.Entry { return reporttest.Play(t, reporttest.Parse(t, file)).Report.Record }
		for kind, whole := range map[string][]terms.Entry{"open agenda": openTalks(uint64(seed), 80),
			"several": recordOf(grown.SeveralWithoutFaults(uint64(seed))), "eventful": recordOf(grown.Eventful(uint64(seed)))} {
			r, moves, state := rand.New(rand.NewPCG(uint64(seed), 0)), record.MovesOf(whole), stateOfRecord(whole)
			compare := func(what string, f record.Focus, rest []terms.Entry, tell func([]terms.Entry) string) {
				before := len(whole) - len(rest)
				if len(rest) > 0 {
					before = int(rest[0].Result.Sequence) - 1
				}
				want, got := tell(slices.Concat(whole[:before], rest)), tell(append(excerptOf(moves, f, before), rest...))
				if got != want {
					t.Fatalf("seed %d, %s, %s: the excerpt gives\n%s\nbut the record gives\n%s", seed, kind, what, got, want)
				}
			}
			words := func() wording.Words { return wording.WordsForCommands(state.Charter()) }
			for _, v := range state.Plans() {
				compare("plan "+v.ID, record.Focus{Topics: []string{v.ID}}, nil, func(entries []terms.Entry) string {
					return planInWords(words(), &v, entries)
				})
			}
			for range 12 {
				at := 1 + r.IntN(len(whole)-1)
				if whole[at].Move.Verb == terms.VerbClock { // no command makes that move
					continue
				}
				compare(fmt.Sprint("move ", at+1), record.FocusOnEffects(whole[at]), whole[at:at+1], func(entries []terms.Entry) string {
					return report.Answer(words(), "RECORDED:", entries, report.Options{})
				})
				rest := whole[at:min(at+3, len(whole))]
				compare(fmt.Sprint("rows from ", at+1), record.FocusOn(rest...), rest, func(entries []terms.Entry) string {
					var b strings.Builder
					write := report.RecordWriterFrom(words(), &b, uint64(at+1), report.Options{})
					for i := range entries {
						_ = write(&entries[i])
					}
					return b.String()
				})
			}
		}
	}
}

func TestAnExcerptDoesNotGrowWithTheRecord(t *testing.T) {
	lengthFor := func(plans int) int {
		k := newOpenConference()
		for i := range plans {
			draft := &terms.Draft{Procedure: "talks", Terms: []terms.Setting{{Term: "buffer", Value: terms.Choice(fmt.Sprint(i))}}}
			if i > 0 {
				draft.Replaces = []string{fmt.Sprint("p", i-1)}
			}
			k.make(terms.Move{Capital: "a", Verb: terms.VerbSay, Text: "hello"})
			k.make(terms.Move{Capital: "a", Verb: terms.VerbPropose, Plan: fmt.Sprint("p", i), Draft: draft})
			k.make(terms.Move{Capital: "c", Verb: terms.VerbConsent, Plan: fmt.Sprint("p", i)})
		}
		if lasting := k.state.LastingAgreements(); len(lasting) != 1 || k.state.Sequence() != uint64(1+3*plans) {
			t.Fatalf("%d agreements last after %d moves", len(lasting), k.state.Sequence())
		}
		moves := record.MovesOf(k.record)
		return len(excerptOf(moves, record.FocusOnEffects(k.record[len(k.record)-1]), moves.Len())) +
			len(excerptOf(moves, record.Focus{Topics: []string{"p5"}}, moves.Len()))
	}
	if short, long := lengthFor(20), lengthFor(200); short != long {
		t.Errorf("the excerpts have %d entries with 20 plans, and %d with 200", short, long)
	}
}

func TestAnExcerptHasTheVetoOfTheSameValueInAnotherPlan(t *testing.T) {
	k := newOpenConference()
	draft := &terms.Draft{Procedure: "talks", Terms: []terms.Setting{{Term: "buffer", Value: terms.Choice("20 km")}}}
	k.make(terms.Move{Capital: "a", Verb: terms.VerbPropose, Plan: "first", Draft: draft})
	k.make(terms.Move{Capital: "c", Verb: terms.VerbVeto, Plan: "first", Citing: []string{"buffer"}})
	k.make(terms.Move{Capital: "a", Verb: terms.VerbPropose, Plan: "second", Draft: draft})
	entries := excerptOf(record.MovesOf(k.record), record.FocusOn(k.record[3]), 4)
	if got := report.Answer(wording.WordsForCommands(k.state.Charter()), "RECORDED:", entries, report.Options{}); !strings.Contains(got, "vetoed") {
		t.Errorf("the answer does not recall the veto:\n%s", got)
	}
}

func excerptOf(moves record.Moves, f record.Focus, before int) (entries []terms.Entry) {
	for place, e := range moves.Excerpt(f, 0) {
		if place < before {
			entries = append(entries, *e)
		}
	}
	return entries
}

func stateOfRecord(entries []terms.Entry) *terms.State {
	state := terms.New(terms.Options{Verify: func(*terms.Submission, []byte) bool { return true }})
	for i := range entries {
		state.Apply(&entries[i].Move)
	}
	return state
}

func planInWords(words wording.Words, v *terms.PlanView, entries []terms.Entry) string {
	for i := range entries {
		words.Take(&entries[i])
	}
	var b strings.Builder
	_ = report.WriteVotes(words, &b, v, nil, report.Options{})
	asJSON, _ := json.Marshal(report.PlanJSON(words, v))
	return b.String() + string(asJSON)
}

// openConference is a conference with an open agenda, in which two of three capitals adopt a plan, and c has a veto.
type openConference struct {
	state  *terms.State
	record []terms.Entry
}

var openCapitals = []string{"a", "b", "c"}

func newOpenConference() *openConference {
	rule := terms.Rule{Kind: terms.RuleAll, Rules: []terms.Rule{{Kind: terms.RuleYes, N: 2}, {Kind: terms.RuleNoObjectionFrom, Capitals: []string{"c"}}}}
	charter := &terms.Charter{Conference: "talks", Start: 1_700_000_000, Edition: terms.EditionOpenAgenda.Latest(), Procedures: []terms.Procedure{{
		Name: "talks", Stages: []terms.Stage{{Name: "vote", Members: openCapitals, Window: 9 * terms.Hour, Rule: rule}}}}}
	for _, id := range openCapitals {
		charter.Capitals = append(charter.Capitals, terms.Capital{ID: id, Role: terms.Belligerent})
	}
	k := &openConference{state: terms.New(terms.Options{})}
	k.make(terms.Move{Verb: terms.VerbCharter, Time: charter.Start, Charter: charter})
	return k
}

func (k *openConference) make(m terms.Move) {
	m.Conference, m.Time = "talks", max(m.Time, k.state.Now())
	if m.Capital != "" {
		m.Number = k.state.LastNumber(m.Capital) + 1
	}
	if r := k.state.Apply(&m); r.Sequence > 0 {
		k.record = append(k.record, terms.Entry{Index: r.Sequence, RaftTerm: 1, Move: m, Result: r})
	}
}

// openTalks makes many plans that share terms, and that replace, rival and require each other.
func openTalks(seed uint64, moves int) []terms.Entry {
	r, k, plans := rand.New(rand.NewPCG(seed, 1)), newOpenConference(), 0
	term := func() string { return fmt.Sprint("t", r.IntN(6)) }
	text := func() []terms.Setting {
		return []terms.Setting{{Term: term(), Value: terms.Choice(fmt.Sprint(r.IntN(3)))}}
	}
	recent := func() string { return fmt.Sprint("p", max(0, plans-1-r.IntN(3)*r.IntN(2))) }
	for range moves {
		m := terms.Move{Capital: openCapitals[r.IntN(3)], Time: k.state.Now().Add(terms.Duration(r.IntN(2)) * terms.Hour), Plan: recent(), Verb: terms.VerbConsent}
		switch r.IntN(20) {
		case 0, 1, 2, 3:
			m.Verb, m.Plan = terms.VerbPropose, fmt.Sprint("p", plans)
			m.Draft = &terms.Draft{Procedure: "talks", Terms: text(), Lasts: terms.Duration(r.IntN(3)) * 10 * terms.Hour}
			switch lasting := k.state.LastingAgreements(); r.IntN(7) {
			case 0:
				m.Draft.RivalOf = []string{recent()}
			case 1:
				m.Draft.Requires = []terms.Condition{{Plan: recent(), Is: string(terms.InForce)}}
			case 2:
				m.Draft.Requires = []terms.Condition{{Test: &terms.Test{Term: term(), Op: terms.OpSet}, To: recent()}}
			case 3, 4, 5:
				if len(lasting) > 0 {
					m.Draft.Replaces = []string{lasting[r.IntN(len(lasting))].ID}
				}
			}
			plans++
		case 4:
			m.Verb, m.Set = terms.VerbAmend, text()
		case 5, 6:
			m.Verb, m.Citing = terms.VerbObject, []string{term(), term()}[r.IntN(2):]
		case 11, 12:
			m.Capital, m.Verb, m.Citing = "c", terms.VerbVeto, []string{term()}[r.IntN(2):]
		case 7:
			m.Verb, m.Plan, m.Text = terms.VerbSay, "", "hello"
		case 8:
			m.Verb, m.Plan, m.Term = terms.VerbPledge, "", term()
		case 9:
			m.If = &terms.Condition{Pledged: term(), ByAtLeast: 1}
		case 10:
			m.Verb = terms.VerbDenounce
		}
		k.make(m)
	}
	return k.record
}
