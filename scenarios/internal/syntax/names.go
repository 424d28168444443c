package syntax

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// IDFromName makes an id of any words: "Free all prisoners!" gives free-all-prisoners. An id stays as
// it is. The result is "" if there is no letter or digit.
func IDFromName(words string) string {
	if words = spelling.Word(words); IsID(words) {
		return words
	}
	isGap := func(r rune) bool { return !idRune(r) || strings.ContainsRune("-_.", r) }
	id := []rune(strings.Join(strings.FieldsFunc(strings.ToLower(words), isGap), "-"))
	const roomForNumber = len("-2000")
	id = id[:min(len(id), MaxID-roomForNumber)]
	isBadStart := func(r rune) bool { return r == '-' || markRune(r) }
	return strings.TrimRight(strings.TrimLeftFunc(string(id), isBadStart), "-")
}

// Capitals and plans can be named as people write them: New Delhi, Sana'a, Minsk II.

// nameSigns may stand in such a name, beside spaces and what an id can have.
const nameSigns = "',()&+/–·"

// DerivedID returns the id of such a name. It returns "" for an id, and for what looks like a slip in YAML or a path.
func DerivedID(name string) string {
	if IsID(name) || utf8.RuneCountInString(name) > MaxID || message.Printable(name) != name {
		return ""
	}
	name = spelling.Word(name)
	first, _ := utf8.DecodeRuneInString(name)
	beginsWell := unicode.IsLetter(first) || unicode.IsDigit(first)
	isForeign := func(r rune) bool { return !idRune(r) && !strings.ContainsRune(" ’‘"+nameSigns, r) }
	if IsID(name) || !beginsWell || strings.ContainsFunc(name, isForeign) || strings.Contains(name, "..") {
		return ""
	}
	return IDFromName(name)
}
