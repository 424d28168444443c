package sim_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os/exec"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
)

// listenerTalks takes the value of "lasts". Capital c is played by a program that logs its input and makes no move.
const listenerTalks = `
format: 2
start: 2025-03-01
zone: UTC+2
horizon: 20d
capitals:
  a: {}
  b: {}
  c:
    policy:
      replies_in: 1h
      program: [sh, -c, 'answer=''{"type": "hello", "protocol": 2}''; while read -r line; do printf "%%s\n" "$line" >&2; echo "$answer"; answer=''{"moves": []}''; done']
terms:
  length: {duration: [3d, 5d]}
  force: {choice: [un, nato]}
  troops: {quantity: 0..100}
  guards: {set: [a, b]}
procedure: {members: [a, b], rule: unanimous, window: 2d}
plans:
  truce: {terms: {length: 3d}, starts: 1d, rival_of: other, lasts: %s}
  other: {terms: {force: un, troops: 5, guards: [a]}}
script:
  - {at: 0h, propose: truce, by: a}
  - {at: 1d, consent: truce, by: b}
`

// heardPlan is what these tests read of a plan in a line to a program.
type heardPlan struct {
	Lasts, Agreement json.RawMessage
	RivalOf          []string `json:"rival_of"`
}

// listen plays listenerTalks, and returns the truce as the greeting and each view had it.
func listen(t *testing.T, lasts string) (r *sim.Report, heard []heardPlan) {
	t.Helper()
	if _, err := exec.LookPath("sh"); err != nil {
		t.Skip("NOT RUN: there is no sh")
	}
	r = play(t, parseText(t, fmt.Sprintf(listenerTalks, lasts)), sim.Options{On: sim.Direct, Programs: true, Patience: sim.MaxPatience})
	for line := range strings.Lines(r.Programs[0].Log) {
		var message struct{ Plans []heardPlan }
		if err := json.Unmarshal([]byte(line), &message); err != nil {
			t.Fatalf("%v: %s", err, line)
		}
		heard = append(heard, message.Plans[0])
	}
	if len(heard) < 2 {
		t.Fatalf("the program got %d lines: %s", len(heard), r.Programs[0].Fault)
	}
	return r, heard
}

func TestAProgramSeesLastsAsInAFile(t *testing.T) {
	for written, want := range map[string]string{
		"forever":                   `null`,
		"30d":                       `"30d"`,
		"6mo":                       `"6mo"`,
		"6min":                      `"6min"`,
		"length":                    `"length"`,
		"2025-03-10T12:00:00+02:00": `"2025-03-10T12:00:00+02:00"`,
		"[4d, length]":              `["4d","length"]`,

		"{plan: other, is: adopted, not: true}":      `{"is":"adopted","not":true,"plan":"other"}`,
		"{pledged: troops, total_at_least: 2.5}":     `{"pledged":"troops","total_at_least":2.5}`,
		"{any: [{term: {force: un}}, {bound: [a]}]}": `{"any":[{"term":{"force":["un"]}},{"bound":["a"]}]}`,
		"{term: {troops: '>= 5'}, in: other}":        `{"in":"other","term":{"troops":">= 5"}}`,
		"{term: {force: {set: true}}, in: other}":    `{"in":"other","term":{"force":{"set":true}}}`,
		"{term: {guards: [a, b]}, in: other}":        `{"in":"other","term":{"guards":[["a","b"]]}}`,
	} {
		t.Run(written, func(t *testing.T) {
			r, heard := listen(t, written)
			var wanted any
			if err := json.Unmarshal([]byte(want), &wanted); err != nil {
				t.Fatal(err)
			}
			for i, plan := range heard {
				var got any
				if err := json.Unmarshal(plan.Lasts, &got); err != nil || !reflect.DeepEqual(got, wanted) {
					t.Fatalf("line %d has %s, want %s", i+1, plan.Lasts, want)
				}
			}
			if wanted == nil {
				return
			}
			again := parseText(t, fmt.Sprintf(listenerTalks, want)).Plans[0].Draft.Lifetimes()
			if first := r.Scenario.Plans[0].Draft.Lifetimes(); !reflect.DeepEqual(again, first) {
				t.Errorf("in a file, %s means %+v, want %+v", want, again, first)
			}
		})
	}
}

func TestAProgramSeesRivals(t *testing.T) {
	_, heard := listen(t, "length")
	for i, plan := range heard {
		if !slices.Equal(plan.RivalOf, []string{"other"}) {
			t.Errorf("line %d has the rivals %q, want other", i+1, plan.RivalOf)
		}
	}
}

func TestAProgramSeesWhetherAnAgreementIsInForce(t *testing.T) {
	_, heard := listen(t, "length")
	var got []string
	for _, plan := range heard[1:] {
		got = append(got, string(plan.Agreement))
	}
	want := []string{ // one view for each of the two moves and the two deadlines, and no more
		`null`,
		`{"status":"awaiting","since":null,"until":null}`,
		`{"status":"in-force","since":"2025-03-02T22:00:00Z","until":"2025-03-05T22:00:00Z"}`,
		`{"status":"expired","since":"2025-03-02T22:00:00Z","until":"2025-03-05T22:00:00Z"}`,
	}
	if !slices.Equal(got, want) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

func TestAnAmbiguousLineIsRefused(t *testing.T) {
	if _, err := exec.LookPath("sh"); err != nil {
		t.Skip("NOT RUN: there is no sh")
	}
	const hello, silence = `{"type": "hello", "protocol": 2}`, `{"moves": []}`
	for _, c := range []struct{ usual, instead, want string }{
		{silence, `{"MOVES": [], "note": 1}`, ""},
		{silence, `{"moves": [{"veto": "truce"}], "Moves": []}`, `"Moves" is given twice`},
		{silence, `{"moves": [{"consent": "truce", "consent": "other"}]}`, `"moves.0.consent" is given twice`},
		{silence, `{"moves": [{"say": "cut \ud83d"}]}`, `in "moves.0.say"`},
		{hello, `{"type": "hello", "protocol": 1, "Protocol": 2}`, `"Protocol" is given twice`},
	} {
		file := strings.NewReplacer(c.usual, c.instead, `echo "$answer"`, `printf "%s\n" "$answer"`).Replace(fmt.Sprintf(listenerTalks, "length"))
		r := play(t, parseText(t, file), sim.Options{On: sim.Direct, Programs: true, Patience: sim.MaxPatience})
		if got := r.Programs[0].Fault; !strings.Contains(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%s: got the fault %q, want %q", c.instead, got, c.want)
		}
	}
}

// A consent is dropped exactly if an amendment of its plan was refused before it in the same answer, also after waiting for a quorum.
func TestAProgramNeverConsentsInPlaceOfItsAmendment(t *testing.T) {
	if _, err := exec.LookPath("sh"); err != nil {
		t.Skip("NOT RUN: there is no sh")
	}
	const file = `format: 2
capitals:
  a: {}
  b: {}
  c: {policy: {replies_in: 6h, program: [sh, -c, 'read -r x; echo "$0"; read -r x; echo "$1"; while read -r x; do echo "$x" >&2; echo "$2"; done',
    '{"type": "hello", "protocol": 2}', '{"moves": [%s]}', '{"moves": []}']}}
terms: {fare: {choice: [low, high]}}
procedure: {rule: unanimous, window: 10d, decides: at-close}
plans: {treaty: {terms: {fare: low}}, aid: {terms: {fare: low}}}
script: [{at: 0s, propose: treaty, by: a}, {at: 0s, propose: aid, by: a}, {at: 3d, say: hello, by: b}%s]
`
	moves := []string{`{"amend": "treaty", "set": {"fare": "higher"}}`, `{"amend": "treaty", "set": {"fare": "high"}, "version": 7}`,
		`{"consent": "treaty"}`, `{"consent": "aid"}`, `{"object": "treaty"}`}
	for seed := range uint64(12) {
		var answer []string
		isRefused, isDropped := false, false
		for _, i := range rand.New(rand.NewPCG(seed, 0)).Perm(len(moves)) {
			if i != int(seed%2) { // one kind of refusal at a time
				answer, isDropped, isRefused = append(answer, moves[i]), isDropped || i == 2 && isRefused, isRefused || i < 2
			}
		}
		fault := []string{"", ", {at: 1h, isolate: c, for: 1d}"}[seed/2%2]
		r := play(t, parseText(t, fmt.Sprintf(file, strings.Join(answer, ", "), fault)), sim.Options{Programs: true, Patience: sim.MaxPatience})
		isRecorded := func(verb terms.Verb, plan string) bool {
			return slices.ContainsFunc(r.Record, func(e terms.Entry) bool { return e.Move.Capital == "c" && e.Move.Verb == verb && e.Move.Plan == plan })
		}
		isTold := strings.Contains(r.Programs[0].Log, "in the same answer")
		if isRecorded(terms.VerbConsent, "treaty") == isDropped || isTold != isDropped || r.Moves.Unknown > 0 {
			t.Errorf("seed %d: %v: want dropped = %t, but the program heard %s", seed, answer, isDropped, r.Programs[0].Log)
		}
		if !isRecorded(terms.VerbConsent, "aid") || !isRecorded(terms.VerbObject, "treaty") {
			t.Errorf("seed %d: %v: another move was lost", seed, answer)
		}
	}
}
