package live

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestSaveAsItWas checks that a save writes UTF-8, keeps the byte order mark and the line ends, and that a save without a
// change leaves the file alone.
func TestSaveAsItWas(t *testing.T) {
	for before, after := range map[string]string{
		"a: 1\r\nb: Trêve\r\n":               "a: 2\r\nb: Trêve\r\n",
		"\ufeffa: 1\r\nb: é\n":               "\ufeffa: 2\r\nb: é\r\n",
		"\xff\xfea\x00:\x00 \x001\x00\n\x00": "\ufeffa: 2\n",
	} {
		e := &editorServer{file: filepath.Join(t.TempDir(), "x.yaml")}
		if err := os.WriteFile(e.file, []byte(before), 0o600); err != nil {
			t.Fatal(err)
		}
		text, err := e.read()
		if err != nil || strings.ContainsAny(text, "\r\ufeff\ufffd") {
			t.Fatalf("%q is read as %q, %v", before, text, err)
		}
		for _, step := range [][2]string{{text, before}, {strings.Replace(text, "1", "2", 1), after}} {
			request, _ := json.Marshal(map[string]string{"text": step[0], "before": text})
			err := e.save(request)
			if got, _ := os.ReadFile(e.file); err != nil || string(got) != step[1] {
				t.Errorf("got %q, %v; want %q", got, err, step[1])
			}
		}
	}
}
