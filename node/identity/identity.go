package identity

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"
)

// checkInterval is the shortest time between two checks whether a capital's files have changed,
// unless a connection begins.
const checkInterval = time.Second

// Identity has the keys and certificates with which a program connects as a capital. If the files
// in the capital's folder change, connections that begin afterwards use the new files, if
// possible. Make an Identity with Open. Any goroutine may call its methods.
type Identity struct {
	folder  string                  // the capital's folder
	changed func(error)             // called after the files have changed: see Open
	loaded  atomic.Pointer[Capital] // the keys and certificates in use

	accepted acceptances // see verify
	latest   latest      // see CheckLatest

	latestOfClients latest // see CheckLatestOfClient; only in memory

	mu      sync.Mutex  // protects the fields below
	isOwn   func() bool // see ReloadOnlyIf; nil: always
	checked time.Time   // when the files were last checked
	stamps  string      // the times and sizes of the files when they were last read; "" if they must be read again
}

// Open reads a capital's folder. If its files change later, the Identity reads them again. Then it
// calls changed(nil) if the new files are in use, or changed(err) if the old ones stay in use. The
// parameter "changed" can be nil. The function must not call methods of the Identity, because the
// Identity is locked during the call.
func Open(folder string, changed func(error)) (*Identity, error) {
	if changed == nil {
		changed = func(error) {}
	}
	i := &Identity{folder: folder, changed: changed, stamps: fileStamps(folder), checked: time.Now()}
	c, err := Load(folder)
	if err != nil {
		return nil, err
	}
	i.loaded.Store(c)
	return i, nil
}

// ReloadOnlyIf keeps the Identity from reading changed files while isOwn returns false. The path of a
// deleted folder can come to name that of another conference.
func (i *Identity) ReloadOnlyIf(isOwn func() bool) {
	i.mu.Lock()
	defer i.mu.Unlock()
	i.isOwn = isOwn
}

// Conference returns the conference's name.
func (i *Identity) Conference() string { return i.loaded.Load().Conference }

// Capital returns the capital's id.
func (i *Identity) Capital() string { return i.loaded.Load().ID }

// Signing returns the key that signs the capital's moves.
func (i *Identity) Signing() PrivateKey { return i.loaded.Load().Signing }

// Certificate returns the certificate in use. The caller must not change it.
func (i *Identity) Certificate() *x509.Certificate { return i.current().Certificate }

// Issuer returns the certificate of the authority that has issued the certificate in use or, if
// ca.crt lacks it, the first one in ca.crt. The caller must not change it.
func (i *Identity) Issuer() *x509.Certificate {
	c := i.current()
	for _, a := range c.Authorities {
		if c.Certificate.CheckSignatureFrom(a) == nil {
			return a
		}
	}
	return c.Authorities[0]
}

// Check verifies the capital's own certificate with the capital's own ca.crt. A capital that has
// another ca.crt can still refuse the certificate.
func (i *Identity) Check() error {
	c := i.current()
	state := tls.ConnectionState{PeerCertificates: []*x509.Certificate{c.Certificate}}
	_, err := c.verify(state, x509.ExtKeyUsageClientAuth, time.Now())
	return err
}

// current returns the keys and certificates in use. It first checks whether the files have changed,
// unless the last check was less than checkInterval ago.
func (i *Identity) current() *Capital {
	i.mu.Lock()
	defer i.mu.Unlock()
	if since := time.Since(i.checked); since >= checkInterval || since < 0 {
		_ = i.reload() // i.changed has received the error
	}
	return i.loaded.Load()
}

// CheckFiles lets a handshake or a read use the files as they are now, so that nobody has to guess when a node
// has noticed a change.
func (i *Identity) CheckFiles() {
	i.mu.Lock()
	defer i.mu.Unlock()
	_ = i.reload() // i.changed has received the error
}

// Reload reads the files now. After an error, the old keys and certificates stay in use.
func (i *Identity) Reload() error {
	i.mu.Lock()
	defer i.mu.Unlock()
	i.stamps = ""
	return i.reload()
}

// reload reads the files if they have changed, or if Reload calls it. Otherwise it does not read
// them again, even if they could not be used. The caller holds i.mu.
func (i *Identity) reload() error {
	i.checked = time.Now()
	stamps := fileStamps(i.folder)
	if stamps == i.stamps || i.isOwn != nil && !i.isOwn() {
		return nil
	}
	i.stamps = stamps
	c, err := Load(i.folder)
	if err == nil {
		err = i.loaded.Load().checkSame(c, i.folder)
	}
	if err == nil {
		i.loaded.Store(c)
		i.accepted.forget()
	}
	i.changed(err)
	return err
}

// fileStamps returns the times and sizes of the files, to detect changes.
func fileStamps(folder string) (stamps string) {
	for _, name := range []string{keyFile, certFile, signingFile, authorityCertFile} {
		if info, err := os.Stat(filepath.Join(folder, name)); err == nil {
			stamps += fmt.Sprintln(name, info.ModTime().UnixNano(), info.Size())
		}
	}
	return stamps
}

// Server returns the TLS configuration of a server. It accepts only the capitals of the conference.
// The parameter "protocols" has the server's ALPN protocols, if any. If a certificate is refused,
// the error of the handshake wraps ErrExpired or another error of this package.
func (i *Identity) Server(protocols ...string) *tls.Config {
	return &tls.Config{
		MinVersion: tls.VersionTLS13,
		NextProtos: protocols,
		// RequestClientCert only asks for the certificate. VerifyConnection checks the certificate,
		// and returns errors that say what is wrong.
		ClientAuth: tls.RequestClientCert,
		GetCertificate: func(*tls.ClientHelloInfo) (*tls.Certificate, error) {
			i.CheckFiles()
			return i.current().tlsCertificate(), nil
		},
		VerifyConnection: func(state tls.ConnectionState) error {
			_, err := i.VerifyClient(state)
			return err
		},
		SessionTicketsDisabled: true, // a resumed session would use the certificates of an earlier connection
	}
}

// Client returns the TLS configuration for connections to the capital with the given id. If another
// capital answers, the handshake fails. If the id is "", any capital of the conference can answer.
// The names of hosts are not checked.
//
// In TLS 1.3, a client's handshake ends before the server has checked the client's certificate. If
// the server refuses the certificate, the client's first read fails.
func (i *Identity) Client(id string, protocols ...string) *tls.Config {
	return &tls.Config{
		MinVersion:         tls.VersionTLS13,
		NextProtos:         protocols,
		InsecureSkipVerify: true, // VerifyConnection checks the capital's id instead of the host name
		GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) {
			return i.current().tlsCertificate(), nil
		},
		VerifyConnection: func(state tls.ConnectionState) error {
			i.CheckFiles()
			capital, err := i.VerifyServer(state)
			if err == nil && id != "" && capital != id {
				return fmt.Errorf("%w: %s was expected at this address, but %s responded; check the address of %s",
					ErrOtherCapital, id, capital, id)
			}
			return err
		},
	}
}

// VerifyClient verifies the certificate of a client with the authorities that are trusted now, and
// returns the capital that the certificate names. Do not trust this name if there is an error. Call
// VerifyClient again to check whether an open connection would still be accepted.
func (i *Identity) VerifyClient(state tls.ConnectionState) (capital string, err error) {
	return i.verify(state, x509.ExtKeyUsageClientAuth, time.Now())
}

// VerifyServer is like VerifyClient, but verifies the certificate of a server.
func (i *Identity) VerifyServer(state tls.ConnectionState) (capital string, err error) {
	return i.verify(state, x509.ExtKeyUsageServerAuth, time.Now())
}

// IsOwn reports whether a peer has presented the certificate that is in use here, and not another one of the capital.
func (i *Identity) IsOwn(state *tls.ConnectionState) bool {
	return state != nil && len(state.PeerCertificates) > 0 && state.PeerCertificates[0].Equal(i.Certificate())
}
