package page

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
)

const southHasAVeto = `format: 2
capitals: [north, south, isle]
procedure: {rule: majority, veto: [south], window: 2d}
plans: {truce: {terms: {buffer: 20 km}, lasts: 10d}}
script:
  - {at: day 1, propose: truce, by: north}
`

// lastPlanOf returns all that the page says about the plan at the end of a run.
func lastPlanOf(t *testing.T, run *Run) string {
	f := filmOf(run)
	data, err := json.Marshal(f.Plans[len(f.Plans)-1])
	if err != nil {
		t.Fatal(err)
	}
	return oneSpaced(string(data))
}

func TestThePageNamesTheCrashOfAVetoHolder(t *testing.T) {
	for _, crash := range []string{"1h", "day 2"} { // before the veto, and after it
		got := lastPlanOf(t, playUntraced(t, southHasAVeto+`  - {at: 2h, veto: truce, citing: buffer, by: south}
  - {at: `+crash+`, crash: south, for: 5d}
  - {at: day 2, amend: truce, set: {buffer: 19 km}, by: north}
  - {at: day 2, consent: truce, by: isle}
`))
		if !strings.Contains(got, "adopted without its vote; the crash of South's node") {
			t.Errorf("crash at %s: %s", crash, got)
		}
	}
}

func TestEachOutputShowsTheVotesOnAnExtension(t *testing.T) {
	oldRules := strings.Replace(southHasAVeto, "format: 2", "format: 1", 1) // today a veto holder must answer an extension
	run := playUntraced(t, oldRules+`  - {at: day 1, consent: truce, by: [south, isle]}
  - {at: day 2, extend: truce, for: 5d, by: [north, south, isle]}
  - {at: day 3, extend: truce, for: 5d, by: [north, isle]}
  - {at: day 17, say: Done, by: north}
`)
	played := run.forReport()
	var printed, votes strings.Builder
	if err := report.Text(&printed, played, report.Options{}); err != nil {
		t.Fatal(err)
	}
	if err := report.WriteVotes(wording.WordsFor(played.Report), &votes, &played.Report.Plans[0], nil, report.Options{}); err != nil {
		t.Fatal(err)
	}
	for name, got := range map[string]string{"run": printed.String(), "plan": votes.String(), "page": lastPlanOf(t, run)} {
		for _, want := range []string{
			"Extended until day 15 at the request of North, South and Isle.",
			"Extended until day 20 at the request of North and Isle.",
			"South had a veto on the plan, but did not ask for 1 of the 2 extensions.",
		} {
			if strings.Count(oneSpaced(got), want) != 1 {
				t.Errorf("%s does not say %q once:\n%s", name, want, got)
			}
		}
	}
	if !strings.Contains(oneSpaced(votes.String()), "These are the votes on the adoption") {
		t.Errorf("the table of votes is not tied to the adoption:\n%s", &votes)
	}
}
