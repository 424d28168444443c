package child

import (
	"fmt"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"unicode"
)

// Quote writes a path or another argument as it must stand in a command that a user pastes into a
// shell: sh, or on Windows cmd and PowerShell. A plain argument stays as it is. The result is always one line.
func Quote(argument string) string { return quoteFor(runtime.GOOS, argument) }

// ShellLine returns the parley command with these arguments, as a user can paste it into a shell.
// A list of plain words, such as north,south, gets no quotes.
func ShellLine(arguments ...string) string {
	needsQuotes := func(word string) bool { return Quote(word) != word }
	line := "parley"
	for _, argument := range arguments {
		if slices.ContainsFunc(strings.Split(argument, ","), needsQuotes) {
			argument = Quote(argument)
		}
		line += " " + argument
	}
	return line
}

func quoteFor(system, argument string) string {
	plain := "._/-:+"
	if system == "windows" {
		plain += `\~`
		argument = strings.Map(visible, argument) // its two shells have no escape in common
	}
	switch {
	case argument != "" && !strings.ContainsFunc(argument, func(r rune) bool {
		return isUnprintable(r) || !unicode.In(r, unicode.L, unicode.M, unicode.Nd) && !strings.ContainsRune(plain, r)
	}):
		return argument
	case system != "windows" && strings.ContainsFunc(argument, isUnprintable):
		return printed(argument)
	case system != "windows": // two spaces are kept apart, because a sentence may be folded
		quoted := "'" + strings.ReplaceAll(argument, "'", `'\''`) + "'"
		return strings.ReplaceAll(strings.ReplaceAll(quoted, "  ", " '' "), "  ", " '' ")
	case strings.ContainsAny(argument, "$`“”„"): // PowerShell reads these also in double quotes
		return "'" + strings.NewReplacer("'", "''", "’", "’’", "‘", "‘‘").Replace(argument) + "'"
	case strings.HasSuffix(argument, `\`): // a backslash would cancel the closing quote
		argument = filepath.Clean(argument)
	}
	// Doubled, a quote ends the string in neither shell; after \", both would run the rest. But only PowerShell 7
	// then passes the argument on whole.
	return `"` + strings.ReplaceAll(argument, `"`, `""`) + `"`
}

// isUnprintable reports whether a character would be removed or replaced on its way to a terminal.
func isUnprintable(r rune) bool {
	const blanksAndInvalid = "\u2800\u3164\uffa0\ufffd\ufffe\uffff"
	return r != ' ' && unicode.In(r, unicode.Cc, unicode.White_Space, unicode.Bidi_Control) || strings.ContainsRune(blanksAndInvalid, r)
}

func visible(r rune) rune {
	if isUnprintable(r) {
		return '?'
	}
	return r
}

// printed returns a word of sh that has printf write the argument.
func printed(argument string) string {
	// The shell drops the line breaks at the end of printf's output. The third character of IFS is a line break.
	body := strings.TrimRight(argument, "\n")
	breaks := strings.Repeat("${IFS#??}", len(argument)-len(body))
	var format strings.Builder
	for _, b := range []byte(body) {
		if b <= unicode.MaxASCII && (unicode.In(rune(b), unicode.L, unicode.Nd) || b == '.' || b == '/') {
			format.WriteByte(b)
		} else {
			fmt.Fprintf(&format, `\%03o`, b)
		}
	}
	return `"$(printf '` + format.String() + `')` + breaks + `"`
}
