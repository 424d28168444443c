package wire

import (
	"fmt"
	"net"
	"time"

	"go.uber.org/zap"

	"github.com/parley-sim/parley/node/identity"
)

// Options are the settings of a wire. Identity and Listen are required.
type Options struct {
	// Identity has the capital's certificate, and the authorities that it trusts.
	Identity *identity.Identity

	// Listen is the host:port to listen on. Port 0 means any free port.
	Listen string

	// Advertise is the host:port at which the others reach this capital. If it is "", they use the
	// address on which the capital listens, which then must not be a wildcard such as 0.0.0.0.
	Advertise string

	// API is the host:port of the capital's HTTP interface (package api), or "". The wire sends it
	// to the capitals that connect to this one.
	API string

	// Peers, if set, returns the capitals of the conference, always in the same order. It can
	// include this capital. Wire.Call reaches only capitals in this list, and the leader. Raft's
	// messages also reach capitals that are not in the list, at their address in Raft's configuration.
	Peers func() []Peer

	// History, if set, returns the id of the history to which this capital's record belongs, or ""
	// if it belongs to none yet. Each restore from a backup begins a new history.
	History func() string

	Programs ProgramOptions // how the wire learns and keeps which formats the other capitals read

	Logger *zap.Logger // nil: nothing is logged

	// Chaos allows faults in the messages that this capital sends: see Wire.Faults. Set it only in
	// simulations, because faults can cut the capital off.
	Chaos bool

	limits limits // the zero value means defaultLimits
}

// limits protects a capital from others that send too much, or nothing at all.
type limits struct {
	// rpcTime is the time limit for a Raft message and its answer, and for each read of a snapshot.
	// A large snapshot has more time as a whole.
	rpcTime       time.Duration
	callTime      time.Duration // time limit for a Call whose context has no deadline, and for reading a call
	handshakeTime time.Duration // time limit for connecting and the handshake, and for reading the header of a call
	handshakes    int           // greatest number of unfinished handshakes
	connections   int           // greatest number of open connections from one capital
	request       int           // greatest size of a call in bytes
	answer        int           // greatest size of a call's answer in bytes
}

func defaultLimits() limits {
	return limits{rpcTime: time.Second, callTime: 10 * time.Second, handshakeTime: 5 * time.Second,
		handshakes: 64, connections: 32, request: 2 << 20, answer: 9 << 20}
}

// Peer is a capital, with the host:port at which the others reach it.
type Peer struct{ Capital, Address string }

// withDefaults returns the options, with defaults for Peers, History, Logger and limits if these
// are not set. It returns an error if API is set, but does not match addressPattern.
func (o Options) withDefaults() (Options, error) {
	if o.API != "" && !addressPattern().MatchString(o.API) {
		return o, fmt.Errorf("wire: invalid API address %.300q; set api.advertise in config.json to host:port, "+
			"with an IP address or a name in ASCII and a port from 1 to 65535", o.API)
	}
	if o.Peers == nil {
		o.Peers = func() []Peer { return nil }
	}
	if o.History == nil {
		o.History = func() string { return "" }
	}
	if o.Logger == nil {
		o.Logger = zap.NewNop()
	}
	if o.limits == (limits{}) {
		o.limits = defaultLimits()
	}
	return o, nil
}

// checkAdvertised returns an error if an address is not host:port, or if its host is missing or a
// wildcard such as 0.0.0.0.
func checkAdvertised(address string) error {
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return fmt.Errorf("wire: raft.advertise in config.json is %q; it must be host:port: %w", address, err)
	}
	if ip := net.ParseIP(host); host == "" || ip != nil && ip.IsUnspecified() {
		return fmt.Errorf("wire: others cannot reach this node at %s; set raft.advertise in config.json to the name or IP "+
			"address of this machine, with the port", address)
	}
	return nil
}
