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
