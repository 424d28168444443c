package stress

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"

	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/support/child"
	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/faultfile"
	"github.com/parley-sim/parley/sim/text"
)

// shown is the finding that the text explains.
type shown struct {
	finding     *Finding
	explanation        // of the run that the command plays
	command     string // "" if none is known that reproduces the finding
	isShifted   bool   // see shifts
}

// showFirst chooses the finding that the text explains, and looks for the command that reproduces it.
//
// The finding was played from a file in which its steps can stand anywhere, while --with has fixed places
// for them. So a command counts only after real Raft has played it, and the text shows that run.
func (t *tester) showFirst(r *Result, file []byte) error {
	f := r.chooseFirst()
	if f == nil {
		return nil
	}
	r.first = &shown{finding: f, explanation: f.explanation}
	if len(t.Added) > 0 {
		file = t.Original
	}
	if file == nil || r.NotTried.Interrupted {
		return nil
	}
	for i, faults := range shifts(f.faults, t.brief(0)) {
		for _, steps := range t.stepLists(r, faults) {
			run, err := t.playWith(file, steps)
			if err != nil {
				return err
			}
			if run != nil && hasAll(changesBetween(run, r.base), f.Changes) {
				r.first = &shown{finding: f, explanation: r.explain(f, run), command: t.commandWith(r, steps), isShifted: i > 0}
				return nil
			}
		}
	}
	return nil
}

// shifts returns some faults as they are, and then with times that differ a little. --with cannot put a
// fault before a move with a range of times, nor a timeout after a fault that follows a move of its time.
func shifts(faults []faultfile.Fault, by terms.Duration) [][]faultfile.Fault {
	all := [][]faultfile.Fault{faults}
	if first := faults[0]; first.Kind != model.FaultTimeout && first.At >= by {
		first.At -= by
		first.For += by
		all = append(all, append([]faultfile.Fault{first}, faults[1:]...))
	}
	for _, known := range slices.Clone(all) {
		for i, x := range known {
			if x.Kind == model.FaultTimeout {
				later := slices.Clone(known)
				later[i].At += by
				all = append(all, later)
			}
		}
	}
	return all
}

// stepLists returns the values of --with that may add some faults as the search did, the simplest first.
func (t *tester) stepLists(r *Result, faults []faultfile.Fault) (all [][]string) {
	var given []string
	for _, a := range t.Added {
		given = append(given, a.Text)
	}
	add := func(added []faultfile.Fault) {
		var steps []string
		for _, x := range added {
			steps = append(steps, x.In(r.scenario))
		}
		all = append(all, slices.Concat(given, steps))
		if given != nil { // a fault must come before an added move of the same time to hit it
			all = append(all, slices.Concat(steps, given))
		}
	}
	add(faults)
	if t.fixedWinners != nil {
		add(slices.Concat(faults, t.fixedWinners))
	}
	return all
}

// playWith plays a file as "parley run --with" does. It returns no report if the steps cannot be added in that way.
func (t *tester) playWith(file []byte, steps []string) (*sim.Report, error) {
	s, _, err := edit.ParseWith("", file, "--with", steps...)
	if err != nil {
		return nil, nil
	}
	s.Seed = t.Seed
	return t.onRaft(s)
}

func (t *tester) commandWith(r *Result, steps []string) string {
	command := runCommand(cmp.Or(t.File, r.Scenario+".yaml"))
	if t.Seed != r.scenario.Seed {
		command += fmt.Sprint(" --seed ", t.Seed)
	}
	for _, step := range steps {
		command += " --with " + child.Quote(step)
	}
	return command
}

func runCommand(file string) string { return child.ShellLine("run", advice.File(file)) }

// writeCommand says how to see the run of the first finding. The command is never wrapped, so that it can be copied.
func (r *Result) writeCommand(page *text.Page, folder string) {
	command := r.first.command
	if command == "" && folder != "" && r.first.finding.Name != "" {
		command = runCommand(r.fileOfFirst(folder))
	}
	if command == "" {
		page.Para(text.Plain, "", "", terse.Only(folder == "", "Use --out DIR to save the findings as scenario files."))
		return
	}
	page.Para(text.Plain, "", "", "To see this run:")
	page.Line("  " + text.Clean(command))
	if r.first.isShifted {
		page.Para(text.Plain, "", "",
			"This command moves one step by a minute, because --with cannot order steps that run at the same time.")
	}
}

// fileOfFirst returns the file of the first finding, or of another one if it has none. There must be a finding.
func (r *Result) fileOfFirst(folder string) string {
	if r.first != nil && r.first.finding.Name != "" {
		return filepath.Join(folder, r.first.finding.Name)
	}
	return filepath.Join(folder, r.Findings[0].Name)
}
