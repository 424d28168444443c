package lesson_test

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/exercises"
)

// readBeforePredicting returns all that a student sees before the first run, on one line and in lower case.
// It leaves out the options of the questions, since one of them has to be the answer.
func readBeforePredicting(l *exercises.Lesson) string {
	parts := []string{l.Title, l.Teaches, l.Brief, strings.ReplaceAll(string(l.Files[l.Edit]), "#", "")}
	for _, q := range l.Questions {
		parts = append(parts, q.Ask)
	}
	return strings.ToLower(strings.Join(strings.Fields(strings.Join(parts, " ")), " "))
}

// Tasks and reports count days from 1, so "at: 3d" in a file would be their day 4.
func TestTasksAndFilesCountDaysAlike(t *testing.T) {
	offset := regexp.MustCompile(`\bat: \d+[dh]\w*`)
	for _, l := range allLessons(t) {
		solution, err := l.Solution()
		if err != nil {
			t.Fatal(err)
		}
		texts := append([]string{readBeforePredicting(l), string(solution[l.Edit])}, l.Hints...)
		for _, feedback := range l.Feedback {
			texts = append(texts, feedback)
		}
		if found := offset.FindString(strings.Join(texts, "\n")); found != "" {
			t.Errorf("%s has %q, want the time written as day N", l.ID, found)
		}
	}
}

func TestTasksDoNotStateTheirPredictions(t *testing.T) {
	giveaways := map[int][]string{
		1:  {"nodes have stored", "is not a consent"},
		2:  {"sixth node does not help"},
		3:  {"this is final", "kyiv cannot know", "message arrives"},
		4:  {"forwarded by london", "does not receive the record", "as a bridge"},
		5:  {"its moves wait", "too late"},
		8:  {"have 45 %", "have 85 %"}, // votes whose outcomes are in the file
		10: {"pledge still counts"},
		12: {"speed does not matter", "the record that its node has"},
		13: {"the same snapshot", "paris rejects", "repair paris's log"},
		14: {"moscow leads on day 5", "for the consent to be", "earlier raft term"},
		19: {"survives or vanishes"},
	}
	for _, l := range allLessons(t) {
		phrases := giveaways[l.Number]
		for _, q := range l.Questions {
			for sentence := range strings.SplitSeq(strings.TrimSuffix(q.Why, "."), ". ") {
				if len(strings.Fields(sentence)) > 5 { // a shorter one may only repeat the situation
					phrases = append(phrases, strings.ToLower(sentence))
				}
			}
		}
		read := readBeforePredicting(l)
		for _, phrase := range phrases {
			if strings.Contains(read, phrase) {
				t.Errorf("%s gives an answer away: %q", l.ID, phrase)
			}
		}
	}
}

// A student who has not read the paper picks the option with the most conditions.
func TestRightOptionDoesNotStandOut(t *testing.T) {
	for number, id := range map[int]string{14: "stored", 15: "fresh"} {
		q := allLessons(t)[number-1].Question(id)
		right := q.Options[slices.IndexFunc(q.Options, func(o exercises.Option) bool { return o.Is == q.Answer })]
		for _, o := range q.Options {
			if len(o.Says) < len(right.Says) || strings.Count(o.Says, ",") != strings.Count(right.Says, ",") {
				t.Errorf("exercise %d: %q stands out beside %q", number, right.Says, o.Says)
			}
		}
	}
}

// Section 8 of the Raft paper has two conditions for a read that is not stale.
func TestFreshReadNeedsBothConditions(t *testing.T) {
	q := allLessons(t)[14].Question("fresh")
	right := slices.IndexFunc(q.Options, func(o exercises.Option) bool { return o.Is == q.Answer })
	for _, text := range []string{q.Options[right].Says, q.Why} {
		if !strings.Contains(text, "own term") || !strings.Contains(text, "majority") {
			t.Errorf("got %q, want an entry of the leader's own term, and a majority", text)
		}
	}
}

func TestWeekHasPuzzlesWhereTheTasksDo(t *testing.T) {
	guide := string(must(os.ReadFile("../../../../docs/teachers/marking.md")))
	afterwards := regexp.MustCompile(`When you have finished, puzzle (\d+)`)
	compared := 0
	for _, l := range allLessons(t) {
		puzzle := afterwards.FindStringSubmatch(l.Brief)
		if puzzle == nil {
			continue
		}
		compared++
		at := strings.Index(guide, fmt.Sprintf("| %d | %s |", l.Number, l.Title))
		if at < 0 || !strings.Contains(guide[at:], "| P"+puzzle[1]+" |") {
			t.Errorf("the week does not have puzzle %s after exercise %d", puzzle[1], l.Number)
		}
	}
	if compared == 0 {
		t.Error("no task names a puzzle")
	}
}
