package identity

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"slices"
	"sync"
	"time"
)

// ErrReplaced means that a certificate is valid, but its capital has a newer one.
var ErrReplaced = errors.New("the certificate has been replaced")

// latestFile has the newest certificate that a node has seen of each other capital.
const latestFile = "latest.crt"

// latest has the newest certificate that was seen of each other capital.
type latest struct {
	known sync.Map // *x509.Certificate by the capital's id; read without mu, so that a hanging disk blocks only a new certificate

	mu   sync.Mutex
	save func([]*x509.Certificate) // nil: they stay in memory
}

// KeepLatestIn makes [Identity.CheckLatest] outlast a restart, with a file in a folder. The file is written only while
// mayWrite returns true. After an error, which goes to "failed", the certificates are still remembered in memory.
func (i *Identity) KeepLatestIn(folder string, mayWrite func() bool, failed func(error)) {
	stored, err := readCertificates(folder, latestFile, math.MaxInt)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		failed(err)
	}
	for _, cert := range stored {
		if _, capital, err := namesOf(cert); err == nil && i.loaded.Load().trustsIssuerOf(cert) {
			i.latest.known.Store(capital, cert)
		}
	}
	i.latest.save = func(all []*x509.Certificate) {
		if !mayWrite() {
			return
		}
		if err := writeCertificates(folder, latestFile, all...); err != nil {
			failed(err)
		}
	}
}

// CheckLatest returns [ErrReplaced] if a node of the peer's capital has shown a newer certificate, and otherwise
// remembers the peer's. That must have been verified.
func (i *Identity) CheckLatest(capital string, state tls.ConnectionState) error {
	return i.checkAgainst(&i.latest, capital, state.PeerCertificates[0])
}

// CheckLatestOfClient is like [Identity.CheckLatest], for a client of the API. Its certificate shuts out only other
// clients: the capital's node may not have got the new files yet, and must not be cut off by a mere read.
func (i *Identity) CheckLatestOfClient(capital string, state tls.ConnectionState) error {
	if ofNode, isKnown := i.latest.known.Load(capital); isKnown {
		i.latestOfClients.see(capital, ofNode.(*x509.Certificate), i.current())
	}
	return i.checkAgainst(&i.latestOfClients, capital, state.PeerCertificates[0])
}

func (i *Identity) checkAgainst(seen *latest, capital string, cert *x509.Certificate) error {
	files := i.current()
	newest := files.Certificate
	if capital != files.ID {
		newest = seen.see(capital, cert, files)
	}
	// Only the files in use can tell which of two certificates from the same second is the newer one.
	isOtherOfSameAge := capital == files.ID && cert.NotBefore.Equal(newest.NotBefore) && !cert.Equal(newest)
	if !cert.NotBefore.Before(newest.NotBefore) && !isOtherOfSameAge {
		return nil
	}
	return fmt.Errorf("%w: %s has a newer one, so copy the new capital.key and capital.crt to its node and its clients. "+
		"If those files are lost, %s", ErrReplaced, capital, howToRenew(capital))
}

// see returns the newest certificate of a capital, which can be the given one.
func (l *latest) see(capital string, cert *x509.Certificate, files *Capital) *x509.Certificate {
	for {
		value, isKnown := l.known.LoadOrStore(capital, cert)
		known := value.(*x509.Certificate)
		// A stolen authority must not be able to shut out the certificates of the one that has replaced it.
		// Nor must a certificate that was made while a clock was far ahead.
		counts := func() bool { return !known.NotBefore.After(time.Now()) && files.trustsIssuerOf(known) }
		staysNewest := known.NotBefore.Equal(cert.NotBefore) || known.NotBefore.After(cert.NotBefore) && counts()
		if isKnown && staysNewest {
			return known
		}
		if !isKnown || l.known.CompareAndSwap(capital, known, cert) {
			l.store()
			return cert
		}
	}
}

func (l *latest) store() {
	l.mu.Lock()
	defer l.mu.Unlock()
	var all []*x509.Certificate
	for _, cert := range l.known.Range {
		all = append(all, cert.(*x509.Certificate))
	}
	if l.save != nil {
		l.save(all)
	}
}

func (c *Capital) trustsIssuerOf(cert *x509.Certificate) bool {
	return slices.ContainsFunc(c.Authorities, func(a *x509.Certificate) bool { return cert.CheckSignatureFrom(a) == nil })
}
