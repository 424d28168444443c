package identity

import (
	"crypto/x509"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"

	"github.com/parley-sim/parley/node/internal/system"
	"github.com/parley-sim/parley/node/support/textfile"
)

// The modes with which folders, keys and certificates are created.
const (
	folderMode = 0o700
	keyMode    = 0o600
	certMode   = 0o644
)

// maxFileBytes is the greatest size of a file that readFile reads. It has room for thousands of
// earlier signing keys.
const maxFileBytes = 1 << 20

func makeFolder(folder string) error {
	if err := os.MkdirAll(folder, folderMode); err != nil {
		return fmt.Errorf("identity: cannot create the directory: %w", err)
	}
	return nil
}

// WriteFile creates or replaces a file. At every moment, also after a crash, the file has either
// the old or the new content. If root writes the file, it gets the owner of the old file, or of the
// folder.
func WriteFile(path string, content []byte, mode fs.FileMode) error {
	return writeLike(path, path, content, mode)
}

// writeLike is like WriteFile, but takes the owner from the file "model".
func writeLike(path, model string, content []byte, mode fs.FileMode) error {
	err := textfile.Replace(path, content, 0o600, func(f *os.File) error {
		system.OwnLike(f, model, filepath.Dir(path))
		return f.Chmod(mode) // only now, so that no other group can open a key
	})
	if err != nil {
		return fmt.Errorf("cannot write %s: %w", path, err)
	}
	return nil
}

// mountedMode is the mode for a key in a Kubernetes Secret. Such a key belongs to root. So a
// capital that does not run as root needs the rights of its group to read the key.
const mountedMode = 0o440

// readFile reads a file. If secret is true, it refuses a file that other users can read, unless the
// mode of the file is mountedMode. On Windows, it does not check this.
func readFile(path string, secret bool) ([]byte, error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, fmt.Errorf("identity: %w", err)
	}
	if mode := info.Mode().Perm(); secret && mode&0o077 != 0 && mode != mountedMode && runtime.GOOS != "windows" {
		return nil, fmt.Errorf("%w: %s has the mode %04o; run: chmod 600 %q (in a Kubernetes Secret, set defaultMode %04o)", ErrReadableKey, path, mode, path, mountedMode)
	}
	if info.Size() > maxFileBytes {
		return nil, fmt.Errorf("identity: %s has more than %d bytes, so it is neither a key nor a certificate", path, maxFileBytes)
	}
	b, err := os.ReadFile(path)
	if err != nil {
		return nil, fmt.Errorf("identity: %w", err)
	}
	return b, nil
}

// readKey reads a private key in a folder.
func readKey(folder, name string) (PrivateKey, error) {
	path := filepath.Join(folder, name)
	b, err := readFile(path, true)
	if err != nil {
		return PrivateKey{}, err
	}
	key, err := parseKey(b)
	if err != nil {
		return PrivateKey{}, fmt.Errorf("identity: %s has no usable key: %w", path, err)
	}
	return key, nil
}

// readSigningKeys reads the signing keys in a file of a folder: at least one.
func readSigningKeys(folder, name string) ([]PrivateKey, error) {
	path := filepath.Join(folder, name)
	b, err := readFile(path, true)
	if err != nil {
		return nil, err
	}
	keys, err := parseSigningKeys(b)
	if err != nil {
		return nil, fmt.Errorf("identity: %s has no usable key: %w", path, err)
	}
	return keys, nil
}

// writeKey writes keys for those who can read the folder's signing key: usually only its owner.
func writeKey(folder, name string, keys ...PrivateKey) error {
	var b []byte
	for _, key := range keys {
		b = append(b, key.encode()...)
	}
	model, mode := filepath.Join(folder, signingFile), fs.FileMode(keyMode)
	if info, err := os.Stat(model); err == nil && info.Mode().Perm() == mountedMode {
		mode = mountedMode
	}
	return writeLike(filepath.Join(folder, name), model, b, mode)
}

// readCertificates reads the certificates in a file of a folder. The file must have at least one.
// The parameter "limit" is the greatest number of certificates that is allowed.
func readCertificates(folder, name string, limit int) ([]*x509.Certificate, error) {
	path := filepath.Join(folder, name)
	b, err := readFile(path, false)
	if err != nil {
		return nil, err
	}
	list, err := parseCertificates(b)
	if err == nil && len(list) > limit {
		err = fmt.Errorf("the file has %d certificates; it must not have more than %d", len(list), limit)
	}
	if err != nil {
		return nil, fmt.Errorf("identity: the certificates in %s cannot be used: %w", path, err)
	}
	return list, nil
}

func writeCertificates(folder, name string, list ...*x509.Certificate) error {
	return WriteFile(filepath.Join(folder, name), encodeCertificates(list...), certMode)
}

// readAuthorities reads the certificates of the authorities in a folder.
func readAuthorities(folder string) ([]*x509.Certificate, error) {
	list, err := readCertificates(folder, authorityCertFile, maxAuthorities)
	for i, cert := range list {
		if !cert.IsCA || !cert.BasicConstraintsValid {
			return nil, fmt.Errorf("identity: certificate %d (%.80q) in %s is not a CA certificate; "+
				"replace this file with the cluster's ca.crt",
				i+1, cert.Subject.CommonName, filepath.Join(folder, authorityCertFile))
		}
	}
	return list, err
}
