package sheet

import (
	"encoding/csv"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
)

func TestWrite(t *testing.T) {
	var b strings.Builder
	err := Write(&b, [][]string{{"Zoë", "=SUM(1)", " @x", "-2.5", "-2+3", "\x1b=1", "a, b", ""}})
	if want := "\ufeffZoë,'=SUM(1),' @x,-2.5,'-2+3,'=1,\"a, b\",\n"; err != nil || b.String() != want {
		t.Errorf("got %q, %v; want %q", b.String(), err, want)
	}
	for _, cell := range []string{"=SUM(1)", "'tis", "-2"} {
		if got := Text(guard(cell)); got != cell {
			t.Errorf("%q is read back as %q", cell, got)
		}
	}
}

func TestNoSeparatorStartsAFormula(t *testing.T) {
	pieces := []string{"Eve", ";", "\t", "\n", " ", `"`, "=6*7", "+A1", "-A1", "@x"}
	quoted, startsFormula := regexp.MustCompile(`"[^"]*"`), regexp.MustCompile(`(^|[;\t\n])[" ]*[=+@-]`)
	for seed := range uint64(500) {
		r, cell := rand.New(rand.NewPCG(seed, 0)), ""
		for range 1 + r.IntN(5) {
			cell += pieces[r.IntN(len(pieces))]
		}
		var b strings.Builder
		if err := Append(&b, []string{"a", cell, "z"}); err != nil {
			t.Fatal(err)
		}
		if line := b.String(); startsFormula.MatchString(line) || strings.ContainsAny(quoted.ReplaceAllString(line, ""), ";\t") {
			t.Errorf("seed %d: %q is written as %q", seed, cell, line)
		}
		if row, err := csv.NewReader(strings.NewReader(b.String())).Read(); err != nil || len(row) != 3 || Text(row[1]) != cell {
			t.Errorf("seed %d: %q is read back as %q, %v", seed, cell, row, err)
		}
	}
}
