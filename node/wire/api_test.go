package wire

import (
	"crypto/tls"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/internal/undertest"
)

// TestAPI checks that API returns the address that the other capital has sent most recently.
func TestAPI(t *testing.T) {
	c := newConference(t, "kyiv")
	kyiv := c.wires["kyiv"]
	c.book.set("moscow", "127.0.0.1:1")
	if err := kyiv.Connect(withTimeout(t, undertest.Patience), "moscow"); err == nil || kyiv.API("moscow") != "" {
		t.Errorf("moscow has no wire yet: Connect = %v, API = %q; want an error and no address", err, kyiv.API("moscow"))
	}
	c.book.remove("moscow")
	for _, api := range []string{"127.0.0.1:7001", "moscow.example:7002", "[::1]:7003", ""} {
		c.change = func(o *Options) { o.API = api }
		c.open("moscow")
		c.waitForClose("kyiv", "moscow") // the connection to moscow's previous wire
		if err := kyiv.Connect(withTimeout(t, undertest.Patience), "moscow"); err != nil || kyiv.API("moscow") != api {
			t.Errorf("Connect = %v, API = %q; want no error and the address %q", err, kyiv.API("moscow"), api)
		}
		if err := c.wires["moscow"].Close(); err != nil {
			t.Error(err)
		}
	}
	// A capital also sends its address when another one connects for Raft's messages.
	c.change = func(o *Options) { o.API = "127.0.0.1:7004" }
	c.open("london")
	got := c.answerRaft("london")
	if err := c.sendEntry("kyiv", "london", 7); err != nil || receive(t, got, "the entry") != 7 || kyiv.API("london") != "127.0.0.1:7004" {
		t.Errorf("after a Raft message: error %v, API = %q; want no error and 127.0.0.1:7004", err, kyiv.API("london"))
	}
	c.book.remove("london") // dial keeps no address for a capital that is not in Options.Peers
	conn, err := kyiv.dial(t.Context(), "london", c.wires["london"].Address(), callProtocol)
	if err != nil || kyiv.API("london") != "" {
		t.Fatalf("without london in Options.Peers: error %v, API = %q; want no error and no address", err, kyiv.API("london"))
	}
	_ = conn.Close()
}

// TestInvalidAPI checks that Connect fails if the other capital sends an invalid address.
func TestInvalidAPI(t *testing.T) {
	c := newConference(t, "kyiv")
	addresses := make(chan string, 1)
	listener, err := tls.Listen("tcp", "127.0.0.1:0", c.newIdentity("moscow").Server(raftProtocol, callProtocol))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = listener.Close() }()
	go func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			text := <-addresses
			_ = writeHello(conn, hello{Version: version, API: text})
			_ = conn.Close()
		}
	}()
	c.book.set("moscow", listener.Addr().String())
	for _, text := range []string{"moscow", "moscow:0", "moscow:https", ":7001", "a b:7001", "a\x1b[31m:7001", "kyiv@moscow:7001",
		"moscow/x:7001", "[fe80::1%eth0]:7001", "москва:7001", strings.Repeat("a", 300) + ":1"} {
		addresses <- text
		if err := c.wires["kyiv"].Connect(withTimeout(t, undertest.Patience), "moscow"); err == nil || !strings.Contains(err.Error(), "expected host:port") ||
			c.wires["kyiv"].API("moscow") != "" {
			t.Errorf("moscow sends %q: Connect = %v, API = %q; want the error \"expected host:port\" and no address", text, err, c.wires["kyiv"].API("moscow"))
		}
	}
}
