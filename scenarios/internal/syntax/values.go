package syntax

import (
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/model"
)

// IsNested reports whether a list has items that are not single words, as in [[a, b], [c, d]].
func (v Value) IsNested() bool {
	return slices.ContainsFunc(v.Entries, func(e Entry) bool { return e.Value.Kind != Scalar })
}

// LimitEntries ends the reading at once if a part of the file has too many entries: all later parts
// would name what was not read. The parameter "what" names the entries, such as "plans".
func (p *Reader) LimitEntries(v Value, most int, what string) {
	if len(v.Entries) > most {
		p.Stop(v.AtKey().Pos, "", "too many %s (%d); at most %d are allowed. Remove some, or split the scenario into several files",
			what, len(v.Entries), most)
	}
}

// Each short form stands for a long one, and gives the same [model.Scenario]. This file has those of keys
// and ids. For the others, see short_rules.go and infer.go in package parser.

// ShortKeys has, for some keys, the other key that can stand for it.
var ShortKeys = map[string]string{"title": "name", "about": "description", "saying": "reason", "set": "terms"}

// WrittenKey returns the key under which a mapping has the value of one of the shortKeys.
func (v Value) WrittenKey(key string) string {
	if short, exists := ShortKeys[key]; exists && !v.Has(key) && v.Has(short) {
		return short
	}
	return key
}

// Only returns a mapping without all keys but some.
func (v Value) Only(keys []string) Value {
	isOther := func(e Entry) bool { return !slices.Contains(keys, e.Key) }
	return v.WithEntries(slices.DeleteFunc(slices.Clone(v.Entries), isOther))
}

// Lacking returns a mapping without some keys.
func (v Value) Lacking(keys ...string) Value {
	isListed := func(e Entry) bool { return slices.Contains(keys, e.Key) }
	return v.WithEntries(slices.DeleteFunc(slices.Clone(v.Entries), isListed))
}

// WithEntries returns a mapping at the place of v. The tree does not change, since it can be read again.
func (v Value) WithEntries(entries []Entry) Value {
	v.Node = &Node{Kind: Mapping, Pos: v.Pos, Flow: v.Flow, Entries: entries}
	return v
}

// WithValue returns a copy of a mapping in which one of its keys has another value.
func (v Value) WithValue(key string, to Value) Value {
	entries := slices.Clone(v.Entries)
	entries[v.Index(key)].Value = to.Node
	return v.WithEntries(entries)
}

// IsDate reports whether a text looks like a date or an instant, and not like a duration. It also
// returns true for a date that does not exist, such as 2025-02-31.
func IsDate(t string) bool { return spelling.IsDate(t) }

// Value is a node together with its path in the file, such as capitals.kyiv. There is also a value
// for a path that the file does not have: its node has the kind null.
type Value struct {
	*Node
	Path   string         // such as capitals.kyiv; "" for the whole file
	KeyPos model.Position // the position of its key or, in a list, of the value itself
}

// ValueOf returns the value of an entry of v: the value of a key, or an item of a list.
func (v Value) ValueOf(e Entry) Value {
	path := ChildPath(v.Path, e.Key)
	if v.Kind == List {
		path = v.Path + "[" + e.Key + "]"
	}
	return Value{Node: e.Value, Path: path, KeyPos: e.Pos}
}

// KeyOf returns the key itself as a value, for code that reads the key or writes messages about it.
func (v Value) KeyOf(e Entry) Value { return v.ValueOf(e).WithText(e.Key, e.Pos) }

// WithText returns a value that has the path of v, but another text and position.
func (v Value) WithText(text string, pos model.Position) Value {
	v.Node = &Node{Kind: Scalar, Text: text, Pos: pos}
	return v
}

// AtKey returns an empty value at the position of v's key, for messages that must point to the key.
func (v Value) AtKey() Value { return v.WithText("", v.KeyPos) }

// Get returns the value of a key, and whether the mapping has the key.
func (v Value) Get(key string) (Value, bool) {
	for _, e := range v.Entries {
		if e.Key == key {
			return v.ValueOf(e), true
		}
	}
	return Value{Node: &Node{Pos: v.Pos}, Path: ChildPath(v.Path, key), KeyPos: v.Pos}, false
}

// At returns the value under a path of keys. If the file does not have it, its kind is null.
func (v Value) At(path ...string) Value {
	for _, key := range path {
		v, _ = v.Get(key)
	}
	return v
}

// Has reports whether the value is a mapping with this key.
func (v Value) Has(key string) bool {
	return slices.ContainsFunc(v.Entries, func(e Entry) bool { return e.Key == key })
}

// Describe returns the value for messages: a word in quotes, or only the kind, such as "a list".
func (v Value) Describe() string {
	if v.Kind == Scalar {
		return message.Quote(v.Text)
	}
	return v.Kind.String()
}

// AsList returns the items of a list. Any other value counts as a list with one item, and a missing
// value as an empty list.
func (v Value) AsList() []Value {
	switch v.Kind {
	case Null:
		return nil
	case List:
		all := make([]Value, len(v.Entries))
		for i, e := range v.Entries {
			all[i] = v.ValueOf(e)
		}
		return all
	}
	return []Value{v}
}

// Need returns the value of a key, and reports a problem if this value is missing or an empty text.
// The parameter "help" says what the author must write.
func (p *Reader) Need(v Value, key, help string) Value {
	x := v.At(key)
	if x.Kind == Null || x.Kind == Scalar && x.Text == "" {
		p.Problem(x.KeyPos, x.Path, "", "%s is missing or empty; expected %s", message.Quote(key), help)
	}
	return x
}

// Pairs returns the entries of a mapping. The parameter "example", such as {votes: 10}, is for the
// message if v is not a mapping.
func (p *Reader) Pairs(v Value, example string) (all []Entry) {
	if v.Kind == Scalar || v.Kind == List {
		p.Reject(v, "expected a mapping such as %s, got %s", example, v.Describe())
		return nil
	}
	for i, e := range v.Entries {
		if LeadingDigits(e.Key) == "" || !p.EndsAtComma(v, i) { // in {troops: 5,000}, 000 is read as a key
			all = append(all, e)
		}
	}
	return all
}

// Named is like [Reader.Pairs], but for a mapping whose keys are names that the author has
// invented, such as "truce". The parameter "known" has the keys that may stand below such a name.
// If a name has no value, and one of these keys comes next, the author probably forgot to indent
// the key. This is reported as a problem, unless the key seems to be a name itself.
func (p *Reader) Named(v Value, example string, known []string) (all []Entry) {
	isKey := func(e Entry) bool { return slices.Contains(known, e.Key) }
	for _, e := range p.Pairs(v, example) {
		last := len(all) - 1
		if last >= 0 && all[last].Value.Kind == Null && isKey(e) && e.Value.Kind != Null && !slices.ContainsFunc(e.Value.Entries, isKey) {
			name := all[last]
			p.Problem(e.Pos, ChildPath(v.Path, name.Key),
				"indent the line by "+strconv.Itoa(name.Pos.Column+1)+" spaces, two more than "+name.Key,
				"%q belongs to %q and must be indented under it", e.Key, name.Key)
		} else if p.ID(v.KeyOf(e)) != "" {
			all = append(all, e)
		}
	}
	p.warnOfTwins(v, all)
	return all
}

// ReadKey passes the value of a key to the function "read", and returns the result. If the key is
// missing, it returns the zero value.
func ReadKey[T any](v Value, key string, read func(Value) T) (x T) {
	if of, ok := v.Get(key); ok {
		x = read(of)
	}
	return x
}

// AsStrings converts constants to strings.
func AsStrings[T ~string](all []T) []string {
	return NamesOf(all, func(x *T) string { return string(*x) })
}

// Word reads one word or text. It reports a missing value, a list and a mapping as a problem.
func (p *Reader) Word(v Value) string {
	if v.Kind == Null {
		p.Reject(v, "missing value")
	} else if v.Kind != Scalar {
		p.Reject(v, "expected a single value, got %s", v.Kind)
	}
	return v.Text
}

// Text reads a text of at most [terms.MaxText] bytes. It returns "" if the value is missing.
func (p *Reader) Text(v Value) string {
	if v.Kind == Null {
		return ""
	}
	if v.Kind != Scalar && (v.Flow || len(v.Entries) == 1 && v.Kind == Mapping && v.Entries[0].Value.Kind <= Scalar) {
		p.Problem(v.Pos, v.Path, "quote values that contain a colon or brackets", "expected a single value, got %s", v.Kind)
	}
	t := p.Word(v)
	if len(t) > terms.MaxText {
		p.Reject(v, "the value is too long (%d bytes); at most %d are allowed", len(t), terms.MaxText)
	}
	return strings.TrimSpace(t)
}

// Texts reads a text or a list of texts.
func (p *Reader) Texts(v Value) (all []string) {
	for _, x := range v.AsList() {
		p.WarnOfHash(x)
		if t := p.Text(x); t != "" {
			all = append(all, t)
		}
	}
	return all
}

// MaxID limits the length of a name in a file, in characters.
const MaxID = 64

// idRune reports whether a character is allowed in a name that the author of the file invents, such
// as the id of a plan.
func idRune(r rune) bool { return baseRune(r) || markRune(r) }

func baseRune(r rune) bool {
	return unicode.IsLetter(r) || unicode.IsDigit(r) || r == '-' || r == '_' || r == '.'
}

// markRune reports whether a character belongs to the letter before it: an accent, a vowel of Hindi,
// Thai or Arabic, or one of the two joiners that Persian and Sinhala need.
func markRune(r rune) bool { return unicode.IsMark(r) || r == 0x200c || r == 0x200d }

// IsID reports whether a word is allowed as a name.
func IsID(t string) bool {
	first, _ := utf8.DecodeRuneInString(t)
	return t != "" && utf8.RuneCountInString(t) <= MaxID && baseRune(first) && strings.Trim(t, "-_.") == t && !strings.Contains(t, "..") &&
		!strings.ContainsFunc(t, func(r rune) bool { return !idRune(r) })
}

// ID reads a name that the author has invented. It returns "" if the name is not allowed. A name
// with marks is stored in NFC.
func (p *Reader) ID(v Value) string {
	t := p.Word(v)
	plain := spelling.Word(t)
	if IsID(t) && (plain == t || !strings.ContainsFunc(t, markRune)) {
		return t
	}
	if IsID(plain) {
		p.Respell(v, Respelling{To: plain})
		p.Reject(v, "duplicate name %q (two spellings that look identical); remove one", plain)
		return ""
	}
	hint, joined := p.SpaceHint(v.Pos.Line), strings.Join(strings.Fields(plain), "-")
	hasSpaces := hint == "" && IsID(joined)
	if hasSpaces {
		hint = "remove the spaces: " + joined
		p.Meant[v.Pos] = Respelling{from: t, To: joined}
	} else if hint == "" && strings.Contains(t, "..") {
		hint = "remove the repeated dot"
	} else if hint == "" && IDFromName(t) != "" && message.Printable(t) == t {
		hint = "rename it to " + IDFromName(t) + " throughout the file"
	}
	rule := "letters and digits, optionally separated by - _ or ."
	if v.Path == ChildPath("capitals", t) || v.Path == ChildPath("plans", t) {
		rule = "letters, digits, spaces and -_." + nameSigns + " (starting with a letter or digit)"
	}
	p.Problem(v.Pos, v.Path, hint, "invalid name %s; use at most %d characters: %s", message.Quote(t), MaxID, rule)
	if hasSpaces {
		p.Assume(v, joined)
	}
	p.Broken[spelling.Key(t)] = t != ""
	return ""
}
