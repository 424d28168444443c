package sweep

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/report/sheet"
	"github.com/parley-sim/parley/sim/text"
)

// fileHeader is the first line of a results file. It has everything that is needed to play the
// sweep again, including the scenario's text.
type fileHeader struct {
	Format int `json:"parley_sweep"` // version of the file format
	Config
	On    string `json:"on,omitempty"`    // only in format 1, instead of Config.Direct: virtual or direct
	Shard string `json:"shard,omitempty"` // the part of the sweep, such as 2/8: see the type Shard; "" for the whole sweep

	// FaultsApart says that the sweep has random faults. Releases up to 0.5.0 did not write it, and no summary depends on it.
	FaultsApart bool `json:"faults_apart,omitempty"`

	// KeepsWords is missing in the files of releases up to 0.9.0: see model.StoredUpTo9.
	KeepsWords bool `json:"keeps_words,omitempty"`
}

// format is the version of the file format. Raise it whenever older versions of parley would
// misread new files.
const format = 5

// format returns the format of the sweep's results files.
func (w *Sweep) format() int {
	switch {
	case w.first:
		return 1
	case w.isEarlier():
		return 2
	case w.Base.Origin == model.StoredBy21:
		return 3
	case w.Base.Origin == model.StoredBy22:
		return 4
	}
	return format
}

// origin says how the text in the header is read.
func (h *fileHeader) origin() model.Origin {
	switch {
	case h.Format == format:
		return model.Stored
	case h.Format == 4:
		return model.StoredBy22
	case h.Format == 3:
		return model.StoredBy21
	case h.KeepsWords:
		return model.StoredUpTo20
	}
	return model.StoredUpTo9
}

// NewWriter writes the first line of a results file. It returns a function that adds the result of
// a run as a line of JSON. Add the runs in the order of their numbers. If the file's name ends with
// .csv, NewWriter writes CSV for other programs. [NewReader] cannot read a CSV file, because such a
// file does not contain the scenario.
func (w *Sweep) NewWriter(name string, s Shard, to io.Writer) (write func(*Result) error, err error) {
	if !strings.HasSuffix(name, ".csv") {
		h := fileHeader{Format: w.format(), Config: w.Config, Shard: s.String(), FaultsApart: w.hasRandomFaults()}
		h.KeepsWords = w.Base.Origin != model.StoredUpTo9
		return w.Appender(to), newEncoder(to).Encode(h)
	}
	names, _ := w.fields(w.Unfinished(1))
	return func(r *Result) error {
		_, fields := w.fields(r)
		return sheet.Append(to, fields)
	}, sheet.Append(to, names)
}

// Appender returns a function that adds the result of a run to a .jsonl file that has its first line.
func (w *Sweep) Appender(to io.Writer) func(*Result) error {
	if !w.first {
		out := newEncoder(to)
		return func(r *Result) error { return out.Encode(r) }
	}
	return func(r *Result) error {
		var line bytes.Buffer
		if err := newEncoder(&line).Encode(r); err != nil {
			return err
		}
		_, err := to.Write(withChecksum(line.Bytes()))
		return err
	}
}

func newEncoder(to io.Writer) *json.Encoder {
	out := json.NewEncoder(to)
	out.SetEscapeHTML(false)
	return out
}

// fields returns the fields of a run in a CSV file, and their names.
func (w *Sweep) fields(r *Result) (names, fields []string) {
	add := func(name, field string) { names, fields = append(names, name), append(fields, field) }
	var durations []int // the indexes of their fields
	add("run", strconv.Itoa(r.Run))
	for _, in := range w.inputs {
		if in.value != nil && in.value(0).Kind == terms.KindDuration {
			durations = append(durations, len(fields))
		}
		if w.first || in.faults != nil {
			add(in.keys[0], storedInput(r, in))
		} else {
			add(in.keys[0], in.text(in.draw(r.Run)))
		}
	}
	add("technical", r.Technical)
	add("expected", r.Expected)
	for i := range w.Base.Plans {
		id, after, blocked := w.Base.Plans[i].ID, "", []string{}
		p := r.Plans[id]
		if p == nil { // the run was not finished
			p = &PlanResult{}
		}
		if p.After != nil {
			after = p.After.String()
		}
		for _, b := range p.Blocked { // such as "veto moscow (force)"
			why := string(b.Kind) + " " + strings.Join(b.Capitals, "+")
			if len(b.Terms) > 0 {
				why += " (" + strings.Join(b.Terms, "+") + ")"
			}
			blocked = append(blocked, why)
		}
		add(id+".outcome", string(p.Outcome))
		durations = append(durations, len(fields))
		add(id+".after", after)
		add(id+".version", strconv.Itoa(p.Version))
		add(id+".without_faults", string(p.WithoutFaults))
		add(id+".blocked", strings.Join(blocked, "; "))
	}
	for _, i := range durations { // last, so that the other columns keep their places
		seconds := ""
		if d, err := terms.ParseDuration(fields[i]); err == nil {
			seconds = strconv.FormatInt(int64(d.Nominal()), 10)
		}
		add(names[i]+"_seconds", seconds)
	}
	return names, fields
}

// Reader reads a results file, run by run.
type Reader struct {
	Sweep *Sweep // the sweep whose results are in the file
	Shard Shard  // the part of the sweep that the file has

	file string // name of the file, for messages
	in   *json.Decoder
	csv  *bufio.Scanner // replaces in after the first line of a CSV file of format 1
	next int            // number of the next run

	ended bool // the file has ended before the last run, perhaps within a line
}

// NewReader reads the header of a results file. The file's name is used in messages.
func NewReader(file string, in io.Reader) (*Reader, error) {
	return newReader(file, textfile.NewReader(in))
}

// newReader reads the bytes as they are, so that its offsets are those of the file.
func newReader(file string, in io.Reader) (*Reader, error) {
	buffered := bufio.NewReader(in)
	r, h := &Reader{file: file, in: json.NewDecoder(buffered)}, fileHeader{}
	if start, _ := buffered.Peek(3); string(start) == "# {" { // a CSV file of format 1 has the header in a comment
		r.csv = bufio.NewScanner(buffered)
		r.csv.Buffer(nil, 16<<20)
		r.csv.Scan()
		r.in = json.NewDecoder(strings.NewReader(strings.TrimPrefix(r.csv.Text(), "# ")))
		r.csv.Scan() // the names of the columns
	}
	if strings.HasSuffix(file, ".csv") && r.csv == nil {
		return nil, fmt.Errorf("%s: cannot read CSV results, because they do not include the scenario; "+
			"rerun the sweep with --out FILE.jsonl", file)
	} else if err := r.in.Decode(&h); h.Format > format {
		return nil, fmt.Errorf("%s: the file has format %d, but this version of parley reads only formats 1 to %d: use a newer version", file, h.Format, format)
	} else if err != nil || h.Format < 1 || r.csv != nil && h.Format != 1 {
		return nil, fmt.Errorf("%s: not a sweep results file; expected a .jsonl file written by \"parley sweep --out\"", file)
	}
	h.Direct = h.Direct || h.On == onDirect
	s, err := scenarios.ParseFrom(h.origin(), h.Scenario+".yaml", []byte(h.Text))
	if err != nil {
		return nil, fmt.Errorf("%s: the scenario in this file has an error (if another version of parley wrote the file, use that version): %w", file, err)
	}
	s.SetAdded(h.Added)
	if h.Shard != "" {
		r.Shard, err = ParseShard(h.Shard)
	}
	if err == nil {
		r.Sweep, err = New(h.Config, s)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	if h.Format == 1 {
		r.Sweep.useFirstFormat()
	}
	r.next = r.Shard.First()
	return r, nil
}

// Next returns the result of the next run. It returns an error if this run is missing or damaged,
// and io.EOF after the last run.
func (r *Reader) Next() (*Result, error) {
	if r.next > r.Sweep.Runs {
		return nil, io.EOF
	}
	out, err := r.read()
	if r.ended = errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF); errors.Is(err, io.EOF) {
		return nil, fmt.Errorf("%s: the file ends before run %d; rerun the same sweep with --resume", r.file, r.next)
	} else if err != nil || out == nil || !out.isValid() || out.Run != r.next || !r.Sweep.hasItsInputs(out) {
		return nil, fmt.Errorf("%s: run %d is missing or damaged; recreate the file with \"parley sweep\"", r.file, r.next)
	}
	r.next += r.Shard.parts()
	return out, nil
}

// read reads the next line. The result can be nil if the line is damaged.
func (r *Reader) read() (out *Result, err error) {
	var line json.RawMessage
	switch {
	case !r.Sweep.first:
		err = r.in.Decode(&out)
		return out, err
	case r.csv == nil:
		err = r.in.Decode(&line)
	case r.csv.Scan():
		line = r.csv.Bytes()
	default:
		err = cmp.Or(r.csv.Err(), io.EOF)
	}
	return r.Sweep.readFirstLine(line), err
}

// hasItsInputs reports whether a result from a file has the inputs that this sweep draws for its run.
// It trusts the numbers of random faults, since only playing the run could check them.
func (w *Sweep) hasItsInputs(r *Result) bool {
	if !w.first && !w.hasRandomFaults() {
		return string(r.Inputs) == string(w.inputsText(r.Run))
	}
	return !slices.ContainsFunc(w.inputs, func(in *input) bool { return in.perRun == 0 && storedInput(r, in) != in.text(in.draw(r.Run)) })
}

// Resume reads the results file of a shard that was interrupted, and calls add with each run in it.
// It returns the offset at which the last whole run ends, before its line break. The file must be
// from this sweep.
func (w *Sweep) Resume(file string, in io.Reader, s Shard, add func(*Result)) (end int64, err error) {
	buffered := bufio.NewReader(in)
	if start, _ := buffered.Peek(1); len(start) == 1 && start[0] >= 0xef {
		return 0, fmt.Errorf("%s was resaved as UTF-16 or with a byte order mark, so runs cannot be appended; "+
			"save it as UTF-8 without a byte order mark", file)
	}
	r, err := newReader(file, buffered)
	if err != nil {
		return 0, err
	}
	if r.Sweep.Version != w.Version || r.Sweep.format() != w.format() {
		return 0, fmt.Errorf("%s was written by another version of parley or Go, so its results may differ. "+
			"Resume with the version that created it, or choose another file", file)
	}
	if differ := differences(r, &Reader{Sweep: w, Shard: s}); differ != "" || r.Shard.First() != s.First() {
		return 0, fmt.Errorf("%s contains results from another sweep: it differs in %s. "+
			"Use the original flags, or choose another file", file, cmp.Or(differ, "--shard"))
	}
	for {
		end = r.in.InputOffset()
		result, err := r.Next()
		if errors.Is(err, io.EOF) || r.ended {
			return end, nil
		} else if err != nil {
			return 0, err
		}
		add(result)
	}
}

// Merge calls emit with the result of every run of a sweep, in order. The readers read the files of
// the shards. Each shard that has any runs needs one complete file.
func Merge(readers []*Reader, emit func(*Result) error) error {
	first := readers[0]
	shards := make([]*Reader, first.Shard.parts())
	for _, r := range readers {
		i := r.Shard.First() - 1
		if !reflect.DeepEqual(first.Sweep.Config, r.Sweep.Config) || first.Sweep.format() != r.Sweep.format() || r.Shard.parts() != len(shards) {
			return fmt.Errorf("%s and %s are not from the same sweep: they differ in %s; "+
				"only shards of one sweep can be merged", first.file, r.file, differences(first, r))
		} else if shards[i] != nil {
			return fmt.Errorf("%s and %s overlap: both contain shard %d/%d; leave one of them out", shards[i].file, r.file,
				i+1, len(shards))
		}
		shards[i] = r
	}
	// If there are more shards than runs, the last shards have no runs, and need no files.
	if i := slices.Index(shards, nil); i >= 0 && i < first.Sweep.Runs {
		return fmt.Errorf("the sweep is not complete: shard %d/%d is missing; add its file to the command", i+1, len(shards))
	}
	for run := range first.Sweep.Runs {
		result, err := shards[run%len(shards)].Next()
		if err == nil {
			err = emit(result)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// differences says why two files are not from the same sweep, for example "--vary and --seed".
func differences(a, b *Reader) string {
	x, y := &a.Sweep.Config, &b.Sweep.Config
	sameSteps := slices.Equal(x.addedSteps(), y.addedSteps()) // other steps also give another text
	var all []string
	for _, part := range []struct {
		name string
		same bool
	}{{"the version of parley or Go", x.Version == y.Version && a.Sweep.format() == b.Sweep.format()},
		{"the scenario", x.Text == y.Text || !sameSteps}, {"--with", sameSteps},
		{"--vary", slices.Equal(x.Vary, y.Vary)}, {"--seed", x.Seed == y.Seed},
		{"--runs", x.Runs == y.Runs}, {"--direct", x.Direct == y.Direct}, {"the number of shards", a.Shard.parts() == b.Shard.parts()}} {
		if !part.same {
			all = append(all, part.name)
		}
	}
	return text.Join(all, "and")
}
