package identity

import (
	"crypto/ed25519"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
)

// When a capital changes its signing key, it needs the old key until the record has the new public
// key. Until then, the new key is in nextSigningFile. Then SigningKeyFor renames that file.
//
// If an older backup is restored, the capital needs an earlier key again. So each file has all
// earlier keys after its first one, and a copy of the latest signing.key fits every backup.
const (
	nextSigningFile     = "signing.key.next"
	previousSigningFile = "signing.key.previous" // signing.key as it was before the last change
)

// NextSigningKey returns the key that will replace the signing key in a capital's folder. If there
// is no such key yet, NextSigningKey makes it.
func NextSigningKey(folder string) (PrivateKey, error) {
	if keys, err := readSigningKeys(folder, nextSigningFile); err == nil {
		return keys[0], nil
	} else if !errors.Is(err, fs.ErrNotExist) {
		return PrivateKey{}, err
	}
	earlier, err := signingKeys(folder, signingFile, previousSigningFile)
	if err != nil {
		return PrivateKey{}, err
	}
	key, err := NewKey()
	if err != nil {
		return key, err
	}
	return key, writeKey(folder, nextSigningFile, append([]PrivateKey{key}, earlier...)...)
}

// signingKeys returns the keys in those of the named files that exist, each key once.
func signingKeys(folder string, names ...string) (all []PrivateKey, err error) {
	seen := map[string]bool{}
	for _, name := range names {
		keys, err := readSigningKeys(folder, name)
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
		for _, key := range keys {
			if public := string(key.PublicKey()); !seen[public] {
				seen[public], all = true, append(all, key)
			}
		}
	}
	return all, nil
}

// SigningKeyFor returns the private signing key that belongs to a public key. It can be the current
// key, the next one or an earlier one. If it is the next key, it becomes the current one.
func SigningKeyFor(folder string, public ed25519.PublicKey) (PrivateKey, error) {
	key, file, first, err := findSigningKey(folder, public)
	if err == nil && file == nextSigningFile && first {
		err = replaceSigningKey(folder, key)
	}
	return key, err
}

// CheckSigningKey returns the error that SigningKeyFor would return, but changes no file. replaced
// is true if the key is an earlier one.
func CheckSigningKey(folder string, public ed25519.PublicKey) (replaced bool, err error) {
	_, file, first, err := findSigningKey(folder, public)
	return err == nil && (!first || file == previousSigningFile), err
}

// NewerSigningKey returns the latest signing key in a capital's folder, if the public key is one that it has
// replaced. Otherwise it returns nil, also if signing.key is itself an old copy.
func NewerSigningKey(folder string, public ed25519.PublicKey) (ed25519.PublicKey, error) {
	keys, err := signingKeys(folder, signingFile)
	if err != nil || len(keys) == 0 {
		return nil, err
	}
	previous, err := signingKeys(folder, previousSigningFile)
	if err != nil {
		return nil, err
	}
	has := func(keys []PrivateKey, public ed25519.PublicKey) bool {
		return slices.ContainsFunc(keys, func(k PrivateKey) bool { return k.belongsTo(public) })
	}
	earlier := keys[1:]
	if !has(previous, keys[0].PublicKey()) {
		earlier = append(earlier, previous...)
	}
	if !has(earlier, public) {
		return nil, nil
	}
	latest, err := signingKeys(folder, nextSigningFile, signingFile) // the next key may have been recorded, too
	if err != nil || len(latest) == 0 {
		return nil, err
	}
	return latest[0].PublicKey(), nil
}

// findSigningKey returns the private key of a public key, its file, and whether it is the first key
// in that file.
func findSigningKey(folder string, public ed25519.PublicKey) (key PrivateKey, file string, first bool, err error) {
	// The current key is read twice, because the next key can take its place between two reads.
	for _, name := range []string{signingFile, nextSigningFile, signingFile, previousSigningFile} {
		keys, err := signingKeys(folder, name)
		if err != nil {
			return key, "", false, err
		}
		if i := slices.IndexFunc(keys, func(k PrivateKey) bool { return k.belongsTo(public) }); i >= 0 {
			return keys[i], name, i == 0, nil
		}
	}
	return key, "", false, fmt.Errorf("identity: no signing key in %s matches the public key that the record has "+
		"for this capital, %x", folder, []byte(public))
}

// replaceSigningKey makes the next signing key the current one. If it is interrupted, the folder
// still has a valid key. Two processes can call it at the same time.
func replaceSigningKey(folder string, next PrivateKey) error {
	current, err := readSigningKeys(folder, signingFile)
	if err == nil && current[0].belongsTo(next.PublicKey()) {
		return nil // another process has already done this
	}
	if err == nil {
		err = writeKey(folder, previousSigningFile, current...)
	}
	if err == nil {
		err = os.Rename(filepath.Join(folder, nextSigningFile), filepath.Join(folder, signingFile))
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) { // ErrNotExist: another process has just done this
		return fmt.Errorf("identity: cannot replace the old signing key: %w", err)
	}
	return nil
}
