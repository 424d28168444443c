//go:build unix

package host_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"
	"go.uber.org/zap/zaptest/observer"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/internal/undertest"
	"github.com/parley-sim/parley/node/terms"
)

// setup is a conference whose capitals run in this process. It keeps their log messages.
type setup struct {
	t       *testing.T
	folder  string
	configs []*host.Config
	hosts   []*host.Host
	logs    []*observer.ObservedLogs
}

func newSetup(t *testing.T) *setup {
	t.Helper()
	s := &setup{t: t}
	s.folder, s.configs = newConference(t)
	for _, c := range s.configs {
		core, logs := observer.New(zapcore.InfoLevel)
		h, err := host.Start(context.Background(), c, host.Options{Logger: zap.New(core)})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { closeHost(t, h) })
		s.hosts, s.logs = append(s.hosts, h), append(s.logs, logs)
	}
	for i, c := range s.configs {
		say(t, client(t, c), "from "+ids[i])
	}
	return s
}

// checkNewMoves makes one move for each capital, and checks that the record then has no other new
// moves. The parameter "sequence" is the number of moves that the record had before.
func (s *setup) checkNewMoves(sequence uint64) {
	s.t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), undertest.Patience)
	defer cancel()
	for i, c := range s.configs {
		say(s.t, client(s.t, c), "still here, "+ids[i])
		sequence++
	}
	for _, h := range s.hosts {
		if _, err := h.Node().Read(ctx, node.Linearizable, func(st *terms.State) {
			if n := st.Sequence(); n != sequence {
				s.t.Errorf("%s has %d moves in its record, want %d", h.Node().ID(), n, sequence)
			}
		}); err != nil {
			s.t.Error(err)
		}
	}
}

// sequence returns the number of moves in the record.
func (s *setup) sequence() (n uint64) {
	s.t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), undertest.Patience)
	defer cancel()
	if _, err := s.hosts[0].Node().Read(ctx, node.Linearizable, func(st *terms.State) { n = st.Sequence() }); err != nil {
		s.t.Fatal(err)
	}
	return n
}

// countLogged returns how many log messages of the first capital contain the text in the parameter
// "part". It ignores the oldest messages: the parameter "from" says how many.
func (s *setup) countLogged(from int, part string) (n int) {
	for _, e := range s.logs[0].All()[from:] {
		if strings.Contains(e.Message+fmt.Sprint(e.ContextMap()), part) {
			n++
		}
	}
	return n
}

// awaitLogged calls countLogged until the result is not 0, and returns the result. After 30
// seconds, it returns 0.
func (s *setup) awaitLogged(from int, part string) int {
	s.t.Helper()
	for end := time.Now().Add(undertest.Patience); time.Now().Before(end); time.Sleep(5 * time.Millisecond) {
		if n := s.countLogged(from, part); n > 0 {
			return n
		}
	}
	return 0
}

// TestWrongCertificates checks that both ports of a capital refuse certificates that are not valid.
func TestWrongCertificates(t *testing.T) {
	t.Parallel()
	s := newSetup(t)
	before := s.sequence()
	authority, err := identity.LoadAuthority(s.folder + "/ca")
	if err != nil {
		t.Fatal(err)
	}
	same, err := identity.NewAuthority("truce") // for another conference with the same name
	if err != nil {
		t.Fatal(err)
	}
	other, err := identity.NewAuthority("another")
	if err != nil {
		t.Fatal(err)
	}
	now := time.Now()
	for _, x := range []struct {
		name      string
		authority *identity.Authority
		validity  identity.Validity
		wantLog   error
	}{
		{"expired", authority, identity.Validity{From: now.Add(-time.Hour), Until: now.Add(-time.Minute)}, identity.ErrExpired},
		{"not valid yet", authority, identity.Validity{From: now.Add(time.Hour), Until: now.Add(2 * time.Hour)}, identity.ErrNotYetValid},
		{"from another authority with the same name", same, identity.ValidFor(time.Hour), identity.ErrOtherAuthority},
		{"from another conference", other, identity.ValidFor(time.Hour), identity.ErrOtherConference},
	} {
		capital, err := identity.NewCapital(x.authority, "london", nil, x.validity)
		if err != nil {
			t.Fatal(err)
		}
		pair := tls.Certificate{Certificate: [][]byte{capital.Certificate.Raw}, PrivateKey: capital.Key.Signer()}
		for port, address := range map[string]string{"raft": s.configs[0].Raft.Address(), "api": s.configs[0].API.Address()} {
			from := s.logs[0].Len()
			protocol := map[string]string{"raft": "parley-call", "api": "http/1.1"}[port]
			conn, err := tls.Dial("tcp", address, &tls.Config{InsecureSkipVerify: true, Certificates: []tls.Certificate{pair},
				NextProtos: []string{protocol}})
			if err == nil {
				_ = conn.SetDeadline(time.Now().Add(undertest.Patience))
				_, err = conn.Read(make([]byte, 1)) // in TLS 1.3, Dial succeeds; the read returns the refusal
				_ = conn.Close()
			}
			if err == nil || !strings.Contains(err.Error(), "tls") {
				t.Errorf("certificate %s, %s port: the error is %v, want one from TLS", x.name, port, err)
			}
			if n := s.awaitLogged(from, x.wantLog.Error()); n != 1 {
				t.Errorf("certificate %s, %s port: %q was logged %d times, want once", x.name, port, x.wantLog, n)
			}
		}
	}
	// A client with the valid certificate of london cannot make moves for kyiv.
	from := s.logs[0].Len()
	london := s.httpClient(1, "kyiv")
	answer, body := s.post(london, "/v1/moves", []byte(`{"verb": "say", "text": "I am not kyiv"}`))
	if answer != http.StatusForbidden || !strings.Contains(body, "your certificate belongs to london") {
		t.Errorf("london's move at kyiv's interface: status %d, answer %s; want status 403 and \"your certificate belongs to london\"", answer, body)
	}
	if n := s.countLogged(from, "your certificate belongs to london"); n != 1 {
		t.Errorf("the refusal of london's move was logged %d times, want once", n)
	}
	s.checkNewMoves(before)
}

// httpClient returns a client for the interface of a capital. The client has the certificate of
// ids[from].
func (s *setup) httpClient(from int, capital string) *http.Client {
	s.t.Helper()
	id, err := identity.Open(s.configs[from].IdentityFolder(), nil)
	if err != nil {
		s.t.Fatal(err)
	}
	transport := &http.Transport{TLSClientConfig: id.Client(capital)}
	s.t.Cleanup(transport.CloseIdleConnections)
	return &http.Client{Transport: transport, Timeout: undertest.Patience}
}

// post sends a POST request to the first capital's interface.
func (s *setup) post(c *http.Client, path string, body []byte) (status int, answer string) {
	s.t.Helper()
	r, err := c.Post("https://"+s.configs[0].API.Address()+path, "application/json", bytes.NewReader(body))
	if err != nil {
		return 0, err.Error()
	}
	defer func() { _ = r.Body.Close() }()
	b, err := io.ReadAll(r.Body)
	if err != nil {
		s.t.Error(err)
	}
	return r.StatusCode, string(b)
}

// encodeRequest encodes a request to record a move, in the same way as package node.
func encodeRequest(move []byte) []byte {
	return terms.Encode(func(c *terms.Codec) {
		version, kind, hops, wait, zero := 1, "submit", 2, uint64(5*time.Second), uint64(0)
		c.Fields(&version, &kind, &hops, &wait, &zero, &move) // zero: no capital has passed the request on
		c.Fields(&zero, &zero, &zero)                         // the fields for other kinds of request
	})
}

// TestForgedMoves checks that a capital cannot forge, change or repeat moves of others, although it
// has a valid connection.
func TestForgedMoves(t *testing.T) {
	t.Parallel()
	s := newSetup(t)
	before := s.sequence()
	ctx, cancel := context.WithTimeout(context.Background(), undertest.Patience)
	defer cancel()
	var original terms.Move
	for _, e := range s.hosts[0].Node().Record() {
		if e.Move.Capital == "london" {
			original = e.Move
		}
	}
	moscow := s.hosts[2]
	keys, err := identity.Load(s.configs[2].IdentityFolder())
	if err != nil {
		t.Fatal(err)
	}
	send := func(m terms.Move) string {
		t.Helper()
		b, err := m.AsSubmission().Encode()
		if err != nil {
			t.Fatal(err)
		}
		for { // a busy machine can cause an election, during which nobody examines the move
			answer, err := moscow.Wire().Call(ctx, "kyiv", encodeRequest(b))
			if err != nil {
				t.Fatal(err)
			}
			if !strings.Contains(string(answer), "not-stored") {
				return string(answer)
			}
		}
	}
	forged := original
	forged.Number, forged.Text = original.Number+1, "we give up"
	forged.Sign(keys.Signing.Ed25519())
	if a := send(forged); !strings.Contains(a, string(terms.RefusedSignature)) || !strings.Contains(a, "not signed by london") {
		t.Errorf("london's move, signed by moscow: answer %q, want a refusal with %q and \"not signed by london\"", a, terms.RefusedSignature)
	}
	if a := send(original); strings.Contains(a, string(terms.RefusedNumber)) || !strings.Contains(a, "answered") {
		t.Errorf("london's move, sent again: answer %q, want \"answered\" and no refusal", a)
	}
	original.Text = "changed"
	if a := send(original); !strings.Contains(a, string(terms.RefusedSignature)) {
		t.Errorf("london's move with another text: answer %q, want a refusal with %q", a, terms.RefusedSignature)
	}
	wrongNumber := terms.Move{Conference: "truce", History: original.History, Capital: "moscow", Number: 99, Time: original.Time, Verb: terms.VerbSay, Text: "from later"}
	wrongNumber.Sign(keys.Signing.Ed25519())
	if a := send(wrongNumber); !strings.Contains(a, string(terms.RefusedNumber)) {
		t.Errorf("a move with a number that is too high: answer %q, want a refusal with %q", a, terms.RefusedNumber)
	}
	history := terms.Move{Conference: "truce", History: "00000000000000b2", Time: original.Time, Verb: terms.VerbHistory}
	if a := send(history); !strings.Contains(a, string(terms.RefusedMalformed)) { // only a leader can make this move, in its own process
		t.Errorf("a move that begins a new history: answer %q, want a refusal with %q", a, terms.RefusedMalformed)
	}
	if a, err := moscow.Wire().Call(ctx, "kyiv", bytes.Repeat([]byte{0xff}, 1<<20)); err != nil || !strings.Contains(string(a), "not-stored") {
		t.Errorf("a request that cannot be decoded: answer %q, error %v; want not-stored", a, err)
	}
	if _, err := moscow.Wire().Call(ctx, "kyiv", make([]byte, 4<<20)); !errors.Is(err, node.ErrNotDelivered) {
		t.Errorf("a request of 4 MiB: the error is %v, want %v", err, node.ErrNotDelivered)
	}
	s.checkNewMoves(before)
}

// TestMalformedInput checks that a capital still works after malformed input at both of its ports.
func TestMalformedInput(t *testing.T) {
	t.Parallel()
	s := newSetup(t)
	before := s.sequence()
	var work sync.WaitGroup
	for port, address := range map[string]string{"raft": s.configs[0].Raft.Address(), "api": s.configs[0].API.Address()} {
		for _, kind := range []string{"noise", "plain HTTP", "half a handshake", "silence", "closed at once"} {
			work.Go(func() {
				conn, err := net.Dial("tcp", address)
				if err != nil {
					t.Errorf("%s on the %s port: %v", kind, port, err)
					return
				}
				defer func() { _ = conn.Close() }()
				var b []byte
				switch kind {
				case "noise":
					b = make([]byte, 1<<20)
					_, _ = rand.Read(b) // it never returns an error
				case "plain HTTP":
					b = []byte("GET /v1/state HTTP/1.1\r\nHost: kyiv\r\n\r\n")
				case "half a handshake":
					b = []byte{22, 3, 1, 2, 0, 1, 0, 1}
				case "closed at once":
					return
				}
				_, _ = conn.Write(b) // the capital may close the connection before it has read everything
				_ = conn.SetReadDeadline(time.Now().Add(undertest.Patience))
				_, err = io.Copy(io.Discard, conn)
				var timeout net.Error
				if errors.As(err, &timeout) && timeout.Timeout() {
					t.Errorf("%s on the %s port: the connection is still open after 30 s", kind, port)
				}
			})
		}
	}
	// At the same time, the capitals can make moves.
	for i := range 10 {
		say(t, client(t, s.configs[i%3]), fmt.Sprint("meanwhile ", i))
	}
	work.Wait()
	kyiv := s.httpClient(0, "kyiv")
	for _, x := range []struct {
		name, body string
		status     int
		want       string // texts, separated by |; the answer must have one of them
	}{
		{"two megabytes", `{"verb": "say", "text": "` + strings.Repeat("x", 2<<20) + `"}`, http.StatusRequestEntityTooLarge, "at most|must not exceed"},
		{"no JSON", "\x00\xff garbage", http.StatusBadRequest, "malformed"},
		{"an unknown field", `{"verb": "say", "capital": "moscow"}`, http.StatusBadRequest, "capital"},
		{"no verb", `{}`, http.StatusUnprocessableEntity, "verb"},
		{"a charter", `{"verb": "charter"}`, http.StatusUnprocessableEntity, "make this move automatically"},
	} {
		status, answer := s.post(kyiv, "/v1/moves", []byte(x.body))
		found := false
		for part := range strings.SplitSeq(x.want, "|") {
			found = found || strings.Contains(answer, part)
		}
		if status != x.status || !found {
			t.Errorf("a move with %s: status %d, answer %.300s; want status %d and one of %q", x.name, status, answer, x.status, strings.Split(x.want, "|"))
		}
	}
	from := s.logs[0].Len()
	// The same error is logged only once a minute, so that it cannot fill the log.
	raft := s.configs[0].Raft.Address()
	for range 20 {
		conn, err := net.Dial("tcp", raft)
		if err != nil {
			t.Fatal(err)
		}
		_, _ = conn.Write([]byte("GET / HTTP/1.1\r\n\r\n"))
		_, _ = io.Copy(io.Discard, conn)
		_ = conn.Close()
	}
	if n := s.countLogged(from, "refused a connection"); n > 1 {
		t.Errorf("20 equal malformed requests were logged %d times, want at most once", n)
	}
	s.checkNewMoves(before + 10)
}

func FuzzLoadConfig(f *testing.F) {
	f.Add([]byte(`{"format": 1, "conference": "truce", "capital": "kyiv", "identity": ".", "charter": "charter.json", "data": "data",
		"raft": {"listen": "127.0.0.1:1"}, "api": {"listen": "127.0.0.1:2"},
		"peers": [{"capital": "kyiv", "raft": "127.0.0.1:1", "api": "127.0.0.1:2"}]}`))
	f.Add([]byte(`{"format": 2}`))
	f.Fuzz(func(t *testing.T, b []byte) {
		folder := t.TempDir()
		file := filepath.Join(folder, host.ConfigFile)
		if err := os.WriteFile(file, b, 0o600); err != nil {
			t.Fatal(err)
		}
		c, err := host.LoadConfig(file)
		switch {
		case err != nil && !strings.Contains(err.Error(), file):
			t.Errorf("the error does not name the file: %v", err)
		case err == nil && c.Save(folder) != nil:
			t.Errorf("LoadConfig accepts these settings, but Save does not: %s", b)
		}
	})
}
