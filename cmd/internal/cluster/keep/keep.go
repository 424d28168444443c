// Package keep writes what has happened as an ordinary scenario file: a run in which programs played,
// or what was typed on a cluster.
// It also extracts the part of a scenario that all capitals may see.
package keep

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/policy"
)

// Scope says whose moves go into the script.
type Scope int

// The scopes. At one instant, steps of the script come before the moves of policies. So if a program
// and a policy moved at the same instant, the first scope can give another record.
const (
	Programs     Scope = iota // the moves of the programs
	SameInstants              // also the moves that policies made at the same instants
	Everybody                 // all moves; no capital keeps its policy
)

// Scenario returns the file of a run, rewritten so that it needs no program: the moves of the programs become
// steps of the script, and everything else stays as the author wrote it. The caller plays it to learn whether it gives the same record.
func Scenario(file []byte, r *sim.Report, scope Scope) (string, error) {
	text, err := rewritten(file, r, scope)
	if err != nil {
		return "", err
	}
	if kept, err := scenarios.Parse("", []byte(text)); err == nil && reflect.DeepEqual(kept.Charter.Terms, r.Scenario.Charter.Terms) {
		return text, nil
	}
	// Inferred terms depend on the limits that have gone, and on how a program spells a value.
	declared, err := edit.Locate("", file).Declared()
	if err != nil {
		return "", err
	}
	return rewritten([]byte(declared), r, scope)
}

func rewritten(file []byte, r *sim.Report, scope Scope) (string, error) {
	s, programs := r.Scenario, sim.Programs(r.Scenario)
	edits := []edit.Edit{{Path: []string{"seed"}, Values: []string{strconv.FormatInt(r.Seed, 10)}, Last: true}}
	for _, p := range s.Parties {
		if programs[p.Capital] != nil || scope == Everybody && p.Policy != nil {
			edits = append(edits, edit.Edit{Path: []string{"capitals", p.Capital, "policy"}, Values: []string{"scripted"}, Alone: true})
		}
	}
	for i, step := range s.Script {
		at, after := policy.DrawStep(r.Seed, &step, i)
		isMoved := step.KeyAt(i).Index != i // by an added step
		if isMoved && step.At != nil {
			edits = append(edits, edit.Edit{Path: []string{"script", strconv.Itoa(i), "at"}, Values: []string{at.String()}})
		}
		if isMoved && step.After.IsRange() || step.DrawsByLine {
			edits = append(edits, edit.Edit{Path: []string{"script", strconv.Itoa(i), "after"}, Values: []string{after.String()}})
		}
	}
	text, err := edit.Locate(s.File, file).Edited(edits...)
	if err != nil {
		return "", err
	}
	var steps []string
	for _, m := range moves(r, scope) {
		step, err := stepOf(m, s.Start)
		if err != nil {
			return "", err
		}
		steps = append(steps, step)
	}
	if len(steps) > 0 {
		text, err = edit.Locate(s.File, []byte(text)).Edited(edit.Edit{Path: []string{"script", strconv.Itoa(len(s.Script))}, Values: steps})
	}
	return fmt.Sprintf("%s\n# Saved by \"parley run --keep\". "+
		"The final script steps are the moves that a program made for %s.\n",
		strings.TrimRight(text, "\n"), strings.Join(slices.Sorted(maps.Keys(programs)), ", ")), err
}

// moves returns the moves of a scope, in the order in which they were made. Those that were refused
// or never recorded count, too, except the unsent moves of programs, which no script can have.
func moves(r *sim.Report, scope Scope) []*sim.Played {
	var all []*sim.Played
	instants := map[terms.Instant]bool{}
	for _, it := range r.Timeline {
		if it.Kind == sim.ItemMove && it.Move.Policy && !it.Move.Unsent || it.Kind == sim.ItemWaiting && it.Move.Policy && it.Move.Outcome == "unknown" {
			all = append(all, it.Move)
			instants[it.Move.First] = instants[it.Move.First] || it.Move.Written != ""
		}
	}
	slices.SortStableFunc(all, func(a, b *sim.Played) int { return cmp.Compare(a.First, b.First) })
	return slices.DeleteFunc(all, func(m *sim.Played) bool {
		return m.Written == "" && (scope == Programs || scope == SameInstants && !instants[m.First])
	})
}

// stepOf writes a move as a step of a script, on one line.
func stepOf(m *sim.Played, start terms.Instant) (string, error) {
	if m.Written == "" {
		return scripted(&m.Move, m.First.Sub(start), 0).String(), nil
	}
	var fields map[string]any
	d := json.NewDecoder(strings.NewReader(m.Written))
	d.UseNumber()
	if err := d.Decode(&fields); err != nil {
		return "", fmt.Errorf("cannot parse %s's move: %w", m.Capital, err)
	}
	parts := []string{"at: " + m.First.Sub(start).String(), string(m.Verb) + ": " + flow(fields[string(m.Verb)]), "by: " + flow(m.Capital)}
	delete(fields, string(m.Verb))
	return "{" + strings.Join(append(parts, pairs(fields)...), ", ") + "}", nil
}
