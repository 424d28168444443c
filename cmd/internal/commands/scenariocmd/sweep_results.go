package scenariocmd

import (
	"bufio"
	"errors"
	"io"
	"os"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/sim/analysis/sweep"
)

// openResults opens the file of --out, if one is named. With resume, it adds the runs that the file
// has already to sum.
func openResults(name string, resume bool, w *sweep.Sweep, shard sweep.Shard, sum *sweep.Sum) (write func(*sweep.Result) error, closeFile func() error, err error) {
	if name == "" {
		return func(*sweep.Result) error { return nil }, func() error { return nil }, nil
	}
	var file *os.File
	if !resume {
		file, err = console.CreateNew(name)
	} else if file, err = os.OpenFile(name, os.O_RDWR|os.O_CREATE, 0o666); err != nil {
		err = console.Usagef("cannot open the results file: %v", err)
	}
	if err != nil {
		return nil, nil, err
	}
	buffer := bufio.NewWriter(file)
	closeFile = func() error { return errors.Join(buffer.Flush(), file.Close()) }
	if info, err := file.Stat(); err == nil && info.Size() == 0 {
		if write, err = w.NewWriter(name, shard, buffer); err == nil {
			err = buffer.Flush() // so that a kill leaves a whole first line
		}
		if err != nil {
			return nil, nil, errors.Join(err, file.Close(), os.Remove(name))
		}
		return write, closeFile, nil
	}
	end, err := w.Resume(name, file, shard, sum.Add)
	if err != nil {
		return nil, nil, errors.Join(console.Usagef("sweep: %v", err), file.Close())
	}
	_, err = file.Seek(end, io.SeekStart)
	if err = errors.Join(err, file.Truncate(end), buffer.WriteByte('\n')); err != nil {
		return nil, nil, errors.Join(err, file.Close())
	}
	return w.Appender(buffer), closeFile, nil
}
