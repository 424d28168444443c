package scenarios

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"
	"unicode/utf8"

	"github.com/parley-sim/parley/scenarios/internal/lazy"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/yamltree"
)

const (
	backslashHint = `use \\ or / instead of a backslash, or use single quotes`
	columnHint    = "check the indentation: keys in the same mapping, and dashes in the same list, must line up"
	colonHint     = "missing colon after the first word on this line"
)

// yamlHints has hints on errors that the YAML library reports. If the text of an error contains the
// field "message", the field "hint" says what to do.
var yamlHints = []struct{ message, hint string }{
	{"tab character", "indent with spaces, not tabs"},
	{"expected comment or line break", `quote values that start with > or |, as in "> 50%"`},
	{"mapping values are not allowed", `quote values that contain ": ", or use { } for several keys on one line`},
	{"expected key", columnHint},
	{"expected '-' indicator", columnHint},
	{"sequence entries are not allowed", "quote values that start with a dash, or start the list on a new line"},
	{"expected node content", "missing value, or an earlier bracket is not closed"},
	{"without preceding whitespace", "add a space before # to start a comment, or quote the value"},
}

var (
	anchorName  = lazy.Compile(`&([\w-]+)`)
	hashInside  = lazy.Compile(`[^\s,\[\]{}"'] +(#)[^\[{]*[}\]]\s*$`)
	wordAlone   = lazy.Compile(`^\s*[\pL\pM\d_.-]+\s*$`)
	firstColon  = lazy.Compile(`^\s*[\pL\pM\d_.-]+:`)
	unknownName = lazy.Compile(`^unknown anchor '(.*)' referenced`)
)

// rejectYAML ends the reading of a text that is not YAML. The library notices some mistakes only
// lines later, so this looks for the place at which the author must change something.
func (p *reader) rejectYAML(text string, e *yamltree.Error) {
	at, opened, hint := Position(e.Pos), Position(e.Opened), ""
	for at.Line > 1 && at.Line >= len(p.lines) && strings.TrimSpace(p.line(at.Line)) == "" { // after the end of the file
		at = Position{at.Line - 1, utf8.RuneCountInString(p.line(at.Line - 1))}
	}
	has := func(words string) bool { return strings.Contains(e.Message, words) }
	if fence := slices.IndexFunc(p.lines, func(line string) bool { return strings.HasPrefix(line, "```") }); fence >= 0 && fence+1 <= at.Line+1 && at.Line <= fence+2 {
		p.stop(Position{fence + 1, 1}, "",
			"unexpected Markdown code fence; remove the lines with three backticks and any text outside them")
	}
	switch line, rest := p.line(at.Line), p.restOfLine(at); {
	case e.TooDeep:
		p.stop(at, "", "lists and mappings must not be nested more than %d levels deep", maxDepth)
	case unknownName().MatchString(e.Message):
		p.rejectAlias(at, unknownName().FindStringSubmatch(e.Message)[1], namesOf(anchorName().FindAllStringSubmatch(text, maxProblems), func(m *[]string) string { return (*m)[1] }))
	case has("escape") || has("hexadecimal"):
		p.stop(at, backslashHint, "invalid YAML: unknown escape sequence after a backslash in double quotes")
	case has("end of stream") || has("document indicator"):
		at, hint = opened, "missing closing quote"
	case has("expected ':'"):
		at = opened
		hint = cmp.Or(p.lineHint(at.Line), colonHint)
	case has("cannot start any token") && strings.HasPrefix(rest, "\t"):
		hint = "indent with spaces, not tabs"
	case has("cannot start any token"):
		hint = cmp.Or(p.lineHint(at.Line), fmt.Sprintf("quote values that start with %.1s", rest))
	case has("expected ',' or '}'") && strings.HasPrefix(rest, "]"):
		hint = "unmatched ]; add [ at the start of the list, or use } here"
	case has("expected ',' or"):
		for i := opened.Line; i < e.Pos.Line; i++ {
			if m := hashInside().FindStringSubmatchIndex(p.line(i)); m != nil {
				p.stop(Position{i, 1 + utf8.RuneCountInString(p.line(i)[:m[2]])}, "quote values that contain #",
					"# starts a comment, so the rest of the line is ignored, including the closing bracket")
			}
		}
		if hint = fmt.Sprintf("unclosed bracket at line %d, column %d, or a missing comma",
			opened.Line, opened.Column); opened.Line == at.Line {
			hint = cmp.Or(p.lineHint(at.Line), hint)
		}
	case has("mapping values") && strings.HasSuffix(strings.TrimSpace(p.line(at.Line-1)), ",") && strings.ContainsAny(p.line(at.Line-1), "[{"):
		hint = "this line is inside brackets; indent it further than the previous line"
	case has("mapping values") && len(firstColon().FindString(line)) == len(line)-len(rest)+1: // the line continues the value above it
		if hint = cmp.Or(p.lineHint(at.Line), columnHint); wordAlone().MatchString(p.line(at.Line - 1)) {
			at, hint = Position{at.Line - 1, 1 + indentation(p.line(at.Line-1))}, colonHint
		}
	case has("tab character"):
	default:
		hint = p.lineHint(at.Line)
	}
	for _, h := range yamlHints {
		if hint == "" && has(h.message) {
			hint = h.hint
		}
	}
	p.stop(Position{max(1, at.Line), max(1, at.Column)}, hint, "invalid YAML: %s", e.Message)
}

// rejectAlias ends the reading at an alias that stands for nothing.
func (p *reader) rejectAlias(at Position, name string, anchors []string) {
	p.stop(at, cmp.Or(suggest(name, anchors), p.lineHint(at.Line)),
		"unknown alias *%s: no anchor &%[1]s is defined before it; if this is a string, quote it", clip(name))
}

// line returns the line with a number, from 1, or "" if there is none.
func (p *reader) line(number int) string {
	if number < 1 || number > len(p.lines) {
		return ""
	}
	return p.lines[number-1]
}

// restOfLine returns the text from a position to the end of its line.
func (p *reader) restOfLine(at Position) string {
	line := []rune(p.line(at.Line))
	return string(line[max(0, min(at.Column-1, len(line))):])
}

// lineHints has hints on mistakes in a line. Each pattern captures two parts of the line, and the
// hint quotes them.
var lineHints = []struct {
	pattern lazy.Regexp
	hint    string
}{
	{lazy.Compile(`^ *([–—−])(\S.*)`), "start the line with a hyphen (-) and a space instead of %s: - %s"},
	{lazy.Compile(`[\s:\[{,]'([^']*\pL)'(\pL[^']*)'`), `use double quotes for values that contain an apostrophe: "%s'%s"`},
	{lazy.Compile(`^ *(?:- )?([\pL\d_.-]+): ([^\s"'\[{&*!|>#][^#]*: [^#]*)`), "quote values that contain a colon: %s: %q"},
	{lazy.Compile(`^ *(?:- )?(` + strings.Join(textKeys, "|") + `): +(\[.*\] *[^\s#].*|".*" *[^\s#"][^"]*|[*&!%@|>` +
		"`" + `].*\pL.*)$`), "quote the value: %s: %q"},
}

// maxHinted limits the lines that a hint repeats, in bytes. A shortened line would be another value.
const maxHinted = 500

// lineHint returns a hint on the dash, the quotes or the indentation of a line, or "" if there is
// none.
func (p *reader) lineHint(line int) string {
	if line > len(p.lines) {
		return ""
	}
	text := p.lines[line-1]
	for _, h := range lineHints {
		if m := h.pattern().FindStringSubmatch(text); m != nil && len(text) <= maxHinted {
			return fmt.Sprintf(h.hint, m[1], strings.TrimSpace(m[2]))
		}
	}
	indent := indentation(text)
	for i := line - 1; i > 0; i-- { // look for the nearest line above that begins with a dash
		above := p.lines[i-1]
		column := indentation(above)
		if !strings.HasPrefix(above[column:], "- ") {
			if column == 0 && above != "" && above[0] != '#' {
				break
			}
			continue
		}
		if strings.HasPrefix(text[indent:], "{") && indent <= column {
			return "missing dash: - " + clip(text[indent:])
		}
		if !strings.HasPrefix(text[indent:], "- ") {
			if column += 2; indent == 0 || indent > column {
				return ""
			}
		}
		if indent != column {
			spaces := cmp.Or(map[int]string{0: "no spaces", 1: "1 space"}[column], fmt.Sprintf("%d spaces", column))
			return fmt.Sprintf("start the line with %s to match line %d", spaces, i)
		}
		break
	}
	return ""
}

// indentation returns the number of spaces at the beginning of a line.
func indentation(line string) int { return len(line) - len(strings.TrimLeft(line, " ")) }

// This section warns of valid YAML that swallows a part of what its author wrote.

// doubt warns of a value that may be read otherwise than its author meant: see [Problem.Misread].
func (p *reader) doubt(v value, format string, args ...any) {
	p.doubtAt(v.pos, v.path, format, args...)
}

// doubtAt is like [reader.doubt], for any place. Other warnings cannot crowd these out.
func (p *reader) doubtAt(pos Position, path, format string, args ...any) {
	if len(p.warnings) < 2*maxProblems {
		w := p.newProblem(pos, path, "", fmt.Sprintf(format, args...))
		w.Misread = true
		p.warnings = append(p.warnings, w)
	}
}

var (
	cutByHash   = lazy.Compile(`^[ \t]+#[\pL\d]`)
	numberBelow = lazy.Compile(`^[ \t]*\n[ \t]+#\d`)
	keyInside   = lazy.Compile(`^[^"'|>“„«‘\n][^\n]* ([a-z_]+): `)
	windowsPath = lazy.Compile(`\b[A-Za-z]:\\[^\\]`)

	// lineOfFile matches a line that begins like a step, or has a key and a short value.
	lineOfFile = lazy.Compile(`^\s*(?:- +\{?([a-z_]+): |([a-z_]+): +(?:[\[{].*|\S+(?: \S+)?)\s*$)`)
)

// warnOfSwallowed checks the value of a key: for a # that cuts a text, for a backslash that eats a
// letter, and for a key or a line that has become a part of a text.
func (p *reader) warnOfSwallowed(key string, v *yamltree.Node) {
	if v.Plain && isTextKey(key) && cutByHash().MatchString(v.Rest) {
		at := Position{v.End.Line, v.End.Column + strings.IndexByte(v.Rest, '#')}
		p.doubtAt(at, "", "# starts a comment, so %s is read as %s; quote the value, or add a space after # if it is a comment",
			key, quote(v.Text))
	}
	if strings.HasPrefix(v.Source, `"`) && windowsPath().MatchString(v.Source) {
		p.doubtAt(Position(v.Pos), "", "a backslash in double quotes starts an escape sequence, so this is read as %s; %s",
			quote(v.Text), backslashHint)
	}
	if m := keyInside().FindStringSubmatch(v.Source); m != nil && isKey(m[1]) {
		p.doubtAt(Position(v.Pos), "", `"%s:" is read as part of the value of %s; add a comma before it, or quote the value`,
			m[1], key)
	}
	_, below, _ := strings.Cut(v.Source, "\n")
	number := v.Pos.Line
	for line := range strings.Lines(below) {
		number++
		if m := lineOfFile().FindStringSubmatch(line); m != nil && isKey(m[1]+m[2]) {
			what := "the key " + m[2]
			if m[1] != "" {
				what = "a step"
			}
			column := 1 + utf8.RuneCountInString(line) - utf8.RuneCountInString(strings.TrimLeft(line, " \t\u00a0"))
			p.doubtAt(Position{number, column}, "", "this line looks like %s, but is read as part of the value of %s, "+
				"which starts on line %d; if that is not intended, indent it less", what, key, v.Pos.Line)
			return
		}
	}
}

// warnOfUnusedAnchors checks for a text such as "&Co shoots", whose first word YAML takes for a name.
func (b *builder) warnOfUnusedAnchors() {
	used := map[*node]bool{}
	for _, a := range b.aliases {
		used[a.value] = true
	}
	for _, n := range b.namedWords {
		if !used[n] {
			b.p.doubtAt(n.pos, "", "& starts a YAML anchor, so this is read as %s; quote values that start with &", quote(n.text))
		}
	}
}

// cutOff returns a comment that may be meant as the rest of a value without quotes, or "".
func cutOff(v *yamltree.Node) string {
	comment := strings.TrimLeft(v.Rest, " \t\n")
	if !v.Plain || !strings.HasPrefix(comment, "#") || !cutByHash().MatchString(v.Rest) && !numberBelow().MatchString(v.Rest) {
		return ""
	}
	line, _, _ := strings.Cut(comment, "\n")
	return " " + strings.TrimSpace(line)
}

// warnOfHash warns of words such as Checkpoint #4, of which YAML takes the end for a comment.
func (p *reader) warnOfHash(v value) {
	if v.cut != "" && v.text != "" {
		p.doubt(v, "# starts a comment, so this is read as %s; to include the rest, quote it: %q", quote(v.text), v.text+v.cut)
	}
}

// warnOfSplitNumbers checks a list in brackets for a comma inside of a number: [1,500, 2,750].
func (p *reader) warnOfSplitNumbers(list *yamltree.Node) {
	items := list.Items
	if !list.Flow {
		return
	}
	isSpaced := false
	for i := 1; i < len(items); i++ {
		isSpaced = isSpaced || !touch(items[i-1], items[i])
	}
	for i := 1; i < len(items); i++ {
		a, b := items[i-1], items[i]
		if !haveCommaInDigits(a, b) || !isSpaced && !lookLikeOne(a.Text, b.Text) {
			continue
		}
		whole := a.Text
		for ; i < len(items) && haveCommaInDigits(items[i-1], items[i]); i++ {
			whole += "," + items[i].Text
		}
		hint := fmt.Sprintf("if it is one item, quote it: %q; otherwise add a space after each comma", whole)
		p.mislead(Position(a.Pos), "", hint, "%s,%s is split at the comma, giving a list of %d items",
			clip(a.Text), clip(b.Text), len(items))
		return
	}
}

// touch reports whether only a comma stands between two items.
func touch(a, b *yamltree.Node) bool {
	return b.Pos == yamltree.Position{Line: a.End.Line, Column: a.End.Column + 1}
}

func haveCommaInDigits(a, b *yamltree.Node) bool {
	return touch(a, b) && a.Plain && b.Plain && a.Text != "" && isDigits(a.Text[len(a.Text)-1:]) && leadingDigits(b.Text) != ""
}

// lookLikeOne tells 1,500 and "Free 100,500 men" from the items of a list without spaces, such as [100,200].
func lookLikeOne(a, b string) bool {
	digits := leadingDigits(b)
	isThousands := len(digits) == 3 && (len(a) < 3 || digits[0] == '0' || !isDigits(a))
	return isThousands || strings.Contains(a+b, " ")
}

// leadingDigits returns the digits with which a text begins.
func leadingDigits(s string) string { return s[:len(s)-len(strings.TrimLeft(s, "0123456789"))] }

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

// noSpace matches a line that begins with a key and a colon without a space after it.
var noSpace = lazy.Compile(`^[ ]*(?:- )?([\p{L}\d_.-]+):([^\s:/].*)$`)

// spaceHint returns a hint if [noSpace] matches the given line or the one above it. Comments and
// empty lines do not count. The YAML library often reports a missing space one line too late.
func (p *reader) spaceHint(line int) string {
	for i := min(line, len(p.lines)); i > 0; i-- {
		if m := noSpace().FindStringSubmatch(p.lines[i-1]); m != nil {
			return fmt.Sprintf("add a space after the colon on line %d: %s: %s", i, m[1], m[2])
		}
		if text := strings.TrimSpace(p.lines[i-1]); i < line && text != "" && text[0] != '#' {
			break
		}
	}
	return ""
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

// isDigits reports whether a text consists of digits.
func isDigits(s string) bool { return s != "" && strings.Trim(s, "0123456789") == "" }

// curly has the quotes that text editors write instead of straight ones. For YAML, they are a part
// of the word.
const curly = "“”„«»‘’‚`´"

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
