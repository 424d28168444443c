package page

import (
	"fmt"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// river has a veto, a crash, a reaction and an objection.
const river = `format: 2
capitals: [north, south, isle, hill]
procedure: {rule: majority, veto: [north, south], window: 5d}
plans:
  truce: {terms: {buffer: 20 km, monitors: UN}, lasts: 60d}
script:
  - {at: day 1, propose: truce, by: isle}
  - {at: day 2, veto: truce, citing: buffer, by: south}
  - {at: day 2, crash: hill, for: 3d}
  - {when: {recorded: veto}, after: 1d, amend: truce, set: {buffer: 10 km}, by: isle}
  - {at: day 4, consent: truce, by: [north, south]}
  - {at: day 6, object: truce, by: hill, reason: "Too little"}
expect: [{plan: truce, outcome: adopted}]
`

const partitionOfFive = `format: 2
capitals: [arden, bexley, corin, dover, essen]
procedure:
  rule: unanimous
  window: 7d
plans:
  strait:
    terms:
      corridor: 5 miles
      inspections: joint
script:
  - at: day 1
    propose: strait
    by: corin
  - at: day 2   # the leader is on the small side
    partition: [[arden, bexley], [corin, dover, essen]]
    for: 3d
    settle: false
  - at: day 2
    consent: strait
    by: arden
  - at: day 3
    veto: strait
    citing: corridor
    by: dover
  - when: {recorded: veto}
    after: 6h
    amend: strait
    set: {corridor: 8 miles}
    by: corin
  - when: {recorded: amend}
    after: 6h
    consent: strait
    by: [dover, essen]
  - at: day 6
    consent: strait
    by: [arden, bexley]
expect:
  - {plan: strait, outcome: adopted}
`

// offTheScreen goes through all moments, and returns those at which the window lacks the timeline or one of %d logs.
const offTheScreen = `(() => {
	const slider = document.querySelector(".track input"), flaws = [];
	for (let place = Number(slider.max); place >= 0; place--) {
		slider.value = place;
		slider.dispatchEvent(new Event("input"));
		const room = document.querySelector(".scroll").getBoundingClientRect();
		const nodes = ` + nodesOnScreen + `;
		if (nodes !== %d || document.querySelector(".plot").getBoundingClientRect().top < room.top) flaws.push(place + " (" + nodes + " logs)");
	}
	return flaws.join(", ");
})()`

func TestOneScreenHasTheTimelineAndEveryLog(t *testing.T) {
	if !browser.Installed() {
		t.Skip("NOT RUN: the first screens need Chromium")
	}
	runs := map[string]*Run{
		"river":     play(t, "river.yaml", []byte(river)),
		"partition": play(t, "partition.yaml", []byte(partitionOfFive)),
	}
	if !testing.Short() {
		for _, id := range []string{"moscow-red-line", "oval-office-rift", "one-month-truce"} {
			runs[id] = playLibrary(t, id)
		}
		for seed := range depth.Cases(uint64(20)) {
			if run := play(t, "faults.yaml", []byte(talksWithFaults(seed))); len(run.Scenario.Parties) <= 5 {
				runs[fmt.Sprint("seed-", seed)] = run
			}
		}
	}
	for name, run := range runs {
		t.Run(name, func(t *testing.T) {
			p := browser.Open(t, savePage(t, "", run), 1366, 768, false)
			if places := browser.Eval[string](p, fmt.Sprintf(offTheScreen, len(run.Scenario.Parties))); places != "" {
				t.Errorf("the timeline and the logs do not fit at these moments: %s", places)
			}
			p.MustBeClean()
		})
	}
}

func TestEntriesAndTheOutcomeAreNamedOnce(t *testing.T) {
	p := browser.Open(t, savePage(t, "", play(t, "river.yaml", []byte(river))), 1366, 768, false)
	for selector, want := range map[string]string{
		".entry-name.is-veto:not(.sr)":  "South vetoes",
		".logs li .entry-name:not(.sr)": "",
		"h1 > :not(.sr)":                "3 of 4 consented.",
		"h1":                            "Adopted. 3 of 4 consented.",
	} {
		if got := browser.Eval[string](p, textsOf(selector)); got != want {
			t.Errorf("%s is %q, want %q", selector, got, want)
		}
	}
}

func TestTheLeadSaysThatFaultsWereHarmless(t *testing.T) {
	for id, want := range map[string]bool{"oval-office-rift": true, "lost-veto": false} {
		p := browser.Open(t, savePage(t, "", playLibrary(t, id)), 1366, 768, false)
		if lead := browser.Eval[string](p, textOf(".lead")); strings.Contains(lead, "did not change the outcome") != want {
			t.Errorf("%s: the lead is %q; the faults were harmless: %t", id, lead, want)
		}
	}
}

func TestLivePageMarksWhatItHasNotObserved(t *testing.T) {
	run := play(t, "hostile.yaml", []byte(hostile))
	l := NewLive(&run.Scenario.Charter)
	addRun(l, run)
	server := httptest.NewServer(l.Handler())
	t.Cleanup(server.Close)
	p := browser.Open(t, server.URL, 1366, 768, false)
	p.Await(textOf(".machines") + `.includes("is the Raft leader")`)
	p.Await(textsOf(".plot text") + `.includes("not observed")`)
	const gap = `((area, leader) => Math.round(leader.x - area.x - area.width))(
		...["rect.unobserved", "path.leads"].map((part) => document.querySelector(part).getBBox()))`
	if px := browser.Eval[int](p, gap); px != 0 {
		t.Errorf("the leader's bar begins %d px after the time that was not observed", px)
	}
	if px := browser.Eval[float64](p, `document.querySelector("rect.unobserved").getBBox().height`); px > 5 {
		t.Errorf("the time that was not observed is an area of height %v px, want a thin line", px)
	}
	press(p, "Home")
	got := browser.Eval[string](p, textOf(".machines"))
	if !strings.Contains(got, "not being observed") || strings.Contains(got, "no Raft leader") || strings.Contains(got, "not responding") {
		t.Errorf("before the page began, it says of the nodes: %s", got)
	}
}
