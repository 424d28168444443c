package identity

import (
	"crypto/tls"
	"crypto/x509"
	"slices"
	"sync"
	"time"
)

// verify gives the answer of [Capital.verify] for the files in use. Each request is verified, and the
// authority's signature is costly, so that is checked only once for a certificate. A refusal is never
// remembered: strangers can take no memory, and each error comes from the full check.
func (i *Identity) verify(state tls.ConnectionState, usage x509.ExtKeyUsage, now time.Time) (string, error) {
	files := i.current()
	if len(state.PeerCertificates) == 0 {
		return files.verify(state, usage, now)
	}
	leaf := state.PeerCertificates[0]
	key := presented{string(leaf.Raw), usage}
	if known := i.accepted.get(key); known.holds(files, now) {
		return known.capital, nil
	}
	capital, err := files.verify(state, usage, now)
	if err == nil {
		valid := slices.DeleteFunc(slices.Clone(files.Authorities), invalidAt(now))
		i.accepted.put(key, acceptance{capital: capital, files: files, restsOn: append(valid, leaf)})
	}
	return capital, err
}

// presented is all that [Capital.verify] reads of a peer.
type presented struct {
	der   string // the whole certificate
	usage x509.ExtKeyUsage
}

// acceptance is a full check that has passed. The zero value never holds.
type acceptance struct {
	capital string
	files   *Capital            // changed files are loaded as another Capital
	restsOn []*x509.Certificate // the peer's, and those of the authorities that were valid then
}

// holds reports whether the full check is sure to pass again.
func (a acceptance) holds(files *Capital, now time.Time) bool {
	return a.files == files && !slices.ContainsFunc(a.restsOn, invalidAt(now))
}

func invalidAt(now time.Time) func(*x509.Certificate) bool {
	return func(c *x509.Certificate) bool { return now.Before(c.NotBefore) || now.After(c.NotAfter) }
}

// maxAccepted is far more than a node has in use. It is reached only as renewed certificates pile up.
const maxAccepted = 4096

// acceptances remembers the checks that have passed. Any goroutine may call its methods.
type acceptances struct {
	mu    sync.Mutex
	known map[presented]acceptance
}

// forget lets go of the files that were replaced, and so of their keys.
func (a *acceptances) forget() {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.known = nil
}

func (a *acceptances) get(key presented) acceptance {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.known[key]
}

func (a *acceptances) put(key presented, passed acceptance) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.known == nil || len(a.known) >= maxAccepted {
		a.known = map[presented]acceptance{}
	}
	a.known[key] = passed
}
