package reports

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/commands"
	"github.com/parley-sim/parley/cmd/internal/commands/admincmd"
)

// TestVerify runs parley verify on the backups that releases wrote, and on bad copies. docs/engineers/verify.md has today's.
func TestVerify(t *testing.T) {
	t.Parallel()
	verify := func(content []byte, flags ...string) (int, string) {
		var out bytes.Buffer
		status := commands.Run(t.Context(), append([]string{"parley", "verify", "-"}, flags...), bytes.NewReader(content), &out, &out)
		return status, strings.Join(strings.Fields(out.String()), " ")
	}
	var whole []byte
	for _, release := range []string{"e324b4c0", "e3f340bc"} {
		var err error
		if whole, err = os.ReadFile(filepath.Join("testdata", "releases", release, "talks.backup")); err != nil {
			t.Fatal(err)
		}
		if status, out := verify(whole); status != 0 || !strings.Contains(out, "No signature covers earlier moves") || !strings.Contains(out, "NOT PROVED") || strings.Contains(out, "Signed consent") {
			t.Errorf("%s: got the status %d and %s; want a valid record that proves no consent", release, status, out)
		}
	}
	forged := bytes.Clone(whole[:len(whole)-sha256.Size])
	at := bytes.LastIndex(forged, []byte("\x07consent"))
	copy(forged[at:], "\x07abstain")
	_, snapshot, _ := bytes.Cut(forged, []byte("\n"))
	sum := sha256.Sum256(snapshot)
	status, out := verify(append(forged, sum[:]...), "--json")
	var result admincmd.VerifyResult
	if err := json.Unmarshal([]byte(out), &result); err != nil || status != 1 || result.Valid || result.Move < 2 || !strings.Contains(result.Reason, "not signed") {
		t.Errorf("a forgery: got the status %d and %s", status, out)
	}
	for want, content := range map[string][]byte{
		"checksum mismatch":              whole[:len(whole)/2],
		`not created by "parley backup"`: []byte("scenario: first\n"),
		"format version 9":               bytes.Replace(whole, []byte(`"version":3`), []byte(`"version":9`), 1),
	} {
		if status, out := verify(content); status != 2 || !strings.Contains(out, want) {
			t.Errorf("got the status %d and %s; want 2 and %q", status, out, want)
		}
	}
}
