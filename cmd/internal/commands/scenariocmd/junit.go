package scenariocmd

import (
	"strings"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
)

// ReplaceOldJUnit writes why a command line was refused over the JUnit report that it names, so that
// a build server does not show an earlier run as this one. It changes no other kind of file, since the
// name may be part of the mistake.
func ReplaceOldJUnit(e *console.Env, args []string, why error) error {
	name := junitIn(args)
	if !console.IsEarlierOutput(name, console.JUnit) {
		return nil
	}
	if err := e.Reserve(name, console.JUnit); err != nil {
		return err
	}
	return junitOfError(e, name, why)
}

// junitIn returns the value of --junit in a command line that package flag cannot read, or "".
func junitIn(args []string) (name string) {
	for i, arg := range args {
		written, value, joined := strings.Cut(arg, "=")
		switch {
		case written == "junit" || strings.TrimLeft(written, "-–—") != "junit":
		case joined:
			name = value
		case i+1 < len(args):
			name = args[i+1]
		}
	}
	return name
}
