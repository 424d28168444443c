package console

import (
	"io"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/charmbracelet/x/ansi"
	"github.com/schollz/progressbar/v3"
	"golang.org/x/term"

	"github.com/parley-sim/parley/sim/text"
)

// progress is a bar that shows how much of a command is done. A nil progress shows nothing.
type progress struct {
	mu      sync.Mutex // protects the other fields, because jobs can run at the same time
	bar     *progressbar.ProgressBar
	started time.Time   // when the jobs began
	parts   []float64   // the finished part of each job, from 0 to 1
	sum     float64     // the sum of parts
	timer   *time.Timer // shows the bar if no job has reported by then
	ended   bool

	out       io.Writer
	fd        int    // of out
	note      string // stands above the bar
	noteLines int    // how many lines of a note are on the screen
	isShown   bool
}

const (
	barSteps = 1000                   // the value of a full bar
	barDelay = 700 * time.Millisecond // a command that takes less time shows no bar
)

// NewProgress returns a progress bar for a number of jobs, or nil if standard error is no terminal.
func (e *Env) NewProgress(label string, jobs int) *progress {
	fd, ok := Terminal(e.Stderr)
	if !ok {
		return nil
	}
	columns, _, _ := term.GetSize(fd) // 0 after an error
	bar := progressbar.NewOptions(barSteps, progressbar.OptionSetWriter(e.Stderr), progressbar.OptionSetDescription(label),
		progressbar.OptionSetWidth(barWidth(label, columns)),
		progressbar.OptionThrottle(100*time.Millisecond), progressbar.OptionClearOnFinish())
	p := &progress{bar: bar, started: time.Now(), parts: make([]float64, jobs), out: e.Stderr, fd: fd}
	p.timer = time.AfterFunc(barDelay, p.show)
	return p
}

// barWidth returns the width of a bar in a terminal with some columns, which are 0 if unknown. It leaves room for
// the ^C that the terminal echoes. If that wrapped to a new line, erase would miss the first line of the note.
func barWidth(label string, columns int) int {
	const widest = 30
	if columns == 0 {
		return widest
	}
	besides := len(label) + len(" 100% ||  [10m10s:10m10s] ^C ")
	return max(1, min(widest, columns-besides))
}

// show draws the bar as it is.
func (p *progress) show() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.ended {
		p.isShown = true
		p.drawNote()
	}
}

// SetNote replaces the text above the bar. A terminal that cannot move its cursor shows no such text.
func (p *progress) SetNote(note string) {
	if p == nil || !enableColours(p.fd) || os.Getenv("TERM") == "dumb" {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.note = note
	if p.isShown && !p.ended {
		p.drawNote()
	}
}

// drawNote draws the note, and the bar below it.
func (p *progress) drawNote() {
	p.erase()
	if p.note != "" {
		width, _, err := term.GetSize(p.fd)
		if err != nil || width < 2 {
			width = text.DefaultWidth
		}
		// Wrapped here, since erase must know the number of lines.
		lines := wrapNote(text.Clean(p.note), min(width-1, MaxWidth)) + "\n"
		p.noteLines = strings.Count(ansi.Hardwrap(lines, width, true), "\n") // the terminal breaks a long command
		_, _ = io.WriteString(p.out, lines)
	}
	if drawn := p.bar.String(); drawn != "" { // the bar would not draw itself again so soon
		_, _ = io.WriteString(p.out, drawn)
		return
	}
	_ = p.bar.RenderBlank()
}

// eraseLineAbove erases only one line. If all below the top line were erased at once, tmux would keep it in its history.
const eraseLineAbove = "\r" + ansi.CUU1 + ansi.EraseEntireLine

// erase removes the bar and the note from the screen.
func (p *progress) erase() {
	_ = p.bar.Clear()
	if p.noteLines > 0 {
		_, _ = io.WriteString(p.out, ansi.EraseEntireLine) // a ^C can stand after the bar
	}
	_, _ = io.WriteString(p.out, strings.Repeat(eraseLineAbove, p.noteLines))
	p.noteLines = 0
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
	p.erase()
}
