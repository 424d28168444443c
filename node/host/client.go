package host

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/identity"
)

// Client sends requests to the capitals of a conference, with the certificate of one capital. Each
// capital has an interface, which people and programs use over HTTPS.
type Client struct {
	Peers []Peer       // the capitals; the first is the client's own capital, whose certificate the client uses
	HTTP  *http.Client // checks the certificate of the capital at each address

	// ClusterFlags chose the cluster on the command line, as --data talks does. The advice in Status repeats them.
	ClusterFlags []string

	identity *identity.Identity // the keys and certificates of the client's own capital
	capitals sync.Map           // the ids of the capitals, by the address of their interface; both are strings
	folders  map[string]*Config // see StayIn: the settings, by the capitals' ids

	mu     sync.Mutex         // AddNewcomers adds to these maps while requests are under way
	others map[string]string  // see UseKeysOf: the folders with the keys of other capitals, by their ids
	local  map[string]*Config // all settings that the client has, by the capitals' ids; they say which nodes are paused
}

// dialTime is the time limit for each of two steps: the connection to a capital, and the TLS
// handshake.
const dialTime = 3 * time.Second

// Client returns a client that uses the keys and certificates of this capital.
func (c *Config) Client() (*Client, error) {
	id, err := identity.Open(c.IdentityFolder(), nil)
	if err != nil {
		return nil, err
	}
	client := &Client{Peers: []Peer{{Capital: c.Capital, Raft: c.Raft.Address(), API: c.API.Address()}}, identity: id}
	client.local = map[string]*Config{c.Capital: c}
	for _, p := range c.Peers {
		if p.Capital != c.Capital {
			client.Peers = append(client.Peers, p)
		}
	}
	for _, p := range client.Peers {
		client.capitals.LoadOrStore(p.API, p.Capital)
	}
	client.HTTP = &http.Client{Transport: &http.Transport{DialTLSContext: client.dial, MaxIdleConnsPerHost: 4, DisableCompression: true, IdleConnTimeout: time.Minute}}
	return client, nil
}

// Client returns a client for all capitals of the conference: see [Client.UseKeysOf].
func (c *Conference) Client() (*Client, error) {
	client, err := FirstWithKeys(c.Configs).Client()
	if err == nil {
		client.UseKeysOf(c.Configs)
	}
	return client, err
}

// FirstWithKeys returns the first capital whose keys can be read, so that one damaged folder does not
// keep a client from the other capitals. If there is none, it returns the first capital.
func FirstWithKeys(configs []*Config) *Config {
	for _, c := range configs {
		if _, err := identity.Load(c.IdentityFolder()); err == nil {
			return c
		}
	}
	return configs[0]
}

// UseKeysOf makes the client connect to each of these capitals with that capital's own certificate,
// if it can be read. So the client still reaches them all after its own capital was expelled. Call
// it before the first request.
func (c *Client) UseKeysOf(configs []*Config) {
	c.others = map[string]string{}
	for _, config := range configs {
		c.local[config.Capital] = config
		if config.Capital != c.identity.Capital() {
			c.others[config.Capital] = config.IdentityFolder()
		}
	}
}

// IsPaused reports whether a capital's node is known to be paused. That needs its folder: see [Client.UseKeysOf].
func (c *Client) IsPaused(capital string) bool {
	c.mu.Lock()
	config := c.local[capital]
	c.mu.Unlock()
	return config != nil && config.Paused()
}

// dial opens a TLS connection to the capital at an address.
func (c *Client) dial(ctx context.Context, network, address string) (net.Conn, error) {
	capital, known := c.capitals.Load(address)
	if !known {
		return nil, fmt.Errorf("%s is not the address of a known node", address)
	}
	if c.IsPaused(capital.(string)) {
		return nil, &net.OpError{Op: "dial", Net: network, Err: errPaused}
	}
	dialer := net.Dialer{Timeout: dialTime}
	conn, err := dialer.DialContext(ctx, network, address)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, dialTime)
	defer cancel()
	keys := c.identity
	c.mu.Lock()
	folder, found := c.others[capital.(string)]
	c.mu.Unlock()
	if found {
		if own, err := identity.Open(folder, nil); err == nil && own.Check() == nil {
			keys = own
		}
	}
	secured := tls.Client(conn, keys.Client(capital.(string), "http/1.1"))
	if err = secured.HandshakeContext(ctx); err == nil {
		err = c.checkFolder(ctx, secured, capital.(string))
	}
	if err != nil {
		return nil, errors.Join(err, conn.Close())
	}
	return secured, nil
}

// Interfaces returns a client for the interfaces of these capitals. The client's first read asks
// the capitals in this order.
func (c *Client) Interfaces(peers ...Peer) *api.Client {
	bases := make([]string, len(peers))
	for i, p := range peers {
		bases[i] = "https://" + p.API
	}
	return api.NewClient(c.HTTP, bases...)
}

// OwnInterface returns a client for the interface of the client's own capital. No other interface
// accepts the capital's moves.
func (c *Client) OwnInterface() *api.Client { return c.Interfaces(c.Peers[0]) }

// AddPeer adds a capital to the peers. The parameter "base" is the URL of the capital's interface.
// AddPeer returns an error if the URL is malformed, or if another capital has the same address. It
// must not be called while other goroutines use the client.
func (c *Client) AddPeer(capital, base string) (Peer, error) {
	p, err := c.peerAt(capital, base)
	if err == nil {
		c.Peers = append(c.Peers, p)
	}
	return p, err
}

// peerAt lets the client connect to a capital at the URL of its interface.
func (c *Client) peerAt(capital, base string) (Peer, error) {
	address, secure := strings.CutPrefix(base, "https://")
	if _, _, err := net.SplitHostPort(address); err != nil || !secure {
		return Peer{}, fmt.Errorf(`%s's API address must be https://HOST:PORT, not %.300q; correct "api" in %s's config.json`,
			capital, base, capital)
	}
	if other, taken := c.capitals.LoadOrStore(address, capital); taken && other != capital {
		return Peer{}, fmt.Errorf(`%s and %s have the same API address, %s; change "api" in config.json for one of them`,
			capital, other, address)
	}
	return Peer{Capital: capital, API: address}, nil
}

// AddNewcomers adds to Peers the capitals that were admitted after the settings were written, if
// the addresses of their interfaces are known. If no capital answers, it adds none.
func (c *Client) AddNewcomers(ctx context.Context) {
	list, _ := c.Interfaces(c.Peers...).Capitals(ctx, node.Local)
	c.releaseAddresses(list.Capitals)
	for _, v := range list.Capitals {
		if v.API != "" && !v.Expelled && !slices.ContainsFunc(c.Peers, func(p Peer) bool { return p.Capital == v.ID }) {
			_, _ = c.AddPeer(v.ID, v.API) // after an error, the capital is left out
		}
		if c.local[v.ID] == nil && !v.Expelled {
			c.addSettingsOf(v.ID)
		}
	}
}

// addSettingsOf treats a newcomer like the capitals whose settings the client was given, if its folder is beside theirs.
func (c *Client) addSettingsOf(capital string) {
	configs, _, _ := ReadableConfigs(conferenceAround(c.local[c.identity.Capital()].folder)) // after an error, there are none
	i := slices.IndexFunc(configs, func(x *Config) bool { return x.Capital == capital })
	if i < 0 {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.local[capital] = configs[i]
	if len(c.others) > 0 {
		c.others[capital] = configs[i].IdentityFolder()
		c.HTTP.CloseIdleConnections() // one to the newcomer can have another capital's certificate
	}
}

// releaseAddresses lets AddPeer give the address of an expelled capital to a member. The settings
// can still list the expelled one.
func (c *Client) releaseAddresses(capitals []api.CapitalView) {
	for _, member := range capitals {
		for _, old := range capitals {
			if old.Expelled && !member.Expelled {
				c.capitals.CompareAndDelete(strings.TrimPrefix(member.API, "https://"), old.ID)
			}
		}
	}
}

// Close closes idle connections.
func (c *Client) Close() { c.HTTP.CloseIdleConnections() }
