package stress_test

import (
	"flag"
	"fmt"
	"hash/fnv"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim/analysis/stress"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/golden"
)

var allStored = flag.Bool("all-stored", false, "let TestTheSavingsLoseNoFinding search all 100 files")

// storedFindings has a line for each seed, from a search without the savings of savings.go.
const storedFindings = "testdata/findings.txt"

// narrowWindows has the seeds in which only some lengths do harm, because of a policy or of the file's own faults.
var narrowWindows = []int{6, 15, 26, 49, 85, 89, 95}

// lastFlags matches the last two fields of a printed change, which only rank and word it, and are not in the digest.
var lastFlags = regexp.MustCompile(`( true| false){2}\}`)

// troubledScenario gives a small scenario faults of its own, and perhaps a fallback.
func troubledScenario(seed int) string {
	r := rand.New(rand.NewPCG(uint64(seed), 125))
	pick := func(words ...string) string { return words[r.IntN(len(words))] }
	text := strings.ReplaceAll(smallScenario(seed), "2h..30h", pick("2h..30h", "9h", "30h"))
	if r.IntN(3) == 0 {
		text = strings.Replace(text, "plans: {", "plans: {other: {terms: {x: two}}, ", 1)
		text += "  - {when: {plan: deal, is: failed}, propose: other, by: b}\n  - {at: 5d, consent: other, by: [a, c]}\n"
	}
	others := ", d, e"[:3*(strings.Count(text, "policy:")-3)]
	for range r.IntN(3) {
		fault := pick("crash: b", "crash: c", "isolate: b", "isolate: c", "partition: [[c], [a, b"+others+"]]")
		text += fmt.Sprintf("  - {at: %dh, %s, for: %dh}\n", r.IntN(90), fault, 1+r.IntN(40))
	}
	if r.IntN(6) == 0 {
		text += fmt.Sprintf("  - {at: %dh, %s: everything}\n", 40+r.IntN(90), pick("heal", "restart"))
	}
	return text + pick("", waiting, "format: 2\n")
}

func TestTheSavingsLoseNoFinding(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: each case is a whole search")
	}
	stored, _ := os.ReadFile(storedFindings)
	lines := ""
	for seed := range 100 {
		text, found := troubledScenario(seed), ""
		isWanted := slices.Contains(depth.Seeds(6, narrowWindows...), seed)
		if !isWanted && !*allStored && !golden.Updating() {
			continue
		}
		o := stress.Options{Seed: 1, Play: quickly, Survives: terms.Duration(1+seed%30) * terms.Hour}
		if golden.Updating() { // or the savings would be compared with themselves
			o = stress.WithoutSavings(o)
		}
		r := must(stress.Test(t.Context(), edit.WithEarlierFormat([]byte(text)), o))
		for _, f := range r.Findings {
			changes := strings.ReplaceAll(fmt.Sprint(f.Changes), " }", "}") // the digest omits an empty ReplacedBy
			changes = lastFlags.ReplaceAllString(changes, "}")
			found += fmt.Sprintln(f.Kind, f.Capital, f.CutOff, f.From, f.For, f.UpTo, f.AlsoFor, changes)
		}
		digest := fnv.New64a()
		_, _ = fmt.Fprint(digest, found, r.CanBeDown)
		line := fmt.Sprintf("seed %d: %d findings %x, survives %t\n", seed, len(r.Findings), digest.Sum64(), r.Failure() == "")
		t.Log(line + found)
		if lines += line; !golden.Updating() && !strings.Contains(string(stored), line) {
			t.Errorf("seed %d has other findings than are stored:\n%s", seed, text)
		}
	}
	if golden.Updating() {
		golden.Check(t, storedFindings, lines)
	}
}
