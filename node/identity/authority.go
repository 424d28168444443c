package identity

import (
	"bytes"
	"crypto"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"fmt"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"time"
)

// The names of the files in an authority's folder.
const (
	authorityCertFile = "ca.crt" // the authority's certificate; each capital's folder has this file, too
	authorityKeyFile  = "ca.key" // the private key that signs the certificates of the capitals
)

// maxAuthorities is the greatest number of certificates that we allow in a ca.crt. Usually the file
// has one certificate, or two while a new authority replaces the old one.
const maxAuthorities = 8

// authorityYears is the number of years for which an authority's certificate is valid. No
// certificate of a capital ends later than that of its authority.
const authorityYears = 10

// clockSkew is how far in the past the validity of a new certificate begins. If the validity began
// now, a machine whose clock is a little behind would refuse the certificate.
const clockSkew = time.Hour

// Validity is the time in which a certificate is valid.
type Validity struct{ From, Until time.Time }

// ValidFor returns a validity that ends after the duration d. It has already begun: see clockSkew.
func ValidFor(d time.Duration) Validity {
	now := time.Now()
	return Validity{From: now.Add(-clockSkew), Until: now.Add(d)}
}

// Authority is the certificate authority of a conference. Its key is never printed.
type Authority struct {
	name string            // the name of the conference
	cert *x509.Certificate // the authority's own certificate, which capitals trust
	key  PrivateKey        // signs the certificates of the capitals
}

// NewAuthority returns a new authority for a conference, valid for ten years. A second authority
// with the same name has another key. Capitals trust an authority only if their ca.crt has the
// authority's certificate.
func NewAuthority(name string) (*Authority, error) {
	if err := checkConference(name); err != nil {
		return nil, err
	}
	key, err := newTLSKey()
	if err != nil {
		return nil, err
	}
	a := &Authority{name: name, key: key}
	now := time.Now()
	a.cert = &x509.Certificate{
		Subject:               pkix.Name{Organization: []string{"Parley"}, CommonName: name},
		NotBefore:             now.Add(-clockSkew),
		NotAfter:              now.AddDate(authorityYears, 0, 0),
		IsCA:                  true,
		BasicConstraintsValid: true,
		MaxPathLenZero:        true,
		KeyUsage:              x509.KeyUsageCertSign | x509.KeyUsageCRLSign,
	}
	a.cert, err = a.sign(a.cert, key.Signer().Public())
	return a, err
}

// sign returns a certificate for a public key. The parameter "template" has the other contents of
// the certificate.
func (a *Authority) sign(template *x509.Certificate, key crypto.PublicKey) (*x509.Certificate, error) {
	der, err := x509.CreateCertificate(rand.Reader, template, a.cert, key, a.key.Signer())
	if err != nil {
		return nil, fmt.Errorf("identity: cannot generate a certificate for %s: %w", template.Subject.CommonName, err)
	}
	return x509.ParseCertificate(der)
}

// Certificate returns the authority's own certificate, which capitals trust. The caller must not
// change it.
func (a *Authority) Certificate() *x509.Certificate { return a.cert }

// issue returns a certificate for a capital's TLS key. The capital can use it as a client and as a
// server. The parameter "hosts" has the names and IP addresses at which browsers and other programs
// find the capital. Other capitals do not check the hosts: they check the capital's id. The
// certificate ends no later than that of the authority.
func (a *Authority) issue(capital string, hosts []string, key crypto.PublicKey, v Validity) (*x509.Certificate, error) {
	if err := checkCapital(capital); err != nil {
		return nil, err
	}
	if v.From.After(a.cert.NotAfter) || time.Now().After(a.cert.NotAfter) {
		return nil, fmt.Errorf("identity: %s cannot get a certificate, because the cluster's certificate authority was valid only until %s. The cluster needs a new authority and new certificates",
			capital, formatTime(a.cert.NotAfter))
	}
	if v.Until.After(a.cert.NotAfter) {
		v.Until = a.cert.NotAfter
	}
	template := &x509.Certificate{
		Subject:               pkix.Name{Organization: []string{a.name}, CommonName: capital[:min(len(capital), 64)]},
		NotBefore:             v.From,
		NotAfter:              v.Until,
		BasicConstraintsValid: true,
		KeyUsage:              x509.KeyUsageDigitalSignature,
		ExtKeyUsage:           []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth, x509.ExtKeyUsageServerAuth},
		URIs:                  []*url.URL{uriOf(a.name, capital)},
	}
	for _, host := range hosts {
		if ip := net.ParseIP(host); ip != nil {
			template.IPAddresses = append(template.IPAddresses, ip)
		} else {
			template.DNSNames = append(template.DNSNames, host)
		}
	}
	return a.sign(template, key)
}

// Save writes ca.crt and ca.key into a folder. It creates the folder with mode 0700. If the folder
// has the ca.crt of another authority, Save returns an error and replaces nothing: without the
// other authority's key, nobody could issue certificates for its conference.
func (a *Authority) Save(folder string) error {
	if err := makeFolder(folder); err != nil {
		return err
	}
	if old, err := os.ReadFile(filepath.Join(folder, authorityCertFile)); err == nil && !bytes.Equal(old, encodeCertificates(a.cert)) {
		return fmt.Errorf("identity: %s has the files of another certificate authority; move them to another directory first",
			folder)
	}
	if err := writeKey(folder, authorityKeyFile, a.key); err != nil {
		return err
	}
	return writeCertificates(folder, authorityCertFile, a.cert)
}

// LoadAuthority reads an authority from the folder that Save wrote.
func LoadAuthority(folder string) (*Authority, error) {
	key, err := readKey(folder, authorityKeyFile)
	if err != nil {
		return nil, err
	}
	certs, err := readAuthorities(folder)
	if err != nil {
		return nil, err
	}
	if !key.belongsTo(certs[0].PublicKey) {
		return nil, fmt.Errorf("identity: the certificate in %s does not match the key in %s. "+
			"One of them is from another certificate authority; copy both from a backup of this cluster's directory",
			filepath.Join(folder, authorityCertFile), authorityKeyFile)
	}
	return &Authority{name: certs[0].Subject.CommonName, cert: certs[0], key: key}, nil
}

func formatTime(t time.Time) string { return t.UTC().Format(time.RFC3339) }
