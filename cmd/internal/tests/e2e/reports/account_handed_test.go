package reports

import (
	"context"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// This file has the parts of TestAllOutputsTellOneAccount about the briefing and the exercises.

var someID = regexp.MustCompile(`kyiv|moscow|paris`)

func idsIn(names string) []string { return someID.FindAllString(strings.ToLower(names), -1) }

// happenedKinds finds who gave which answer in a line of "What happened".
var happenedKinds = map[string]*regexp.Regexp{
	"consented":    regexp.MustCompile(`^- ` + someNames + ` consented on [^,]*$`),
	"on-condition": regexp.MustCompile(`^- ` + someNames + ` consented on .*, if `),
	"vetoed":       regexp.MustCompile(`^- ` + someNames + ` vetoed it on `),
	"objected":     regexp.MustCompile(`^- ` + someNames + ` objected on `),
	"abstained":    regexp.MustCompile(`^- ` + someNames + ` abstained on `),
	"silent":       regexp.MustCompile(`^- The silence of ` + someNames + ` counts as consent`),
	"none":         regexp.MustCompile(`^- (?:No (?:further )?vote (?:on version \d )?|The vote closed with no vote recorded )from ` + someNames),
}

var (
	notCounted   = regexp.MustCompile(`This did not count| late \(`)
	someVersion  = regexp.MustCompile(`\(version (\d) of (\d)\)`)
	someFate     = regexp.MustCompile(` \((?:it had|its) [^)]*\)`)
	somePolicy   = regexp.MustCompile(`(?m)\{policy: .*$`)
	inBrackets   = regexp.MustCompile(`\([^)]*\)`)
	factOutcome  = regexp.MustCompile(`(?i)(?:Based on the moves actually made, it|Proposed by London on 1 March 2025\.)(?: It)?(?: is| has| was)? (adopted|in force|rejected|vetoed|lapsed)`)
	madeUpAnswer = regexp.MustCompile(`(?m)^- .*\bwould\b.*$`)
)

// checkBriefing compares "What happened" with the record of the moves that were made: the run without policies and faults.
func checkBriefing(t *testing.T, text string, s *model.Scenario) {
	t.Helper()
	made := playTalks(t, somePolicy.ReplaceAllString(text, "{}"), sim.Direct)
	v, want := &made.Plans[0], recordedAnswers(made)
	briefing, err := editor.ExportWithout(t.Context(), s, editor.ExportOptions{Format: "md"})
	if err != nil {
		t.Fatal(err)
	}
	content := strings.ReplaceAll(briefing.Content, "\u00a0", " ")
	_, happened, _ := strings.Cut(content, "## What happened")
	happened, _, _ = strings.Cut(happened, "\n## ")
	checkSaid(t, "the briefing", happened, made, made.EndedAt, true)
	checkTries(t, "the briefing's table", papersByParty(content), triesAt(made, made.EndedAt, true), true)
	checkNoContradiction(t, content)
	hasFaults := slices.ContainsFunc(s.Script, func(x model.Step) bool { return x.Fault != nil })
	if says := strings.Contains(content, "leaves out the scenario’s faults"); says != hasFaults {
		t.Errorf("the file has faults: %t, but the briefing says that it leaves them out: %t", hasFaults, says)
	}
	if m := factOutcome.FindStringSubmatch(happened); m == nil || strings.Replace(strings.ToLower(m[1]), "in force", "adopted", 1) != string(v.Outcome) {
		t.Errorf("the briefing does not say that the plan is %s:%s", v.Outcome, happened)
	}
	told := map[string]bool{}
	for line := range strings.Lines(happened) {
		version := someVersion.FindStringSubmatch(line)
		isEarlier := version != nil && version[1] != version[2]
		for kind, pattern := range happenedKinds {
			m := pattern.FindStringSubmatch(someFate.ReplaceAllString(line, ""))
			if m == nil || notCounted.MatchString(line) {
				continue
			}
			for _, id := range idsIn(m[1]) {
				if isEarlier && want[id] != "vetoed" { // only a veto outlasts an amendment
					continue
				}
				if isAskedAgain := slices.Contains(triesAt(made, made.EndedAt, false)[id], "stage"); isAskedAgain && kind != want[id] {
					continue
				}
				if told[id] = true; kind != want[id] {
					t.Errorf("the briefing has %s as %s, want %s:%s", id, kind, want[id], happened)
				}
			}
		}
	}
	for id, is := range want {
		if is != "none" && !told[id] {
			t.Errorf("the briefing does not tell that %s is %s:%s", id, is, happened)
		}
	}
	for _, line := range madeUpAnswer.FindAllString(happened, -1) {
		if !strings.HasPrefix(line, "- If the parties vote as assumed") {
			t.Errorf("the briefing words a move as a hypothesis: %s", line)
		}
	}
}

var papersRow = regexp.MustCompile(`\| Plan \| Kyiv \| Moscow \| Paris \|\n.*\n\|[^|]*\|([^|]*)\|([^|]*)\|([^|]*)\|`)

// papersByParty returns a line for each party, with its cell in the table of papers.
func papersByParty(briefing string) string {
	m := papersRow.FindStringSubmatch(briefing)
	if m == nil {
		return ""
	}
	return "Kyiv" + m[1] + "\nMoscow" + m[2] + "\nParis" + m[3]
}

// contradictions has pairs of sentences that a briefing must not both have of one party.
var contradictions = [][2]*regexp.Regexp{
	{regexp.MustCompile(`limits of ` + someNames + `, whose consent it does not need`), regexp.MustCompile(`(?:assumes|With) (?:consent from|the consent of) ` + someNames)},
	{regexp.MustCompile(`Ask ` + someNames + `: an objection stands`), regexp.MustCompile(`(?m)^` + someNames + `✓ (?:would )?accept`)},
}

func checkNoContradiction(t *testing.T, briefing string) {
	t.Helper()
	text := briefing + "\n" + strings.ReplaceAll(papersByParty(briefing), " ✓", "✓")
	for _, pair := range contradictions {
		for _, one := range pair[0].FindAllStringSubmatch(text, -1) {
			for _, other := range pair[1].FindAllStringSubmatch(text, -1) {
				if slices.ContainsFunc(idsIn(one[1]), func(id string) bool { return slices.Contains(idsIn(other[1]), id) }) {
					t.Errorf("the briefing has %q and %q", one[0], other[0])
				}
			}
		}
	}
}

// tellingExercise has a check that always fails, with a feedback that tells all that it can of the plan.
const tellingExercise = `title: All is told
edit: s.yaml
change: the script
parts: [script]
questions: [{id: count, ask: How many, answer: "1", points: 1}]
checks:
  - id: told
    text: The plan is withdrawn
    points: 1
    seeds: 1
    expect: [{plan: truce, outcome: withdrawn}]
    say: "{outcome} | {who} | {objectors} | {missing} | {because}"
`

// replayer gives an exercise a run that has been played, with a failed expectation.
type replayer struct{ run *sim.Report }

func (p replayer) Play(_ context.Context, games []lesson.Game) (all []lesson.Played) {
	for _, g := range games {
		r := *p.run
		s, err := scenarios.Parse(g.File, g.Text)
		r.Scenario, r.Findings = s, []sim.Finding{{}}
		all = append(all, lesson.Played{Report: &r, Err: err})
	}
	return all
}

// checkExercise compares the feedback of an exercise with the account in JSON.
func checkExercise(t *testing.T, text string, r *sim.Report, want answers, byFault bool) {
	t.Helper()
	file := &fstest.MapFile{Data: []byte(text)}
	exercise, err := exercises.Load("told", fstest.MapFS{"lesson.yaml": {Data: []byte(tellingExercise)}, "brief.md": {}, "start/s.yaml": file, "solution/s.yaml": file})
	if err != nil {
		t.Fatal(err)
	}
	files := map[string][]byte{"s.yaml": file.Data, exercises.AnswersFile: []byte("count: 1\n")}
	grade, err := lesson.GradeFiles(t.Context(), exercise, files, replayer{r}, lesson.Options{})
	if err != nil {
		t.Fatal(err)
	}
	v, feedback := &r.Plans[0], grade.Results[1].Feedback
	parts := strings.Split(feedback, " | ")
	if parts[0] != string(v.Outcome) {
		t.Errorf("an exercise finds the plan %s, want %s", parts[0], v.Outcome)
	}
	told := map[string]bool{}
	for i, kinds := range []string{"consented", "objected vetoed", "silent none kept-out on-condition"} {
		for _, id := range idsIn(inBrackets.ReplaceAllString(parts[i+1], "")) {
			if told[id] = true; !slices.Contains(strings.Fields(kinds), want[id]) {
				t.Errorf("an exercise has %s among those that are %s, want %s: %s", id, kinds, want[id], feedback)
			}
		}
	}
	for _, id := range slices.Concat(v.Tally.Consent, v.Tally.Object, v.Tally.Absent) {
		if !told[id] {
			t.Errorf("an exercise does not tell the answer of %s: %s", id, feedback)
		}
	}
	checkSaid(t, "an exercise", parts[4], r, r.EndedAt, true)
	checkNoOtherAnswer(t, "an exercise", parts[4], want, recordedAnswers(r))
	if saysFaultDecided(parts[4]) != byFault {
		t.Errorf("a fault decided: %t, but an exercise says: %s", byFault, feedback)
	}
	if v.Outcome != terms.Open && strings.Contains(parts[4], "not ended") {
		t.Errorf("the plan is %s, but an exercise says: %s", v.Outcome, feedback)
	}
}
