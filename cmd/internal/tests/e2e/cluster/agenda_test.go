//go:build unix

package cluster

import (
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// makeOffer runs a command with a --set for each setting, and checks its status.
func makeOffer(m harness.LocalCluster, status int, command string, settings ...string) string {
	m.T.Helper()
	args := strings.Fields(command)
	for _, x := range settings {
		args = append(args, "--set", x)
	}
	got, output := m.Try(args...)
	if got != status {
		m.T.Fatalf("parley %q: exit status %d, want %d: %s", args, got, status, output)
	}
	return output
}

func TestOffersSurviveFaults(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	for seed := range depth.Cases(uint64(5)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			random, dir := rand.New(rand.NewPCG(seed, 3)), t.TempDir()
			ids := []string{"north", "south", "isle"}
			offers := []string{"line=Phase 1: road #4", "begins=0600 hours", "Art. 5=[a, b]", "aid=true", "troops=5,000", `zone="x" = y`}
			m := harness.LocalCluster{T: t, Folder: filepath.Join(dir, "talks")}
			t.Cleanup(func() { _ = harness.ParleyCommand(t, dir, "down", "--data", m.Folder).Run() })
			typistIn(t, dir)(0, "up north south isle -d --data talks", "3 of 3 consents within 5 days")
			random.Shuffle(len(ids), func(i, j int) { ids[i], ids[j] = ids[j], ids[i] })
			random.Shuffle(len(offers), func(i, j int) { offers[i], offers[j] = offers[j], offers[i] })
			words := console.NamesOf(offers[:3], func(x string) string { return strings.Replace(x, "=", ": ", 1) })
			pair := ids[0] + "," + ids[1]

			harness.WantText(t, makeOffer(m, 0, "propose truce --lasts 30d --as "+pair, offers[0]), words[0], "30 days", "consents to v1")
			m.Want(1, "object truce --citing nothing-tabled --as "+ids[2], `truce has no term "nothing-tabled"`)
			m.Want(0, "partition "+pair+" "+ids[2])
			makeOffer(m, 3, "amend truce --wait 1s --version 1 --as "+ids[2], "unheard=of")
			m.Want(0, "plan truce --at "+ids[0], "amendment not recorded")
			makeOffer(m, 0, "amend truce --version 1 --as "+ids[0], offers[1])
			m.Want(0, "snapshot --as "+ids[0])
			m.Want(0, "heal")
			m.Want(0, "crash "+ids[0])
			makeOffer(m, 0, "amend truce --version 2 --as "+ids[2], offers[2])
			m.Want(0, "restart")
			m.Want(0, "consent truce --version 3 --reason enough --as "+pair, "ADOPTED")
			for _, id := range ids {
				m.Want(0, "plan truce --at "+id, words...)
			}
			m.Want(0, "backup -o "+filepath.Join(dir, "b"))
			m.Want(0, "record --keep "+filepath.Join(dir, "k.yaml"), "outcome matches the cluster's")
			typistIn(t, dir)(0, "verify b", words...)
			typistIn(t, dir)(0, "run k.yaml", words...)
			if backup, _ := os.ReadFile(filepath.Join(dir, "b")); strings.Contains(string(backup), "unheard") {
				t.Error("the backup has the offer of the minority")
			}
		})
	}
}

const secretTalks = `capitals: # Secret
  north: {}
  south: {brief: Secret fuel, policy: {red_lines: {buffer: "> 15 km"}}}
  isle: {}
procedure: {members: [north, south], rule: unanimous, window: 5d}
plans:
  truce: {terms: {buffer: 20 km, monitors: UN}, lasts: 30d}
`

func TestTalksFromAFile(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	for name, more := range map[string]string{
		"open":  "format: 2\nscript: [{at: 3d, amend: truce, by: north, set: {monitors: Secret friends}}]",
		"fixed": `terms: {buffer: {quantity: 0..50, unit: km}, monitors: {choice: [UN, "UN #2: road"]}}`,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			want, m := typistIn(t, dir), harness.LocalCluster{T: t, Folder: filepath.Join(dir, console.DataHome, "t")}
			t.Cleanup(func() { _ = harness.ParleyCommand(t, dir, "down", "--data", m.Folder).Run() })
			_ = os.WriteFile(filepath.Join(dir, "t.yaml"), []byte(secretTalks+more), 0o600)
			want(0, "init t.yaml -o parley-data/other --share-unlisted", "even if nobody proposes them: truce.")
			want(0, "up t.yaml -d")
			_ = os.WriteFile(filepath.Join(dir, "t.yaml"), []byte(strings.Replace(secretTalks, "20 km", "35 km", 1)+more), 0o600)
			want(0, "up t.yaml -d", "Updated 1 plan from the file: truce")
			harness.LocalCluster{T: t, Folder: filepath.Join(m.Folder, "isle")}.Want(0, "propose truce", "buffer: 35 km")
			m.Want(2, "consent truce --as north,suoth", `did you mean "south"`)
			makeOffer(m, 0, "amend truce --version 1 --as north", "Buffer=15 km", "monitors=UN #2: road")
			m.Want(0, "plans --at south", "buffer: 15 km", "UN #2: road")
			m.Want(0, "crash south")
			m.Want(0, "restart")
			harness.LocalCluster{T: t, Folder: filepath.Join(m.Folder, "south")}.Want(1, "consent truce")
			m.Want(1, "propose truce --as north,south", "nothing was sent for south")
			m.Want(0, "skip 6d")
			m.Want(0, "plan truce", "LAPSED", "South none")
			makeOffer(m, 0, "propose truce --lasts 2w --as south,north", "buffer=12 km")
			want(0, "record --keep k.yaml --wait "+harness.Timeout.String(), "outcome matches the cluster's", `Version 3 of "truce"`) // of two, this runs
			want(0, "run k.yaml", "12 km")
			kept, _ := os.ReadFile(filepath.Join(dir, "k.yaml"))
			harness.WantText(t, string(kept), "amend: truce-try-1, by: north", "lasts: 14d")
			m.Want(0, "backup -o "+filepath.Join(dir, "b"))
			want(0, "down")
			wantNoSecrets(t, os.DirFS(dir), "t.yaml", "parley-data/t/scenario.yaml", "parley-data/other/scenario.yaml")
		})
	}
}

func wantNoSecrets(t *testing.T, folder fs.FS, except ...string) {
	_ = fs.WalkDir(folder, ".", func(path string, _ fs.DirEntry, _ error) error {
		b, _ := fs.ReadFile(folder, path)
		if has := strings.Contains(string(b), "Secret") || strings.Contains(string(b), "red_lines"); has != slices.Contains(except, path) {
			t.Errorf("%s has secrets: %t", path, has)
		}
		return nil
	})
}

func TestMistakesInOffers(t *testing.T) {
	t.Parallel()
	want := typistIn(t, t.TempDir())
	for command, text := range map[string]string{
		"amend truce --set buffer=10 km --as south": `unexpected argument "km" If it is part of --set, use: --set 'buffer=10 km'`,
		"amend --set=buffer=10 km truce":            "--set 'buffer=10 km'",
		"amend truce --set a=1 b=2":                 "a separate --set",
		"object truce --reason far too wide":        "--reason 'far too wide'",
		"consent truce --as north south":            `unexpected argument "south"`,
		"consent truce --as north,south --number 3": "cannot be used with multiple capitals",
		"amend truce --lasts 3d":                    "propose a new plan",
		"up north North":                            "duplicate capital",
		"up north,south":                            "Separate capital names with spaces",
		"up north ///":                              "invalid capital name",
		"up talks.yaml north":                       "one scenario",
	} {
		want(2, command, text)
	}
}

func TestALostVetoIsNamedAfterANewVersion(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	m := harness.UpDetached(t, "north", "south", "isle")
	m.Want(0, "propose truce --as north")
	m.Want(0, "crash south")
	m.Want(3, "veto truce --as south --wait 1s")
	m.Want(0, "withdraw truce --as north")
	m.Want(0, "propose truce --as north")
	m.Want(0, "plan truce --at north", "veto not recorded")
}

// BenchmarkTypedTerms compares a proposal of 2,000 new terms with one of 200, each in a new cluster.
func BenchmarkTypedTerms(b *testing.B) {
	took := map[int]time.Duration{}
	for b.Loop() {
		for _, n := range []int{200, 2000} {
			var offers []string
			for i := range n {
				offers = append(offers, fmt.Sprintf("point %d=agreed", i))
			}
			m := harness.LocalCluster{T: b, Folder: filepath.Join(b.TempDir(), "talks")}
			down := func() { _ = harness.ParleyCommand(b, ".", "down", "--data", m.Folder).Run() }
			b.Cleanup(down)
			harness.RunParley(b, 0, "up", "north", "south", "isle", "--detach", "--data", m.Folder)
			m.Want(0, "say hello --as north")
			began := time.Now()
			makeOffer(m, 0, "propose truce --as north", offers...)
			took[n] += time.Since(began)
			down()
		}
	}
	b.ReportMetric(float64(took[2000])/float64(took[200]), "times")
}
