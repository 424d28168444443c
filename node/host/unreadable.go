package host

import (
	"path/filepath"
	"slices"

	"github.com/parley-sim/parley/node/identity"
)

// UnreadableConfig is a node's folder whose config.json cannot be read, or is invalid.
type UnreadableConfig struct {
	Capital string // the id in the folder's certificate or, if that cannot be read either, the folder's name
	Folder  string // the folder that has the file
	Err     error  // names the file, and says what is wrong
}

func unreadableConfig(folder string, err error) UnreadableConfig {
	x := UnreadableConfig{Capital: filepath.Base(folder), Folder: folder, Err: err}
	if keys, err := identity.Load(folder); err == nil {
		x.Capital = keys.ID
	}
	return x
}

// standIn returns settings that are only enough to find the node's folder and its lock.
func (x UnreadableConfig) standIn() *Config { return &Config{Capital: x.Capital, folder: x.Folder} }

// nodes returns Configs, and stand-ins for the unreadable settings.
func (c *Conference) nodes() []*Config {
	all := slices.Clone(c.Configs)
	for _, x := range c.Unreadable {
		all = append(all, x.standIn())
	}
	return all
}

// WithoutSettings returns the capitals that have no readable settings, by whether their nodes are running.
func (c *Conference) WithoutSettings() (running, stopped []string) {
	for _, x := range c.Unreadable {
		if slices.ContainsFunc(c.Configs, func(config *Config) bool { return config.Capital == x.Capital }) {
			continue // only a spare copy of its folder
		}
		if pid, _ := x.standIn().PID(); pid != 0 {
			running = append(running, x.Capital)
		} else {
			stopped = append(stopped, x.Capital)
		}
	}
	return running, stopped
}
