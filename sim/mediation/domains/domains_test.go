package domains

import (
	"flag"
	"fmt"
	"math/big"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
)

var update = flag.Bool("update", false, "rewrite the golden files; look at the difference before you keep it")

// score returns how many points a deal gives to a capital.
func score(t *testing.T, s *model.Scenario, capital string, deal map[string]string) terms.Number {
	t.Helper()
	w := scenarios.NewWords(&s.Charter, s.Plans)
	var settings []terms.Setting
	for id, v := range deal {
		x, err := w.Value("test", id, v)
		if err != nil {
			t.Fatal(err)
		}
		settings = append(settings, terms.Setting{Term: id, Value: x})
	}
	var sum terms.Number
	for i := range s.Parties {
		if s.Parties[i].Capital != capital {
			continue
		}
		for _, l := range s.Parties[i].Scores {
			if l.Test.Holds(settings) {
				sum += l.Points
			}
		}
	}
	return sum
}

// importDomain reads a domain, and parses its scenario. A warning fails the test.
func importDomain(t *testing.T, folder string, o Options) (*Domain, *Scenario, *model.Scenario) {
	t.Helper()
	d, err := Read(folder, o)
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
	for _, w := range s.Warnings {
		t.Errorf("%s: unexpected warning: %s", folder, w)
	}
	return d, out, s
}

// TestScores checks that a score is the utility of the deal, multiplied by the field Factor. The
// utilities were computed by hand from the files in testdata.
func TestScores(t *testing.T) {
	for _, c := range []struct {
		folder   string
		format   Format
		capital  string
		deal     map[string]string
		utility  string // the utility of the deal, as a fraction
		walkAway string // the lowest utility that the capital accepts, as a fraction; "": no limit
	}{
		{"genius", Genius, "picnic_a", map[string]string{"where-to-go": "forest", "food": "cake"}, "17/60", "3/10"}, // 0.6/4 + 0.4/3
		{"genius", Genius, "picnic_b", map[string]string{"where-to-go": "lake", "food": "cake"}, "3/4", "1/4"},      // 0.5*0.25/0.5 + 0.5
		{"genius-numbers", Genius, "house_buyer", map[string]string{"rooms": "5", "price": "130", "garden": "0"}, "151/200", ""},
		{"genius-numbers", Genius, "house_seller", map[string]string{"rooms": "2", "price": "180", "garden": "0"}, "23/30", "1/5"},
		{"geniusweb", GeniusWeb, "trip1", map[string]string{"days": "4", "by-issue": "bus"}, "12/25", "7/25"}, // 0.6*2/3 + 0.08; the reservation bid: 0.6/3 + 0.08
		{"geniusweb", GeniusWeb, "trip2", map[string]string{"days": "3", "by-issue": "train"}, "7/12", ""},
		{"negmas", NegMAS, "buyer", map[string]string{"amount": "3", "when": "later"}, "9/8", "1/4"},
		{"negmas", NegMAS, "seller", map[string]string{"amount": "2", "when": "later"}, "1", ""},
		{"genius-lenient", Genius, "harbour_city", map[string]string{"dues": "€10", "quay-crane": "north & nothing else", "0600-1800": "12"}, "148/225", "1/4"}, // 2.5/9 + 0.3 + 0.08
		{"genius-integers", NegMAS, "lease_tenant", map[string]string{"rent": "3", "rooms": "2"}, "53/20", "-19/40"},                                            // 0.5*(1.05-0.25*3) + 0.5*5
		{"geniusweb-sets", GeniusWeb, "isle", map[string]string{"price-per-car": "8.5", "sailings": "4", "season": "summer only"}, "39366642/100000000", "141/500"},
		{"negmas-functions", NegMAS, "buyer", map[string]string{"tonnes": "5", "price": "20", "route": "3", "return-route": "sea"}, "83/100", "31/100"},
	} {
		d, out, s := importDomain(t, filepath.Join("testdata", c.folder), Options{})
		if d.Format != c.format {
			t.Errorf("%s: got the format %s, want %s", c.folder, d.Format, c.format)
		}
		factor, _ := new(big.Rat).SetString(out.Factor)
		want, _ := new(big.Rat).SetString(c.utility)
		want.Mul(want, factor)
		got := big.NewRat(int64(score(t, s, c.capital, c.deal)), int64(terms.One))
		if got.Cmp(want) != 0 {
			t.Errorf("%s: the deal %v has the score %s for %s, want the factor %s times the utility %s", c.folder, c.deal, got, c.capital, out.Factor, c.utility)
		}
		for i := range s.Parties {
			p := &s.Parties[i]
			if p.Capital != c.capital {
				continue
			}
			if (p.WalkAway == nil) != (c.walkAway == "") {
				t.Errorf("%s: does %s have a walk_away? got %t, want %t", c.folder, c.capital, p.WalkAway != nil, c.walkAway != "")
			} else if c.walkAway != "" {
				w, _ := new(big.Rat).SetString(c.walkAway)
				if w.Mul(w, factor).Cmp(big.NewRat(int64(*p.WalkAway), int64(terms.One))) != 0 {
					t.Errorf("%s: %s has the walk_away %s, want the factor %s times the utility %s", c.folder, c.capital, p.WalkAway, out.Factor, c.walkAway)
				}
			}
		}
	}
}

// TestGolden compares the scenario of each domain in testdata with its golden file.
func TestGolden(t *testing.T) {
	folders, err := filepath.Glob("testdata/*")
	compared := 0
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range folders {
		if info, err := os.Stat(f); err != nil || !info.IsDir() || filepath.Base(f) == "fuzz" {
			continue
		}
		_, out, _ := importDomain(t, f, Options{})
		path := f + ".yaml"
		if *update {
			if err := os.WriteFile(path, out.Text, 0o644); err != nil {
				t.Fatal(err)
			}
		}
		want, err := os.ReadFile(path)
		if err != nil || string(want) != string(out.Text) {
			t.Errorf("%s differs from the imported scenario (error: %v): run the test with -update, and look at the difference", path, err)
		}
		compared++
	}
	if compared != 8 {
		t.Errorf("compared %d domains, want 8", compared)
	}
}

// writeFiles writes files to a new folder, and returns the path of the folder.
func writeFiles(t *testing.T, files map[string]string) string {
	t.Helper()
	dir := t.TempDir()
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

const (
	domainXML   = `<negotiation_template><utility_space><objective index="0" name="o"><issue index="1" name="x" vtype="discrete"><item index="1" value="a"/><item index="2" value="b"/></issue></objective></utility_space></negotiation_template>`
	profileXML  = `<utility_space><objective index="0" name="o"><issue index="1" name="x" type="discrete"><item index="1" value="a" evaluation="1"/><item index="2" value="b" evaluation="%s"/></issue><weight index="1" value="%s"/></objective></utility_space>`
	domainJSON  = `{"name": "w", "issuesValues": {"x": {"values": ["a", "b"]}}}`
	profileJSON = `{"LinearAdditiveUtilitySpace": {"domain": {"name": "%s", "issuesValues": {"x": {"values": ["a", "b"]}}}, "name": "%s", "issueUtilities": {"x": {"DiscreteValueSetUtilities": {"valueUtilities": {"a": 1, "b": 0}}}}, "issueWeights": {"x": 1}}}`
)

// TestReadErrors checks the errors of Read: each must be short, and say what is wrong.
func TestReadErrors(t *testing.T) {
	profile := fmt.Sprintf(profileXML, "0.5", "1")
	for name, c := range map[string]struct {
		files map[string]string
		want  string
	}{
		"entities":                {map[string]string{"d.xml": `<!DOCTYPE x [<!ENTITY a "<issue/>">]><negotiation_template>&a;</negotiation_template>`}, "d.xml: the domain lists no issues to negotiate"},
		"invalid XML":             {map[string]string{"d.xml": "<negotiation_template>"}, "invalid XML: XML syntax error on line 1"},
		"an empty file":           {map[string]string{"d.xml": ""}, "d.xml: the file has no XML elements"},
		"deep XML":                {map[string]string{"d.xml": strings.Repeat("<a>", 100_000)}, "exceeded max depth"},
		"no profile":              {map[string]string{"d.xml": domainXML}, "d.xml has no preference profiles"},
		"two domains":             {map[string]string{"d.xml": domainXML, "e.xml": domainXML}, "d.xml and e.xml are both domains"},
		"hyperrectangles":         {map[string]string{"d.xml": domainXML, "p.xml": `<utility_space type="nonlinear"><utility_function><hyperRectangle utility="3"/></utility_function></utility_space>`}, "is not the sum of its values' utilities"},
		"another issue":           {map[string]string{"d.xml": domainXML, "p.xml": strings.ReplaceAll(strings.Replace(profile, `name="x"`, `name="y"`, 1), `issue index="1"`, `issue index="7"`)}, `issue "y" is not in the domain`},
		"another value":           {map[string]string{"d.xml": domainXML, "p.xml": strings.Replace(profile, `value="b"`, `value="c"`, 1)}, `value "c" is not in the domain`},
		"a wrong weight":          {map[string]string{"d.xml": domainXML, "p.xml": fmt.Sprintf(profileXML, "1", "heavy")}, `invalid number "heavy"`},
		"accepts nothing":         {map[string]string{"d.xml": domainXML, "p.xml": strings.Replace(profile, "</utility_space>", `<reservation value="Infinity"/></utility_space>`, 1)}, "the party would accept no deal"},
		"a large exponent":        {map[string]string{"d.xml": domainXML, "p.xml": fmt.Sprintf(profileXML, "1e999999999", "1")}, "invalid number"},
		"partial order":           {map[string]string{"d.json": domainJSON, "p.json": `{"DefaultPartialOrdering": {"name": "p", "domain": {}, "better": []}}`}, "DefaultPartialOrdering cannot be imported"},
		"a <utility>":             {map[string]string{"d.xml": domainXML, "p.xml": `<utility_space><objective><utility maxutility="9"><ufun type="PlainUfun"/></utility><item evaluation="1"/></objective></utility_space>`}, "the file has <utility>"},
		"only a template":         {map[string]string{"d.xml": domainXML, "p.xml": strings.ReplaceAll(fmt.Sprintf(profileXML, "null", "1"), `evaluation="1"`, "")}, "has no preference profiles"},
		"unsupported kind, alone": {map[string]string{"c.yml": "name: c\ntype: anl.MaxCenterUFun\nn_edges: 2\n"}, `c.yml: a utility function of the kind "MaxCenterUFun"`},
		"unsupported function":    {map[string]string{"d.yml": "type: CartesianOutcomeSpace\nissues: [{name: x, values: [1, 2]}]\n", "p.yml": "type: LinearAdditiveUtilityFunction\nname: p\nvalues: [{type: SinFun}]\n"}, `the function type "SinFun" is not supported`},
		"formula for words":       {map[string]string{"d.yml": "type: CartesianOutcomeSpace\nissues: [{name: x, values: [a, b]}]\n", "p.yml": "type: LinearAdditiveUtilityFunction\nname: p\nvalues: [{type: LinearFun, slope: 2}]\n"}, `the profile computes the utilities with a formula, so all values must be numbers: invalid number "a"`},
		"decimal comma":           {map[string]string{"d.json": domainJSON, "p.json": `{"weight": 0,6}`}, `p.json: "weight": 0,6 is not a number in JSON`},
		"invalid JSON":            {map[string]string{"d.json": `{"name": `}, "d.json: unexpected end of JSON"},
		"deep JSON":               {map[string]string{"d.json": strings.Repeat("[", 100_000)}, "exceeded max depth"},
		"a key twice":             {map[string]string{"d.json": `{"name": 1, "name": 2}`}, `duplicate key "name"`},
		"no format":               {map[string]string{"d.json": `{"a": 1}`}, "no file lists the issues of a domain"},
		"a range without step":    {map[string]string{"d.json": `{"name": "w", "issuesValues": {"x": {"range": [1, 2]}}}`}, `the issue needs "values": [...] or "range": [lowest, highest, step]`},
		"a range with step 0":     {map[string]string{"d.json": `{"name": "w", "issuesValues": {"x": {"range": [1, 2, 0]}}}`}, `the range from "1" to "2": the step must be positive, got 0`},
		"unsupported kind":        {map[string]string{"d.yml": "type: CartesianOutcomeSpace\nissues: [{name: x, values: [a, b]}]\n", "p.yml": "type: HyperRectangleUtilityFunction\nname: p\n"}, `"HyperRectangleUtilityFunction" cannot be imported`},
		"no type":                 {map[string]string{"d.yml": "issues: [{name: x, values: [a, b]}]\nufuns: [{name: p, values: [{mapping: {a: 1, b: 0}}]}]\n"}, `d.yml: the utility function has no "type"`},
		"deep YAML":               {map[string]string{"d.yml": strings.Repeat("[", 100_000)}, "nested more than"},
		"no domain":               {map[string]string{"readme.txt": "x"}, "no .xml, .json, .yml or .yaml file"},
	} {
		t.Run(name, func(t *testing.T) {
			d, err := Read(writeFiles(t, c.files), Options{})
			if err == nil {
				t.Fatalf("got %+v, want an error", d)
			}
			if !strings.Contains(err.Error(), c.want) || len(err.Error()) > 2000 {
				t.Errorf("got the error %.400v\nwant an error of at most 2000 bytes with %q in it", err, c.want)
			}
		})
	}
	if _, err := Read("testdata/missing", Options{}); err == nil || !strings.Contains(err.Error(), "cannot read the domain") {
		t.Errorf("missing folder: got the error %v, want \"cannot read the domain\" in it", err)
	}
}

// TestLosses checks that Domain.Lost lists what the import loses or changes, and that the scenario
// file has such a list, too.
func TestLosses(t *testing.T) {
	for name, c := range map[string]struct {
		files map[string]string
		want  string
	}{
		"rounding":          {map[string]string{"d.xml": domainXML, "p.xml": fmt.Sprintf(profileXML, "0.12345678901234567891", "0.12345678901234567")}, "the points may differ a little from 10000000000000 times the utilities"},
		"integers":          {map[string]string{"d.xml": `<negotiation_template><issue index="1" name="n" type="integer" lowerbound="0" upperbound="100000"/></negotiation_template>`, "p.xml": `<utility_space><issue index="1" name="n" type="integer"><evaluator ftype="linear" slope="0.00001" offset="0"/></issue><weight index="1" value="1"/></utility_space>`}, "the range 0 to 100000 was reduced to 11"},
		"negative weight":   {map[string]string{"d.yml": "type: CartesianOutcomeSpace\nissues: [{name: x, values: [1, 2, 3]}]\n", "p.yml": "type: LinearUtilityFunction\nname: p\nweights: [-1]\n"}, "its walk_away is the score of the worst deal"},
		"missing utility":   {map[string]string{"d.json": domainJSON, "p.json": `{"LinearAdditiveUtilitySpace": {"issueUtilities": {"x": {"discreteutils": {"valueUtilities": {"a": 1}}}}, "issueWeights": {"x": 1}}}`}, `the value "b" has no utility`},
		"a template":        {map[string]string{"d.xml": domainXML, "p.xml": fmt.Sprintf(profileXML, "0.5", "1"), "q.xml": strings.ReplaceAll(fmt.Sprintf(profileXML, "null", "1"), `evaluation="1"`, "")}, "it is a template rather than a party"},
		"uncertain profile": {map[string]string{"d.xml": domainXML, "p.xml": strings.Replace(fmt.Sprintf(profileXML, "0.5", "1"), "<utility_space>", `<utility_space type="UNCERTAIN">`, 1)}, "uncertain preferences"},
		"discount factor":   {map[string]string{"d.json": domainJSON, "p.json": strings.Replace(fmt.Sprintf(profileJSON, "w", "p"), `"name": "p"`, `"name": "p", "discount_factor": 0.9`, 1)}, "the discount factor 0.9 is ignored"},
	} {
		t.Run(name, func(t *testing.T) {
			d, out, _ := importDomain(t, writeFiles(t, c.files), Options{})
			found := false
			for _, l := range d.Lost {
				found = found || strings.Contains(l.Text, c.want)
			}
			if !found || !strings.Contains(string(out.Text), "# Lost or changed") {
				t.Errorf("got the losses %v, want one with %q, and \"# Lost or changed\" in the scenario file", d.Lost, c.want)
			}
		})
	}
}

// TestLossOrder checks that losses have a fixed order. The file has three weights that belong to no
// issue, and each of them gives a loss.
func TestLossOrder(t *testing.T) {
	dir := writeFiles(t, map[string]string{"d.xml": domainXML, "p.xml": `<utility_space><objective index="1" name="o">
		<issue index="1" name="x" type="discrete"><item index="1" value="a" evaluation="1"/><item index="2" value="b" evaluation="0"/></issue>
		<weight index="1" value="1"/><weight index="2" value="0.2"/><weight index="3" value="0.3"/><weight index="4" value="0.4"/></objective></utility_space>`})
	first, _, _ := importDomain(t, dir, Options{})
	for range 20 {
		if d, _, _ := importDomain(t, dir, Options{}); len(d.Lost) < 3 || !slices.Equal(d.Lost, first.Lost) {
			t.Fatalf("got the losses %v, want at least 3, and the same as after the first import: %v", d.Lost, first.Lost)
		}
	}
}

// TestReadFile checks Read with the path of a file, not of a folder. Read must find the profile in
// the same folder, or in the file itself.
func TestReadFile(t *testing.T) {
	dir := writeFiles(t, map[string]string{"d.xml": domainXML, "e.xml": domainXML, "p.xml": fmt.Sprintf(profileXML, "0.5", "1"), "d_pareto.xml": "<pareto/>"})
	d, err := Read(filepath.Join(dir, "e.xml"), Options{})
	if err != nil || d.Name != "e" || len(d.Profiles) != 1 {
		t.Errorf("e.xml: got %+v, %v; want the domain \"e\" with one profile", d, err)
	}
	one := writeFiles(t, map[string]string{"s.json": `{"outcome_space": {"name": "one", "issues": [{"name": "x", "values": ["a", "b"]}]},
		"ufuns": [{"type": "LinearAdditiveUtilityFunction", "name": "p", "reserved_value": -Infinity, "values": {"x": {"mapping": {"a": 1, "b": 0}}}}]}`})
	if d, err = Read(filepath.Join(one, "s.json"), Options{}); err != nil || d.Format != NegMAS || d.Name != "one" || d.Profiles[0].Name != "p" {
		t.Errorf("s.json: got %+v, %v; want the domain \"one\" in the format negmas, with the profile \"p\"", d, err)
	}
}

// TestNames checks that the import changes names that have another meaning in a scenario or have
// control characters, and lists these names.
func TestNames(t *testing.T) {
	dir := writeFiles(t, map[string]string{
		"d.json": `{"name": "A  name: with \"quotes\"", "issuesValues": {"Plan": {"values": [">= 3", "at least 3", "", "\u001b[31mred", "true", "x: y"]}, "plan!": {"values": ["1", "2"]}, "Times": {"values": ["1", "2"]}, "日本": {"values": ["東京", "大阪"]}}}`,
		"p.json": `{"LinearAdditiveUtilitySpace": {"name": "All", "issueUtilities": {}, "issueWeights": {}}}`,
		"q.json": `{"LinearAdditiveUtilitySpace": {"name": "all", "issueUtilities": {}, "issueWeights": {}}}`,
	})
	_, out, s := importDomain(t, dir, Options{})
	var got []string
	for _, n := range out.Names {
		got = append(got, fmt.Sprintf("%s %q %q", n.What, n.From, n.To))
	}
	want := []string{`issue "Plan" "plan-issue"`, `value of plan-issue ">= 3" "(>= 3)"`, `value of plan-issue "" "(empty)"`, `value of plan-issue "\x1b[31mred" "[31mred"`, `issue "plan!" "plan-issue-2"`, `issue "Times" "times-issue"`,
		`party "All" "all-party"`, `party "all" "all-party-2"`}
	if strings.Join(got, "\n") != strings.Join(want, "\n") {
		t.Errorf("changed names: got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	if strings.ContainsRune(string(out.Text), 0x1b) || s.Charter.Term("日本") == nil {
		t.Errorf("the scenario has the control character ESC, or it has no term 日本:\n%s", out.Text)
	}
}
