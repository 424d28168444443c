package wording_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

const (
	romeHasVeto = "rule: {yes: 2}, veto: [rome], window: 5d"
	vetoZone    = "veto: truce, citing: zone, by: rome; "
	narrowZone  = "amend: truce, set: {zone: 5 km}, by: oslo; "
	restoreZone = "amend: truce, set: {zone: 10 km}, by: oslo; "
	bernAgrees  = "consent: truce, by: bern; "
	zoneAlone   = "propose: pause, terms: {zone: 10 km}, by: oslo; "
	copyTruce   = "propose: pause, terms: {zone: 10 km, notice: 2 days}, by: oslo; "
)

// playTruce plays Oslo's proposal, and then some steps that each end with a semicolon.
func playTruce(t *testing.T, procedure, steps string) *report.Run {
	t.Helper()
	return playWithFaults(t, truce(procedure, steps))
}

// playEarlierTruce is playTruce under rules version 4, in which the others can get round a veto.
func playEarlierTruce(t *testing.T, procedure, steps string) *report.Run {
	t.Helper()
	s := reporttest.Parse(t, truce(procedure, steps))
	s.Charter.Edition = 4
	return playParsed(t, s)
}

func truce(procedure, steps string) string {
	src := "format: 2\ncapitals: [oslo, rome, bern, riga]\nprocedure: {" + procedure + "}\nscript:\n" +
		"  - {propose: truce, terms: {zone: 10 km, notice: 48 hours}, by: oslo}\n"
	for step := range strings.SplitSeq(strings.TrimRight(steps, "; "), ";") {
		src += "  - {" + step + "}\n"
	}
	return src
}

// Under rules version 6, an amendment can bring a veto back in a stage that does not ask its capital.
func TestVetoThatALaterStageOverrides(t *testing.T) {
	const stages = "on_amendment: stay, stages: [{members: [oslo, rome], rule: unanimous}, {members: [oslo, bern], rule: unanimous}]"
	s := reporttest.Parse(t, truce(stages, vetoZone+narrowZone+"consent: truce, by: rome;"+restoreZone+bernAgrees))
	s.Charter.Edition = 6
	out := reporttest.Text(t, playParsed(t, s), reporttest.WideRows)
	reporttest.WantOnce(t, out, "Rome's veto stands again", "v3 is ADOPTED",
		"Veto Rome vetoed truce v1, which had the same zone, but v3 was adopted without its consent.")
}

func TestTheReportShowsThatAVetoHolds(t *testing.T) {
	run := playTruce(t, romeHasVeto, vetoZone+narrowZone+"consent: truce, by: rome;"+restoreZone+bernAgrees)
	out := reporttest.Text(t, run, reporttest.WideRows)
	if !strings.Contains(out, "Rome's veto stands again") || !strings.Contains(labelled(out, "Why"), "Rome vetoes the plan, citing zone") {
		t.Errorf("want the veto that has returned:\n%s", out)
	}
	for callers, offersCall := range map[string]bool{"": false, ", callers: [oslo]": true} {
		out := reporttest.Text(t, playTruce(t, "rule: {yes: 2}, veto: [rome]"+callers, bernAgrees), reporttest.WideRows)
		if !strings.Contains(out, "The wait ends") || strings.Contains(out, "closes the vote") != offersCall {
			t.Errorf("want a call to be offered: %t\n%s", offersCall, out)
		}
	}
}

func TestTheResultNamesWhoClosedAFailedVote(t *testing.T) {
	out := reporttest.Text(t, playTruce(t, romeHasVeto, "call: truce, by: oslo"), reporttest.WideRows)
	if !strings.Contains(labelled(out, "Why"), "Oslo closed the vote.") {
		t.Error(out)
	}
}

func TestTheResultNamesACallerBesideAFault(t *testing.T) {
	run := playTruce(t, romeHasVeto+", callers: [oslo]", bernAgrees+"crash: rome, for: 2d; veto: truce, by: rome; call: truce, by: oslo")
	out := reporttest.Text(t, run, reporttest.WideRows)
	if !strings.Contains(labelled(out, "Veto"), "Oslo closed the vote") || !strings.Contains(out, "CHANGED THE OUTCOME") {
		t.Error(out)
	}
}

func TestAMoveThatBringsBackAnEarlierVetoClearsNone(t *testing.T) {
	const steps = vetoZone + narrowZone + "veto: truce, citing: notice, by: rome; amend: truce, set: {zone: 10 km, notice: 1 day}, by: oslo;"
	out := reporttest.Text(t, playTruce(t, romeHasVeto, steps), reporttest.WideRows)
	if strings.Count(out, "Rome's veto is cleared") != 1 || !strings.Contains(out, "Rome's veto stands again") {
		t.Errorf("want only the first amendment to clear the veto:\n%s", out)
	}
}

func TestTheResultSaysHowAVetoHolderWasPassedOver(t *testing.T) {
	const sameZone = "Rome vetoed truce v1, which had the same zone. "
	without := func(version string) string {
		return "Rome has a veto, but " + version + " was adopted without its vote"
	}
	for name, c := range map[string]struct{ steps, want string }{
		"real change":   {vetoZone + narrowZone + bernAgrees, "Rome vetoed truce v1. " + without("v2") + "."},
		"value is back": {vetoZone + narrowZone + restoreZone + bernAgrees, sameZone + without("v3") + "."},
		"value is back after a compromise": {vetoZone + narrowZone + "consent: truce, by: rome;" + restoreZone + bernAgrees,
			sameZone + without("v3") + "."},
		"reworded": {"veto: truce, by: rome; amend: truce, set: {notice: 2 days}, by: oslo;" + bernAgrees,
			"Rome vetoed truce v1, which had the same terms. " + without("v2") + "."},
		"new name": {vetoZone + copyTruce + "consent: pause, by: bern", sameZone + without("pause v1") + "."},
		"new name after an objection": {"object: truce, by: rome;" + copyTruce + "consent: pause, by: bern",
			"Rome objected to truce v1, which had the same terms. " + without("pause v1") + "."},
		"value in another text": {vetoZone + narrowZone + "consent: truce, by: [rome, bern];" + zoneAlone + "consent: pause, by: bern",
			sameZone + without("pause v1") + "."},
		"later veto": {copyTruce + bernAgrees + "call: truce, by: oslo; veto: pause, by: rome", "Rome has a veto, but Oslo closed the vote without it."},
		"own call":   {bernAgrees + "call: truce, by: rome", "Rome has a veto, but closed the vote without a vote of its own."},
		"lifted":     {vetoZone + "lift: truce, by: rome;" + bernAgrees, without("v1") + "; it had lifted its veto."},
		"left":       {"leave: true, by: rome;" + bernAgrees, "Rome has a veto, but had left the talks before v1 was adopted."},
		"joined":     {bernAgrees + "at: day 9, consent: truce, by: rome", without("v1") + "; it joined the agreement later."},
		"condition": {vetoZone + "consent: truce, if: {consented: riga}, by: rome;" + bernAgrees,
			"Rome vetoed truce v1. Rome has a veto, and consented only on a condition that was not met."},
		"harmless fault": {bernAgrees + "at: day 2, crash: rome, for: 9d; at: day 3, abstain: truce, by: rome",
			without("v1") + "; the crash of Rome's node kept its abstention from counting."},
		"consent":        {vetoZone + narrowZone + bernAgrees + "consent: truce, by: rome", ""},
		"abstention":     {vetoZone + bernAgrees + "abstain: truce, by: rome", ""},
		"deciding fault": {bernAgrees + "at: day 2, isolate: rome, for: 9d; at: day 3, " + vetoZone, ""},
	} {
		t.Run(name, func(t *testing.T) {
			run := playEarlierTruce(t, romeHasVeto, c.steps)
			var plans strings.Builder
			for _, v := range run.Report.Plans {
				if err := report.WriteVotes(wording.WordsFor(run.Report), &plans, &v, nil, reporttest.WideRows); err != nil {
					t.Fatal(err)
				}
			}
			for _, out := range []string{reporttest.Text(t, run, reporttest.WideRows), plans.String()} {
				if got := labelled(out, "Veto"); got != c.want || !strings.Contains(out, "IN FORCE") {
					t.Errorf("got %q, want %q in an adopted plan", got, c.want)
				}
			}
		})
	}
}

func TestHoldersThatWerePassedOverAlikeShareASentence(t *testing.T) {
	run := playEarlierTruce(t, "rule: {yes: 2}, veto: [rome, riga], window: 5d", vetoZone+narrowZone+restoreZone+bernAgrees+"call: truce, by: bern")
	if want := "Rome and Riga have a veto, but Bern closed the vote without them."; !strings.Contains(reporttest.Text(t, run, reporttest.WideRows), want) {
		t.Errorf("the report lacks %q", want)
	}
	const want = `[{"capital":"rome","closed":"call","caller":"bern","vetoed":{"plan":"truce","version":1,"unchanged":["zone"]}},` +
		`{"capital":"riga","closed":"call","caller":"bern"}]`
	if got := adoptedWithout[json.RawMessage](t, run); string(got) != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestAHolderThatWasPassedOverIsNotSaidToHaveNoVeto(t *testing.T) {
	run := playTruce(t, "stages: [{rule: {yes: 2}}, {"+romeHasVeto+"}]", vetoZone+bernAgrees+"consent: truce, by: [oslo, bern]")
	got := labelled(reporttest.Text(t, run, reporttest.WideRows), "Why", "Veto")
	if !strings.Contains(got, "Rome had no veto when it tried") || !strings.Contains(got, "Rome has a veto in stage 2") {
		t.Error(got)
	}
}

func TestAHolderThatWasPassedOverCanConsentInALaterStage(t *testing.T) {
	run := playTruce(t, "stages: [{"+romeHasVeto+"}, {rule: {yes: 1}}]", bernAgrees+"at: day 9, consent: truce, by: rome")
	const want = "Rome has a veto in stage 1, but v1 passed that stage without its vote; it consented in a later stage."
	if got := labelled(reporttest.Text(t, run, reporttest.WideRows), "Veto"); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAnEarlierConsentIsNotWhySilenceCounted(t *testing.T) {
	run := playEarlierTruce(t, romeHasVeto+", silence: consent", vetoZone+narrowZone+"consent: truce, by: rome;"+restoreZone)
	const want = "for Rome; it had consented to version 2, but that does not count in this vote."
	if got := labelled(reporttest.Text(t, run, reporttest.WideRows), "Why"); !strings.Contains(got, want) {
		t.Errorf("%q is missing in %q", want, got)
	}
}

// typedAfter replays a run without its deadlines under an open agenda, as on a cluster, and adds some moves.
func typedAfter(run *report.Run, moves ...terms.Move) (*terms.State, []terms.Entry) {
	var played []terms.Move
	for _, e := range run.Report.Record {
		if e.Move.Verb != terms.VerbClock {
			played = append(played, e.Move)
		}
	}
	played[0].Charter = new(*played[0].Charter)
	played[0].Charter.Edition, played[0].Charter.Terms = terms.EditionOpenAgenda, nil
	last := played[len(played)-1]
	state := terms.New(terms.Options{NoHashes: true, Verify: func(*terms.Submission, []byte) bool { return true }})
	var record []terms.Entry
	for i, m := range slices.Concat(played, moves) {
		if i >= len(played) {
			m.Conference, m.History, m.Time, m.Number = last.Conference, last.History, last.Time, state.LastNumber(m.Capital)+1
		}
		record = append(record, terms.Entry{Index: uint64(i + 1), Move: m, Result: state.Apply(&m)})
	}
	return state, record
}

func TestAnExpelledHolderWasPassedOver(t *testing.T) {
	var moves []terms.Move
	for _, id := range []string{"oslo", "bern", "riga"} {
		moves = append(moves, terms.Move{Verb: terms.VerbExpel, Capital: id, Against: "rome"})
	}
	moves = append(moves, terms.Move{Verb: terms.VerbCall, Capital: "oslo", Plan: "truce", Version: 1})
	state, record := typedAfter(playTruce(t, romeHasVeto, vetoZone+bernAgrees), moves...)
	words := wording.WordsOf(state.Charter())
	for i := range record {
		words.Take(&record[i])
	}
	if data, err := json.Marshal(report.PlanJSON(words, &state.Plans()[0])); !strings.Contains(string(data), `"away":"expelled"`) {
		t.Errorf("the JSON omits the expulsion: %s, %v", data, err)
	}
	got := report.Answer(wording.WordsForCommands(state.Charter()), "RECORDED:", record, reporttest.WideRows)
	for _, want := range []string{"Rome vetoed truce v1", "Rome had a veto, but had been expelled before Oslo closed the vote"} {
		if !strings.Contains(got, want) {
			t.Errorf("%q is missing in\n%s", want, got)
		}
	}
}

func TestNoVoteWaitsForAnExpelledCapitalToReturn(t *testing.T) {
	const others = "consent: truce, by: [bern, riga];"
	for steps, want := range map[string]string{
		others:            "The vote stays open after the expulsion of Rome. The wait ends when the plan is amended or at the deadline.",
		bernAgrees:        "The wait ends when the plan is amended or at the deadline.",
		vetoZone + others: "no objection from Rome",
	} {
		run := playTruce(t, romeHasVeto, steps)
		state := terms.New(terms.Options{NoHashes: true})
		words := wording.WordsForCommands(&run.Scenario.Charter)
		take := func(m terms.Move) {
			m.Conference, m.Time = run.Scenario.Charter.Conference, run.Scenario.Start
			words.Take(&terms.Entry{Move: m, Result: state.Apply(&m)})
		}
		take(terms.Move{Verb: terms.VerbCharter, Charter: &run.Scenario.Charter})
		for _, step := range run.Scenario.Script {
			for _, id := range step.By {
				m := *step.Move
				m.Capital, m.Number = id, state.LastNumber(id)+1
				if m.Verb == terms.VerbPropose {
					m.Draft = &run.Scenario.Plans[0].Draft
				} else {
					m.Version = 1
				}
				take(m)
			}
		}
		for _, id := range []string{"oslo", "bern", "riga"} {
			take(terms.Move{Verb: terms.VerbExpel, Capital: id, Number: state.LastNumber(id) + 1, Against: "rome"})
		}
		v, _ := state.Plan("truce")
		told := words.Book.Plan(&v)
		got := strings.Join(wording.TextsOf(words.WaitLines(told, nil)), " ")
		rule := words.Rule(wording.RemainingRule(told, new(words.Book.Ballot(&v, v.Stage).Rule())))
		if !state.IsExpelled("rome") || !strings.Contains(got+rule, want) || strings.Contains(got, "to return") {
			t.Errorf("%s\nwant %q in: %s %s", steps, want, got, rule)
		}
	}
}

func TestAnAnswerSaysHowAMoveAvoidsAVeto(t *testing.T) {
	const again = "Rome vetoed truce v1, which had the same zone; to block this version, it must veto again"
	mistyped := []terms.Move{{Verb: terms.VerbVeto, Capital: "rome", Plan: "truce", Version: 1, Citing: []string{"monitors"}}}
	for name, c := range map[string]struct {
		procedure, steps string
		typed            []terms.Move
		want, not        string
	}{
		"value is back":     {romeHasVeto, vetoZone + narrowZone + restoreZone, nil, again, "REFUSED"},
		"new name":          {romeHasVeto, vetoZone + copyTruce, nil, again, "REFUSED"},
		"cited value":       {romeHasVeto, vetoZone + zoneAlone, nil, again, "REFUSED"},
		"uncited value":     {romeHasVeto, "veto: truce, citing: notice, by: rome;" + zoneAlone, nil, "pause", "vetoed"},
		"consent is needed": {"rule: unanimous", vetoZone + narrowZone + restoreZone, nil, "the same zone", "must veto"},
		"real change":       {romeHasVeto, vetoZone + narrowZone, nil, "cleared", "same"},
		"veto stands":       {romeHasVeto, vetoZone + "amend: truce, set: {notice: 1 day}, by: oslo", nil, "stands", "same"},
		"own amendment":     {romeHasVeto, vetoZone + "amend: truce, set: {notice: 1 day}, by: rome", nil, "cleared", "same"},
		"lifted":            {romeHasVeto, vetoZone + "lift: truce, by: rome;" + copyTruce, nil, "pause", "vetoed"},
		"second veto":       {romeHasVeto, vetoZone + "veto: truce, citing: notice, by: rome", nil, "so zone is no longer cited", "REFUSED"},
		"wider veto":        {romeHasVeto, vetoZone + "veto: truce, citing: [zone, notice], by: rome", nil, "VETOES", "no longer"},
		"unknown term":      {romeHasVeto, bernAgrees, mistyped, "Rome is not blocking the plan; veto again", "VETOES"},
		"still blocking":    {romeHasVeto, vetoZone, mistyped, "no term", "again"},
		"mistyped term":     {romeHasVeto, "amend: truce, set: {notise: 1 day}, by: oslo", nil, `"notise" is a new term, separate from "notice"`, "REFUSED"},
		"renamed term":      {romeHasVeto, "amend: truce, set: {notise: 1 day}, drop: notice, by: oslo", nil, "notise", "separate"},
	} {
		t.Run(name, func(t *testing.T) {
			state, record := typedAfter(playTruce(t, c.procedure, c.steps), c.typed...)
			got := report.Answer(wording.WordsForCommands(state.Charter()), "ANSWER:", record, reporttest.WideRows)
			if !strings.Contains(got, c.want) || strings.Contains(got, c.not) {
				t.Errorf("want %q, and not %q, in\n%s", c.want, c.not, got)
			}
		})
	}
}

func TestAValueThatReturnsInAStageWithoutItsVetoerIsPointedOut(t *testing.T) {
	const stages = "on_amendment: stay, stages: [{members: [oslo, rome], rule: unanimous}, {members: [oslo, bern], rule: unanimous}]"
	out := reporttest.Text(t, playEarlierTruce(t, stages, vetoZone+narrowZone+"consent: truce, by: rome;"+restoreZone+bernAgrees), reporttest.WideRows)
	if !strings.Contains(out, "→ Rome vetoed truce v1, which had the same zone\n") {
		t.Errorf("want a remark without the advice to veto again:\n%s", out)
	}
}

func TestNoAdviceToVetoAgainIfSilenceBlocks(t *testing.T) {
	const steps = vetoZone + "withdraw: truce, by: oslo; propose: truce, by: oslo"
	for window, want := range map[string]bool{"5d": true, "day 5": false} {
		run := playTruce(t, "rule: {yes: 2}, veto: [rome], window: "+window, steps)
		record := slices.DeleteFunc(run.Report.Record, func(e terms.Entry) bool { return e.Move.Verb == terms.VerbClock })
		got := report.Answer(wording.WordsForCommands(record[0].Move.Charter), "ANSWER:", record, reporttest.WideRows)
		if !strings.Contains(got, "Rome vetoed truce v1") || strings.Contains(got, "must veto again") != want {
			t.Errorf("window %s: want the advice: %t, in\n%s", window, want, got)
		}
	}
}
