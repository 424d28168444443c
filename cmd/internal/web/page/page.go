// Package page writes one or two runs as a page: a single HTML file that needs no network. It shows
// the state of the plans at a moment that the reader chooses, a timeline, the nodes with their logs,
// and below them what has happened, and why.
//
//	runs, err := trace.Read(name, file)
//	...
//	err = page.Write(w, "at=7", &page.Run{Run: runs[0]})
//
// Two runs are shown side by side, below the plans that end differently and the point where the runs part.
//
// Package workbench describes the plans after each move, and the script in the page only draws
// them. The script has most of its parts in common with the page of the workbench. The texts of a
// scenario are data: they are JSON in an element that is not executed, and the script adds them to
// the document as text. The page's Content-Security-Policy allows only its own script and style,
// and no connections. Only the page of a running conference may connect to its server: see [Live].
//
// The script and its style are in web/ and cmd/internal/web/shared/run, bundled into web/dist by `make web`; the Go binary embeds
// the result.
package page

import (
	"cmp"
	_ "embed"
	"fmt"
	"io"
	"slices"

	"github.com/parley-sim/parley/cmd/internal/web/htmlfile"
	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/sim/mediation/tabled"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/trace"
)

//go:embed web/dist/page.js
var script string // the JavaScript of the page

//go:embed web/dist/page.css
var style string // the CSS of the page

// Run is one run to show. If its Scenario, Seed or On is unset, the page takes it from its Report.
type Run struct {
	*trace.Run
	Label string // how it differs from the other run of a page, such as "seed 2"; by default the page finds a label

	NoMachines bool   // leave out everything about machines; the limits of all capitals stay in
	For        string // the id of a capital, or "everyone": show only its version, see [report.Run.For]; "": show everything

	version *report.Run // what For has made of the run
	caveat  string      // of the whole scenario, whose description a version lacks
}

// complete returns a copy of a run, with the scenario, seed and backend of its report where these are unset.
func complete(given *trace.Run) *trace.Run {
	run := *given
	if r := run.Report; r != nil {
		run.Scenario, run.Seed, run.On = cmp.Or(run.Scenario, r.Scenario), cmp.Or(run.Seed, r.Seed), cmp.Or(run.On, r.On)
	}
	return &run
}

// shown returns the run without what the page must not hold.
func (run *Run) shown() (*Run, error) {
	run = new(*run)
	run.Run = complete(run.Run)
	if run.For == "" {
		return run, nil
	}
	v, err := run.forReport().For(run.For)
	if err != nil {
		return nil, err
	}
	v = report.WithoutIDs(v)[0] // a party can read the source of its page
	copied := &trace.Run{Scenario: v.Scenario, Seed: v.Seed, Report: v.Report}
	if v.Err != nil {
		copied.Failed = v.Err.Error()
	}
	return &Run{Run: copied, Label: run.Label, NoMachines: true, For: report.Reader(v), version: v, caveat: tabled.Caveat(run.Scenario)}, nil
}

// Write writes the page of one run, or of two side by side.
//
// The parameter "moment" says what the page shows first: "at=3" for the third item of the first
// run's Report.Timeline, "at=2025-03-08T21:05:00Z" for a scenario time, or "" for the end. A reader
// can write the same after the address of the page: page.html#at=3.
func Write(w io.Writer, moment string, runs ...*Run) error {
	f := film{At: moment}
	runs = slices.Clone(runs)
	for i := range runs {
		var err error
		if runs[i], err = runs[i].shown(); err != nil {
			return err
		}
	}
	for _, run := range runs {
		one := filmOf(run)
		one.Label, _ = labelOf(run, runs)
		f.Runs = append(f.Runs, one)
	}
	title := f.Runs[0].Title
	if len(runs) == 2 {
		f.Difference = differenceOf(runs, f.Runs)
		if other := f.Runs[1].Title; other != title {
			title += " | " + other
		}
	}
	return f.write(w, title)
}

// Film returns the data of the page for a run. The data has a method that writes the page.
func Film(run *trace.Run) recap.Film {
	return &film{Runs: []filmRun{filmOf(&Run{Run: complete(run)})}}
}

// Write writes the page of one run.
func (f *film) Write(w io.Writer) error { return f.write(w, f.Runs[0].Title) }

// write writes the page. Only a live page can send requests to its server.
func (f *film) write(w io.Writer, title string) error {
	page := htmlfile.Page{Title: title + " · Parley", Style: style, Script: script, Data: f, Server: f.Live != ""}
	return page.Write(w)
}

// labelOf returns a label for a run. If the page compares two runs, the label says how this run
// differs from the other, such as "seed 7", or only "first run" or "second run". The second result
// is the same for a sentence: "with seed 7".
func labelOf(run *Run, all []*Run) (label, where string) {
	if run.Label != "" || len(all) < 2 {
		return wording.Clean(run.Label), "in " + wording.Clean(run.Label)
	}
	about := func(r *Run) []string { return []string{r.Scenario.ID, fmt.Sprintf("seed %d", r.Seed), "on " + r.On} }
	prepositions := []string{"in ", "with ", ""}
	for i, x := range about(all[0]) {
		if x != about(all[1])[i] {
			return about(run)[i], prepositions[i] + about(run)[i]
		}
	}
	if run == all[0] {
		return "first run", "in the first run"
	}
	return "second run", "in the second run"
}
