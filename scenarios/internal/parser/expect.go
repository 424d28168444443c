package parser

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// expectationKinds are the keys that say what an expectation is about. The key "plan" must be the
// last one, because an expectation about something else can also have this key.
var expectationKinds = []string{"refused", "recorded", "pledged", "leader", "elections", "step", "bound", "violated", "plan"}

// hasExpectationKind reports whether one of expectationKinds is a subject of a mapping.
func hasExpectationKind(v syntax.Value) bool {
	if planMeansTo(v) {
		v = v.Lacking("plan")
	}
	return slices.ContainsFunc(expectationKinds, v.Has)
}

// keysOfPlanClaim are the keys that say something of a plan.
var keysOfPlanClaim = append([]string{"version", "stage", "blocked_by", "tally", "terms", "points", "no_better_text"},
	stateKeys...)

// expectation reads a claim about one thing, without its "at" and "not".
func (p *Parser) expectation(v syntax.Value) (e model.Expectation) {
	given := slices.DeleteFunc(slices.Clone(expectationKinds), func(key string) bool { return !v.Has(key) })
	if len(given) == 0 {
		p.rejectExpectation(v)
		return e
	} else if len(given) > 1 && given[1] != "plan" {
		p.Reject(v, "cannot test both %q and %q in one mapping; split them with {all: [{…}, {…}]}",
			given[0], given[1])
		return e
	}
	about := given[0]
	if about == "leader" && v.Has("within") && !p.inWhen {
		p.Reject(v.At("within").AtKey(), `"within" cannot be used with "leader"; `+
			`use "at" instead, or remove it and add the expectation {slowest: failover, under: 3s}`)
		return e
	}
	name, keys := "an expectation with ", syntax.KeysOf[about+"Expectation"]
	if about == "plan" {
		keys = append(slices.Clip(keys), "bound") // it can stand beside "plan", so it can be suggested there
	}
	if p.inWhen {
		name = "a condition with "
		keys = slices.DeleteFunc(slices.Clone(keys), func(key string) bool { return notInWhen[key] != "" })
	}
	p.checkMapping(v, name+message.Quote(about), keys)
	what := v.At(about)
	if x, ok := v.Get("within"); ok {
		within := p.timeLimit(x)
		if e.Within = &within; within > p.Scenario.Longest() {
			p.Warn(x, "this time is after the run's horizon (%s) and is never reached; use an earlier time or a longer horizon",
				p.Scenario.Longest())
		}
		p.lastUntil(within)
	}
	switch about {
	case "plan":
		p.expectPlan(&e, what, v)
	case "refused", "recorded":
		verb := p.claimedMove(what)
		if e.Recorded = verb; about == "refused" {
			e.Refused, e.Recorded = verb, ""
		}
		e.By, e.Plan = syntax.ReadKey(v, "by", p.someCapitals), syntax.ReadKey(v, "plan", p.planID)
		e.Times = syntax.ReadKey(v, "times", p.Positive)
	case "leader":
		return p.leaderClaim(v)
	case "elections":
		e.Elections = p.counts(what)
	default: // pledged, step, bound and violated are read as conditions
		e.Condition = new(p.condition(v.Lacking("within", "at", "not"), noPlan))
	}
	return e
}

// meansNobody reports whether a value is the word none, and the file gives that name to no capital or group.
func (p *Parser) meansNobody(v syntax.Value) bool {
	if !strings.EqualFold(v.Text, "none") {
		return false
	}
	names := slices.AppendSeq(p.capitalWords(), p.groups.names())
	return len(syntax.SameWords(v.Text, names))+len(p.idsNamed(v, names)) == 0
}

// rejectExpectation rejects an expectation that has none of the keys in expectationKinds.
func (p *Parser) rejectExpectation(v syntax.Value) {
	subjects := append(slices.Clone(expectationKinds), "consented", "any", "all")
	known := slices.Concat(subjects, syntax.RaftKeys)
	for _, kind := range expectationKinds {
		known = append(known, syntax.KeysOf[kind+"Expectation"]...)
	}
	key, hint := p.unknownKey(v, known, known)
	isCured := false
	for _, verb := range syntax.Verbs() {
		if v.Has(verb) && !p.inWhen {
			hint = "a step with " + message.Quote(verb) + ` belongs under "script"`
		}
	}
	for _, e := range v.Entries {
		cure := p.claimCure(e, true)
		if cure == "" {
			continue
		}
		hint, isCured = cure, true
		if syntax.IsMoveVerb(e.Key) && !p.inWhen {
			hint = "a step with " + message.Quote(e.Key) + ` belongs under "script"; to check for the move here, ` + cure
		}
		delete(p.Meant, key.Pos)
	}
	const choices = "; add a term or one of these keys: "
	if p.inWhen {
		subjects = slices.DeleteFunc(subjects, func(key string) bool { return notInWhen[key] != "" })
		p.Problem(key.Pos, v.Path, hint, "incomplete condition%s%s", choices, message.CommaList(subjects))
		return
	}
	x := syntax.SheetProblem{Topic: message.SheetOnExpectations, Pos: key.Pos, Hint: hint, IsCured: isCured}
	if key.Text == "" {
		x.Text, x.Choices = "incomplete expectation", choices+message.CommaList(subjects)
	} else {
		x.Text = "unknown expectation " + message.Quote(key.Text)
		x.Choices = "; use a term or one of these keys: " + message.CommaList(syntax.Union(subjects, syntax.RaftKeys...))
	}
	p.RejectWithSheet(v, x)
}

// expectPlan reads an expectation about a plan. The parameter f is the whole expectation, and the
// parameter "what" has the name of the plan.
func (p *Parser) expectPlan(e *model.Expectation, what, f syntax.Value) {
	plan := p.findPlan(what)
	if plan == nil {
		return
	}
	e.Plan = plan.ID
	e.Version = syntax.ReadKey(f, "version", p.Positive)
	if x, ok := f.Get("stage"); ok {
		e.Stage = p.stageOf(plan, x)
	}
	e.BlockedBy = syntax.ReadKey(f, "blocked_by", p.someCapitals)
	e.Tally = syntax.ReadKey(f, "tally", p.tally)
	e.Terms, e.Points, e.NoBetterText = syntax.ReadKey(f, "terms", p.tests), syntax.ReadKey(f, "points", p.pointTests), syntax.ReadKey(f, "no_better_text", p.noBetterText)
	state := slices.ContainsFunc(stateKeys, f.Has)
	if x, ok := f.Get("within"); ok && !state {
		p.Reject(x.AtKey(), `"within" requires "outcome" or "agreement"; add one of them, or remove "within"`)
	}
	if !slices.ContainsFunc(keysOfPlanClaim, f.Has) {
		p.Reject(f, "nothing to check for this plan; "+
			"add outcome, agreement, version, stage, blocked_by, tally, terms, points or no_better_text")
	}
	p.readStates(e, plan, f)
}

// pointTests reads what a text must be worth to capitals: {north: ">= 65", south: 70}.
func (p *Parser) pointTests(v syntax.Value) (all []terms.Test) {
	for _, e := range p.Pairs(v, "{north: \">= 65\"}") {
		id, x := p.oneCapital(v.KeyOf(e)), v.ValueOf(e)
		if x.Kind != syntax.Scalar {
			p.Reject(x, `expected a number of points, or a comparison such as ">= 65"`)
			continue
		}
		if slices.ContainsFunc(p.Scenario.Parties, func(party model.Party) bool { return party.Capital == id && len(party.Scores) == 0 }) {
			p.Reject(v.KeyOf(e), `cannot check points because %s has no scores; add "scores" to this capital`, id)
		}
		op, operand := spelling.Comparison(x.Text)
		all = append(all, terms.Test{Term: id, Op: op, Values: []terms.Value{terms.Quantity(p.Number(x.WithText(operand, x.Pos)))}})
	}
	if v.Kind == syntax.Mapping && len(v.Entries) == 0 {
		p.Reject(v.AtKey(), `expected a capital and its points, such as {north: ">= 65"}`)
	}
	return all
}

// noBetterText reads the key "no_better_text".
func (p *Parser) noBetterText(v syntax.Value) bool {
	switch {
	case !p.Bool(v):
		p.Reject(v, `"no_better_text" cannot be false; to expect that a better deal exists, `+
			`use "no_better_text: true, not: true"`)
	case !slices.ContainsFunc(p.Scenario.Parties, func(party model.Party) bool { return len(party.Scores) > 0 }):
		p.Reject(v.AtKey(), `cannot compare deals because no capital has scores; add "scores" to the capitals`)
	}
	return true
}

// agreementWords has the words for each status of an agreement, such as "has expired".
var agreementWords = map[terms.Status]string{terms.Awaiting: "is not in force yet", terms.InForce: "is in force",
	terms.Expired: "has expired", terms.Collapsed: "has collapsed"}

// TallyOf counts the answers of a vote.
func TallyOf(t *terms.Tally) *model.Tally {
	return &model.Tally{Consent: new(len(t.Consent)), Object: new(len(t.Object)), Abstain: new(len(t.Abstain)), Absent: new(len(t.Absent))}
}

// tally reads an expected count: {consent: 13, object: 1, abstain: 1}.
func (p *Parser) tally(v syntax.Value) *model.Tally {
	if v.Kind != syntax.Mapping || len(v.Entries) == 0 {
		p.Reject(v.AtKey(), "missing vote counts, such as tally: {consent: 13, object: 1, abstain: 1}")
		return nil
	}
	p.checkMapping(v, "a tally", syntax.KeysOf["tally"])
	number := func(x syntax.Value) *int { return new(p.WholeNumber(x, 0)) }
	return &model.Tally{Consent: syntax.ReadKey(v, "consent", number), Object: syntax.ReadKey(v, "object", number), Abstain: syntax.ReadKey(v, "abstain", number), Absent: syntax.ReadKey(v, "absent", number)}
}

func lineOfParts(e *model.Expectation) string {
	texts := syntax.NamesOf(e.Parts(), func(x *model.Expectation) string {
		if x.Not {
			return "(" + x.Text + ")"
		}
		return x.Text
	})
	switch {
	case len(e.Nodes) > 0:
		nodes := syntax.NamesOf(e.Nodes, func(id *string) string { return *id + "'s node" })
		return texts[0] + " on " + message.JoinWords(nodes, "and")
	case len(e.Any) > 0:
		return "(" + strings.Join(texts, " or ") + ")"
	}
	return "(" + strings.Join(texts, " and ") + ")"
}

// expectationLine writes the expectation on one line: "truce is adopted within 10d and has version 2".
func expectationLine(e *model.Expectation) string {
	subject, within := e.Plan, ""
	if e.Within != nil {
		within = " within " + e.Within.String()
	}
	var parts []string
	add := func(given bool, format string, args ...any) {
		if given {
			parts = append(parts, fmt.Sprintf(format, args...))
		}
	}
	switch {
	case e.Refused+e.Recorded != "":
		subject = string(e.Refused + e.Recorded)
		if e.Plan != "" {
			subject += " of " + e.Plan
		}
		if len(e.By) > 0 {
			subject += " by " + message.JoinWords(e.By, "and")
		}
		add(e.Refused != "", "is refused")
		add(e.Recorded != "", "is recorded%s", within)
		if e.Times > 1 {
			parts[0] += fmt.Sprintf(" at least %d times", e.Times)
		}
	case len(e.Parts()) > 0:
		subject = lineOfParts(e)
	case e.Raft != nil:
		subject = e.Raft.String()
		add(e.Raft.Among != nil, "on %s", message.JoinWords(e.Raft.Among, "and"))
	case e.NoLeader:
		subject = "there is no Raft leader"
	case e.Condition != nil:
		subject = e.Condition.String() + within
	case e.Leader != "":
		subject = e.Leader + "'s node is the Raft leader"
	case e.Elections != nil:
		subject = fmt.Sprintf("the number of Raft elections is %d", e.Elections.Min)
		add(e.Elections.Min != e.Elections.Max, "to %d", e.Elections.Max)
	}
	add(e.Outcome == model.Failed, "has failed%s", within)
	add(e.Outcome != "" && e.Outcome != model.Failed, "is %s%s", e.Outcome, within)
	add(e.Replaced, "is replaced%s", within)
	add(e.Agreement != "" && !e.Replaced, "%s%s", agreementWords[e.Agreement], within)
	add(e.Stage != "", "is in stage %s", e.Stage)
	add(e.Version > 0, "has version %d", e.Version)
	add(len(e.BlockedBy) > 0, "is blocked by %s", message.JoinWords(e.BlockedBy, "and"))
	if e.Tally != nil {
		add(true, "has a tally of %s", e.Tally)
	}
	for _, t := range e.Terms {
		add(true, "has terms where %s", t)
	}
	for _, t := range e.Points {
		add(true, "has terms whose score for %s", t)
	}
	add(e.NoBetterText, "has terms that cannot be improved for everyone")
	text := strings.TrimSuffix(subject+" "+strings.Join(parts, " and "), " ")
	if e.At != nil {
		text += " at " + e.At.String()
	}
	if e.Not {
		text = "not: " + text
	}
	return text
}
