package wording_test

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

func TestAFateIsToldAsItIs(t *testing.T) {
	const fallback = "when: {plan: truce, is: failed}, after: "
	for _, c := range []struct {
		file       string
		edits      []string
		has, lacks string // patterns
	}{
		{"a-named-version-waits-for-its-stage", nil, "truce rejected", "REFUSED"},
		{"named-version-waits", nil, "truce in force", "is due|is waiting"},
		{"answer-to-lost-amendment-is-called-late", nil, `depended on Isle's amendment \(.*:10\)`, "too late|came after|schedule this step before"},
		{"confirmation-does-not-wait", nil, `(?s)waiting for North's completion report \(.*:11\).*Isle +confirms`, "confirms.*REFUSED"},
		{"counted-consent-is-called-not-recorded", nil, "truce in force", "not recorded"},
		{"end-of-one-fault-shifts-blame", nil, "(?s)another fault is still active.*because slow links kept .* from counting", "crash of Paris|01:00 .*all links heal"},
		{"long-path-blames-harmless-loss", nil, "because cut links kept .* from counting", "because.*lossy|CHANGED.*lossy"},
		{"fallback-consent-binds-to-vetoed-text", nil, "Version 2 was adopted", "Adopted on"},
		{"fallback-consent-binds-to-vetoed-text", []string{fallback + "1d", "at: 5d", fallback + "2d", "at: 6d", fallback + "3d", "at: 7d"},
			"Version 2 was adopted", "Adopted on"},
		{"leaders-veto-is-withheld", nil, `(?s)never happened because it waited for Hill's amendment \(.*:10\).*waits: false`, "from counting|because of a fault"},
		{"leaders-veto-is-withheld", []string{"by: north}", "by: north, waits: false}"}, "truce rejected|truce vetoed", "is due|is waiting"},
		{"refused-proposal-hides-no-amendment", nil, "Version 2 was adopted", "Adopted on"},
		{"needless-proposal", nil, "q in force", "is due|is waiting"},
		{"named-version-in-two-stages", nil, "p rejected", "veto of .* is waiting"},
		{"named-version-in-a-fallback", nil, "B +consent to q is waiting for A's proposal", "waiting for E"},
		{"crashed-node-does-not-wait", nil, "p lapsed", "ADOPTED"},
		{"veto-misses-its-stage", nil, "voting in its stage has closed", "REFUSED: it depended"},
		{"veto-misses-its-stage", []string{"- {at: 12h, isolate", "#", "- {at: 4d, crash", "#"}, "pause lapsed", "perhaps"},
		{"objector-is-said-to-have-consented", nil, "for South: its objection depended", "kept its consent|(?s:waits: false.*waits: false)"},
	} {
		src, err := os.ReadFile("../../testdata/fates/" + c.file + ".yaml")
		if err != nil {
			t.Fatal(err)
		}
		file := strings.NewReplacer(c.edits...).Replace(string(src))
		run := reporttest.RunOfText(t, file, sim.Virtual)
		run.Verbose = true
		got := reporttest.Unwrapped(t, run)
		warnings, _ := report.Warnings(run, []byte(file))
		for _, w := range warnings {
			got += w.Text + "\n" + w.Cure + "\n"
		}
		if !regexp.MustCompile(c.has).MatchString(got) || regexp.MustCompile(c.lacks).MatchString(got) {
			t.Errorf("%s: want %q, and not %q:\n%s", c.file, c.has, c.lacks, got)
		}
	}
}
