package host

import (
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"slices"
	"strconv"
	"time"

	"github.com/parley-sim/parley/node/internal/system"
	"github.com/parley-sim/parley/node/internal/undertest"
)

// FreePorts returns n addresses of this machine whose ports are free. Another process can still
// take such a port before the caller uses it. The ports are below 32768, because systems use higher
// ports for outgoing connections.
func FreePorts(n int) ([]string, error) {
	var found []string
	for tries := 1; len(found) < n; tries++ {
		l, err := listenOnNewPort(strconv.Itoa(10000 + rand.IntN(22768)))
		if err != nil && tries < 100*n {
			continue
		}
		if err != nil {
			return nil, fmt.Errorf("cannot find a free port on this machine: %w", err)
		}
		defer func() { _ = l.Close() }() // not before the end, so that no port is found twice
		found = append(found, l.Addr().String())
	}
	return found, nil
}

// listenOnNewPort listens on a port of the loopback interface.
func listenOnNewPort(port string) (net.Listener, error) {
	if err := undertest.ClaimPort(port); err != nil {
		return nil, err
	}
	return net.Listen("tcp", "127.0.0.1:"+port)
}

// Loopback returns two addresses with free ports for each capital: one for the other capitals, and
// one for people and programs. Only this machine can reach them.
func Loopback(capitals []string) (map[string]Location, error) {
	ports, err := FreePorts(2 * len(capitals))
	if err != nil {
		return nil, err
	}
	locations := make(map[string]Location, len(capitals))
	for i, id := range capitals {
		locations[id] = Location{Raft: Endpoint{Listen: ports[2*i]}, API: Endpoint{Listen: ports[2*i+1]}, Hosts: []string{"127.0.0.1", "localhost"}}
	}
	return locations, nil
}

// AvoidBusyPorts gives a capital a new port if another process uses the old one, and writes the new
// address into the settings of all capitals. It changes only ports of the loopback interface.
//
// The parameter "idle" has the capitals that do not run. If one of them needs a new port while
// other capitals run, AvoidBusyPorts returns an error, because the running capitals would not learn
// the new port.
//
// If both ports of a capital are taken, a copy of the folder probably runs. Then all ports change:
// the nodes of both folders have the same keys, and would work together if they found each other.
func (c *Conference) AvoidBusyPorts(idle []*Config, notices io.Writer) error {
	busy, ofCopy := busyEndpoints(idle)
	running, _ := c.WithoutSettings()
	othersRun := len(idle) < len(c.Configs) || len(running) > 0
	if ofCopy = ofCopy && !othersRun; ofCopy {
		_, _ = fmt.Fprintf(notices, "parley: another process (perhaps a copy of this cluster) is using the ports of %s; "+
			"all its nodes now have new ports\n", c.Folder)
	}
	var moved []*Config
	for _, config := range idle {
		for _, endpoint := range []*Endpoint{&config.Raft, &config.API} {
			if !busy[endpoint] && !(ofCopy && isMovable(endpoint)) {
				continue
			}
			if othersRun {
				return fmt.Errorf("%s cannot listen on %s: the port is in use, "+
					`and cannot be changed while other nodes are running. Run %s, then %s`,
					config.Capital, endpoint.Listen, c.command("down", ""), c.command("up", ""))
			}
			free, err := FreePorts(1)
			if err != nil {
				return err
			}
			if !ofCopy {
				_, _ = fmt.Fprintf(notices,
					"parley: another process is using %s, the old address of %s: the node now listens on %s\n",
					endpoint.Listen, config.Capital, free[0])
			}
			endpoint.Listen, moved = free[0], append(moved, config)
		}
	}
	if othersRun {
		return nil
	}
	for _, config := range c.Configs { // even if no port has changed now: the last change may have been interrupted
		before := slices.Clone(config.Peers)
		for _, x := range c.Configs {
			now := Peer{Capital: x.Capital, Raft: x.Raft.Address(), API: x.API.Address()}
			if i := slices.IndexFunc(config.Peers, func(p Peer) bool { return p.Capital == x.Capital }); i >= 0 {
				config.Peers[i] = now
			} else if slices.Contains(moved, x) { // these settings lack x, and the record may have the old address of x
				config.Peers = append(config.Peers, now)
			}
		}
		if slices.Equal(before, config.Peers) {
			continue
		}
		if err := config.Save(config.Folder()); err != nil {
			return fmt.Errorf("cannot write the new addresses into %s's settings: %w", config.Capital, err)
		}
	}
	return nil
}

// busyEndpoints returns the movable endpoints whose ports another process uses, and whether a capital
// has two of them. It waits up to a second, because the system can take that long to free the ports
// of a killed process.
func busyEndpoints(configs []*Config) (busy map[*Endpoint]bool, both bool) {
	busy, end := map[*Endpoint]bool{}, time.Now().Add(time.Second)
	for _, c := range configs {
		for _, endpoint := range []*Endpoint{&c.Raft, &c.API} {
			busy[endpoint] = isMovable(endpoint) && isBusy(endpoint.Listen, end)
		}
		both = both || busy[&c.Raft] && busy[&c.API]
	}
	return busy, both
}

// isMovable reports whether an endpoint may get another port: it is on the loopback interface. Other
// addresses, and names such as localhost, a person has chosen.
func isMovable(e *Endpoint) bool {
	name, _, _ := net.SplitHostPort(e.Listen)
	return e.Advertise == "" && net.ParseIP(name).IsLoopback()
}

// isBusy reports whether another process uses a port until a time.
func isBusy(address string, end time.Time) bool {
	for ; ; time.Sleep(10 * time.Millisecond) {
		l, err := net.Listen("tcp", address)
		if err == nil {
			_ = l.Close()
			return false
		}
		if busy := system.IsPortInUse(err); !busy || time.Now().After(end) {
			return busy
		}
	}
}
