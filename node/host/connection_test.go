package host_test

import (
	"bufio"
	"crypto/tls"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/terms"
)

// connect opens one connection to a node. The function sends a request on it, and returns "" if that
// is served, and otherwise the refusal or the error.
func connect(t *testing.T, keys, at *host.Config) (refusal func() string) {
	id, err := identity.Open(keys.IdentityFolder(), nil)
	must(t, err)
	conn, err := tls.Dial("tcp", at.API.Address(), id.Client(at.Capital))
	must(t, err)
	t.Cleanup(func() { _ = conn.Close() })
	answers := bufio.NewReader(conn)
	return func() string {
		if _, err := io.WriteString(conn, "GET /v1/status HTTP/1.1\r\nHost: node\r\n\r\n"); err != nil {
			return err.Error()
		}
		answer, err := http.ReadResponse(answers, nil)
		if err != nil {
			return err.Error()
		}
		body, err := io.ReadAll(answer.Body)
		must(t, err)
		if answer.StatusCode == http.StatusOK {
			return ""
		}
		return answer.Status + string(body)
	}
}

func wantRefusal(t *testing.T, got, want string) {
	t.Helper()
	if !strings.HasPrefix(got, "403") || !strings.Contains(got, want) {
		t.Errorf("got the refusal %q, want 403 and %q", got, want)
	}
}

func wantServed(t *testing.T, refusal string) {
	t.Helper()
	if refusal != "" {
		t.Fatalf("the request was not served: %s", refusal)
	}
}

func TestOpenConnectionAcrossAnExpiry(t *testing.T) {
	t.Parallel()
	folder, configs := newConference(t)
	kyiv, london := configs[0], configs[1]
	start(t, london)
	authority, err := identity.LoadAuthority(filepath.Join(folder, "ca"))
	must(t, err)
	for life := 2 * time.Second; ; life *= 2 {
		valid := identity.ValidFor(life)
		valid.Until = valid.Until.Truncate(time.Second) // as in the certificate
		_, err = identity.RenewFolder(authority, kyiv.IdentityFolder(), valid)
		must(t, err)
		ask := connect(t, kyiv, london)
		first := ask()
		if time.Now().After(valid.Until) {
			continue // a slow machine needs a longer life
		}
		wantServed(t, first)
		<-time.After(time.Until(valid.Until) + time.Millisecond)
		wantRefusal(t, ask(), "was valid until")
		return
	}
}

func TestOpenConnectionAcrossARotation(t *testing.T) {
	t.Parallel()
	_, configs := newConference(t)
	kyiv, london := configs[0], configs[1]
	start(t, london)
	ask := connect(t, kyiv, london)
	wantServed(t, ask())

	authority, err := identity.NewAuthority("truce")
	must(t, err)
	made, trusted := t.TempDir(), filepath.Join(london.IdentityFolder(), "ca.crt")
	must(t, authority.Save(made))
	old, err := os.ReadFile(trusted)
	must(t, err)
	next, err := os.ReadFile(filepath.Join(made, "ca.crt"))
	must(t, err)
	rotate := func(authorities []byte) {
		must(t, identity.WriteFile(trusted, authorities, 0o644))
		_, err := identity.RenewFolder(authority, london.IdentityFolder(), identity.ValidFor(time.Hour))
		must(t, err)
		wantServed(t, connect(t, london, london)()) // a handshake makes the node read its files at once
	}
	rotate(append(old, next...))
	wantServed(t, ask())
	rotate(next)
	wantRefusal(t, ask(), "'s ca.crt. If the authority is new")
}

func TestOpenConnectionAcrossAnExpulsion(t *testing.T) {
	t.Parallel()
	_, configs := newConference(t)
	startAll(t, configs)
	kyiv, london, moscow := configs[0], configs[1], configs[2]
	say(t, client(t, london), "ready")
	expelled, member := connect(t, kyiv, london), connect(t, moscow, london)
	wantServed(t, expelled())
	wantServed(t, member())
	makeMove(t, client(t, moscow), terms.Move{Verb: terms.VerbExpel, Against: "kyiv"})
	makeMove(t, client(t, london), terms.Move{Verb: terms.VerbExpel, Against: "kyiv"})
	for ctx := patiently(t); ; { // until the node has applied the expulsion
		if _, err := client(t, london).State(ctx, node.Linearizable); err == nil {
			break
		}
		must(t, ctx.Err())
	}
	wantRefusal(t, expelled(), api.CodeClientExpelled)
	wantServed(t, member())
}
