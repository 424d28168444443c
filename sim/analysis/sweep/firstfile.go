package sweep

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"math"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

// Results files of format 1 can be merged, but no longer played: their random faults were drawn in
// another way. They are JSON lines or CSV, and each line ends with a checksum.

// useFirstFormat makes the inputs of the sweep those that a file of format 1 has.
func (w *Sweep) useFirstFormat() {
	w.first = true
	for _, in := range w.inputs {
		from, to, isRange := strings.Cut(in.values, "..")
		low, errLow := scenarios.ReadDuration(strings.TrimSpace(from))
		high, errHigh := scenarios.ReadDuration(strings.TrimSpace(to))
		switch {
		case in.perRun > 0:
			in.classifyFaults()
		case isRange && !in.isJSON && errLow == nil && errHigh == nil && high-low < terms.Hour: // in steps of a second
			in.count = uint64(high-low) + 1
			in.text = func(x uint64) string { return (low + terms.Duration(x)).String() }
			in.classifyIn(rangeClasses)
		case !isRange && in.labels != nil:
			in.classifyIn(maxClasses)
		}
	}
}

// classifyFaults spreads up to eight classes over the likely numbers of faults in a run: two
// standard deviations around the mean.
func (in *input) classifyFaults() {
	spread := 2 * math.Sqrt(in.perRun)
	low, high := int(max(0, in.perRun-spread)), int(math.Ceil(in.perRun+spread))
	width := (high - low + rangeClasses) / rangeClasses
	in.labels = make([]string, (high-low+width)/width)
	for i := range in.labels {
		from, to := low+i*width, low+(i+1)*width-1
		switch {
		case i == len(in.labels)-1:
			in.labels[i] = fmt.Sprintf("%d or more", from)
		case i == 0 && to > 0:
			in.labels[i] = fmt.Sprintf("0 to %d", to)
		case from == to:
			in.labels[i] = strconv.Itoa(from)
		default:
			in.labels[i] = fmt.Sprintf("%d to %d", from, to)
		}
	}
	in.classOf = func(n uint64) int { return min(max(0, (int(n)-low)/width), len(in.labels)-1) }
}

// storedInput returns the value of an input in a run, as the file has it.
func storedInput(r *Result, in *input) string {
	var all map[string]json.RawMessage
	var value string
	if json.Unmarshal(r.Inputs, &all) != nil || json.Unmarshal(all[in.keys[0]], &value) != nil {
		return string(all[in.keys[0]])
	}
	return value
}

// storedFaults returns how many faults of a kind a run had.
func storedFaults(r *Result, in *input) uint64 {
	n, _ := strconv.ParseUint(storedInput(r, in), 10, 31) // a damaged number counts as 0
	return n
}

// firstChecksum returns the checksum of a line's beginning.
func firstChecksum(line []byte) string {
	return fmt.Sprintf("%08x", crc32.Checksum(line, crc32.MakeTable(crc32.Castagnoli)))
}

// withChecksum ends a line of JSON as format 1 does.
func withChecksum(object []byte) []byte {
	line := append(bytes.TrimSuffix(object, []byte("}\n")), `,"sum":"`...)
	return append(line, firstChecksum(line)+"\"}\n"...)
}

// readFirstLine reads a run from a line without its end. It returns nil if the line is damaged.
func (w *Sweep) readFirstLine(line []byte) *Result {
	content, isJSON := bytes.CutSuffix(line, []byte(`"}`))
	end := len(content) - 8
	if end < 0 || firstChecksum(content[:end]) != string(content[end:]) {
		return nil
	}
	if !isJSON {
		return w.readFirstCSV(line)
	}
	r := &Result{}
	if json.Unmarshal(line, r) != nil {
		return nil
	}
	return r
}

// readFirstCSV reads a line with the columns that the method fields names, and the checksum.
func (w *Sweep) readFirstCSV(line []byte) *Result {
	fields, err := csv.NewReader(bytes.NewReader(line)).Read()
	if err != nil || len(fields) != len(w.inputs)+5*len(w.Base.Plans)+4 {
		return nil
	}
	inputs := map[string]any{}
	for i, in := range w.inputs {
		if inputs[in.keys[0]] = fields[1+i]; in.isJSON {
			inputs[in.keys[0]] = json.RawMessage(fields[1+i])
		}
	}
	rest := fields[1+len(w.inputs):]
	r := &Result{Technical: rest[0], Expected: rest[1], Plans: map[string]*PlanResult{}}
	r.Run, _ = strconv.Atoi(fields[0]) // the caller checks the number
	if r.Inputs, err = json.Marshal(inputs); err != nil {
		return nil
	}
	for i := 0; i < len(w.Base.Plans) && r.Technical != Unfinished; i++ {
		x := rest[2+5*i:]
		p := &PlanResult{Outcome: terms.Outcome(x[0]), WithoutFaults: terms.Outcome(x[3]), Blocked: readBlocks(x[4])}
		if after, err := terms.ParseDuration(x[1]); err == nil {
			p.After = &after
		}
		if p.Version, err = strconv.Atoi(cmp.Or(x[2], "0")); err != nil {
			return nil
		}
		r.Plans[w.Base.Plans[i].ID] = p
	}
	return r
}

// readBlocks reads a column such as "veto moscow (force); missing kyiv+paris".
func readBlocks(column string) []Block {
	if column == "" {
		return nil
	}
	var all []Block
	for part := range strings.SplitSeq(column, "; ") {
		kind, rest, _ := strings.Cut(strings.TrimSuffix(part, ")"), " ")
		who, cited, cites := strings.Cut(rest, " (")
		b := Block{Kind: terms.ReasonKind(kind), Capitals: strings.Split(who, "+")}
		if cites {
			b.Terms = strings.Split(cited, "+")
		}
		all = append(all, b)
	}
	return all
}
