package host

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestTextAfterJSON(t *testing.T) {
	file := filepath.Join(t.TempDir(), ConfigFile)
	for text, wantError := range map[string]bool{"{}": false, "{}\n \n": false, "{}}": true, "{}]": true, "{} {}": true, "{}x": true} {
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		err := readJSON(file, &Config{})
		if wantError != (err != nil && strings.Contains(err.Error(), "unexpected text after the JSON")) {
			t.Errorf("readJSON of %q returned the error %v, want %s", text, err, map[bool]string{true: "one about unexpected text after the JSON", false: "none"}[wantError])
		}
	}
}

func TestAKeyGivenTwice(t *testing.T) {
	file := filepath.Join(t.TempDir(), ConfigFile)
	if err := os.WriteFile(file, []byte("{\"API\": {\"listen\": \":1\",\n\"Listen\": \":2\"}}"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := LoadConfig(file); err == nil || !strings.Contains(err.Error(), `line 2: "API.Listen" is given twice`) {
		t.Errorf("got %v, want the place of the second key", err)
	}
}

func TestOneAddressForBoth(t *testing.T) {
	c := &Config{Format: ConfigFormat, Raft: Endpoint{Listen: "localhost:7400"}, API: Endpoint{Listen: "localhost:7400"}}
	if err := c.validate(); err == nil || !strings.Contains(err.Error(), "must be different addresses") {
		t.Errorf("validate with one address for Raft and for the interface returned %v, want an error about this", err)
	}
}
