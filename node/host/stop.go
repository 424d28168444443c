package host

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"sync"
	"time"
)

// killTime limits how long Stop waits for the end of a process that it has killed.
const killTime = 10 * time.Second

// Stop stops all capitals of the conference on this machine, and the process that has started them.
// It waits until they have ended. The result lists the capitals that were stopped. But if the
// process that had started them was still running, the result has only the conference's name. The
// parameter "notices" receives a line for each process that Stop had to kill.
func (c *Conference) Stop(ctx context.Context, notices io.Writer) (stopped []string, err error) {
	foundStarter, stopped, err := c.stop(ctx, c.Charter.Conference, notices)
	if foundStarter {
		return []string{c.Charter.Conference}, err
	}
	return stopped, err
}

// stop is Stop without the charter. Messages call the conference by the parameter "name".
func (c *Conference) stop(ctx context.Context, name string, notices io.Writer) (foundStarter bool, stopped []string, err error) {
	for _, config := range c.nodes() {
		if pid, err := config.PID(); err == nil && pid != 0 {
			_ = resume(pid) // it may have ended
		}
	}
	if foundStarter, err = stopHolder(ctx, name, c.lockPath(), notices); err != nil {
		return false, nil, err
	}
	stopped, err = c.StopCapitals(ctx, notices)
	return foundStarter, stopped, err
}

// StopCapitals is like [Conference.Stop], but leaves the process that has started the capitals.
func (c *Conference) StopCapitals(ctx context.Context, notices io.Writer) (stopped []string, err error) {
	nodes := c.nodes()
	found, errs := make([]bool, len(nodes)), make([]error, len(nodes))
	var all sync.WaitGroup
	for i, config := range nodes {
		all.Go(func() { found[i], errs[i] = stopHolder(ctx, config.Capital, config.lockPath(), notices) })
	}
	all.Wait()
	for i, config := range nodes {
		if found[i] {
			stopped = append(stopped, config.Capital)
		}
	}
	return stopped, errors.Join(errs...)
}

// stopHolder stops the process that has locked a file. It asks the process to end. If the process
// still runs after StopTime, stopHolder kills it. If no process has locked the file, stopHolder
// returns false. name is the capital or the conference that the process runs.
func stopHolder(ctx context.Context, name, path string, notices io.Writer) (found bool, err error) {
	pid, err := lockHolder(path)
	if err != nil || pid == 0 {
		return false, err
	}
	defer func() {
		if err != nil {
			err = fmt.Errorf("cannot stop %s, process %d: %w", name, pid, err)
		}
	}()
	process, err := os.FindProcess(pid)
	if err != nil {
		return true, err
	}
	defer func() { _ = process.Release() }()
	// The process may have ended before FindProcess, and another one may have the same id now. If
	// the process still has the lock, it is the right one.
	if still, err := lockHolder(path); err != nil || still != pid {
		return false, err
	}
	if err := requestEnd(process); err != nil && !errors.Is(err, os.ErrProcessDone) {
		return true, err
	}
	_ = resume(pid) // a paused process cannot end by itself
	free := make(chan error, 1)
	go func() { free <- awaitLock(path) }()
	for i, limit := range []time.Duration{StopTime, killTime} {
		if i > 0 {
			if err := process.Kill(); err != nil && !errors.Is(err, os.ErrProcessDone) {
				return true, err
			}
			_, _ = fmt.Fprintf(notices, "parley: %s, process %d, did not exit within %v, so it was killed\n", name, pid, StopTime)
		}
		select {
		case err := <-free:
			return true, err
		case <-ctx.Done():
			return true, ctx.Err()
		case <-time.After(limit):
		}
	}
	return true, fmt.Errorf("the process was killed but did not exit within %v; it may be waiting for an unresponsive disk. "+
		"Check this machine's disks", killTime)
}
