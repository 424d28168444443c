package host

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/internal/system"
	"github.com/parley-sim/parley/node/terms"
)

// The names of files and folders in the folder of a conference.
const (
	charterFile     = "charter.json"  // the conference's charter, with its capitals' public keys; also in the capitals' folders
	scenarioFile    = "scenario.yaml" // the conference's scenario; also in the founding capitals' folders
	authorityFolder = "ca"            // the certificate authority; no capital needs the authority's private key
	lockFile        = "up.lock"       // locked by the process that has started the capitals
	nodeLockFile    = "node.lock"     // in a capital's folder: locked by the capital's process

	// ConfigFile is the file with a capital's settings. It is in the capital's own folder.
	ConfigFile = "config.json"
)

// Location has the addresses of a new capital.
type Location struct {
	Raft  Endpoint // where the other capitals connect
	API   Endpoint // where people and programs connect
	Hosts []string // the names and IP addresses in the capital's certificate
}

// certificateDuration is how long the certificate of a new capital is valid.
const certificateDuration = 5 * 365 * 24 * time.Hour

// ErrExists is returned by Init if the folder is not empty: Init must not replace a conference.
var ErrExists = errors.New("the directory is not empty; specify a new directory")

// CreateConference writes the folder of a new conference, with the text of its scenario. After an
// error, it leaves no unfinished folder behind. The conference starts now, not at the time that the
// scenario names. The parameter "chaos" is true for simulations: see [Init].
func CreateConference(folder string, charter *terms.Charter, scenario []byte, locations map[string]Location, chaos bool) (*Conference, error) {
	entries, err := os.ReadDir(folder)
	if errors.Is(err, fs.ErrPermission) {
		return nil, denied(folder)
	}
	if slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return e.Name() != lostAndFound }) {
		return nil, inputf("%s is not empty and is not a cluster directory; choose a new directory", folder)
	}
	if err := os.MkdirAll(filepath.Dir(folder), 0o700); err != nil {
		return nil, inputf("%v", err)
	}
	parent, inside := filepath.Dir(folder), exists(folder) // a folder that exists can be a link or a mount point, so it stays
	if inside {
		parent = folder
	}
	unfinished, err := os.MkdirTemp(parent, "."+filepath.Base(folder)+"-*")
	if err != nil {
		return nil, inputf("%v", err)
	}
	defer func() { _ = os.RemoveAll(unfinished) }() // does nothing if the folder was renamed
	withStart := *charter
	withStart.Start = terms.Instant(time.Now().Truncate(time.Minute).Unix())
	if err = Init(unfinished, &withStart, locations, chaos); err == nil {
		err = SaveScenario(unfinished, scenario)
	}
	if err == nil && inside {
		err = moveConference(unfinished, folder)
	} else if err == nil {
		err = os.Rename(unfinished, folder)
	}
	if err != nil {
		return nil, fmt.Errorf("cannot create the cluster in %s: %w", folder, err)
	}
	return OpenConference(folder)
}

// moveConference moves the files of a new conference to another folder, the charter last.
func moveConference(from, to string) error {
	files, err := os.ReadDir(from)
	for _, f := range files {
		if err == nil && f.Name() != charterFile {
			err = os.Rename(filepath.Join(from, f.Name()), filepath.Join(to, f.Name()))
		}
	}
	if err != nil {
		return err
	}
	return os.Rename(filepath.Join(from, charterFile), filepath.Join(to, charterFile))
}

// Init writes the folder of a new conference. It makes the keys, certificates and settings of all
// capitals, and writes a copy of the charter with the public keys. If the folder exists, it must be
// empty. After an error, the folder can have some of the files.
//
// The parameter "chaos" is true for simulations: then Init sets Config.Chaos. Otherwise Init sets
// Config.KeepsTime.
func Init(folder string, charter *terms.Charter, locations map[string]Location, chaos bool) error {
	if entries, err := os.ReadDir(folder); err == nil && len(entries) > 0 {
		return fmt.Errorf("%s: %w", folder, ErrExists)
	}
	authority, err := identity.NewAuthority(charter.Conference)
	if err != nil {
		return err
	}
	if err := authority.Save(filepath.Join(folder, authorityFolder)); err != nil {
		return err
	}
	withKeys := *charter
	withKeys.Capitals = slices.Clone(charter.Capitals)
	var capitals []*identity.Capital
	var peers []Peer
	for i := range withKeys.Capitals {
		id := withKeys.Capitals[i].ID
		location, ok := locations[id]
		if !ok {
			return fmt.Errorf("missing address for %s", id)
		}
		capital, err := identity.NewCapital(authority, id, location.Hosts, identity.ValidFor(certificateDuration))
		if err != nil {
			return err
		}
		withKeys.Capitals[i].Key = capital.PublicSigningKey()
		capitals, peers = append(capitals, capital), append(peers, Peer{id, location.Raft.Address(), location.API.Address()})
	}
	names := folderNames(charter.Capitals)
	for _, capital := range capitals {
		c := Config{Format: ConfigFormat, Conference: withKeys.Conference, Peers: peers, Chaos: chaos, KeepsTime: !chaos}
		if err := c.writeFolder(filepath.Join(folder, names[capital.ID]), capital, locations[capital.ID], &withKeys); err != nil {
			return err
		}
	}
	return writeJSON(filepath.Join(folder, charterFile), &withKeys) // written last: if the folder has a charter, Init has finished
}

// InitCapital writes the folder of a capital that will be admitted. c has the settings of another
// capital. The new capital gets the same settings, except for the id, the addresses and the paths.
// Its Config.Probes is empty, because two capitals on one machine cannot use the same port.
func (c *Config) InitCapital(folder, id string, location Location, authority *identity.Authority) error {
	charter, err := c.LoadCharter()
	if err != nil {
		return err
	}
	capital, err := identity.NewCapital(authority, id, location.Hosts, identity.ValidFor(certificateDuration))
	if err != nil {
		return err
	}
	config := *c
	config.Probes = ""
	config.Peers = slices.DeleteFunc(slices.Clone(c.Peers), func(p Peer) bool { // an expelled capital may have had the id or an address
		return p.Capital == id || p.Raft == location.Raft.Address() || p.API == location.API.Address()
	})
	config.Peers = append(config.Peers, Peer{id, location.Raft.Address(), location.API.Address()})
	err = config.writeFolder(folder, capital, location, charter)
	if skip := SkippedIn([]*Config{c}); err == nil && skip.Seconds > 0 {
		err = writeJSON(filepath.Join(folder, skippedFile), skip)
	}
	if full, _ := filepath.Abs(folder); filepath.Dir(full) == filepath.Dir(c.folder) { // both are in the conference's folder
		system.OwnTreeLike(full, c.folder)
	}
	return err
}

// writeFolder writes the folder of a capital. It copies the settings of c, but replaces the id, the
// addresses and the paths with those of the capital.
func (c Config) writeFolder(folder string, capital *identity.Capital, location Location, charter *terms.Charter) error {
	if err := capital.Save(folder); err != nil {
		return err
	}
	if err := writeJSON(filepath.Join(folder, charterFile), charter); err != nil {
		return err
	}
	c.Capital, c.Identity, c.Charter, c.Data, c.Raft, c.API = capital.ID, ".", charterFile, "data", location.Raft, location.API
	return c.Save(folder) // written last: if the folder has a config.json, it also has the keys and the charter
}

// folderNames returns the name of each capital's folder, by the capital's id. The name is the id.
// If another file or folder has that name, one or more underscores come first, as in "_ca". Upper
// and lower case count as the same, because some systems do not distinguish them.
func folderNames(capitals []terms.Capital) map[string]string {
	taken := map[string]bool{authorityFolder: true, charterFile: true, scenarioFile: true, lockFile: true, ConfigFile: true}
	names := map[string]string{}
	for i := range capitals {
		name := capitals[i].ID
		for taken[strings.ToLower(name)] {
			name = "_" + name
		}
		taken[strings.ToLower(name)] = true
		names[capitals[i].ID] = name
	}
	return names
}

// SaveScenario writes the scenario into the folder of a conference and into the folders of its
// capitals.
func SaveScenario(folder string, text []byte) error {
	settings, err := fs.Glob(os.DirFS(folder), "*/"+ConfigFile)
	for _, file := range append(settings, charterFile) {
		err = errors.Join(err, identity.WriteFile(filepath.Join(folder, filepath.Dir(file), scenarioFile), text, 0o600))
	}
	return err
}

// Scenario reads the scenario in the folder of a conference or of a capital. It returns the text
// and the path of the file. The error wraps [os.ErrNotExist] if there is no scenario.
func Scenario(folder string) (text []byte, file string, err error) {
	file = filepath.Join(folder, scenarioFile)
	text, err = os.ReadFile(file)
	return text, file, err
}
