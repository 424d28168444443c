package keep

import (
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

// The functions of this file write YAML on one line. For a value that a file can leave out, they return "".

// mapping has keys with their values, in order.
type mapping []string

func (m *mapping) add(key, value string) {
	if value != "" {
		*m = append(*m, key+": "+value)
	}
}

func (m mapping) String() string {
	if len(m) == 0 {
		return ""
	}
	return "{" + strings.Join(m, ", ") + "}"
}

// addBlock adds a key with some lines below it.
func (m *mapping) addBlock(key string, lines []string) {
	if len(lines) > 0 {
		*m = append(*m, key+":")
	}
	for _, line := range lines {
		*m = append(*m, "  "+line)
	}
}

func listOf[T any](items []T, write func(T) string) string {
	if len(items) == 0 {
		return ""
	}
	written := make([]string, len(items))
	for i, x := range items {
		written[i] = write(x)
	}
	return "[" + strings.Join(written, ", ") + "]"
}

func word[T ~string](s T) string     { return terse.Only(s != "", scenarios.WriteText(string(s))) }
func words(all []string) string      { return listOf(all, scenarios.WriteText) }
func count(n int) string             { return terse.Only(n != 0, strconv.Itoa(n)) }
func number(n terms.Number) string   { return terse.Only(n != 0, scenarios.WriteNumber(n)) }
func length(d terms.Duration) string { return terse.Only(d != 0, span(d)) }

// span is like length, but also writes 0.
func span(d terms.Duration) string { return scenarios.WriteValue(terms.Span(d)) }

func moment(m terms.Moment, zone terms.Zone) string {
	if m.At != 0 {
		return word(zone.Format(m.At))
	}
	return length(m.After)
}

func settings(text []terms.Setting) string {
	var m mapping
	for _, s := range text {
		m.add(word(s.Term), scenarios.WriteValue(s.Value))
	}
	return m.String()
}
