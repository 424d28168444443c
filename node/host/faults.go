package host

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"time"

	"github.com/parley-sim/parley/node/identity"
)

// crashedFile exists in a capital's folder from Crash until Restart.
const crashedFile = "crashed"

// memoryLockFile is locked by a process that runs all capitals of a conference in memory.
const memoryLockFile = "memory.lock"

// AllowFaults sets Config.Chaos for all capitals, before they start. They still keep time.
func (c *Conference) AllowFaults() error {
	for _, config := range c.Configs {
		config.Chaos = true
		if err := config.Save(config.folder); err != nil {
			return err
		}
	}
	return nil
}

// IsLoopback reports whether a host:port can only be on this machine.
func IsLoopback(address string) bool {
	name, _, _ := net.SplitHostPort(address)
	return name == "localhost" || net.ParseIP(name).IsLoopback()
}

func removeIfThere(path string) error {
	if err := os.Remove(path); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// EndFaults resumes the paused capitals, heals the lines that ChangeLines has changed, and forgets the crashes.
// It reports whether a line had a fault.
func (c *Conference) EndFaults(ctx context.Context) (healed bool, err error) {
	for _, config := range c.Configs {
		if !config.Chaos {
			continue
		}
		if exists(config.path(pausedFile)) {
			if err := config.Resume(ctx); err != nil {
				return healed, err
			}
		}
		l, err := config.readLineFaults()
		if ids := l.receivers(); len(ids) > 0 {
			healed = true
			err = config.SetLines(ctx, ids, false)
		}
		if err := errors.Join(err, removeIfThere(config.path(crashedFile))); err != nil {
			return healed, err
		}
	}
	return healed, nil
}

// Crashed reports whether Crash has ended the capital, and Restart has not been called since.
func (c *Config) Crashed() bool { return exists(c.path(crashedFile)) }

// LockInMemory tells Crash and Restart that this process runs all capitals, until the result is
// closed. This process must then stop and start each capital as [Config.Crashed] says.
func (c *Conference) LockInMemory() (io.Closer, error) {
	return lock(filepath.Join(c.Folder, memoryLockFile))
}

// runsInMemory reports whether a capital has no process of its own. One that was admitted later always has.
func (c *Conference) runsInMemory(config *Config) bool {
	isFounder := c.Charter == nil || c.Charter.Capital(config.Capital) != nil
	return isFounder && c.inMemory()
}

func (c *Conference) inMemory() bool {
	pid, _ := lockHolder(filepath.Join(c.Folder, memoryLockFile))
	return pid != 0
}

// Crash kills the process of a capital on this machine, and waits until it has ended. Its record stays.
func (c *Conference) Crash(ctx context.Context, config *Config) error {
	if err := identity.WriteFile(config.path(crashedFile), nil, 0o600); err != nil {
		return err
	}
	pid, err := config.PID()
	if err == nil && pid != 0 {
		if err = kill(pid); err == nil {
			err = config.AwaitEnd()
		}
	}
	if err != nil {
		return fmt.Errorf("cannot crash %s: %w", config.Capital, err)
	}
	return config.awaitPort(ctx, false)
}

func kill(pid int) error {
	process, err := os.FindProcess(pid)
	if err != nil {
		return err
	}
	defer func() { _ = process.Release() }()
	if err := process.Kill(); !errors.Is(err, os.ErrProcessDone) {
		return err
	}
	return nil
}

// Restart starts a capital on this machine that is down or paused, and returns when it is ready.
func (c *Conference) Restart(ctx context.Context, config *Config, s StartOptions) error {
	if config.Paused() {
		if err := c.Crash(ctx, config); err != nil {
			return err
		}
	}
	if c.runsInMemory(config) {
		if err := removeIfThere(config.path(crashedFile)); err != nil {
			return err
		}
		return config.awaitPort(ctx, true)
	}
	pid, err := config.PID()
	if err != nil {
		return err
	}
	if pid != 0 {
		return fmt.Errorf(`%s is running but not responding; run %s first`, config.Capital, c.command("crash", config.Capital))
	}
	started, err := c.startIdle(ctx, []*Config{config}, s)
	if err != nil {
		return err
	}
	if _, err := started.Failed(); err != nil {
		return err
	}
	return removeIfThere(config.path(crashedFile)) // not earlier: parley up ends if no capital runs or has crashed
}

// awaitPort waits until the port of the capital's interface is open, or closed.
func (c *Config) awaitPort(ctx context.Context, open bool) error {
	for {
		conn, err := net.DialTimeout("tcp", c.API.Address(), dialTime)
		if err == nil {
			_ = conn.Close() // nothing was sent
		}
		if (err == nil) == open {
			return nil
		}
		if Pause(ctx, 10*time.Millisecond) {
			continue
		}
		if open {
			return fmt.Errorf(`%s did not start in time; check the output of "parley up"`, c.Capital)
		}
		return fmt.Errorf("a process that was not started from %s is still listening on %s, the address of %s; stop it manually",
			c.folder, c.API.Address(), c.Capital)
	}
}
