package proof

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
)

const (
	exampleVerifier = "../../../../node/example/verify_backup.py"
	formatPage      = "../../../../node/example/README.md"
)

// python returns a Python that has the package cryptography. Debian installs it only for its own.
func python(t *testing.T) string {
	for _, name := range []string{"/usr/bin/python3", "python3"} {
		if exec.CommandContext(t.Context(), name, "-c", "import cryptography").Run() == nil {
			return name
		}
	}
	if os.Getenv("PARLEY_REQUIRE_TOOLS") != "" {
		t.Fatal("the example verifier needs python3 with the package cryptography")
	}
	t.Skip("NOT RUN: the example verifier (no python3 with the package cryptography)")
	return ""
}

// fill sets every field of a value, so that a field which the example lacks shifts all later ones.
func fill(v reflect.Value, depth int) {
	switch v.Kind() {
	case reflect.String:
		v.SetString("text")
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Int, reflect.Int64:
		v.SetInt(300)
	case reflect.Struct:
		for i := range v.NumField() {
			fill(v.Field(i), depth)
		}
	case reflect.Pointer:
		if depth > 0 {
			v.Set(reflect.New(v.Type().Elem()))
			fill(v.Elem(), depth-1)
		}
	case reflect.Slice:
		if depth > 0 {
			v.Set(reflect.MakeSlice(v.Type(), 1, 1))
			fill(v.Index(0), depth-1)
		}
	}
}

func TestExampleVerifier(t *testing.T) {
	t.Parallel()
	program := python(t)
	check := func(name string, backup []byte, status int, wants ...string) {
		t.Helper()
		file := filepath.Join(t.TempDir(), "talks.backup")
		if err := os.WriteFile(file, backup, 0o600); err != nil {
			t.Fatal(err)
		}
		cmd := exec.CommandContext(t.Context(), program, exampleVerifier, file)
		out, err := cmd.CombinedOutput()
		if err != nil && !errors.As(err, new(*exec.ExitError)) {
			t.Fatal(err)
		}
		for _, want := range wants {
			if cmd.ProcessState.ExitCode() != status || !regexp.MustCompile(want).Match(out) {
				t.Errorf("%s: got the status %d and\n%s\nwant %d and %q", name, cmd.ProcessState.ExitCode(), out, status, want)
			}
		}
	}
	checkHonest := func(name string, c *conference) {
		t.Helper()
		b, err := c.read(c.log)
		if err != nil {
			t.Fatal(err)
		}
		wants := []string{fmt.Sprintf("are valid for %d moves", b.Info.Sequence)}
		for _, capital := range Of(b).Capitals {
			for _, key := range capital.Keys {
				if key.VouchesUpTo > 0 {
					wants = append(wants, fmt.Sprintf("%s, .*, vouches up to move %d\n", key.Fingerprint, key.VouchesUpTo))
				}
			}
		}
		check(name, c.write(c.log), 0, wants...)
	}

	c := unanimous(t)
	c.submit("kyiv", proposal("truce", "un"))
	c.submit("moscow", consent)
	var full terms.Move
	fill(reflect.ValueOf(&full).Elem(), 6)
	full.Charter = nil
	c.submit("london", full, terms.Move{Verb: terms.VerbSay, Text: "all fields"})
	readmit(c)
	checkHonest("honest", c)
	checkHonest("changed voters", withChangedVoters(t))

	changed := slices.Clone(c.log)
	for i := range changed {
		changed[i].Moves = slices.Clone(changed[i].Moves)
	}
	changed[1].Moves[0].Draft = proposal("truce", "coalition").Draft
	check("another text", c.write(changed), 1, "move 2 is not signed")
	c.signAgain(changed, 1, "kyiv")
	check("another text, signed again", c.write(changed), 1, "move 3 vouches for another record")
	c.now, c.history = 30, "00000000000000bb"
	c.submit("", terms.Move{Verb: terms.VerbHistory})
	check("an unsigned move with a later time", c.write(c.log), 1, "unsigned, but changes the time")

	open := openAgenda(t)
	open.submit("kyiv", proposal("truce", "The UN"))
	checkHonest("an open agenda", open)
	open.log[1].Moves[0].Draft = proposal("truce", "the UN").Draft
	check("other words", open.write(open.log), 1, "move 2 is not signed")
	if _, err := open.read(open.log); err == nil {
		t.Error("Parley takes other words for those that were signed")
	}
	if testing.Short() {
		return
	}
	check("damaged", c.write(c.log)[:500], 2, "checksum")
	for seed := range uint64(20) {
		if plot := drawPlot(t, rand.New(rand.NewPCG(seed, 5))); plot.jump == 0 {
			checkHonest(fmt.Sprint("seed ", seed), plot.conference)
		}
	}
}

// TestExampleHasTheFieldsOfThePage keeps the page true: the test above compares the example with Parley.
func TestExampleHasTheFieldsOfThePage(t *testing.T) {
	page, pageErr := os.ReadFile(formatPage)
	example, exampleErr := os.ReadFile(exampleVerifier)
	if err := errors.Join(pageErr, exampleErr); err != nil {
		t.Fatal(err)
	}
	plainPage := strings.ReplaceAll(string(page), "`", "")
	parts := regexp.MustCompile(`(?m)^    "(\w+)": "+([^"]+)"`).FindAllStringSubmatch(string(example), -1)
	if len(parts) < 10 {
		t.Fatalf("the example has only the parts %q", parts)
	}
	for _, part := range parts {
		fields := regexp.QuoteMeta(strings.Join(strings.Fields(part[2]), " "))
		if !regexp.MustCompile(`(\| ` + part[1] + ` \| |3\. |entry is )` + fields + `( \||[;,.])`).MatchString(plainPage) {
			t.Errorf("the page does not give %s the fields %s", part[1], part[2])
		}
	}
}
