package wire

import (
	"cmp"
	"context"
	"crypto/tls"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/internal/fault"
	"github.com/parley-sim/parley/node/internal/format"
)

// hello is the message that both sides send after the TLS handshake, the accepting side first. Each
// side describes only itself. The message is JSON, and its length comes before it in two bytes.
type hello struct {
	Version int    `json:"version"`           // the version of the sender's protocol
	History string `json:"history,omitempty"` // id of the history of the sender's record: see terms.History; "" if it has none yet
	API     string `json:"api,omitempty"`     // the host:port of the sender's HTTP interface; "" if it has none; the connecting side always sends ""
	Reads   int    `json:"reads,omitempty"`   // the highest format of log entries that the sender reads; 0 up to release bbdb4205
}

// maxHello is the greatest size of the message hello, in bytes.
const maxHello = 2 << 10

func writeHello(w io.Writer, h hello) error {
	b, err := json.Marshal(h)
	if err != nil {
		return err
	}
	_, err = w.Write(append(binary.BigEndian.AppendUint16(nil, uint16(len(b))), b...))
	return err
}

func readHello(r io.Reader) (h hello, err error) {
	var size uint16
	if err := binary.Read(r, binary.BigEndian, &size); err != nil {
		return h, err
	}
	if size > maxHello {
		return h, fmt.Errorf("the other node's first message has %d bytes; at most %d are allowed", size, maxHello)
	}
	b := make([]byte, size)
	if _, err := io.ReadFull(r, b); err != nil {
		return h, err
	}
	if err := json.Unmarshal(b, &h); err != nil {
		return h, fmt.Errorf("the other node's first message cannot be read: %w", err)
	}
	if h.API != "" && !addressPattern().MatchString(h.API) {
		return h, fmt.Errorf("the other node sent an invalid API address %.300q; expected host:port", h.API)
	}
	return h, nil
}

// addressPattern matches a host:port that is safe in a URL and on a terminal. The host is an IP
// address or a name in ASCII.
var addressPattern = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`^([\w.-]{1,255}|\[[0-9A-Fa-f:.]+\]):[1-9][0-9]{0,4}$`)
})

// errTooOld is the error for a capital whose program does not read format.Required.
var errTooOld = errors.New("this release refuses nodes of 0.16.0 or earlier; stop all nodes, upgrade them, and start them again")

// checkHello returns an error if another capital is too old, or has another version or history than this one.
func (w *Wire) checkHello(peer string, h hello) error {
	if h.Version != version {
		return fmt.Errorf("%w: %s uses version %d of the protocol, but %s uses version %d; "+
			"run the same version of Parley on every node",
			ErrOtherVersion, peer, h.Version, w.capital, version)
	}
	if h.Reads < format.Required {
		return fmt.Errorf("%s must be upgraded: %w", peer, errTooOld)
	}
	return w.checkHistory(peer, h.History)
}

// checkHistory returns an error if a peer's record belongs to another history than this capital's
// record. If one of the two records has no history yet, there is no error.
func (w *Wire) checkHistory(peer, history string) error {
	own := w.opts.History()
	if own == "" || history == "" || own == history {
		return nil
	}
	return fmt.Errorf("%w: %s has history %.32q, but %s has %q. One of the two was not restored when the others were restored "+
		"from a backup: the cluster's status shows which. Stop that node, "+
		"rename its data directory and restart it to fetch the record from the others",
		ErrOtherHistory, peer, history, w.capital, own)
}

// acceptPause is how long the method accept waits after an error, such as too many open files.
const acceptPause = 100 * time.Millisecond

// accept accepts connections until the wire closes.
func (w *Wire) accept() {
	for {
		raw, err := w.listener.Accept()
		if w.ctx.Err() != nil {
			if err == nil {
				_ = raw.Close()
			}
			return
		}
		if err != nil {
			w.log.Error("cannot accept connections", zap.Error(err))
			time.Sleep(acceptPause)
			continue
		}
		w.mu.Lock()
		w.handshakes = append(w.handshakes, raw)
		if len(w.handshakes) > w.opts.limits.handshakes {
			_ = w.handshakes[0].Close()
			w.handshakes = w.handshakes[1:]
		}
		w.mu.Unlock()
		w.group.Go(func() { w.receive(raw) })
	}
}

// receive verifies an accepted connection, and then serves it.
func (w *Wire) receive(raw net.Conn) {
	t, peer, history, err := w.acceptHandshake(raw)
	w.mu.Lock()
	w.handshakes = slices.DeleteFunc(w.handshakes, func(c net.Conn) bool { return c == raw })
	w.mu.Unlock()
	if err != nil {
		_ = raw.Close()
		if w.ctx.Err() == nil {
			w.logRefused(raw, peer, err)
		}
		return
	}
	c := w.addConn(t, peer, history, false)
	if c == nil {
		return
	}
	if t.ConnectionState().NegotiatedProtocol == raftProtocol {
		w.transport.serve(c)
		return
	}
	select {
	case w.callConns.conns <- c:
	case <-w.ctx.Done():
		_ = c.Close()
	}
}

// acceptHandshake does the handshake on the accepting side. After an error, the result peer is the
// capital that the other side claimed to be, or "".
func (w *Wire) acceptHandshake(raw net.Conn) (t *tls.Conn, peer, history string, err error) {
	_ = raw.SetDeadline(time.Now().Add(w.opts.limits.handshakeTime))
	t = tls.Server(raw, w.refusingReplaced(w.opts.Identity.Server(raftProtocol, callProtocol)))
	err = t.HandshakeContext(w.ctx)
	state := t.ConnectionState()
	_, peer, nameErr := identity.PeerOf(state)
	if err = cmp.Or(err, nameErr); err != nil {
		return nil, peer, "", err
	}
	if state.NegotiatedProtocol == "" {
		return nil, peer, "", errors.New("the connection specifies no TLS protocol (ALPN), so it is not from a Parley node. " +
			"Clients must use the API port (api.listen in config.json)")
	}
	if err := writeHello(t, hello{Version: version, History: w.opts.History(), API: w.opts.API, Reads: format.Newest}); err != nil {
		return nil, peer, "", err
	}
	h, err := readHello(t)
	if err == nil {
		err = w.checkHello(peer, h)
	}
	if err != nil {
		return nil, peer, "", err
	}
	w.programs.meet(peer, h.Reads)
	return t, peer, h.History, raw.SetDeadline(time.Time{})
}

// dial connects to a capital. If it returns an error, it has sent no request.
func (w *Wire) dial(ctx context.Context, to, address, protocol string) (*conn, error) {
	ctx, cancel := context.WithTimeout(ctx, w.opts.limits.handshakeTime)
	defer cancel()
	defer context.AfterFunc(w.ctx, cancel)()
	raw, err := w.dialer.DialContext(ctx, "tcp", address)
	if err != nil {
		return nil, fmt.Errorf("%s cannot be reached at %s: %w", to, address, fault.Plain(err))
	}
	stop := context.AfterFunc(ctx, func() { _ = raw.SetDeadline(time.Unix(1, 0)) }) // ends all reads and writes
	defer stop()
	t := tls.Client(raw, w.refusingReplaced(w.opts.Identity.Client(to, protocol)))
	h, err := w.connectHandshake(ctx, t, to)
	if err == nil && !stop() {
		err = context.Cause(ctx)
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("the handshake of %s with %s at %s failed: %w", w.capital, to, address, fault.Plain(err)), raw.Close())
	}
	c := w.addConn(t, to, h.History, true)
	if c == nil {
		return nil, w.closedError()
	}
	c.greeting = h
	w.programs.meet(to, h.Reads)
	known := w.addressOf(to) != "" // whether Options.Peers lists the capital
	w.mu.Lock()
	defer w.mu.Unlock()
	if delete(w.apis, to); known && h.API != "" {
		w.apis[to] = h.API
	}
	return c, nil
}

// connectHandshake does the handshake on the connecting side. It sends its own hello even if the
// other capital has another version or history, so that both know why they refuse each other.
func (w *Wire) connectHandshake(ctx context.Context, t *tls.Conn, to string) (hello, error) {
	if err := t.HandshakeContext(ctx); err != nil {
		if strings.HasSuffix(err.Error(), noCommonProtocol.Error()) { // the error has only the text of the alert, not its type
			err = fmt.Errorf("%w, or another service uses this port; run the same version of Parley on every node, "+
				"and check the address: %w", ErrOtherVersion, err)
		}
		return hello{}, err
	}
	h, err := readHello(t)
	if isAlert(err) {
		err = fmt.Errorf("%s refused %s; see %s's log for details: %w", to, w.capital, to, err)
	}
	if err != nil {
		return h, err
	}
	if err := writeHello(t, hello{Version: version, History: w.opts.History(), Reads: format.Newest}); err != nil {
		return h, err
	}
	if err = w.checkHello(to, h); errors.Is(err, ErrOtherHistory) || errors.Is(err, errTooOld) {
		w.log.Warn("this node will not connect to " + to + ": " + err.Error())
	}
	return h, err
}

// noCommonProtocol is the TLS alert no_application_protocol (RFC 7301). The other side sends this
// alert if it does not know the protocol that this capital names in the handshake.
const noCommonProtocol = tls.AlertError(120)

// isAlert reports whether the other side sent a TLS alert, for example because it does not accept
// this capital's certificate.
func isAlert(err error) bool {
	var fault *net.OpError
	return errors.As(err, &fault) && fault.Op == "remote error"
}

// API returns the host:port of another capital's HTTP interface, or "" if it is not known. The
// other capital sends this address each time this capital connects to it.
func (w *Wire) API(capital string) string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.apis[capital]
}

// logRefused logs why a connection was refused. The same host, peer and reason always give the same
// message, which the logger writes only once a minute.
func (w *Wire) logRefused(raw net.Conn, peer string, err error) {
	from, _, _ := net.SplitHostPort(fmt.Sprint(raw.RemoteAddr()))
	if peer != "" {
		from = fmt.Sprintf("%q at %s", peer, from)
	}
	var fault *net.OpError
	switch {
	case errors.Is(err, net.ErrClosed):
		err = errors.New("there were too many unfinished handshakes, and this was the oldest")
	case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF):
		err = errors.New("the other side closed the connection before the handshake was complete")
	case isAlert(err):
		err = fmt.Errorf("the other side does not accept %s: %w", w.capital, err)
	case errors.As(err, &fault):
		err = fault.Err // the text of fault has ports, which are different each time
	}
	w.log.Warn("refused a connection from " + from + ": " + err.Error())
}
