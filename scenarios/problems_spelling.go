package scenarios

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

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

// Nearest returns the known word that was most likely meant, or "". A synonym (adopted for passed)
// comes before a similar spelling. A look-alike with the opposite meaning (veto for vote, bound for
// unbound) is not suggested.
func Nearest(written string, known []string) string {
	lower := strings.ToLower(written)
	for _, m := range meanings {
		if slices.Contains(m.written, lower) && slices.Contains(known, m.word) {
			return m.word
		}
	}
	return nearestSpelling(written, known)
}

// nearestSpelling is like [Nearest], without synonyms. Similar words differ in up to a third of their
// letters or, if they are short, in one or two (kiev, kyiv).
func nearestSpelling(written string, known []string) string {
	best, least := "", len(written)+1
	w := []rune(strings.ToLower(written))
	if len(w) == 0 || len(w) > 64 {
		return ""
	}
	for _, k := range known {
		r := []rune(strings.ToLower(k))
		if len(r) > 64 || k == written {
			continue
		}
		if d := distance(w, r); d <= maxMistakes(max(len(w), len(r))) && d < least && d < len(w) && d < len(r) {
			best, least = k, d
		}
	}
	if mayReverse(written, best, known) {
		return ""
	}
	return best
}

// maxMistakes returns the greatest distance at which two words can still count as similar. The
// parameter "letters" is the length of the longer word.
func maxMistakes(letters int) int {
	if letters < 4 {
		return 1
	}
	return max(2, letters/3)
}

// distance returns the least number of changes that turn a into b. A change inserts, deletes or
// replaces one letter, or swaps two neighbours. This is the restricted Damerau distance (1964): no
// part of a word is changed twice.
func distance(a, b []rune) int {
	// These are three neighbouring rows of a table. In row i, the item j is the distance between
	// a[:i] and b[:j].
	before, above, row := make([]int, len(b)+1), make([]int, len(b)+1), make([]int, len(b)+1)
	for j := range above {
		above[j] = j
	}
	for i := 1; i <= len(a); i++ {
		row[0] = i
		for j := 1; j <= len(b); j++ {
			replace := above[j-1]
			if a[i-1] != b[j-1] {
				replace++
			}
			row[j] = min(above[j]+1, row[j-1]+1, replace)
			if i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1] {
				row[j] = min(row[j], before[j-2]+1)
			}
		}
		before, above, row = above, row, before
	}
	return above[len(b)]
}

// suggest returns a hint on an unknown word, or "" if there is none.
func suggest(written string, known []string) string {
	if k := meantWord(written, known); k != "" {
		return "did you mean " + quote(k) + "?"
	}
	return ""
}

// contrasts has pairs of words that look alike, but must never be suggested for each other. A word of
// three letters or more also stands for those that start with it, as min does for minimum.
var contrasts = [][2]string{
	{"vote", "veto"}, {"voted", "vetoed"}, {"voter", "vetoer"}, {"voting", "vetoing"},
	{"pass", "laps"}, {"lasted", "lapsed"}, {"abort", "adopt"}, {"elect", "reject"}, {"select", "reject"}, {"respect", "reject"},
	{"oppos", "propos"}, {"contest", "consent"}, {"dissent", "consent"}, {"assent", "dissent"}, {"assent", "absent"},
	{"announc", "denounc"}, {"accept", "except"}, {"recall", "call"}, {"resign", "sign"}, {"ensure", "unsure"},
	{"no", "do"}, {"no", "on"}, {"no", "go"}, {"nay", "say"}, {"nay", "yay"}, {"not", "now"},
	{"halt", "heal"}, {"seal", "heal"}, {"and", "any"}, {"never", "ever"}, {"neither", "either"},
	{"none", "one"}, {"none", "done"}, {"none", "some"},
	{"min", "max"}, {"minor", "major"}, {"least", "most"}, {"less", "more"}, {"lower", "upper"}, {"low", "high"},
	{"under", "over"}, {"before", "after"}, {"first", "last"}, {"pre", "post"}, {"start", "stop"}, {"start", "end"},
	{"inclu", "exclu"}, {"import", "export"}, {"intern", "extern"}, {"increas", "decreas"}, {"enabl", "disabl"},
	{"rearm", "disarm"}, {"offens", "defens"}, {"unilateral", "bilateral"}, {"asymmetr", "symmetr"},
	{"on", "off"}, {"online", "offline"}, {"in", "out"}, {"inside", "outside"}, {"with", "without"}, {"yes", "no"},
	{"north", "south"}, {"east", "west"},
}

// negatingPrefixes turn a word into its opposite.
var negatingPrefixes = []string{"un", "dis", "de", "in", "im", "il", "ir", "mis", "no", "non", "not", "anti"}

// mayReverse reports whether the written word could just as well be the opposite of a suggestion, or a
// misspelling of that opposite. Each part of a name such as max_troops can make the difference.
func mayReverse(written, suggestion string, known []string) bool {
	letters := []rune(strings.Join(nameParts(written), ""))
	distanceTo := func(word string) int { return distance(letters, []rune(word)) }
	parts := nameParts(suggestion)
	own := distanceTo(strings.Join(parts, ""))
	for i, part := range parts {
		before, rest := strings.Join(parts[:i], ""), strings.Join(parts[i:], "")
		for _, opposite := range contrastsOf(part) {
			if distanceTo(before+opposite+rest[len(part):]) <= own {
				return true
			}
		}
		for _, opposite := range negationsOf(rest) {
			// Most of these are not real words, so only a known one wins a tie.
			if d := distanceTo(before + opposite); d < own || d == own && slices.Contains(known, before+opposite) {
				return true
			}
		}
	}
	return false
}

// nameParts splits a name into its words, in lower case.
func nameParts(name string) []string {
	return strings.FieldsFunc(strings.ToLower(name), func(r rune) bool { return unicode.IsPunct(r) || unicode.IsSpace(r) })
}

// contrastsOf returns the opposites of a word according to [contrasts].
func contrastsOf(word string) (all []string) {
	for _, pair := range contrasts {
		for side, stem := range pair {
			if ending, found := strings.CutPrefix(word, stem); found && (ending == "" || len(stem) > 2) {
				all = append(all, pair[1-side]+ending)
			}
		}
	}
	return all
}

// negationsOf returns a word with each negating prefix, and without any that it has.
func negationsOf(word string) (all []string) {
	for _, prefix := range negatingPrefixes {
		all = append(all, prefix+word)
		if plain, found := strings.CutPrefix(word, prefix); found {
			all = append(all, plain)
		}
	}
	return all
}

// MatchKey is the same for a word and for each id that [MatchID] could take it for, but not for one that is
// derived from a name with punctuation. Use it to index many ids.
func MatchKey(word string) string { return asInYAML11(word) }

// A derived id drops the signs of its name, so D+30 and D-30 have the same one. This file tells them apart.

var (
	minusSign      = lazy.Compile(`(?:^|[ (])\p{Pd}(\d)|(\S)\p{Pd}(?:$|[ )])`)
	punctuation    = lazy.Compile(`[()"“”·]|[,.:;](?:-|$)`)
	markAfterWord  = lazy.Compile(`(\pL\pL)-?['!?/&]`)
	markWithinWord = lazy.Compile(`(\pL)['.,](\pL)`)
)

// signedKey keeps the letters, digits and signs of a name. It drops ordinary punctuation, as in "Korea, South".
func signedKey(name string) string {
	key := nameKey(minusSign().ReplaceAllString(spelling.Word(name), "${2}−${1}"))
	key = punctuation().ReplaceAllString(key, "-")
	key = markAfterWord().ReplaceAllString(key, "${1}-")
	key = markWithinWord().ReplaceAllString(key, "${1}-${2}")
	return strings.ReplaceAll(key, "-", "")
}

// DiffersInSign reports whether a word has the same derived id as a name, but other signs: "Plan C" and "Plan C+".
// The derived id itself, plan-c, counts as the name, unless the signs are all that it changes, as with c and c+.
func DiffersInSign(word, name string) bool {
	if word == name || nameKey(word) == nameKey(name) || !shareID(word, name) {
		return false
	}
	looksLikeID := name == strings.ToLower(name) && !strings.Contains(name, " ")
	if !looksLikeID && strings.ReplaceAll(word, "_", "-") == idFrom(name) {
		return false
	}
	return signedKey(word) != signedKey(name)
}

func shareID(a, b string) bool { return spelling.Key(idFrom(a)) == spelling.Key(idFrom(b)) }

func hasSign(name string) bool { return name != "" && signedKey(name) != signedKey(idFrom(name)) }

// Name returns the plan's id or, if that lacks a sign of the name in the file, this name: Plan C+ for plan-c.
func (p *Plan) Name() string { return cmp.Or(p.name, p.ID) }

const mergedNames = "%s is read as %s, because symbols in names are ignored; to keep the names distinct, spell out the symbol, " +
	`such as "plus" or "minus"`

// warnOfOtherSign warns if a word has found an inferred term only because its id lacks a sign.
func (p *parser) warnOfOtherSign(word value, t *inferred) {
	if DiffersInSign(word.text, t.name.text) {
		p.doubt(word, mergedNames, quote(word.text), quote(t.name.text))
	}
}

// noteOtherSign does the same for a word that is respelled as an id. The next pass no longer sees the word.
func (p *parser) noteOtherSign(word value, id string) {
	name := p.nameBehind(id)
	if p.derived[nameKey(word.text)] == id || !DiffersInSign(word.text, name) || len(p.merges) == maxProblems {
		return
	}
	warning := p.newProblem(word.pos, word.path, "", fmt.Sprintf(mergedNames, quote(word.text), quote(name)))
	warning.Misread = true
	p.merges = append(p.merges, warning)
}

// nameBehind returns the name of the plan, term or capital that gives an id, or else the id.
func (p *parser) nameBehind(id string) string {
	name := p.scenario.Charter.Name(id)
	if plan := p.scenario.Plan(id); plan != nil && plan.name != "" {
		name = plan.name
	} else if plan != nil {
		name = plan.Draft.Title
	} else if t := p.scenario.Charter.Term(id); t != nil {
		name = t.Name()
	}
	if shareID(name, id) {
		return name
	}
	return id
}

// Capitals and plans can be named as people write them: New Delhi, Sana'a, Minsk II.

// nameSigns may stand in such a name, beside spaces and what an id can have.
const nameSigns = "',()&+/–·"

// derivedID returns the id of such a name. It returns "" for an id, and for what looks like a slip in YAML or a path.
func derivedID(name string) string {
	if isID(name) || utf8.RuneCountInString(name) > maxID || printable(name) != name {
		return ""
	}
	name = spelling.Word(name)
	first, _ := utf8.DecodeRuneInString(name)
	beginsWell := unicode.IsLetter(first) || unicode.IsDigit(first)
	isForeign := func(r rune) bool { return !idRune(r) && !strings.ContainsRune(" ’‘"+nameSigns, r) }
	if isID(name) || !beginsWell || strings.ContainsFunc(name, isForeign) || strings.Contains(name, "..") {
		return ""
	}
	return idFrom(name)
}

// deriveIDs replaces the names among the keys of a mapping by their ids, also for later passes.
func (p *parser) deriveIDs(v value) {
	if v.kind != mapping {
		return
	}
	taken := map[string]string{} // by the key of an id: its name
	for _, e := range slices.Backward(v.entries) {
		if isID(e.key) {
			taken[spelling.Key(e.key)] = cmp.Or(e.name, e.key)
		}
	}
	for i := range v.entries {
		e := &v.entries[i]
		if id := derivedID(e.key); id != "" {
			if other := taken[spelling.Key(id)]; other != "" {
				p.stop(e.pos, "", "%s and %s would both have the id %q; rename one of them",
					quote(other), quote(e.key), id)
			}
			taken[spelling.Key(id)] = spelling.Word(e.key)
			e.key, e.name = id, spelling.Word(e.key)
		}
		if e.name != "" {
			p.derived[nameKey(e.name)] = e.key
		}
	}
}

// nameKey is the same for all spellings of a name. Keyboards differ in their apostrophes.
func nameKey(name string) string { return apostrophes.Replace(spelling.Key(name)) }

var apostrophes = strings.NewReplacer("’", "'", "‘", "'")

// idsNamed returns those of some known ids whose capital or plan a report shows under a name.
func (p *parser) idsNamed(name value, known []string) (ids []string) {
	key, s := nameKey(name.text), p.scenario
	if id, has := p.derived[key]; has && slices.Contains(known, id) {
		return []string{id}
	}
	p.addWork(name.pos, len(s.Charter.Capitals)+len(s.Plans))
	add := func(id, shown string) {
		isMeant := shown != "" && nameKey(shown) == key || id == derivedID(name.text)
		if isMeant && slices.Contains(known, id) {
			ids = union(ids, id)
		}
	}
	for _, c := range s.Charter.Capitals {
		add(c.ID, c.Name)
	}
	for i := range s.Plans {
		add(s.Plans[i].ID, s.Plans[i].Draft.Title)
	}
	return ids
}

// putCapitalID replaces a capital's name in the tree by the id that was derived from it. A respelling would do the
// same, but compares the name with all capitals, and needs another pass.
func (p *parser) putCapitalID(v value) {
	if len(p.derived) == 0 || v.kind != scalar || isID(v.text) {
		return
	}
	if id := p.derived[nameKey(v.text)]; p.scenario.Charter.Capital(id) != nil {
		v.text = id
	}
}

// withPlanID turns the name of a plan into its id, where free words can stand too and so none is unknown.
func (p *parser) withPlanID(v value) value {
	if len(p.derived) == 0 || v.kind != scalar {
		return v
	}
	if plan := p.scenario.Plan(p.derived[nameKey(v.text)]); plan != nil {
		return v.withText(plan.ID, v.pos)
	}
	return v
}
