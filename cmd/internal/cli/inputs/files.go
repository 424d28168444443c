package inputs

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/worker"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
)

// Source is a valid scenario and its text.
type Source struct {
	*model.Scenario
	Text []byte // the scenario in YAML, as it was read, but in UTF-8

	Original *Source // without the steps of --with; nil if there are none

	Earlier   *Source        // as format 1, if the file has no "format" line and 0.20.0 read it so; Text then has that line added
	AsWritten *worker.Result // the run on nodes, if the check of the format needed it

	Vote *edit.ChangedVote // what --rule, --veto and --window have changed; nil without these flags
}

// Named returns the text for a reader that does not get the name of the file, from which the id can come.
func (s *Source) Named() []byte { return edit.WithID(s.Text, s.ID) }

// Read reads a scenario: a file, a scenario of the library, or "-" for standard input.
func Read(e *console.Env, name string) (*Source, error) {
	file, text, err := name, []byte(nil), error(nil)
	switch {
	case name != "-":
		file, text, err = scenarios.Open(name)
	case e.Stdin == nil:
		err = errors.New(`standard input can be read only once; use "-" for only one file`)
	default:
		text, err = io.ReadAll(io.LimitReader(e.Stdin, scenarios.MaxSize+1))
		e.Stdin = nil
	}
	if err != nil {
		return nil, cmp.Or(CheckNoRecord(name), err)
	}
	s, err := scenarios.Parse(file, text)
	if err != nil && IsBackup(name) {
		return nil, CheckNoRecord(name)
	}
	if err != nil && IsSheet(name) && !strings.EqualFold(filepath.Ext(name), ".txt") {
		return nil, fmt.Errorf("%s is a spreadsheet, not a scenario. To convert it, run: %s",
			name, advice.Line("import", advice.File(name), "-o", "NAME.yaml"))
	}
	if err == nil && (!utf8.Valid(text) || bytes.IndexByte(text, 0) >= 0) { // traces and sweeps store the text in JSON
		saved, _ := textfile.Decode(text) // Parse has decoded it, too
		text = []byte(saved.Text)
	}
	_, hasMistakes := errors.AsType[*model.Errors](err)
	if isGraded(file) || hasMistakes && exerciseOf(file) != nil {
		if saved, err := Stored(file, text); err == nil {
			fitWarningsToExercise(saved.Scenario)
			return saved, nil
		}
	}
	if err != nil {
		return nil, err
	}
	fitWarningsToExercise(s)
	source, err := withOneReading(e, &Source{Scenario: s, Text: text})
	if err != nil {
		return source, err
	}
	return source, checkVetoes(e, source, source)
}

// ErrorText formats an error from [Read]. An error inside a file starts with its position, so that editors can find it.
func ErrorText(err error) string {
	if _, isInFile := errors.AsType[*model.Errors](err); isInFile {
		return err.Error()
	}
	return "parley: " + err.Error()
}

// Load reads scenarios. If some cannot be read or have mistakes, it prints why and returns an
// error. It also prints the warnings that can change an outcome.
func Load(e *console.Env, names ...string) ([]*Source, error) {
	var all []*Source
	wrong := &Unusable{Failure: console.Failure{Status: sim.StatusInvalid}}
	for _, name := range names {
		s, err := Read(e, name)
		if err != nil {
			e.PrintErr("%s", ErrorText(err))
			wrong.Files = append(wrong.Files, report.Unplayed{Name: name, Err: err})
			continue
		}
		for _, w := range model.FoldWarnings(s.Warnings) {
			if w.Misread {
				e.PrintErr("warning: %s", w)
			}
		}
		all = append(all, s)
	}
	if len(wrong.Files) == 0 {
		return all, nil
	}
	if len(all) > 0 {
		wrong.Text = "nothing was run, because some files could not be loaded; see the errors above"
	}
	return nil, wrong
}

// Unusable is the error of load. It has the errors of the files, which are printed already.
type Unusable struct {
	console.Failure
	Files []report.Unplayed
}

func (u *Unusable) Unwrap() error { return &u.Failure }

// LoadOne reads one scenario. If the file cannot be read or has mistakes, it prints why and returns
// an error.
func LoadOne(e *console.Env, name string) (*Source, error) {
	all, err := Load(e, name)
	if err != nil {
		return nil, err
	}
	return all[0], nil
}

// IsSheet reports whether the argument of import names a spreadsheet, and not a domain.
func IsSheet(name string) bool {
	return slices.Contains([]string{".csv", ".tsv", ".txt", ".md", ".xlsx", ".xlsm", ".xls", ".ods"}, strings.ToLower(filepath.Ext(name)))
}

// CanReadAgain reports whether another command would get the same text under this name, which is not so for a pipe.
func CanReadAgain(name string) bool {
	info, err := os.Stat(name)
	isPipe := err == nil && info.Mode()&os.ModeNamedPipe != 0
	return !isPipe && name != "-" && name != "/dev/stdin"
}

// ReadBackup reads and checks the backup in a file or, if the name is "-", on standard input.
func ReadBackup(e *console.Env, name string) (*record.Backup, error) {
	var from io.Reader = e.Stdin
	if name != "-" {
		f, err := os.Open(name)
		if err != nil {
			return nil, fmt.Errorf(`cannot open the file (%w); expected a file created by "parley backup"`, errors.Unwrap(err))
		}
		defer func() { _ = f.Close() }() // the file was only read
		if info, err := f.Stat(); err == nil && info.IsDir() {
			return nil, errors.New(`expected a backup file, got a directory; to create a backup, run "parley backup -o FILE"`)
		}
		from = f
	}
	b, err := record.ReadBackup(from)
	if err != nil {
		return nil, err
	}
	if b.Info.Sequence == 0 {
		return nil, errors.New("the backup contains no moves; use a backup from a node that has the record")
	}
	return b, b.CheckUnsigned()
}
