package scenarios

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"

	"golang.org/x/text/unicode/norm"

	"github.com/parley-sim/parley/scenarios/internal/lazy"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// The parts of the parser compare words exactly. If one of them meets an unknown word that can mean
// only one known word, as North means north, it reports its problem as usual, and notes a
// respelling. The tree is then corrected, and read again. So a file that is valid as it stands never
// changes its meaning, and no part of the parser needs to know about other spellings.

// respelling corrects a key or a word of the tree.
type respelling struct {
	from, to string   // a key, or a part of a word, and what replaces it
	list     []string // if not nil, the word becomes this list
}

// maxPasses limits how often a file is read. A pass corrects at least one level of keys.
const maxPasses = 16

// readRespelled reads a YAML text with the function "read", until nothing more can be corrected. It
// returns the parser of the last pass.
func readRespelled(file string, src []byte, read func(*parser, value)) (*parser, error) {
	first := newParser(file)
	var root value
	if err := first.catch(func() { root = first.root(src) }); root.node == nil {
		return first, err
	}
	var guesses []Problem
	uses := map[string]use{}
	for pass := 1; ; {
		p := newParser(file)
		p.lines, p.work, p.problems, p.warnings, p.guesses = first.lines, first.work, slices.Clone(first.problems), slices.Clone(first.warnings), guesses
		p.uses = uses
		err := p.catch(func() { read(p, root) })
		if p.usesGrew { // some terms get another kind, so nothing of this pass counts
			continue
		}
		if len(p.respellings) == 0 || pass == maxPasses || !p.correct(root.node) {
			return p, err
		}
		guesses = p.guesses
		first.warnings = append(first.warnings, p.merges...)
		pass++
	}
}

// respell notes that a key or a word can only mean another one.
func (p *reader) respell(v value, r respelling) {
	if r.from = v.text; p.respellings == nil {
		p.respellings = map[Position][]respelling{}
	}
	if !slices.ContainsFunc(p.respellings[v.pos], func(x respelling) bool { return x.from == r.from }) {
		p.respellings[v.pos] = append(p.respellings[v.pos], r)
	}
}

// correct makes the respellings in a node, and reports whether that has changed it. A key is not
// corrected if its mapping has the other key too.
func (p *reader) correct(n *node) (changed bool) {
	for _, r := range p.respellings[n.pos] {
		switch {
		case n.kind != scalar || !strings.Contains(n.text, r.from):
		case r.list == nil:
			n.text, changed = strings.Replace(n.text, r.from, r.to, 1), true
		case n.text == r.from:
			*n, changed = *listOf(r.list, n.pos), true
		}
	}
	for i := range n.entries {
		e := &n.entries[i]
		for _, r := range p.respellings[e.pos] {
			key := strings.Replace(e.key, r.from, r.to, 1)
			if n.kind == mapping && r.list == nil && !(value{node: n}).has(key) {
				e.key, changed = key, true
			}
		}
		changed = p.correct(e.value) || changed
	}
	return changed
}

// listOf returns a list of words that all stand at one position.
func listOf(words []string, pos Position) *node {
	n := &node{kind: list, pos: pos}
	for i, w := range words {
		n.entries = append(n.entries, entry{key: strconv.Itoa(i), pos: pos, value: &node{kind: scalar, text: w, pos: pos}})
	}
	return n
}

// suggest returns a hint on an unknown word, or "". If the word can mean only one known word, or is
// a list of them without brackets, it notes the respelling.
func (p *parser) suggest(v value, known []string) string {
	if v.kind != scalar || len(v.text) > 64*maxID {
		return ""
	}
	p.addWork(v.pos, len(known))
	meanings := func(word string) []string {
		if same := sameWords(word, known); len(same) > 0 {
			return same
		}
		return p.idsNamed(v.withText(word, v.pos), known)
	}
	same := meanings(v.text)
	if len(same) == 1 && same[0] != v.text {
		p.respell(v, respelling{to: same[0]})
		p.noteOtherSign(v, same[0])
	} else if len(same) > 1 {
		return "did you mean " + joinWords(namesOf(same, func(w *string) string { return quote(*w) }), "or") + "?"
	}
	parts := separator().Split(v.text, -1)
	if len(same) == 0 && len(parts) > 1 && !slices.ContainsFunc(parts, func(w string) bool { return len(meanings(w)) == 0 }) {
		p.respell(v, respelling{list: parts})
	}
	return p.didYouMean(v, known)
}

// separator matches what stands between the items of a list without brackets.
var separator = lazy.Compile(`,? and |[,;،、，] *`)

// MatchID returns the one id of which a word is a spelling, as in a scenario file: "North" finds
// "north" if no id matches better. If there is no such id, or more than one, it returns the word.
func MatchID(word string, ids []string) string {
	same := sameWords(word, ids)
	if len(same) == 1 && !slices.Contains(ids, word) {
		return same[0]
	}
	if id := derivedID(word); len(same) == 0 && id != "" && slices.Contains(ids, id) {
		return id
	}
	return word
}

// sameWords returns the known words of which a word is another spelling. Those with the same
// letters in NFC come before those that differ in case. YAML 1.1 makes true of the word yes, so
// programs write the one for the other.
func sameWords(written string, known []string) []string {
	for _, key := range []func(string) string{spelling.Word, spelling.Key, asInYAML11} {
		want := key(written)
		same := slices.DeleteFunc(slices.Clone(known), func(k string) bool { return key(k) != want })
		if slices.Sort(same); len(same) > 0 {
			return slices.Compact(same)
		}
	}
	return nil
}

func asInYAML11(word string) string {
	switch key := spelling.Key(word); key {
	case "yes":
		return "true"
	case "no":
		return "false"
	default:
		return key
	}
}

// is reports whether a value is a keyword such as "any", in any case.
func (v value) is(keyword string) bool { return v.kind == scalar && spelling.Key(v.text) == keyword }

// isKeyword reports whether a value is one of some keywords in another case, and names no capital.
func (p *parser) isKeyword(v value, keywords ...string) bool {
	return slices.ContainsFunc(keywords, v.is) && p.scenario.Charter.Capital(v.text) == nil && p.groups.done[v.text] == nil
}

// asItems is like [value.asList], but also takes words with commas between them for a list.
func (v value) asItems() []value {
	if parts := strings.Split(v.text, ", "); v.kind == scalar && len(parts) > 1 {
		v.node = listOf(parts, v.pos)
	}
	return v.asList()
}

// assume notes a guess about the key that the last problem is about. The next passes read the file as
// if it had the other key, so that the mistake gives one message, and hides no other.
func (p *reader) assume(key value, meant string) {
	last := p.problems[len(p.problems)-1]
	if last.Pos == key.pos && p.respellings[key.pos] == nil && len(p.guesses) < maxProblems {
		p.guesses = append(slices.Clip(p.guesses), last)
		p.respell(key, respelling{to: meant})
	}
}

// warnOfTwins warns of ids that a reader cannot tell apart.
func (p *reader) warnOfTwins(v value, entries []entry) {
	first := map[string]string{}
	for _, e := range entries {
		key := strings.ToLower(norm.NFC.String(e.key))
		if other, seen := first[key]; seen {
			p.doubt(v.keyOf(e), "%q and %q differ only in case, but are treated as different names; remove or rename one of them",
				other, e.key)
		}
		first[key] = e.key
	}
}

// textKeys are keys with a text as their value. Inside { }, a text with a comma needs quotes.
var textKeys = []string{"title", "about", "brief", "text", "saying", "say", "report", "name", "unit", "basis", "wording", "as_of", "heading", "words",
	"description", "reason"}

// isTextKey reports whether the value of a key is a text.
func isTextKey(key string) bool { return slices.Contains(textKeys, key) }

// isKey reports whether a word is a key anywhere in a scenario file.
func isKey(word string) bool { return allKeys()[word] }

var allKeys = sync.OnceValue(func() map[string]bool {
	all := map[string]bool{}
	lists := slices.Collect(maps.Values(keysOf))
	for _, verb := range verbs() {
		lists = append(lists, keysOfVerb(verb))
	}
	for _, key := range slices.Concat(lists...) {
		all[key] = true
	}
	for _, prose := range []string{"description", "reason", "node"} { // in a text, these are no sign of a swallowed key
		delete(all, prose)
	}
	return all
})

// meantWord returns the known word that an unknown one probably means, or "".
func meantWord(written string, known []string) string {
	if leadingDigits(written) != "" { // 750 is no misspelling of 500
		return ""
	}
	return Nearest(written, known)
}

// meanings has words of scenario files, such as "capitals". With each word, it lists what people
// often write instead, such as "countries".
var meanings = []struct {
	word    string
	written []string
}{
	{"capitals", []string{"parties", "countries", "states", "actors", "participants", "players"}},
	{"title", []string{"text", "name", "heading"}},
	{"about", []string{"description", "summary", "background"}},
	{"verified_by", []string{"monitors", "monitor", "verifier", "observers", "commission"}},
	{"lasts", []string{"duration", "length", "until", "expires", "ends"}},
	{"starts", []string{"begins", "from", "start", "effective"}},
	{"steps", []string{"phases", "duties", "obligations", "tasks"}},
	{"replaces", []string{"supersedes", "succeeds", "overrides", "repeals"}},
	{"horizon", []string{"end", "until", "length"}},
	{"window", []string{"deadline", "timeout", "days"}},
	{"members", []string{"voters", "parties", "capitals"}},
	{"saying", []string{"comment", "reason", "because", "text", "note"}},
	{"at", []string{"on", "day", "date", "time"}},
	{"by", []string{"who", "from", "capital", "party"}},
	{"consent", []string{"accept", "agree", "approve", "sign", "ratify", "join", "yes", "assent", "support"}},
	{"object", []string{"reject", "refuse", "disagree", "no", "nay", "oppose", "dissent", "contest", "decline"}},
	{"lift", []string{"unveto"}},
	{"heal", []string{"uncut", "unisolate", "unpartition", "reconnect"}},
	{"release", []string{"unhold"}},
	{"crash", []string{"down", "offline", "kill", "fail"}},
	{"restart", []string{"recover", "up", "online", "reboot", "uncrash"}},
	{"script", []string{"events", "timeline", "moves", "steps"}},
	{"set", []string{"changes", "change"}},
	{"veto", []string{"veto_holders", "veto_powers", "veto_power"}},
	{"adopted", []string{"signed", "accepted", "agreed", "passed", "approved", "success", "pass", "passes", "ratified", "carried"}},
	{"rejected", []string{"refused", "defeated"}},
	{"unanimous", []string{"all", "everyone", "everybody", "unanimity"}},
	{"belligerent", []string{"party", "government", "rebels", "army"}},
	{"mediator", []string{"facilitator", "host", "chair"}},
}
