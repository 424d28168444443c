package page

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

const rivalTalks = `format: 2
capitals: [north, south, isle]
procedure: {rule: majority, veto: [south], window: 5d}
plans:
  truce: {terms: {zone: wide}, lasts: 30d, steps: {retreat: {by: isle, within: 9d}}}
  peace: {terms: {zone: none}, rival_of: [truce]}
script:
  - {at: 1h, propose: truce, by: isle}
  - {at: 2h, propose: peace, by: north}
  - {at: 3h, extend: truce, for: 2d, by: isle}
  - {at: 4h, consent: truce, by: south}
  - {at: 5h, consent: truce, by: north}
  - {at: 6h, extend: retreat, for: 3d, by: isle}
`

func (p *controlPage) awaitButton(name string, isOffered bool) {
	p.Await(fmt.Sprintf(`(document.querySelector('.panel button[name=%q]:enabled') !== null) === %t`, name, isOffered))
}

func TestVetoIsOfferedOnlyToWhoHasOne(t *testing.T) {
	p := openControlsOf(t, rivalTalks)
	p.awaitButton("Object…", true)
	p.awaitButton("Veto…", false)
	p.click("capital south")
	p.click("Veto…")
	p.awaitButton("Veto as South", true)
	p.click("capital north")
	p.awaitText(".moves", "North has no veto on truce")
	p.awaitButton("Veto as North", false)
	p.click("Cancel")
	p.click("capital south")
	for range 4 {
		p.vote()
	}
	p.awaitText(".moves", "adopted")
	p.awaitButton("Veto…", false)
}

func TestARivalryShowsOnBothPlans(t *testing.T) {
	p := openControlsOf(t, rivalTalks)
	p.vote()
	p.awaitText(".moves", "Rival of peace")
	p.click("open peace")
	p.awaitText(".moves", "Rival of truce")
}

func TestThePanelAsksForTimeAndAgreesToRequests(t *testing.T) {
	p := openControlsOf(t, rivalTalks)
	want := func(got any, command string) {
		t.Helper()
		if fmt.Sprint(got) != command {
			t.Errorf("the page sent %v, want %s", got, command)
		}
	}
	p.click("Ask for more time…")
	p.click("Ask as North")
	p.awaitText(".why-not", "such as 2d")
	p.selectText("Extend by", 0, 0)
	p.keys("1d")
	p.reload()
	p.MustBeAccessible("a request for time")
	want(p.sent("Ask as North"), "{extend truce [[for 1d] [version 1] [as north]]}")

	p.vote()
	p.vote()
	p.awaitText(".requests", "truce: Isle wants to extend the vote by 2 days. The request still needs South.")
	p.MustBeAccessible("an open request")
	p.click("capital isle")
	p.awaitButton("Agree", false) // it has asked
	p.click("capital south")
	p.click("Agree")
	want(<-p.commands, "{extend truce [[for 2d] [version 1] [as south]]}")

	p.vote()
	p.vote() // the adoption ends that request
	p.Await(`document.querySelector(".requests") === null`)
	p.vote()
	p.awaitText(".requests", "Isle wants to move the deadline for “retreat” by 3 days")
	p.click("Agree")
	want(<-p.commands, "{extend retreat [[for 3d] [as south]]}")
	for _, subject := range []string{"truce", "retreat"} {
		p.click("Ask for more time…")
		p.click("subject " + subject)
		p.selectText("Extend by", 0, 0)
		p.keys("7d")
		want(p.sent("Ask as South"), "{extend "+subject+" [[for 7d] [as south]]}")
	}
}

func TestAPausedNodeDoesNotLookCrashed(t *testing.T) {
	p := openControls(t)
	at := p.later[0].Move.Time.Time()
	for _, id := range []string{"north", "south", "isle"} {
		p.live.SetStatus(id, Machine{Paused: true}, at)
	}
	p.live.SetTime(at.Add(3600e9))
	p.awaitText(".bar .trouble", "Paused: North, South, Isle.")
	p.Await(`document.querySelectorAll(".network .node.paused").length === 3 && document.querySelector(".timeline rect.paused") !== null`)
	p.awaitButton("Resume", true)
	p.awaitButton("Pause", false)
	p.awaitButton("Crash", true)
	p.awaitButton("Restart", false)
	p.awaitText(".live-state", "Live")
	if browser.Eval[bool](p.Tab, `document.querySelector("main .down") !== null`) {
		t.Error("a paused node is drawn like one that is down")
	}
	shown := browser.Eval[string](p.Tab, `document.body.innerText + document.querySelector(".timeline").textContent`)
	for _, words := range []string{"responding", "is down", "are down"} {
		if strings.Contains(shown, words) {
			t.Errorf("the page says %q:\n%s", words, shown)
		}
	}

	p.live.SetStatus("north", Machine{}, at.Add(7200e9)) // a paused node can crash
	p.awaitText(".bar .trouble", "Paused: South, Isle. North's node is down.")
	p.awaitButton("Resume", false)
}

func TestALostMoveSaysWhetherItsNodeIsPaused(t *testing.T) {
	run := play(t, "talks.yaml", []byte(rivalTalks))
	at, north := run.Scenario.Start, []string{"north"}
	l := NewLive(&run.Scenario.Charter)
	l.Move(&run.Report.Record[0])
	var notes []Note
	l.SetTyped(Typed{Notes: func([]terms.Entry) []Note { return notes }})
	for _, kind := range []model.FaultKind{model.FaultPause, model.FaultCrash} {
		notes = append(notes, Note{After: 1, At: at, Down: north, Fault: &model.Fault{Kind: kind, Capitals: north}},
			Note{After: 1, At: at, Down: north, Move: &terms.Move{Capital: "north", Verb: terms.VerbSay, Text: "Hello"}})
		l.ReadNotes()
		told, want := l.parts[len(l.parts)-1].Steps[0].Text, map[bool]string{true: "is paused", false: "is down"}[kind == model.FaultPause]
		if !strings.Contains(told, want) {
			t.Errorf("after a %s, the page says %q, want %q", kind, told, want)
		}
	}
}

// After any moves, an offered veto is accepted and no other, and an offered agreement never replaces its request.
func TestOffersFollowTheRules(t *testing.T) {
	run := play(t, "talks.yaml", []byte(rivalTalks))
	ids, seen := []string{"north", "south", "isle"}, map[terms.RequestKind]bool{}
	for seed := range uint64(max(depth.Cases(200), 40)) {
		r := rand.New(rand.NewPCG(seed, 0))
		l := NewLive(&run.Scenario.Charter)
		for i := range 3 { // the charter and both proposals
			l.Move(&run.Report.Record[i])
		}
		s := l.politics.conference.State.Clone()
		apply := func(s *terms.State, m terms.Move, by string) terms.Result {
			m.Capital, m.Number, m.Time = by, s.LastNumber(by)+1, s.Now()
			m.Conference, m.History = s.Charter().Conference, s.History()
			return s.Apply(&m)
		}
		for range 15 {
			plan, length := []string{"truce", "truce", "peace"}[r.IntN(3)], []terms.Duration{30 * terms.Minute, terms.Day}[r.IntN(2)]
			consent := terms.Move{Verb: terms.VerbConsent, Plan: plan}
			moves := []terms.Move{consent, consent, consent, {Verb: terms.VerbVeto, Plan: plan},
				{Verb: terms.VerbExtend, Plan: plan, For: length}, {Verb: terms.VerbExtend, Step: "retreat", For: length}}
			apply(s, moves[r.IntN(len(moves))], ids[r.IntN(len(ids))])
			all := offersOf(s, l.politics.words)
			for _, v := range s.Plans() {
				for _, id := range ids {
					hasVeto := v.Outcome == terms.Open && !apply(s.Clone(), terms.Move{Verb: terms.VerbVeto, Plan: v.ID}, id).Refused
					if slices.Contains(all.Plans[v.ID].VetoHolders, id) != hasVeto {
						t.Fatalf("seed %d: %s is offered a veto of %s: %t, want %t", seed, id, v.ID, !hasVeto, hasVeto)
					}
				}
			}
			open := slices.DeleteFunc(s.Requests(), func(x terms.Request) bool { return x.Ended })
			if len(all.Requests) != len(open) {
				t.Fatalf("seed %d: the page shows the requests %v, want %v", seed, all.Requests, open)
			}
			for i, x := range all.Requests {
				seen[open[i].Kind] = true
				if slices.ContainsFunc(open[i].Needs, func(id string) bool { return !slices.Contains(x.By, id) }) {
					t.Fatalf("seed %d: only %v can agree to %+v", seed, x.By, open[i])
				}
				length, err := scenarios.ReadLength(x.For)
				if err != nil || strings.HasSuffix(x.For, "m") {
					t.Fatalf("seed %d: parley extend would refuse --for %s (%v)", seed, x.For, err)
				}
				for _, id := range x.By {
					after := s.Clone()
					apply(after, terms.Move{Verb: terms.VerbExtend, Plan: open[i].Plan, Step: open[i].Step, Version: x.Version, For: length}, id)
					for _, left := range after.RequestsOn(open[i].Plan) {
						if left.Kind == open[i].Kind && len(left.Agreed) != len(open[i].Agreed)+1 {
							t.Fatalf("seed %d: when %s agrees, %+v becomes %+v", seed, id, open[i], left)
						}
					}
				}
			}
		}
	}
	if len(seen) != 3 {
		t.Errorf("the only requests were of the kinds %v", seen)
	}
}
