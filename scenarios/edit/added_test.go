package edit_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/model"
)

const beforeScript = `scenario: talks
capitals: [isle, north, south]
procedures: {talks: {stages: [{members: [north, south], rule: unanimous, window: 3d}]}}
plans: {truce: {title: Truce}}
`

const blockScript = `script:
  - {at: 0h, propose: truce, by: isle} # first
  - at: 1d
    consent: truce
    by: north
expect:
  - {plan: truce, outcome: lapsed}
`

func textsOf(s *model.Scenario) (all []string) {
	for _, step := range s.Script {
		all = append(all, step.Text)
	}
	return all
}

func TestAddedStepsComeLastButAFaultHitsTheMovesOfItsTime(t *testing.T) {
	const flowScript = "script: [{at: 0h, propose: truce, by: isle}, {at: 1d, consent: truce, by: north}]\n"
	steps := []string{"at: 1d, consent: truce, by: south", "- {at: 1d, crash: north} # why not", "{at: 1d, restart: north}", "{at: 0h, isolate: isle}"}
	want := []string{"at 0h: isolate isle", "at 0h: propose truce by isle", "at 1d: crash north", "at 1d: consent truce by north",
		"at 1d: consent truce by south", "at 1d: restart north"}
	for _, script := range []string{blockScript, flowScript, strings.ReplaceAll(blockScript, "\n", "\r\n")} {
		s, text, err := edit.ParseWith("talks.yaml", []byte(beforeScript+script), "--with", steps...)
		if err != nil {
			t.Fatal(err)
		}
		if !slices.Equal(textsOf(s), want) || len(s.Expect) > 0 {
			t.Errorf("steps %q and %d expectations in\n%s", textsOf(s), len(s.Expect), text)
		}
		for i, index := range []int{4, 2, 5, 0} {
			if s.Added[i].Index != index {
				t.Errorf("%+v: want the index %d", s.Added[i], index)
			}
		}
		own, _ := parser.Parse("talks.yaml", []byte(beforeScript+script))
		if got := s.LineInFile(s.Script[3].Pos.Line); got != own.Script[1].Pos.Line {
			t.Errorf("North's consent is in line %d of the file, not in line %d", own.Script[1].Pos.Line, got)
		}
		if got := s.LineInFile(s.Script[2].Pos.Line); script != flowScript && got != 0 {
			t.Errorf("an added step has line %d of the file", got)
		}
	}
}

func TestStepsCanBeAddedToAFileWithoutAScript(t *testing.T) {
	for _, script := range []string{"", "script:\n", "script: []\n"} {
		s, _, err := edit.ParseWith("talks.yaml", []byte(beforeScript+script), "--with", "{at: 0h, propose: truce, by: isle}", "{at: 1h, crash: isle}")
		if err != nil || len(s.Script) != 2 || s.Script[1].Fault == nil {
			t.Errorf("%q: %v", script, err)
		}
	}
}

func TestAWrongAddedStepIsShownAsItWasWritten(t *testing.T) {
	for step, want := range map[string]string{
		"{at: 1d, crash: nroth}":                          "--with:2:17: crash: unknown capital",
		"{at: 1d, carsh: north}":                          `did you mean "crash"?`,
		"{time: 1d, crash: north}":                        `did you mean "at"?`,
		"{crash: north}":                                  "--with:2:1: the step needs a time",
		"{at: 1d, crash: north":                           "expected a single step on one line",
		"{at: 1d, crash: north}, {at: 2d, crash: south}":  "expected a single step on one line",
		"{at: 1d, crash: north}\n- {at: 2d, crash: isle}": "expected a single step on one line",
		"{at: 1d}: x":                                     "expected a single step on one line",
		"":                                                "expected a single step on one line",
	} {
		_, _, err := edit.ParseWith("talks.yaml", []byte(beforeScript+blockScript), "--with", "{at: 2h, crash: isle}", step)
		if err == nil || !strings.Contains(err.Error(), want) || !strings.HasPrefix(err.Error(), "--with:2:") {
			t.Errorf("%q: want %q, got %v", step, want, err)
		}
	}
}
