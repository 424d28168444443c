package playcmd

import (
	"context"
	"os"
	"path/filepath"
	"sync"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

func (p *player) mark() error {
	mark := connect.PlayMark{Page: p.page.Address, InDays: p.game.Script.Own.Dating == model.DayNumbers}
	mark.UsesSeconds = p.game.Script.Own.UsesSeconds
	return os.WriteFile(filepath.Join(p.folder, connect.PlayedFile), []byte(console.JSONLine(mark)), 0o600)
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
		"        " + advice.Line("log", "--watch", "--data", p.folder) + "\n" +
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
		for host.Pause(ctx, connect.WatchPause) {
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
