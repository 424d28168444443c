package partycopies_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
)

var fullWidth = strings.NewReplacer("(", "（", ")", "）", "[", "［", "]", "］")

func TestFullWidthBracketsMarkLikePlainOnes(t *testing.T) {
	imported := func(sheet string) string {
		x, err := editor.ImportFile(t.Context(), "s.csv", []byte(sheet), editor.ImportOptions{Name: "s"})
		if err != nil {
			t.Fatal(err)
		}
		return x.Text
	}
	unquoted := strings.NewReplacer(`"`, "", "'", "")
	for _, sheet := range []string{
		"Issue,North,South\nMonitors,UN (armed),OSCE (red line)\n",
		"Issue,North,South\nMonitors,UN (armed),OSCE [red line?]\n",
		"Issue,North,South,Offer (by North)\nMonitors,UN (armed),OSCE,OSCE\n",
		"Issue,North,South,South (red line)\nMonitors,UN (armed),OSCE,OSCE\n",
	} {
		got, want := imported(fullWidth.Replace(sheet)), imported(sheet)
		isSame := unquoted.Replace(fullWidth.Replace(got)) == unquoted.Replace(fullWidth.Replace(want))
		if !isSame || !strings.Contains(got, "UN （armed）") {
			t.Errorf("got\n%s\nwant, but with full-width brackets in values,\n%s", got, want)
		}
	}
}

func TestFullWidthBracketsRevealNoSecret(t *testing.T) {
	for seed := range uint64(3) {
		sheet := fullWidth.Replace(redLineSheet(seed, 6, append(markIsCut, markStays...)))
		if wantNoSecret(t, importSheet(t, sheet)); t.Failed() {
			t.Fatalf("seed %d:\n%s", seed, sheet)
		}
	}
}
