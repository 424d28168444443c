package reports

import (
	"context"
	"encoding/json"
	"fmt"
	"math/big"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/analysis/deals"
	"github.com/parley-sim/parley/sim/mediation/domains"
)

// solution has the correct results for a domain. They were computed without Parley: with fractions,
// and by checking every deal. The surplus of a party is its utility minus its reservation value.
type solution struct {
	folder        string
	format        domains.Format // "": the import must recognise the format
	deals         int            // how many deals are possible
	acceptedBy    map[string]int // how many deals each party accepts
	unanimous     int            // how many deals all parties accept
	pareto        int            // how many deals are on the Pareto frontier
	nash          string         // the greatest product of the parties' surpluses
	nashAt        string         // the deals with this product
	egalitarian   string         // each deal has a smallest surplus: the greatest of these
	egalitarianAt string         // the deals with this smallest surplus
	sum           string         // the greatest sum of utilities
	sumAt         string         // the deals with this sum
}

var solutions = []solution{
	{"genius", "", 6, map[string]int{"picnic_a": 4, "picnic_b": 6}, 4, 3,
		"13/60", "lake, cake", "13/30", "lake, cake", "89/60", "lake, cake"},
	{"genius-numbers", "", 55, map[string]int{"house_buyer": 55, "house_seller": 47}, 47, 12,
		"9/25", "6, 170, 0", "23/40", "5, 170, 0", "71/50", "6, 170, 0"},
	{"genius-lenient", "", 27, map[string]int{"harbour_city": 25, "harbour_port": 26}, 24, 14,
		"6945008674391/40000000000000", "€5, north & south, 12; €5, north & south, 24",
		"161511829637/400000000000", "€5, north & south, 12; €5, north & south, 24",
		"2069511829637/1600000000000", "€5, north & nothing else, 12; €5, north & nothing else, 24"},
	{"genius-integers", domains.Genius, 24, map[string]int{"lease_owner": 18, "lease_tenant": 24}, 18, 13,
		"9/40", "8, 3", "9/20", "8, 3", "5/4", "8, 3"},
	{"genius-integers", "", 24, map[string]int{"lease_owner": 24, "lease_tenant": 24}, 24, 14,
		"51/16", "8, 2", "53/40", "5, 1", "77/20", "8, 3"},
	{"geniusweb", "", 8, map[string]int{"trip1": 7, "trip2": 8}, 7, 8,
		"13/60", "4, train", "5/12", "4, train", "5/4", "5, train"},
	{"geniusweb-sets", "", 30, map[string]int{"coast": 25, "isle": 27}, 22, 12,
		"795432729/5000000000", "10, 4, all year", "179/500", "8.5, 4, all year", "70333321/50000000", "10, 4, all year"},
	{"negmas", "", 8, map[string]int{"buyer": 8, "seller": 8}, 8, 6,
		"7/8", "1, now", "7/8", "1, now", "17/8", "1, now; 1, later"},
	{"negmas-functions", "", 216, map[string]int{"buyer": 210, "seller": 192}, 186, 10,
		"999/640", "4, 20, rail (1 track), sea", "9/8", "4, 15, rail (1 track), sea", "2107/400", "4, 20, rail (1 track), sea"},
}

// TestImportedDomainsHaveTheirKnownSolutions checks the analysis of domains that were imported from
// other tools. The results must be exact.
func TestImportedDomainsHaveTheirKnownSolutions(t *testing.T) {
	t.Parallel()
	for _, want := range solutions {
		t.Run(want.folder+string(want.format), func(t *testing.T) {
			r, factor := importedDeals(t, filepath.Join("../../../../../sim/mediation/domains/testdata", want.folder), want.format)
			if !r.Exact || r.Space.Int64() != int64(want.deals) || r.Unanimous.Int64() != int64(want.unanimous) || r.Counts.Pareto.Deals.Int64() != int64(want.pareto) {
				t.Errorf("got %v deals, %v accepted by all, %v on the Pareto frontier (exact: %v); want %d, %d and %d (exact: true)",
					r.Space, r.Unanimous, r.Counts.Pareto.Deals, r.Exact, want.deals, want.unanimous, want.pareto)
			}
			if len(r.AcceptedBy) != len(want.acceptedBy) {
				t.Errorf("the number of deals that each party accepts: got %v, want %v", r.AcceptedBy, want.acceptedBy)
			}
			for id, n := range want.acceptedBy {
				if got := r.AcceptedBy[id]; got == nil || got.Int64() != int64(n) {
					t.Errorf("%s accepts %v deals, want %d", id, got, n)
				}
			}
			squared := new(big.Rat).Mul(factor, factor) // for a product of two surpluses
			checkSolution(t, "the Nash point", r.Nash, func(d *deals.Deal) json.Number { return d.Product }, squared, want.nash, want.nashAt)
			checkSolution(t, "the egalitarian point", r.Egalitarian, func(d *deals.Deal) json.Number { return d.Least }, factor, want.egalitarian, want.egalitarianAt)
			checkSolution(t, "the greatest sum", r.GreatestSum, func(d *deals.Deal) json.Number { return d.Sum }, factor, want.sum, want.sumAt)
		})
	}
}

// TestRoundingKeepsTies checks that deals of equal utility get equal points, even if the weights
// have so many digits that the points are rounded. Otherwise, the Pareto frontier would have more
// than four deals.
func TestRoundingKeepsTies(t *testing.T) {
	t.Parallel()
	const issues = `{"name": "ties", "issuesValues": {"i": {"values": ["yes", "no"]}, "j": {"values": ["all", "half", "none"]}}}`
	const profile = `{"LinearAdditiveUtilitySpace": {"name": "%s", "domain": ` + issues + `, "issueWeights": {"i": %s, "j": %s}, "issueUtilities": {
		"i": {"DiscreteValueSetUtilities": {"valueUtilities": {"yes": %s, "no": %s}}},
		"j": {"DiscreteValueSetUtilities": {"valueUtilities": {"all": %s, "half": 0.5, "none": %s}}}}}}`
	dir := t.TempDir()
	for name, text := range map[string]string{"ties.json": issues, "a.json": fmt.Sprintf(profile, "a", "0.1000000000000000004", "0.2000000000000000008", "1", "0", "1", "0"),
		"b.json": fmt.Sprintf(profile, "b", "1", "1", "0", "0.1", "0", "0.9")} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	d, err := domains.Read(dir, domains.Options{})
	if err != nil {
		t.Fatal(err)
	}
	out, err := d.Scenario("")
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenarios.Parse(out.ID+".yaml", out.Text)
	if err != nil {
		t.Fatal(err)
	}
	r, err := deals.Analyze(t.Context(), s, deals.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if r.Counts.Pareto.Deals.Int64() != 4 {
		t.Errorf("got %v deals on the Pareto frontier, want 4, for the scenario\n%s", r.Counts.Pareto.Deals, out.Text)
	}
}

// importedDeals imports a domain as a scenario, and analyses the deals. It also returns the factor
// of the scenario: the number of points for a utility of 1.
func importedDeals(t *testing.T, folder string, f domains.Format) (*deals.Result, *big.Rat) {
	t.Helper()
	d, err := domains.Read(folder, domains.Options{Format: f})
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range d.Lost {
		if l.Where == "points" {
			t.Errorf("points are not exact: %s", l.Text)
		}
	}
	out, err := d.Scenario("")
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenarios.Parse(out.ID+".yaml", out.Text)
	if err != nil {
		t.Fatal(err)
	}
	r, err := deals.Analyze(context.Background(), s, deals.Options{})
	if err != nil {
		t.Fatal(err)
	}
	factor, ok := new(big.Rat).SetString(out.Factor)
	if !ok {
		t.Fatalf("the factor of the scenario is %q, want a number", out.Factor)
	}
	return r, factor
}

// checkSolution checks a solution, such as the Nash point. The deals in list must be those in
// wantDeals. The value of each deal must be utility, multiplied by factor.
func checkSolution(t *testing.T, name string, list []deals.Deal, value func(*deals.Deal) json.Number, factor *big.Rat, utility, wantDeals string) {
	t.Helper()
	want, _ := new(big.Rat).SetString(utility)
	want.Mul(want, factor)
	var texts []string
	for i := range list {
		if got, ok := new(big.Rat).SetString(value(&list[i]).String()); !ok || got.Cmp(want) != 0 {
			t.Errorf("%s: a deal has the value %s, want %s", name, value(&list[i]), want.RatString())
		}
		var values []string
		for _, s := range list[i].Terms {
			values = append(values, s.Value.String())
		}
		texts = append(texts, strings.Join(values, ", "))
	}
	if got := strings.Join(texts, "; "); got != wantDeals {
		t.Errorf("%s: got the deals %q, want %q", name, got, wantDeals)
	}
}
