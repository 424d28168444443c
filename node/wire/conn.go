package wire

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net"
	"slices"

	"github.com/parley-sim/parley/node/identity"
)

// conn is a verified connection with another capital.
type conn struct {
	*tls.Conn
	wire    *Wire
	peer    string            // id of the capital in the other side's certificate
	history string            // id of the history of the peer's record when the connection began; "" if it had none yet
	own     *x509.Certificate // this capital's certificate when the connection began
	dialed  bool              // true if this capital opened the connection

	greeting hello // what the peer has said about itself; set only if dialed is true

	ctx context.Context    // ends when the connection is closed
	end context.CancelFunc // ends ctx
}

// addConn adds a verified connection. If the peer has opened too many connections, addConn closes
// the oldest of them. If the wire is closed, addConn closes the new connection and returns nil.
func (w *Wire) addConn(t *tls.Conn, peer, history string, dialed bool) *conn {
	c := &conn{Conn: t, wire: w, peer: peer, history: history, dialed: dialed, own: w.opts.Identity.Certificate()}
	c.ctx, c.end = context.WithCancel(w.ctx)
	w.mu.Lock()
	if w.ctx.Err() != nil {
		w.mu.Unlock()
		_ = c.Close()
		return nil
	}
	w.conns = append(w.conns, c)
	var ofPeer []*conn
	for _, x := range w.conns {
		if x.peer == peer && !x.dialed {
			ofPeer = append(ofPeer, x)
		}
	}
	w.mu.Unlock()
	if !dialed && len(ofPeer) > w.opts.limits.connections {
		w.log.Warn("too many connections from " + peer + "; closed the oldest")
		_ = ofPeer[0].Close()
	}
	return c
}

// verify returns an error if the connection can no longer be accepted. It checks the
// certificate and the history that the peer had when the connection began.
func (c *conn) verify() error {
	if err := c.wire.checkHistory(c.peer, c.history); err != nil {
		return err
	}
	verify := c.wire.opts.Identity.VerifyClient
	if c.dialed {
		verify = c.wire.opts.Identity.VerifyServer
	}
	if _, err := verify(c.ConnectionState()); err != nil {
		return err
	}
	if !c.own.Equal(c.wire.opts.Identity.Certificate()) { // a new connection shows the new one to the peer
		return errors.New("this node has a new certificate")
	}
	return c.wire.opts.Identity.CheckLatest(c.peer, c.ConnectionState())
}

// refusingReplaced makes a handshake also refuse a certificate that has been replaced.
func (w *Wire) refusingReplaced(config *tls.Config) *tls.Config {
	verify := config.VerifyConnection
	config.VerifyConnection = func(state tls.ConnectionState) error {
		if err := verify(state); err != nil {
			return err
		}
		_, peer, _ := identity.PeerOf(state) // verify has read the names
		return w.opts.Identity.CheckLatest(peer, state)
	}
	return config
}

// Close closes the connection. A second Close does no harm.
func (c *conn) Close() error {
	c.end()
	w := c.wire
	w.mu.Lock()
	w.conns = slices.DeleteFunc(w.conns, func(x *conn) bool { return x == c })
	w.mu.Unlock()
	return c.Conn.Close()
}

// connQueue passes verified connections to net/http and to Raft's transport, which both expect a
// net.Listener.
type connQueue struct {
	wire  *Wire
	conns chan net.Conn      // the connections that wait for Accept
	ctx   context.Context    // ends when the queue is closed
	end   context.CancelFunc // ends ctx
}

// newQueue returns an empty queue. The parameter "size" is how many connections can wait in it.
func (w *Wire) newQueue(size int) *connQueue {
	q := &connQueue{wire: w, conns: make(chan net.Conn, size)}
	q.ctx, q.end = context.WithCancel(context.Background())
	return q
}

// Accept returns the next connection. It returns an error if the queue is closed.
func (q *connQueue) Accept() (net.Conn, error) {
	select {
	case c := <-q.conns:
		return c, nil
	case <-q.ctx.Done():
		return nil, net.ErrClosed
	}
}

// Close closes the queue, but not its connections.
func (q *connQueue) Close() error {
	q.end()
	return nil
}

// Addr returns the address on which the wire listens.
func (q *connQueue) Addr() net.Addr { return q.wire.listener.Addr() }
