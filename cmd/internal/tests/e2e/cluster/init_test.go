package cluster

import (
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/cmd/internal/cluster/launch"
	"github.com/parley-sim/parley/cmd/internal/commands"
	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// handedOut runs parley init, and returns what it prints and what North's folder has beside its keys and addresses.
func handedOut(t *testing.T, file string) (told, folder string) {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "out")
	var out strings.Builder
	if commands.Run(t.Context(), []string{"parley", "init", file, "-o", dir}, nil, &out, &out) != 0 {
		t.Fatal(out.String())
	}
	names, _ := filepath.Glob(filepath.Join(dir, "north", "*.[jy]*"))
	for _, name := range names {
		content, _ := os.ReadFile(name)
		folder += string(content)
	}
	harness.WantText(t, folder, `"procedures"`, "procedure")
	return out.String(), folder
}

func fileWith(t *testing.T, name, content string) string {
	file := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

// What a party's version keeps back is not in its folder either, unless init has named it.
func TestInitNamesEachSecretOfASheet(t *testing.T) {
	t.Parallel()
	named := 0
	for seed := range depth.Cases(uint64(20)) {
		r := rand.New(rand.NewPCG(seed, 1))
		var secrets []string
		hidden := func() string {
			secrets = append(secrets, fmt.Sprintf("Zzq %c word", 'b'+len(secrets)))
			return secrets[len(secrets)-1]
		}
		cell := func() string { return []string{"", "Drones", hidden(), hidden() + " (red line)"}[r.IntN(4)] }
		sheet := "Issue,North position,South position,South fallback,Draft (by the mediator)\n" +
			"Monitors,Drones," + cell() + "," + hidden() + ",Drones\n" +
			"Border,Nobody," + cell() + ",,Nobody\n" +
			hidden() + ",," + hidden() + " (red line),,\n" +
			"Share,No more than 50% (red line),At least 712.25% (red line),,30%\n"
		file, version := filepath.Join(t.TempDir(), "t.yaml"), filepath.Join(t.TempDir(), "north.md")
		harness.RunParley(t, 0, "import", fileWith(t, "t.csv", sheet), "-o", file)
		harness.RunParley(t, 0, "export", file, "--for", "north", "-o", version)
		exported, _ := os.ReadFile(version)
		told, folder := handedOut(t, file)
		for _, secret := range append(secrets, "712.25") {
			isOut, isNamed := strings.Contains(folder, secret), strings.Contains(told, secret)
			if isOut != isNamed || strings.Contains(string(exported), secret) {
				t.Errorf("seed %d: %q is in North's folder: %t, and named: %t. North's version:\n%s", seed, secret, isOut, isNamed, exported)
			}
			if isNamed {
				named++
			}
		}
	}
	if named == 0 {
		t.Error("no folder has had a secret")
	}
}

const talksWithALastResort = `format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous, window: 5d}
plans:
  truce: {terms: {buffer: 20 km}, requires: {plan: annex, is: adopted}}
  annex: {working: true, terms: {pause: 9d}, lasts: pause}
  last-resort: {working: true, terms: {banishment: 90d}, lasts: banishment}
`

func TestAWorkingPlanGivesTheCharterNoTerm(t *testing.T) {
	t.Parallel()
	told, folder := handedOut(t, fileWith(t, "t.yaml", talksWithALastResort))
	harness.WantText(t, told, "truce and annex")
	if strings.Contains(folder, "banishment") || !strings.Contains(folder, `"pause"`) {
		t.Errorf("North gets %s", folder)
	}
}

func TestInitWarnsOfAPrivateDraftThatCannotBeProposed(t *testing.T) {
	t.Parallel()
	const more = `  direct: {working: true, terms: {exile: 90d}, lasts: 90d}
  shared: {working: true, terms: {pause: 3d}, lasts: pause}
  counted: {working: true, terms: {troops: 500}, requires: {pledged: troops, total_at_least: 500}}
`
	told, _ := handedOut(t, fileWith(t, "t.yaml", talksWithALastResort+more))
	harness.WantText(t, told, `private draft "last-resort" cannot be proposed in this cluster, which treats "banishment" as free text`,
		`private draft "counted" cannot be proposed in this cluster, which treats "troops" as free text`)
	if got := strings.Count(told, "cannot be proposed"); got != 2 {
		t.Errorf("got %d warnings, want 2:\n%s", got, told)
	}
}

func TestACharterWithTheTermOfAWorkingPlanGoesOn(t *testing.T) {
	t.Parallel()
	e := &console.Env{Stdout: io.Discard, Stderr: io.Discard}
	sourceOf := func(text string) *inputs.Source {
		s, err := inputs.LoadOne(e, fileWith(t, "t.yaml", text))
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	places, _ := host.Loopback([]string{"north", "south", "isle"})
	asReleased := sourceOf(strings.ReplaceAll(talksWithALastResort, "working: true, ", ""))
	made, _, err := launch.Found(asReleased, filepath.Join(t.TempDir(), "t"), places, false)
	if err == nil {
		err = launch.TakeOver(e, made, sourceOf(talksWithALastResort))
	}
	if err != nil {
		t.Error(err)
	}
}
