package host

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/terms"
)

func TestFolderNames(t *testing.T) {
	// Each pair has the id of a capital and the name of its folder.
	want := [][2]string{{"kyiv", "kyiv"}, {"ca", "_ca"}, {"Kyiv", "_Kyiv"}, {"KYIV", "__KYIV"}, {"charter.json", "_charter.json"},
		{"UP.LOCK", "_UP.LOCK"}, {"Київ", "Київ"}, {"київ", "_київ"}, {"us", "us"}}
	var capitals []terms.Capital
	for _, w := range want {
		capitals = append(capitals, terms.Capital{ID: w[0]})
	}
	names := folderNames(capitals)
	seen := map[string]string{}
	for _, w := range want {
		name := names[w[0]]
		if name != w[1] {
			t.Errorf("the folder of %q is %q; want %q", w[0], name, w[1])
		}
		if other, twice := seen[strings.ToLower(name)]; twice {
			t.Errorf("%q and %q have the same folder on a system that ignores upper and lower case", w[0], other)
		}
		seen[strings.ToLower(name)] = w[0]
	}
}

// newConferenceWithCA writes the folder of a conference with the capital "ca". The certificate
// authority already uses the folder "ca", so the capital must get another one.
func newConferenceWithCA(t *testing.T) (folder string) {
	t.Helper()
	charter := &terms.Charter{Conference: "borders", Capitals: []terms.Capital{{ID: "ca", Name: "Canada", Role: terms.Mediator},
		{ID: "us", Name: "United States", Role: terms.Mediator}}, Procedures: []terms.Procedure{{Name: "all", Stages: []terms.Stage{{Name: "all",
		Members: []string{"ca", "us"}, Rule: terms.Rule{Kind: terms.RuleUnanimous}}}}}}
	places, err := Loopback([]string{"ca", "us"})
	if err != nil {
		t.Fatal(err)
	}
	folder = filepath.Join(t.TempDir(), "borders")
	if err := Init(folder, charter, places, false); err != nil {
		t.Fatal(err)
	}
	return folder
}

func TestNoCapitalGetsTheAuthoritysKey(t *testing.T) {
	folder := newConferenceWithCA(t)
	c, err := OpenConference(folder)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range c.Configs {
		if _, err := identity.Load(c.IdentityFolder()); err != nil {
			t.Error(err)
		}
		if identity.HoldsAuthorityKey(c.IdentityFolder()) {
			t.Errorf("%s has the authority's private key", c.Capital)
		}
	}
	authority, err := identity.LoadAuthority(filepath.Join(folder, "ca"))
	if err != nil {
		t.Fatal(err)
	}
	newcomer, err := identity.NewCapital(authority, "oslo", nil, identity.ValidFor(certificateDuration))
	if err != nil {
		t.Fatal(err)
	}
	if err := newcomer.Save(filepath.Join(folder, "ca")); err == nil {
		t.Error("Save wrote a capital's keys into the authority's folder, want an error")
	}
}

func TestFoldersOfOlderVersionsAreFound(t *testing.T) {
	folder := newConferenceWithCA(t)
	older := filepath.Join(folder, "ca") // the folder of both the authority and the capital in older versions
	c, err := OpenConference(folder)
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"config.json", "charter.json", "capital.key", "capital.crt", "signing.key"} {
		if err := os.Rename(filepath.Join(c.Configs[0].Folder(), name), filepath.Join(older, name)); err != nil {
			t.Fatal(err)
		}
	}
	c, err = OpenConference(folder)
	if err != nil {
		t.Fatal(err)
	}
	if first := c.Configs[0]; first.Capital != "ca" || filepath.Base(first.Folder()) != "ca" {
		t.Fatalf("the first capital is %q from the folder %s, want \"ca\" from %s", first.Capital, first.Folder(), older)
	}
	if _, err := identity.Load(c.Configs[0].IdentityFolder()); err != nil {
		t.Error(err)
	}
}

func TestCopyOfCapitalFolderIsIgnored(t *testing.T) {
	folder := newConferenceWithCA(t)
	if err := os.CopyFS(filepath.Join(folder, "us-copy"), os.DirFS(filepath.Join(folder, "us"))); err != nil {
		t.Fatal(err)
	}
	c, err := OpenConference(folder)
	if err != nil {
		t.Fatal(err)
	}
	if last := c.Configs[len(c.Configs)-1]; len(c.Configs) != 2 || filepath.Base(last.Folder()) != "us" {
		t.Errorf("OpenConference found %d capitals, the last one in %s; want 2, the last one in the folder \"us\"", len(c.Configs), last.Folder())
	}
}

func TestMissingFolders(t *testing.T) {
	folder := newConferenceWithCA(t)
	if _, err := OpenConference(filepath.Join(folder, "us")); err == nil || !strings.Contains(err.Error(), "is a node directory") {
		t.Errorf("OpenConference for the folder of a capital: got the error %v, want one with \"is a node directory\"", err)
	}
	if err := os.RemoveAll(filepath.Join(folder, "us")); err != nil {
		t.Fatal(err)
	}
	c, err := OpenConference(folder)
	if err != nil {
		t.Fatal(err)
	}
	if got := strings.Join(c.Missing(), ","); got != "us" || len(c.Configs) != 1 {
		t.Errorf("the folder of the capital \"us\" is missing: Missing returned %q, and there are settings of %d capitals; want \"us\", and settings of 1 capital", got, len(c.Configs))
	}
}
