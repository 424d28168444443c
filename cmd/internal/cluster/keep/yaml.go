package keep

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// plain matches the words that YAML reads as they are, except those in [special].
var plain = regexp.MustCompile(`^([a-z]|[0-9]+[a-z])[a-z0-9_-]*$`)

var special = []string{"true", "false", "null", "yes", "no", "on", "off", "y", "n"}

// flow writes a decoded JSON value as YAML on one line.
func flow(v any) string {
	switch v := v.(type) {
	case nil:
		return "null"
	case string:
		if plain.MatchString(v) && !slices.Contains(special, v) {
			return v
		}
		return strconv.Quote(v) // YAML has all of Go's escapes for valid UTF-8
	case []any:
		items := make([]string, len(v))
		for i := range v {
			items[i] = flow(v[i])
		}
		return "[" + strings.Join(items, ", ") + "]"
	case map[string]any:
		return "{" + strings.Join(pairs(v), ", ") + "}"
	}
	return fmt.Sprint(v)
}

// pairs writes the keys of a mapping with their values, sorted.
func pairs(m map[string]any) (all []string) {
	for _, key := range slices.Sorted(maps.Keys(m)) {
		all = append(all, flow(key)+": "+flow(m[key]))
	}
	return all
}
