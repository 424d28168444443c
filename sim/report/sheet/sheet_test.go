package sheet

import (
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
