package reports

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/bubble"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

var accountCapitals = []string{"kyiv", "london", "moscow", "paris"}

// randomTalks returns a scenario with policies and silence, and the lines that add faults to its script.
// Its policies take fixed times, so a test can tell what must be.
func randomTalks(seed uint64) (text, faults string) {
	r := rand.New(rand.NewPCG(seed, 61))
	one := func(all ...string) string { return all[r.IntN(len(all))] }
	voter := func() string { return one("kyiv", "moscow", "paris") }
	text = "format: 2\nscenario: s\nstart: 2025-03-01\nhorizon: 20d\ncapitals:\n  london: {}\n"
	for _, id := range []string{"kyiv", "moscow", "paris"} {
		limits := one("", "", "", "red_lines: [{troops: many}], ", "needs: [{troops: none}], ", "otherwise: silence, ", "otherwise: abstain, ")
		text += fmt.Sprintf("  %s: %s\n", id, one("{}", fmt.Sprintf("{policy: {%sreplies_in: %dh}}", limits, 5+r.IntN(60))))
	}
	stage := func(name, members, rule string) string {
		return fmt.Sprintf("{name: %s, members: [%s], rule: %s, window: 3d%s%s}", name, members, rule, one("", ", silence: consent"),
			one(", decides: when-won", ", decides: at-close"))
	}
	all := func() string {
		return stage("all", "kyiv, moscow, paris", one("unanimous", "consensus", "{yes: 2}", "{yes: 1, no_objection_from: moscow}"))
	}
	text += "terms: {troops: {choice: [many, few, none]}}\n" +
		"procedures: {talks: {stages: [" + one(all(), all(), stage("first", "paris", "unanimous")+", "+stage("second", one("kyiv, moscow", "kyiv, moscow, paris"), "unanimous")) + "]}}\n" +
		"plans: {truce: {terms: {troops: many}" + one("", ", lasts: 5d", ", collapses_after: 1, steps: {law: {by: kyiv, within: 6d}}") + "}}\n" +
		"script:\n  - {at: 0h, propose: truce, by: london}\n"
	for hour := 2; hour < 100; hour += 1 + r.IntN(40) {
		move := one("consent: truce", "consent: truce", "consent: truce", "consent: truce", "object: truce", "veto: truce", "abstain: truce",
			"consent: truce, if: {consented: london}", "amend: truce, set: {troops: "+one("few", "none")+"}, consents: false")
		by := voter()
		text += fmt.Sprintf("  - {at: %dh, %s, by: %s}\n", hour, move, by)
		if saysNo := move == "object: truce" || move == "veto: truce"; saysNo && r.IntN(2) == 0 {
			text += fmt.Sprintf("  - {at: %dh15m, lift: truce, by: %s}\n", hour, by)
		}
	}
	if strings.Contains(text, "law:") {
		text += "  - {at: 5d, do: law, by: kyiv}\n"
	}
	for _, id := range r.Perm(3)[:[]int{0, 1, 1, 1, 1, 2}[r.IntN(6)]] {
		from, who := 1+r.IntN(60), []string{"kyiv", "moscow", "paris"}[id]
		kind := r.IntN(2)
		faults += fmt.Sprintf("  - {at: %dh30m, %s: %s}\n", from, []string{"crash", "isolate"}[kind], who)
		if r.IntN(4) > 0 {
			faults += fmt.Sprintf("  - {at: %dh30m, %s: %s}\n", from+1+r.IntN(200), []string{"restart", "heal"}[kind], who)
		}
	}
	return text, faults
}

func playTalks(t *testing.T, text string, on sim.Backend) *sim.Report {
	t.Helper()
	s, err := scenarios.Parse("s.yaml", []byte(text))
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	r, err := sim.PlayVariant(t.Context(), s, sim.Options{On: on})
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	return r
}

// answers has the kind of each capital's answer, as JSON writes it.
type answers map[string]string

// recordedAnswers works out from the record alone, and without package account, what each party has answered.
func recordedAnswers(r *sim.Report) answers {
	v, moves, counted, over := &r.Plans[0], map[string]terms.Move{}, map[string]bool{}, false
	for _, e := range r.Record {
		if !e.Result.Refused && !over && e.Move.Plan == v.ID && e.Move.Verb != terms.VerbDo && (v.DecidedAt == 0 || e.Move.Time <= v.DecidedAt) {
			if moves[e.Move.Capital] = e.Move; e.Move.Verb == terms.VerbAmend {
				moves, counted = map[string]terms.Move{}, map[string]bool{}
			}
		}
		for _, x := range e.Result.Events {
			over = over || x.Kind == terms.EventDecided
			if x.Kind == terms.EventStageOpened {
				for _, id := range x.Capitals {
					delete(moves, id)
					delete(counted, id)
				}
			}
			if x.Tally != nil && x.Version == v.Version {
				for _, id := range x.Tally.Consent {
					counted[id] = true
				}
			}
		}
	}
	want := answers{}
	for _, id := range []string{"kyiv", "moscow", "paris"} {
		m := moves[id]
		switch want[id] = map[terms.Verb]string{terms.VerbConsent: "consented", terms.VerbObject: "objected", terms.VerbAbstain: "abstained"}[m.Verb]; {
		case slices.ContainsFunc(v.Vetoes, func(x terms.VetoView) bool { return x.Capital == id }):
			want[id] = "vetoed"
		case m.If != nil: // London is never asked, so it never consents
			want[id] = "on-condition"
		case want[id] == "" && counted[id]:
			want[id] = "silent"
		case want[id] == "":
			want[id] = "none"
		}
	}
	return want
}

// jsonAccount is what JSON has of the account of a plan.
type jsonAccount struct {
	Outcome   string
	DecidedBy string `json:"decided_by"`
	Because   []struct{ Text string }
	Answers   []struct{ Capital, Answer, By, Fault string }
}

func (p *jsonAccount) answers() answers {
	all := answers{}
	for _, a := range p.Answers {
		all[a.Capital] = a.Answer
	}
	return all
}

func fromJSON[T any](t *testing.T, v any) (out T) {
	t.Helper()
	b, err := json.Marshal(v)
	if raw, is := v.(string); is {
		b = []byte(raw)
	}
	if err == nil {
		err = json.Unmarshal(b, &out)
	}
	if err != nil {
		t.Fatal(err)
	}
	return out
}

// checkJSON checks the account of a run's JSON against its record, and against the run without faults.
func checkJSON(t *testing.T, got *jsonAccount, r, faultless *sim.Report, recorded answers, hasFaults bool) {
	t.Helper()
	v, ideal := &r.Plans[0], &faultless.Plans[0]
	for id, is := range got.answers() {
		hasNone := recorded[id] == "none" || recorded[id] == "silent"
		isLost := slices.ContainsFunc(r.Waits, func(x sim.Wait) bool {
			return x.Capital == id && !x.Ended && x.Verb == terms.VerbVeto && x.Fate.IsKeptOut() && x.Fate.Made <= v.DecidedAt && slices.Contains(slices.Concat(v.Tally.Consent, v.Tally.Absent), id)
		})
		if is != recorded[id] && (is != "kept-out" || !hasNone || !hasFaults) || hasNone && isLost && is != "kept-out" {
			t.Errorf("JSON has %s as %s, and the record as %s; its veto was lost: %t", id, is, recorded[id], isLost)
		}
		if name := r.Scenario.Charter.Name(id); recorded[id] == "silent" && regexp.MustCompile(name+`[A-Za-z, ]* consented`).MatchString(fmt.Sprint(got.Because)) {
			t.Errorf("JSON calls the silence of %s a consent: %v", id, got.Because)
		}
	}
	state := func(v *terms.PlanView) string {
		switch {
		case v.Outcome == terms.Open:
			return "open"
		case v.Agreement == nil:
			return "failed"
		}
		return fmt.Sprint(v.Agreement.Status, v.Terms)
	}
	endsSooner := v.Agreement != nil && ideal.Agreement != nil && v.Agreement.Until != 0 && v.Agreement.Until.Sub(v.Agreement.Since) < ideal.Agreement.Until.Sub(ideal.Agreement.Since)
	bindsOthers := v.Agreement != nil && ideal.Agreement != nil && !maps.Equal(ties(v.Agreement), ties(ideal.Agreement))
	if differs := state(v) != state(ideal) || endsSooner || bindsOthers; differs != (got.DecidedBy == "fault") || !hasFaults && got.DecidedBy != "parties" {
		t.Errorf("JSON says that it was decided by %q; it is %s, and without faults %s", got.DecidedBy, state(v), state(ideal))
	}
}

// ties says of each capital that an agreement has bound whether it stays bound.
func ties(a *terms.Agreement) map[string]bool {
	stays := map[string]bool{}
	for _, exit := range a.Out {
		stays[exit.Capital] = false
	}
	for _, id := range a.Bound {
		stays[id] = !slices.ContainsFunc(a.Leaving, func(exit terms.Exit) bool { return exit.Capital == id })
	}
	return stays
}

// classKinds has the kinds of answer that each word of a class can stand for.
var classKinds = map[string]string{"accepts": "consented", "accepts if …": "on-condition", "says no": "objected vetoed", "abstains": "abstained",
	"silent, which counts as consent": "silent", "did not vote": "none", "no vote yet": "none", "was not asked": "none", "is asked again": "none",
	"was not needed to decide the vote": "none",
	"cast a vote that did not count":    "none", "only lifted its objection or veto": "none",
	"voted only in an earlier stage": "none", "voted only on an earlier version": "none", "holds back": "none"}

// TestAllOutputsTellOneAccount checks that, for one record, all outputs give each party the same
// answer, and the plan the same outcome and cause. It also reads each of their sentences: see checkSaid.
func TestAllOutputsTellOneAccount(t *testing.T) {
	bubble.EnableSeed()
	runs, seen := depth.Cases(uint64(300)), map[string]int{}
	if testing.Short() {
		runs = 10
	}
	for seed := range runs {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { checkAllOutputs(t, seed, seen) })
	}
	if seen["run"] < int(runs) || testing.Short() {
		return // too few seeds have run to show every kind
	}
	for _, kind := range []string{"consented", "on-condition", "objected", "vetoed", "abstained", "silent", "none", "kept-out", "parties", "fault"} {
		if isRare := kind == "on-condition"; seen[kind] == 0 && (!isRare || depth.IsFull()) {
			t.Errorf("no run has %s: %v", kind, seen)
		}
	}
}

// checkAllOutputs plays one random scenario, and counts the kinds of answer and of cause that it sees.
func checkAllOutputs(t *testing.T, seed uint64, seen map[string]int) {
	seen["run"]++
	text, faults := randomTalks(seed)
	r := playTalks(t, text+faults, sim.Virtual)
	run, v, recorded := report.Run{Scenario: r.Scenario, Seed: r.Seed, On: r.On, Report: r}, &r.Plans[0], recordedAnswers(r)
	told := &fromJSON[struct{ Plans []jsonAccount }](t, report.JSON([]report.Run{run})).Plans[0]
	checkJSON(t, told, r, playTalks(t, text, sim.Direct), recorded, faults != "")
	want, byFault := told.answers(), told.DecidedBy == "fault"

	var full, rows, quiet, plans strings.Builder
	wide, cluster := report.Options{Width: 1000}, wording.WordsForCommands(&r.Scenario.Charter)
	for i := range r.Record {
		cluster.Take(&r.Record[i])
	}
	story := run
	story.Verbose = true
	for _, err := range []error{report.Text(&full, &story, wide), report.Text(&rows, &run, wide),
		report.Summary(&quiet, &run, wide), report.WritePlans(cluster, &plans, r.Plans, nil, wide)} {
		if err != nil {
			t.Fatal(err)
		}
	}
	_, ending, _ := strings.Cut(full.String(), "\nResult ")
	ending, _, _ = strings.Cut(strings.Replace(ending, "\nVotes", "\n     ", 1), "\nLogs ")
	inRun := new(*v)
	if v.Outcome == terms.Open && v.Closes != 0 && v.Closes <= r.EndedAt { // the record alone does not show that
		inRun.Outcome = "undecided"
	}
	checkSentences(t, "run", ending, inRun, want, recorded)
	checkSentences(t, "plans", plans.String(), v, recorded, recorded)
	var votes strings.Builder
	_ = report.WriteVotes(cluster, &votes, v, nil, wide) // a Builder does not fail
	checkVoteTable(t, "plan", votes.String(), v, recorded)
	shown, live := pageMoments(t, r, ""), liveMoments(t, r)
	top := checkTop(t, "the page", shown, inRun, want)
	checkTop(t, "the live page", live, v, recorded)
	for _, step := range report.Captions(&run) {
		text := step.Text
		for _, l := range step.Lines {
			text += "\n" + l.Text
		}
		at := step.At
		if events := r.Timeline[step.Item].Events; len(events) > 0 { // without a quorum, a deadline is recorded later than it passed
			at = events[len(events)-1].Time
		}
		checkSaid(t, "a step of run", text, r, at, true)
	}
	checkSaid(t, "run", ending, r, r.EndedAt, true)
	checkSaid(t, "--quiet", quiet.String(), r, r.EndedAt, true)
	for _, reason := range told.Because {
		checkSaid(t, "JSON", reason.Text, r, r.EndedAt, true)
	}
	checkSaid(t, "plans", plans.String(), r, r.EndedAt, false)
	checkMoments(t, "the page", shown, r, true)
	checkMoments(t, "the live page", live, r, false)
	for output, says := range map[string]bool{
		"run":      strings.Contains(ending, "CHANGED THE OUTCOME"),
		"the rows": strings.Contains(rows.String(), "CHANGED THE OUTCOME"),
		"--quiet":  becauseOfFault.MatchString(quiet.String()),
		"the page": namesFault.MatchString(top.Headline) && saysFaultDecided(top.Reason),
	} {
		if says != byFault {
			t.Errorf("%s says that a fault decided: %t, but JSON: %t", output, says, byFault)
		}
	}
	if lines := strings.Count(quiet.String(), "\n"); told.DecidedBy == "parties" && !r.NoQuorum && lines > 1 {
		t.Errorf("no fault decided, but --quiet has %d lines:\n%s", lines, &quiet)
	}
	for _, a := range told.Answers {
		card := top.Parties[slices.IndexFunc(top.Parties, func(p recap.Party) bool { return p.ID == a.Capital })]
		if (a.Fault != "") != (card.Fault != "") || (a.By == "policy") != strings.Contains(card.Detail, "automatic") {
			t.Errorf("JSON has %+v, but the card %+v", a, card)
		}
		seen[a.Answer]++
	}
	class := recap.Follow(r.Scenario, r.Record).Now
	class.At = int64(r.EndedAt.Sub(r.Scenario.Start))
	checkMoments(t, "a class", []recap.Moment{class}, r, false)
	for _, p := range class.Parties {
		hasJoined := p.Word == "accepts" && v.Agreement != nil && slices.Contains(v.Agreement.Bound, p.ID) && recorded[p.ID] != "silent"
		if !strings.Contains(classKinds[p.Word], recorded[p.ID]) && !hasJoined {
			t.Errorf("a class has %q for %s, want %s", p.Word, p.ID, recorded[p.ID])
		}
	}
	version, anyArrived := pageMoments(t, r, "london"), slices.ContainsFunc(r.Waits, func(x sim.Wait) bool { return x.Ended })
	if all := fmt.Sprint(version); strings.Contains(all, "red line") || namesLostAnswer.MatchString(all) && !anyArrived {
		t.Errorf("London's version tells a secret: %s", all)
	}
	checkMoments(t, "London's version", version, r, false)
	checkBriefing(t, text, r.Scenario)
	checkExercise(t, text+faults, r, want, byFault)
	checkWhy(t, r, text+faults, byFault, seed%10 == 0)
	if seen[told.DecidedBy]++; t.Failed() {
		t.Logf("\n%s%s\n%s", text, faults, &full)
	}
}
