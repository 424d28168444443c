package webpage

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/web/page"
	"github.com/parley-sim/parley/sim/trace"
)

// AudienceOf returns what the flags leave out of a page.
func AudienceOf(c *cli.Context) page.Run {
	return page.Run{NoMachines: c.Bool("no-machines"), For: c.String("for")}
}

// WritePage writes a page that shows one run, or two side by side. When the page opens, it shows
// the run at the given moment: see [momentOf]. If moment is "", it shows the end.
func WritePage(ctx context.Context, e *console.Env, path, moment string, audience page.Run, runs []*trace.Run) error {
	b, err := PageOf(ctx, e, moment, audience, runs)
	if err != nil {
		return err
	}
	return e.WriteFile(path, func(w io.Writer) error {
		_, err := b.WriteTo(w)
		return err
	})
}

func PageOf(ctx context.Context, e *console.Env, moment string, audience page.Run, runs []*trace.Run) (*bytes.Buffer, error) {
	var shown []*page.Run
	for _, run := range runs {
		shown = append(shown, &page.Run{Run: run, NoMachines: audience.NoMachines, For: console.PartyOf(audience.For, run.Scenario)})
	}
	return console.Await(ctx, e, "preparing the page", func() (*bytes.Buffer, error) {
		var b bytes.Buffer
		return &b, page.Write(&b, moment, shown...)
	})
}

// PortError says what to do if a page cannot have its port.
func PortError(err error) error {
	if op := (*net.OpError)(nil); errors.As(err, &op) && op.Op == "listen" {
		return console.Usagef("view: %v; choose another port with --port", err)
	}
	return err
}

func NoOpenFlag() cli.Flag {
	return console.BoolFlag("no-open", "do not open a browser; only print the page's address")
}

// ShowUntilInterrupted prints a text, opens a page in the browser unless --no-open is given, and
// waits until the command is interrupted.
func ShowUntilInterrupted(e *console.Env, c *cli.Context, text, address string) error {
	if err := e.Print("%s", text); err != nil {
		return err
	}
	if !c.Bool("no-open") {
		OpenInBrowser(c.Context, address)
	}
	<-c.Context.Done()
	return nil
}
