package identity

import (
	"crypto/ed25519"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"
)

// The names of the files with a capital's keys and certificate. They are in the capital's folder,
// next to ca.crt.
const (
	certFile    = "capital.crt" // the certificate for TLS
	keyFile     = "capital.key" // the private key that belongs to the certificate
	signingFile = "signing.key" // the private key that signs the capital's moves, and then the earlier ones
)

// Capital has the keys and certificates of a capital. The keys are never printed.
type Capital struct {
	Conference string // the name of the conference in the certificate
	ID         string // the capital's id in the certificate

	Certificate *x509.Certificate // the capital's certificate for TLS
	Key         PrivateKey        // the private key that belongs to Certificate
	Signing     PrivateKey        // the key that signs the capital's moves

	// Authorities has the certificates of the authorities that the capital trusts. Usually there is
	// one, or two while a new authority replaces the old one.
	Authorities []*x509.Certificate
}

// NewCapital makes the keys of a capital. The authority issues the certificate. The parameter
// "hosts" has the names and IP addresses at which browsers find the capital.
func NewCapital(a *Authority, id string, hosts []string, v Validity) (*Capital, error) {
	signing, err := NewKey()
	if err != nil {
		return nil, err
	}
	c := &Capital{Conference: a.name, ID: id, Signing: signing, Authorities: []*x509.Certificate{a.cert}}
	return c, c.Renew(a, hosts, v)
}

// Renew makes a new TLS key and certificate. The signing key does not change. The capital must
// trust the authority.
func (c *Capital) Renew(a *Authority, hosts []string, v Validity) error {
	if a.name != c.Conference {
		return fmt.Errorf("identity: this certificate authority belongs to cluster %s, but %s belongs to cluster %s; "+
			"specify the directory of the correct authority with --ca", a.name, c.ID, c.Conference)
	}
	if !slices.ContainsFunc(c.Authorities, a.cert.Equal) {
		return fmt.Errorf("identity: %s does not trust this certificate authority; "+
			"specify the directory of the correct authority with --ca. If the cluster has a new authority, "+
			"first add the new authority's certificate to %s's ca.crt", c.ID, c.ID)
	}
	key, err := newTLSKey()
	if err != nil {
		return err
	}
	if c.Certificate != nil { // nodes tell the newer certificate by its start, which has only whole seconds
		next := c.Certificate.NotBefore.Add(time.Second)
		if next.After(v.From) && next.Before(time.Now()) && next.Before(v.Until) {
			v.From = next
		}
	}
	cert, err := a.issue(c.ID, hosts, key.Signer().Public(), v)
	if err != nil {
		return err
	}
	c.Certificate, c.Key = cert, key
	return nil
}

// Save writes the capital's folder. It creates the folder with mode 0700. It replaces the capital's
// existing files. If the folder belongs to another capital or to an authority, Save returns an
// error.
func (c *Capital) Save(folder string) error {
	if err := makeFolder(folder); err != nil {
		return err
	}
	if HoldsAuthorityKey(folder) {
		return fmt.Errorf("identity: %s has the private key of a certificate authority, which no capital may have; "+
			"specify another directory for %s", folder, c.ID)
	}
	old, err := loadCertificate(folder)
	if old != nil {
		err = c.checkSame(old, folder)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	keys := []PrivateKey{c.Signing}
	if kept, _ := readSigningKeys(folder, signingFile); len(kept) > 0 && kept[0].belongsTo(c.Signing.PublicKey()) {
		keys = kept // with the earlier keys
	}
	return errors.Join(writeCertificates(folder, authorityCertFile, c.Authorities...), writeKey(folder, signingFile, keys...),
		c.saveCertificate(folder))
}

// saveCertificate writes the certificate and its key.
func (c *Capital) saveCertificate(folder string) error {
	return errors.Join(writeKey(folder, keyFile, c.Key), writeCertificates(folder, certFile, c.Certificate))
}

// checkSame returns an error if the files in a folder belong to another capital or conference.
func (c *Capital) checkSame(files *Capital, folder string) error {
	switch {
	case files.Conference != c.Conference:
		return fmt.Errorf("%w: the files in %s belong to cluster %s, not to %s", ErrOtherConference, folder, files.Conference, c.Conference)
	case files.ID != c.ID:
		return fmt.Errorf("%w: the files in %s belong to %s, not to %s", ErrOtherCapital, folder, files.ID, c.ID)
	}
	return nil
}

// HoldsAuthorityKey reports whether a folder has the private key of a certificate authority.
func HoldsAuthorityKey(folder string) bool {
	_, err := os.Stat(filepath.Join(folder, authorityKeyFile))
	return err == nil
}

// Load reads a capital's folder, and checks that the certificate belongs to the key. It does not
// verify the certificate: Identity.Check does that.
func Load(folder string) (*Capital, error) {
	c, err := loadCertificate(folder)
	if err != nil {
		return nil, err
	}
	if c.Key, err = readKey(folder, keyFile); err != nil {
		return nil, err
	}
	if !c.Key.belongsTo(c.Certificate.PublicKey) {
		return nil, fmt.Errorf("identity: the certificate in %s does not match the key in %s; "+
			`copy both files again from the same directory, or renew the certificate; see "parley rotate --help"`,
			filepath.Join(folder, certFile), keyFile)
	}
	keys, err := readSigningKeys(folder, signingFile)
	if err == nil {
		c.Signing = keys[0]
	}
	return c, err
}

// loadCertificate reads the certificates in a capital's folder, but not its keys.
func loadCertificate(folder string) (*Capital, error) {
	list, err := readCertificates(folder, certFile, 1)
	if err != nil {
		return nil, err
	}
	c := &Capital{Certificate: list[0]}
	if c.Conference, c.ID, err = namesOf(list[0]); err != nil {
		return nil, fmt.Errorf("%s: %w", filepath.Join(folder, certFile), err)
	}
	c.Authorities, err = readAuthorities(folder)
	return c, err
}

// RenewFolder writes a new TLS key and certificate into a capital's folder. The new certificate has
// the hosts of the old one, and also newHosts. The signing key does not change. If RenewFolder is
// interrupted, call it again. Until then, a running capital still uses the old certificate.
func RenewFolder(a *Authority, folder string, v Validity, newHosts ...string) (*Capital, error) {
	c, err := loadCertificate(folder)
	if err != nil {
		return nil, err
	}
	hosts := append(slices.Clone(c.Certificate.DNSNames), newHosts...)
	for _, ip := range c.Certificate.IPAddresses {
		hosts = append(hosts, ip.String())
	}
	slices.Sort(hosts)
	if err := c.Renew(a, slices.Compact(hosts), v); err != nil {
		return nil, err
	}
	return c, c.saveCertificate(folder)
}

// PublicSigningKey returns the public key with which others verify the capital's moves. They read
// this key from the record.
func (c *Capital) PublicSigningKey() ed25519.PublicKey { return c.Signing.PublicKey() }

// tlsCertificate returns the certificate with its key, for crypto/tls.
func (c *Capital) tlsCertificate() *tls.Certificate {
	return &tls.Certificate{Certificate: [][]byte{c.Certificate.Raw}, PrivateKey: c.Key.Signer(), Leaf: c.Certificate}
}
