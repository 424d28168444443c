package sweep

import (
	"fmt"
	"maps"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/text"
)

// LostVetoes says what follows if a varied rule, veto or procedure takes away a veto that the script uses.
type LostVetoes struct {
	Capitals []string `json:"capitals"` // ids of the capitals whose vetoes are played as objections, sorted

	// SkippedLines has the lines of the steps that never ran, although they run under the file's own vote.
	// Both runs are played without faults. An added step has line 0.
	SkippedLines []int `json:"skipped_lines,omitempty"`
}

// lostVetoes reads a run without nodes. It returns nil if the run's script has all the vetoes of the file.
func (w *Sweep) lostVetoes(run int, direct *sim.Report) *LostVetoes {
	changed := w.changedIn(run)
	if changed == nil || changed.Objectors == nil {
		return nil
	}
	lost := &LostVetoes{Capitals: changed.Objectors}
	played := playedReactions(direct)
	if len(played) == 0 {
		return lost
	}
	own := applied(w.Base, terse.Filter(w.inputs, func(in *input) bool { return in.plans == nil }), run)
	program, err := sim.CompileBrief(own)
	if err != nil {
		return lost
	}
	program.Read(own.Seed, func(r *sim.Report) {
		before := playedReactions(r)
		for _, line := range slices.Sorted(maps.Keys(before)) {
			if played[line] < before[line] {
				lost.SkippedLines = append(lost.SkippedLines, line)
			}
		}
	})
	return lost
}

// playedReactions has an entry for each line with steps that wait for a condition: how many of those steps ran.
func playedReactions(r *sim.Report) map[int]int {
	ran := map[model.Position]int{}
	for i := range r.Timeline {
		item := &r.Timeline[i]
		ran[item.Pos] = 1
		if item.Move != nil {
			ran[item.Move.Pos] = 1
		}
	}
	counts := map[int]int{}
	for _, step := range r.Scenario.Script {
		if step.When != nil {
			counts[r.Scenario.LineInFile(step.Pos.Line)] += ran[step.Pos]
		}
	}
	return counts
}

// joined returns what two sets of runs have lost. Each can be nil.
func (l *LostVetoes) joined(other *LostVetoes) *LostVetoes {
	if l == nil {
		return other
	}
	if other == nil {
		return l
	}
	capitals, lines := slices.Concat(l.Capitals, other.Capitals), slices.Concat(l.SkippedLines, other.SkippedLines)
	slices.Sort(capitals)
	slices.Sort(lines)
	return &LostVetoes{slices.Compact(capitals), slices.Compact(lines)}
}

// notes returns the sentences for a summary. It returns none if l is nil.
func (l *LostVetoes) notes(s *model.Scenario) []string {
	if l == nil {
		return nil
	}
	var names, places []string
	for _, id := range l.Capitals {
		names = append(names, s.Charter.Name(id))
	}
	notes := []string{"Where " + text.Join(names, "or") + " has no veto, its veto counts as an objection."}
	for _, line := range l.SkippedLines {
		if line == 0 {
			places = append(places, "--with")
		} else {
			places = append(places, fmt.Sprint("line ", line))
		}
	}
	if places != nil {
		notes = append(notes, "Some steps then never ran, although they run under the file's own rule and veto ("+
			text.Join(places, "and")+`). An objection does not match "recorded: veto".`)
	}
	return notes
}
