package scenarios

import (
	"cmp"
	"fmt"
	"maps"
	"math/big"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/node/terms"
)

// Everyone is the name of a group that every scenario has: all capitals except observers.
const Everyone = "everyone"

// checkName rejects the name of a new capital or group if a capital has this name already, or if
// the name has a meaning of its own in scenarios, such as "everyone". The parameter v is the value
// that the file gives under this name.
func (p *parser) checkName(v value, name string) {
	if slices.Contains([]string{Everyone, "everything", "all", scripted}, name) || p.scenario.Charter.Capital(name) != nil {
		p.reject(v.atKey(), "the name %q is reserved or already used by a capital; choose a different name", name)
	}
}

// capitals reads the key "capitals", which says who takes part: {moscow: {role: belligerent}}.
func (p *parser) capitals(f value) {
	v := p.need(f, "capitals", "the parties, such as {kyiv: {role: belligerent}, paris: {}}")
	if items := v.asItems(); v.kind != mapping && len(items) > 0 && (v.kind == list || len(items) > 1) {
		*v.node = *p.capitalsInList(items, v.pos) // the later parts look each capital up by its id
	}
	if len(v.entries) > maxCapitals {
		p.reject(v.atKey(), "too many capitals (%d); at most %d are allowed", len(v.entries), maxCapitals)
		return
	}
	p.deriveIDs(v)
	c := &p.scenario.Charter
	for _, e := range p.named(v, "{kyiv: {role: belligerent}}", keysOf["capital"]) {
		p.checkName(v.valueOf(e), e.key)
		c.Capitals = append(c.Capitals, p.capital(e.key, e.name, v.valueOf(e)))
	}
	p.checkWeights(v)
	if len(p.broken) == 0 && !slices.ContainsFunc(c.Capitals, func(c terms.Capital) bool { return c.VotesInRaft() }) {
		p.reject(v, `no Raft voters; add a capital that is not an observer and does not have "voter: false"`)
	}
}

// capitalsInList turns a list of capitals into a mapping. An item is an id, or an id with its keys:
// [north, {south: {role: belligerent}}].
func (p *parser) capitalsInList(items []value, pos Position) *node {
	all, seen := &node{kind: mapping, pos: pos}, map[string]bool{}
	for _, x := range items {
		e := entry{key: x.text, pos: x.pos, value: &node{pos: x.pos}}
		if x.kind == mapping && len(x.entries) == 1 && !slices.Contains(keysOf["capital"], x.entries[0].key) {
			e = x.entries[0]
		} else if x.kind != scalar {
			p.stop(x.pos, "",
				"expected a capital id; to configure capitals, use a mapping such as {kyiv: {role: belligerent}, paris: {}}")
		}
		if seen[e.key] {
			p.stop(e.pos, "", "duplicate capital %s; list it only once", quote(e.key))
		}
		all.entries, seen[e.key] = append(all.entries, e), true
	}
	return all
}

// checkWeights checks that a rule can add up each weight.
func (p *parser) checkWeights(capitals value) {
	sums := map[string]terms.Number{}
	for _, c := range p.scenario.Charter.Capitals {
		for _, w := range c.Weights {
			if sums[w.Name] += max(w.Value, 0); sums[w.Name] > terms.MaxWeightSum {
				p.reject(capitals.at(c.ID, "weights", w.Name),
					"the %q weights add up to more than %s; use larger units, such as millions", w.Name, terms.MaxWeightSum)
				return
			}
		}
	}
}

// capital reads one entry of the key "capitals". A capital without a role is a mediator.
func (p *parser) capital(id, name string, v value) terms.Capital {
	p.checkMapping(v, "a capital", keysOf["capital"])
	c := terms.Capital{ID: id, Name: cmp.Or(readKey(v, "name", p.text), name, displayName(id))}
	c.Role = cmp.Or(readOneOf(p, v, "role", "role", terms.Belligerent, terms.Guarantor, terms.Mediator, terms.Observer), terms.Mediator)
	weights := v.at("weights")
	for _, e := range p.named(weights, "{votes: 10}", nil) {
		if e.key == terms.Members || e.key == terms.Cast || e.key == terms.Present {
			p.reject(weights.keyOf(e), "%q is a reserved word in rules; rename the weight", e.key)
		}
		w := terms.Weight{Name: e.key, Value: p.number(weights.valueOf(e))}
		if w.Value < 0 {
			p.reject(weights.valueOf(e), "a weight must not be negative")
		}
		c.Weights = append(c.Weights, w)
	}
	slices.SortFunc(c.Weights, func(a, b terms.Weight) int { return strings.Compare(a.Name, b.Name) })
	if w, ok := v.get("voter"); ok {
		if c.NonVoter = !p.bool(w); !c.NonVoter && c.Role == terms.Observer {
			p.reject(w, `an observer cannot be a Raft voter; change its role, or remove "voter"`)
		}
	}
	return c
}

// CapitalName returns the name of a capital that is given only as a word: "Tel Aviv" for tel-aviv.
func CapitalName(word string) string {
	if !isID(word) {
		return word
	}
	return displayName(word)
}

// displayName turns an id into a name: "tel-aviv" into "Tel Aviv".
func displayName(id string) string {
	words := strings.FieldsFunc(id, func(r rune) bool { return r == '-' || r == '_' || r == '.' })
	for i, w := range words {
		r := []rune(w)
		words[i] = string(unicode.ToUpper(r[0])) + string(r[1:])
	}
	return strings.Join(words, " ")
}

// namedGroups reads the key "groups", such as groups: {belligerents: [kyiv, moscow]}.
func (p *parser) namedGroups(f value) {
	v := f.at("groups")
	p.groups.add(p, v, "{belligerents: [kyiv, moscow]}")
	for _, e := range v.entries {
		p.checkName(v.valueOf(e), e.key)
		p.scenario.Charter.Groups = append(p.scenario.Charter.Groups, terms.Group{Name: e.key, Capitals: p.groups.done[e.key]})
	}
}

// capitalList reads a capital, a group or a list of them. It returns each capital once, in the
// order of the file.
func (p *parser) capitalList(v value) []string { return p.listOf(v, p.findCapitals) }

// listOf reads a word or a list of words, and returns each capital that find gives for them once.
func (p *parser) listOf(v value, find func(value) []string) []string {
	if v.kind == scalar {
		return find(v)
	}
	if v.kind != list {
		p.reject(v, "expected a capital, a group or a list of them, got %s", v.describe())
	}
	var all []string
	seen := map[string]bool{}
	for _, x := range v.asList() {
		for _, id := range find(x) {
			if !seen[id] {
				seen[id] = true
				all = append(all, id)
			}
		}
	}
	return all
}

// someCapitals reads one capital or more, as [parser.capitalList] does. It reports an empty list as
// a problem.
func (p *parser) someCapitals(v value) []string { return p.someOf(v, p.findCapitals) }

// someOf is like [parser.listOf], but the list must not be empty.
func (p *parser) someOf(v value, find func(value) []string) []string {
	if len(v.asList()) == 0 {
		p.reject(v, "expected at least one capital")
		return nil
	}
	return p.listOf(v, find)
}

// someVoters reads capitals that can vote on plans. It reports an observer as a problem.
func (p *parser) someVoters(v value) []string {
	all := p.someCapitals(v)
	if i := slices.IndexFunc(all, p.isObserver); i >= 0 {
		p.reject(v, "%s is an observer and does not vote on plans, so it cannot be listed here", all[i])
	}
	return all
}

// findCapitals returns the capital that a word names, or all members if the word names a group.
func (p *parser) findCapitals(v value) []string {
	p.putCapitalID(v)
	t := p.word(v)
	members, known := p.groups.find(p, v)
	switch {
	case known:
	case p.scenario.Charter.Capital(t) != nil:
		members = []string{t}
	case t == Everyone || t == "all" || p.isKeyword(v, "all") && len(sameWords(t, p.capitalWords())) == 0:
		members = p.everyone()
	default:
		p.rejectUnknown(v, "capital or group", slices.AppendSeq(append(p.capitalWords(), Everyone), p.groups.names()))
	}
	p.addWork(v.pos, nodeWork*len(members))
	return members
}

// everyone lists all capitals except observers.
func (p *parser) everyone() (all []string) {
	for _, c := range p.scenario.Charter.Capitals {
		if c.Role != terms.Observer {
			all = append(all, c.ID)
		}
	}
	return all
}

// isObserver reports whether a capital is an observer.
func (p *parser) isObserver(id string) bool {
	c := p.scenario.Charter.Capital(id)
	return c != nil && c.Role == terms.Observer
}

// oneCapital reads the id of a capital. The name of a group with only one member is accepted too.
func (p *parser) oneCapital(v value) string {
	t := p.word(v)
	members := p.groups.done[t]
	switch {
	case p.scenario.Charter.Capital(t) != nil:
		return t
	case len(members) == 1:
		return members[0]
	case len(members) > 1:
		p.reject(v, "%q is a group; expected a single capital", t)
	}
	if len(sameWords(t, p.capitalWords())) == 0 {
		p.suggest(v, slices.Collect(maps.Keys(p.groups.done)))
	}
	p.rejectUnknown(v, "capital", p.capitalWords())
	return ""
}

// capitalWords lists the ids of all capitals.
func (p *parser) capitalWords() []string {
	return namesOf(p.scenario.Charter.Capitals, func(c *terms.Capital) string { return c.ID })
}

// answers lists the answers that a policy can give.
var answers = []Answer{AnswerConsent, AnswerObject, AnswerAbstain, AnswerSilence}

// scripted is the policy of a capital that does only what the script says. It is the default.
const scripted = "scripted"

// parties reads what each capital wants and how it decides. The terms and the plans must have
// been read before.
func (p *parser) parties(f value) {
	for _, c := range p.scenario.Charter.Capitals {
		v := f.at("capitals", c.ID)
		party := Party{Capital: c.ID, Brief: readKey(v, "brief", p.text), Scores: readKey(v, "scores", p.scores)}
		party.Written, party.Refers = readKey(v, "written", p.wordsByTerm), readKey(v, "refers", p.wordsByTerm)
		if x, ok := v.get("walk_away"); ok {
			least := p.number(x)
			if party.WalkAway = &least; !v.has("scores") {
				p.reject(x.atKey(), `"walk_away" requires "scores"; add scores for this capital, or remove "walk_away"`)
			}
		}
		if x, ok := v.get("policy"); ok {
			if party.Policy = p.policy(x); x.has("unsure") && x.kind == mapping {
				p.unsure(&party, v)
			}
			if party.Policy != nil && party.Policy.Concession != nil && !v.has("scores") {
				p.reject(x, `"concession" requires "scores"; add scores for this capital, or remove "concession"`)
			}
			if party.Policy != nil && c.Role == terms.Observer {
				p.warn(x, "%s is an observer and does not vote on plans, even with a policy", c.ID)
			}
		}
		p.scenario.Parties = append(p.scenario.Parties, party)
	}
}

// scores reads what the values of terms are worth to a capital. An example:
//
//	{force: {un: 10, none: 0}, troops: {">= 10000": 5}}
func (p *parser) scores(v value) (all []Score) {
	for _, e := range p.pairs(v, "{force: {un: 10, none: 0}}") {
		t := p.useTerm(v.keyOf(e))
		if t == nil {
			continue
		}
		t = p.usedAs(t, asValues)
		values, given := v.valueOf(e), map[string]bool{}
		for _, o := range p.pairs(values, "{un: 10, none: 0}") {
			key, before := values.keyOf(o), len(p.problems)
			score := Score{Term: t.ID, Test: p.scoreTest(t, key), Points: p.number(values.valueOf(o))}
			if t.Kind == "" || len(p.problems) > before {
				continue // the term or the score has a mistake, which has been reported
			}
			test := fmt.Sprintf("%#v", score.Test) // the same for 1000 and 1_000
			if given[test] {
				p.reject(key, "duplicate value %s (spelled two ways); list it only once", quote(key.text))
			}
			given[test] = true
			all = append(all, score)
		}
	}
	return all
}

// scoreTest reads the key of a score: the value that gets the points, or a comparison such as
// ">= 10000". If the term is a set of capitals, commas separate the capitals: "london, paris".
func (p *parser) scoreTest(t *terms.Term, v value) terms.Test {
	if t.Kind == terms.KindSet {
		all := &node{kind: list, pos: v.pos}
		for w := range strings.SplitSeq(strings.Trim(v.text, "[]"), ",") {
			all.entries = append(all.entries, entry{pos: v.pos, value: v.withText(strings.TrimSpace(w), v.pos).node})
		}
		v.node = all
	}
	return p.test(t, v)
}

// policy reads how a capital answers. If the policy is only one word, such as "consent", the
// capital always gives this answer. For the word "scripted", the result is nil: the capital
// does only what the script says.
func (p *parser) policy(v value) *Policy {
	switch {
	case v.kind == null || v.text == scripted:
		return nil
	case v.kind == scalar:
		answer := oneOf(p, v, "policy", append([]Answer{scripted}, answers...))
		return &Policy{Otherwise: answer, AcceptsAll: answer == AnswerConsent}
	}
	p.checkMapping(v, "a policy", keysOf["policy"])
	policy := &Policy{
		RepliesIn:  readKey(v, "replies_in", p.span),
		RedLines:   readKey(v, "red_lines", p.testLists),
		Needs:      readKey(v, "needs", p.testLists),
		Otherwise:  cmp.Or(readOneOf(p, v, "otherwise", "vote", answers...), AnswerConsent),
		Program:    readKey(v, "program", p.command),
		Concession: readKey(v, "concession", p.concession),
		Bargains:   readKey(v, "bargains", p.bool),
	}
	p.accepts(policy, v.at("accepts"))
	if policy.Bargains && v.has("program") {
		p.reject(v.at("bargains").atKey(), `"bargains" and "program" cannot be used together; remove one of them`)
	}
	joins := v.at("joins")
	for _, e := range p.pairs(joins, "{force: {when: 5}}") {
		if t := p.useTerm(joins.keyOf(e)); t != nil {
			policy.Joins = append(policy.Joins, p.join(t, joins.valueOf(e)))
		}
	}
	return policy
}

// command reads the command that starts a program: one word, or a list of words such as
// [python3, capital.py].
func (p *parser) command(v value) (command []string) {
	const maxWords, maxLength = 32, 4096
	for _, x := range v.asList() {
		w := p.word(x)
		if w == "" || len(w) > maxLength {
			p.reject(x, "each command argument must be 1 to %d bytes long", maxLength)
		}
		command = append(command, w)
	}
	if len(command) == 0 || len(command) > maxWords {
		p.reject(v.atKey(), "a program needs a command of 1 to %d words, such as [python3, capital.py]", maxWords)
	}
	return command
}

// concession reads how a capital accepts lower scores with time: {linear: true, over: 10d}.
func (p *parser) concession(v value) *Concession {
	p.checkMapping(v, "a concession", keysOf["concession"])
	c := &Concession{Over: cmp.Or(readKey(v, "over", p.someTime), p.scenario.Horizon), Initial: readKey(v, "initial", p.float)}
	if x, ok := v.get("initial"); ok && (c.Initial < 0 || c.Initial > 1) {
		p.reject(x, `"initial" must be between 0 and 1 (the fraction that the capital concedes at the start)`)
	}
	kinds := slices.DeleteFunc([]string{"boulware", "linear", "conceder", "exponent"}, func(kind string) bool { return !v.has(kind) })
	if len(kinds) != 1 {
		p.reject(v,
			`a concession needs exactly one strategy, such as "boulware: 0.2", "linear: true", "conceder: 3" or "exponent: 0.5"`)
		return c
	}
	x := v.at(kinds[0])
	if kinds[0] == "linear" {
		p.checkTrue(x)
		c.Exponent = 1
		return c
	}
	if c.Exponent = p.float(x); c.Exponent <= 0 || kinds[0] == "boulware" && c.Exponent >= 1 || kinds[0] == "conceder" && c.Exponent <= 1 {
		p.reject(x, `the exponent must be positive: below 1 for "boulware", and above 1 for "conceder"`)
	}
	return c
}

// join reads a pledge that a capital makes without a step of the script, after a number of others
// have pledged. Two examples, both for a pledge after 5 others:
//
//	{force: {when: 5, value: 2000}}
//	{force: 5}
func (p *parser) join(t *terms.Term, v value) Join {
	j := Join{Term: t.ID}
	if v.kind == scalar {
		j.Others = p.others(v)
		return j
	}
	p.checkMapping(v, `a pledge under "joins"`, keysOf["join"])
	if w, given := v.get("when"); given {
		j.Others = p.others(w)
	}
	if w, given := v.get("value"); given {
		x := p.termValue(p.usedAs(t, asValues), w)
		j.Value = &x
	}
	j.Requires = readKey(v, "requires", func(v value) []terms.Condition { return p.requirements(v, noPlan) })
	return j
}

// others reads how many other capitals must make the pledge before the capital makes it too.
func (p *parser) others(v value) int {
	n := p.wholeNumber(v, 0)
	if others := len(p.everyone()) - 1; n > others {
		p.warn(v, "this pledge will never be made: it waits for %d other capitals to pledge, but at most %d can; use %d or fewer",
			n, others, others)
	}
	return n
}

// MaxDraftDeals is the number of deals up to which a capital that bargains surely finds its best
// draft. With more, it may have to stop early, and offers the best that it has found.
const MaxDraftDeals = 1_000_000

// Bargains reports whether a capital of the scenario bargains: see [Policy].
func (s *Scenario) Bargains() bool { return slices.ContainsFunc(s.Parties, Party.bargains) }

func (p Party) bargains() bool { return p.Policy != nil && p.Policy.Bargains }

// OpenedByBargainer returns the plan that a capital that bargains proposes by itself: the first
// one, if the script proposes none. Otherwise it returns nil.
func (s *Scenario) OpenedByBargainer() *Plan {
	if len(s.Plans) == 0 || !s.Bargains() ||
		slices.ContainsFunc(s.Script, func(x Step) bool { return x.Move != nil && x.Move.Verb == terms.VerbPropose }) {
		return nil
	}
	return &s.Plans[0]
}

// lintBargains warns if capitals bargain, but none of them can draft, or if they count points over
// more deals than they can compare.
func (p *linter) lintBargains(f value) {
	s := p.scenario
	first := slices.IndexFunc(s.Parties, Party.bargains)
	if first < 0 {
		return
	}
	key := f.at("capitals", s.Parties[first].Capital, "policy", "bargains").atKey()
	p.lintSingleValues(key)
	someone := func(lists ...[]string) bool {
		return slices.ContainsFunc(s.Parties, func(x Party) bool {
			return x.bargains() && !slices.ContainsFunc(lists, func(l []string) bool { return len(l) > 0 && !slices.Contains(l, x.Capital) })
		})
	}
	for i := range s.Plans {
		plan := &s.Plans[i]
		proc := s.Charter.Procedure(plan.Draft.Procedure)
		p.addWork(plan.Pos, len(s.Parties)*(1+len(proc.Amenders)+len(proc.Proposers)))
		closes := slices.ContainsFunc(proc.Stages, func(x terms.Stage) bool {
			return x.Decides == terms.AtClose || x.Decides.WaitsForAll() && x.Window == 0 && x.Closes == 0
		})
		switch {
		case !p.used[child("plans", plan.ID)]:
		case plan == s.OpenedByBargainer() && !someone(proc.Proposers):
			p.warn(key,
				`plan %q is never proposed; add a "propose" step to the script, or set "bargains: true" in a proposer's policy`,
				plan.ID)
		case !someone(proc.Amenders) && !p.hasProgram():
			p.warn(key, `the bargaining capitals cannot amend %q, so they will only vote; `+
				`set "bargains: true" in the policy for %s, or change "amenders"`, plan.ID, joinWords(proc.Amenders, "or"))
		case closes && !someone(proc.Amenders, proc.Proposers) && !p.hasProgram():
			p.warn(key, "bargaining on %q may stall: once all members have voted, it must be proposed again; "+
				`add a bargaining capital that may amend it to "proposers"`, plan.ID)
		}
	}
	deals := big.NewInt(1)
	for i := range s.Charter.Terms {
		t := &s.Charter.Terms[i]
		p.addWork(f.pos, len(s.Parties))
		if slices.ContainsFunc(s.Parties, func(x Party) bool { return slices.ContainsFunc(x.Scores, func(y Score) bool { return y.Term == t.ID }) }) {
			deals.Mul(deals, big.NewInt(draftValues(t, len(s.Charter.Capitals))))
		}
	}
	if deals.Cmp(big.NewInt(MaxDraftDeals)) > 0 {
		p.warn(key,
			"too many possible deals to compare (%s; limit: %d), so a bargaining capital may not find its best offer; "+
				"score fewer terms, or reduce the number of values", deals, MaxDraftDeals)
	}
}

// draftValues returns about how many values of a term a capital that bargains compares. It takes
// samples of long ranges, and of the sets of many capitals.
func draftValues(t *terms.Term, capitals int) int64 {
	const sample, most = 30, 256
	switch {
	case t.Kind == terms.KindFlag:
		return 2
	case t.Kind == terms.KindQuantity && t.Step > 0 && (t.Max-t.Min)/t.Step < most:
		return int64((t.Max-t.Min)/t.Step) + 1
	case t.Kind == terms.KindSet && len(t.Members) > 0:
		return 1 << min(len(t.Members), 8)
	case t.Kind == terms.KindSet:
		return 1 << min(capitals, 8)
	case len(t.Options)+len(t.Durations) > 0:
		return int64(len(t.Options) + len(t.Durations))
	}
	return sample
}

// Unsure marks what the author of a scenario doubts about a capital. A run ignores the marks.
type Unsure struct {
	RedLines [][]terms.Test // these are also the last items of Policy.RedLines
	Needs    [][]terms.Test // these are also the last items of Policy.Needs
	WalkAway bool
	Scores   []string // the terms whose points are unsure
}

// AcceptsValue reports whether the policy records a value as one that suits the capital. It does
// not look at limits or points. The policy can be nil.
func (p *Policy) AcceptsValue(x terms.Setting) bool {
	lists := func(t terms.Test) bool { return t.Term == x.Term && t.Holds([]terms.Setting{x}) }
	return p != nil && (p.AcceptsAll || slices.ContainsFunc(p.Accepts, func(item []terms.Test) bool { return slices.ContainsFunc(item, lists) }))
}

// limits returns all limits under a key of the file, "red_lines" or "needs", and the unsure ones.
func (p *Policy) limits(key string) (all, unsure [][]terms.Test) {
	if key == "needs" {
		return p.Needs, p.Unsure.Needs
	}
	return p.RedLines, p.Unsure.RedLines
}

// IsUnsure reports whether item i of RedLines or Needs is unsure: key is "red_lines" or "needs".
// It compares the tests, so it also holds for a copy of the policy that lacks some limits.
func (p *Policy) IsUnsure(key string, i int) bool {
	all, unsure := p.limits(key)
	return hasLimit(unsure, all[i])
}

// LimitPath returns where the file has item i of RedLines or Needs: key is "red_lines" or "needs".
// The path begins below the key "policy": see [Places.At]. The policy must be as it was read.
func (p *Policy) LimitPath(key string, i int) []string {
	all, unsure := p.limits(key)
	if firm := len(all) - len(unsure); i >= firm {
		return []string{"unsure", key, strconv.Itoa(i - firm)}
	}
	return []string{key, strconv.Itoa(i)}
}

func hasLimit(all [][]terms.Test, limit []terms.Test) bool {
	same := func(a, b terms.Test) bool {
		return a.Term == b.Term && a.Op == b.Op && slices.EqualFunc(a.Values, b.Values, terms.Value.Equal)
	}
	return slices.ContainsFunc(all, func(x []terms.Test) bool { return slices.EqualFunc(x, limit, same) })
}

// accepts reads the values that are known to suit a capital: [{line: river}], or the word "any".
func (p *parser) accepts(policy *Policy, v value) {
	if policy.AcceptsAll = v.is(anything); !policy.AcceptsAll {
		policy.Accepts = p.testLists(v)
	}
}

// unsure reads what the author doubts about a capital, and adds these limits to its policy. The
// parameter "capital" is the capital as the file has it.
func (p *parser) unsure(party *Party, capital value) {
	v, policy := capital.at("policy", "unsure"), party.Policy
	p.checkMapping(v, "unsure", keysOf["unsure"])
	read := func(key string, firm *[][]terms.Test) (unsure [][]terms.Test) {
		for _, x := range v.at(key).asList() {
			limit := p.tests(x)
			p.addWork(x.pos, len(*firm))
			if len(p.problems) == 0 && hasLimit(*firm, limit) {
				p.reject(x, "this limit is marked unsure, but is also listed as firm under %q; remove one of the two", key)
			}
			unsure = append(unsure, limit)
		}
		*firm = append(*firm, unsure...)
		return unsure
	}
	policy.Unsure = Unsure{RedLines: read("red_lines", &policy.RedLines), Needs: read("needs", &policy.Needs)}
	if x, given := v.get("walk_away"); given {
		if _, err := ReadFlag(x.text); err != nil {
			p.reject(x, `expected true to mark the walk-away as unsure; set its value in the capital's "walk_away" key`)
		} else if policy.Unsure.WalkAway = p.bool(x); policy.Unsure.WalkAway && !capital.has("walk_away") {
			p.reject(x.atKey(), `%s has no "walk_away" to mark as unsure; add one, or remove this key`, party.Capital)
		}
	}
	if x, given := v.get("scores"); given {
		policy.Unsure.Scores = p.unsureScores(party, x)
	}
}

// unsureScores reads the terms whose points are unsure. The word true stands for all that have points.
func (p *parser) unsureScores(party *Party, v value) []string {
	scored := slices.Compact(namesOf(party.Scores, func(s *Score) string { return s.Term }))
	switch {
	case v.kind == mapping:
		p.reject(v, `expected true or a list of terms to mark as unsure; set the points in the capital's "scores" key`)
	case len(scored) == 0 && len(p.problems) == 0:
		p.reject(v.atKey(), `%s has no "scores" to mark as unsure; add them, or remove this key`, party.Capital)
	case (v.is("true") || v.is("yes")) && p.scenario.Charter.Term(v.text) == nil:
		return scored
	}
	ids := p.termIDs(v)
	if i := slices.IndexFunc(ids, func(id string) bool { return !slices.Contains(scored, id) }); i >= 0 && len(p.problems) == 0 {
		p.reject(v, `%s has no points for %q; add them under "scores", or remove the term from this list`, party.Capital, ids[i])
	}
	return ids
}

// lintAccepts warns if a capital accepts a value that one of its own firm limits excludes.
func (p *linter) lintAccepts(f value) {
	for _, party := range p.scenario.Parties {
		if party.Policy == nil || len(party.Policy.Accepts) == 0 {
			continue
		}
		for i, v := range f.at("capitals", party.Capital, "policy", "accepts").asList() {
			for _, t := range party.Policy.Accepts[i] {
				p.addWork(v.pos, len(t.Values)*(len(party.Policy.RedLines)+len(party.Policy.Needs)))
				k := slices.IndexFunc(t.Values, func(x terms.Value) bool { return party.Policy.excludes(terms.Setting{Term: t.Term, Value: x}) })
				if t.Op == terms.OpIn && k >= 0 {
					p.warn(v, "%s accepts %s %s, but this is overridden by one of its red lines or needs; "+
						"remove one of the conflicting entries",
						party.Capital, t.Term, t.Values[k])
				}
			}
		}
	}
}

// excludes reports whether a firm limit rules out every text with this value.
func (p *Policy) excludes(x terms.Setting) bool {
	text := []terms.Setting{x}
	crosses := func(line []terms.Test) bool { return len(line) == 1 && line[0].Term == x.Term && line[0].Holds(text) }
	misses := func(need []terms.Test) bool {
		return slices.ContainsFunc(need, func(t terms.Test) bool { return t.Term == x.Term && !t.Holds(text) })
	}
	return slices.ContainsFunc(p.RedLines[:len(p.RedLines)-len(p.Unsure.RedLines)], crosses) ||
		slices.ContainsFunc(p.Needs[:len(p.Needs)-len(p.Unsure.Needs)], misses)
}

// Unread is something that may be a limit, and that only its author's words hold: a cell of a spreadsheet
// that an import could not read. The mediator's briefing quotes it. Nothing is computed from it.
type Unread struct {
	Party   string // the id of the capital that it is about, or ""
	Term    string // the id of the term, or ""
	Heading string // what it stood under, such as "Red line"
	Words   string
}

// unread reads the key "unread".
func (p *parser) unread(f value) {
	for _, x := range f.at("unread").asList() {
		p.checkMapping(x, `an "unread" entry`, keysOf["unread"])
		u := Unread{Party: readKey(x, "party", p.oneCapital), Heading: readKey(x, "heading", p.text)}
		if v, given := x.get("term"); given {
			if t := p.useTerm(v); t != nil {
				u.Term = t.ID
			}
		}
		u.Words = p.text(p.need(x, "words", "a description of the limit"))
		p.scenario.Unread = append(p.scenario.Unread, u)
	}
}

// wordsByTerm reads the keys "written" and "refers" of a capital.
func (p *parser) wordsByTerm(v value) map[string][]string {
	all := map[string][]string{}
	for _, e := range p.pairs(v, "{troops: Same as North}") {
		t := p.findTerm(v.keyOf(e))
		if t == nil {
			continue
		}
		for _, cell := range v.valueOf(e).asList() {
			all[t.ID] = append(all[t.ID], p.text(cell))
		}
	}
	return all
}
