package report

import (
	"strings"

	"github.com/charmbracelet/x/ansi"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/sim/text"
)

// How much of its standard error is shown for a program that failed.
const (
	crashLines   = 20
	crashColumns = 300
)

// cleanLog returns a program's standard error without what a terminal would take for a command.
func cleanLog(log string) string {
	lines := strings.Split(strings.ToValidUTF8(log, "?"), "\n")
	for i, line := range lines {
		lines[i] = text.Clean(ansi.Strip(line)) // by line, so that an unfinished escape code hides no more
	}
	return strings.Join(lines, "\n")
}

// lastLines returns the end of a program's standard error.
func lastLines(log string) string {
	lines := strings.Split(cleanLog(log), "\n")
	lines = lines[max(0, len(lines)-crashLines):]
	for i, line := range lines {
		if r := []rune(line); len(r) > crashColumns {
			lines[i] = string(r[:crashColumns]) + "…"
		}
	}
	return strings.Join(lines, "\n")
}

// quotedLog returns the lines of a clean log, each after a bar, so that none passes for a line of Parley.
func quotedLog(log string) []string {
	if log == "" {
		return nil
	}
	return terse.Each(strings.Split(log, "\n"), func(line string) string { return "| " + line })
}

// logs writes the standard error of programs: of all with run.Verbose, else the end of that of one that failed.
func (p *page) logs(run *Run) {
	for _, x := range run.Report.Programs {
		program := p.words.Whose(x.Capital) + " program"
		switch {
		case x.Log == "":
		case run.Verbose:
			p.section("Standard error from " + program)
			p.log(politics, cleanLog(x.Log))
		case x.Fault != "":
			p.section("Standard error from " + program + " (last lines)")
			p.log(politics, lastLines(x.Log))
		}
	}
}

// log writes a clean log. Its lines are not wrapped, since a stack trace needs its indentation.
func (p *page) log(indent, log string) {
	for _, line := range quotedLog(log) {
		p.Line(indent + line)
	}
}

// logsObject returns, with run.Verbose, the standard error of each program by its capital.
func logsObject(run *Run) map[string]string {
	logs := map[string]string{}
	for _, x := range run.Report.Programs {
		if run.Verbose && x.Log != "" {
			logs[x.Capital] = cleanLog(x.Log)
		}
	}
	return logs
}
