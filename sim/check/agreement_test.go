package check

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
)

// charterWithUN returns the charter of a conference. If two of the capitals a, b, c and d consent,
// a plan is adopted. The capital un is an observer, and only it can end a vote early.
func charterWithUN() *terms.Charter {
	c := &terms.Charter{Conference: "h", Start: start, Terms: testTerms(), Procedures: []terms.Procedure{{Name: "p", Callers: []string{"un"},
		Stages: []terms.Stage{{Name: "only", Members: []string{"a", "b", "c", "d"}, Rule: terms.Rule{Kind: terms.RuleYes, N: 2}}}}}}
	for _, id := range []string{"a", "b", "c", "d", "un"} {
		c.Capitals = append(c.Capitals, terms.Capital{ID: id, Name: id, Role: terms.Belligerent})
	}
	c.Capitals[4].Role = terms.Observer
	return c
}

// agreementHistory returns a run with a truce that is in force. After a violation, b was excluded.
// Then c denounced the truce, and a proposed to extend it.
func agreementHistory(t testing.TB) *history {
	un := &terms.Body{Members: []string{"un"}, Rule: terms.Rule{Kind: terms.RuleUnanimous}}
	draft := &terms.Draft{Procedure: "p", Lasts: 10 * day, Notice: 3 * day, VerifiedBy: un, ExcludesAfter: 1,
		Steps: []terms.Step{{ID: "guns", By: "a", Within: terms.Moment{After: day}}, {ID: "maps", By: "a"}}}
	return play(t, charterWithUN(),
		terms.Move{Capital: "a", Verb: terms.VerbPropose, Plan: "truce", Draft: draft},
		terms.Move{Capital: "b", Verb: terms.VerbConsent, Plan: "truce"},
		terms.Move{Capital: "c", Verb: terms.VerbConsent, Plan: "truce"},
		terms.Move{Capital: "d", Verb: terms.VerbConsent, Plan: "truce"},
		terms.Move{Capital: "a", Verb: terms.VerbDo, Step: "guns"},
		terms.Move{Capital: "un", Verb: terms.VerbConfirm, Step: "guns"},
		terms.Move{Capital: "a", Verb: terms.VerbReport, Plan: "truce", Against: "b", Incident: "shots"},
		terms.Move{Capital: "un", Verb: terms.VerbConfirm, Incident: "shots"},
		terms.Move{Capital: "c", Verb: terms.VerbDenounce, Plan: "truce"},
		terms.Move{Capital: "a", Verb: terms.VerbExtend, Plan: "truce", For: day},
		terms.Move{Capital: "b", Verb: terms.VerbConsent, Plan: "truce"}, // refused: b was excluded
	)
}

// TestAgreement changes the agreement of a run, or the result of one move. Outcomes must find each
// change. If nothing was changed, Outcomes must find no fault.
func TestAgreement(t *testing.T) {
	h := agreementHistory(t)
	if r := Outcomes(h.entries, h.plans); !r.Held {
		t.Fatalf("nothing was changed, but Outcomes returned the fault %q", r.Detail)
	}
	for want, change := range map[string]func(a *terms.Agreement, h *history){
		`Status: recomputing from the record gives "in-force"`: func(a *terms.Agreement, _ *history) { a.Status = terms.Expired },
		"Since":      func(a *terms.Agreement, _ *history) { a.Since++ },
		"Until":      func(a *terms.Agreement, _ *history) { a.Until++ },
		"Extensions": func(a *terms.Agreement, _ *history) { a.Extensions++ },
		`Bound: recomputing from the record gives "[a c d]"`: func(a *terms.Agreement, _ *history) { a.Bound = append(a.Bound, "b") },
		"Leaving":    func(a *terms.Agreement, _ *history) { a.Leaving = nil },
		"Out":        func(a *terms.Agreement, _ *history) { a.Out[0].Reason = "denounced" },
		"Steps":      func(a *terms.Agreement, _ *history) { a.Steps[0].Is = terms.StepLate },
		"Violations": func(a *terms.Agreement, _ *history) { a.Violations = nil },
		"Reports":    func(a *terms.Agreement, _ *history) { a.Reports[0].Is = terms.ReportOpen },
		"Extension":  func(a *terms.Agreement, _ *history) { a.Extension = nil },
		"Agreement: recomputing from the record gives": func(_ *terms.Agreement, h *history) { h.plans[0].Agreement = nil },
		"entry 14 (consent truce, by b): recomputed from the record, the move is refused": func(_ *terms.Agreement, h *history) {
			h.entries[11].Result.Refused = false
		},
		"entry 8 (do guns, by a): recomputed from the record, the move is not refused": func(_ *terms.Agreement, h *history) {
			h.entries[5].Result = terms.Result{Sequence: 6, Refused: true, Code: terms.RefusedState}
		},
	} {
		h = agreementHistory(t)
		change(h.plans[0].Agreement, h)
		if r := Outcomes(h.entries, h.plans); r.Held || !strings.Contains(r.Detail, want) {
			t.Errorf("the run was changed: Outcomes returned %+v; want Held false, and a Detail with %q", r, want)
		}
	}
}

// TestRareCases checks that the state machine and the second evaluation (the type world) agree in
// cases in which they once differed. In the random conferences of TestAgree, these cases occur
// about once in a million moves.
func TestRareCases(t *testing.T) {
	both := &terms.Body{Members: []string{"a", "un"}, Rule: terms.Rule{Kind: terms.RuleShare, Of: terms.Cast, Number: terms.One / 2, Strict: true}}
	un := &terms.Body{Members: []string{"un"}, Rule: terms.Rule{Kind: terms.RuleUnanimous}}
	truce := func(d terms.Draft) []terms.Move {
		d.Procedure = "p"
		return []terms.Move{{Capital: "a", Verb: terms.VerbPropose, Plan: "truce", Draft: &d}, {Capital: "b", Verb: terms.VerbConsent, Plan: "truce"},
			{Capital: "c", Verb: terms.VerbConsent, Plan: "truce"}, {Capital: "d", Verb: terms.VerbConsent, Plan: "truce"}}
	}
	for name, moves := range map[string][]terms.Move{
		"a capital that denounces the truce before its violation is confirmed is excluded": append(truce(terms.Draft{VerifiedBy: un, ExcludesAfter: 1}),
			terms.Move{Capital: "a", Verb: terms.VerbReport, Plan: "truce", Against: "b", Incident: "shots"},
			terms.Move{Capital: "b", Verb: terms.VerbDenounce, Plan: "truce"},
			terms.Move{Capital: "un", Verb: terms.VerbConfirm, Incident: "shots"},
			terms.Move{Capital: "b", Verb: terms.VerbConsent, Plan: "truce"}),
		"only the answers of capitals in verified_by decide on a report": append(truce(terms.Draft{VerifiedBy: both}),
			terms.Move{Capital: "un", Verb: terms.VerbReport, Plan: "truce", Against: "b", Incident: "shots"},
			terms.Move{Capital: "a", Verb: terms.VerbLeave},
			terms.Move{Capital: "c", Verb: terms.VerbReport, Plan: "truce", Against: "b", Incident: "shots"}),
		"a pledge that ends when the plan is adopted does not count for the agreement": append([]terms.Move{
			{Capital: "d", Verb: terms.VerbPledge, Term: "troops", If: &terms.Condition{Plan: "truce", Is: "open"}}},
			truce(terms.Draft{Requires: []terms.Condition{{Pledged: "troops", ByAtLeast: 1}}})...),
		"an agreement is not extended if all capitals in extended_by have denounced it": append(truce(terms.Draft{Lasts: day, ExtendedBy: &terms.Body{
			Members: []string{"d"}, Rule: terms.Rule{Kind: terms.RuleUnanimous}, Silence: terms.SilenceConsent}}),
			terms.Move{Capital: "d", Verb: terms.VerbDenounce, Plan: "truce"}, terms.Move{Capital: "a", Verb: terms.VerbClock, Time: start.Add(day * 2)}),
		"steps change one after the other": truce(terms.Draft{Steps: []terms.Step{
			{ID: "one", By: "a", Requires: []terms.Condition{{Step: "two", Is: "due"}}}, {ID: "two", By: "a"},
			{ID: "three", By: "a", Requires: []terms.Condition{{Step: "one", Is: "waiting"}}}}}),
		"an observer can end a vote early if the procedure names it": {
			{Capital: "a", Verb: terms.VerbPropose, Plan: "truce", Draft: &terms.Draft{Procedure: "p"}},
			{Capital: "un", Verb: terms.VerbCall, Plan: "truce"}},
		"a move that lifts an objection is refused if it names another version": append(truce(terms.Draft{Lasts: day}),
			terms.Move{Capital: "b", Verb: terms.VerbObject, Plan: "truce"},
			terms.Move{Capital: "b", Verb: terms.VerbLift, Plan: "truce", Version: 2}),
	} {
		p, _ := newPair(charterWithUN())
		for i, m := range moves {
			m.Conference, m.Time = "h", max(m.Time, start.Add(terms.Duration(i)))
			if fault := p.play(m); fault != "" {
				t.Errorf("%s: %s", name, fault)
			}
		}
	}
}
