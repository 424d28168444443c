package parser_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/model"
)

var storedOrigins = []model.Origin{model.Stored, model.StoredBy21, model.StoredUpTo20, model.StoredUpTo9}

// refusalOf returns the only problem of a file that every stored origin must accept.
func refusalOf(t *testing.T, file string) model.Problem {
	t.Helper()
	for _, origin := range storedOrigins {
		if _, err := parser.ParseFrom(origin, "-", []byte(file)); err != nil {
			t.Errorf("stored text is refused: %v", err)
		}
	}
	_, err := parser.Parse("-", []byte(file))
	wrong, ok := errors.AsType[*model.Errors](err)
	if !ok || len(wrong.Problems) != 1 {
		t.Fatalf("got %v, want one problem in\n%s", err, file)
	}
	return wrong.Problems[0]
}

func TestABareMIsNoLengthOfAnAgreement(t *testing.T) {
	const head = "format: 2\ncapitals: [a, b]\n"
	const lasting = "terms: {length: {duration: any}}\nplans: {truce: {terms: {length: 9d}, lasts: length}}\n"
	places := []string{
		"script: [{propose: truce, by: a, lasts: X}]",
		"plans: {truce: {lasts: [X, 2025-06-01]}}",
		"terms: {length: {duration: any}}\nplans: {truce: {terms: {length: X}, lasts: length}}",
		"terms: {length: {duration: [9d, X]}}\nplans: {truce: {terms: {length: 9d}, lasts: length}}",
		lasting + "script: [{propose: truce, by: a}, {amend: truce, set: {length: X}, by: b}]",
		lasting + "script: [{propose: truce, by: everyone}, {extend: truce, for: X, by: b}]",
	}
	known, _ := parser.Parse("-", []byte(head+lasting))
	words := scenarios.NewWords(&known.Charter, known.Plans)
	for seed := range uint64(24) {
		n := 1 + rand.New(rand.NewPCG(seed, 0)).IntN(300)
		with := func(text, unit string) string { return strings.Replace(text, "X", fmt.Sprint(n, unit), 1) }
		file := head + places[int(seed)%len(places)]
		_, moved := words.Move("", "a", with("{amend: truce, set: {length: X}}", "m"))
		for _, said := range []string{refusalOf(t, with(file, "m")).Text, fmt.Sprint(moved, ""), fmt.Sprint(words.Lasts("", with("X", "m"), &terms.Draft{}))} {
			if !strings.Contains(said, with("X", "min")) || !strings.Contains(said, with("X", "mo")) {
				t.Errorf("seed %d: %q does not offer both units", seed, said)
			}
		}
		printed := scenarios.WriteValue(terms.Span(terms.Duration(n) * terms.Minute))
		for _, text := range []string{with(file, "min"), with(file, "mo"), strings.Replace(file, "X", printed, 1),
			with(head+"script: [{at: X, propose: truce, by: a}]", "m"), with(head+"terms: {pause: {duration: [X, 9d]}}", "m")} {
			if _, err := parser.Parse("-", []byte(text)); err != nil {
				t.Errorf("seed %d: %v", seed, err)
			}
		}
	}
	s, _ := parser.ParseFrom(model.Stored, "-", []byte(head+"plans: {truce: {lasts: 6m}}"))
	if got := s.Plans[0].Draft.Lasts; got != 6*terms.Minute {
		t.Errorf("a stored 6m is %s", got)
	}
}

func TestNotWithSeveralCapitalsShowsBothMeanings(t *testing.T) {
	meanings := regexp.MustCompile(`^for "none of them", use (.*); for "not all of them", use (.*)$`)
	for place, claims := range map[string][]string{
		"expect: [X]": {"{recorded: veto, by: WHO, not: true, at: 2d}", "{violated: aid, by: WHO, not: yes}", "{consented: WHO, to: aid, not: true}",
			"{plan: aid, blocked_by: WHO, not: true}", "{recorded: veto, by: WHO, node: isle, not: true}", "{pledged: {line: {by: WHO}}, not: true}"},
		"expect: [{any: [X, {aid: adopted}]}]": {"{refused: veto, by: WHO, not: true}"},
		"{when: X, crash: un}":                 {"{recorded: consent, by: WHO, within: 3d, not: true}"},
		"more: {requires: X}":                  {"{bound: WHO, to: aid, not: true}"},
	} {
		for _, claim := range claims {
			file := func(claim string) string { return formFile(strings.Replace(place, "X", claim, 1)) }
			valid := []string{strings.Replace(claim, "WHO", "[north]", 1)}
			for _, who := range []string{"[north, south]", "everyone"} {
				hint := refusalOf(t, file(strings.Replace(claim, "WHO", who, 1))).Hint
				both := meanings.FindStringSubmatch(hint)
				if both == nil {
					t.Fatalf("%s: got the hint %q", claim, hint)
				}
				valid = append(valid, both[1:]...)
			}
			for _, x := range valid {
				if _, err := parser.Parse("-", []byte(file(x))); err != nil {
					t.Errorf("%s: %v", x, err)
				}
			}
		}
	}
}

func TestANearMissOfAPlanKeyIsNoTerm(t *testing.T) {
	for key, meant := range map[string]string{"verifiers": "verified_by", "verifier": "verified_by", "verification": "verified_by",
		"verify": "verified_by", "extenders": "extended_by", "start_date": "starts", "lasting": "lasts",
		"notice_period": "notice", "collapse": "collapses_after", "buffer": "", "termination": "", "exclusion_zone": ""} {
		for _, plan := range []string{"plans: {truce: {terms: {line: river}, X: un}}", "plans: {truce: {X: un}}"} {
			_, err := parser.Parse("-", []byte("format: 2\ncapitals: [a, b, un]\n"+strings.Replace(plan, "X", key, 1)))
			wrong, ok := errors.AsType[*model.Errors](err)
			if !ok {
				t.Fatalf("%s is accepted in %s", key, plan)
			}
			hint := wrong.Problems[0].Hint
			if strings.Contains(hint, "use terms:") != (meant == "") || !strings.Contains(hint, meant) {
				t.Errorf("%s in %s: got the hint %q", key, plan, hint)
			}
		}
	}
}
