package report_test

import (
	"bytes"
	"encoding/xml"
	"testing"

	"github.com/parley-sim/parley/sim/report"
)

func TestJUnitCounts(t *testing.T) {
	var b bytes.Buffer
	if err := report.JUnit(&b, []report.Run{*adopted(), *vetoed(), *noQuorum(), *broken(), *wide()}); err != nil {
		t.Fatal(err)
	}
	var got struct {
		Tests    int `xml:"tests,attr"`
		Failures int `xml:"failures,attr"`
		Errors   int `xml:"errors,attr"`
		Suites   []struct {
			Name  string `xml:"name,attr"`
			Cases []struct {
				Name string `xml:"name,attr"`
			} `xml:"testcase"`
		} `xml:"testsuite"`
	}
	if err := xml.Unmarshal(b.Bytes(), &got); err != nil {
		t.Fatal(err)
	}
	if got.Tests != 4*7+1 || got.Failures != 2 || got.Errors != 2 || len(got.Suites) != 5 {
		t.Errorf("got %+v, want 29 tests, 2 failures, 2 errors and 5 suites", got)
	}
}
