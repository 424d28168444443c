package identity

import (
	"bytes"
	"crypto/ecdsa"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"
)

func testAuthority(t testing.TB, name string) *Authority {
	t.Helper()
	a, err := NewAuthority(name)
	if err != nil {
		t.Fatal(err)
	}
	return a
}

func testCapital(t testing.TB, a *Authority, id string, v Validity) *Capital {
	t.Helper()
	c, err := NewCapital(a, id, []string{"localhost", "127.0.0.1"}, v)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func testIdentity(t testing.TB, c *Capital) *Identity {
	t.Helper()
	folder := t.TempDir()
	if err := c.Save(folder); err != nil {
		t.Fatal(err)
	}
	i, err := Open(folder, nil)
	if err != nil {
		t.Fatal(err)
	}
	return i
}

func TestNewCertificates(t *testing.T) {
	a := testAuthority(t, "truce")
	for name, issue := range map[string]func() error{
		"invalid conference name": func() error { _, err := NewAuthority("a truce"); return err },
		"long conference name":    func() error { _, err := NewAuthority(strings.Repeat("a", 64)); return err },
		"empty id":                func() error { _, err := NewCapital(a, "", nil, ValidFor(time.Hour)); return err },
		"long id":                 func() error { _, err := NewCapital(a, strings.Repeat("a", 257), nil, ValidFor(time.Hour)); return err },
		"begins after the authority has expired": func() error {
			later := time.Now().AddDate(20, 0, 0)
			_, err := NewCapital(a, "kyiv", nil, Validity{later, later.Add(time.Hour)})
			return err
		},
		"renewal by another conference": func() error {
			return testCapital(t, a, "kyiv", ValidFor(time.Hour)).Renew(testAuthority(t, "other"), nil, ValidFor(time.Hour))
		},
		"renewal by an unknown authority": func() error {
			return testCapital(t, a, "kyiv", ValidFor(time.Hour)).Renew(testAuthority(t, "truce"), nil, ValidFor(time.Hour))
		},
	} {
		if err := issue(); err == nil || !strings.HasPrefix(err.Error(), "identity: ") {
			t.Errorf(`%s: got the error %v, want one that begins with "identity: "`, name, err)
		}
	}
	if long := testCapital(t, a, "kyiv", ValidFor(20*365*24*time.Hour)); !long.Certificate.NotAfter.Equal(a.cert.NotAfter) {
		t.Errorf("a certificate for 20 years is valid until %s, want only until the certificate of the authority ends, %s", long.Certificate.NotAfter, a.cert.NotAfter)
	}
	for _, id := range []string{"kyiv", "a b", "ñandú", "x/y", "..", "%2F", "?#", strings.Repeat("é", 128)} {
		if conf, got, err := namesOf(testCapital(t, a, id, ValidFor(time.Hour)).Certificate); conf != "truce" || got != id || err != nil {
			t.Errorf("for the certificate of %q, namesOf returned the id %q, the conference %q and the error %v; want the same id, truce and no error", id, got, conf, err)
		}
	}
}

func TestSaveAndLoad(t *testing.T) {
	dir := t.TempDir()
	a := testAuthority(t, "truce")
	if err := a.Save(filepath.Join(dir, "ca")); err != nil {
		t.Fatal(err)
	}
	if err := a.Save(filepath.Join(dir, "ca")); err != nil {
		t.Error("the second Save of the same authority:", err)
	}
	if err := testAuthority(t, "truce").Save(filepath.Join(dir, "ca")); err == nil {
		t.Error("Save replaced the files of another authority, want an error")
	}
	loaded, err := LoadAuthority(filepath.Join(dir, "ca"))
	if err != nil || loaded.name != "truce" || !loaded.key.belongsTo(a.key.Signer().Public()) {
		t.Fatalf("LoadAuthority = %v, %v; want the saved authority", loaded, err)
	}
	folder := filepath.Join(dir, "kyiv")
	kyiv := testCapital(t, loaded, "kyiv", ValidFor(time.Hour))
	if err := kyiv.Save(folder); err != nil {
		t.Fatal(err)
	}
	got, err := Load(folder)
	if err != nil || got.ID != "kyiv" || got.Conference != "truce" || !got.PublicSigningKey().Equal(kyiv.PublicSigningKey()) ||
		!got.Certificate.Equal(kyiv.Certificate) || !got.Key.belongsTo(kyiv.Key.Signer().Public()) {
		t.Fatalf("Load = %v, %v; want the saved capital", got, err)
	}
	if err := testCapital(t, a, "moscow", ValidFor(time.Hour)).Save(folder); !errors.Is(err, ErrOtherCapital) {
		t.Errorf("saving moscow in the folder of kyiv: got the error %v, want %v", err, ErrOtherCapital)
	}
	if err := testCapital(t, testAuthority(t, "other"), "kyiv", ValidFor(time.Hour)).Save(folder); !errors.Is(err, ErrOtherConference) {
		t.Errorf("saving the kyiv of another conference in the same folder: got the error %v, want %v", err, ErrOtherConference)
	}
	for path, want := range map[string]os.FileMode{folder: 0o700, filepath.Join(dir, "ca"): 0o700,
		filepath.Join(dir, "ca", "ca.key"): 0o600, filepath.Join(folder, keyFile): 0o600, filepath.Join(folder, signingFile): 0o600} {
		if info, err := os.Stat(path); err != nil {
			t.Error(err)
		} else if got := info.Mode().Perm(); got != want {
			t.Errorf("%s has the mode %v, want %v", path, got, want)
		}
	}
	if temporary, _ := filepath.Glob(filepath.Join(folder, ".*")); len(temporary) > 0 {
		t.Error("temporary files were not removed:", temporary)
	}

	for _, path := range []string{filepath.Join(folder, keyFile), filepath.Join(folder, signingFile)} {
		_ = os.Chmod(path, 0o640)
		if _, err := Load(folder); !errors.Is(err, ErrReadableKey) || !strings.Contains(err.Error(), fmt.Sprintf("chmod 600 %q", path)) {
			t.Errorf("Load while %s has the mode 0640: got the error %v, want ErrReadableKey with the command chmod 600", path, err)
		}
		_ = os.Chmod(path, 0o600)
	}
	for mode, ok := range map[os.FileMode]bool{0o400: true, 0o440: true, 0o444: false, 0o460: false, 0o640: false, 0o644: false, 0o604: false} {
		_ = os.Chmod(filepath.Join(folder, keyFile), mode)
		if _, err := Load(folder); ok && err != nil || !ok && !errors.Is(err, ErrReadableKey) {
			t.Errorf("Load with a key of mode %04o: got the error %v, want ErrReadableKey: %t, and no other error", mode, err, !ok)
		}
	}
	_ = os.Chmod(filepath.Join(folder, keyFile), 0o600)
	_ = os.Chmod(filepath.Join(dir, "ca", "ca.key"), 0o604)
	if _, err := LoadAuthority(filepath.Join(dir, "ca")); !errors.Is(err, ErrReadableKey) {
		t.Errorf("LoadAuthority with a key of mode 0604: got the error %v, want %v", err, ErrReadableKey)
	}
	otherCert := encodeCertificates(testCapital(t, a, "kyiv", ValidFor(time.Hour)).Certificate)
	for name, content := range map[string][]byte{certFile: otherCert, authorityCertFile: otherCert, keyFile: {},
		signingFile: bytes.Repeat([]byte(" "), maxFileBytes+1)} {
		path := filepath.Join(folder, name)
		original, _ := os.ReadFile(path)
		_ = os.WriteFile(path, content, 0o600)
		if _, err := Load(folder); err == nil || !strings.Contains(err.Error(), path) {
			t.Errorf("Load with a wrong %s: got the error %v, want one with the path", name, err)
		}
		_ = os.WriteFile(path, original, 0o600)
		_ = os.Remove(path)
		if _, err := Load(folder); !errors.Is(err, os.ErrNotExist) || !strings.Contains(err.Error(), path) {
			t.Errorf("Load without %s: got the error %v, want os.ErrNotExist with the path", name, err)
		}
		_ = os.WriteFile(path, original, 0o600)
	}
	if _, err := Load(folder); err != nil {
		t.Error("Load with the original files:", err)
	}
}

func TestKeysAreNotPrinted(t *testing.T) {
	a := testAuthority(t, "truce")
	c := testCapital(t, a, "kyiv", ValidFor(time.Hour))
	i := testIdentity(t, c)
	var out bytes.Buffer
	for _, v := range []any{a, *a, c, *c, c.Key, &c.Key, i, i.loaded.Load(), *i.loaded.Load(), struct{ k PrivateKey }{c.Key}, []any{c.Signing}} {
		for _, verb := range []string{"%v", "%+v", "%#v", "%s", "%q", "%x", "%X", "%d"} {
			fmt.Fprintf(&out, verb+"\n", v)
		}
		slog.New(slog.NewTextHandler(&out, nil)).Info("it", "value", v)
		slog.New(slog.NewJSONHandler(&out, nil)).Info("it", "value", v)
		zap.New(zapcore.NewCore(zapcore.NewJSONEncoder(zapcore.EncoderConfig{}), zapcore.AddSync(&out), zapcore.DebugLevel)).
			Info("it", zap.Any("value", v))
		_ = json.NewEncoder(&out).Encode(v)
	}
	for name, key := range map[string]PrivateKey{"authority": a.key, "TLS": c.Key, "signing": c.Signing} {
		var seed []byte
		if p256, is := key.Signer().(*ecdsa.PrivateKey); is {
			seed, _ = p256.Bytes()
		} else {
			seed = key.Ed25519().Seed()
		}
		for _, text := range []string{hex.EncodeToString(seed[:8]), strings.ToUpper(hex.EncodeToString(seed[:8])), string(seed[:8]),
			base64.StdEncoding.EncodeToString(seed)[:8], strings.Trim(fmt.Sprint(seed[:4]), "[]"), strings.Trim(fmt.Sprintf("%#v", seed[:4]), "[]byte{}")} {
			if strings.Contains(out.String(), text) {
				at := strings.Index(out.String(), text)
				t.Errorf("the %s key is printed as %s: %s", name, text, out.String()[max(0, at-300):at+10])
			}
		}
	}
	if !strings.Contains(out.String(), "truce") {
		t.Error("the output does not have the conference's name, truce, so this test proves nothing about the keys")
	}
}

// TestKubernetesSecret checks that a capital uses the new files of a Secret. The mounted files are
// links to files in ..data, which is itself a link to a folder. When the Secret changes, Kubernetes
// makes ..data a link to a new folder.
func TestKubernetesSecret(t *testing.T) {
	a, folder := testAuthority(t, "truce"), t.TempDir()
	mount := func(name string, c *Capital) {
		t.Helper()
		if err := c.Save(filepath.Join(folder, name)); err != nil {
			t.Fatal(err)
		}
		for _, key := range []string{keyFile, signingFile} {
			if err := os.Chmod(filepath.Join(folder, name, key), mountedMode); err != nil {
				t.Fatal(err)
			}
		}
		if err := os.Symlink(name, filepath.Join(folder, "..new")); err != nil {
			t.Skip("cannot create symbolic links: ", err)
		}
		if err := os.Rename(filepath.Join(folder, "..new"), filepath.Join(folder, "..data")); err != nil {
			t.Fatal(err)
		}
	}
	mount("..first", testCapital(t, a, "kyiv", ValidFor(time.Hour)))
	for _, name := range []string{keyFile, certFile, signingFile, authorityCertFile} {
		if err := os.Symlink(filepath.Join("..data", name), filepath.Join(folder, name)); err != nil {
			t.Fatal(err)
		}
	}
	id, err := Open(folder, nil)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := Load(folder); err != nil {
		t.Error(err)
	}
	next := testCapital(t, a, "kyiv", ValidFor(time.Hour))
	mount("..second", next)
	id.checked = time.Time{} // so that the next call checks the files
	if !id.Certificate().Equal(next.Certificate) {
		t.Error("Certificate returned the old certificate, want the one of the new Secret")
	}
}
