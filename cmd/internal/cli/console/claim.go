package console

import (
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// Kind says what a command writes to an output file.
type Kind int

const (
	Document Kind = iota // something that people edit, such as a briefing or a table
	Scenario
	Page
	Trace
	JUnit
	Schema
	Backup
)

// beginnings has a pattern for each kind that can be told by its start. The patterns are narrow: they must match
// neither a briefing, nor a user's own schema, nor a text that quotes one of these files.
var beginnings = map[Kind]string{
	Trace:  `^\{"parley":"trace"`,
	JUnit:  `^(<\?xml[^>]*>)?\s*<testsuites`,
	Schema: `^\{[^{]*"\$id": "https://github\.com/parley-sim/parley/scenarios/schema\.json"`,
	Backup: `^\{"format":"parley-backup"`,
}

// output is a file that the command is going to write.
type output struct {
	name       string
	kind       Kind
	isReplaced bool // the command has written it already
}

// Reserve returns why a file cannot be an output: it is not writable, it looks like one of the inputs, or it is
// another output. Call it once for each output, before any slow work. An empty name stands for no output.
// It changes nothing: [Env.WriteBytes] keeps a copy of the old file when that is needed.
func (e *Env) Reserve(name string, kind Kind, inputs ...string) error {
	if err := e.addOutput(name, kind); err != nil {
		return err
	}
	return checkOutput(name, kind, inputs)
}

// ReserveName keeps other outputs away from a file that the command creates or appends to by itself.
func (e *Env) ReserveName(name string) error { return e.addOutput(name, Document) }

// ReserveJUnit reserves a file for a JUnit report and empties it, so that even a killed run leaves no stale report.
func (e *Env) ReserveJUnit(name string, inputs ...string) error {
	if err := e.Reserve(name, JUnit, inputs...); err != nil || IsStream(name) {
		return err
	}
	return e.WriteBytes(name, nil)
}

// Claim is for a file that the caller is about to replace with different bytes, without [Env.WriteBytes].
// It checks the file, and keeps a copy at once if a person may have written it.
func (e *Env) Claim(name string, kind Kind) error {
	if err := checkOutput(name, kind, nil); err != nil || !needsCopy(name, kind) {
		return err
	}
	return e.keepCopy(name)
}

func (e *Env) addOutput(name string, kind Kind) error {
	if name == "" || IsStream(name) {
		return nil
	}
	if e.outputAt(name) != nil {
		return Usagef("two outputs would be written to %s; use a different file for each", name)
	}
	e.outputs = append(e.outputs, &output{name: name, kind: kind})
	return nil
}

func (e *Env) outputAt(name string) *output {
	for _, o := range e.outputs {
		if sameTarget(name, o.name) {
			return o
		}
	}
	return nil
}

func checkOutput(name string, kind Kind, inputs []string) error {
	if name == "" || IsStream(name) {
		return nil
	}
	if err := probeFile(name); err != nil {
		return Usagef("cannot write %s: %v", name, err)
	}
	switch {
	case !hasContent(name):
		return nil
	case slices.ContainsFunc(inputs, func(input string) bool { return SameFile(name, input) }):
		return Usagef("the output would overwrite the input file %s; choose another output file", name)
	case kind != Scenario && looksLikeInput(name, inputs) && needsCopy(name, kind):
		return Usagef("the output would overwrite %s, which appears to be an input file; choose another output file", name)
	}
	return nil
}

// keepBeforeReplacing keeps a copy of a reserved file before different bytes replace it for the first time.
func (e *Env) keepBeforeReplacing(name string) error {
	o := e.outputAt(name)
	if o == nil || o.isReplaced || IsStream(name) {
		return nil
	}
	if needsCopy(name, o.kind) {
		if err := e.keepCopy(name); err != nil {
			return err
		}
	}
	o.isReplaced = true
	return nil
}

func hasContent(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.Size() > 0 && !IsStream(name)
}

// needsCopy reports whether a person may have written a file.
func needsCopy(name string, kind Kind) bool {
	if kind.hasChecksum() {
		return hasContent(name) && !isUnedited(name)
	}
	return hasContent(name) && !IsEarlierOutput(name, kind)
}

// IsEarlierOutput reports whether the first kilobyte of a file shows that it is generated output of this kind.
func IsEarlierOutput(name string, kind Kind) bool {
	pattern, known := beginnings[kind]
	if !known || IsStream(name) {
		return false
	}
	f, err := os.Open(name)
	if err != nil {
		return false
	}
	defer func() { _ = f.Close() }()
	start, err := io.ReadAll(io.LimitReader(f, 1024))
	return err == nil && regexp.MustCompile(pattern).Match(start)
}

// looksLikeInput reports whether a flag has probably swallowed an argument, as in --csv *.zip.
func looksLikeInput(name string, inputs []string) bool {
	ext := strings.ToLower(filepath.Ext(name))
	if ext == "" || ext == ".csv" {
		return false
	}
	hasSameExt := func(input string) bool { return strings.EqualFold(filepath.Ext(input), ext) }
	return IsYAML(name) || slices.ContainsFunc(inputs, hasSameExt)
}

// IsYAML reports whether a file has the name of a scenario.
func IsYAML(name string) bool {
	ext := strings.ToLower(filepath.Ext(name))
	return ext == ".yaml" || ext == ".yml"
}
