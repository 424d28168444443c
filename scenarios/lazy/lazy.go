// Package lazy compiles a regular expression when it is first used. Compiling all of them at the
// start would slow down every command, also those that read no scenario.
// This package serves the parley command. To read a scenario, use [github.com/parley-sim/parley/scenarios].
package lazy

import (
	"regexp"
	"sync"
)

// Regexp returns a compiled expression. It is safe for concurrent use.
type Regexp func() *regexp.Regexp

// Compile is like [regexp.MustCompile], but an invalid expression panics only at its first use.
func Compile(expression string) Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(expression) })
}
