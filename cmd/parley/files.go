package main

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"unicode/utf8"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/node/textfile"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
)

// source is a valid scenario and its text.
type source struct {
	*scenarios.Scenario
	text []byte // the scenario in YAML, as it was read, but in UTF-8
}

// named returns the text for a reader that does not get the name of the file, from which the id can come.
func (s *source) named() []byte { return scenarios.WithID(s.text, s.ID) }

// read reads a scenario: a file, a scenario of the library, or "-" for standard input.
func (e *env) read(name string) (*source, error) {
	file, text, err := name, []byte(nil), error(nil)
	switch {
	case name != "-":
		file, text, err = scenarios.Open(name)
	case e.stdin == nil:
		err = errors.New("standard input can be read only once: write - for only one file")
	default:
		text, err = io.ReadAll(io.LimitReader(e.stdin, scenarios.MaxSize+1))
		e.stdin = nil
	}
	if err != nil {
		return nil, cmp.Or(checkNoRecord(name), err)
	}
	s, err := scenarios.Parse(file, text)
	if err != nil && isBackup(name) {
		return nil, checkNoRecord(name)
	}
	if err != nil && isSheet(name) && !strings.EqualFold(filepath.Ext(name), ".txt") {
		return nil, fmt.Errorf("%s is a spreadsheet, and no scenario. Make one of it with: parley import %[1]s -o NAME.yaml", name)
	}
	if err == nil && (!utf8.Valid(text) || bytes.IndexByte(text, 0) >= 0) { // traces and sweeps store the text in JSON
		saved, _ := textfile.Decode(text) // Parse has decoded it, too
		text = []byte(saved.Text)
	}
	return &source{s, text}, err
}

// load reads scenarios. If some cannot be read or have mistakes, it prints why and returns an
// error. It also prints the warnings that can change an outcome.
func (e *env) load(names ...string) ([]*source, error) {
	var all []*source
	wrong := &unusable{failure: failure{status: sim.StatusInvalid}}
	for _, name := range names {
		s, err := e.read(name)
		if err != nil {
			e.printErr("%v", err)
			wrong.files = append(wrong.files, report.Unplayed{Name: name, Err: err})
			continue
		}
		for _, w := range s.Warnings {
			if w.Misread {
				e.printErr("warning: %s", w)
			}
		}
		all = append(all, s)
	}
	if len(wrong.files) == 0 {
		return all, nil
	}
	if len(all) > 0 {
		wrong.text = "nothing was played, because not all files can be used: see the errors above"
	}
	return nil, wrong
}

// unusable is the error of load. It has the errors of the files, which are printed already.
type unusable struct {
	failure
	files []report.Unplayed
}

func (u *unusable) Unwrap() error { return &u.failure }

// loadOne reads one scenario. If the file cannot be read or has mistakes, it prints why and returns
// an error.
func (e *env) loadOne(name string) (*source, error) {
	all, err := e.load(name)
	if err != nil {
		return nil, err
	}
	return all[0], nil
}

// checkWritable returns an error if a file cannot be written. To find this out before a run, it
// empties the files that exist, and creates the others.
func checkWritable(names ...string) error {
	for _, name := range names {
		if name == "" {
			continue
		}
		if err := os.WriteFile(name, nil, 0o666); err != nil {
			return usagef("a result cannot be written: %v", err)
		}
	}
	return nil
}

// writeFile calls the function write, and saves the output in a file. If the function returns an
// error, writeFile creates no file. If the name is empty, it does nothing.
func writeFile(name string, write func(io.Writer) error) error {
	if name == "" {
		return nil
	}
	var b bytes.Buffer
	err := write(&b)
	if err == nil {
		err = os.WriteFile(name, b.Bytes(), 0o666)
	}
	if err != nil {
		return usagef("%s cannot be written: %v", name, err)
	}
	return nil
}

// createNew creates a file that must not exist yet.
func createNew(name string) (*os.File, error) {
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
	if errors.Is(err, os.ErrExist) {
		return nil, usagef("%s already exists: remove it, or name another file", name)
	}
	if err != nil {
		return nil, usagef("a result cannot be written: %v", err)
	}
	return f, nil
}

// namesOf returns the name of each item of a list.
func namesOf[T any](items []T, name func(T) string) []string {
	names := make([]string, len(items))
	for i, x := range items {
		names[i] = name(x)
	}
	return names
}

func capitalIDs(c *terms.Charter) []string {
	return namesOf(c.Capitals, func(x terms.Capital) string { return x.ID })
}

func planIDs(s *scenarios.Scenario) []string {
	return namesOf(s.Plans, func(x scenarios.Plan) string { return x.ID })
}

func procedureNames(c *terms.Charter) []string {
	return namesOf(c.Procedures, func(x terms.Procedure) string { return x.Name })
}
