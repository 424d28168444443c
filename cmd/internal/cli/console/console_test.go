package console

import (
	"bytes"
	"context"
	"errors"
	"flag"
	"io"
	"strings"
	"testing"

	"github.com/urfave/cli/v2"
)

func TestOutputWithoutTerminal(t *testing.T) {
	for _, c := range []struct {
		flags  string
		colour bool
		width  int
	}{{"", false, 80}, {"--color auto", false, 80}, {"--color always --width 60", true, 60}, {"--color never", false, 80}} {
		e := &Env{Stdout: &bytes.Buffer{}, Stderr: &bytes.Buffer{}}
		set := flag.NewFlagSet("", flag.ContinueOnError)
		for _, f := range WithText() {
			if err := f.Apply(set); err != nil {
				t.Fatal(err)
			}
		}
		if err := set.Parse(strings.Fields(c.flags)); err != nil {
			t.Fatal(err)
		}
		if o := e.Style(cli.NewContext(nil, set, nil)); o.Colour != c.colour || o.Width != c.width {
			t.Errorf("flags %q: got %+v, want colour %v and width %d", c.flags, o, c.colour, c.width)
		}
		if e.NewProgress("playing", 1) != nil {
			t.Error("newProgress returned a progress bar, although there is no terminal")
		}
	}
}

func TestAwaitDoesNotWaitAfterCtrlC(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	_, err := Await(ctx, &Env{Stderr: io.Discard}, "working", func() (int, error) {
		cancel()
		<-t.Context().Done()
		return 0, nil
	})
	if !errors.Is(err, context.Canceled) {
		t.Errorf("got the error %v, want that of the context", err)
	}
}
