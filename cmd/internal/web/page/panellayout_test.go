package page

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

const lateTalks = `format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous, window: 5d}
plans:
  truce: {terms: {zone: wide}}
script:
  - {at: %[1]dh, propose: truce, by: isle}
  - {at: %[1]dh5m, veto: truce, by: south}
`

// leadInShare is the part of a capital's line that lies left of the first move.
const leadInShare = `(() => {
	const line = document.querySelector(".timeline path.lane").getBoundingClientRect();
	const moves = [...document.querySelectorAll(".timeline .move")].map((el) => el.getBoundingClientRect());
	return (Math.min(...moves.map((box) => box.x + box.width / 2)) - line.x) / line.width;
})()`

func TestTheTimeBeforeTheFirstMoveTakesAtMostATenth(t *testing.T) {
	const seed = 1
	r := rand.New(rand.NewPCG(seed, 0))
	hours := 1 + r.IntN(200)
	p := openControlsOf(t, fmt.Sprintf(lateTalks, hours))
	check := func(when string) {
		browser.Eval[int](p.Tab, twoFrames)
		if share := browser.Eval[float64](p.Tab, leadInShare); share <= 0 || share > 0.1 {
			t.Errorf("seed %d, %s: the first move is at %.2f of the axis, want the first tenth", seed, when, share)
		}
	}
	check("after one move")
	p.vote()
	check("after two moves")

	at := p.live.charter.Start.Add(terms.Duration(1 + r.IntN(hours*3600-1)))
	north := []string{"north"}
	crash := Note{After: 1, At: at, Ended: at, Down: north}
	crash.Fault = &model.Fault{Kind: model.FaultCrash, Capitals: north}
	p.live.SetTyped(Typed{Notes: func([]terms.Entry) []Note { return []Note{crash} }})
	p.Await(`document.querySelector(".timeline .down") !== null`)
	check("with an earlier crash")
}

const threePlans = `format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous, window: 5d}
plans:
  swap: {terms: {count: fifty, place: bridge, escort: medics, lists: daily}}
  aid: {terms: {road: open, convoys: ten, checks: joint, fuel: allowed}}
  truce: {terms: {zone: wide, posts: six, monitors: drones}}
script:
  - {at: 1h, propose: swap, by: isle}
  - {at: 2h, consent: swap, by: north}
  - {at: 3h, consent: swap, by: south}
  - {at: 4h, propose: aid, by: isle}
  - {at: 5h, consent: aid, by: north}
  - {at: 6h, consent: aid, by: south}
  - {at: 7h, propose: truce, by: isle}
  - {at: 8h, consent: truce, by: north}
  - {at: 9h, consent: truce, by: south}
`

func TestTheTermsOfThreePlansAreNotClipped(t *testing.T) {
	const hidden = `((el) => el.scrollHeight - el.clientHeight)(document.querySelector(%q))`
	p := openControlsOf(t, threePlans)
	for _, term := range []string{"road: open", "zone: wide"} {
		p.vote()
		p.awaitText(".standing", term)
		for _, part := range []string{".standing", ".panel .step-form", ".panel"} {
			if px := browser.Eval[int](p.Tab, fmt.Sprintf(hidden, part)); px > 0 {
				t.Errorf("with %q in force, %d px of %s are hidden", term, px, part)
			}
		}
	}
}

func TestTheRulerNamesTheDayOfTheFirstMove(t *testing.T) {
	p := openControlsOf(t, "start: 2030-03-01T23:00:00Z\n"+fmt.Sprintf(lateTalks, 24))
	p.Await(`document.querySelector(".timeline .move") !== null`)
	labels := browser.Eval[string](p.Tab, "String("+textsOf(".plot text.faint")+")")
	if !strings.Contains(labels, "2 March") {
		t.Errorf("the timeline says %q, want 2 March", labels)
	}
}
