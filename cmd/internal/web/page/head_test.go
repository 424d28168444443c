package page

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/sim/report"
)

const talksOfFive = `format: 2
capitals: [north, south, hill, lake, isle, host]
procedure: {members: [north, south, hill, lake, isle], rule: majority, window: 5d, veto: [south]}
plans: {truce: {terms: {buffer: 20 km, toll: 12}}}
script:
  - {at: day 1, propose: truce, by: host}
`

func pageOfFive(t *testing.T, steps string) string {
	t.Helper()
	address := savePage(t, "", play(t, "five.yaml", []byte(talksOfFive+steps)))
	page, err := os.ReadFile(strings.TrimPrefix(address, "file://"))
	if err != nil {
		t.Fatal(err)
	}
	return string(page)
}

func TestAConnectedQuorumIsNotToldAsMissing(t *testing.T) {
	run := play(t, "five.yaml", []byte(talksOfFive+`  - {at: day 2, cut: [everyone, everyone], only: entries}
  - {at: day 3, consent: truce, by: [north, hill, lake]}
machines: {settle_within: 5s}`))
	if !run.Report.CannotCommit {
		t.Fatal("want a connected quorum that cannot commit")
	}
	var junit strings.Builder
	if err := report.JUnit(&junit, []report.Run{*run.forReport()}); err != nil {
		t.Fatal(err)
	}
	claim := regexp.MustCompile(`(ended|nodes) without a quorum|no Raft quorum|had no quorum|no quorum to`)
	for _, output := range []string{junit.String(), reportOf(t, run.forReport()), string(renderPage(t, "", run))} {
		if got := claim.FindString(output); got != "" {
			t.Errorf("the output that begins with %.30q says %q", output, got)
		}
	}
}

func TestAnAnswerToALostProposalIsNotToldToStopWaiting(t *testing.T) {
	page := pageOfFive(t, `  - {at: day 2, isolate: north, for: 1d}
  - {at: day 2, propose: peace, terms: {toll: 1}, by: north, retry: false}
  - {at: day 2, consent: peace, by: south}`)
	if !strings.Contains(page, "waiting for an earlier event") || strings.Contains(page, "run the step on schedule") {
		t.Error("want a step that waits, and no advice to run it without the proposal")
	}
}

func TestTheHeadNamesAWinningRivalOnce(t *testing.T) {
	page := string(renderPage(t, "", play(t, "s.yaml", []byte(`format: 2
capitals: [north, south, isle]
procedure: {rule: majority, window: day 5, silence: consent}
plans: {freeze: {terms: {line: 1}}, cede: {terms: {line: 2}, rival_of: freeze}}
script: [{propose: freeze, by: north}, {propose: cede, by: south}]`))))
	if want := `"headline":"Withdrawn. Its rival freeze was adopted.","reason":"Both plans would have passed`; !strings.Contains(page, want) {
		t.Errorf("the page lacks %s", want)
	}
}

func TestHalfAVetoIsNotToldAsMet(t *testing.T) {
	const steps = `  - {at: day 2, veto: truce, citing: [%s], by: south}
  - {at: day 3, amend: truce, set: {buffer: 10 km}, by: host}
  - {at: day 4, consent: truce, by: [north, hill, lake]}`
	for cited, want := range map[string]bool{"buffer": true, "buffer, toll": false} {
		if got := strings.Contains(pageOfFive(t, fmt.Sprintf(steps, cited)), "; it became"); got != want {
			t.Errorf("a veto of %s is told as met: %t", cited, got)
		}
	}
}

func TestSilenceIsBlamedOnlyIfItMattersWithoutTheFault(t *testing.T) {
	const steps = `  - {at: day 2, partition: [[north, hill, host], [south, lake, isle]], for: 6d}
  - {at: day 3, veto: truce, by: south}
  - {at: day 3, consent: truce, by: [north, hill]}
  - {at: day 3, %s: truce, by: lake}`
	for verb, want := range map[string]bool{"consent": false, "abstain": true} {
		page := pageOfFive(t, fmt.Sprintf(steps, verb))
		if got := strings.Contains(page, "Isle did not vote."); got != want {
			t.Errorf("with %s by Lake, the headline blames Isle: %t", verb, got)
		}
	}
}

func TestTheHeadSaysWhyAPlanFailed(t *testing.T) {
	const twoConsent = "  - {at: day 2, consent: truce, by: [north, hill]}\n"
	const veto = "  - {at: day 1 12:00, veto: truce, by: south}\n"
	for want, steps := range map[string]string{
		`South vetoed\. The voting rule was otherwise met\.`: veto + twoConsent + "  - {at: day 3, consent: truce, by: lake}",
		`Vetoed by South; the voting rule was not met\.`:     veto + twoConsent,
		`Lake set a condition that was not met`:              twoConsent + "  - {at: day 3, consent: truce, by: lake, if: {consented: isle}}",
	} {
		heads := regexp.MustCompile(`"why":"[^"]*"`).FindAllString(pageOfFive(t, steps), -1)
		if !slices.ContainsFunc(heads, regexp.MustCompile(want).MatchString) {
			t.Errorf("no head matches %q: %v", want, heads)
		}
	}
}

func TestOnlyMembersOfALaterStageVoteLater(t *testing.T) {
	const file = `format: 2
capitals: [north, south, host]
procedure: {stages: [{members: [north], rule: unanimous}, {members: [south], rule: unanimous}]}
plans: {truce: {terms: {buffer: 20 km}}}
script: [{at: day 1, propose: truce, by: host}]`
	if page := renderPage(t, "", play(t, "stages.yaml", []byte(file))); !strings.Contains(string(page), `"laterVoters":["south"]`) {
		t.Error("South is not the only capital that votes in a later stage")
	}
}

func TestTheHeadlineHasTheOverviewAndOnePlan(t *testing.T) {
	const file = `format: 2
capitals: [north, south]
procedure: {rule: unanimous, window: 2d}
plans: {a: {title: A}, b: {title: B}, c: {title: C}, d: {title: D}, e: {title: E}}
script:
  - {at: day 1, propose: a, by: north}
  - {at: day 1, propose: b, by: north}
  - {at: day 1, propose: c, by: north}
  - {at: day 1, propose: d, by: north}
  - {at: day 1, propose: e, by: north}
  - {at: day 2, consent: a, by: south}
  - {at: day 2, object: b, by: south}`
	p := browser.Open(t, savePage(t, "", play(t, "plans.yaml", []byte(file))), 1280, 800, false)
	for _, c := range []struct{ chosen, line string }{{"", `B: rejected\. .*South objected.*`}, {"a", `A: adopted\. Both consented\.`},
		{"d", `D: lapsed\. .*South.*`}} {
		chosen := c.chosen
		browser.Eval[int](p, `document.querySelector('.plan-name[data-plan="`+chosen+`"]')?.click(); 0`)
		want := `^1 of 5 plans is in force: “A”\. Rejected: “B”\. Lapsed: “C”, “D”, “E”\.\n` + c.line + `$`
		if got := strings.TrimSpace(browser.Eval[string](p, textOf("h1"))); !regexp.MustCompile(want).MatchString(got) {
			t.Errorf("with %s chosen, the headline is %q, want %q", chosen, got, want)
		}
	}
	p.Await(`document.querySelector(".verdict .badge").hidden`)
}
