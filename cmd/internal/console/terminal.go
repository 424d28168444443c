package console

import (
	"cmp"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/schollz/progressbar/v3"
	"github.com/urfave/cli/v2"
	"golang.org/x/term"

	"github.com/parley-sim/parley/sim/report/text"
)

// MaxWidth is the greatest width of text on a terminal, in columns, unless --width is given. Longer
// lines are hard to read.
const MaxWidth = 100

// Terminal returns the file descriptor of a stream, and whether the stream is a terminal.
func Terminal(stream any) (fd int, ok bool) {
	f, is := stream.(interface{ Fd() uintptr })
	if !is {
		return 0, false
	}
	fd = int(f.Fd())
	return fd, term.IsTerminal(fd)
}

// Style returns the largest width of a command's lines, and whether the text has colours. The
// environment variable NO_COLOR switches the colours off, but not with --color always: see
// https://no-color.org.
func (e *Env) Style(c *cli.Context) text.Options {
	o := text.Options{Width: cmp.Or(c.Int("width"), text.DefaultWidth), Colour: c.String("color") == "always"}
	fd, ok := Terminal(e.Stdout)
	if o.Piped = !ok; o.Piped {
		return o
	}
	if w, _, err := term.GetSize(fd); err == nil && w > 0 && c.Int("width") == 0 {
		o.Width = min(w, MaxWidth)
	}
	if shown := enableColours(fd); c.String("color") == "auto" {
		o.Colour = shown && os.Getenv("NO_COLOR") == "" && os.Getenv("TERM") != "dumb"
	}
	return o
}

// Table aligns the cells of rows in columns, by their widths on a terminal.
func Table(rows [][]string) string {
	widths := map[int]int{}
	for _, row := range rows {
		for i := 0; i < len(row)-1; i++ {
			widths[i] = max(widths[i], text.Columns(row[i]))
		}
	}
	var b strings.Builder
	for _, row := range rows {
		for i, cell := range row {
			if i < len(row)-1 {
				cell = text.Pad(cell, widths[i]+2, false)
			}
			b.WriteString(cell)
		}
		b.WriteString("\n")
	}
	return b.String()
}

// progress is a bar that shows how much of a command is done. A nil progress shows nothing.
type progress struct {
	mu      sync.Mutex // protects the other fields, because jobs can run at the same time
	bar     *progressbar.ProgressBar
	started time.Time   // when the jobs began
	parts   []float64   // the finished part of each job, from 0 to 1
	sum     float64     // the sum of parts
	timer   *time.Timer // shows the bar if no job has reported by then
	ended   bool
}

const (
	barSteps = 1000                   // the value of a full bar
	barDelay = 700 * time.Millisecond // a command that takes less time shows no bar
)

// NewProgress returns a progress bar for a number of jobs, or nil if standard error is no terminal.
func (e *Env) NewProgress(label string, jobs int) *progress {
	if _, ok := Terminal(e.Stderr); !ok {
		return nil
	}
	bar := progressbar.NewOptions(barSteps, progressbar.OptionSetWriter(e.Stderr), progressbar.OptionSetDescription(label),
		progressbar.OptionSetWidth(30), progressbar.OptionThrottle(100*time.Millisecond), progressbar.OptionClearOnFinish())
	p := &progress{bar: bar, started: time.Now(), parts: make([]float64, jobs)}
	p.timer = time.AfterFunc(barDelay, p.show)
	return p
}

// show draws the bar as it is.
func (p *progress) show() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.ended {
		_ = p.bar.RenderBlank()
	}
}

// Set sets the finished part of a job, from 0 to 1.
func (p *progress) Set(job int, part float64) {
	if p == nil || part <= 0 {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.sum += part - p.parts[job]
	p.parts[job] = part
	if !p.ended && time.Since(p.started) > barDelay {
		_ = p.bar.Set(int(p.sum / float64(len(p.parts)) * barSteps))
	}
}

// Done removes the bar from the terminal.
func (p *progress) Done() {
	if p == nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.ended = true // work that was abandoned at Ctrl-C can still report
	p.timer.Stop()
	_ = p.bar.Clear()
}
