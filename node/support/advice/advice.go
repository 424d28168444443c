// Package advice makes the commands that Parley advises a user to paste into a shell, and keeps them whole
// when text is wrapped. It knows nothing about what the commands do.
// This package serves the parley command. To run a node, use [github.com/parley-sim/parley/node/host].
//
// Pass each argument as it is, without quotes:
//
//	fmt.Errorf("the cluster is down. To start it, run %s", advice.Command("up", "--data", folder))
//	e.Print("Next:\n  %s\n", advice.Line("run", advice.File(name)))
//
// The results are plain text, which can go into an error, JSON, a page or a log. The mark is kept beside the text:
// this process remembers the commands that it has made, and [Wrap] keeps exactly those whole. So no output
// can show a mark, and no text of a user can forge or end one. Do not change a command after it is made.
//
// A mark does not reach another process. A fixed mention of a few words, such as "parley restore --help", needs none,
// because [Wrap] breaks no quotation that fits a line. A node does not know with which flags a reader has chosen the
// cluster, so its texts say in words what to do, or point to a command's help.
package advice

import (
	"slices"
	"strings"
	"sync"

	"github.com/parley-sim/parley/node/support/child"
)

// Command returns the parley command with these arguments, for use inside a sentence: see [Quoted].
func Command(arguments ...string) string { return Quoted(child.ShellLine(arguments...)) }

// Line returns the parley command with these arguments, without quotation marks. It must end its line.
func Line(arguments ...string) string { return Bare(child.ShellLine(arguments...)) }

// Quoted marks a shell line whose arguments are quoted already, and puts it in quotation marks. A line that
// contains a quotation mark gets a line of its own instead, since a reader could not tell where it ends.
func Quoted(line string) string {
	if strings.Contains(line, `"`) {
		return "\n" + indent + Bare(line) + "\n"
	}
	return remember(mark{text: `"` + line + `"`, line: line})
}

// Bare is like [Quoted], but returns the line as it is.
func Bare(line string) string { return remember(mark{text: line, line: line}) }

// IsCommand reports whether a line has only a marked command, with or without an indent.
func IsCommand(line string) bool {
	line = strings.TrimLeft(line, " ")
	made.RLock()
	defer made.RUnlock()
	return slices.ContainsFunc(made.marks, func(m mark) bool { return m.line == line })
}

// File returns the name of a file or directory as an argument that cannot be taken for a flag.
func File(name string) string {
	if strings.HasPrefix(name, "-") && name != "-" {
		return "./" + name
	}
	return name
}

// indent begins a command on a line of its own.
const indent = "  "

// mark is a command that this process has made.
type mark struct {
	text string // as it stands in a sentence
	line string // as a shell reads it
}

// maxMarks bounds the memory of a server. It is far more than the commands of one output.
const maxMarks = 1024

// made has the latest marks, the oldest first.
var made struct {
	sync.RWMutex
	marks []mark
}

// remember notes a mark, and returns its text.
func remember(m mark) string {
	if m.line == "" {
		return ""
	}
	made.Lock()
	defer made.Unlock()
	others := slices.DeleteFunc(made.marks, func(old mark) bool { return old == m })
	made.marks = append(others[max(0, len(others)+1-maxMarks):], m)
	return m.text
}

// firstMark returns the first marked command in a text, and its offset, which is -1 if there is none.
// Of two commands that begin at the same place, it returns the longer one.
func firstMark(text string) (first mark, at int) {
	made.RLock()
	defer made.RUnlock()
	at = -1
	for _, m := range made.marks {
		i := m.index(text)
		if i >= 0 && (at < 0 || i < at || i == at && len(m.text) > len(first.text)) {
			first, at = m, i
		}
	}
	return first, at
}

// index returns the offset of the command in a text, or -1. Without quotation marks, it must be whole words.
func (m mark) index(text string) int {
	isGap := func(i int) bool { return i < 0 || i == len(text) || text[i] == ' ' || text[i] == '\n' }
	endsWord := func(i int) bool { return isGap(i) || text[i] == '.' && isGap(i+1) }
	for from := 0; ; from++ {
		i := strings.Index(text[from:], m.text)
		if i < 0 {
			return -1
		}
		from += i
		if m.text != m.line || isGap(from-1) && endsWord(from+len(m.text)) {
			return from
		}
	}
}
