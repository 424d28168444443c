package console

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"os/signal"
	"strings"
	"sync"
	"syscall"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/sim/report/chart"
	"github.com/parley-sim/parley/sim/text"
)

// PrintErr writes a text to standard error, with one newline at the end. On a terminal, it wraps the text.
func (e *Env) PrintErr(format string, args ...any) {
	message := text.Clean(fmt.Sprintf(format, args...))
	if e.IsRepeat(message) {
		return
	}
	width := math.MaxInt
	if fd, ok := Terminal(e.Stderr); ok {
		width = widthOf(fd)
	}
	_, _ = fmt.Fprintln(e.Stderr, wrapMessage(message, width))
}

// SuppressRepeats makes [Env.PrintErr] print each message only once, until stop is called.
func (e *Env) SuppressRepeats() (stop func()) {
	e.printed = new(sync.Map)
	return func() { e.printed = nil }
}

// IsRepeat notes that a warning is about to be printed, and reports whether [Env.SuppressRepeats] leaves it out.
func (e *Env) IsRepeat(warning string) bool {
	if e.printed == nil {
		return false
	}
	_, isRepeat := e.printed.LoadOrStore(warning, true)
	return isRepeat
}

// Notices returns a writer that prints each write as [Env.PrintErr] does.
func (e *Env) Notices() io.Writer { return noticeWriter{e} }

type noticeWriter struct{ e *Env }

func (w noticeWriter) Write(b []byte) (int, error) {
	w.e.PrintErr("%s", b)
	return len(b), nil
}

// Print writes to standard output.
func (e *Env) Print(format string, args ...any) error {
	if _, err := fmt.Fprintf(e.Stdout, format, args...); err != nil {
		return fmt.Errorf("cannot write to standard output: %w", err)
	}
	return nil
}

// PrintJSON writes a value to standard output as indented JSON.
func (e *Env) PrintJSON(v any) error {
	enc := json.NewEncoder(e.Stdout)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", "  ")
	if err := enc.Encode(v); err != nil {
		return fmt.Errorf("cannot write JSON to standard output: %w", err)
	}
	return nil
}

// Output prints a result: as JSON with --json, and otherwise as text.
func (e *Env) Output(c *cli.Context, v any, text string) error {
	if c.Bool("json") {
		return e.PrintJSON(v)
	}
	return e.Print("%s", text)
}

// OutputCharts prints the sections as text or, with --json, v as JSON. With --html, it also writes
// the sections to a page.
func (e *Env) OutputCharts(c *cli.Context, v any, title string, sections []chart.Section) error {
	var text strings.Builder
	return errors.Join(chart.Text(&text, e.Style(c), title, sections...),
		e.WriteFile(c.String("html"), func(w io.Writer) error { return chart.Page(w, title, sections...) }),
		e.Output(c, v, text.String()))
}

// OutliveReaders lets this process go on if the reader of its output or its log ends, as in
// parley node | tee. By default, the next line would end the process with SIGPIPE.
func (e *Env) OutliveReaders() {
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE) // unlike signal.Ignore, this is not inherited
	e.Stdout = lossyWriter{e.Stdout}
}

// lossyWriter drops what cannot be written.
type lossyWriter struct{ to io.Writer }

func (w lossyWriter) Write(b []byte) (int, error) {
	_, _ = w.to.Write(b)
	return len(b), nil
}

// PrintOrCreate prints a text or, with -o, writes it to a new file.
func (e *Env) PrintOrCreate(c *cli.Context, text string) error {
	if c.String("out") == "" {
		return e.Print("%s", text)
	}
	return WriteNew(c.String("out"), text)
}

func JSONLine(v any) string {
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false)
	_ = enc.Encode(v) // a status can always be encoded
	return b.String()
}
