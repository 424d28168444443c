package cluster

import (
	"cmp"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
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

// handedOut runs parley init --share-unlisted, and returns what it prints and what North's folder has beside its keys and addresses.
func handedOut(t *testing.T, file string) (told, folder string) {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "out")
	var out strings.Builder
	if commands.Run(t.Context(), []string{"parley", "init", file, "--share-unlisted", "-o", dir}, nil, &out, &out) != 0 {
		t.Fatal(out.String())
	}
	return out.String(), folderOfNorth(t, dir)
}

func folderOfNorth(t *testing.T, dir string) (folder string) {
	t.Helper()
	names, _ := filepath.Glob(filepath.Join(dir, "north", "*.[jy]*"))
	for _, name := range names {
		content, _ := os.ReadFile(name)
		folder += string(content)
	}
	harness.WantText(t, folder, `"procedures"`, "procedure")
	return folder
}

func fileWith(t *testing.T, name, content string) string {
	file := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

// talksWithSecrets returns a random scenario. Its secrets, if it has any, are words with "zzqzzqzz" and the number 7319.
func talksWithSecrets(r *rand.Rand) (text string, mustPass bool) {
	var terms, shared, limits, private []string
	isOpen := r.IntN(3) == 0
	mustPass = true
	for i := range 1 + r.IntN(3) {
		id, kind := fmt.Sprint("term", i), r.IntN(7)
		definition, value := "{choice: [low, high]}", "low"
		switch kind {
		case 0:
			definition = "{choice: [low, high, zzqzzqzz]}"
			limits = append(limits, "{"+id+": zzqzzqzz}")
			if isOpen { // a limit can name only a value that some plan has
				private = append(private, id+": zzqzzqzz")
			}
		case 1:
			definition = "{choice: [low, high, zzqzzqzz]}"
			private = append(private, id+": zzqzzqzz")
		case 2:
			definition, value = "{quantity: 0..7319}", "20"
		case 3:
			terms, private = append(terms, "zzqzzqzz"+id+": {flag: true}"), append(private, "zzqzzqzz"+id+": true")
		}
		mustPass = mustPass && (isOpen || kind > 3)
		terms, shared = append(terms, id+": "+definition), append(shared, id+": "+value)
	}
	requires := ""
	if r.IntN(5) == 0 {
		requires, mustPass = ", requires: {plan: idea, is: adopted}", false
	}
	list := func(items []string) string { return strings.Join(items, ", ") }
	text = "format: 2\ncapitals: {north: {}, isle: {}, south: {policy: {red_lines: [" + list(limits) + "]}}}\n" +
		"procedure: {rule: unanimous, window: 5d}\nplans:\n" +
		"  first: {terms: {" + list(shared) + "}" + requires + "}\n" +
		"  second: {terms: {" + strings.ReplaceAll(list(shared), "low", "high") + "}}\n" +
		"  idea: {title: Zzqzzqzz idea, working: true, terms: {" + cmp.Or(list(private), shared[0]) + "}}\n"
	if !isOpen {
		text += "terms: {" + list(terms) + "}\n"
	}
	return text, mustPass
}

func TestInitHandsOutNoSecretByDefault(t *testing.T) {
	t.Parallel()
	secret := regexp.MustCompile(`(?i)zzqzzqzz|\b7,?319\b`)
	for _, seed := range depth.Seeds(uint64(100)) {
		text, mustPass := talksWithSecrets(rand.New(rand.NewPCG(seed, 2)))
		dir := filepath.Join(t.TempDir(), "out")
		got := harness.RunInProcess(t, "init", fileWith(t, "t.yaml", text), "-o", dir)
		if got.Status == 0 {
			if found := secret.FindString(folderOfNorth(t, dir)); found != "" {
				t.Errorf("seed %d: North's directory has %q of\n%s", seed, found, text)
			}
			continue
		}
		_, err := os.Stat(dir)
		isExplained := secret.MatchString(got.Stderr) && strings.Contains(got.Stderr, "--share-unlisted")
		if mustPass || got.Status != 2 || err == nil || !isExplained {
			t.Errorf("seed %d: status %d, directory created: %t\n%s\n%s", seed, got.Status, err == nil, got.Stderr, text)
		}
	}
}

func TestInitRefusesALimitOfAnImportedSheet(t *testing.T) {
	t.Parallel()
	for sheet, want := range map[string]string{
		"Term,Value,Draft (by the mediator),North,South\nBuffer,Twenty km,x,,\n,Five km,,accepts,\n":     "Buffer: Five km",
		"Term,Value,North red line (by the mediator),North,South\nBuffer,Twenty km,x,,\n":                "North red line",
		"Term,Value,A (by North),B (by South),North,South\nBuffer,10 to 20 km,10,20,,\nAid,Open,x,x,,\n": "from 10 km to 20 km",
	} {
		file := filepath.Join(t.TempDir(), "t.yaml")
		harness.RunParley(t, 0, "import", fileWith(t, "t.csv", sheet), "--column", "C=draft", "-o", file)
		if got := harness.RunInProcess(t, "init", file, "-o", file+".d"); got.Status != 2 || !strings.Contains(got.Stderr, want) {
			t.Errorf("status %d, want a refusal that names %q:\n%s", got.Status, want, got.Stderr)
		}
	}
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
