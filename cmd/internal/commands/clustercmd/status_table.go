package clustercmd

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node/host"
)

// statusRows returns the table of the nodes, with its head. Scripts count the columns, so new ones go last.
func statusRows(s *connect.Session, capitals []host.Machine) [][]string {
	rows := [][]string{{"CAPITAL", "ROLE", "STATE", "PID", "APPLIED", "STATE HASH", "API", "TERM", "LAST", "COMMIT"}}
	for i := range capitals {
		x := &capitals[i]
		row := []string{x.ID, cmp.Or(string(x.Role), "-"), x.State, "-", "-", "-", cmp.Or(strings.TrimPrefix(x.API, "https://"), "-"), "-", "-", "-"}
		if x.CutOff && (x.Why == "" || x.State == host.Waiting) {
			row[2] = "cut-off" // one word, for programs that count columns
		}
		if x.Answered() {
			row[3], row[4], row[5] = fmt.Sprint(x.PID), fmt.Sprint(x.AppliedIndex), x.StateHash[:min(10, len(x.StateHash))]
			row[7], row[8], row[9] = fmt.Sprint(x.RaftTerm), fmt.Sprint(x.LastIndex), fmt.Sprint(x.CommitIndex)
		}
		if pid := hangingPID(s, x); pid > 0 {
			row[3] = fmt.Sprint(pid)
		}
		rows = append(rows, row)
	}
	blankEqualRoles(rows[1:])
	return rows
}

// hangingPID returns the id of a node's process if it runs here but does not answer, and 0 otherwise.
func hangingPID(s *connect.Session, x *host.Machine) int {
	if !x.Hangs && x.State != host.Paused {
		return 0
	}
	return connect.PIDOf(s.Configs, x.ID)
}

// dispensable has the columns that a narrow terminal lacks, in the order in which they go.
var dispensable = []string{"API", "PID", "STATE HASH", "ROLE", "LAST", "COMMIT", "TERM", "APPLIED"}

// nodeTable lays out a table of nodes. A terminal gets what fits the width and says something. A script gets
// all columns, because it counts them.
func nodeTable(e *console.Env, rows [][]string, width int) string {
	if _, onTerminal := console.Terminal(e.Stdout); !onTerminal {
		return console.Table(rows)
	}
	dropEmptyRoles(rows)
	for _, name := range dispensable {
		if widestLine(console.Table(rows)) > width {
			dropColumn(rows, name)
		}
	}
	return console.Table(rows)
}

// blankEqualRoles replaces the roles by "-" if all are the same. A scenario that names no roles gives
// all capitals that of a mediator, even the parties.
func blankEqualRoles(rows [][]string) {
	var withRole [][]string
	for _, row := range rows {
		if row[1] != "-" && row[1] != host.Expelled {
			withRole = append(withRole, row)
		}
	}
	if slices.ContainsFunc(withRole, func(row []string) bool { return row[1] != withRole[0][1] }) {
		return
	}
	for _, row := range withRole {
		row[1] = "-"
	}
}

// dropEmptyRoles drops the column ROLE if it has only dashes.
func dropEmptyRoles(rows [][]string) {
	column := slices.Index(rows[0], "ROLE")
	if column >= 0 && !slices.ContainsFunc(rows[1:], func(row []string) bool { return row[column] != "-" }) {
		dropColumn(rows, "ROLE")
	}
}

func dropColumn(rows [][]string, name string) {
	column := slices.Index(rows[0], name)
	if column < 0 {
		return
	}
	for i := range rows {
		rows[i] = slices.Delete(rows[i], column, column+1)
	}
}

func widestLine(lines string) (width int) {
	for line := range strings.SplitSeq(lines, "\n") {
		width = max(width, ansi.StringWidth(line))
	}
	return width
}
