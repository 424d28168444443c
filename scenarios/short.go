package scenarios

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// Each short form stands for a long one, and gives the same [Scenario]. This file has those of keys
// and ids. For the others, see short_rules.go and infer.go.

// shortKeys has, for some keys, the other key that can stand for it.
var shortKeys = map[string]string{"title": "name", "about": "description", "saying": "reason", "set": "terms"}

// writtenKey returns the key under which a mapping has the value of one of the shortKeys.
func (v value) writtenKey(key string) string {
	if short, exists := shortKeys[key]; exists && !v.has(key) && v.has(short) {
		return short
	}
	return key
}

// oneKey is like writtenKey, and reports a mapping that has both keys.
func (p *parser) oneKey(v value, key string) string {
	if short := shortKeys[key]; v.has(key) && v.has(short) {
		p.reject(v.at(short).atKey(), "%q is an alias for %q, which is already set; remove one of them", short, key)
	}
	return v.writtenKey(key)
}

// idOfFile returns the id of a scenario that has none of its own.
func idOfFile(file string) string {
	return cmp.Or(idFrom(strings.TrimSuffix(filepath.Base(file), filepath.Ext(file))), "untitled")
}

// idFrom makes an id of any words: "Free all prisoners!" gives free-all-prisoners. An id stays as
// it is. The result is "" if there is no letter or digit.
func idFrom(words string) string {
	if words = spelling.Word(words); isID(words) {
		return words
	}
	isGap := func(r rune) bool { return !idRune(r) || strings.ContainsRune("-_.", r) }
	id := []rune(strings.Join(strings.FieldsFunc(strings.ToLower(words), isGap), "-"))
	const roomForNumber = len("-2000")
	id = id[:min(len(id), maxID-roomForNumber)]
	isBadStart := func(r rune) bool { return r == '-' || markRune(r) }
	return strings.TrimRight(strings.TrimLeftFunc(string(id), isBadStart), "-")
}

// WithID returns the text of a valid file so that it has its id under any name. No line moves.
func WithID(src []byte, id string) []byte {
	places := Locate("", src)
	if _, has := places.At("scenario"); has {
		return src
	}
	text, err := places.Edited(Edit{Path: []string{"scenario"}, Values: []string{WriteText(id)}, Last: true})
	if err != nil {
		return src
	}
	return []byte(text)
}

// Failed is no outcome of a plan. An [Expectation] has it for vetoed, rejected, lapsed or withdrawn.
const Failed terms.Outcome = "failed"

// failures has the outcomes for which Failed stands.
var failures = []terms.Outcome{terms.Vetoed, terms.Rejected, terms.Lapsed, terms.Withdrawn}

// Allows reports whether the plan of the expectation may have this outcome.
func (e *Expectation) Allows(outcome terms.Outcome) bool {
	if e.Outcome == Failed {
		return slices.Contains(failures, outcome)
	}
	return e.Outcome == "" || e.Outcome == outcome
}

// onlyProcedure is the name of the procedure under the key "procedure".
const onlyProcedure = "talks"

// procedureIn returns a procedure as a file writes it.
func procedureIn(f value, name string) value {
	if f.has("procedure") {
		return f.at("procedure")
	}
	return f.at("procedures", name)
}

// stagesIn returns the stages of a procedure as a file writes them.
func stagesIn(procedure value) []value {
	if procedure.has("stages") {
		return procedure.at("stages").asList()
	}
	return []value{procedure.only(keysOf["stage"])}
}

// only returns a mapping without all keys but some.
func (v value) only(keys []string) value {
	isOther := func(e entry) bool { return !slices.Contains(keys, e.key) }
	return v.withEntries(slices.DeleteFunc(slices.Clone(v.entries), isOther))
}

// lacking returns a mapping without some keys.
func (v value) lacking(keys ...string) value {
	isListed := func(e entry) bool { return slices.Contains(keys, e.key) }
	return v.withEntries(slices.DeleteFunc(slices.Clone(v.entries), isListed))
}

// withEntries returns a mapping at the place of v. The tree does not change, since it can be read again.
func (v value) withEntries(entries []entry) value {
	v.node = &node{kind: mapping, pos: v.pos, flow: v.flow, entries: entries}
	return v
}
