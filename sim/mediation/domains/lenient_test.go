package domains

import (
	"fmt"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"unicode/utf16"
)

// TestEncodings checks that an XML file is read in the encoding that it declares, and that no other is guessed.
func TestEncodings(t *testing.T) {
	const text = `<negotiation_template><issue index="1" name="Gebühr"><item value="€5"/><item value="frei"/></issue></negotiation_template>`
	const profile = `<utility_space><issue index="1" name="Gebühr"><item value="€5" evaluation="1"/><item value="frei" evaluation="2"/></issue><weight index="1" value="1"/></utility_space>`
	units := utf16.Encode([]rune("\ufeff" + `<?xml version="1.0" encoding="UTF-16"?>` + text))
	var littleEndian, bigEndian []byte
	for _, u := range units {
		littleEndian, bigEndian = append(littleEndian, byte(u), byte(u>>8)), append(bigEndian, byte(u>>8), byte(u))
	}
	windows1252 := strings.NewReplacer("ü", "\xfc", "€", "\x80").Replace
	for name, src := range map[string]string{
		"UTF-8":                      text,
		"UTF-8 with byte order mark": "\ufeff" + text,
		"UTF-16, little-endian":      string(littleEndian),
		"UTF-16, big-endian":         string(bigEndian),
		"UTF-8, saved again":         `<?xml version="1.0" encoding="ISO-8859-1"?>` + text,
		"Windows-1252, declared":     `<?xml version="1.0" encoding="windows-1252"?>` + windows1252(text),
		"ISO-8859-15, declared":      `<?xml version="1.0" encoding="ISO-8859-15"?>` + strings.NewReplacer("ü", "\xfc", "€", "\xa4").Replace(text),
		"UTF-8, declared":            `<?xml version="1.0" encoding="UTF-8"?>` + text,
	} {
		d, err := Read(writeFiles(t, map[string]string{"d.xml": src, "p.xml": profile}), Options{})
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		if want := []string{"€5", "frei"}; d.Issues[0].Name != "Gebühr" || !reflect.DeepEqual(d.Issues[0].Values, want) {
			t.Errorf("%s: got the issue %q with the values %q, want \"Gebühr\" with %q", name, d.Issues[0].Name, d.Issues[0].Values, want)
		}
	}
	for _, head := range []string{"", `<?xml version="1.0" encoding="UTF-8"?>`, `<?xml encoding="US-ASCII"?>`, `<?xml encoding="unknown"?>`} {
		_, err := Read(writeFiles(t, map[string]string{"d.xml": head + "\n" + windows1252(text), "p.xml": profile}), Options{})
		if err == nil || !strings.Contains(err.Error(), "d.xml: line 2: the file is not UTF-8") {
			t.Errorf("Windows-1252 after %q: got %v, want an error with the line", head, err)
		}
	}
}

// TestChosenProfiles checks that Options.Profiles chooses profiles by name or file, and sets their
// order.
func TestChosenProfiles(t *testing.T) {
	dir := writeFiles(t, map[string]string{
		"d.json": domainJSON, "one.json": fmt.Sprintf(profileJSON, "w", "first"), "two.json": fmt.Sprintf(profileJSON, "w", "second"),
		"half.json": `{"DefaultPartialOrdering": {"name": "half", "domain": {"name": "w"}, "better": []}}`,
	})
	for _, c := range []struct {
		profiles []string
		want     string // the names of the profiles, or a part of the error
	}{
		{[]string{"second", "one"}, "second first"},
		{[]string{"one.json"}, "first"},
		{[]string{"first", "second", "one.json"}, "first second"},
		{nil, "half.json: a profile of the kind DefaultPartialOrdering"},
		{[]string{"half"}, "half.json: a profile of the kind DefaultPartialOrdering"},
		{[]string{"third"}, `unknown profile "third" (available: half, first, second)`},
	} {
		got := ""
		d, err := Read(dir, Options{Profiles: c.profiles})
		if err != nil {
			got = err.Error()
		} else {
			for _, p := range d.Profiles {
				got = strings.TrimSpace(got + " " + p.Name)
			}
		}
		if got != c.want && (err == nil || !strings.Contains(got, c.want)) {
			t.Errorf("Options.Profiles %q: got the profiles or the error %q, want %q", c.profiles, got, c.want)
		}
	}
}

// TestDomainOfProfile checks that Read finds the domain of a profile. If no file describes a
// domain, Read must use the issues that the profile lists.
func TestDomainOfProfile(t *testing.T) {
	dir := writeFiles(t, map[string]string{"d.json": domainJSON, "e.json": strings.Replace(domainJSON, `"w"`, `"v"`, 1), "p.json": fmt.Sprintf(profileJSON, "w", "p"), "q.json": fmt.Sprintf(profileJSON, "v", "q")})
	if _, err := Read(dir, Options{}); err == nil || !strings.Contains(err.Error(), "d.json and e.json are both domains") {
		t.Errorf("two domains in a folder: got the error %v, want \"d.json and e.json are both domains\" in it", err)
	}
	for file, want := range map[string]string{"q.json": "v q", "d.json": "w p", "e.json": "v q"} {
		d, err := Read(filepath.Join(dir, file), Options{})
		if err != nil || len(d.Profiles) != 1 || d.Name+" "+d.Profiles[0].Name != want {
			t.Errorf("%s: got %+v, %v; want one domain and one profile, with the names %q", file, d, err, want)
		}
	}
	own := writeFiles(t, map[string]string{"p.yml": "type: ExpDiscountedUFun\nname: p\nufun:\n  type: LinearAdditiveUtilityFunction\n  outcome_space: {name: own, issues: [{name: x, type: ContiguousIssue, values: [1, 3]}]}\n  values: [{mapping: {1: 0.5, 2: 0, 3: 1}}]\n  weights: [1]\n"})
	d, err := Read(own, Options{})
	if err != nil || d.Name != "own" || len(d.Issues) != 1 || len(d.Issues[0].Values) != 3 || len(d.Profiles) != 1 {
		t.Errorf("profile with its own issues: got %+v, %v; want the domain \"own\" with one issue, three values and one profile", d, err)
	}
	// A folder has two Genius domains. If Read gets the file of one domain, it leaves out the
	// profile of the other domain.
	other := strings.ReplaceAll(fmt.Sprintf(profileXML, "0.5", "1"), `value="b"`, `value="c"`)
	two := writeFiles(t, map[string]string{"d.xml": domainXML, "e.xml": strings.ReplaceAll(domainXML, `value="b"`, `value="c"`), "p.xml": fmt.Sprintf(profileXML, "0.5", "1"), "q.xml": other})
	d, err = Read(filepath.Join(two, "e.xml"), Options{})
	if err != nil || len(d.Profiles) != 1 || d.Profiles[0].Name != "q" || !strings.Contains(d.Lost[0].Text, "it belongs to another domain") {
		t.Errorf("e.xml beside another Genius domain: got %+v, %v; want only the profile \"q\", and a loss about the other profile", d, err)
	}
}

// TestLongWeights checks that points are exact if weights have 17 digits and utilities are thirds.
func TestLongWeights(t *testing.T) {
	d, out, s := importDomain(t, writeFiles(t, map[string]string{
		"d.xml": domainXML,
		"p.xml": strings.ReplaceAll(fmt.Sprintf(profileXML, "2", "0.41379022581633473"), `evaluation="1"`, `evaluation="3"`),
		"q.xml": fmt.Sprintf(profileXML, "0.25", "0.9"),
	}), Options{})
	if len(d.Lost) != 0 || out.Factor != "300000000000" {
		t.Errorf("got the factor %s and the losses %v, want 300000000000 and none", out.Factor, d.Lost)
	}
	for value, want := range map[string]string{"a": "124137067744.900419", "b": "82758045163.266946"} {
		if got := score(t, s, "p", map[string]string{"x": value}); got.String() != want {
			t.Errorf("the value %s has the score %s, want %s", value, got, want)
		}
	}
}

// TestIntegerFunctions checks the utilities that a function with the attributes slope and offset
// gives to integers. In the format Genius, the profile's lower bound is first subtracted from the
// integer. In the format NegMAS, the function gets the integer itself.
func TestIntegerFunctions(t *testing.T) {
	dir := writeFiles(t, map[string]string{
		"d.xml":      `<negotiation_template><issue index="1" name="n" type="integer" lowerbound="3" upperbound="5"/></negotiation_template>`,
		"p.xml":      `<utility_space><issue index="1" name="n" type="integer" lowerbound="1" upperbound="5"><evaluator slope="0.125" offset="0.25"/></issue><weight index="1" value="1"/></utility_space>`,
		"notes.yaml": "opposition: 0.3\n", // neither a domain nor a profile: Read ignores it
	})
	for format, want := range map[Format]string{Genius: "0.5 0.625 0.75", NegMAS: "0.625 0.75 0.875"} {
		d, err := Read(dir, Options{Format: format})
		if err != nil {
			t.Errorf("%s: %v", format, err)
			continue
		}
		var got []string
		for _, u := range d.Profiles[0].Utility[0] {
			got = append(got, decimal(u))
		}
		if strings.Join(got, " ") != want {
			t.Errorf("format %s: got the utilities %v, want %s", format, got, want)
		}
	}
}

// TestRoundedThirds checks that a third of the utility gives a third of the points after rounding.
func TestRoundedThirds(t *testing.T) {
	d, _, s := importDomain(t, writeFiles(t, map[string]string{
		"d.xml": domainXML,
		"p.xml": strings.ReplaceAll(fmt.Sprintf(profileXML, "1", "0.5"), `evaluation="1"/><item index="2"`, `evaluation="3"/><item index="2"`),
		"q.xml": fmt.Sprintf(profileXML, "0.5", "0.41379022581633473123"),
	}), Options{})
	if len(d.Lost) != 1 || d.Lost[0].Where != "points" {
		t.Errorf("got the losses %v, want exactly one loss, about rounded points", d.Lost)
	}
	all, third := score(t, s, "p", map[string]string{"x": "a"}), score(t, s, "p", map[string]string{"x": "b"})
	if third <= 0 || all != 3*third {
		t.Errorf("the values a and b have the scores %s and %s, want the second above 0, and the first three times the second", all, third)
	}
}
