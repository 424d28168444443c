package host

import (
	"cmp"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/internal/system"
	"github.com/parley-sim/parley/node/terms"
)

const signingKeyFile = "signing.key"

// rebuiltFiles are the files that Rebuild writes, in order. A node starts only if it has ConfigFile,
// so an interrupted rebuild cannot leave a node that lacks FoundedFile.
var rebuiltFiles = []string{FoundedFile, scenarioFile, skippedFile, charterFile,
	"ca.crt", "capital.key", "capital.crt", ConfigFile}

// SigningKeyPath returns the file in which [Conference.Rebuild] expects a capital's signing key.
func (c *Conference) SigningKeyPath(id string) string {
	capitals := c.Charter.Capitals
	if c.Charter.Capital(id) == nil {
		capitals = append(slices.Clip(capitals), terms.Capital{ID: id})
	}
	return filepath.Join(c.Folder, folderNames(capitals)[id], signingKeyFile)
}

// CheckAuthority returns an error if the conference's folder lacks the certificate authority that a rebuild needs.
func (c *Conference) CheckAuthority() error {
	_, _, err := c.authority()
	return err
}

// authority returns the conference's certificate authority, and the certificates that its capitals trust.
func (c *Conference) authority() (*identity.Authority, []*x509.Certificate, error) {
	folder := filepath.Join(c.Folder, authorityFolder)
	authority, err := identity.LoadAuthority(folder)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil, inputf("the certificate authority in %s is missing", folder)
	}
	if err != nil {
		return nil, nil, err
	}
	for _, config := range c.Configs {
		keys, err := identity.Load(config.IdentityFolder())
		if err == nil && slices.ContainsFunc(keys.Authorities, authority.Certificate().Equal) {
			return authority, keys.Authorities, nil
		}
	}
	return nil, nil, inputf("the nodes do not trust the certificate authority in %s", folder)
}

// Rebuild writes a capital's lost folder around its signing key, and adds the capital to c.Configs. It replaces no file.
// The members come from the latest record, and the scenario is the text that all capitals may read.
//
// The folder gets [FoundedFile] and no data. So the node starts as after a lost disk: it founds nothing,
// and does not vote in Raft until a leader has sent it the record.
func (c *Conference) Rebuild(id string, members []terms.Capital, scenario []byte) error {
	i := slices.IndexFunc(members, func(x terms.Capital) bool { return x.ID == id })
	if i < 0 {
		return inputf("%s is not a member of the cluster", id)
	}
	folder := filepath.Dir(c.SigningKeyPath(id))
	if _, err := identity.CheckSigningKey(folder, members[i].Key); err != nil {
		return err
	}
	if err := c.CheckFounding(); err != nil {
		return err
	}
	held, err := lock(filepath.Join(folder, nodeLockFile)) // another command may be rebuilding the same folder
	if err != nil {
		return fmt.Errorf("cannot lock %s: %w", folder, err)
	}
	defer func() { _ = held.Close() }()
	if found := obstaclesIn(folder); len(found) > 0 {
		return inputf("%s already contains %s. Move everything except the signing key elsewhere, and try again",
			folder, strings.Join(found, ", "))
	}
	draft, err := os.MkdirTemp(folder, ".rebuild-*")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(draft) }()
	if err := c.writeDraft(draft, members[i], members, scenario); err != nil {
		return err
	}
	if err := copyRebuiltFiles(draft, folder); err != nil {
		return err
	}
	system.OwnTreeLike(folder, c.Configs[0].folder)
	configs, err := Configs(c.Folder)
	if err == nil {
		c.Configs = configs
	}
	return err
}

// obstaclesIn lists what a rebuild would have to replace in a folder, and any data, whose age is unknown.
func obstaclesIn(folder string) []string {
	names := append(without(rebuiltFiles, FoundedFile, scenarioFile, skippedFile), "data")
	return those(names, func(name string) bool { return isTaken(filepath.Join(folder, name)) })
}

// isTaken reports whether a path may exist, even as a broken link.
func isTaken(path string) bool {
	_, err := os.Lstat(path)
	return !errors.Is(err, fs.ErrNotExist)
}

// writeDraft writes a member's files into an empty folder. The draft's signing key is new, and is never used.
func (c *Conference) writeDraft(draft string, member terms.Capital, members []terms.Capital, scenario []byte) error {
	authority, trusted, err := c.authority()
	if err != nil {
		return err
	}
	config := *c.Configs[0]
	config.folder, config.Probes, config.Peers = draft, "", nil
	var location Location
	for _, x := range members { // without a record, the node knows only these peers, and any of them can be the leader
		peer, isKnown := c.peerOf(x.ID)
		if !isKnown && x.ID != member.ID {
			continue
		}
		if !isKnown { // the record has only the Raft address of an admitted capital
			free, err := FreePorts(1)
			if err != nil {
				return err
			}
			peer = Peer{Capital: x.ID, Raft: x.Address, API: free[0]}
		}
		if x.ID == member.ID {
			location = locationOf(peer)
		}
		config.Peers = append(config.Peers, peer)
	}
	keys, err := identity.NewCapital(authority, member.ID, location.Hosts, identity.ValidFor(certificateDuration))
	if err != nil {
		return err
	}
	keys.Authorities = trusted
	return cmp.Or(config.WriteFounded(), config.noteSkip(SkippedIn(c.Configs)),
		identity.WriteFile(config.path(scenarioFile), scenario, 0o600),
		config.writeFolder(draft, keys, location, c.Charter))
}

// peerOf returns a capital's addresses from its own settings, or else from those of another capital.
func (c *Conference) peerOf(id string) (peer Peer, isKnown bool) {
	for _, config := range c.Configs {
		if config.Capital == id {
			return Peer{Capital: id, Raft: config.Raft.Address(), API: config.API.Address()}, true
		}
		i := slices.IndexFunc(config.Peers, func(p Peer) bool { return p.Capital == id })
		if i >= 0 && !isKnown {
			peer, isKnown = config.Peers[i], true
		}
	}
	return peer, isKnown
}

func locationOf(p Peer) Location {
	name, _, _ := net.SplitHostPort(p.API) // the settings were validated
	hosts := slices.Compact([]string{name, "localhost"})
	return Location{Raft: Endpoint{Listen: p.Raft}, API: Endpoint{Listen: p.API}, Hosts: hosts}
}

// copyRebuiltFiles copies those files of a draft that a folder lacks.
func copyRebuiltFiles(draft, folder string) error {
	for _, name := range rebuiltFiles {
		from, to := filepath.Join(draft, name), filepath.Join(folder, name)
		if !isTaken(from) || isTaken(to) {
			continue
		}
		content, err := os.ReadFile(from)
		if err == nil {
			err = identity.WriteFile(to, content, 0o600)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
