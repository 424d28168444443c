package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/node/child"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/live"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/page"
	"github.com/parley-sim/parley/sim/trace"
	"github.com/parley-sim/parley/sim/worker"
)

func (e *env) viewCommand() *cli.Command {
	return &cli.Command{
		Name:      "view",
		Usage:     "show a run as a page in the browser, or two side by side",
		ArgsUsage: "FILE|TRACE [FILE|TRACE]  |  --data DIR",
		Description: "FILE is a scenario file or the id of a scenario of the library: it is played. TRACE is a file that\n" +
			"parley run --trace wrote: it is only shown. The page is one file, and needs no network. If there are two runs,\n" +
			"the page names the first difference. It changes nothing: to drag faults and moves, use parley edit FILE.\n\n" +
			"With --data and without a file, the command shows a running cluster to browsers of this machine until Ctrl-C.\n\n" +
			"Exit status: 0 the page is written; 2 a file or the command line is wrong; 3 a run could not be\n" +
			"finished.",
		Flags: append([]cli.Flag{
			seedFlag(),
			withFlag(),
			&cli.Int64Flag{Name: "against", Usage: "play the scenario again with seed `N`, and show both", DefaultText: "no second run"},
			&cli.StringFlag{Name: "at", Usage: "open the page at `M`: the number of an event, from 1, or a time such as 2025-03-08T21:05:00Z", DefaultText: "the end"},
			&cli.StringFlag{Name: "html", Usage: "write the page to file `F`", DefaultText: "a temporary file; for a browser on Linux in ~/" + pagesFolder + ", for a week"},
			countFlag("port", "serve the page on port `N` of this machine until Ctrl-C, as for a tunnel", 0, 65535, "a file; for a cluster, any free port"),
			noMachinesFlag(),
			forFlag(),
			noOpenFlag(),
		}, targetFlags(false)...),
		Action: func(c *cli.Context) error {
			names := c.Args().Slice()
			if len(names) == 0 {
				who, err := targetOrDefault(c)
				switch {
				case err != nil:
					return err
				case who.Data == "" && who.API == "":
					return usagef("view: name a scenario or a trace, or a running cluster with --data DIR; parley scenarios lists the library")
				}
				return e.viewCluster(c)
			}
			if len(names) == 2 && c.IsSet("against") {
				return usagef("view: --against plays one scenario twice, but you named two files: leave out --against, or name one scenario")
			}
			if c.IsSet("port") && c.IsSet("html") {
				return usagef("view: take --port or --html, not both: --port serves the page, and --html writes it to a file")
			}
			if _, err := momentOf(c.String("at"), 0); err != nil {
				return err
			}
			var runs []*trace.Run
			for _, name := range names {
				more, err := e.runsOf(c, name)
				if err != nil {
					return err
				}
				runs = append(runs, more...)
			}
			if len(runs) > 2 {
				return usagef("view: the page can show at most two runs, but there are %d in the files that you named: name fewer files, or files with fewer runs", len(runs))
			}
			for _, run := range runs {
				if err := checkFor(c, run.Scenario); err != nil {
					return err
				}
				e.warnFor(c, &report.Run{Scenario: run.Scenario, Report: run.Report})
			}
			at, _ := momentOf(c.String("at"), runs[0].Scenario.Charter.Zone) // it has been checked above
			e.pointToEdit(c, names)
			if c.IsSet("port") {
				return e.serveRuns(c, at, runs)
			}
			path, err := filepath.Abs(c.String("html"))
			if err != nil {
				return err
			}
			if !c.IsSet("html") {
				f, err := os.CreateTemp(folderForPage(!c.Bool("no-open")), "parley-"+runs[0].Scenario.ID+"-*.html")
				if err != nil {
					return err
				}
				path = f.Name()
				_ = f.Close() // the file is empty, so an error does not matter
			}
			if err := e.writePage(c.Context, path, at, audienceOf(c), runs); err != nil {
				return err
			}
			if !c.Bool("no-open") {
				openInBrowser(c.Context, fileURL(filepath.ToSlash(path))+"#"+at)
			}
			return e.print("%s\n", path)
		},
	}
}

// pointToEdit says how to get to the page in which the run can be changed, if one scenario is shown.
func (e *env) pointToEdit(c *cli.Context, names []string) {
	if len(names) > 1 || names[0] == "-" || c.IsSet("for") {
		return
	}
	if f, err := os.Open(names[0]); err == nil {
		defer func() { _ = f.Close() }()
		if isTrace(f) {
			return
		}
	}
	e.printErr("To drag a fault or a move, and see what changes: parley edit %s", child.Quote(names[0]))
}

// momentOf returns the value of --at as page.Write needs it, such as "at=7".
func momentOf(text string, zone terms.Zone) (string, error) {
	if text == "" {
		return "", nil
	}
	if n, err := strconv.Atoi(text); err == nil && n > 0 {
		return fmt.Sprintf("at=%d", n), nil
	}
	at, err := scenarios.ReadInstantIn(text, zone)
	if err != nil {
		return "", usagef("view: --at takes the number of an event, from 1, or a time such as 2025-03-08T21:05:00Z: %v", err)
	}
	return "at=" + at.String(), nil
}

// runsOf reads the runs of a trace, or plays a scenario. With --against, it plays the scenario
// twice.
func (e *env) runsOf(c *cli.Context, name string) ([]*trace.Run, error) {
	f, err := os.Open(name)
	if err == nil {
		defer func() { _ = f.Close() }()
	}
	if err == nil && isTrace(f) {
		if c.IsSet("seed") || c.IsSet("against") {
			return nil, usagef("view: %s is a trace, which was played already: leave out --seed and --against", name)
		}
		if c.IsSet("with") {
			return nil, usagef("view: %s is a trace, which was played already: leave out --with, or name the scenario", name)
		}
		runs, err := trace.Read(name, f)
		if err != nil {
			return nil, usagef("view: %v", err)
		}
		return runs, nil
	}
	s, err := e.loadOneWith(c, name)
	if err != nil {
		return nil, err
	}
	seeds := []int64{seedOf(c, s.Scenario)}
	if c.IsSet("against") {
		seeds = append(seeds, c.Int64("against"))
	}
	return e.playTraced(c.Context, s, false, seeds...)
}

// isTrace reports whether a file is a trace, by its name or its beginning.
func isTrace(f *os.File) bool {
	beginning := make([]byte, 64)
	n, _ := f.ReadAt(beginning, 0) // a file can be shorter
	return trace.IsTrace(beginning[:n]) || slices.Contains([]string{".jsonl", ".trace"}, filepath.Ext(f.Name()))
}

// playTraced plays a scenario once for each seed, and returns the runs with all messages between
// machines. If allowPrograms is true, the scenario's programs may play capitals.
func (e *env) playTraced(ctx context.Context, s *source, allowPrograms bool, seeds ...int64) ([]*trace.Run, error) {
	var jobs []worker.Job
	for _, seed := range seeds {
		jobs = append(jobs, worker.Job{Scenario: s.Scenario, Text: s.text, MessagesApart: true, Seed: &seed, On: sim.Virtual, Programs: allowPrograms, Brief: true})
	}
	results, err := e.play(ctx, jobs)
	for _, r := range results {
		err = errors.Join(err, r.Err)
	}
	if err != nil {
		return nil, fmt.Errorf("%s could not be played to its end: %w", s.File, err)
	}
	return worker.ReadRuns(s.File, results)
}

// audienceOf returns what the flags leave out of a page.
func audienceOf(c *cli.Context) page.Run {
	return page.Run{NoMachines: c.Bool("no-machines"), For: c.String("for")}
}

// writePage writes a page that shows one run, or two side by side. When the page opens, it shows
// the run at the given moment: see [momentOf]. If moment is "", it shows the end.
func (e *env) writePage(ctx context.Context, path, moment string, audience page.Run, runs []*trace.Run) error {
	b, err := e.pageOf(ctx, moment, audience, runs)
	if err != nil {
		return err
	}
	return writeFile(path, func(w io.Writer) error {
		_, err := b.WriteTo(w)
		return err
	})
}

func (e *env) pageOf(ctx context.Context, moment string, audience page.Run, runs []*trace.Run) (*bytes.Buffer, error) {
	var shown []*page.Run
	for _, run := range runs {
		shown = append(shown, &page.Run{Run: run, NoMachines: audience.NoMachines, For: partyOf(audience.For, run.Scenario)})
	}
	return await(ctx, e, "preparing the page", func() (*bytes.Buffer, error) {
		var b bytes.Buffer
		return &b, page.Write(&b, moment, shown...)
	})
}

// serveRuns serves the page of runs until the command is interrupted.
func (e *env) serveRuns(c *cli.Context, moment string, runs []*trace.Run) error {
	b, err := e.pageOf(c.Context, moment, audienceOf(c), runs)
	if err != nil {
		return err
	}
	p, err := live.LocalOn(c.Context, c.Int("port"), http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		http.ServeContent(w, r, "page.html", time.Time{}, bytes.NewReader(b.Bytes()))
	}))
	if err != nil {
		return portError(err)
	}
	defer p.Close()
	return e.showUntilInterrupted(c, p.Address+"\n", p.Address)
}

// portError says what to do if a page cannot have its port.
func portError(err error) error {
	if op := (*net.OpError)(nil); errors.As(err, &op) && op.Op == "listen" {
		return usagef("view: %v; name another port with --port", err)
	}
	return err
}

// viewCluster serves the page of a running cluster until the command is interrupted.
func (e *env) viewCluster(c *cli.Context) error {
	if c.IsSet("at") || c.IsSet("seed") || c.IsSet("against") || c.IsSet("html") || c.IsSet("for") {
		return usagef("view: --at, --seed, --against, --for and --html do not work with a running cluster: name a scenario or a trace, or leave these flags out")
	}
	if c.IsSet("with") {
		return usagef("view: --with does not work with a running cluster: name a scenario, or leave it out")
	}
	return e.inCluster(func(ctx context.Context, _ *cli.Context, s *session) error {
		if address := s.play.Page; address != "" { // only that page has the scenario's clock
			if err := refuseFlags(c, "cannot be used, since parley play serves the page: "+address, "port"); err != nil {
				return err
			}
			return e.showLive(c, address)
		}
		charter, err := s.readCharter(ctx)
		if err != nil {
			return err
		}
		p, err := live.ServeTyped(c.Context, c.Int("port"), s.Client, charter, typedFor(s.config)) // unlike ctx, c.Context has no time limit
		if err != nil {
			return portError(err)
		}
		defer p.Close()
		return e.showLive(c, p.Address)
	})(c)
}

func (e *env) showLive(c *cli.Context, address string) error {
	if c.Bool("no-machines") {
		address += "?no-machines"
	}
	return e.showUntilInterrupted(c, address+"\n", address)
}

func noOpenFlag() cli.Flag {
	return boolFlag("no-open", "do not open a browser; only print the page's address")
}

// showUntilInterrupted prints a text, opens a page in the browser unless --no-open is given, and
// waits until the command is interrupted.
func (e *env) showUntilInterrupted(c *cli.Context, text, address string) error {
	if err := e.print("%s", text); err != nil {
		return err
	}
	if !c.Bool("no-open") {
		openInBrowser(c.Context, address)
	}
	<-c.Context.Done()
	return nil
}
