package child

import (
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"unicode"
)

// Quote writes a path or another argument as it must stand in a command that a user pastes into a
// shell: sh, or on Windows cmd and PowerShell. A plain argument stays as it is.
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
	}
	switch {
	case argument != "" && !strings.ContainsFunc(argument, func(r rune) bool {
		return !unicode.In(r, unicode.L, unicode.M, unicode.Nd) && !strings.ContainsRune(plain, r)
	}):
		return argument
	case system != "windows":
		return "'" + strings.ReplaceAll(argument, "'", `'\''`) + "'"
	case strings.ContainsAny(argument, "$`“”„"): // PowerShell reads these also in double quotes
		return "'" + strings.NewReplacer("'", "''", "’", "’’", "‘", "‘‘").Replace(argument) + "'"
	case strings.HasSuffix(argument, `\`): // a backslash would cancel the closing quote
		argument = filepath.Clean(argument)
	}
	// Doubled, a quote ends the string in neither shell; after \", both would run the rest. But only PowerShell 7
	// then passes the argument on whole.
	return `"` + strings.ReplaceAll(argument, `"`, `""`) + `"`
}
