package scenarios

import (
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// expectationWriter turns "adopted", {outcome: adopted} and {truce: adopted} into {plan: truce, outcome: adopted}.
type expectationWriter struct {
	plans  []entry
	keys   map[string]bool // the planKey of each plan; nil until it is needed
	isTerm func(key string) bool
}

// withLongExpectations returns a file with its expectations written out, or the same node if they are.
func withLongExpectations(root *node, isTerm func(key string) bool) *node {
	written := root.field("expect")
	if written == nil {
		return root
	}
	w := expectationWriter{plans: root.field("plans").pairs(), isTerm: isTerm}
	if long := w.long(written); long != written {
		return root.with("expect", long)
	}
	return root
}

func (w *expectationWriter) long(n *node) *node {
	switch {
	case n.kind == list, n.hasField("any", "all"):
		return w.longParts(n)
	case n.kind == scalar && len(w.plans) == 1 && resemblesState(n.text):
		return planClaim(w.plans[0].key, n.pos, entry{key: "outcome", pos: n.pos, value: n})
	case n.kind == mapping && !n.hasField("plan") && !n.hasField(expectationKinds...):
		return w.longMapping(n)
	}
	return n
}

// longParts writes out the items of a list, or what a mapping has under "any" or "all".
func (w *expectationWriter) longParts(n *node) *node {
	long := n
	for i, e := range n.entries {
		if n.kind == mapping && !isAmong(e.key, []string{"any", "all"}) {
			continue
		}
		if part := w.long(e.value); part != e.value {
			if long == n {
				long = n.copied()
			}
			long.entries[i].value = part
		}
	}
	return long
}

func (w *expectationWriter) longMapping(n *node) *node {
	var named, details []entry
	for _, e := range n.entries {
		if w.namesPlan(e.key) {
			named = append(named, e)
		} else {
			details = append(details, e)
		}
	}
	hasState := n.hasField(stateKeys...)
	if named == nil && !hasState {
		return n
	}
	isOfPlan := every(details, func(e entry) bool { return isAmong(e.key, keysOf["planExpectation"]) })
	if !isOfPlan || slices.ContainsFunc(n.entries, func(e entry) bool { return w.isTerm(e.key) }) {
		return n
	}
	claim := func(e entry) *node { return planClaim(e.key, e.pos, entry{key: "outcome", pos: e.pos, value: e.value}) }
	long := n.copied()
	switch {
	case named == nil && len(w.plans) == 1:
		long.entries = planClaim(w.plans[0].key, n.pos, details...).entries
	case len(named) == 1 && !n.hasField("outcome"):
		long.entries = append(claim(named[0]).entries, details...)
	case len(named) > 1 && !n.hasField("not"): // which could mean "neither" or "not both"
		all := &node{kind: list, pos: n.pos}
		for i, e := range named {
			all.entries = append(all.entries, entry{key: strconv.Itoa(i), pos: e.pos, value: claim(e)})
		}
		long.entries = append(details, entry{key: "all", pos: n.pos, value: all})
	default:
		return n
	}
	return long
}

// namesPlan reports whether a key is the name of a plan, and no key of any expectation.
func (w *expectationWriter) namesPlan(key string) bool {
	if w.keys == nil {
		w.keys = map[string]bool{}
		for _, e := range w.plans {
			w.keys[planKey(e.key)] = true
		}
	}
	if !w.keys[planKey(key)] {
		return false
	}
	for name, known := range keysOf {
		if strings.HasSuffix(name, "Expectation") && isAmong(key, known) {
			return false
		}
	}
	return true
}

func planClaim(plan string, at Position, details ...entry) *node {
	subject := entry{key: "plan", pos: at, value: wordAt(plan, at)}
	return &node{kind: mapping, pos: at, entries: append([]entry{subject}, details...)}
}

// resemblesState reports whether a word is a state of a plan, or a misspelling of one.
func resemblesState(word string) bool {
	known := append(planStates(), replacedState)
	return isAmong(word, known) || meantWord(word, known) != ""
}

// rejectsPlanless refuses an expectation that has only a state, in a file with several plans.
func (p *parser) rejectsPlanless(v value) bool {
	if p.inWhen || len(p.scenario.Plans) < 2 {
		return false
	}
	state := v
	if len(v.entries) == 1 && v.has("outcome") && !p.namesTerm("outcome") {
		state = v.at("outcome")
	}
	if state.kind != scalar || !resemblesState(state.text) {
		return false
	}
	hint := "name one, as in {" + WriteText(p.scenario.Plans[0].ID) + ": " + state.yaml() + "}"
	p.problem(v.pos, v.path, hint, "the expectation needs a plan, because the file has several (%s)", commaList(p.planWords()))
	return true
}

// moveNouns has the nouns that reports use for moves.
var moveNouns = map[string]terms.Verb{"proposal": terms.VerbPropose, "amendment": terms.VerbAmend, "objection": terms.VerbObject}

// claimedMove reads the value of "recorded" or "refused".
func (p *parser) claimedMove(v value) terms.Verb {
	if verb, isNoun := moveNouns[spelling.Key(v.text)]; isNoun {
		return verb
	}
	return oneOf(p, v, "move", terms.Verbs())
}
