package positions

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/sim/mediation/grid"
)

// Question asks whether something new in a sheet is something of the scenario under another name.
type Question struct {
	Old  string `json:"old"`
	New  string `json:"new"`
	Text string `json:"text"`
	// Others are the other missing names that it could have had.
	Others []string `json:"others,omitempty"`
}

// likeness says whether two things with different names are one.
type likeness int

const (
	unlike likeness = iota
	perhaps
	likely
	same
)

// pairer finds what a sheet has renamed.
type pairer struct {
	answers   []string // "OLD=NEW" for what is the same, and "=NEW" for what is new
	used      map[string]bool
	questions []Question
}

// pair returns for each new name the index of its old one, or -1. what is "article", "party" and so on.
func (p *pairer) pair(what string, now, old []string, compare func(i, j int) likeness) []int {
	was, free, index := make([]int, len(now)), make([]bool, len(old)), map[string]int{}
	for j, name := range slices.Backward(old) {
		free[j], index[key(name)] = true, j
	}
	var open []int
	for i, name := range now {
		j, isOld := index[key(name)]
		answered := false
		for _, answer := range p.answers {
			if before, is := strings.CutSuffix(strings.ReplaceAll(key(answer), " = ", "="), "="+key(name)); is {
				if k, found := index[before]; found || before == "" && !isOld {
					j, isOld, answered, p.used[answer] = k, found, true, true
				}
			}
		}
		if was[i] = -1; isOld && free[j] {
			was[i], free[j] = j, false
		} else if !answered {
			open = append(open, i)
		}
	}
	like, claims := map[int][]int{}, make([]int, len(old)) // for each open name, the old ones that are most like it
	levels := map[int]likeness{}
	for _, i := range open {
		for j := range old {
			if !free[j] {
				continue
			}
			if l := compare(i, j); l > levels[i] {
				levels[i], like[i] = l, []int{j}
			} else if l == levels[i] && l != unlike {
				like[i] = append(like[i], j)
			}
		}
		for _, j := range like[i] {
			if levels[i] == same {
				claims[j]++
			}
		}
	}
	for _, i := range open {
		if levels[i] == same && len(like[i]) == 1 && claims[like[i][0]] == 1 {
			was[i], free[like[i][0]] = like[i][0], false
		}
	}
	offered := make([]int, len(old)) // so that the answers to several questions fit together
	for _, i := range open {
		if missing := terse.Filter(like[i], func(j int) bool { return free[j] }); len(missing) > 0 && was[i] < 0 {
			j := slices.MinFunc(missing, func(a, b int) int { return offered[a] - offered[b] })
			offered[j]++
			text := fmt.Sprintf("The sheet has a new %s, %s, but is missing %s. Are they the same?", what, grid.Quoted(now[i]), grid.Quoted(old[j]))
			others := terse.Each(slices.DeleteFunc(missing, func(k int) bool { return k == j }), func(k int) string { return old[k] })
			p.questions = append(p.questions, Question{old[j], now[i], text, others})
		}
	}
	return was
}

// wordsOf returns the words of a name, without accents, signs and "the".
func wordsOf(name string) []string {
	plain := strings.Map(func(r rune) rune {
		if r >= 0x300 && r <= 0x36f || r == '.' {
			return -1
		}
		return r
	}, norm.NFD.String(key(name)))
	words := strings.FieldsFunc(plain, func(r rune) bool { return !unicode.In(r, unicode.L, unicode.M, unicode.N) })
	return slices.DeleteFunc(words, func(word string) bool { return word == "the" })
}

// compareWords compares two names. They are perhaps one if each word of the shorter begins like one of the
// other, as in "Territory" and "Territorial questions".
func compareWords(a, b []string) likeness {
	if len(a) > len(b) {
		a, b = b, a
	}
	lacks := func(word string) bool {
		return !slices.ContainsFunc(b, func(other string) bool {
			return other == word || min(len(word), len(other)) >= 5 && word[:5] == other[:5]
		})
	}
	switch {
	case len(a) == 0 || slices.ContainsFunc(a, lacks):
		return unlike
	case slices.Equal(a, b):
		return same
	}
	return perhaps
}
