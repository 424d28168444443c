// Package partycopies tests what a party receives, in every output. It has only tests. They import packages that
// build on package briefing, which Go would compile again if the tests stood beside it.
package partycopies_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/cmd/internal/web/page"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/trace"
)

// randomSheet returns a sheet in words. North's column and the tabled draft come from the first seed,
// and the columns of the others, which stand before them, from the second.
func randomSheet(own, others uint64) string {
	r, secret := rand.New(rand.NewPCG(own, 1)), rand.New(rand.NewPCG(others, 2))
	pick := func(r *rand.Rand, all ...string) string { return all[r.IntN(len(all))] }
	cell := func(r *rand.Rand, more ...string) string {
		return pick(r, append(more, "Drones", "A joint centre", "The UN")...) + pick(r, "", "", " (red line)", " (red line?)")
	}
	hidden := func() string { return cell(secret, "Zzq first", "Zzq second") }
	hasDraft := r.IntN(2) == 0
	row := func(cells ...string) string {
		if !hasDraft {
			cells = cells[:len(cells)-1]
		}
		return strings.Join(cells, ",") + "\n"
	}
	return row("Issue", "South", "Isle", "North", "Draft (by the mediator)") +
		row("Monitors", hidden(), hidden(), cell(r), pick(r, "Drones", "The UN", "Nobody")) +
		row("Border", hidden(), hidden(), pick(r, "", cell(r)), pick(r, "Drones", "Nobody")) +
		row("Zzq payment", hidden(), pick(secret, "", hidden()), "", "") +
		row("Share", "At least "+pick(secret, "10", "60", "250", "12.25")+"% (red line)", "", pick(r, "No more than 50% (red line)", "At least 20% (red line)"), pick(r, "", "30%"))
}

func importSheet(t *testing.T, sheet string) *model.Scenario {
	t.Helper()
	x, err := editor.ImportFile(t.Context(), "s.csv", []byte(sheet), editor.ImportOptions{Name: "s"})
	if err != nil {
		t.Fatalf("%v\n%s", err, sheet)
	}
	s, err := scenarios.Parse("-", []byte(x.Text))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// versions returns what export writes for North, what run and view write, and the answers to tabled texts.
func versions(t *testing.T, s *model.Scenario) (exported, played, answers string) {
	t.Helper()
	for _, format := range []string{"md", "csv"} {
		x, err := editor.ExportWithout(t.Context(), s, editor.ExportOptions{Format: format, Reader: "north"})
		if err == nil {
			exported += x.Content
		} else if format == "md" {
			t.Fatal(err)
		}
	}
	r, err := sim.PlayVariant(t.Context(), s, sim.Options{On: sim.Direct})
	if err != nil {
		t.Fatal(err)
	}
	version, err := (&report.Run{Scenario: s, Report: r}).For("north")
	if err != nil {
		t.Fatal(err)
	}
	var b bytes.Buffer
	for _, err := range []error{rowsAndStory(&b, *version), json.NewEncoder(&b).Encode(report.JSON([]report.Run{*version})), page.Write(&b, "", &page.Run{Run: &trace.Run{Scenario: s, Report: r}, For: "north"})} {
		if err != nil {
			t.Fatal(err)
		}
	}
	for _, e := range version.Report.Record {
		answers += fmt.Sprintln(e.Move.Capital, e.Move.Verb, e.Move.Citing)
	}
	return exported, b.String(), answers
}

// TestNoSecretMovesAByte changes the columns of the others. That must not change North's export, nor
// its run and its page unless the others answer the draft otherwise.
func TestNoSecretMovesAByte(t *testing.T) {
	sheets, compared := depth.Cases(uint64(500)), uint64(0)
	if testing.Short() {
		sheets = 12
	}
	for seed := range sheets {
		a, b := randomSheet(seed, seed), randomSheet(seed, seed+1000)
		exportA, runA, answersA := versions(t, importSheet(t, a))
		exportB, runB, answersB := versions(t, importSheet(t, b))
		if answersA == answersB {
			exportA, exportB, compared = exportA+runA, exportB+runB, compared+1
		}
		if exportA != exportB {
			at := 0
			for at < min(len(exportA), len(exportB)) && exportA[at] == exportB[at] {
				at++
			}
			around := func(s string) string { return s[max(0, at-150):min(len(s), at+100)] }
			t.Fatalf("seed %d: from\n%s\nto\n%s\nNorth's version changes from\n%s\nto\n%s", seed, a, b, around(exportA), around(exportB))
		}
		if strings.Contains(strings.ToLower(exportA+runA), "zzq") {
			t.Fatalf("seed %d: North's version has a secret of\n%s", seed, a)
		}
	}
	if compared < sheets/3 {
		t.Errorf("only %d runs were compared", compared)
	}
}

func TestAPartySeesItsOwnColumn(t *testing.T) {
	s := importSheet(t, "Issue,North,South\nBuffer zone,Ten kilometres (red line),Two kilometres\nMonitors,A joint centre,The UN (red line)\nPrisoners,,All at once\n")
	exported, played, _ := versions(t, s)
	for _, want := range []string{"As we understand your position", "| **Buffer zone** | Needs “Ten kilometres” |", "| **Monitors** | A joint centre |"} {
		if !strings.Contains(exported, want) {
			t.Errorf("want %q in\n%s", want, exported)
		}
	}
	if !strings.Contains(played, "Monitors: A joint centre") {
		t.Error("the run lacks North's position")
	}
	for _, unwanted := range []string{"Untabled", "Undisclosed", "Two kilometres", "The UN", "Prisoners"} {
		if strings.Contains(exported, unwanted) {
			t.Errorf("want no %q in\n%s", unwanted, exported)
		}
	}
	for reader, warned := range map[string]bool{"north": true, model.Everyone: false} {
		x, err := editor.ExportWithout(t.Context(), s, editor.ExportOptions{Format: "md", Reader: reader})
		if err != nil || slices.ContainsFunc(x.Notes, func(note string) bool { return strings.Contains(note, "your own notes") }) != warned {
			t.Errorf("%s: got the notes %q (%v), want a warning: %t", reader, x.Notes, err, warned)
		}
	}
}

// rowsAndStory writes both forms of a run's text.
func rowsAndStory(b *bytes.Buffer, run report.Run) error {
	err := report.Text(b, &run, report.Options{})
	run.Verbose = true
	return errors.Join(err, report.Text(b, &run, report.Options{}))
}
