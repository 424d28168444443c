package parser_test

import (
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
	"github.com/parley-sim/parley/scenarios/model"
)

func problemsOf(text string) []model.Problem {
	_, err := parser.Parse("-", []byte(text))
	if wrong, ok := errors.AsType[*model.Errors](err); ok {
		return wrong.Problems
	}
	return nil
}

// braces matches a mapping with up to three levels.
const braces = `\{(?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*\}`

var (
	offeredRule = regexp.MustCompile(`use (?:rule: |a rule such as )?(` + braces + `)`)
	offeredLine = regexp.MustCompile(`(?:use|or) (?:"([a-z_]+): ([^"]+)"|([a-z_]+): (` + braces + `|\[[^][]*\]|[^\s,;]+$))`)
	placeholder = regexp.MustCompile(`\.\.\.|[A-Z]{4}`)
	pathPart    = regexp.MustCompile(`[^.\[\]]+`)
)

// mistaken returns the files of testdata with mistakes, and a short file with each wrong value in each of some places.
func mistaken(t *testing.T) (all []string) {
	names, _ := filepath.Glob("testdata/errors/*.yaml")
	for _, name := range names {
		all = append(all, readCases(t, name)...)
	}
	values := []string{"65%", "0", "3", "150%", "2/3 majority", "150% majority", "true", "soon", "[a b]", "[x: 1]", "{weight: 65%}", "{yes: 65%}"}
	for _, value := range values {
		for _, place := range []string{"majority", "5d", "{rule: majority, window: 5d}", "{buffer: 20 km, monitors: UN}", "{buffer: 10 km}", "9d"} {
			all = append(all, strings.Replace(testutil.ShortFile, place, value, 1)+testutil.Format2)
		}
	}
	return all
}

// followed returns a file with a key that the hint of a problem offers. That key replaces the one of the problem,
// or one that contains it. The path is "" if the hint is about another place.
func followed(text string, p model.Problem, key, value string) (edited, path string) {
	parts := pathPart.FindAllString(p.Path, -1)
	var edits []edit.Edit
	if i := slices.Index(parts, key); i >= 0 {
		parts = parts[:i+1]
	} else if len(parts) > 0 && strings.Count(p.Hint, ": ") == strings.Count(value, ": ")+1 {
		edits = []edit.Edit{{Path: slices.Clone(parts)}}
		parts[len(parts)-1] = key
	} else if parts = []string{key}; p.Path != "" || !strings.HasPrefix(p.Line, key+":") {
		return "", ""
	}
	for _, e := range append(edits, edit.Edit{Path: parts, Values: []string{value}}) {
		var err error
		if text, err = edit.Locate("", []byte(text)).Edited(e); err != nil {
			return "", ""
		}
	}
	return text, strings.Join(parts, ".") + "."
}

func TestEveryLineThatAHintOffersIsAccepted(t *testing.T) {
	tried := 0
	for _, text := range mistaken(t) {
		for _, p := range problemsOf(text) {
			if p.Corrected != "" {
				tried++
				left := problemsOf(strings.Replace(text, strings.TrimSpace(p.Line), p.Corrected, 1))
				if slices.ContainsFunc(left, func(x model.Problem) bool { return x.Pos.Line == p.Pos.Line }) {
					t.Errorf("%v\nleads to %v", p, left)
				}
			}
			for _, offer := range offeredLine.FindAllStringSubmatch(p.Hint, -1) {
				value := offer[2] + offer[4]
				edited, path := followed(text, p, offer[1]+offer[3], value)
				if path == "" || placeholder.MatchString(value) {
					continue
				}
				tried++
				for _, left := range problemsOf(edited) {
					if strings.HasPrefix(strings.Join(pathPart.FindAllString(left.Path, -1), ".")+".", path) {
						t.Errorf("%v\nleads to %v", p, left)
					}
				}
			}
		}
	}
	if tried < 50 {
		t.Errorf("only %d lines were tried", tried)
	}
}

func TestAShareInPlaceOfANumberLeadsToAShare(t *testing.T) {
	const named = "{a: {weights: {votes: 83}}, b: {weights: {votes: 68}}, c: {weights: {votes: 6}}}"
	const file = "format: 2\ncapitals: %s\nprocedure: {rule: %s, window: 5d}\nscript: [{propose: p, by: a}]\n"
	for rule, want := range map[string]string{
		"{weight: 65%, of: votes}":             "{share: 65%, of: votes}",
		"{yes: 65%}":                           "{share: 65%}",
		"{yes: 65%, of: votes}":                "{share: 65%, of: votes}",
		"{yes: 65%, among: [a, b]}":            "{share: 65%, among: [a, b]}",
		"{weight: 65%}":                        "{share: 65%, of: votes}",
		"{weight: 65 percent, of: votes}":      "{share: 65 percent, of: votes}",
		"{weight: 2/3, of: votes}":             "{share: 2/3, of: votes}",
		`{weight: "> 50%", of: votes}`:         `{share: "> 50%", of: votes}`,
		"{yes: 2, weight: 65%, of: votes}":     `{"yes": 2, share: 65%, of: votes}`,
		"{yes: 55%, weight: 65%, of: votes}":   "{all: [{share: 55%}, {share: 65%, of: votes}]}",
		"{share: 55%, weight: 65%, of: votes}": "{all: [{share: 55%}, {share: 65%, of: votes}]}",
	} {
		for _, capitals := range []string{named, "{a: {weight: 83}, b: {weight: 68}, c: {weight: 6}}", "{a: 83, b: 68, c: 6}"} {
			problems := problemsOf(fmt.Sprintf(file, capitals, rule))
			offers := offeredRule.FindAllStringSubmatch(fmt.Sprint(problems), -1)
			if len(offers) == 0 || strings.Contains(fmt.Sprint(problems), "digits only") {
				t.Errorf("%s with %s: %v", rule, capitals, problems)
			}
			for _, offer := range offers {
				if offer[1] != want {
					t.Errorf("%s with %s: the hint offers %s, want %s", rule, capitals, offer[1], want)
				}
			}
		}
		if problems := problemsOf(fmt.Sprintf(file, named, want)); problems != nil {
			t.Errorf("%s is refused: %v", want, problems)
		}
	}
}
