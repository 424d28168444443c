package main

// This file lets a page and other terminals watch the cluster of parley play.

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/node/child"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
)

// playedFile marks the temporary folder of a conference that parley play runs.
const playedFile = "played.json"

type playMark struct {
	Page   string `json:"page"`
	InDays bool   `json:"in_days"` // the scenario has no dates
}

var readCommands = []string{"log", "status", "plans", "plan", "record"}

func (p *player) mark() error {
	mark := playMark{p.page.Address, p.game.Script.Own.Dating == scenarios.DayNumbers}
	return os.WriteFile(filepath.Join(p.folder, playedFile), []byte(jsonLine(mark)), 0o600)
}

// markOfPlay reads the mark of the conference or the capital in a folder. It is empty unless parley play runs that.
func markOfPlay(folder string) (mark playMark) {
	for _, top := range []string{folder, filepath.Join(folder, "..")} {
		written, err := os.ReadFile(filepath.Join(top, playedFile))
		if folder != "" && err == nil && host.IsConference(top) {
			_ = json.Unmarshal(written, &mark) // a user's own file of this name marks nothing
		}
	}
	return mark
}

func (s *session) isPlayed() bool { return s.play.Page != "" }

// words returns the words for a read, with the clock of the scenario that is played.
func (s *session) words(charter *terms.Charter) report.Words {
	if s.play.InDays {
		return report.WordsForCommands(charter).InDays()
	}
	return report.WordsForCommands(charter)
}

// refuseIfPlayed lets only reads reach such a conference. A move would have today's date, and so close the
// scenario's votes, and the runner would not know of a fault.
func refuseIfPlayed(c *cli.Context, folder string) error {
	name := c.Command.Name
	switch {
	case markOfPlay(folder).Page == "":
		return nil
	case c.IsSet("keep"):
		return usagef("%s: parley play runs this conference, and keeps what you type itself: its end says how to run that", name)
	case slices.Contains(readCommands, name), name == "view", name == "backup", name == "verify":
		return nil
	}
	return usagef("%s: parley play runs this conference, so you can only read it from here. "+
		"Type moves, faults, skip and quit at its prompt", name)
}

// howToHeal continues a sentence such as "To heal the links, ".
func (s *session) howToHeal() string {
	if s.isPlayed() {
		return "type heal at the prompt of parley play"
	}
	return "run parley heal"
}

func (p *player) Begin() (head string, err error) {
	conference, err := host.OpenConference(p.folder)
	if err != nil {
		return "", err
	}
	p.closeClient()
	if p.client, err = conference.Client(); err != nil {
		return "", err
	}
	p.page.Begin(p.client, conference.Charter)
	return "Watch   " + p.page.Address + "\n" +
		"        parley log --watch --data " + child.Quote(p.folder) + "\n" +
		"Type    Enter for the next event, a move, a fault, or help\n\n", nil
}

func (p *player) closeClient() {
	if p.client != nil {
		p.client.Close()
	}
}

func (p *player) Watch(at *sim.Pause) {
	if p.page != nil {
		p.page.Show(p.c.Context, at)
	}
}

// readLine waits for a line. Meanwhile Raft runs on, so it keeps the page up to date, and notices if a node dies.
func (p *player) readLine() (string, error) {
	ctx, stop := context.WithCancelCause(p.c.Context)
	var polls sync.WaitGroup
	polls.Go(func() {
		for host.Pause(ctx, watchPause) {
			if err := p.game.At.Err(); err != nil {
				stop(err)
			}
			p.page.Poll(ctx, p.game.Now, false)
		}
	})
	line, err := p.prompt(ctx, p.game.Rows.Time(p.game.Now)+"> ")
	stop(nil)
	polls.Wait()
	return line, err
}
