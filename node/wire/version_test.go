package wire

import (
	"crypto/tls"
	"errors"
	"net"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node"
)

// TestOtherVersions checks that capitals of different versions refuse each other. First the other
// capital connects to kyiv, and then kyiv connects to the other capital.
func TestOtherVersions(t *testing.T) {
	c := newConference(t, "kyiv", "washington")
	kyiv := c.wires["kyiv"]
	kyiv.Handle(echo)
	for _, other := range []int{0, version + 1} {
		for _, protocol := range []string{raftProtocol, callProtocol} {
			raw, err := net.Dial("tcp", kyiv.Address())
			if err != nil {
				t.Fatal(err)
			}
			defer func() { _ = raw.Close() }()
			s := tls.Client(raw, c.newIdentity("moscow").Client("kyiv", protocol))
			if h, err := readHello(s); err != nil || h.Version != version {
				t.Errorf("readHello = %+v, %v; want version %d", h, err, version)
			}
			if err := writeHello(s, hello{Version: other}); err != nil {
				t.Error(err)
			}
			wantClosed(t, s, "the connection of a capital with another version")
		}
	}
	if all := c.logs["kyiv"].FilterMessageSnippet("the node is running a different version of Parley").All(); len(all) != 2 ||
		!strings.Contains(all[0].Message, "moscow") {
		t.Errorf("kyiv logged %d refusals, want two that name moscow, one for each version: %v", len(all), all)
	}

	for name, protocols := range map[string][]string{"a later version": {raftProtocol, callProtocol}, "an older version": {"parley-raft/5", "parley-call/5"}} {
		listener, err := tls.Listen("tcp", "127.0.0.1:0", c.newIdentity("moscow").Server(protocols...))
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
				go func() {
					_ = writeHello(conn, hello{Version: version + 1})
					_, _ = readHello(conn)
					_ = conn.Close()
				}()
			}
		}()
		c.book.set("moscow", listener.Addr().String())
		if _, err = kyiv.Call(t.Context(), "moscow", []byte("x")); !errors.Is(err, ErrOtherVersion) || !errors.Is(err, node.ErrNotDelivered) ||
			!strings.Contains(err.Error(), "run the same version of Parley on every node") {
			t.Errorf("a call to %s: error %v, want ErrNotDelivered, and %q with the advice to run the same version", name, err, ErrOtherVersion)
		}
		if err := c.sendEntry("kyiv", "moscow", 7); !errors.Is(err, ErrOtherVersion) {
			t.Errorf("a Raft message to %s: error %v, want %v", name, err, ErrOtherVersion)
		}
	}
	if b, err := c.wires["washington"].Call(t.Context(), "kyiv", []byte("x")); string(b) != "washington says x" || err != nil {
		t.Errorf("a call between capitals of the same version: got %q, %v; want %q", b, err, "washington says x")
	}
}
