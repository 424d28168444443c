package wording_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

func TestTheLastLineNamesTheFirstDifference(t *testing.T) {
	dated := "horizon: 20d\n" + strings.Replace(reporttest.ProposedTruce, "20 km}", "20 km}, starts: day 3, lasts: day 4", 1) +
		"  - {at: day 2, consent: truce, by: [north, south]}\n"
	for fault, want := range map[string]string{
		"{at: day 1 12:00, crash: south, for: 4d}": "because the crash of South's node delayed South's consent",
		"{at: day 2 12:00, crash: [north, south]}": "kept the agreement's entry into force from being recorded",
	} {
		got := reporttest.Text(t, reporttest.PlayOnMachines(t, dated+"  - "+fault+"\n"), report.Options{Width: 300})
		lines := strings.Split(strings.TrimSpace(got), "\n")
		if !strings.Contains(lines[len(lines)-1], want) {
			t.Errorf("%s: the last line lacks %q:\n%s", fault, want, got)
		}
	}
}

func TestACauseSaysThatAnotherLeaderIsHit(t *testing.T) {
	got := reporttest.Text(t, reporttest.PlayOnMachines(t, `format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous, window: 3d}
plans:
  truce: {lasts: 5d}
  peace: {requires: {plan: truce, is: in-force}, starts: 3d}
script:
  - {at: day 1, crash: north, for: 1d1m}
  - {at: day 1, propose: truce, by: north}
  - {at: day 2, consent: truce, by: [south, isle]}
  - {when: {plan: truce, is: adopted}, after: 1d, propose: peace, by: isle}
  - {at: day 3 12:00, crash: leader, for: 2d}
  - {at: day 4, consent: peace, by: [north, south]}
`), report.Options{Width: 300})
	if strings.Count(got, "changed which node a fault of the leader hits") != 2 {
		t.Errorf("the cause, or the last line, does not say that the leader differs:\n%s", got)
	}
}

func TestTheLastDayOfAnAgreementWithoutTheFault(t *testing.T) {
	dated := "horizon: 20d\n" + strings.Replace(reporttest.ProposedTruce, "20 km}", "20 km}, starts: day 3, lasts: day 4", 1) +
		"  - {at: day 1 12:00, crash: south, for: 4d}\n  - {at: day 2, consent: truce, by: [north, south]}\n"
	got := reporttest.Text(t, reporttest.PlayOnMachines(t, dated), report.Options{Width: 300})
	if !strings.Contains(got, "would have been in force from day 3 until day 4.") {
		t.Errorf("the agreement's last day is not day 4:\n%s", got)
	}
}

func TestACauseInARequiredPlanBlamesNoHarmlessDelay(t *testing.T) {
	got := reporttest.Text(t, reporttest.PlayOnMachines(t, `format: 2
capitals: [north, south, west]
procedure: {rule: majority, veto: [west], window: 4d}
plans: {truce: {terms: {buffer: 20 km}}, aid: {requires: truce}}
script:
  - {at: day 1, propose: truce, by: north}
  - {at: day 1, propose: aid, by: south}
  - {at: day 1 12:00, crash: west, for: 1d}
  - {at: day 2, veto: truce, citing: buffer, by: west}
  - {at: day 2, consent: aid, by: [north, west]}
  - {at: day 3 06:00, crash: north, for: 2d}
  - {when: {recorded: veto}, after: 1d, amend: truce, set: {buffer: 10 km}, by: north}
  - {at: day 4, consent: truce, by: [south, west]}
`), report.Options{Width: 300})
	if strings.Count(got, "changed the outcome of truce, and thereby of this plan") != 2 {
		t.Errorf("the cause, or the last line, does not name the required plan:\n%s", got)
	}
}

func TestACauseInASuccessorBlamesNoHarmlessDelay(t *testing.T) {
	got := reporttest.Text(t, reporttest.PlayOnMachines(t, `format: 2
capitals: {upland: {policy: {replies_in: 2h}}, coast: {}, delta: {policy: {red_lines: [{curfew: none}]}}}
horizon: 7d
script:
  - {propose: night, terms: {curfew: early}, lasts: 3d, by: coast}
  - {at: 3h, propose: week, terms: {curfew: none}, replaces: night, lasts: 9d, by: coast}
  - {at: 4h, partition: [[upland], [coast], [delta]], for: 6d}
  - {at: 6h, amend: week, set: {curfew: late}, by: coast}
`), report.Options{Width: 300})
	if strings.Count(got, "changed the outcome of week, and thereby of this plan") != 2 {
		t.Errorf("the cause, or the last line, does not name the successor:\n%s", got)
	}
}

func TestAMoveThatCannotBearOnAPlanIsNotItsCause(t *testing.T) {
	for _, second := range []string{"6s", "10s"} {
		got := reporttest.Text(t, reporttest.PlayOnMachines(t, reporttest.Consenting+`  - {at: 0s, isolate: b, for: 25s}
  - {at: 5s, propose: food, by: a}
  - {at: `+second+`, propose: fuel, by: a}
  - {at: 7s, crash: c, for: 25s}
`), report.Options{Width: 300})
		reporttest.WantOnce(t, got, "food in force with C bound, and B not bound, because a partition prevented B's consent")
		if strings.Contains(got, "delayed A's proposal") {
			t.Errorf("the proposal of another plan is the cause:\n%s", got)
		}
	}
}
