package edit_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
)

// editOf reads "PATH=VALUE", "PATH<VALUE" for an insertion, or "PATH" for a removal.
func editOf(written string) edit.Edit {
	path, to, hasValue := strings.Cut(strings.Replace(written, "<", "=", 1), "=")
	e := edit.Edit{Path: strings.Fields(path), Before: strings.Contains(written, "<"), Last: true, Alone: true, KeepComments: true}
	if hasValue {
		e.Values = []string{to}
	}
	return e
}

func mustEdit(t *testing.T, l *edit.Places, edits ...edit.Edit) string {
	t.Helper()
	text, err := l.Edited(edits...)
	if err != nil {
		t.Fatalf("%v: %v\nin\n%s", edits, err, l.Text())
	}
	return text
}

func TestAShortFileMeansItsLongFormAfterAnyEdits(t *testing.T) {
	edits := []string{"seed=2", "format=1", "script 0", "script N", "script N at=day 9", "script N={at: 2h, crash: b}",
		"script N<{at: 30s, crash: a}", "script N<{when: p-1, crash: a}", "script 9={at: day 20, consent: p-1, by: c}",
		"plans p-1 terms x=5 km", "plans p-1 notice=1d", "plans p-1 lasts=3d", "plans q={terms: {x: 20 km}}",
		"terms x title=Width", "procedures talks stages 0 window=10s", "procedures talks stages 0 rule=majority",
		"procedures talks stages 0 veto=b", "capitals a role=mediator"}
	for seed := range uint64(60) {
		r := rand.New(rand.NewPCG(seed, 1))
		short, long := testutil.ShortAndLong(seed)
		if testutil.MeaningOf(t, short) != testutil.MeaningOf(t, long) {
			t.Fatalf("seed %d: the files differ:\n%s\n%s", seed, short, long)
		}
		for range 2 {
			e := editOf(strings.Replace(edits[r.IntN(len(edits))], "N", fmt.Sprint(r.IntN(4)), 1))
			long = mustEdit(t, edit.Locate("", []byte(long)), e)
			if _, err := parser.Parse("", []byte(long)); err != nil { // a value that the first edit has not declared
				break
			}
			before, want := edit.Locate("", []byte(short)), testutil.MeaningOf(t, long)
			short = mustEdit(t, before, e)
			if testutil.MeaningOf(t, short) != want || strings.Count(short, "# note") != strings.Count(before.Text(), "# note") {
				t.Fatalf("seed %d: %v in\n%s\ngives\n%s\nwant the comments, and the meaning of\n%s", seed, e, before.Text(), short, long)
			}
			if byHand := mustEdit(t, before.Literal(), before.EditsTo(short)...); testutil.MeaningOf(t, byHand) != want {
				t.Fatalf("seed %d: the literal edits give\n%s\nwant\n%s", seed, byHand, short)
			}
		}
	}
}

func TestAnEditWritesOutOnlyWhatItMust(t *testing.T) {
	file := testutil.FileOfParts("script: | - {propose: p, set: {x: 1}, by: a} | - {crash: a} | - {crash: b} | - {crash: c} | expect: open")
	for change, x := range map[string][2]string{
		"plans p terms x=2": {"x: 1", "x: 2"},
		"script 0 set x=2":  {"x: 1", "x: 2"},
		"script 1":          {"{crash: a}\n- {", "{at: day 1 00:02, "},
		"script 3":          {"- {crash: c}\n", ""},
		"procedures talks stages 0 rule=majority": {"open\n", "open\nprocedure: {rule: majority, window: 5d}\n"},
	} {
		testutil.CheckEqual(t, change, mustEdit(t, edit.Locate("", []byte(file)), editOf(change)), strings.Replace(file, x[0], x[1], 1))
	}
}

func TestAnEditKeepsWhatTheTextImplied(t *testing.T) {
	for _, x := range [][3]string{ // a file, an edit, and the meaning afterwards
		{"seed: 1", "script 0={at: 0h, propose: p, by: a}", "script: [{propose: p, by: a}]"},
		{testutil.OlderScript + "{propose: p, by: b}]", "script 0",
			"procedure: {rule: majority} | plans: {p: {}} | script: [{at: 1min, propose: p, by: b}]"},
		{"script: [crash: a, &x {crash: b}, *x]", "script 0", "script: [{at: 1min, crash: b}, {at: 2min, crash: b}]"},
		{"format: 1 | script: | - propose: p |   by: a |   set: |     x: 1,000,000", "plans p notice=1d",
			"format: 1 | script: [{propose: p, by: a}] | plans: {p: {terms: {x: 1000000}, notice: 1d}}"},
	} {
		got := testutil.MeaningOf(t, mustEdit(t, edit.Locate("", []byte(testutil.FileOfParts(x[0]))), editOf(x[1])))
		const inferred = `"InfersTerms":true,`
		testutil.CheckEqual(t, x[0], strings.Replace(got, inferred, "", 1), strings.Replace(testutil.MeaningOf(t, testutil.FileOfParts(x[2])), inferred, "", 1))
	}
}

func TestAnAddedStepMovesNoTimeOrLineOfAShortFile(t *testing.T) {
	for seed := range uint64(20) {
		short, long := testutil.ShortAndLong(seed)
		steps := []string{"{at: 1min, crash: a}", "{at: day 20, propose: q, set: {x: 3 km}, by: b}"}
		s, got, err := edit.ParseWith("-", []byte(short), "--with", steps...)
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		_, want, _ := edit.ParseWith("-", []byte(long), "--with", steps...)
		testutil.CheckEqual(t, short, testutil.MeaningOf(t, string(got)), testutil.MeaningOf(t, string(want)))
		own, _ := parser.Parse("-", []byte(short))
		var lines, ownLines []int
		for _, step := range s.Script {
			if line := s.LineInFile(step.Pos.Line); line != 0 {
				lines = append(lines, line)
			}
		}
		for _, step := range own.Script {
			ownLines = append(ownLines, step.Pos.Line)
		}
		testutil.CheckEqual(t, "the lines of\n"+string(got), lines, ownLines)
	}
}
