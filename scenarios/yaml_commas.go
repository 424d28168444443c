package scenarios

import (
	"errors"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/scenarios/internal/lazy"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// endsAtComma checks whether the i-th key of a mapping is really a part of a value with a comma,
// as "at last" in {saying: Peace, at last}. If so, it reports the comma and returns true.
func (p *reader) endsAtComma(v value, i int) bool {
	first := i
	for first > 0 && v.entries[first].bare {
		first--
	}
	owner := v.entries[first]
	if first == i || owner.value.kind != scalar {
		return false
	}
	if i == first+1 || !v.entries[i-1].bare || len(p.problems) == 0 || !isInside(child(v.path, owner.key), p.problems[len(p.problems)-1].Path) {
		p.problem(v.entries[i].pos, child(v.path, owner.key), commaHint(owner, v.entries[first+1:]), "a comma ends the value, so %s is read as a key", quote(v.entries[i].key))
	}
	return true
}

// commaHint says how to write a value that commas have cut. The entries follow its owner.
func commaHint(owner entry, entries []entry) string {
	written, parts, end := owner.value.text, []string{owner.value.text}, owner.to
	for _, e := range entries {
		if !e.bare {
			break
		}
		if written += ","; e.pos != (Position{end.Line, end.Column + 1}) {
			written += " "
		}
		if written, parts, end = written+e.key, append(parts, e.key), e.to; len(written) > maxHinted {
			return "quote values that contain a comma, or use brackets for a list"
		}
	}
	if !isTextKey(owner.key) && !IsDate(written) && commaNumber().MatchString(written) && !strings.Contains(written, ", ") {
		return numberHint(owner.key, written)
	}
	if isTextKey(owner.key) || IsDate(written) || strings.Contains(parts[0]+parts[1], " ") {
		return "quote values that contain a comma: " + owner.key + ": " + strconv.Quote(written)
	}
	return "use brackets for a list: " + owner.key + ": [" + strings.Join(parts, ", ") + "]"
}

var commaNumber = lazy.Compile(`\d+(\.\d{3})*(,\d+)+(\.\d+)?`)

// numberHint says how to write a value with numbers such as 2,5 or 10,000 without a comma. If the
// comma has two meanings, it names both.
func numberHint(key, written string) string {
	var ways [2]string // with a decimal comma, and with a comma between thousands
	for i := range ways {
		ways[i] = commaNumber().ReplaceAllStringFunc(written, func(number string) string {
			n, err := spelling.Number(number)
			if two := (*spelling.Ambiguous)(nil); errors.As(err, &two) {
				return two.Readings[i].Write
			} else if err != nil {
				return number
			}
			return WriteNumber(n)
		})
	}
	if strings.HasPrefix(written, ">") {
		ways = [2]string{strconv.Quote(ways[0]), strconv.Quote(ways[1])}
	}
	switch {
	case strings.Contains(ways[0], ","):
		return "remove the commas from the number, or use brackets for a list"
	case ways[0] == ways[1] || strings.Contains(written, "%"):
		return "remove the comma from the number: " + key + ": " + ways[0]
	}
	return "use " + key + ": " + ways[1] + " or, if the comma is a decimal separator, " + key + ": " + ways[0]
}

// checkOptionComma checks the i-th option of {un: The UN, the EU and NATO} for being the rest of
// the title before it.
func (p *reader) checkOptionComma(v value, i int) {
	e := v.entries[i]
	if i == 0 || !e.bare || v.entries[i-1].value.kind != scalar {
		return
	}
	before := v.entries[i-1]
	hint := "quote titles that contain a comma: " + before.key + ": " + strconv.Quote(before.value.text+", "+e.key)
	if strings.Contains(e.key, " ") {
		p.problem(e.pos, child(v.path, before.key), hint, "a comma ends the title, so %s would be read as another option",
			quote(e.key))
	} else {
		p.doubt(v.keyOf(e),
			"a comma ends the title, so %s is read as another option; add a colon after it if that is intended, or %s",
			quote(e.key), hint)
	}
}
