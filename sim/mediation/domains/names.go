package domains

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"
)

// names makes the names for a scenario from the names in a domain.
type names struct {
	taken   map[string]bool // the names in use, each with its kind before it: "party kyiv"
	changed []Name          // the names that had to change
}

// Name is a name that the import had to change.
type Name struct {
	What string `json:"what"` // "party", "issue", or "value of" and the id of the issue
	From string `json:"from"` // the name in the domain
	To   string `json:"to"`   // the name in the scenario
}

// reserved has the words that cannot be ids, since they have another meaning in a scenario file.
var reserved = map[string][]string{
	"party": {"everyone", "everything", "all", "scripted", "any"},
	"issue": {"consented", "to", "pledged", "by_at_least", "by", "total_at_least", "plan", "is", "step", "bound", "violated", "times",
		"in", "term", "all", "any", "not"},
}

// id makes an id from a name: "Sea Port (North)" becomes sea-port-north. The parameter "what" is
// the kind of thing that has this name: "party", "issue" or "scenario".
func (n *names) id(what, text string) string {
	words := strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) && r != '_' })
	id := strings.Join(words, "-")
	if len(id) > 48 {
		id = strings.ToValidUTF8(id[:48], "") // the cut can be inside a letter
	}
	id = strings.Trim(id, "-_")
	if id == "" || slices.Contains(reserved[what], id) {
		id = strings.TrimLeft(id+"-"+what, "-")
	}
	return n.unique(what, text, id, "-%d")
}

// option turns a value of an issue into an option of a term. If the value begins with a sign such
// as <, the option gets brackets, since a score sheet would read the sign as a comparison. An empty
// value becomes "(empty)".
func (n *names) option(issue, value string) string {
	option := printable(value)
	if option == "" || strings.IndexAny(option, "<>!≤≥≠") == 0 {
		option = "(" + cmp.Or(option, "empty") + ")"
	}
	return n.unique("value of "+issue, value, option, " (%d)")
}

// unique returns the wanted name. If another thing of the same kind has this name, unique adds a
// number in the given format. If the result is not the original name, unique adds both names to
// n.changed.
func (n *names) unique(what, original, wanted, format string) string {
	name := wanted
	for i := 2; n.taken[what+" "+name]; i++ {
		name = wanted + fmt.Sprintf(format, i)
	}
	n.taken[what+" "+name] = true
	if name != original {
		n.changed = append(n.changed, Name{what, original, name})
	}
	return name
}

// printable replaces control characters, such as line breaks, by spaces. It removes spaces at the
// beginning and at the end.
func printable(s string) string {
	return strings.TrimSpace(strings.Map(func(r rune) rune {
		if !unicode.IsGraphic(r) || r == '\ufeff' || r == unicode.ReplacementChar {
			return ' '
		}
		return r
	}, s))
}
