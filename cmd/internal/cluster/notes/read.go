package notes

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"github.com/parley-sim/parley/node/terms"
)

// Limits of what is read. No script can have that many steps.
const (
	maxLines = 100_000
	maxLine  = 8 * terms.MaxMoveBytes
)

// Read returns the notes that can be read. The error says why some may be missing.
func Read(folder string) (all []Note, gap error) {
	name := File(folder)
	f, err := os.Open(name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%s is missing", name)
	} else if err != nil {
		return nil, fmt.Errorf("cannot read %s: %w", name, errors.Unwrap(err))
	}
	defer func() { _ = f.Close() }() // the file was only read
	lines := bufio.NewScanner(f)
	lines.Buffer(nil, maxLine)
	isFromStart := false
	for number := 1; lines.Scan(); number++ {
		var line struct {
			heading
			Note
		}
		err := json.Unmarshal(lines.Bytes(), &line)
		switch {
		case number > maxLines:
			return all, fmt.Errorf("%s has more than %d lines", name, maxLines)
		case line.Format > format:
			return nil, fmt.Errorf("%s uses format %d, but this version of Parley supports only format %d",
				name, line.Format, format)
		case err == nil && line.Format > 0:
			isFromStart = !line.Late
		case err == nil && (line.Fault != nil || line.Move != nil || line.Mark != ""):
			all = append(all, line.Note)
		case gap == nil:
			gap = fmt.Errorf("line %d of %s is damaged", number, name)
		}
	}
	switch {
	case lines.Err() != nil:
		return all, fmt.Errorf("cannot read %s: %w", name, lines.Err())
	case gap != nil:
		return all, gap
	case !isFromStart:
		return all, fmt.Errorf("%s does not go back to the start of the cluster", name)
	}
	return all, checkWritable(name)
}

func checkWritable(name string) error {
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return fmt.Errorf("cannot write %s: %w", name, errors.Unwrap(err))
	}
	return f.Close()
}
