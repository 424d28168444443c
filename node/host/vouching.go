package host

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/internal/format"
)

// storedConfig is a Config as config.json has it. There, "no_vouching": false says more than a missing key:
// Init wrote the folders, and no program that cannot vouch starts from them, since it does not know the key.
type storedConfig struct {
	*Config
	NoVouching *bool `json:"no_vouching,omitempty"`
}

func (c *Config) stored() storedConfig {
	if c.NoVouching || c.allVouch {
		return storedConfig{c, &c.NoVouching}
	}
	return storedConfig{c, nil}
}

// knownToVouch returns the members that can vouch, even if their nodes have never run.
func (c *Config) knownToVouch() (ids []string) {
	for _, p := range c.Peers {
		if c.allVouch && p.Capital != c.Capital {
			ids = append(ids, p.Capital)
		}
	}
	return ids
}

// vouching is what a capital's status says about whether its moves vouch.
type vouching struct {
	recordFormat, commonFormat int // 0 if the capital's program does not say them, and so cannot vouch
	off, vouched               bool
}

// findVouching sets st.NotVouching, after findUpgrades. Once a move has vouched, all later ones do.
func (st *ConferenceStatus) findVouching() {
	var old, off []string
	for i := range st.Capitals {
		x := &st.Capitals[i]
		switch {
		case !x.Answered() || x.State == Expelled:
		case x.vouching.vouched, x.vouching.recordFormat == format.Vouching: // releases up to 0.9.0 say only the format
			return
		case x.vouching.off:
			off = append(off, x.ID)
		case x.programFormat < format.Vouching:
			old = append(old, x.ID)
		}
	}
	var unknown []string
	if !slices.ContainsFunc(st.Capitals, func(x Machine) bool { return x.vouching.commonFormat >= format.Vouching }) {
		unknown = slices.DeleteFunc(slices.Clone(st.NotUpgraded), func(id string) bool { return slices.Contains(old, id) })
	}
	var why []string
	if len(old) > 0 {
		why = append(why, fmt.Sprintf("the version of Parley at %s does not support vouching (upgrade it)",
			strings.Join(old, ", ")))
	}
	if len(unknown) > 0 {
		why = append(why, fmt.Sprintf("no version that supports vouching is known to be running at %s (start one there)",
			strings.Join(unknown, ", ")))
	}
	if len(off) > 0 {
		why = append(why, fmt.Sprintf(`"no_vouching" is true in config.json for %s`, strings.Join(off, ", ")))
	}
	st.NotVouching = strings.Join(why, "; ")
}
