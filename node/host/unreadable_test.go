package host

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestUnreadableSettingsAreListedBesideTheOthers(t *testing.T) {
	write := func(content string) func(string) error {
		return func(file string) error { return os.WriteFile(file, []byte(content), 0o600) }
	}
	for name, damage := range map[string]func(file string) error{
		"empty":       write(""),
		"truncated":   func(file string) error { return os.Truncate(file, 40) },
		"binary":      write("\x00\xff\x00"),
		"invalid":     write(`{"format": 1}`),
		"unknown key": write(`{"formt": 1}`),
		"no rights":   func(file string) error { return os.Chmod(file, 0) },
		"a directory": func(file string) error {
			_ = os.Remove(file) // if this fails, so does Mkdir
			return os.Mkdir(file, 0o700)
		},
	} {
		t.Run(name, func(t *testing.T) {
			folder := newConferenceWithCA(t)
			file := filepath.Join(folder, "_ca", ConfigFile)
			if err := damage(file); err != nil {
				t.Fatal(err)
			}
			if _, err := os.ReadFile(file); err == nil && name == "no rights" {
				t.Skip("this user can read any file")
			}
			c, err := OpenReadable(folder)
			if err != nil || len(c.Configs) != 1 || len(c.Unreadable) != 1 || c.Missing() != nil {
				t.Fatalf("got %+v, %v; want one readable and one unreadable node", c, err)
			}
			if x := c.Unreadable[0]; x.Capital != "ca" || !strings.Contains(x.Err.Error(), file) {
				t.Errorf("got %+v, want the capital ca and the file's name", x)
			}
			if _, err := OpenConference(folder); err == nil {
				t.Error("OpenConference has left out a node")
			}
			if _, err := Configs(folder); err == nil {
				t.Error("Configs has left out a node")
			}
		})
	}
}

func TestACopyDoesNotReplaceANodeWithUnreadableSettings(t *testing.T) {
	for _, damaged := range []string{"_ca", "copy"} {
		folder := newConferenceWithCA(t)
		if err := os.CopyFS(filepath.Join(folder, "copy"), os.DirFS(filepath.Join(folder, "_ca"))); err != nil {
			t.Fatal(err)
		}
		if err := os.Truncate(filepath.Join(folder, damaged, ConfigFile), 0); err != nil {
			t.Fatal(err)
		}
		all, unreadable, err := ReadableConfigs(folder)
		if err != nil || len(unreadable) != 1 {
			t.Fatalf("%s is damaged: got %v, %v", damaged, unreadable, err)
		}
		isUsable := slices.ContainsFunc(all, func(c *Config) bool { return c.Capital == "ca" })
		if isUsable != (damaged == "copy") {
			t.Errorf("%s is damaged: the capital has settings: %v", damaged, isUsable)
		}
	}
}
