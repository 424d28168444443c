package identity

import (
	"bytes"
	"crypto"
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
)

// PrivateKey is a key that is never printed. Its zero value has no key. Signing keys are Ed25519.
// New keys for TLS are ECDSA P-256, because browsers accept no Ed25519 certificates; older ones are
// Ed25519.
type PrivateKey struct {
	key func() crypto.Signer // a function, because fmt, log/slog, encoding/json and zap do not call it
}

// privateKey puts a key into a [PrivateKey], so that it is never printed.
func privateKey(key crypto.Signer) PrivateKey {
	return PrivateKey{func() crypto.Signer { return key }}
}

// NewKey returns a new random Ed25519 key.
func NewKey() (PrivateKey, error) {
	_, key, err := ed25519.GenerateKey(nil)
	if err != nil {
		return PrivateKey{}, fmt.Errorf("identity: cannot generate a key: %w", err)
	}
	return privateKey(key), nil
}

// newTLSKey returns a new random key for a certificate.
func newTLSKey() (PrivateKey, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return PrivateKey{}, fmt.Errorf("identity: cannot generate a key: %w", err)
	}
	return privateKey(key), nil
}

// Signer returns the key itself, or nil if there is none. The caller must not log it.
func (k PrivateKey) Signer() crypto.Signer {
	if k.key == nil {
		return nil
	}
	return k.key()
}

// Ed25519 returns the key itself, or nil if it is no Ed25519 key. The caller must not log it. For
// TLS, use Signer.
func (k PrivateKey) Ed25519() ed25519.PrivateKey {
	key, _ := k.Signer().(ed25519.PrivateKey)
	return key
}

// PublicKey returns the public key that belongs to an Ed25519 key, and nil for another kind of key.
// It panics for the zero value of PrivateKey.
func (k PrivateKey) PublicKey() ed25519.PublicKey {
	public, _ := k.key().Public().(ed25519.PublicKey)
	return public
}

// belongsTo reports whether this is the private key of a public key.
func (k PrivateKey) belongsTo(public crypto.PublicKey) bool {
	return k.key().Public().(interface{ Equal(crypto.PublicKey) bool }).Equal(public)
}

// The types of PEM blocks.
const (
	pemKey         = "PRIVATE KEY"
	pemCertificate = "CERTIFICATE"
)

// encode returns the key as the content of a file.
func (k PrivateKey) encode() []byte {
	der, err := x509.MarshalPKCS8PrivateKey(k.key())
	if err != nil { // never happens for these kinds of key
		panic("identity: a key cannot be encoded")
	}
	return pem.EncodeToMemory(&pem.Block{Type: pemKey, Bytes: der})
}

// parseKey reads one key. Its errors quote nothing from the input, which can be secret.
func parseKey(b []byte) (PrivateKey, error) {
	block, rest := pem.Decode(b)
	if block == nil || block.Type != pemKey || !isBlank(rest) {
		return PrivateKey{}, errors.New("the file must contain one PEM block of type " + pemKey + " and nothing else")
	}
	parsed, _ := x509.ParsePKCS8PrivateKey(block.Bytes)
	switch key := parsed.(type) {
	case ed25519.PrivateKey:
		return privateKey(key), nil
	case *ecdsa.PrivateKey:
		if key.Curve == elliptic.P256() {
			return privateKey(key), nil
		}
	}
	return PrivateKey{}, errors.New("the key must be a P-256 or ed25519 key in PKCS #8 format")
}

// parseSigningKeys reads one or more Ed25519 keys.
func parseSigningKeys(b []byte) (keys []PrivateKey, err error) {
	for len(keys) == 0 || !isBlank(b) {
		block, rest := pem.Decode(b)
		if block == nil || block.Type != pemKey {
			return nil, errors.New("the file must contain PEM blocks of type " + pemKey + " and nothing else")
		}
		parsed, _ := x509.ParsePKCS8PrivateKey(block.Bytes)
		key, ok := parsed.(ed25519.PrivateKey)
		if !ok {
			return nil, errors.New("the key must be an ed25519 key in PKCS #8 format")
		}
		keys, b = append(keys, privateKey(key)), rest
	}
	return keys, nil
}

// parseCertificates reads one or more certificates, and ignores text before each. Any other
// content, such as a key, is an error.
func parseCertificates(b []byte) ([]*x509.Certificate, error) {
	var list []*x509.Certificate
	for len(list) == 0 || !isBlank(b) {
		block, rest := pem.Decode(b)
		if block == nil || block.Type != pemCertificate {
			return nil, errors.New("the file must contain PEM blocks of type " + pemCertificate + " and nothing else")
		}
		cert, err := x509.ParseCertificate(block.Bytes)
		if err != nil {
			return nil, fmt.Errorf("certificate %d: %w", len(list)+1, err)
		}
		list, b = append(list, cert), rest
	}
	return list, nil
}

func encodeCertificates(list ...*x509.Certificate) []byte {
	var b []byte
	for _, cert := range list {
		b = append(b, pem.EncodeToMemory(&pem.Block{Type: pemCertificate, Bytes: cert.Raw})...)
	}
	return b
}

func isBlank(b []byte) bool { return len(bytes.TrimSpace(b)) == 0 }
