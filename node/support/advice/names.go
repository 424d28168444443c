package advice

import (
	"slices"
	"strings"
)

// CommandOn is like [Command], for a command about one name, such as a plan: see [Arguments].
func CommandOn(verb, name string, flags ...string) string {
	return Command(Arguments(verb, name, flags...)...)
}

// LineOn is like [Line], for a command about one name: see [Arguments].
func LineOn(verb, name string, flags ...string) string {
	return Line(Arguments(verb, name, flags...)...)
}

// Arguments orders the parts of a command so that the name cannot be taken for a flag. An empty name is left out.
func Arguments(verb, name string, flags ...string) []string {
	switch {
	case name == "":
		return slices.Concat([]string{verb}, flags)
	case looksLikeFlag(name):
		return slices.Concat([]string{verb}, flags, []string{"--", name})
	}
	return slices.Concat([]string{verb, name}, flags)
}

// Flag returns the arguments for a flag, so that its value cannot be taken for another flag.
func Flag(name, value string) []string {
	if looksLikeFlag(value) {
		return []string{"--" + name + "=" + value}
	}
	return []string{"--" + name, value}
}

// looksLikeFlag also counts long dashes, because the command line accepts them in place of "--".
func looksLikeFlag(text string) bool { return strings.IndexAny(text, "-–—") == 0 }
