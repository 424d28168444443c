package playcmd

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"slices"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/cmd/internal/cli/play"
	"github.com/parley-sim/parley/cmd/internal/cli/worker"
	processes "github.com/parley-sim/parley/cmd/internal/cluster/processes"
	"github.com/parley-sim/parley/cmd/internal/web/live"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/text"
)

func PlayCommand(e *console.Env, app func() *cli.App) *cli.Command {
	return &cli.Command{
		Name: "play", Usage: "step through a scenario, adding your own moves and faults", ArgsUsage: "FILE",
		Description: playDescription,
		Flags: console.WithText(console.SeedFlag(), inputs.WithFlag(),
			&cli.StringFlag{Name: "keep", Usage: "save the scenario, with the steps that you type, to the new file `F`"}),
		Action: func(c *cli.Context) error { return playByHand(e, c, app) },
	}
}

// player is the person at the prompt of parley play.
type player struct {
	*console.Env
	app      func() *cli.App // makes a fresh copy of all commands
	c        *cli.Context
	game     *play.Game
	prompt   play.Prompt
	isPerson bool   // she can correct a mistake, which a pipe cannot
	saved    string // the text that the kept file was last given

	folder string
	client *host.Client  // nil before the first pause
	page   *live.Stepped // nil once nobody can need it
}

var errQuit = errors.New("quit")

func playByHand(e *console.Env, c *cli.Context, app func() *cli.App) error {
	ctx, stop := host.NotifyAllEnd(c.Context)
	defer stop()
	c.Context = ctx
	p, err := newPlayer(e, c, app)
	if err != nil {
		return err
	}
	if p.isPerson && !p.game.Style.Piped {
		var restore func()
		p.prompt, restore = play.Edited(p.vocabulary)
		defer restore()
	}
	r, err := p.playOnCluster()
	if err == nil {
		return p.conclude(r)
	}
	p.Print(p.howToReplay())
	if errors.Is(err, errQuit) {
		return nil
	}
	return err
}

func newPlayer(e *console.Env, c *cli.Context, app func() *cli.App) (*player, error) {
	if c.Args().First() == "-" {
		return nil, console.Usagef("play: cannot read the scenario from standard input in an interactive session; specify a file")
	}
	if c.IsSet("keep") && slices.Contains([]string{"", "-"}, c.String("keep")) {
		return nil, console.Usagef("play: --keep requires a file name")
	}
	s, err := inputs.LoadWithoutPrograms(e, c)
	if err != nil {
		return nil, err
	}
	if parts := sim.UnsupportedParts(s.Scenario, sim.Cluster); parts != nil {
		return nil, console.Usagef("play: %s: %s; use \"parley run\"", s.File, parts[0].For(`"parley play"`))
	}
	own := cmp.Or(s.Original, s)
	script, err := play.NewScript(own.Scenario, own.Text, console.SeedOf(c, s.Scenario), c.String("keep"), c.StringSlice("with")...)
	if err != nil {
		return nil, console.Usagef("play: cannot save a copy of %s: %v", s.File, err)
	}
	p := &player{Env: e, app: app, c: c, prompt: play.Plain(e.Stdin, e.Stdout)}
	p.game = &play.Game{Script: script, Style: e.Style(c), Player: p}
	_, p.isPerson = console.Terminal(e.Stdin)
	if p.isPerson {
		p.prompt = play.Uncut(p.prompt)
	}
	if p.game.Style.Piped { // otherwise a reader that leaves would end this process before it has cleaned up
		e.OutliveReaders()
	}
	return p, p.Save(&script)
}

func (p *player) playOnCluster() (*sim.Report, error) {
	folder, remove, err := processes.NewFolder()
	if err != nil {
		return nil, err
	}
	defer remove()
	p.folder = folder
	if p.page, err = live.ServeStepped(p.c.Context, p.game.Script.Own); err != nil {
		return nil, err
	}
	defer p.page.Close()
	defer p.closeClient()
	return p.game.Play(p.c.Context, sim.Options{On: sim.Cluster, World: processes.WorldIn(folder, p.NodeArguments(), p.mark)})
}

func (p *player) Print(s string) { _ = p.Env.Print("%s", s) } // the game goes on without a reader

// Save writes the kept file, unless somebody else has written to it.
func (p *player) Save(s *play.Script) error {
	if s.Keep == "" {
		return nil
	}
	old, err := os.ReadFile(s.Keep)
	if p.saved == "" || errors.Is(err, os.ErrNotExist) {
		f, err := console.CreateNew(s.Keep)
		if err != nil {
			return err
		}
		_, p.saved = f.Close(), "" // it is empty
	}
	if string(old) != p.saved {
		return console.Usagef("%s was modified outside this session and would be overwritten\n"+
			"Rename it, and type the step again.", s.Keep)
	}
	kept := inputs.Runnable(p.Env, s.Kept)
	if err := textfile.Replace(s.Keep, []byte(kept), 0o666, nil); err != nil {
		return console.Usagef("cannot write %s: %v", s.Keep, err)
	}
	p.saved = kept
	return nil
}

// howToReplay returns a line with the command that plays the typed steps again, or "".
func (p *player) howToReplay() string {
	s := &p.game.Script
	if s.Keep != "" {
		return "Kept    " + advice.Line("run", advice.File(s.Keep)) + "\n"
	}
	if s.Steps == nil && s.Horizon == "" {
		return ""
	}
	arguments := []string{"run", advice.File(p.c.Args().First())}
	if s.Seed != s.Own.Seed {
		arguments = append(arguments, "--seed", fmt.Sprint(s.Seed))
	}
	for _, step := range s.Steps {
		arguments = append(arguments, "--with", step)
	}
	again := "Again   " + advice.Line(arguments...) + "\n"
	if s.Horizon != "" {
		again += "        To replay the whole session, add this line to the file: horizon: " + s.Horizon + "\n"
	}
	return again
}

// conclude prints the result, and whether the simulator gets the same record.
func (p *player) conclude(r *sim.Report) error {
	run := &report.Run{Scenario: r.Scenario, Seed: r.Seed, On: r.On, Report: r}
	again := p.Pool.Play(p.c.Context, &worker.Job{Scenario: p.game.Script.Played, Seed: &r.Seed, On: sim.Virtual})
	verdict := "the simulator gives the same record"
	switch {
	case again.Err != nil:
		verdict = "failed: " + text.OneLine(again.Err.Error())
	case again.Report.RecordHash != r.RecordHash:
		verdict = "the simulator gives a DIFFERENT record;\n        on real processes, elections and lossy links can differ"
	case r.ChecksHeld() && again.Report.Status() == r.Status(): // only the simulator can single out the fault that decided
		run.On, run.Report = again.Report.On, again.Report
	}
	err := inputs.FindCauses(p.Env, p.c, run)
	p.Print(p.game.Rows.End(run, "Replay  "+verdict+"\n"+p.howToReplay()+"\n"))
	return errors.Join(err, console.Exit(run.Status()))
}
