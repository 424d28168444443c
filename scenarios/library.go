package scenarios

import (
	"embed"
	_ "embed"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
)

//go:embed talks/*.yaml votes/*.yaml ceasefires/*.yaml raft/*.yaml class/* examples/march-truce.yaml
var library embed.FS

//go:embed schema.json
var schema []byte

// Schema returns the JSON Schema (2020-12) of scenario files. It describes every key.
func Schema() []byte { return slices.Clone(schema) }

// Library lists the ids of the scenarios in the library, sorted, without [Ceasefires],
// [ForClass], those about Raft and the first example, march-truce.
func Library() []string {
	return slices.Sorted(slices.Values(slices.Concat(idsIn(talks), idsIn(votes))))
}

// All lists the ids of all scenarios in the library.
func All() []string {
	return slices.Concat(idsIn(examples), Library(), Ceasefires(), ForClass(), idsIn(aboutRaft))
}

// Ceasefires lists the ids of the scenarios about ceasefires of the past, sorted.
func Ceasefires() []string { return idsIn(ceasefires) }

// ForClass lists the ids of the scenarios for a class of students, sorted. Their capitals are
// invented.
func ForClass() []string { return idsIn(forClass) }

// Shelf is a part of the library whose scenarios are equally close to real events.
type Shelf struct {
	Name  string   `json:"name"`  // "signed", "hypothetical", "invented" or "raft"
	Title string   `json:"title"` // a heading for lists
	IDs   []string `json:"ids"`   // its scenarios; those of [ForClass] come last
}

// Shelves groups the scenarios of [All] for lists, so that nobody takes a hypothesis for history.
func Shelves() []Shelf {
	return []Shelf{
		{"signed", "Signed: real agreements, and what followed", Ceasefires()},
		{"hypothetical", "Hypothetical: real talks, with assumed moves", append(idsIn(examples), idsIn(talks)...)},
		{"invented", "Invented: made-up votes and parties", append(idsIn(votes), ForClass()...)},
		{"raft", "Raft: made-up talks that test logs and elections", idsIn(aboutRaft)},
	}
}

// Notes returns the teacher's notes on a scenario for a class, as Markdown, or "" if there are
// none.
func Notes(id string) string {
	notes, _ := library.ReadFile(path.Join(forClass, id+".md"))
	return string(notes)
}

// The folders of the built-in scenarios.
const (
	talks      = "talks"
	votes      = "votes"
	ceasefires = "ceasefires"
	forClass   = "class"
	aboutRaft  = "raft"
	examples   = "examples"
)

var folders = []string{talks, votes, ceasefires, forClass, aboutRaft, examples}

// idsIn lists the ids of the scenarios in a folder of the library, sorted.
func idsIn(folder string) []string {
	files, _ := library.ReadDir(folder) // cannot fail, because the folder is in the binary; the list is sorted
	var ids []string
	for _, f := range files {
		if id, ok := strings.CutSuffix(f.Name(), ".yaml"); ok {
			ids = append(ids, id)
		}
	}
	return ids
}

// Open returns the name and the text of a scenario file, for [parser.Parse]. If there is no file with the
// given name, Open looks for a scenario of the library, such as "one-month-truce" or
// "scenarios/talks/one-month-truce.yaml". If there is neither, the error suggests a similar name, or says
// how to list the library.
func Open(name string) (file string, src []byte, err error) {
	src, err = readFile(name)
	if err == nil {
		return name, src, nil
	}
	id := strings.TrimSuffix(filepath.ToSlash(name), ".yaml")
	id = strings.TrimPrefix(path.Clean(id), "scenarios/")
	if folder, rest, ok := strings.Cut(id, "/"); ok && slices.Contains(folders, folder) {
		id = rest
	}
	if b := BuiltIn(id); b != nil {
		return id + ".yaml", b, nil
	}
	if !errors.Is(err, fs.ErrNotExist) {
		return "", nil, fmt.Errorf("cannot read the scenario: %w", err)
	}
	hint := `. To list the built-in scenarios, run "parley scenarios"`
	if near := similar(name); near != "" {
		hint = `; did you mean "` + near + `"?`
	}
	return "", nil, fmt.Errorf("no file or built-in scenario named %q%s", name, hint)
}

// BuiltIn returns the text of the built-in scenario with an id, or nil if there is none. Unlike [Open], it reads no file.
func BuiltIn(id string) []byte {
	for _, folder := range folders {
		if text, err := library.ReadFile(path.Join(folder, id+".yaml")); err == nil {
			return text
		}
	}
	return nil
}

// similar returns what a wrong name was most likely meant to be: the name of a file in the same
// folder, or of a scenario of the library. It returns "" if no name is similar.
func similar(name string) string {
	// Notepad and TextEdit add an ending of their own, which Windows and macOS then hide.
	for _, base := range []string{name, strings.TrimSuffix(name, ".yml") + ".yaml", strings.TrimSuffix(name, ".yaml")} {
		for _, ending := range []string{"", ".txt", ".yml", ".rtf", ".docx"} {
			if info, err := os.Stat(base + ending); err == nil && !info.IsDir() {
				return base + ending
			}
		}
	}
	all, folder := All(), filepath.Dir(name)
	known := all
	files, _ := fs.Glob(os.DirFS(folder), "*.yaml") // an error would mean that the pattern is wrong
	for _, file := range files {
		known = append(known, strings.TrimSuffix(file, ".yaml"))
	}
	near := syntax.Nearest(strings.TrimSuffix(filepath.Base(name), ".yaml"), known)
	if near == "" || slices.Contains(all, near) {
		return near
	}
	return filepath.Join(folder, near+".yaml")
}

// readFile reads a file. It reads at most one byte more than MaxSize: that is enough for [parser.Parse] to
// reject the file as too large.
func readFile(name string) (src []byte, err error) {
	if info, err := os.Stat(name); err == nil && info.IsDir() {
		return nil, fmt.Errorf("%q is a directory; specify a scenario file in it", name)
	}
	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	return io.ReadAll(io.LimitReader(f, syntax.MaxSize+1))
}

// Starter is a small scenario to begin one's own with. It has no id, so it can be saved under any name.
const Starter = `# An invented negotiation. Edit it, and run it again.
format: 2
title: A truce on the river

# Each capital is a party to the talks, and runs one Raft node.
capitals: [north, south, isle]

# Who votes, and for how long. Other rules: majority, or a share such as 2/3.
# With those, add veto: [south] to let one capital block a plan on its own.
procedure: {members: [north, south], rule: unanimous, window: 5d}

# You can give the terms any names and values.
plans:
  truce: {title: The truce, terms: {buffer: 20 km, monitors: UN}, lasts: 60d}

# Day 1 is the start. Add a time with "day 3 12:00". Amending restarts the vote.
script:
  - {at: day 1, propose: truce, by: isle}
  - {at: day 2, veto: truce, citing: buffer, by: south}
  - {at: day 3, amend: truce, set: {buffer: 10 km}, by: isle}
  # The partition delays South's consent. With "for: 5d", it arrives too late.
  - {at: day 4, partition: [[north, isle], [south]], for: 2d}
  - {at: day 5, consent: truce, by: [north, south]}

# The run fails unless this is true. To expect a lost vote, use outcome: failed.
expect:
  - {plan: truce, outcome: adopted}
`

// CheatSheet returns one page of plain text with what a first scenario needs.
func CheatSheet() string { return message.Sheet }
