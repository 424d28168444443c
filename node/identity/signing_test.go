package identity

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
	"time"
)

func newCapitalFolder(t *testing.T) (*Authority, string) {
	t.Helper()
	a, folder := testAuthority(t, "truce"), t.TempDir()
	if err := testCapital(t, a, "kyiv", ValidFor(time.Hour)).Save(folder); err != nil {
		t.Fatal(err)
	}
	return a, folder
}

// TestSigningKeyFor checks that a capital uses the signing key whose public key is in the record.
func TestSigningKeyFor(t *testing.T) {
	_, folder := newCapitalFolder(t)
	first, err := Load(folder)
	if err != nil {
		t.Fatal(err)
	}
	next, err := NextSigningKey(folder)
	if err != nil {
		t.Fatal(err)
	}
	if again, err := NextSigningKey(folder); err != nil || !again.PublicKey().Equal(next.PublicKey()) {
		t.Errorf("the second NextSigningKey returned another key or an error (%v), want the same key again", err)
	}
	currentKey := func() PrivateKey {
		t.Helper()
		keys, err := readSigningKeys(folder, signingFile)
		if err != nil {
			t.Fatal(err)
		}
		return keys[0]
	}
	// While the record has the first public key, the first key stays in use.
	if key, err := SigningKeyFor(folder, first.PublicSigningKey()); err != nil || !key.PublicKey().Equal(first.PublicSigningKey()) || !currentKey().PublicKey().Equal(first.PublicSigningKey()) {
		t.Errorf("SigningKeyFor the first public key: got another key or an error (%v), want the first key, and the same key in signing.key", err)
	}
	for range 2 { // the second call finds the new key already in use
		if key, err := SigningKeyFor(folder, next.PublicKey()); err != nil || !key.PublicKey().Equal(next.PublicKey()) || !currentKey().PublicKey().Equal(next.PublicKey()) {
			t.Fatalf("SigningKeyFor the next public key: got another key or an error (%v), want the next key, and the same key in signing.key", err)
		}
	}
	if _, err := os.Stat(filepath.Join(folder, nextSigningFile)); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("after SigningKeyFor the next public key: Stat(%q) = %v, want %v", nextSigningFile, err, fs.ErrNotExist)
	}
	// Another process that replaces the key at the same time must not delete the first key.
	if err := replaceSigningKey(folder, next); err != nil {
		t.Error(err)
	}
	// If an older backup is restored, the record has the first public key again.
	if key, err := SigningKeyFor(folder, first.PublicSigningKey()); err != nil || !key.PublicKey().Equal(first.PublicSigningKey()) {
		t.Errorf("SigningKeyFor the previous public key: got another key or an error (%v), want the previous key", err)
	}
	unknown, err := NewKey()
	if err != nil {
		t.Fatal(err)
	}
	if _, err := SigningKeyFor(folder, unknown.PublicKey()); err == nil {
		t.Error("SigningKeyFor found a key for an unknown public key, want an error")
	}
}

func TestRenewFolderAfterInterruption(t *testing.T) {
	a, folder := newCapitalFolder(t)
	before, err := Load(folder)
	if err != nil {
		t.Fatal(err)
	}
	key, err := NewKey()
	if err != nil {
		t.Fatal(err)
	}
	if err := writeKey(folder, keyFile, key); err != nil { // an interrupted renewal can leave this state
		t.Fatal(err)
	}
	if _, err := Load(folder); err == nil {
		t.Fatal("Load accepted a key that does not belong to the certificate")
	}
	if _, err := RenewFolder(a, folder, ValidFor(time.Hour), "localhost", "192.0.2.9"); err != nil {
		t.Fatal(err)
	}
	after, err := Load(folder)
	if err != nil {
		t.Fatal(err)
	}
	if after.Certificate.Equal(before.Certificate) || !after.PublicSigningKey().Equal(before.PublicSigningKey()) || len(after.Certificate.IPAddresses) != 2 || len(after.Certificate.DNSNames) != 1 {
		t.Errorf("RenewFolder wrote a certificate for %v and %v, want a new one for two IP addresses and one name, and the old signing key", after.Certificate.IPAddresses, after.Certificate.DNSNames)
	}
}

func TestOnlyAReplacedKeyHasANewerOne(t *testing.T) {
	_, folder := newCapitalFolder(t)
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	keys, err := readSigningKeys(folder, signingFile)
	must(err)
	for range 2 {
		next, err := NextSigningKey(folder)
		must(err)
		_, err = SigningKeyFor(folder, next.PublicKey())
		must(err)
		keys = append(keys, next)
	}
	for i, key := range keys {
		newer, err := NewerSigningKey(folder, key.PublicKey())
		must(err)
		if isLatest := i == 2; isLatest != (newer == nil) || !isLatest && !newer.Equal(keys[2].PublicKey()) {
			t.Errorf("for key %d of 3, the newer key is %x", i+1, newer)
		}
	}
	must(writeKey(folder, signingFile, keys[0])) // an old copy, beside a later signing.key.previous
	if newer, err := NewerSigningKey(folder, keys[1].PublicKey()); newer != nil || err != nil {
		t.Errorf("an old copy counts as newer: %x, %v", newer, err)
	}
}
