package domains

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
)

// fuzzImport imports two files, a domain and a profile, with random changes. If the files can be
// read, the domain must become a valid scenario.
func fuzzImport(f *testing.F, format Format, domainFile, profileFile string, seeds [][2]string) {
	for _, s := range seeds {
		f.Add([]byte(s[0]), []byte(s[1]))
	}
	f.Fuzz(func(t *testing.T, a, b []byte) {
		if len(a)+len(b) > 1<<16 {
			return
		}
		d, err := read([]file{{name: domainFile, src: a}, {name: profileFile, src: b}}, Options{Format: format, Steps: DefaultSteps})
		if err != nil {
			if err.Error() == "" {
				t.Fatal("read returned an error without a text")
			}
			return
		}
		if s, err := d.Scenario(""); err != nil || len(s.Text) == 0 {
			t.Fatalf("Scenario: got no text (error: %v) for the files\n%s\n%s", err, a, b)
		}
	})
}

// readSeed reads two files of testdata.
func readSeed(f *testing.F, names ...string) (s [2]string) {
	f.Helper()
	for i, n := range names {
		b, err := os.ReadFile(filepath.Join("testdata", n))
		if err != nil {
			f.Fatal(err)
		}
		s[i] = string(b)
	}
	return s
}

func FuzzGenius(f *testing.F) {
	fuzzImport(f, Genius, "d.xml", "p.xml", [][2]string{readSeed(f, "genius/picnic.xml", "genius/picnic_a.xml"), readSeed(f, "genius-numbers/house.xml", "genius-numbers/house_seller.xml"),
		{domainXML, fmt.Sprintf(profileXML, "0.5", "1")}, readSeed(f, "genius-lenient/harbour.xml", "genius-lenient/harbour_port.xml"), readSeed(f, "genius-lenient/harbour.xml", "genius-lenient/harbour_city.xml"),
		readSeed(f, "genius-integers/lease.xml", "genius-integers/lease_owner.xml")})
}

func FuzzGeniusWeb(f *testing.F) {
	fuzzImport(f, GeniusWeb, "d.json", "p.json", [][2]string{readSeed(f, "geniusweb/trip.json", "geniusweb/trip1.json"), readSeed(f, "geniusweb/trip.json", "geniusweb/trip2.json"),
		readSeed(f, "geniusweb-sets/ferry.json", "geniusweb-sets/ferry_isle.json"), readSeed(f, "geniusweb-sets/ferry.json", "geniusweb-sets/ferry_coast.json")})
}

func FuzzNegMAS(f *testing.F) {
	fuzzImport(f, NegMAS, "d.yml", "p.yml", [][2]string{readSeed(f, "negmas/market.yml", "negmas/buyer.yml"), readSeed(f, "negmas/market.yml", "negmas/seller.yml"),
		readSeed(f, "negmas-functions/grain.yml", "negmas-functions/seller.yml"), readSeed(f, "negmas-functions/grain.yml", "negmas-functions/buyer.yml")})
}

func FuzzNegMASJSON(f *testing.F) {
	fuzzImport(f, NegMAS, "d.json", "p.json", [][2]string{{`{"type": "CartesianOutcomeSpace", "issues": [{"name": "x", "values": ["a", "b"]}, {"name": "n", "values": 3}]}`,
		`{"type": "LinearAdditiveUtilityFunction", "name": "p", "reserved_value": NaN, "values": [{"type": "TableFun", "mapping": {"a": 1, "b": 0.5}}, {"type": "IdentityFun"}]}`}})
}
