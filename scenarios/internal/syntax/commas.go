package syntax

import (
	"errors"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/lazy"
	"github.com/parley-sim/parley/scenarios/model"
)

// EndsAtComma checks whether the i-th key of a mapping is really a part of a value with a comma,
// as "at last" in {saying: Peace, at last}. If so, it reports the comma and returns true.
func (p *Reader) EndsAtComma(v Value, i int) bool {
	first := i
	for first > 0 && v.Entries[first].Bare {
		first--
	}
	owner := v.Entries[first]
	if first == i || owner.Value.Kind != Scalar {
		return false
	}
	if i == first+1 || !v.Entries[i-1].Bare || len(p.Problems) == 0 || !IsPathInside(ChildPath(v.Path, owner.Key), p.Problems[len(p.Problems)-1].Path) {
		p.Problem(v.Entries[i].Pos, ChildPath(v.Path, owner.Key), commaHint(owner, v.Entries[first+1:]), "a comma ends the value, so %s is read as a key", message.Quote(v.Entries[i].Key))
	}
	return true
}

// commaHint says how to write a value that commas have cut. The entries follow its owner.
func commaHint(owner Entry, entries []Entry) string {
	written, parts, end := owner.Value.Text, []string{owner.Value.Text}, owner.To
	for _, e := range entries {
		if !e.Bare {
			break
		}
		if written += ","; e.Pos != (model.Position{Line: end.Line, Column: end.Column + 1}) {
			written += " "
		}
		if written, parts, end = written+e.Key, append(parts, e.Key), e.To; len(written) > maxHinted {
			return "quote values that contain a comma, or use brackets for a list"
		}
	}
	if !IsTextKey(owner.Key) && !IsDate(written) && commaNumber().MatchString(written) && !strings.Contains(written, ", ") {
		return numberHint(owner.Key, written)
	}
	if IsTextKey(owner.Key) || IsDate(written) || strings.Contains(parts[0]+parts[1], " ") {
		return "quote values that contain a comma: " + owner.Key + ": " + strconv.Quote(written)
	}
	return "use brackets for a list: " + owner.Key + ": [" + strings.Join(parts, ", ") + "]"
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
			return spelling.WriteNumber(n)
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

// CheckOptionComma checks the i-th option of {un: The UN, the EU and NATO} for being the rest of
// the title before it.
func (p *Reader) CheckOptionComma(v Value, i int) {
	e := v.Entries[i]
	if i == 0 || !e.Bare || v.Entries[i-1].Value.Kind != Scalar {
		return
	}
	before := v.Entries[i-1]
	hint := "quote titles that contain a comma: " + before.Key + ": " + strconv.Quote(before.Value.Text+", "+e.Key)
	if strings.Contains(e.Key, " ") {
		p.Problem(e.Pos, ChildPath(v.Path, before.Key), hint, "a comma ends the title, so %s would be read as another option",
			message.Quote(e.Key))
	} else {
		p.Doubt(v.KeyOf(e),
			"a comma ends the title, so %s is read as another option; add a colon after it if that is intended, or %s",
			message.Quote(e.Key), hint)
	}
}
