// Package host runs a capital from its folder. It reads the settings, opens the capital's data and
// ports, and starts the node and the interface, which people and programs use over HTTPS.
//
// The package also starts and stops all capitals of a conference on this machine, and has a client
// for their interfaces. It stores the text of the scenario, but does not interpret it.
package host

import (
	"encoding/json"
	jsonv2 "encoding/json/v2"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/node/terms"
)

// ConfigFormat is the only format of config.json that this version of Parley reads and writes.
const ConfigFormat = 1

// Config has the settings of a capital, from its config.json. Relative paths start from the file's
// folder.
type Config struct {
	Format     int    `json:"format"`     // see ConfigFormat
	Conference string `json:"conference"` // the name of the conference
	Capital    string `json:"capital"`    // the capital's id
	Identity   string `json:"identity"`   // folder with the capital's keys and certificates
	Charter    string `json:"charter"`    // file with the charter: the conference's capitals, terms and rules
	Data       string `json:"data"`       // folder with the capital's record

	Raft Endpoint `json:"raft"` // where the other capitals connect
	API  Endpoint `json:"api"`  // the capital's interface, where people and programs connect

	// Probes is the host:port where liveness, readiness and metrics are served without TLS: clients
	// need no certificate. If the host is missing, as in ":9090", only this machine can reach them.
	// If Probes is "", they are not served.
	Probes string `json:"probes,omitempty"`

	// Peers has the addresses of all capitals, this one included. Capitals that were admitted after
	// the file was written can be missing: their addresses for Raft are in the record.
	Peers []Peer `json:"peers"`

	// Chaos allows clients with the capital's certificate to cause faults in the messages that the
	// capital sends. It is for simulations.
	Chaos bool `json:"chaos,omitempty"`

	// KeepsTime binds the record to the time of day. While the capital leads, it records a move
	// only when the time of the move has come, and it records that deadlines have passed. KeepsTime
	// is false in simulations, which have their own time.
	KeepsTime bool `json:"keeps_time,omitempty"`

	// NoVouching keeps the capital's moves from vouching for the record: see node.Config.Vouch. It is
	// for the run of a scenario, in which a capital answers by its script what it has not received.
	// The key is always written: without it, nodes of 0.17.0 to 0.20.0 refuse a vouch until they have met every member.
	NoVouching bool `json:"no_vouching"`

	folder string // the absolute path of the folder that has config.json
}

// Endpoint is an address of a capital, as host:port. The capital listens on Listen. Everybody else
// connects to Advertise or, if it is empty, to Listen.
type Endpoint struct {
	Listen    string `json:"listen"`              // host:port on which the capital listens
	Advertise string `json:"advertise,omitempty"` // host:port to which everybody else connects; "": the same as Listen
}

// Address returns the address to which others connect: Advertise or, if it is empty, Listen.
func (e Endpoint) Address() string {
	if e.Advertise != "" {
		return e.Advertise
	}
	return e.Listen
}

// Peer has the addresses of a capital.
type Peer struct {
	Capital string `json:"capital"` // the capital's id
	Raft    string `json:"raft"`    // host:port for the other capitals; "" if it is not known
	API     string `json:"api"`     // host:port for people and programs
}

// LoadConfig reads a config.json. An error names the file and says what is wrong in it.
func LoadConfig(file string) (*Config, error) {
	c := &Config{}
	if err := readJSON(file, c); err != nil {
		return nil, err
	}
	var err error
	if c.folder, err = filepath.Abs(filepath.Dir(file)); err != nil {
		return nil, err
	}
	if err := c.validate(); err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	return c, nil
}

// Save writes config.json into a folder. In the file, relative paths start from this folder.
func (c *Config) Save(folder string) error {
	if err := c.validate(); err != nil {
		return err
	}
	return writeJSON(filepath.Join(folder, ConfigFile), c)
}

func (c *Config) validate() error {
	switch c.Format {
	case ConfigFormat:
	case 0:
		return fmt.Errorf(`"format" is missing or 0; set "format": %d`, ConfigFormat)
	default:
		return fmt.Errorf(`"format" is %d, but this version of Parley reads only %d; use the version that wrote the file`,
			c.Format, ConfigFormat)
	}
	var wrong []error
	bad := func(format string, args ...any) { wrong = append(wrong, fmt.Errorf(format, args...)) }
	for _, need := range []struct{ key, value string }{{"conference", c.Conference}, {"capital", c.Capital},
		{"identity", c.Identity}, {"charter", c.Charter}, {"data", c.Data}} {
		if need.value == "" {
			bad("%q is missing", need.key)
		}
	}
	checkAddress := func(key, value string) {
		if _, _, err := net.SplitHostPort(value); err != nil {
			bad("%s must be host:port, not %q", key, value)
		}
	}
	checkAddress("raft.listen", c.Raft.Listen)
	checkAddress("api.listen", c.API.Listen)
	if c.Raft.Listen == c.API.Listen && c.API.Listen != "" && !strings.HasSuffix(c.API.Listen, ":0") {
		bad("raft.listen and api.listen must be different addresses, but both are %s", c.API.Listen)
	}
	for _, x := range []struct{ key, value string }{{"raft.advertise", c.Raft.Advertise}, {"api.advertise", c.API.Advertise}, {"probes", c.Probes}} {
		if x.value != "" {
			checkAddress(x.key, x.value)
		}
	}
	seen := map[string]bool{}
	for i, p := range c.Peers {
		if p.Capital == "" || seen[p.Capital] {
			bad("peers[%d].capital is %q, but each entry must have the id of a different capital", i, p.Capital)
		}
		seen[p.Capital] = true
		checkAddress(fmt.Sprintf("peers[%d].raft", i), p.Raft)
		checkAddress(fmt.Sprintf("peers[%d].api", i), p.API)
	}
	for _, path := range []string{c.Identity, c.Charter, c.Data} { // "C:\temp" is valid JSON, but has a tab
		if strings.ContainsFunc(path, unicode.IsControl) {
			bad("the path %q has a control character, because a backslash in JSON starts an escape sequence; use \\\\ or / instead",
				path)
		}
	}
	if c.Capital != "" && !seen[c.Capital] {
		bad("peers must also have an entry for this capital, %s", c.Capital)
	}
	return errors.Join(wrong...)
}

// path returns the absolute form of a path in the settings. A relative path begins at the folder
// that has config.json.
func (c *Config) path(p string) string {
	if filepath.IsAbs(p) {
		return p
	}
	return filepath.Join(c.folder, p)
}

// Folder returns the absolute path of the folder that has config.json.
func (c *Config) Folder() string { return c.folder }

// DataFolder returns the folder of the capital's record, as an absolute path.
func (c *Config) DataFolder() string { return c.path(c.Data) }

// IdentityFolder returns the folder of the capital's keys, as an absolute path.
func (c *Config) IdentityFolder() string { return c.path(c.Identity) }

// LoadCharter reads the conference's charter.
func (c *Config) LoadCharter() (*terms.Charter, error) {
	file := c.path(c.Charter)
	charter := &terms.Charter{}
	if err := readJSON(file, charter); err != nil {
		return nil, err
	}
	if err := charter.Validate(); err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	if charter.Conference != c.Conference {
		return nil, fmt.Errorf("%s is the initial configuration of the cluster %q, but the settings are for %q; "+
			`correct "charter" or "conference" in config.json`, file, charter.Conference, c.Conference)
	}
	return charter, nil
}

// RaftAddress returns the host:port to which the others send Raft's messages for a capital. It
// returns false if the capital is not in the settings.
func (c *Config) RaftAddress(capital string) (string, bool) {
	for _, p := range c.Peers {
		if p.Capital == capital {
			return p.Raft, true
		}
	}
	return "", false
}

// readJSON reads a JSON file into v. Unknown fields are an error.
func readJSON(file string, v any) error {
	b, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	if b, err = textfile.JSON(b); err == nil {
		err = textfile.Unmarshal(b, v, jsonv2.RejectUnknownMembers(true))
	}
	if err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	return nil
}

// writeJSON writes v as JSON to a file. After a crash, the file has either the old or the new
// content.
func writeJSON(file string, v any) error {
	b, err := json.MarshalIndent(v, "", "  ")
	if err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	return identity.WriteFile(file, append(b, '\n'), 0o600)
}
