package sweep_test

import (
	"encoding/json"
	"fmt"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/analysis/sweep"
)

// newSweep returns a sweep of the scenario testdata/month.yaml. If direct is true, the sweep
// plays its runs without Raft.
func newSweep(t testingT, runs int, seed int64, direct bool, vary ...string) (*sweep.Sweep, error) {
	t.Helper()
	text, err := os.ReadFile("testdata/month.yaml")
	if err != nil {
		t.Fatalf("%v", err)
	}
	s, err := scenarios.Parse("month.yaml", edit.WithEarlierFormat(text))
	if err != nil {
		t.Fatalf("%v", err)
	}
	return sweep.New(sweep.Config{Version: "test", Text: string(text), Vary: vary, Seed: seed, Runs: runs, Direct: direct}, s)
}

// testingT is implemented by *testing.T and *rapid.T.
type testingT interface {
	Helper()
	Fatalf(format string, args ...any)
}

// TestVary checks which inputs each value of --vary gives to the runs.
func TestVary(t *testing.T) {
	for spec, want := range map[string]string{
		"seed":                             `"seed":4504009904011241`,
		"london.walk_away=3..12":           `"london.walk_away":3-12 whole`,
		"london.walk_away=3.5..4":          `"london.walk_away":fraction`,
		"london.walk_away=12,3,5":          `"london.walk_away":3|5|12`,
		"kyiv.replies_in=6h..48h":          `"kyiv.replies_in":"duration"`,
		"kyiv.replies_in=29d..1mo":         `"kyiv.replies_in":"duration"`,
		"kyiv.replies_in=1h,2d":            `"kyiv.replies_in":"1h|2d"`,
		"mediators.replies_in=1h..9h":      `"london.replies_in":"duration","paris.replies_in":"duration"`,
		"walk_away=1..9":                   `"london.walk_away":1-9 whole`,
		"red_lines=on,off":                 `"moscow.red_lines":"on|off"`,
		"moscow.red_lines.1=on,off":        `"moscow.red_lines.1":"on|off"`,
		"kyiv.needs=on,off":                `"kyiv.needs":"on|off"`,
		"london.concession=0.2..5":         `"london.concession":fraction`,
		"london.concession.initial=0..0.5": `"london.concession.initial":fraction`,
		"london.concession.over=5d..20d":   `"london.concession.over":"duration"`,
		"paris.otherwise=object,silence":   `"paris.otherwise":"object|silence"`,
		"length=14d,60d":                   `"length":"14d|60d"`,
		"peace.length=14d,30d":             `"peace.length":"14d|30d"`,
		"force=none,un":                    `"force":"none|un"`,
		"truce=true,false":                 `"truce":true|false`,
		"peace.troops=0..30000":            `"peace.troops":thousands`,
		"crashes=0.1/d":                    `"crashes":count`,
		"crashes = 2/w for 1h..2d":         `"crashes":count`,
		"cuts=0.01/h for 6h":               `"cuts":count`,
	} {
		w, err := newSweep(t, 100, 1, false, spec)
		if err != nil {
			t.Errorf("got the error %v, want none", err)
			continue
		}
		for run := 1; run <= 50; run++ {
			inputs := strings.Trim(string(w.Unfinished(run).Inputs), "{}")
			if spec == "seed" {
				if run == 1 && inputs != want {
					t.Errorf("%s: run 1 has %s, want %s: the inputs that a sweep draws must never change", spec, inputs, want)
				}
			} else if inputs = addedSeed.ReplaceAllString(inputs, ""); !matches(inputs, want) {
				t.Errorf("%s: run %d has the inputs %s, want the pattern %s", spec, run, inputs, want)
			}
		}
	}
}

// addedSeed matches the seed, which varies because the scenario has random times.
var addedSeed = regexp.MustCompile(`,"seed":\d+|"seed":\d+,`)

// matches reports whether the inputs of a run match a pattern. In the pattern `"x":3-12 whole`, the
// input x must be a whole number from 3 to 12.
func matches(inputs, pattern string) bool {
	a, b := strings.Split(inputs, ","), strings.Split(pattern, ",")
	if len(a) != len(b) {
		return false
	}
	for i := range a {
		key, value, _ := strings.Cut(a[i], ":")
		wantKey, want, _ := strings.Cut(b[i], ":")
		if key != wantKey || strings.HasPrefix(value, `"`) != strings.HasPrefix(want, `"`) {
			return false
		}
		value, want = strings.Trim(value, `"`), strings.Trim(want, `"`)
		var n, low, high int
		var x float64
		switch {
		case want == "duration":
			if _, err := terms.ParseDuration(value); err != nil {
				return false
			}
		case want == "fraction":
			if _, err := fmt.Sscanf(value, "%g", &x); err != nil {
				return false
			}
		case want == "count":
			if _, err := fmt.Sscanf(value, "%d", &n); err != nil || n < 0 {
				return false
			}
		case want == "thousands":
			if _, err := fmt.Sscanf(value, "%d", &n); err != nil || n%1000 != 0 || n < 0 || n > 30000 {
				return false
			}
		case strings.HasSuffix(want, " whole"):
			fmt.Sscanf(want, "%d-%d", &low, &high)
			if _, err := fmt.Sscanf(value, "%d", &n); err != nil || n < low || n > high || fmt.Sprint(n) != value {
				return false
			}
		default:
			if !strings.Contains("|"+want+"|", "|"+value+"|") {
				return false
			}
		}
	}
	return true
}

// TestVaryErrors checks the text and the length of the errors for a wrong --vary.
func TestVaryErrors(t *testing.T) {
	for spec, want := range map[string]string{
		"":                                   "(examples: seed, crashes, cuts",
		"=3":                                 "(examples: seed, crashes, cuts",
		"seed=3":                             "seed takes no values",
		"sede":                               `did you mean "seed"?`,
		"moscow":                             "(examples: moscow.replies_in",
		"moskow.replies_in=1h,2h":            `did you mean "moscow.replies_in"?`,
		"moscow.walkaway=1..2":               "(examples: moscow.replies_in",
		"moscow.zzz=1":                       `unknown input "moscow.zzz" (examples: moscow.replies_in, moscow.otherwise, moscow.red_lines`,
		"moscow.walk_away=1..2":              `moscow.walk_away applies only to a capital that has both a policy and this setting`,
		"moscow.needs=on,off":                `moscow.needs applies only to a capital that has both a policy and this setting`,
		"moscow.red_lines.2=on,off":          `did you mean "moscow.red_lines.1"?`,
		"moscow.red_lines.0=on,off":          `did you mean "moscow.red_lines`,
		"kyiv.concession=1..2":               `kyiv.concession applies only to a capital that has both a policy and this setting`,
		"needs.7=on,off":                     `did you mean "needs.1"?`,
		"moscow.red_lines=on,of":             `red_lines must be one of on, off, not "of"`,
		"moscow.red_lines":                   "missing values for moscow.red_lines; for example, use moscow.red_lines=on,off",
		"kyiv.replies_in=48h..6h":            "put the smaller value first",
		"kyiv.replies_in=6..48":              "has no unit",
		"kyiv.replies_in=1h,,2h":             "the list has an empty value",
		"kyiv.replies_in=1h,60m":             "listed twice",
		"london.walk_away=3..x":              "is not a number",
		"london.concession=0..2":             "concession must be between 0.001 and 1000, not 0",
		"london.concession.initial=0..2":     "between 0 and 1",
		"paris.otherwise=maybe":              "otherwise must be one of consent, object",
		"length=14d,31d":                     "length must be one of 14d, 30d, 60d, not 31d",
		"length=14d..60d":                    "allows only specific durations",
		"length":                             "use length=14d,30d,60d",
		"force=un,natoo":                     "force",
		"force=[un":                          "invalid YAML",
		"peace.troops=0..500":                "in steps of 1000",
		"peace.troops=0..40000":              "must be between 0 and 30000",
		"peace.troops=..30000":               `a value is missing before or after ".."`,
		"troops=0..1000":                     "(examples: peace.troops",
		"crashes":                            "use crashes=0.1/d",
		"crashes=0.1":                        "invalid rate",
		"crashes=0.1/x":                      "invalid rate",
		"crashes=0/d":                        "invalid rate",
		"crashes=-1/d":                       "invalid rate",
		"crashes=100/h":                      "at most 1000 are allowed",
		"crashes=0.1/d for 2d..1h":           "put the smaller value first",
		"crashes=0.1/d for 0h..1h":           "at least one second",
		"crashes=0.1/d for ever":             "invalid duration",
		"crashs=0.1/d":                       `did you mean "crashes"?`,
		"cuts=" + strings.Repeat("9", 99):    "invalid rate",
		strings.Repeat("x", 20_000):          `unknown input "xxx`,
		"london.walk_away=" + firstInts(300): "the list has more than 200 values",
	} {
		_, err := newSweep(t, 100, 1, false, spec)
		if err == nil || !strings.HasPrefix(err.Error(), "--vary ") || strings.Contains(err.Error(), ": : ") {
			t.Errorf("--vary %.40q: got the error %v, want one that begins with “--vary ” and does not contain “: : ”", spec, err)
		} else if !strings.Contains(err.Error(), want) {
			t.Errorf("--vary %.40q: got the error %v, want %q in it", spec, err, want)
		} else if len(err.Error()) > 600 {
			t.Errorf("--vary %.40q: the error has %d bytes, want at most 600", spec, len(err.Error()))
		}
	}
}

// TestOptionsWithCommas checks that --vary accepts values that contain commas, such as "Geneva, in
// the old town", with or without quotes.
func TestOptionsWithCommas(t *testing.T) {
	src := "scenario: commas\ncapitals: {a: , b: }\nterms:\n  seat: {choice: [\"Geneva, in the old town\", Geneva, \"in the old town\", \"one: two\", \"[x\"]}\n" +
		"procedures: {p: {stages: [{name: s, rule: {yes: 2}, window: 1d}]}}\nplans: {deal: {terms: {seat: Geneva}}}\nscript: [{at: 0h, propose: deal, by: a}]\n"
	s, err := scenarios.Parse("commas.yaml", edit.WithEarlierFormat([]byte(src)))
	if err != nil {
		t.Fatal(err)
	}
	for values, want := range map[string][]string{
		"Geneva, in the old town,Geneva":             {"Geneva, in the old town", "Geneva"},
		"Geneva , Geneva, in the old town":           {"Geneva, in the old town", "Geneva"},
		`"Geneva, in the old town", 'Geneva'`:        {"Geneva, in the old town", "Geneva"},
		"Geneva,in the old town":                     {"Geneva", "in the old town"},
		`"Geneva","in the old town"`:                 {"Geneva", "in the old town"},
		"one: two,[x,Geneva":                         {"one: two", "[x", "Geneva"},
		"in the old town,Geneva, in the old town,[x": {"in the old town", "Geneva, in the old town", "[x"},
	} {
		w, err := sweep.New(sweep.Config{Text: src, Vary: []string{"seat=" + values}, Seed: 1, Runs: 100, Direct: true}, s)
		if err != nil {
			t.Errorf("seat=%s: got the error %v, want none", values, err)
			continue
		}
		seen := map[string]bool{}
		for run := 1; run <= 100; run++ {
			seen[inputs(t, w, run)["seat"].(string)] = true
		}
		for _, o := range want {
			if !seen[o] || len(seen) != len(want) {
				t.Errorf("seat=%s: got the values %#v, want %q", values, seen, want)
			}
		}
	}
	_, err = sweep.New(sweep.Config{Text: src, Vary: []string{`seat="Bern, by the river",Geneva`}, Runs: 2, Direct: true}, s)
	if err == nil || !strings.Contains(err.Error(), `"Bern, by the river"`) || strings.Contains(err.Error(), "quote") {
		t.Errorf("got the error %v, want one about the unknown value", err)
	}
}

// TestManySets checks that --vary can list 200 sets of capitals for a term, but not 201.
func TestManySets(t *testing.T) {
	src := "scenario: sets\ncapitals: {a: , b: , c: , d: , e: , f: , g: , h: }\nterms: {guards: {set: [a, b, c, d, e, f, g, h]}}\n" +
		"procedures: {p: {stages: [{name: s, rule: {yes: 2}, window: 1d}]}}\nplans: {deal: {terms: {guards: [a]}}}\nscript: [{at: 0h, propose: deal, by: a}]\n"
	s, err := scenarios.Parse("sets.yaml", edit.WithEarlierFormat([]byte(src)))
	if err != nil {
		t.Fatal(err)
	}
	var sets []string
	for i := 1; i <= 201; i++ {
		var set []string
		for bit, capital := range []string{"a", "b", "c", "d", "e", "f", "g", "h"} {
			if i>>bit&1 == 1 {
				set = append(set, capital)
			}
		}
		sets = append(sets, "["+strings.Join(set, ",")+"]")
	}
	for n, allowed := range map[int]bool{200: true, 201: false} {
		_, err := sweep.New(sweep.Config{Text: src, Vary: []string{"guards=" + strings.Join(sets[:n], ",")}, Seed: 1, Runs: 2, Direct: true}, s)
		if (err == nil) != allowed {
			t.Errorf("%d sets: got the error %v, want an error only for more than 200 sets", n, err)
		}
	}
}

func firstInts(n int) string {
	numbers := make([]string, n)
	for i := range numbers {
		numbers[i] = fmt.Sprint(i)
	}
	return strings.Join(numbers, ",")
}

func TestNewErrors(t *testing.T) {
	for name, c := range map[string]struct {
		runs   int
		direct bool
		vary   []string
		want   string
	}{
		"no runs":                        {0, false, nil, "must have 2 to 10,000,000 runs, not 0"},
		"one run":                        {1, false, nil, "not 1"},
		"too many runs":                  {1 << 40, false, nil, "2 to 10,000,000"},
		"an input twice":                 {10, false, []string{"seed", "seed"}, "already varied by --vary seed"},
		"an input twice, with two names": {10, false, []string{"walk_away=1..3", "london.walk_away=2..5"}, "london.walk_away is already varied"},
		"a need twice":                   {10, false, []string{"kyiv.needs=on,off", "kyiv.needs.1=on,off"}, "kyiv.needs.1 is already varied by --vary kyiv.needs=on,off"},
		"a plan's term twice":            {10, false, []string{"force=un,none", "peace.force=un,none"}, "force in plan peace is already varied"},
		"one value":                      {10, false, []string{"force=un"}, "the inputs of all 10 runs are the same"},
		"a range of one value":           {10, false, []string{"kyiv.replies_in=6h..6h"}, "the inputs of all 10 runs are the same"},
		"faults without Raft":            {10, true, []string{"crashes=1/d"}, "remove --direct"},
		"an unknown name without Raft":   {10, true, []string{"x=1"}, "(examples: seed, replies_in, otherwise"},
	} {
		if _, err := newSweep(t, c.runs, 1, c.direct, c.vary...); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got the error %v, want %q in it", name, err, c.want)
		}
	}
	notRandom := "scenario: still\ncapitals: {a: , b: }\nterms: {x: {flag: true}}\nprocedures: {p: {stages: [{name: s, rule: {yes: 2}, window: 1d}]}}\n" +
		"plans: {deal: {terms: {x: true}}}\nscript: [{at: 0h, propose: deal, by: a}]\n"
	s, err := scenarios.Parse("still.yaml", edit.WithEarlierFormat([]byte(notRandom)))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := sweep.New(sweep.Config{Text: notRandom, Runs: 10, Direct: true}, s); err == nil || !strings.Contains(err.Error(), "no time in this scenario is random") {
		t.Errorf("only the seed varies, without Raft: got the error %v, want “no time in this scenario is random” in it", err)
	}
	if _, err := sweep.New(sweep.Config{Text: notRandom, Runs: 10}, s); err != nil {
		t.Errorf("only the seed varies, with Raft: got the error %v, want none, since the seed changes how the nodes run", err)
	}
}

// someSpecs has values of --vary that can be used together.
var someSpecs = []string{"seed", "london.walk_away=3..12", "replies_in=1h..5d", "moscow.red_lines=on,off", "needs=on,off", "length=14d,30d,60d",
	"peace.troops=0..30000", "london.concession=0.2..5", "paris.otherwise=consent,object,abstain,silence", "crashes=0.2/d", "cuts=1/w for 1h..9d"}

// TestInputsAreIndependent checks that an input of an early run does not depend on the number of runs or
// on the other inputs, unless these decide whether the cases fit. The numbers of runs are primes, so a
// sweep has fewer runs if it balances its cases.
func TestInputsAreIndependent(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		specs := rapid.SliceOfNDistinct(rapid.SampledFrom(someSpecs), 1, 6, rapid.ID).Draw(t, "specs")
		seed, run := rapid.Int64().Draw(t, "seed"), rapid.IntRange(1, 100).Draw(t, "run")
		a, err := newSweep(t, 2039, seed, false, specs...)
		if err != nil {
			t.Fatalf("%v", err)
		}
		b, err := newSweep(t, 4093, seed, false, specs...)
		if err != nil {
			t.Fatalf("%v", err)
		}
		if a.Runs == 2039 && b.Runs < 4093 {
			return
		}
		one, two := inputs(t, a, run), inputs(t, b, run)
		if !reflect.DeepEqual(one, two) {
			t.Fatalf("run %d has the inputs %v in one sweep, but %v in a longer one", run, one, two)
		}
		alone, err := newSweep(t, 2039, seed, false, specs[0])
		if err != nil {
			t.Fatalf("%v", err)
		}
		for name, v := range inputs(t, alone, run) {
			isAdded := name == "seed" && one[name] == nil // the other inputs can replace all random times
			isBalanced := a.Runs < 2039 || alone.Runs < 2039
			if one[name] != v && !isAdded && !isBalanced {
				t.Fatalf("run %d: %s is %v in a sweep with --vary %q, but %v with only the first of these", run, name, one[name], specs, v)
			}
		}
		if len(a.Variant(run).Script) != len(b.Variant(run).Script) {
			t.Fatalf("run %d has the same inputs in one sweep and in a longer one, but scripts of different lengths", run)
		}
	})
}

// TestFaultsOfScript checks that random faults never hit a machine or line that has a fault in the
// script. Otherwise, the end of the fault of the script would also end a random one.
func TestFaultsOfScript(t *testing.T) {
	for _, c := range []struct{ kind, script, want string }{
		{"crashes", "crash: a", "[b] [c]"},
		{"crashes", "wipe: [a, b]", "[c]"},
		{"crashes", "isolate: a", "[a] [b] [c]"},
		{"crashes", "crash: [a, b, c]", "no node or link is left for random crashes"},
		{"cuts", "crash: a", "[{a b} {b a}] [{a c} {c a}] [{b c} {c b}]"},
		{"cuts", "cut: {from: b, to: a}", "[{a c} {c a}] [{b c} {c b}]"},
		{"cuts", "isolate: a", "[{b c} {c b}]"},
		{"cuts", "partition: [[a, b], [c]]", "[{a b} {b a}]"},
		{"cuts", "partition: [[a], [b]]", "[{a c} {c a}] [{b c} {c b}]"},
	} {
		s, err := scenarios.Parse("-", edit.WithEarlierFormat([]byte("scenario: faults\nhorizon: 50d\ncapitals: {a: , b: , c: }\nscript: [{at: 1h, "+c.script+"}]\n")))
		if err != nil {
			t.Fatal(err)
		}
		w, err := sweep.New(sweep.Config{Vary: []string{c.kind + "=1/d"}, Runs: 2}, s)
		got := fmt.Sprint(err)
		if err == nil {
			var hit []string
			for _, x := range w.Variant(1).Script[1:] {
				if c.kind == "crashes" {
					hit = append(hit, fmt.Sprint(x.Fault.Capitals))
				} else {
					hit = append(hit, fmt.Sprint(x.Fault.Links))
				}
			}
			slices.Sort(hit)
			got = strings.Join(slices.Compact(hit), " ")
		}
		if got != c.want && (err == nil || !strings.Contains(got, c.want)) {
			t.Errorf("%s, and %s in the script: the random faults hit %s, want %s", c.kind, c.script, got, c.want)
		}
	}
}

// TestVariantKeepsBase checks that Variant does not change the scenario of the sweep.
func TestVariantKeepsBase(t *testing.T) {
	w, err := newSweep(t, 1000, 1, false, someSpecs...)
	if err != nil {
		t.Fatal(err)
	}
	before, changed := variedParts(t, w.Base), 0
	for run := 1; run <= 200; run++ {
		if variedParts(t, w.Variant(run)) != before {
			changed++
		}
		if got := variedParts(t, w.Base); got != before {
			t.Fatalf("Variant(%d) changed the scenario; got\n%s\nwant\n%s", run, got, before)
		}
	}
	if changed < 199 {
		t.Errorf("%d of 200 variants differ from the scenario, want at least 199", changed)
	}
}

// variedParts writes the parts of a scenario that can vary, without the seed.
func variedParts(t testingT, s *model.Scenario) string {
	t.Helper()
	return asJSON(t, []any{s.Parties, s.Plans, s.Script})
}

// FuzzVary checks that no value of --vary causes a panic or a very long error. If --vary accepts a
// value, each run must have inputs.
func FuzzVary(f *testing.F) {
	for _, s := range someSpecs {
		f.Add(s)
	}
	for _, s := range []string{"truce=true,false", "a=..", "force=[un,none]", "peace.=1", "crashes=1/d for ..", "kyiv.replies_in=1h..99999999w", "walk_away=-4e9..9"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, spec string) {
		w, err := newSweep(t, 20, 1, false, spec)
		if err != nil {
			if len(err.Error()) > 3000 {
				t.Errorf("--vary %.40q: the error has %d bytes, want at most 3000", spec, len(err.Error()))
			}
			return
		}
		for run := 1; run <= 20; run++ {
			w.Variant(run)
			inputs(t, w, run)
		}
	})
}

// inputs returns the inputs of a run, by their names.
func inputs(t testingT, w *sweep.Sweep, run int) (all map[string]any) {
	t.Helper()
	if err := json.Unmarshal(w.Unfinished(run).Inputs, &all); err != nil || len(all) == 0 {
		t.Fatalf("run %d: got the inputs %v and the error %v, want at least one input", run, all, err)
	}
	return all
}
