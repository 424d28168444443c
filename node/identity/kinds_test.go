package identity

import (
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/x509"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"
)

// Browsers offer no Ed25519 in TLS, neither for the server's key nor for its authority's.
func TestNewCertificatesAreP256(t *testing.T) {
	authority := testAuthority(t, "truce")
	for _, cert := range []*x509.Certificate{authority.Certificate(), testCapital(t, authority, "kyiv", ValidFor(time.Hour)).Certificate} {
		if key, _ := cert.PublicKey.(*ecdsa.PublicKey); key == nil || key.Curve != elliptic.P256() || cert.SignatureAlgorithm != x509.ECDSAWithSHA256 {
			t.Errorf("the certificate of %s has the key %v and a signature of %v, want ECDSA with P-256 for both", cert.Subject.CommonName, cert.PublicKey, cert.SignatureAlgorithm)
		}
	}
}

// Earlier releases made Ed25519 keys for the authority and for TLS.
func TestEd25519KeysStillWork(t *testing.T) {
	a, folder := testAuthority(t, "truce"), t.TempDir()
	var err error
	if a.key, err = NewKey(); err == nil {
		a.cert.PublicKey, a.cert.SignatureAlgorithm = a.key.PublicKey(), x509.PureEd25519
		a.cert, err = a.sign(a.cert, a.key.PublicKey())
	}
	if err = errors.Join(err, a.Save(filepath.Join(folder, "ca"))); err != nil {
		t.Fatal(err)
	}
	if a, err = LoadAuthority(filepath.Join(folder, "ca")); err != nil {
		t.Fatal(err)
	}
	old, renewed := testCapital(t, a, "kyiv", ValidFor(time.Hour)), testCapital(t, a, "moscow", ValidFor(time.Hour))
	if old.Key, err = NewKey(); err == nil {
		old.Certificate, err = a.issue("kyiv", nil, old.Key.PublicKey(), ValidFor(time.Hour))
	}
	if err != nil {
		t.Fatal(err)
	}
	kyiv, moscow := testIdentity(t, old), testIdentity(t, renewed)
	for _, sides := range [][2]*Identity{{kyiv, moscow}, {moscow, kyiv}} {
		if _, serverErr, clientErr := handshake(t, sides[0].Server(), sides[1].Client(sides[0].Capital())); serverErr != nil || clientErr != nil {
			t.Errorf("%s does not connect to %s: %v; %v", sides[1].Capital(), sides[0].Capital(), serverErr, clientErr)
		}
	}
}

func TestSigningKeyFileHasAllEarlierKeys(t *testing.T) {
	_, folder := newCapitalFolder(t)
	first, err := Load(folder)
	if err != nil {
		t.Fatal(err)
	}
	all := []ed25519.PublicKey{first.PublicSigningKey()}
	for range 3 {
		next, err := NextSigningKey(folder)
		if err == nil {
			_, err = SigningKeyFor(folder, next.PublicKey())
		}
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, next.PublicKey())
	}
	loaded, err := Load(folder)
	if err != nil || !loaded.PublicSigningKey().Equal(all[3]) {
		t.Fatalf("Load does not return the latest key (error: %v)", err)
	}
	safe := t.TempDir()
	if err := errors.Join(loaded.Save(folder), os.Rename(filepath.Join(folder, signingFile), filepath.Join(safe, signingFile))); err != nil {
		t.Fatal(err)
	}
	for i, public := range all {
		if replaced, err := CheckSigningKey(safe, public); err != nil || replaced != (i < 3) {
			t.Errorf("key %d in a copy of signing.key: replaced is %t, and the error is %v", i, replaced, err)
		}
	}
}
