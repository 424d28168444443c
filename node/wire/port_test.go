package wire

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"net"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/internal/undertest"
)

func TestPortTaken(t *testing.T) {
	c := newConference(t, "kyiv")
	_, err := Listen(Options{Identity: c.newIdentity("moscow"), Listen: c.wires["kyiv"].Address()})
	if !errors.Is(err, syscall.EADDRINUSE) || !strings.Contains(err.Error(), "moscow cannot listen on "+c.wires["kyiv"].Address()+
		": the port is in use; stop that process, or choose another port") {
		t.Error("Listen on a used port: want an error that says what to do, got", err)
	}
}

func TestOptionsAreChecked(t *testing.T) {
	i := newConference(t).newIdentity("kyiv")
	for want, o := range map[string]Options{
		"kyiv cannot listen on 7000":                                    {Identity: i, Listen: "7000"},
		`raft.advertise in config.json is "kyiv"; it must be host:port`: {Identity: i, Listen: ":0", Advertise: "kyiv"},
		"at 0.0.0.0:1; set raft.advertise in config.json to":            {Identity: i, Listen: ":0", Advertise: "0.0.0.0:1"},
		"others cannot reach this node at [::]:":                        {Identity: i, Listen: "0.0.0.0:0"},
		"set api.advertise in config.json to host:port":                 {Identity: i, Listen: ":0", API: "kyiv"},
	} {
		if _, err := Listen(o); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("with Listen %q, Advertise %q and API %q, the error is %v, want one with %q", o.Listen, o.Advertise, o.API, err, want)
		}
	}
	w, err := Listen(Options{Identity: i, Listen: "0.0.0.0:0", Advertise: "kyiv.example:7000"})
	if err != nil {
		t.Fatal(err)
	}
	if w.Address() != "kyiv.example:7000" {
		t.Errorf("Address = %q, want kyiv.example:7000", w.Address())
	}
	if err := errors.Join(w.Close(), w.Close()); err != nil {
		t.Error(err)
	}
}

// wantClosed reports a failure if kyiv does not close a connection in time. The parameter
// "what" describes the connection.
func wantClosed(t testing.TB, c net.Conn, what string) {
	t.Helper()
	_ = c.SetReadDeadline(time.Now().Add(undertest.Patience))
	_, err := io.Copy(io.Discard, c)
	var timeout net.Error
	if errors.As(err, &timeout) && timeout.Timeout() {
		t.Errorf("after 20 seconds, kyiv has not closed %s", what)
	}
}

func TestRefusedConnectionsAreLoggedOnce(t *testing.T) {
	c := newConference(t, "kyiv", "washington")
	c.wires["kyiv"].Handle(echo)
	got := c.answerRaft("kyiv")
	other, err := identity.NewAuthority("other")
	if err != nil {
		t.Fatal(err)
	}
	second, err := identity.NewAuthority("truce")
	if err != nil {
		t.Fatal(err)
	}
	past := identity.Validity{From: time.Now().Add(-2 * time.Hour), Until: time.Now().Add(-time.Hour)}
	for reason, config := range map[string]*tls.Config{
		"belongs to another cluster": newIdentity(t, other, "moscow", identity.ValidFor(time.Hour)).Client("", raftProtocol),
		"was not issued by":          newIdentity(t, second, "moscow", identity.ValidFor(time.Hour)).Client("", raftProtocol),
		"has expired":                newIdentity(t, c.authority, "moscow", past).Client("", raftProtocol),
		"no certificate":             {InsecureSkipVerify: true, NextProtos: []string{callProtocol}},
		"is not from a Parley node":  c.newIdentity("moscow").Client("kyiv"),
	} {
		config.VerifyConnection = nil
		for range 5 {
			raw, err := net.Dial("tcp", c.wires["kyiv"].Address())
			if err != nil {
				t.Fatal(err)
			}
			s := tls.Client(raw, config)
			if err := s.Handshake(); err == nil {
				if _, err := readHello(s); err == nil {
					t.Errorf("kyiv accepted a connection, want a refusal with the reason %q", reason)
				}
			}
			wantClosed(t, raw, "the refused connection ("+reason+")")
			_ = raw.Close()
		}
		count := 0
		for _, e := range c.logs["kyiv"].All() {
			if strings.Contains(e.Message, reason) {
				count++
			}
		}
		if count != 1 {
			t.Errorf("after 5 refused connections, kyiv has logged %q %d times, want once: %v", reason, count, c.logs["kyiv"].All())
		}
	}
	if b, err := c.wires["washington"].Call(t.Context(), "kyiv", []byte("x")); string(b) != "washington says x" || err != nil {
		t.Errorf("a call after the refused connections: got %q, %v; want %q", b, err, "washington says x")
	}
	if err := c.sendEntry("washington", "kyiv", 7); err != nil || receive(t, got, "the entry") != 7 || len(got) != 0 {
		t.Errorf("a Raft message of washington: error %v, and kyiv received %d other messages; want no error and no other message", err, len(got))
	}
}

func TestInvalidDataAndUnfinishedHandshakes(t *testing.T) {
	c := newConference(t)
	c.change = func(o *Options) { o.limits = limitsWith(func(l *limits) { l.handshakes = 4 }) }
	c.open("kyiv", "washington")
	kyiv := c.wires["kyiv"]
	kyiv.Handle(echo)
	dial := func() net.Conn {
		raw, err := net.Dial("tcp", kyiv.Address())
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = raw.Close() })
		return raw
	}
	var open []net.Conn
	for range 40 {
		open = append(open, dial())
	}
	if b, err := c.wires["washington"].Call(t.Context(), "kyiv", []byte("x")); string(b) != "washington says x" || err != nil {
		t.Errorf("a call after 40 connections without a handshake: got %q, %v; want %q", b, err, "washington says x")
	}
	// kyiv allows only 4 unfinished handshakes, and closes the oldest ones.
	for _, raw := range open[:36] {
		wantClosed(t, raw, "one of the 36 oldest connections without a handshake")
	}
	for _, data := range [][]byte{{0}, []byte("GET / HTTP/1.1\r\n\r\n"), bytes.Repeat([]byte{0x16, 3, 1, 0xff}, 1000)} {
		raw := dial()
		_, _ = raw.Write(data)
		_ = raw.(*net.TCPConn).CloseWrite()
		wantClosed(t, raw, "a connection with invalid data")
	}
	// Send invalid data after a valid handshake, with each protocol.
	for _, protocol := range []string{raftProtocol, callProtocol} {
		s := tls.Client(dial(), c.newIdentity("washington").Client("kyiv", protocol))
		if _, err := c.wires["washington"].connectHandshake(t.Context(), s, "kyiv"); err != nil {
			t.Fatal(err)
		}
		_, _ = s.Write(append(bytes.Repeat([]byte{0xfe}, 100), "\r\n\r\n"...))
		wantClosed(t, s, "a connection with invalid data after the handshake")
	}
	if b, err := c.wires["washington"].Call(t.Context(), "kyiv", []byte("y")); string(b) != "washington says y" || err != nil {
		t.Errorf("a call after the invalid data: got %q, %v; want %q", b, err, "washington says y")
	}
	if n := c.logs["kyiv"].Len(); n == 0 || n > 8 {
		t.Errorf("after the invalid data and the unfinished handshakes, kyiv has logged %d messages, want 1 to 8: %v", n, c.logs["kyiv"].All())
	}
}

func TestHandshakeTimeout(t *testing.T) {
	c := newConference(t)
	c.change = func(o *Options) { o.limits = limitsWith(func(l *limits) { l.handshakeTime = 50 * time.Millisecond }) }
	c.open("kyiv")
	raw, err := net.Dial("tcp", c.wires["kyiv"].Address())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = raw.Close() }()
	wantClosed(t, raw, "a connection without a handshake")
}

func TestTooManyConnectionsOfOneCapital(t *testing.T) {
	c := newConference(t)
	c.change = func(o *Options) { o.limits = limitsWith(func(l *limits) { l.connections = 3 }) }
	c.open("kyiv", "washington")
	c.wires["kyiv"].Handle(echo)
	moscow := c.newIdentity("moscow")
	var open []*tls.Conn
	for n := range 5 {
		raw, err := net.Dial("tcp", c.wires["kyiv"].Address())
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = raw.Close() }()
		s := tls.Client(raw, moscow.Client("kyiv", callProtocol))
		if _, err := c.wires["washington"].connectHandshake(t.Context(), s, "kyiv"); err != nil {
			t.Fatal(err)
		}
		open = append(open, s)
		// Wait, so that kyiv accepts the first connections one after the other.
		for c.countAccepted("kyiv", "moscow") < min(n+1, 3) {
			time.Sleep(time.Millisecond)
		}
	}
	wantClosed(t, open[0], "the oldest of moscow's 5 connections")
	wantClosed(t, open[1], "the second oldest of moscow's 5 connections")
	if b, err := c.wires["washington"].Call(t.Context(), "kyiv", []byte("x")); string(b) != "washington says x" || err != nil {
		t.Errorf("a call of washington after the connections of moscow: got %q, %v; want %q", b, err, "washington says x")
	}
}

// TestForgedSender checks that washington refuses Raft messages from moscow that do not name moscow
// as their sender.
func TestForgedSender(t *testing.T) {
	c := newConference(t, "washington", "moscow")
	got := c.answerRaft("washington")
	forged := raft.RPCHeader{ProtocolVersion: 3, ID: []byte("kyiv")}
	m := c.wires["moscow"].Transport()
	for message, err := range map[string]error{
		"AppendEntries":               m.AppendEntries("washington", "", &raft.AppendEntriesRequest{RPCHeader: forged, Term: 9}, &raft.AppendEntriesResponse{}),
		"RequestVote":                 m.RequestVote("washington", "", &raft.RequestVoteRequest{RPCHeader: forged, Term: 9}, &raft.RequestVoteResponse{}),
		"RequestPreVote":              m.RequestPreVote("washington", "", &raft.RequestPreVoteRequest{RPCHeader: forged, Term: 9}, &raft.RequestPreVoteResponse{}),
		"TimeoutNow":                  m.TimeoutNow("washington", "", &raft.TimeoutNowRequest{RPCHeader: forged}, &raft.TimeoutNowResponse{}),
		"TimeoutNow without a sender": m.TimeoutNow("washington", "", &raft.TimeoutNowRequest{}, &raft.TimeoutNowResponse{}),
		"InstallSnapshot": m.InstallSnapshot("washington", "", &raft.InstallSnapshotRequest{RPCHeader: forged, Term: 9, Size: 3},
			&raft.InstallSnapshotResponse{}, strings.NewReader("abc")),
	} {
		if err == nil {
			t.Errorf("%s: washington answered moscow, want an error, because moscow is not named as the sender", message)
		}
	}
	if err := c.sendEntry("moscow", "washington", 3); err != nil || receive(t, got, "moscow's own message") != 3 || len(got) != 0 {
		t.Errorf("a message that names moscow: error %v, and washington received %d other messages; want no error and no other message", err, len(got))
	}
	logs := c.logs["washington"].FilterMessageSnippet("closed a Raft connection from moscow").All()
	if len(logs) != 1 || !strings.Contains(logs[0].ContextMap()["error"].(string), `names "kyiv" as its sender, but the certificate of the connection belongs to "moscow"`) {
		t.Errorf("washington's log messages about the closed connections: got %v, want one that names kyiv and moscow", logs)
	}
}

// TestReverify checks that Reverify closes old connections after the authority was replaced.
func TestReverify(t *testing.T) {
	c := newConference(t, "moscow")
	capital, err := identity.NewCapital(c.authority, "kyiv", nil, identity.ValidFor(time.Hour))
	if err != nil {
		t.Fatal(err)
	}
	folder := filepath.Join(t.TempDir(), "kyiv")
	if err := capital.Save(folder); err != nil {
		t.Fatal(err)
	}
	kyivIdentity, err := identity.Open(folder, nil)
	if err != nil {
		t.Fatal(err)
	}
	c.change = func(o *Options) { o.Identity = kyivIdentity }
	c.open("kyiv")
	c.wires["kyiv"].Handle(echo)
	c.wires["moscow"].Handle(echo)
	for _, err := range []error{callError(c, "kyiv", "moscow"), callError(c, "moscow", "kyiv")} {
		if err != nil {
			t.Fatal(err)
		}
	}
	if n := c.wires["kyiv"].Reverify(); n != 0 {
		t.Errorf("Reverify closed %d valid connections, want 0", n)
	}
	second, err := identity.NewAuthority("truce")
	if err != nil {
		t.Fatal(err)
	}
	capital.Authorities = []*x509.Certificate{second.Certificate()}
	if err := errors.Join(capital.Renew(second, nil, identity.ValidFor(time.Hour)), capital.Save(folder), kyivIdentity.Reload()); err != nil {
		t.Fatal(err)
	}
	if n := c.wires["kyiv"].Reverify(); n != 2 {
		t.Errorf("kyiv has a new authority: Reverify closed %d connections, want 2", n)
	}
	c.waitForClose("moscow", "kyiv")
	if err := callError(c, "moscow", "kyiv"); !errors.Is(err, identity.ErrOtherAuthority) {
		t.Errorf("a call from moscow to kyiv: error %v, want %v", err, identity.ErrOtherAuthority)
	}
}

func TestAReplacedCertificateCannotCall(t *testing.T) {
	c := newConference(t, "moscow")
	c.wires["moscow"].Handle(echo)
	capital, err := identity.NewCapital(c.authority, "kyiv", nil, identity.ValidFor(time.Hour))
	if err != nil {
		t.Fatal(err)
	}
	var wires []*Wire // with the old certificate, and with the new one
	for range 2 {
		folder := filepath.Join(t.TempDir(), "kyiv")
		saved := errors.Join(capital.Renew(c.authority, nil, identity.ValidFor(time.Hour)), capital.Save(folder))
		id, err := identity.Open(folder, nil)
		if err := errors.Join(saved, err); err != nil {
			t.Fatal(err)
		}
		c.change = func(o *Options) { o.Identity, o.Listen = id, "127.0.0.1:0" }
		c.open("kyiv")
		if err := callError(c, "kyiv", "moscow"); err != nil {
			t.Fatal(err)
		}
		wires = append(wires, c.wires["kyiv"])
	}
	c.wires["moscow"].Reverify()
	for range 2 { // with the open connection, and with a new one
		if _, err := wires[0].Call(t.Context(), "moscow", []byte("x")); err == nil {
			t.Error("the old certificate can still call")
		}
	}
	if err := callError(c, "kyiv", "moscow"); err != nil {
		t.Errorf("the new certificate: %v", err)
	}
}

func callError(c *conference, from, to string) error {
	_, err := c.wires[from].Call(c.t.Context(), to, []byte("x"))
	return err
}

// countAccepted counts the open connections that the capital "at" has accepted from the capital
// "from".
func (c *conference) countAccepted(at, from string) (n int) {
	w := c.wires[at]
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, x := range w.conns {
		if x.peer == from && !x.dialed {
			n++
		}
	}
	return n
}
