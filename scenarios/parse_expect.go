package scenarios

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// "when" and "expect" have one language. What either says is a claim, and is read as an [Expectation].

// runKeys are the keys of a claim that a [terms.Condition] cannot hold.
var runKeys = []string{"recorded", "refused", "leader", "node", "outcome", "agreement", "version", "stage", "tally",
	"terms", "within"}

// notInWhen says why a step cannot wait for some keys.
var notInWhen = map[string]string{
	"at":             `put "at" next to "when", not inside it`,
	"elections":      `the number of elections depends on timing; use "leader" instead`,
	"points":         `scores are private; use "terms" instead`,
	"no_better_text": `scores are private; use "terms" instead`,
	"blocked_by":     `it also matches members that have not voted yet; use "recorded: veto" or "recorded: object" instead`,
}

// when reads what a step waits for.
func (p *parser) when(s *Step, v value) {
	p.inWhen = true
	e := p.claim(v)
	p.inWhen = false
	if p.isOfRecord(v) {
		s.When = e.Condition
		return
	}
	always := terms.Condition{}
	s.Trigger, s.When = &e, &terms.Condition{Any: []terms.Condition{always}}
	var plans []string
	for _, x := range e.Leaves() {
		switch {
		case x.Condition != nil:
			s.When.Any = append(s.When.Any, *x.Condition)
		case x.Plan != "":
			plans = append(plans, x.Plan)
		case x.Recorded+x.Refused != "":
			p.addWork(v.pos, nodeWork*len(p.scenario.Plans))
			plans = p.planWords()
		}
	}
	for _, id := range plans {
		s.When.Any = append(s.When.Any, terms.Condition{To: id})
	}
}

// isOfRecord reports whether a value is a condition as under "requires". There, a term wins over a key of its name.
// So if a file has a term with the same name as a key, such as "points", "when" reads the name as the term.
func (p *parser) isOfRecord(v value) bool {
	if v.kind == list {
		return every(v.asList(), p.isOfRecord)
	}
	return every(v.entries, func(e entry) bool {
		if e.key == "all" || e.key == "any" {
			return p.isOfRecord(v.valueOf(e))
		}
		isOfRun := slices.Contains(runKeys, e.key) || notInWhen[e.key] != "" || e.key == "on"
		return !isOfRun || p.namesTerm(e.key)
	})
}

// namesTerm reports whether a key is a term, in any spelling.
func (p *parser) namesTerm(key string) bool {
	charter := &p.scenario.Charter
	if charter.Term(key) != nil || charter.Term(p.derived[nameKey(key)]) != nil {
		return true
	}
	p.addWork(Position{1, 1}, len(charter.Terms))
	return len(sameWords(key, p.termWords())) > 0
}

// claim reads the value of "when", a line of "expect", or a part of either.
func (p *parser) claim(v value) (e Expectation) {
	switch {
	case p.inWhen && p.isOfRecord(v):
		e.Condition = new(p.condition(v, noPlan))
	case p.inWhen && v.kind == list:
		e.All = p.claims(v)
	case v.kind != mapping:
		p.reject(v, "an expectation must be a mapping such as {plan: truce, outcome: adopted}, not %s", v.describe())
	case p.rejectsKeys(v):
	case v.has("node"):
		e = p.claimOnNodes(v)
	default:
		e = p.subject(v)
		e.Not = readKey(v, "not", p.bool)
	}
	if !p.inWhen { // steps are compared by what they say, and not by where they stand
		e.Pos, e.At = v.pos, readKey(v, "at", p.oneTime)
	}
	e.Text = e.line()
	return e
}

// claims reads the parts of "any" or "all".
func (p *parser) claims(v value) (all []Expectation) {
	for _, x := range v.asList() {
		part := p.claim(x)
		if part.At != nil {
			p.reject(x.at("at").atKey(), `nested conditions cannot have their own time; move "at" next to "any" or "all"`)
		}
		all = append(all, part)
	}
	if len(all) == 0 {
		p.reject(v, "expected at least one condition")
	}
	return all
}

// claimOnNodes reads a claim with "node". Its "not" belongs to each node, so with everyone it means nobody.
func (p *parser) claimOnNodes(v value) Expectation {
	part := p.claim(v.lacking("node", "at"))
	if part.AboutNodes() {
		p.reject(v.at("node").atKey(), `"node" cannot be combined with "leader", "elections" or a nested "node"; remove it`)
	}
	return Expectation{Nodes: p.nodes(v.at("node")), All: []Expectation{part}}
}

// subject reads what a mapping claims, without its "at" and "not".
func (p *parser) subject(v value) Expectation {
	isOfVote := func(x entry) bool { return x.key == "consented" || x.key == "term" || p.namesTerm(x.key) }
	listed := slices.IndexFunc(v.entries, func(x entry) bool {
		takesList := x.key == "leader" || v.has("plan") && slices.Contains(stateKeys, x.key)
		return takesList && x.value.kind == list
	})
	switch {
	case v.has("any"):
		p.checkMapping(v, `an "any" condition`, keysOf["anyExpectation"])
		return Expectation{Any: p.claims(v.at("any"))}
	case v.has("all"):
		p.checkMapping(v, `an "all" condition`, keysOf["allExpectation"])
		return Expectation{All: p.claims(v.at("all"))}
	case listedPlans(v) != "":
		return Expectation{All: p.eachClaim(p.perPlan(v.lacking("at")))}
	case listed >= 0:
		return p.alternatives(v.lacking("at", "not"), v.entries[listed].key)
	case !hasExpectationKind(v) && slices.ContainsFunc(v.entries, isOfVote):
		return splitCondition(p.condition(v.lacking("at", "not"), noPlan))
	}
	return p.expectation(v)
}

// alternatives reads a mapping in which a key has a list, of which one item is enough.
func (p *parser) alternatives(v value, key string) (e Expectation) {
	e.Any = p.eachClaim(p.perItem(v, key))
	if e.Any == nil {
		p.reject(v.at(key), "expected at least one item")
	}
	return e
}

func (p *parser) eachClaim(values []value) (all []Expectation) {
	for _, v := range values {
		all = append(all, p.claim(v))
	}
	return all
}

// splitCondition gives each test of a condition a part of its own, so that a report can say which has failed.
func splitCondition(c terms.Condition) (e Expectation) {
	for _, part := range c.All {
		e.All = append(e.All, splitCondition(part))
	}
	if e.All == nil {
		e.Condition = &c
	}
	e.Text = e.line()
	return e
}

func (p *parser) oneTime(v value) *Span {
	at := p.offset(v)
	if at.Min != at.Max {
		p.reject(v, "an expectation needs a single time, not a range")
	}
	return at
}

// expectationKinds are the keys that say what an expectation is about. The key "plan" must be the
// last one, because an expectation about something else can also have this key.
var expectationKinds = []string{"refused", "recorded", "pledged", "leader", "elections", "step", "bound", "violated", "plan"}

// hasExpectationKind reports whether one of expectationKinds is a subject of a mapping.
func hasExpectationKind(v value) bool {
	if planMeansTo(v) {
		v = v.lacking("plan")
	}
	return slices.ContainsFunc(expectationKinds, v.has)
}

// keysOfPlanClaim are the keys that say something of a plan.
var keysOfPlanClaim = append([]string{"version", "stage", "blocked_by", "tally", "terms", "points", "no_better_text"},
	stateKeys...)

// expectation reads a claim about one thing, without its "at" and "not".
func (p *parser) expectation(v value) (e Expectation) {
	given := slices.DeleteFunc(slices.Clone(expectationKinds), func(key string) bool { return !v.has(key) })
	if len(given) == 0 {
		p.rejectExpectation(v)
		return e
	} else if len(given) > 1 && given[1] != "plan" {
		p.reject(v, "cannot test both %q and %q in one mapping; split them with {all: [{…}, {…}]}",
			given[0], given[1])
		return e
	}
	about := given[0]
	name, keys := "an expectation with ", keysOf[about+"Expectation"]
	if p.inWhen {
		name = "a condition with "
		keys = slices.DeleteFunc(slices.Clone(keys), func(key string) bool { return notInWhen[key] != "" })
	}
	p.checkMapping(v, name+quote(about), keys)
	what := v.at(about)
	if x, ok := v.get("within"); ok {
		within := p.timeLimit(x)
		if e.Within = &within; within > p.scenario.Longest() {
			p.warn(x, "this time is after the run's horizon (%s) and is never reached; use an earlier time or a longer horizon",
				p.scenario.Longest())
		}
		p.lastUntil(within)
	}
	switch about {
	case "plan":
		p.expectPlan(&e, what, v)
	case "refused", "recorded":
		verb := oneOf(p, what, "move", terms.Verbs())
		if e.Recorded = verb; about == "refused" {
			e.Refused, e.Recorded = verb, ""
		}
		e.By, e.Plan = readKey(v, "by", p.someCapitals), readKey(v, "plan", p.planID)
		e.Times = readKey(v, "times", p.positive)
	case "leader":
		return p.leaderClaim(v)
	case "elections":
		e.Elections = &Range{}
		e.Elections.Min, e.Elections.Max = readRange(p, what, func(v value) int { return p.wholeNumber(v, 0) })
	default: // pledged, step, bound and violated are read as conditions
		e.Condition = new(p.condition(v.lacking("within", "at", "not"), noPlan))
	}
	return e
}

// meansNobody reports whether a value is the word none, and the file gives that name to no capital or group.
func (p *parser) meansNobody(v value) bool {
	if !strings.EqualFold(v.text, "none") {
		return false
	}
	names := slices.AppendSeq(p.capitalWords(), p.groups.names())
	return len(sameWords(v.text, names))+len(p.idsNamed(v, names)) == 0
}

// rejectExpectation rejects an expectation that has none of the keys in expectationKinds.
func (p *parser) rejectExpectation(v value) {
	subjects := append(slices.Clone(expectationKinds), "consented", "any", "all")
	known := slices.Clone(subjects)
	for _, kind := range expectationKinds {
		known = append(known, keysOf[kind+"Expectation"]...)
	}
	at, hint := p.unknownKey(v, known, known)
	for _, verb := range verbs() {
		if v.has(verb) && !p.inWhen {
			hint = "a step with " + quote(verb) + ` belongs under "script"`
		}
	}
	for _, e := range v.entries {
		cure := p.claimCure(e, true)
		if cure == "" {
			continue
		}
		hint = cure
		if isMove(e.key) && !p.inWhen {
			hint = "a step with " + quote(e.key) + ` belongs under "script"; to check for the move here, ` + cure
		}
		delete(p.meant, at)
	}
	what := "incomplete expectation"
	if p.inWhen {
		what = "incomplete condition"
		subjects = slices.DeleteFunc(subjects, func(key string) bool { return notInWhen[key] != "" })
	}
	p.problem(at, v.path, hint, "%s; add a term or one of these keys: %s", what, commaList(subjects))
}

// expectPlan reads an expectation about a plan. The parameter f is the whole expectation, and the
// parameter "what" has the name of the plan.
func (p *parser) expectPlan(e *Expectation, what, f value) {
	plan := p.findPlan(what)
	if plan == nil {
		return
	}
	e.Plan = plan.ID
	e.Version = readKey(f, "version", p.positive)
	if x, ok := f.get("stage"); ok {
		e.Stage = p.stageOf(plan, x)
	}
	e.BlockedBy = readKey(f, "blocked_by", p.someCapitals)
	e.Tally = readKey(f, "tally", p.tally)
	e.Terms, e.Points, e.NoBetterText = readKey(f, "terms", p.tests), readKey(f, "points", p.pointTests), readKey(f, "no_better_text", p.noBetterText)
	state := slices.ContainsFunc(stateKeys, f.has)
	if x, ok := f.get("within"); ok && !state {
		p.reject(x.atKey(), `"within" requires "outcome" or "agreement"; add one of them, or remove "within"`)
	}
	if !slices.ContainsFunc(keysOfPlanClaim, f.has) {
		p.reject(f, "nothing to check for this plan; "+
			"add outcome, agreement, version, stage, blocked_by, tally, terms, points or no_better_text")
	}
	p.readStates(e, plan, f)
}

// pointTests reads what a text must be worth to capitals: {north: ">= 65", south: 70}.
func (p *parser) pointTests(v value) (all []terms.Test) {
	for _, e := range p.pairs(v, "{north: \">= 65\"}") {
		id, x := p.oneCapital(v.keyOf(e)), v.valueOf(e)
		if x.kind != scalar {
			p.reject(x, `expected a number of points, or a comparison such as ">= 65"`)
			continue
		}
		if slices.ContainsFunc(p.scenario.Parties, func(party Party) bool { return party.Capital == id && len(party.Scores) == 0 }) {
			p.reject(v.keyOf(e), `cannot check points because %s has no scores; add "scores" to this capital`, id)
		}
		op, operand := spelling.Comparison(x.text)
		all = append(all, terms.Test{Term: id, Op: op, Values: []terms.Value{terms.Quantity(p.number(x.withText(operand, x.pos)))}})
	}
	if v.kind == mapping && len(v.entries) == 0 {
		p.reject(v.atKey(), `expected a capital and its points, such as {north: ">= 65"}`)
	}
	return all
}

// noBetterText reads the key "no_better_text".
func (p *parser) noBetterText(v value) bool {
	switch {
	case !p.bool(v):
		p.reject(v, `"no_better_text" cannot be false; to expect that a better deal exists, `+
			`use "no_better_text: true, not: true"`)
	case !slices.ContainsFunc(p.scenario.Parties, func(party Party) bool { return len(party.Scores) > 0 }):
		p.reject(v.atKey(), `cannot compare deals because no capital has scores; add "scores" to the capitals`)
	}
	return true
}

// agreementWords has the words for each status of an agreement, such as "has expired".
var agreementWords = map[terms.Status]string{terms.Awaiting: "is not in force yet", terms.InForce: "is in force",
	terms.Expired: "has expired", terms.Collapsed: "has collapsed"}

// line writes the expectation on one line: "truce is adopted within 10d and has version 2".
func (e *Expectation) line() string {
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
			subject += " by " + joinWords(e.By, "and")
		}
		add(e.Refused != "", "is refused")
		add(e.Recorded != "", "is recorded%s", within)
		if e.Times > 1 {
			parts[0] += fmt.Sprintf(" at least %d times", e.Times)
		}
	case len(e.Parts()) > 0:
		subject = e.lineOfParts()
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
	add(e.Outcome == Failed, "has failed%s", within)
	add(e.Outcome != "" && e.Outcome != Failed, "is %s%s", e.Outcome, within)
	add(e.Agreement != "", "%s%s", agreementWords[e.Agreement], within)
	add(e.Stage != "", "is in stage %s", e.Stage)
	add(e.Version > 0, "has version %d", e.Version)
	add(len(e.BlockedBy) > 0, "is blocked by %s", joinWords(e.BlockedBy, "and"))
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

// stateKeys are three names of one key.
var stateKeys = []string{"outcome", "agreement", "is"}

// planStates lists the states of any plan. The names of its stages are states, too.
func planStates() []string {
	return slices.Concat(words(terms.Outcomes()), []string{string(Failed)}, words(terms.Statuses()))
}

// stateChoices lists states for a message. The stages of a plan stand apart, because one can be called just 1.
func stateChoices(known, stages []string) string {
	var states, named []string
	for _, word := range known {
		if slices.Contains(stages, word) && !slices.Contains(planStates(), word) {
			named = append(named, word)
		} else {
			states = append(states, word)
		}
	}
	if named == nil {
		return joinWords(states, "or")
	}
	return joinWords(states, "or") + ", or a stage name (" + joinWords(named, "or") + ")"
}

// planState reads one of the known states of a plan, or returns "".
func (p *parser) planState(v value, known, stages []string) string {
	state := p.word(v)
	if !slices.Contains(known, state) {
		p.problem(v.pos, v.path, p.suggest(v, known), "unknown plan state %s; expected %s",
			quote(state), stateChoices(known, stages))
		return ""
	}
	return state
}

// readStates puts each state of a mapping into the field for its kind. Call it when e has all else.
func (p *parser) readStates(e *Expectation, plan *Plan, v value) {
	stages := p.stageNames(plan)
	for _, key := range stateKeys {
		known := planStates()
		for _, name := range stages {
			if key == "is" || len(stages) > 1 && len(sameWords(name, known)) == 0 {
				known = union(known, name)
			}
		}
		state := readKey(v, key, func(x value) string { return p.planState(x, known, stages) })
		isStage := slices.Contains(stages, state) && (key == "is" || !slices.Contains(planStates(), state))
		switch {
		case state == "":
		case isStage && slices.Contains(planStates(), state) && state != string(Failed): // a condition takes either meaning
			either := []Expectation{*e, *e}
			p.setState(&either[0], v.at(key), false)
			p.setState(&either[1], v.at(key), true)
			either[0].Text, either[1].Text = either[0].line(), either[1].line()
			*e = Expectation{Any: either}
		default:
			p.setState(e, v.at(key), isStage)
		}
	}
}

func (p *parser) setState(e *Expectation, state value, isStage bool) {
	isTaken := e.Outcome != ""
	switch {
	case isStage:
		isTaken = isTaken || e.Stage != ""
		e.Outcome, e.Stage = terms.Open, state.text
	case slices.Contains(terms.Statuses(), terms.Status(state.text)):
		isTaken = e.Agreement != ""
		e.Agreement = terms.Status(state.text)
	default:
		e.Outcome = terms.Outcome(state.text)
	}
	if isTaken {
		p.reject(state, "the plan's state is specified twice; remove one key, or list both states to accept either")
	}
}

// stageOf reads the name of a stage, or else its number, and returns the name.
func (p *parser) stageOf(plan *Plan, v value) string {
	names, word := p.stageNames(plan), p.word(v)
	n, _ := strconv.Atoi(word)
	switch {
	case slices.Contains(names, word):
	case 1 <= n && n <= len(names):
		return names[n-1]
	default:
		p.rejectUnknown(v, "stage", names)
	}
	return word
}

// Tally says how many capitals have given each answer in a vote. A nil number stands for any.
type Tally struct{ Consent, Object, Abstain, Absent *int }

// TallyOf counts the answers of a vote.
func TallyOf(t *terms.Tally) *Tally {
	return &Tally{new(len(t.Consent)), new(len(t.Object)), new(len(t.Abstain)), new(len(t.Absent))}
}

// Fits reports whether a vote has these numbers.
func (t *Tally) Fits(vote *terms.Tally) bool {
	fits := func(n *int, capitals []string) bool { return n == nil || *n == len(capitals) }
	return fits(t.Consent, vote.Consent) && fits(t.Object, vote.Object) && fits(t.Abstain, vote.Abstain) && fits(t.Absent, vote.Absent)
}

// String writes the numbers: "13 for, 1 against and 1 abstaining". A nil tally is "".
func (t *Tally) String() string {
	if t == nil {
		return ""
	}
	var parts []string
	add := func(n *int, answer string) {
		if n != nil {
			parts = append(parts, fmt.Sprint(*n, " ", answer))
		}
	}
	add(t.Consent, "for")
	add(t.Object, "against")
	add(t.Abstain, "abstaining")
	add(t.Absent, "absent")
	return joinWords(parts, "and")
}

// tally reads an expected count: {consent: 13, object: 1, abstain: 1}.
func (p *parser) tally(v value) *Tally {
	if v.kind != mapping || len(v.entries) == 0 {
		p.reject(v.atKey(), "missing vote counts, such as tally: {consent: 13, object: 1, abstain: 1}")
		return nil
	}
	p.checkMapping(v, "a tally", keysOf["tally"])
	number := func(x value) *int { return new(p.wholeNumber(x, 0)) }
	return &Tally{readKey(v, "consent", number), readKey(v, "object", number), readKey(v, "abstain", number), readKey(v, "absent", number)}
}
