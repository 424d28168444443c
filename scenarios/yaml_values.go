package scenarios

import (
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// value is a node together with its path in the file, such as capitals.kyiv. There is also a value
// for a path that the file does not have: its node has the kind null.
type value struct {
	*node
	path string   // such as capitals.kyiv; "" for the whole file
	key  Position // the position of its key or, in a list, of the value itself
}

// valueOf returns the value of an entry of v: the value of a key, or an item of a list.
func (v value) valueOf(e entry) value {
	path := child(v.path, e.key)
	if v.kind == list {
		path = v.path + "[" + e.key + "]"
	}
	return value{node: e.value, path: path, key: e.pos}
}

// keyOf returns the key itself as a value, for code that reads the key or writes messages about it.
func (v value) keyOf(e entry) value { return v.valueOf(e).withText(e.key, e.pos) }

// withText returns a value that has the path of v, but another text and position.
func (v value) withText(text string, pos Position) value {
	v.node = &node{kind: scalar, text: text, pos: pos}
	return v
}

// atKey returns an empty value at the position of v's key, for messages that must point to the key.
func (v value) atKey() value { return v.withText("", v.key) }

// get returns the value of a key, and whether the mapping has the key.
func (v value) get(key string) (value, bool) {
	for _, e := range v.entries {
		if e.key == key {
			return v.valueOf(e), true
		}
	}
	return value{node: &node{pos: v.pos}, path: child(v.path, key), key: v.pos}, false
}

// at returns the value under a path of keys. If the file does not have it, its kind is null.
func (v value) at(path ...string) value {
	for _, key := range path {
		v, _ = v.get(key)
	}
	return v
}

func (v value) has(key string) bool {
	return slices.ContainsFunc(v.entries, func(e entry) bool { return e.key == key })
}

// describe returns the value for messages: a word in quotes, or only the kind, such as "a list".
func (v value) describe() string {
	if v.kind == scalar {
		return quote(v.text)
	}
	return v.kind.String()
}

// asList returns the items of a list. Any other value counts as a list with one item, and a missing
// value as an empty list.
func (v value) asList() []value {
	switch v.kind {
	case null:
		return nil
	case list:
		all := make([]value, len(v.entries))
		for i, e := range v.entries {
			all[i] = v.valueOf(e)
		}
		return all
	}
	return []value{v}
}

// checkMapping checks that a value is a mapping, and that all its keys are known. A missing value
// counts as a mapping without keys. The parameter "what" is the name of the mapping in messages,
// such as "a stage".
func (p *parser) checkMapping(v value, what string, known []string) {
	if v.kind == scalar || v.kind == list {
		p.problem(v.pos, v.path, p.spaceHint(v.pos.Line), "%s must be a mapping, not %s (available keys: %s)",
			what, v.describe(), commaList(known))
		return
	}
	for i, e := range v.entries {
		if slices.Contains(known, e.key) || p.endsAtComma(v, i) {
			continue
		}
		key, before := v.keyOf(e), len(p.problems)
		if hint := p.misplaced(v, e, known); hint != "" {
			p.rejectKey(key, what, known, hint)
			continue
		}
		hint, meant := p.suggest(key, known), p.guess(key, known)
		if meant != "" && v.has(v.writtenKey(meant)) && !v.isImplied(meant) {
			hint, meant = hint+" That key is already set, so remove one of the two", ""
			delete(p.meant, e.pos)
		}
		p.rejectKey(key, what, known, hint)
		if meant != "" && len(p.problems) > before {
			p.assume(key, meant)
		}
	}
}

// rejectKey reports a key that is none of the known ones.
func (p *parser) rejectKey(key value, what string, known []string, hint string) {
	p.problem(key.pos, key.path, p.orManual(hint), "unknown key %s in %s (available: %s)", quote(key.text), what, commaList(known))
}

// need returns the value of a key, and reports a problem if this value is missing or an empty text.
// The parameter "help" says what the author must write.
func (p *reader) need(v value, key, help string) value {
	x := v.at(key)
	if x.kind == null || x.kind == scalar && x.text == "" {
		p.problem(x.key, x.path, "", "%s is missing or empty; expected %s", quote(key), help)
	}
	return x
}

// pairs returns the entries of a mapping. The parameter "example", such as {votes: 10}, is for the
// message if v is not a mapping.
func (p *reader) pairs(v value, example string) (all []entry) {
	if v.kind == scalar || v.kind == list {
		p.reject(v, "expected a mapping such as %s, got %s", example, v.describe())
		return nil
	}
	for i, e := range v.entries {
		if leadingDigits(e.key) == "" || !p.endsAtComma(v, i) { // in {troops: 5,000}, 000 is read as a key
			all = append(all, e)
		}
	}
	return all
}

// named is like [reader.pairs], but for a mapping whose keys are names that the author has
// invented, such as "truce". The parameter "known" has the keys that may stand below such a name.
// If a name has no value, and one of these keys comes next, the author probably forgot to indent
// the key. This is reported as a problem, unless the key seems to be a name itself.
func (p *reader) named(v value, example string, known []string) (all []entry) {
	isKey := func(e entry) bool { return slices.Contains(known, e.key) }
	for _, e := range p.pairs(v, example) {
		last := len(all) - 1
		if last >= 0 && all[last].value.kind == null && isKey(e) && e.value.kind != null && !slices.ContainsFunc(e.value.entries, isKey) {
			name := all[last]
			p.problem(e.pos, child(v.path, name.key),
				"indent the line by "+strconv.Itoa(name.pos.Column+1)+" spaces, two more than "+name.key,
				"%q belongs to %q and must be indented under it", e.key, name.key)
		} else if p.id(v.keyOf(e)) != "" {
			all = append(all, e)
		}
	}
	p.warnOfTwins(v, all)
	return all
}

// readKey passes the value of a key to the function "read", and returns the result. If the key is
// missing, it returns the zero value.
func readKey[T any](v value, key string, read func(value) T) (x T) {
	if of, ok := v.get(key); ok {
		x = read(of)
	}
	return x
}

// readOneOf reads a key whose value must be one of the known words: see [oneOf].
func readOneOf[T ~string](p *parser, v value, key, what string, known ...T) T {
	return readKey(v, key, func(v value) T { return oneOf(p, v, what, known) })
}

// oneOf reads a word that must be one of the known ones. The parameter "what" is the kind of word,
// such as "role", for messages.
func oneOf[T ~string](p *parser, v value, what string, known []T) T {
	t, all := p.word(v), words(known)
	if !slices.Contains(all, t) {
		p.problem(v.pos, v.path, p.suggest(v, all), "unknown %s %s (available: %s)", what, quote(t), commaList(all))
		return ""
	}
	return T(t)
}

// words converts constants to strings.
func words[T ~string](all []T) []string {
	return namesOf(all, func(x *T) string { return string(*x) })
}

// namesOf calls the function "name" for each item, and returns the results.
func namesOf[T any](all []T, name func(*T) string) []string {
	names := make([]string, len(all))
	for i := range all {
		names[i] = name(&all[i])
	}
	return names
}

// distinct reads the items of a list. If an item is in the list twice, it reports a problem.
func distinct[T comparable](p *parser, items []value, read func(value) T) (all []T) {
	for _, v := range items {
		x := read(v)
		if slices.Contains(all, x) {
			p.reject(v, "%v is listed twice; remove the duplicate", x)
		}
		all = append(all, x)
	}
	return all
}

// word reads one word or text. It reports a missing value, a list and a mapping as a problem.
func (p *reader) word(v value) string {
	if v.kind == null {
		p.reject(v, "missing value")
	} else if v.kind != scalar {
		p.reject(v, "expected a single value, got %s", v.kind)
	}
	return v.text
}

// text reads a text of at most [terms.MaxText] bytes. It returns "" if the value is missing.
func (p *reader) text(v value) string {
	if v.kind == null {
		return ""
	}
	if v.kind != scalar && (v.flow || len(v.entries) == 1 && v.kind == mapping && v.entries[0].value.kind <= scalar) {
		p.problem(v.pos, v.path, "quote values that contain a colon or brackets", "expected a single value, got %s", v.kind)
	}
	t := p.word(v)
	if len(t) > terms.MaxText {
		p.reject(v, "the value is too long (%d bytes); at most %d are allowed", len(t), terms.MaxText)
	}
	return strings.TrimSpace(t)
}

// texts reads a text or a list of texts.
func (p *reader) texts(v value) (all []string) {
	for _, x := range v.asList() {
		p.warnOfHash(x)
		if t := p.text(x); t != "" {
			all = append(all, t)
		}
	}
	return all
}

// maxID limits the length of a name in a file, in characters.
const maxID = 64

// idRune reports whether a character is allowed in a name that the author of the file invents, such
// as the id of a plan.
func idRune(r rune) bool { return baseRune(r) || markRune(r) }

func baseRune(r rune) bool {
	return unicode.IsLetter(r) || unicode.IsDigit(r) || r == '-' || r == '_' || r == '.'
}

// markRune reports whether a character belongs to the letter before it: an accent, a vowel of Hindi,
// Thai or Arabic, or one of the two joiners that Persian and Sinhala need.
func markRune(r rune) bool { return unicode.IsMark(r) || r == 0x200c || r == 0x200d }

// isID reports whether a word is allowed as a name.
func isID(t string) bool {
	first, _ := utf8.DecodeRuneInString(t)
	return t != "" && utf8.RuneCountInString(t) <= maxID && baseRune(first) && strings.Trim(t, "-_.") == t && !strings.Contains(t, "..") &&
		!strings.ContainsFunc(t, func(r rune) bool { return !idRune(r) })
}

// id reads a name that the author has invented. It returns "" if the name is not allowed. A name
// with marks is stored in NFC.
func (p *reader) id(v value) string {
	t := p.word(v)
	plain := spelling.Word(t)
	if isID(t) && (plain == t || !strings.ContainsFunc(t, markRune)) {
		return t
	}
	if isID(plain) {
		p.respell(v, respelling{to: plain})
		p.reject(v, "duplicate name %q (two spellings that look identical); remove one", plain)
		return ""
	}
	hint, joined := p.spaceHint(v.pos.Line), strings.Join(strings.Fields(plain), "-")
	hasSpaces := hint == "" && isID(joined)
	if hasSpaces {
		hint = "remove the spaces: " + joined
		p.meant[v.pos] = respelling{from: t, to: joined}
	} else if hint == "" && strings.Contains(t, "..") {
		hint = "remove the repeated dot"
	} else if hint == "" && idFrom(t) != "" && printable(t) == t {
		hint = "rename it to " + idFrom(t) + " throughout the file"
	}
	rule := "letters and digits, optionally separated by - _ or ."
	if v.path == child("capitals", t) || v.path == child("plans", t) {
		rule = "letters, digits, spaces and -_." + nameSigns + " (starting with a letter or digit)"
	}
	p.problem(v.pos, v.path, hint, "invalid name %s; use at most %d characters: %s", quote(t), maxID, rule)
	if hasSpaces {
		p.assume(v, joined)
	}
	p.broken[spelling.Key(t)] = t != ""
	return ""
}
