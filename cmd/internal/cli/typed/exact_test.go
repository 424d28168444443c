package typed_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"reflect"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/cli/play"
	"github.com/parley-sim/parley/cmd/internal/cli/typed"
	"github.com/parley-sim/parley/cmd/internal/cluster/agenda"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

func must[T any](x T, err error) T {
	if err != nil {
		panic(err)
	}
	return x
}

// clusterOn returns the names in a cluster that is founded on a file, once its first plan is proposed.
func clusterOn(file []byte) typed.Names {
	s := agenda.Found(must(scenarios.Parse("talks.yaml", file)), file)
	agenda.Meet(&s.Charter, s.Plans[0].Draft.Terms)
	return typed.Names{Charter: &s.Charter, Plans: s.Plans}
}

func moveOf(known typed.Names, text string) (terms.Move, error) {
	args, _, err := play.Split(text)
	if err != nil {
		return terms.Move{}, err
	}
	line, err := read(known, args)
	if err != nil {
		return terms.Move{}, err
	}
	return line.Move(scenarios.NewWords(known.Charter, known.Plans), "")
}

func TestTableOfLines(t *testing.T) {
	for _, name := range []string{"testdata/fixed", "testdata/open"} {
		file := must(os.ReadFile(name + ".yaml"))
		for row := range strings.Lines(string(must(os.ReadFile(name + ".txt")))) {
			if strings.HasPrefix(row, "#") {
				continue
			}
			line, result, _ := strings.Cut(strings.TrimSpace(row), " => ")
			got, err := moveOf(clusterOn(file), line)
			if result == "error" && err != nil {
				continue
			}
			var want terms.Move
			if json.Unmarshal([]byte(result), &want) != nil || err != nil || !reflect.DeepEqual(got, want) {
				t.Errorf("%s: %s\ngot  %s, %v\nwant %s", name, line, must(json.Marshal(got)), err, result)
			}
		}
	}
}

// similarNames returns two names that differ only in a sign.
func similarNames(r *rand.Rand) (a, b string) {
	families := [][]string{
		{"D+30", "D-30", "D/30"}, {"C", "C+", "C-", "C++", "C'"}, {"Z 5", "Z +5", "Z -5"}, {"Ж", "Ж+"}, {"A&B", "A+B", "A B"},
	}
	stem, family := []string{"Plan ", "Troops at ", "Île "}[r.IntN(3)], families[r.IntN(len(families))]
	order := r.Perm(len(family))
	return stem + family[order[0]], stem + family[order[1]]
}

func TestNamesThatDifferInASignAreNeverSilentlyOne(t *testing.T) {
	const talks = "format: %d\ncapitals: [north, south]\nprocedure: {rule: unanimous, window: 5d}\n" +
		"plans: {p: {terms: {%[2]q: few}}, \"The %[2]s\": {terms: {%[2]q: many}}}\n"
	for seed := range depth.Cases(uint64(300)) {
		r := rand.New(rand.NewPCG(seed, 2))
		name, other := similarNames(r)
		file := fmt.Appendf(nil, talks, 1+r.IntN(2), name)
		for _, form := range []string{"amend p --set %q=many", "veto p --citing %q", "pledge %q", `consent "The %s"`} {
			want := must(moveOf(clusterOn(file), fmt.Sprintf(form, name)))
			for word, isSame := range map[string]bool{other: false, strings.ToUpper(name): true, scenarios.IDFrom(name): true} {
				line := fmt.Sprintf(form, word)
				if word == scenarios.IDFrom(name) {
					line = strings.Replace(line, "The ", "the-", 1)
				}
				if got, err := moveOf(clusterOn(file), line); reflect.DeepEqual(got, want) != isSame {
					t.Fatalf("seed %d: beside %q, %s gives %+v, %v", seed, name, line, got, err)
				}
			}
		}
		for _, step := range []string{"amend: p, set: {%q: many}", "veto: p, citing: %q", `propose: "The %s"`} {
			text := string(file) + "script: [{at: 1h, by: north, " + fmt.Sprintf(step, other) + "}]\n"
			s, err := scenarios.Parse("talks.yaml", []byte(text))
			isMerged := err == nil && len(s.Charter.Terms) == 1
			if isMerged && !strings.Contains(fmt.Sprint(s.Warnings), "symbols in names are ignored") {
				t.Fatalf("seed %d: no warning for\n%s", seed, text)
			}
		}
	}
}

func TestFreeTextIsRecordedAsTypedOrRefused(t *testing.T) {
	parts := strings.Fields(`we can't parties' 'tis "no" 'yes' 5" D+30 #4 a: {b} [c] true 10% *x &y “so” l’eau C:\x ~ 007`)
	known := clusterOn([]byte(inferred))
	for seed := range depth.Cases(uint64(1000)) {
		r := rand.New(rand.NewPCG(seed, 3))
		text := parts[r.IntN(len(parts))]
		for range r.IntN(4) {
			text += " " + parts[r.IntN(len(parts))]
		}
		if m, err := moveOf(known, fmt.Sprintf("say %q", text)); m.Text != text {
			t.Fatalf("seed %d: %q is recorded as %q, %v", seed, text, m.Text, err)
		}
		for _, line := range []string{text, "'" + text + "'", `"` + text + `"`} {
			m, err := moveOf(known, "say "+line)
			isKept := line == m.Text || line == "'"+m.Text+"'" || line == `"`+m.Text+`"`
			if err == nil && !isKept {
				t.Fatalf("seed %d: say %s is recorded as %s", seed, line, m.Text)
			}
		}
	}
}

func TestAFlagGivesNoAgreementABareM(t *testing.T) {
	for _, declared := range []string{"", "terms: {length: {duration: any}}\n"} {
		known := clusterOn([]byte("format: 2\ncapitals: [a, b]\n" + declared + "plans: {truce: {terms: {length: 9d}, lasts: length}}"))
		for _, unit := range []string{"m", "min", "mo"} {
			_, amended := moveOf(known, "amend truce --set length=6"+unit)
			_, extended := moveOf(known, "extend truce --for 6"+unit)
			line := must(read(known, []string{"propose", "peace", "--lasts", "length", "--set", "length=6" + unit}))
			_, proposed := line.Draft(scenarios.NewWords(known.Charter, []model.Plan{{ID: "peace"}}), terms.Draft{})
			for i, err := range []error{amended, extended, proposed} {
				if (err != nil) != (unit == "m") || err != nil && !strings.Contains(err.Error(), "6mo for months") {
					t.Errorf("move %d with 6%s and %q: got the error %v", i, unit, declared, err)
				}
			}
		}
	}
}
