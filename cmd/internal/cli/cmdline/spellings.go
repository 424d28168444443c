package cmdline

import (
	"flag"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

// respelled returns arguments in which each number and each length of a flag is written as package
// flag needs it. So flags take the spellings of a file, and 010 is ten, not eight.
func respelled(set *flag.FlagSet, args []string) ([]string, error) {
	args = slices.Clone(args)
	for i := 0; i < len(args); i++ {
		written, value, joined := strings.Cut(args[i], "=")
		name := strings.TrimLeft(written, "-–—") // word processors turn -- into a long dash
		f := set.Lookup(name)
		if f == nil || name == written {
			continue
		}
		if strings.Trim(written, "-") != name {
			written = "--" + name
		}
		var err error
		switch b, ok := f.Value.(interface{ IsBoolFlag() bool }); {
		case joined:
			value, err = respelledValue(f, value)
			args[i] = written + "=" + value
		case ok && b.IsBoolFlag(), i+1 == len(args): // package flag says if a value is missing
			args[i] = written
		default:
			args[i], i = written, i+1
			args[i], err = respelledValue(f, args[i])
		}
		if err != nil {
			return nil, console.Usagef("--%s: %v", name, err)
		}
	}
	return args, nil
}

// respelledValue returns the value of a flag in the spelling of package flag.
func respelledValue(f *flag.Flag, value string) (string, error) {
	getter, ok := f.Value.(flag.Getter)
	if !ok {
		return value, nil
	}
	switch getter.Get().(type) {
	case int, int64, uint, uint64:
		n, err := scenarios.ReadWholeNumber(value)
		if _, notGo := strconv.ParseUint(strings.TrimPrefix(value, "-"), 0, 64); err != nil && notGo == nil { // such as 0xff
			return value, nil
		}
		return strconv.FormatInt(n, 10), err
	case time.Duration:
		if _, err := time.ParseDuration(value); err == nil {
			return value, nil
		}
		d, err := scenarios.ReadDuration(value)
		return strconv.FormatInt(int64(min(d, 100*365*terms.Day)), 10) + "s", err
	case bool:
		if yes, err := scenarios.ReadFlag(value); err == nil {
			return strconv.FormatBool(yes), nil
		}
	}
	return value, nil
}
