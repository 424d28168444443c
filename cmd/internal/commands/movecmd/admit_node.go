package movecmd

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/cmd/internal/cluster/launch"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/terms"
)

// startFile marks the folder of a node that is to start when its capital is admitted. That can be several commands
// after the proposal, and the record does not say how the folder was made.
const startFile = "start-when-admitted"

// newFolder creates the folder of the new capital x if there is no such folder yet. In any case, it
// copies the capital's public key and Raft address from the folder to x.
func (mm *memberMove) newFolder(ctx context.Context, x *terms.Capital) error {
	e, c, s := mm.e, mm.c, mm.s
	folder := cmp.Or(c.String("new-folder"), filepath.Join(s.Folder, x.ID))
	file := filepath.Join(folder, host.ConfigFile)
	if _, err := os.Stat(file); errors.Is(err, fs.ErrNotExist) {
		if err := checkNewFolder(folder); err != nil {
			return err
		}
		authority, err := LoadAuthority(c, s.Folder)
		if err != nil {
			return err
		}
		place, err := newPlace(c, s, x.ID)
		if err == nil {
			err = checkAddresses(ctx, e, s, x.ID, place.Raft.Address(), place.API.Address())
		}
		if err != nil {
			return err
		}
		if _, err := os.Lstat(folder); errors.Is(err, fs.ErrNotExist) {
			mm.madeFolder = folder
		}
		if err := s.Config.InitCapital(folder, x.ID, place, authority); err != nil {
			return console.Usagef("admit: %v", err)
		}
		if mm.willStart(place.API) {
			e.PrintErr("parley: created directory %s", folder)
		} else {
			e.PrintErr("parley: created directory %s. Once %s is admitted, start its node with:\n  %s",
				folder, x.ID, advice.Line("node", "--config", file))
		}
	} else {
		e.WarnIgnored(c, "because "+folder+" already has a node", "ca")
	}
	config, err := host.LoadConfig(file)
	var keys *identity.Capital
	if err == nil {
		keys, err = identity.Load(config.IdentityFolder())
	}
	if err == nil && keys.ID != x.ID {
		err = fmt.Errorf("directory %s belongs to %s; choose a different one with --new-folder", folder, keys.ID)
	}
	if err != nil {
		return console.Usagef("%v", err)
	}
	warnOfOtherAddress(e, c, folder, "raft", config.Raft)
	warnOfOtherAddress(e, c, folder, "interface", config.API)
	x.Key, x.Address = keys.PublicSigningKey(), config.Raft.Address()
	mark := filepath.Join(folder, startFile)
	if mm.willStart(config.API) {
		return console.WriteSettings(mark, nil)
	}
	_ = os.Remove(mark) // usually there is none
	return nil
}

// willStart reports whether Parley starts the new node itself: only where parley restart could.
func (mm *memberMove) willStart(address host.Endpoint) bool {
	return mm.isShort() && mm.s.Config.Chaos && host.IsLoopback(address.Address())
}

// removeUnusedFolder removes the directory that was made for a move, if that move certainly has no effect.
func (mm *memberMove) removeUnusedFolder() {
	if mm.madeFolder == "" || mm.mayCount {
		return
	}
	if err := os.RemoveAll(mm.madeFolder); err != nil {
		mm.e.PrintErr("parley: warning: cannot remove the unused directory: %v", err)
		return
	}
	mm.e.PrintErr("parley: removed directory %s, because the admission was not proposed", mm.madeFolder)
}

// startNode starts the node of a capital that has just been admitted, if its folder has a startFile.
func (mm *memberMove) startNode(x *terms.Capital) error {
	folder := filepath.Join(mm.s.Folder, x.ID)
	if mm.s.Folder == "" || os.Remove(filepath.Join(folder, startFile)) != nil {
		return nil
	}
	conference, err := host.OpenReadable(mm.s.Folder)
	if err != nil {
		return err
	}
	config, err := host.LoadConfig(filepath.Join(folder, host.ConfigFile))
	if err != nil {
		return err
	}
	keys, err := identity.Load(config.IdentityFolder())
	if err != nil {
		return err
	}
	isAdmitted := bytes.Equal(keys.PublicSigningKey(), x.Key) // another description may have won
	if !isAdmitted || connect.PIDOf(conference.Configs, x.ID) != 0 {
		return nil
	}
	options := launch.StartOptions(mm.e, true, launch.LastLogLevel(mm.s.Config))
	if err := conference.Restart(mm.c.Context, config, options); err != nil {
		return fmt.Errorf("%s is admitted, but its node did not start: %w\nTo start it, run: %s",
			x.ID, err, advice.LineOn("restart", x.ID, mm.s.FaultFlags()...))
	}
	mm.awaitNode(x, config)
	mm.e.PrintErr("parley: started %s's node", x.ID)
	return nil
}

// awaitNode gives a new node time to join, so that the user's next command can be its move, or another's crash.
// A long record can take longer, which parley status then shows.
func (mm *memberMove) awaitNode(x *terms.Capital, config *host.Config) {
	ctx, cancel := context.WithTimeout(mm.c.Context, mm.c.Duration("wait"))
	defer cancel()
	if host.AwaitApplied(ctx, mm.s.Config, config) != nil || !x.VotesInRaft() {
		return
	}
	for host.Pause(ctx, 20*time.Millisecond) {
		if mm.s.Network(ctx).Counts(x.ID) {
			return
		}
	}
}

// checkNewFolder refuses a folder in which the files of a new capital would replace others, such as a party's own
// keys or the charter in the cluster's folder.
func checkNewFolder(folder string) error {
	for _, name := range []string{"charter.json", "signing.key", "capital.key", "capital.crt", "ca.crt", "skipped.json"} {
		file := filepath.Join(folder, name)
		if _, err := os.Lstat(file); err == nil {
			return console.Usagef("admit: the new node would overwrite %s; choose a new or empty directory with --new-folder", file)
		}
	}
	return nil
}

// newPlace returns the addresses of a new capital, from --raft and --interface. The user can leave
// out both flags if the conference has addresses such as 127.0.0.1, which only this machine can
// reach. Then newPlace chooses free ports of this machine. But if the new capital was expelled
// earlier, and s.config still has its old addresses, the capital gets them again.
func newPlace(c *cli.Context, s *connect.Session, id string) (host.Location, error) {
	own, _, _ := net.SplitHostPort(s.Config.Raft.Address())
	if !c.IsSet("raft") && !c.IsSet("interface") && (own == "localhost" || net.ParseIP(own).IsLoopback()) {
		places, err := host.Loopback([]string{id})
		place := places[id]
		if i := slices.IndexFunc(s.Config.Peers, func(p host.Peer) bool { return p.Capital == id }); i >= 0 {
			place.Raft.Listen, place.API.Listen = s.Config.Peers[i].Raft, s.Config.Peers[i].API
		}
		return place, err
	}
	place := host.Location{Raft: host.Endpoint{Listen: c.String("raft")}, API: host.Endpoint{Listen: c.String("interface")}}
	for _, flag := range []string{"raft", "interface"} {
		name, _, err := net.SplitHostPort(c.String(flag))
		if err != nil {
			return place, console.Usagef("--%s: invalid address for %s's node: expected HOST:PORT, got %q", flag, id, c.String(flag))
		}
		place.Hosts = append(place.Hosts, name)
	}
	return place, nil
}
