package domains

import (
	"fmt"
	"math/big"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// profileNames returns the names of a domain's profiles, with spaces between them.
func profileNames(d *Domain) string {
	var names []string
	for _, p := range d.Profiles {
		names = append(names, p.Name)
	}
	return strings.Join(names, " ")
}

const (
	domainYAML           = "type: DiscreteCartesianOutcomeSpace\nname: %s\nissues: [{name: %s, type: CategoricalIssue, values: ['1', '2']}]\n"
	profileYAML          = "type: LinearAdditiveUtilityFunction\nname: %s\nweights: [1]\nvalues: [{type: TableFun, mapping: {'1': 1, '2': 0}}]\n"
	profileAndDomainYAML = profileYAML + "outcome_space: {type: DiscreteCartesianOutcomeSpace, name: o, issues: [{name: %s, type: CategoricalIssue, values: ['1', '2']}]}\n"
)

// TestSeveralDomains checks which domain and which profiles Read chooses from a folder.
func TestSeveralDomains(t *testing.T) {
	profile := fmt.Sprintf(profileXML, "0.5", "1")
	variants := map[string]string{}
	for _, x := range []string{"A", "B", "C"} {
		variants["Car-"+x+"-domain.xml"] = domainXML
		variants["Car-"+x+"-prof1.xml"], variants["Car-"+x+"-prof2.xml"] = profile, profile
	}
	variants["Car-B-extra.xml"] = "<utility_space" // not valid XML, which matters only to the domain Car-B
	variants["Car-D-domain.xml"] = strings.Replace(domainXML, `<item`, `<thing`, -1)
	delete(variants, "Car-C-prof1.xml")
	delete(variants, "Car-C-prof2.xml")
	similar := map[string]string{"trip.xml": domainXML, "trip-2.xml": domainXML, "trip-ann.xml": profile, "trip-2-ann.xml": profile, "trip_prof2.xml": profile}
	yaml := map[string]string{"a.yml": fmt.Sprintf(domainYAML, "a", "x"), "b.yml": fmt.Sprintf(domainYAML, "b", "x"), "c.yml": fmt.Sprintf(domainYAML, "c", "x"), "u.yml": fmt.Sprintf(profileYAML, "u")}
	extensions := map[string]string{"a.yml": fmt.Sprintf(domainYAML, "a", "x"), "p.yaml": fmt.Sprintf(profileYAML, "p")}
	mixed := map[string]string{"a.yml": fmt.Sprintf(domainYAML, "a", "x"), "b.yml": fmt.Sprintf(domainYAML, "b", "y"),
		"p.yml": fmt.Sprintf(profileAndDomainYAML, "p", "x"), "q.yml": fmt.Sprintf(profileAndDomainYAML, "q", "y"), "r.yml": fmt.Sprintf(profileAndDomainYAML, "r", "y")}
	web := map[string]string{"d.json": domainJSON, "e.json": strings.Replace(domainJSON, `"w"`, `"v"`, 1), "f.json": strings.Replace(domainJSON, `"w"`, `"u"`, 1),
		"p.json": fmt.Sprintf(profileJSON, "w", "p"), "q.json": fmt.Sprintf(profileJSON, "u", "q"), "r.json": fmt.Sprintf(profileJSON, "u", "r")}
	for _, c := range []struct {
		files    map[string]string
		name     string // the file to read; "" for the whole folder
		profiles []string
		want     string // the names of the profiles, or "error: " and a part of the error
	}{
		{variants, "Car-A-domain.xml", nil, "Car-A-prof1 Car-A-prof2"},
		{variants, "Car-B-domain.xml", nil, "error: Car-B-extra.xml: invalid XML"},
		{variants, "Car-B-domain.xml", []string{"Car-B-prof1", "Car-B-prof2"}, "Car-B-prof1 Car-B-prof2"},
		{variants, "Car-A-prof1.xml", nil, "Car-A-prof1 Car-A-prof2"},
		{variants, "Car-D-domain.xml", nil, `error: Car-D-domain.xml: issue "x": the issue has no values`},
		{variants, "Car-C-domain.xml", nil, "error: Car-C-domain.xml has no preference profiles"},
		{variants, "Car-C-domain.xml", []string{"Car-A-prof2", "Car-B-prof1"}, "Car-A-prof2 Car-B-prof1"},
		{variants, "", nil, "error: Car-A-domain.xml and Car-B-domain.xml are both domains; import one of these files"},
		{similar, "trip.xml", nil, "trip-ann trip_prof2"},
		{similar, "trip-2.xml", nil, "trip-2-ann"},
		{yaml, "c.yml", nil, "u"},
		{yaml, "u.yml", nil, "u"},
		{extensions, "a.yml", nil, "p"},
		{mixed, "a.yml", nil, "p"},
		{mixed, "b.yml", nil, "q r"},
		{mixed, "r.yml", nil, "q r"},
		{web, "f.json", nil, "q r"},
		{web, "d.json", nil, "p"},
		{web, "r.json", nil, "q r"},
		{map[string]string{"d.json": domainJSON, "q.json": web["q.json"], "r.json": web["r.json"], "p.json": web["p.json"]}, "r.json", nil, "q r"},
		{map[string]string{"d.xml": domainXML, "a.xml": profile, "b.xml": profile}, "b.xml", nil, "a b"},
	} {
		d, err := Read(filepath.Join(writeFiles(t, c.files), c.name), Options{Profiles: c.profiles})
		if want, wrong := strings.CutPrefix(c.want, "error: "); err != nil || wrong {
			if err == nil || !wrong || !strings.Contains(err.Error(), want) {
				t.Errorf("Read %q with Options.Profiles %q: got the error %v, want %q", c.name, c.profiles, err, c.want)
			}
		} else if got := profileNames(d); got != c.want || strings.Contains(c.name, "domain") && d.Files[0] != c.name {
			t.Errorf("Read %q with Options.Profiles %q: got the profiles %q of the domain in %s, want the profiles %q, and the domain in the named file if there is one", c.name, c.profiles, got, d.Files[0], c.want)
		}
	}
}

// TestDifferentIssues checks that Read rejects profiles with different issues or values.
func TestDifferentIssues(t *testing.T) {
	profile := fmt.Sprintf(profileXML, "0.5", "1")
	web := `{"LinearAdditiveUtilitySpace": {"domain": {"issuesValues": {"%s": {"values": ["a", "b"]}}}, "name": "p", "issueUtilities": {}, "issueWeights": {}}}`
	for name, files := range map[string]map[string]string{
		"NegMAS":               {"a.yml": fmt.Sprintf(profileAndDomainYAML, "a", "day"), "b.yml": fmt.Sprintf(profileAndDomainYAML, "b", "price")},
		"NegMAS with a domain": {"a.yml": fmt.Sprintf(profileAndDomainYAML, "a", "day"), "b.yml": fmt.Sprintf(profileAndDomainYAML, "b", "price"), "d.yml": fmt.Sprintf(domainYAML, "d", "day")},
		"NegMAS, more issues":  {"a.yml": strings.Replace(fmt.Sprintf(profileYAML, "a"), "[1]", "[1, 2]", 1), "d.yml": fmt.Sprintf(domainYAML, "d", "day")},
		"GeniusWeb":            {"a.json": fmt.Sprintf(web, "day"), "b.json": fmt.Sprintf(web, "price")},
		"Genius":               {"a.xml": profile, "b.xml": strings.ReplaceAll(profile, `name="x"`, `name="y"`)},
		"Genius, other values": {"a.xml": profile, "b.xml": strings.ReplaceAll(profile, `value="b"`, `value="c"`)},
		"Genius with a domain": {"a.xml": profile, "b.xml": strings.ReplaceAll(profile, `name="x"`, `name="y"`), "d.xml": domainXML},
	} {
		d, err := Read(writeFiles(t, files), Options{})
		if err == nil || !strings.Contains(err.Error(), "belongs to a different domain") && !strings.Contains(err.Error(), `b.xml: the profile's issue "y" is not in the domain`) &&
			!strings.Contains(err.Error(), `b.xml: issue "x": the profile's value "c" is not in the domain`) &&
			!strings.Contains(err.Error(), "weights: the list must have one item for each issue (issues: 1, items: 2)") {
			t.Errorf("%s: got %+v, %v; want an error about an issue, a value or the domain", name, d, err)
		}
	}
	// Two profiles can list the same issues in different orders. The weights of each profile have
	// the same order as its issues.
	two := "outcome_space: {type: DiscreteCartesianOutcomeSpace, name: o, issues: [{name: %s, values: [a, b]}, {name: %s, values: [c, d]}]}\n"
	u := "type: LinearAdditiveUtilityFunction\nname: %s\nweights: [%s]\nvalues: [{mapping: {%s}}, {mapping: {%s}}]\n"
	d, err := Read(writeFiles(t, map[string]string{
		"p.yml": fmt.Sprintf(u, "p", "1, 2", "a: 1, b: 0", "c: 1, d: 0") + fmt.Sprintf(two, "x", "y"),
		"q.yml": fmt.Sprintf(u, "q", "2, 1", "c: 1, d: 0", "a: 1, b: 0") + "outcome_space: {type: DiscreteCartesianOutcomeSpace, issues: [{name: y, values: [d, c]}, {name: x, values: [b, a]}]}\n",
	}), Options{})
	if err != nil || fmt.Sprint(d.Profiles[0].Utility) != "[[1/1 0/1] [2/1 0/1]]" || fmt.Sprint(d.Profiles[1].Utility) != "[[1/1 0/1] [2/1 0/1]]" {
		t.Errorf("issues in another order: got %+v, %v; want the utilities [[1/1 0/1] [2/1 0/1]] in both profiles", d, err)
	}
}

// TestRoundedOrder checks that rounding the points keeps the order of the deals.
func TestRoundedOrder(t *testing.T) {
	for _, weights := range [][]string{
		{"0.1000000000000000004", "0.2000000000000000008"},
		{"0.3333333333333333333", "0.1111111111111111111", "0.5555555555555555555"},
		{"-0.1000000000000000004", "0.2000000000000000008", "0.3000000000000000012"},
	} {
		for seed := range uint64(20) {
			r := rand.New(rand.NewPCG(seed, 1))
			d := &Domain{Profiles: make([]Profile, 2)}
			for i, w := range weights {
				n, err := number(w)
				if err != nil {
					t.Fatal(err)
				}
				d.Issues = append(d.Issues, Issue{Name: fmt.Sprint("i", i), Values: []string{"a", "b", "c", "d"}})
				utilities := []*big.Rat{new(big.Rat), big.NewRat(1, 1), big.NewRat(1, 2), big.NewRat(r.Int64N(9), 9)}
				d.Profiles[0].Utility = append(d.Profiles[0].Utility, multiply(n, utilities))
				d.Profiles[1].Utility = append(d.Profiles[1].Utility, utilities)
			}
			compareDeals(t, d, 0, weights)
		}
	}
}

// compareDeals checks that deals of equal utility have equal points, and that no deal has fewer
// points than a deal of lower utility.
func compareDeals(t *testing.T, d *Domain, profile int, weights []string) {
	t.Helper()
	_, points := d.scale()
	type deal struct{ utility, points *big.Rat }
	deals := []deal{{new(big.Rat), new(big.Rat)}}
	for i, values := range d.Profiles[profile].Utility {
		var next []deal
		for _, x := range deals {
			for k, v := range values {
				n, _ := number(points[profile][i][k])
				next = append(next, deal{new(big.Rat).Add(x.utility, v), new(big.Rat).Add(x.points, n)})
			}
		}
		deals = next
	}
	slices.SortFunc(deals, func(a, b deal) int { return a.utility.Cmp(b.utility) })
	ties := 0
	for i := 1; i < len(deals); i++ {
		a, b := deals[i-1], deals[i]
		if a.utility.Cmp(b.utility) == 0 {
			ties++
		}
		if a.utility.Cmp(b.utility) == 0 && a.points.Cmp(b.points) != 0 || a.points.Cmp(b.points) > 0 {
			t.Fatalf("weights %v: the deals with the utilities %s and %s have %s and %s points; want more points only for more utility, and equal points for equal utilities", weights, a.utility.FloatString(25), b.utility.FloatString(25), a.points.FloatString(6), b.points.FloatString(6))
		}
	}
	if ties == 0 {
		t.Errorf("weights %v: no two deals have the same utility, so the test cannot compare their points", weights)
	}
}

// TestNegMASXML checks that Read recognizes an XML file of NegMAS, and computes its utilities as
// NegMAS does. If the user chooses the format Genius, Read computes them as Genius does.
func TestNegMASXML(t *testing.T) {
	profile := `<utility_space number_of_issues="1"><objective index="1" etype="objective" type="objective" description="" name="any">
<issue index="1" etype="discrete" type="discrete" vtype="discrete" name="x"><item index="1" value="a" evaluation="0.5" /><item index="2" value="b" evaluation="0.25" /></issue>
<weight index="1" value="0.5"></weight></objective><reservation value="%s" /></utility_space>`
	for format, want := range map[Format]string{"": "negmas 1/4 1/8", Genius: "genius 1/2 1/4", NegMAS: "negmas 1/4 1/8"} {
		for _, reservation := range []string{"0.1", "-inf"} {
			d, err := Read(writeFiles(t, map[string]string{"d.xml": domainXML, "p.xml": fmt.Sprintf(profile, reservation)}), Options{Format: format})
			if err != nil {
				t.Fatal(err)
			}
			u := d.Profiles[0].Utility[0]
			if got := fmt.Sprint(d.Format, " ", u[0], " ", u[1]); got != want || (d.Profiles[0].Reservation == nil) != (reservation == "-inf") {
				t.Errorf("format %q, reservation value %s: got the format and utilities %s, and the reservation value %v; want %s, and <nil> only for -inf", format, reservation, got, d.Profiles[0].Reservation, want)
			}
		}
	}
}

// TestRepeatedValues checks that a value that a file lists twice is imported once, in each format.
func TestRepeatedValues(t *testing.T) {
	item := `<item index="2" value="b"/>`
	for name, files := range map[string]map[string]string{
		"Genius":                 {"d.xml": strings.Replace(domainXML, item, item+item, 1), "p.xml": fmt.Sprintf(profileXML, "0.5", "1")},
		"Genius, in the profile": {"d.xml": domainXML, "p.xml": strings.Replace(fmt.Sprintf(profileXML, "0.5", "1"), `<item index="2"`, `<item index="3" value="b" evaluation="0.5"/><item index="2"`, 1)},
		"GeniusWeb":              {"d.json": strings.Replace(domainJSON, `"b"`, `"b", "b"`, 1), "p.json": fmt.Sprintf(profileJSON, "w", "p")},
		"NegMAS":                 {"d.yml": strings.Replace(fmt.Sprintf(domainYAML, "d", "x"), "'2'", "'2', '2'", 1), "p.yml": fmt.Sprintf(profileYAML, "p")},
	} {
		d, out, _ := importDomain(t, writeFiles(t, files), Options{})
		if len(d.Issues[0].Values) != 2 || len(d.Profiles[0].Utility[0]) != 2 || len(out.Text) == 0 {
			t.Errorf("%s: got %+v, want an issue with two values", name, d)
		}
	}
}

// TestManyValues checks that an issue can have 1,001 values, in each format.
func TestManyValues(t *testing.T) {
	var items, evaluations, values, mapping, block strings.Builder
	for i := range 1001 {
		fmt.Fprintf(&items, `<item value="v%d"/>`, i)
		fmt.Fprintf(&evaluations, `<item value="v%d" evaluation="%d"/>`, i, i)
		fmt.Fprintf(&values, `%s"v%d"`, strings.Repeat(",", min(i, 1)), i)
		fmt.Fprintf(&mapping, `%s"v%d": %d`, strings.Repeat(",", min(i, 1)), i, i)
		fmt.Fprintf(&block, "    v%d: %d\n", i, i)
	}
	for name, files := range map[string]map[string]string{
		"Genius": {"d.xml": `<negotiation_template><issue index="1" name="x">` + items.String() + `</issue></negotiation_template>`,
			"p.xml": `<utility_space><issue index="1" name="x">` + evaluations.String() + `</issue><weight index="1" value="1"/></utility_space>`},
		"integers": {"d.xml": `<negotiation_template><issue index="1" name="x" type="integer" lowerbound="0" upperbound="1000"/></negotiation_template>`,
			"p.xml": `<utility_space><issue index="1" name="x"><evaluator ftype="linear" slope="0.001" offset="0"/></issue><weight index="1" value="1"/></utility_space>`},
		"GeniusWeb": {"d.json": `{"name": "w", "issuesValues": {"x": {"values": [` + values.String() + `]}}}`,
			"p.json": `{"LinearAdditiveUtilitySpace": {"issueUtilities": {"x": {"DiscreteValueSetUtilities": {"valueUtilities": {` + mapping.String() + `}}}}, "issueWeights": {"x": 1}}}`},
		"NegMAS": {"d.yml": "type: CartesianOutcomeSpace\nissues: [{name: x, values: [" + values.String() + "]}]\n",
			"p.yml": "type: LinearAdditiveUtilityFunction\nvalues:\n- type: TableFun\n  mapping:\n" + block.String()},
	} {
		if d, _, _ := importDomain(t, writeFiles(t, files), Options{}); len(d.Issues[0].Values) != 1001 || len(d.Lost) > 0 {
			t.Errorf("%s: got %d values and the losses %v, want 1001 and none", name, len(d.Issues[0].Values), d.Lost)
		}
	}
}

// TestConstraints checks that the error for a profile with constraints names them as the reason.
func TestConstraints(t *testing.T) {
	p := `<utility_space type="constraint"><issue index="1" name="x"><item value="a"/><item value="b"/></issue><constraint type="x"/></utility_space>`
	if _, err := Read(writeFiles(t, map[string]string{"d.xml": domainXML, "a.xml": p, "b.xml": p}), Options{}); err == nil || !strings.Contains(err.Error(), "a.xml: a deal's utility is not the sum of its values' utilities (the file has <constraint>)") {
		t.Errorf("got %v, want an error about <constraint>", err)
	}
}
