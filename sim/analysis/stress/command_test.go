//go:build !short

package stress_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/stress"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/explain/contrast"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/text"
)

// stressWith searches a file as "parley stress talks.yaml --seed SEED --with STEP" does. It returns the
// text of the result, and the run without an added fault.
func stressWith(t *testing.T, file string, o stress.Options, steps ...string) (string, *sim.Report) {
	t.Helper()
	s, withSteps, err := edit.ParseWith("talks.yaml", []byte(file), "--with", steps...)
	if err != nil {
		t.Fatalf("%v\n%s", err, file)
	}
	o.Play, o.File, o.Added, o.Original = onRaft, "talks.yaml", s.Added, []byte(file)
	s.Seed = o.Seed
	return shortText(must(stress.Test(t.Context(), edit.WithEarlierFormat(withSteps), o))), must(onRaft(t.Context(), s))
}

// runPrinted plays the command in the text of a result. It returns nil if the text has none.
func runPrinted(t *testing.T, file, printed string) *sim.Report {
	t.Helper()
	command := regexp.MustCompile(`(?m)^  parley run talks\.yaml(?: --seed (\d+))?((?: --with '[^']*')+)$`).FindStringSubmatch(printed)
	if command == nil {
		return nil
	}
	var steps []string
	for _, with := range regexp.MustCompile(`'([^']*)'`).FindAllStringSubmatch(command[2], -1) {
		steps = append(steps, with[1])
	}
	s, _, err := edit.ParseWith("talks.yaml", []byte(file), "--with", steps...)
	if err != nil {
		t.Fatalf("%v\n%s", err, printed)
	}
	if command[1] != "" {
		s.Seed = must(strconv.ParseInt(command[1], 10, 64))
	}
	return must(onRaft(t.Context(), s))
}

// checkCommand checks that the printed command changes the outcome, and that the printed table is of its run.
func checkCommand(t *testing.T, file, printed string, base *sim.Report) {
	t.Helper()
	run := runPrinted(t, file, printed)
	if run == nil {
		t.Errorf("no command is printed:\n%s\n%s", printed, file)
		return
	}
	now := &run.Plans[0]
	if account.Compare(now, &base.Plans[0]) == account.Unchanged {
		t.Errorf("the command does not change the outcome:\n%s\n%s", printed, file)
	}
	page := text.NewPage(text.Options{Width: 1000})
	heading := regexp.MustCompile(`WITH TH.*`).FindString(printed)
	wording.WordsIn(base.Scenario).Contrast(contrast.OfCauses(base, run, now.ID)).Write(page, "  ", "AS WRITTEN", heading)
	wantText(t, printed, page.String())
	if now.Version > 0 && now.Outcome != terms.Open && now.Outcome != terms.Vetoed {
		wantText(t, printed, fmt.Sprintf("v%d %s on", now.Version, strings.ToUpper(string(now.Outcome))))
	}
}

func TestThePrintedCommandReproducesTheOutcome(t *testing.T) {
	t.Parallel()
	shown := 0
	for _, seed := range depth.Seeds(uint64(30)) {
		r := rand.New(rand.NewPCG(seed, 5))
		file := strings.Replace(reactingScenario(seed), "at: 9h,", []string{"at: 9h,", "at: 5h..12h,"}[r.IntN(2)], 1)
		steps := [][]string{nil, {"{at: 20h, crash: c, for: 10h}"}, {"{at: 46h, consent: deal, by: b}"}}[r.IntN(3)]
		o := stress.Options{Seed: 1 + r.Int64N(3), Survives: 2 * terms.Day, NoLonger: true}
		printed, base := stressWith(t, file, o, steps...)
		if strings.Contains(printed, "AS WRITTEN") {
			shown++
			checkCommand(t, file, printed, base)
		}
	}
	if shown < max(1, depth.Floor(15)) {
		t.Errorf("only %d stories have a finding", shown)
	}
}

func TestTheCommandChoosesTheWinnerOfAnElection(t *testing.T) {
	const file = `format: 2
horizon: 5d
capitals: [north, south, isle]
procedure: {members: [north, south], rule: unanimous, window: 3d}
plans: {truce: {}}
script:
  - {at: day 1, propose: truce, by: north}
  - {at: day 2, crash: north, for: 1h}
  - {at: day 3, crash: leader, for: 5d}
  - {at: day 3, consent: truce, by: south}
`
	printed, base := stressWith(t, file, stress.Options{Seed: 1, Survives: terms.Minute, NoLonger: true})
	wantText(t, printed, "timeout: south}'", "the scripted “crash: leader” hits South")
	checkCommand(t, file, printed, base)
}

func TestTheCommandElectsAfterAFaultThatFollowsAMove(t *testing.T) {
	const file = `format: 2
horizon: 5d
capitals: [north, south, isle]
procedure: {members: [north, south], rule: unanimous, window: 3d}
plans: {truce: {}}
script:
  - {at: day 1, propose: truce, by: north}
  - {at: day 1, crash: north, for: 1h}
  - {at: day 3, crash: leader, for: 5d}
  - {at: day 3, consent: truce, by: south}
`
	printed, base := stressWith(t, file, stress.Options{Seed: 1})
	wantText(t, printed, "depends on who wins an election", "timeout: ")
	checkCommand(t, file, printed, base)
}

func TestTheCommandPutsTheFaultBeforeAnAddedMove(t *testing.T) {
	file := strings.Replace(talks, "  - {at: 1d12h, consent: truce, by: moscow}\n", "", 1)
	printed, base := stressWith(t, file, stress.Options{Seed: 1}, "{at: 1d12h, consent: truce, by: moscow}")
	wantText(t, printed, "--with '{at: 1d12h, crash: moscow, for: 12h1m}' --with '{at: 1d12h, consent: truce, by: moscow}'\n")
	checkCommand(t, file, printed, base)
}

func TestTheNameOfAFileStaysOneArgument(t *testing.T) {
	r := must(stress.Test(t.Context(), edit.WithEarlierFormat([]byte(talks)), stress.Options{Seed: 1, Play: quickly, File: "-my $talks;.yaml"}))
	wantText(t, shortText(r), "  parley run './-my $talks;.yaml' --with ")
}

func TestASkippedFaultOfTheScriptIsNamed(t *testing.T) {
	const file = `format: 2
horizon: 5d
capitals: [north, south, isle]
procedure: {rule: majority, window: 3d}
plans: {truce: {}}
script:
  - {at: day 1, propose: truce, by: north}
  - {at: day 2, crash: leader}
  - {at: day 2 01:00, crash: leader}
  - {at: day 3, consent: truce, by: south}
`
	r := must(stress.Test(t.Context(), edit.WithEarlierFormat([]byte(file)), stress.Options{Seed: 1, Play: quickly}))
	wantText(t, shortText(r), "“crash: leader” runs while there is no leader")
}
