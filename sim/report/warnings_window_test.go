package report_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

// printedFor plays a file, and returns its report in a terminal of 80 columns, followed by the advice of its warnings.
func printedFor(t *testing.T, file string, verbose bool) (*report.Run, string) {
	t.Helper()
	r := reporttest.PlayWritten(t, file, false)
	run := &report.Run{Scenario: r.Scenario, Report: r, Source: file, Verbose: verbose}
	out := reporttest.Text(t, run, report.Options{Width: 80})
	warnings, _ := report.Warnings(run, []byte(file))
	for _, w := range warnings {
		out += w.Cure + "\n"
	}
	return run, out
}

// vetoStory returns a random file in which South vetoes a plan, North amends it, and the others consent.
func vetoStory(seed uint64) string {
	r := rand.New(rand.NewPCG(seed, 0))
	pick := func(all ...string) string { return all[r.IntN(len(all))] }
	file := pick("format: 1\n", "format: 2\n") + "capitals: [north, south, isle]\n"
	if rule := pick("", "", "unanimous", "unanimous, decides: at-close", "majority, veto: [south]"); rule != "" {
		file += "procedure: {rule: " + rule + pick("", "", ", window: 2d", ", window: 5d") + "}\n"
	}
	proposal := "propose: truce, terms: {buffer: 20 km}, by: north"
	if r.IntN(2) == 0 {
		file, proposal = file+"plans: {truce: {terms: {buffer: 20 km}}}\n", "propose: truce, by: north"
	}
	file += "script:\n"
	day, timedShare := 0, r.IntN(3)
	for _, step := range []string{proposal, pick("consent: truce, by: isle", "say: Wait, by: isle"),
		"veto: truce, citing: buffer, by: south", "amend: truce, set: {buffer: 5 km}, by: north",
		"consent: truce, by: [south, isle]"} {
		if r.IntN(2) < timedShare {
			day += []int{2, 2, 4, 6}[r.IntN(4)]
			step = fmt.Sprintf("at: day %d, %s", min(day, 29), step)
		}
		file += "  - {" + step + "}\n"
	}
	return file
}

var advisedLine = regexp.MustCompile(`"(format|procedure|window|decides): [^"\n]+"`)

// afterAdvice writes the lines that an output quotes into a file.
func afterAdvice(file, out string) string {
	for _, m := range advisedLine.FindAllStringSubmatch(out, -1) {
		line, key := strings.Trim(m[0], `"`), m[1]
		written := regexp.MustCompile(key + `: [^,}]+`)
		switch {
		case strings.Contains(file, line):
		case key == "format" || key == "procedure":
			file = line + "\n" + file
		case written.MatchString(file):
			file = written.ReplaceAllString(file, line)
		default:
			file = strings.Replace(file, "procedure: {", "procedure: {"+line+", ", 1)
		}
	}
	return file
}

func TestFollowingTheAdviceGivesTheStoryThatWasMeant(t *testing.T) {
	stories, advised := max(150, depth.Cases(1000)), 0
	for seed := range uint64(stories) {
		file, verbose := vetoStory(seed), seed%3 == 0
		run, out := printedFor(t, file, verbose)
		isFormat2 := run.Scenario.AnswersKeepText
		// Only with a longer window can it turn out that the last vote closes the stage.
		for round := 0; round < 2 && run.Report.Moves.Refused > 0; round++ {
			file = afterAdvice(file, out)
			run, out = printedFor(t, file, verbose)
			advised++
		}
		plan := run.Report.Plans[0]
		if plan.Outcome != terms.Adopted || plan.Version != 2 || run.Report.Moves.Refused > 0 {
			t.Fatalf("seed %d: the advice has not helped\n%s\n%s", seed, file, out)
		}
		if run.Scenario.AnswersKeepText != isFormat2 {
			t.Fatalf("seed %d: the advice has switched the format of\n%s", seed, file)
		}
	}
	if advised < stories/5 {
		t.Errorf("advice was needed only %d times in %d stories", advised, stories)
	}
}

// The parts of the files below.
const (
	namedTruce    = "plans: {truce: {terms: {buffer: 10 km}}}\n"
	southCanVeto  = "procedure: {rule: majority, veto: [south]}\n"
	truceProposal = "propose: truce, terms: {buffer: 10 km}, by: north; "
	truceChange   = "amend: truce, set: {buffer: 2 km}, by: north"
	truceConsents = "consent: truce, by: [south, isle]"
	lastVoteIsNo  = "consent: truce, by: isle; veto: truce, by: south; " + truceChange + "; " + truceConsents
)

func storyFile(top, steps string) string {
	return "capitals: [north, south, isle]\n" + top + "script:\n  - {" + strings.ReplaceAll(steps, "; ", "}\n  - {") + "}\n"
}

func TestTheAdvisedWindowIsLongEnough(t *testing.T) {
	const aid = "; at: day 1, propose: aid, terms: {trucks: 9}, by: north; at: day 20, consent: aid, by: [south, isle]"
	for name, x := range map[string][2]string{
		"a late vote":         {"", truceProposal + "at: day 9, " + truceConsents},
		"after 30 days":       {"format: 2\n" + namedTruce, "at: day 1, propose: truce, by: north; at: day 45, " + truceConsents},
		"with dates":          {"start: 2025-12-10\n", truceProposal + "at: 2026-01-20 12:00, " + truceConsents},
		"a late reaction":     {"", truceProposal + "when: {recorded: proposal}, after: 6d, " + truceConsents},
		"a reaction to it":    {"", truceProposal + "at: 6d, " + truceChange + "; when: {recorded: amend}, after: 9d, " + truceConsents},
		"two late plans":      {"", truceProposal + "at: day 9, " + truceConsents + aid},
		"no window":           {southCanVeto, truceProposal + lastVoteIsNo},
		"and a slower plan":   {southCanVeto, truceProposal + lastVoteIsNo + aid},
		"no window, format 1": {"format: 1\n" + southCanVeto, truceProposal + lastVoteIsNo},
		"no window, format 2": {"format: 2\n" + southCanVeto, truceProposal + lastVoteIsNo},
	} {
		t.Run(name, func(t *testing.T) {
			file := storyFile(x[0], x[1])
			before, advice := printedFor(t, file, false)
			after, out := printedFor(t, afterAdvice(file, advice), false)
			if before.Report.Plans[0].Outcome == terms.Adopted {
				t.Errorf("the file needs no advice:\n%s", advice)
			}
			for _, plan := range after.Report.Plans {
				if plan.Outcome != terms.Adopted {
					t.Errorf("after the advice of\n%s\ngot\n%s", advice, out)
				}
			}
		})
	}
}

func TestNoWindowIsAdvisedWhereNoneHelps(t *testing.T) {
	const late = "; at: day 15, " + truceChange
	for name, x := range map[string]struct{ top, steps, want string }{
		"adopted":             {"", truceProposal + truceConsents + late, `"replaces: truce"$`},
		"a first timed plan":  {southCanVeto + namedTruce, "propose: truce, by: north; " + truceConsents + late, `replaces`},
		"called":              {"", truceProposal + "call: truce, by: north" + late, "before the vote closes"},
		"withdrawn":           {"", truceProposal + "withdraw: truce, by: north" + late, "before the vote closes"},
		"waits for the lapse": {"", truceProposal + "when: {plan: truce, is: failed}, " + truceChange, "before the vote closes"},
	} {
		t.Run(name, func(t *testing.T) {
			_, got := toldOf(t, storyFile(x.top, x.steps))
			if strings.Contains(got, "window:") || !regexp.MustCompile(x.want).MatchString(got) {
				t.Errorf("got %s\nwant %s, and no window", got, x.want)
			}
		})
	}
}
