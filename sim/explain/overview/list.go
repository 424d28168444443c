package overview

import (
	"fmt"
	"regexp"
	"strconv"

	"github.com/parley-sim/parley/sim/text"
)

// shortestRange is the least number of names that a range replaces.
const shortestRange = 3

// List names all the given plans in a sentence: "truce, aid-3 and aid-17 to aid-100". See [Ranges].
func List(names []string) string { return text.Join(Ranges(names), "and") }

// Ranges replaces consecutively numbered names with a range, such as "aid-17 to aid-100", in the place of the first
// of those names. Other names may stand between them. A list of at most [MostNamed] names stays as it is.
func Ranges(names []string) (items []string) {
	if len(names) <= MostNamed {
		return names
	}
	left := map[string]int{}
	for _, name := range names {
		left[name]++
	}
	for _, name := range names {
		if left[name] == 0 {
			continue
		}
		run := []string{name}
		for next := successor(name); next != "" && left[next] > 0; next = successor(next) {
			run = append(run, next)
		}
		if len(run) < shortestRange {
			run = run[:1]
		} else {
			name += " to " + run[len(run)-1]
		}
		for _, listed := range run {
			left[listed]--
		}
		items = append(items, name)
	}
	return items
}

// numbered splits a name at its last number.
var numbered = regexp.MustCompile(`^(.*?)(\d{1,9})(\D*)$`)

// successor returns the name whose last number is greater by one, or "" if the name has no number.
func successor(name string) string {
	parts := numbered.FindStringSubmatch(name)
	if parts == nil {
		return ""
	}
	n, _ := strconv.Atoi(parts[2]) // nine digits always fit
	return fmt.Sprintf("%s%0*d%s", parts[1], len(parts[2]), n+1, parts[3])
}
