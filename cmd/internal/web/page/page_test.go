package page

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/trace"
)

// play plays a scenario, and returns the run with its messages and events.
func play(t testing.TB, name string, text []byte) *Run {
	t.Helper()
	s, err := scenarios.Parse(name, text)
	if err != nil {
		t.Fatal(err)
	}
	run := &trace.Run{File: name, Text: text, Scenario: s, Seed: s.Seed, On: string(sim.Virtual)}
	var b bytes.Buffer
	w := trace.NewWriter(&b, run)
	r, err := sim.PlayVariant(context.Background(), s, sim.Options{On: sim.Virtual, Trace: w.Message, Watch: w.Event})
	if err := errors.Join(err, w.Close(r, err)); err != nil {
		t.Fatal(err)
	}
	runs, err := trace.Read(name, &b)
	if err != nil {
		t.Fatal(err)
	}
	return &Run{Run: runs[0]}
}

func playLibrary(t testing.TB, id string) *Run {
	t.Helper()
	file, text, err := scenarios.Open(id)
	if err != nil {
		t.Fatal(err)
	}
	return play(t, file, text)
}

func renderPage(t testing.TB, at string, runs ...*Run) []byte {
	t.Helper()
	var b bytes.Buffer
	if err := Write(&b, at, runs...); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

// savePage writes a page to a file, and returns the address of the file.
func savePage(t testing.TB, at string, runs ...*Run) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "page.html")
	if err := os.WriteFile(file, renderPage(t, at, runs...), 0o600); err != nil {
		t.Fatal(err)
	}
	return "file://" + file
}

// hostile is a scenario whose texts try to run scripts in the page.
const hostile = `
scenario: hostile
title: "</title><script>hacked=1</script>"
about: "</script><script>hacked=2</script><!-- <img src=x onerror=hacked=3>"
start: 2025-03-02T15:00:00Z
horizon: 10d
capitals:
  kyiv: {role: belligerent, name: "<b onmouseover=hacked=4>Kyiv</b>"}
  moscow: {role: belligerent, name: "]]><svg onload=hacked=5>"}
  london: {role: mediator}
terms:
  force: {choice: [none, un, coalition], title: "<i>force</i>"}
procedures:
  plan:
    stages:
      - {name: parties, members: [kyiv, moscow], rule: {unanimous: true}, window: 5d}
plans:
  truce: {terms: {force: coalition}, title: "<script>hacked=6</script>"}
script:
  - {at: 0h, propose: truce, by: london}
  - {at: 3h, veto: truce, by: moscow, citing: [force], saying: "</script><script>hacked=7</script>"}
  - {at: 4h, say: "<img src=x onerror=hacked=8>", by: kyiv}
`

func TestScenarioTextIsEscaped(t *testing.T) {
	b := string(renderPage(t, "", play(t, "hostile.yaml", []byte(hostile))))
	if n := strings.Count(b, "hacked=1"); n < 2 { // in the title of the page, and in the data
		t.Errorf("the page has the title of the scenario %d times, want 2 or more", n)
	}
	elements := strings.Count(b, "<script")
	if elements != 2 {
		t.Errorf("the page has %d script elements, want 2", elements)
	}
	if n := strings.Count(b, "</script"); n != 2 {
		t.Errorf("the page has %d end tags of script elements, want 2", n)
	}
	for _, markup := range []string{"<img", "<svg", "<!--", "<b on", "<i>"} {
		if strings.Contains(b, markup) {
			t.Errorf("the page has %q, want no markup from the scenario", markup)
		}
	}
	policy := regexp.MustCompile(`Content-Security-Policy" content="([^"]*)"`).FindStringSubmatch(b)
	if policy == nil || strings.Contains(policy[1], "unsafe") || !strings.HasPrefix(policy[1], "default-src &#39;none&#39;") {
		t.Errorf("got the Content-Security-Policy %q, want default-src 'none' first, and nothing unsafe", policy)
	}
}

func TestPagesOfTheLibraryAreSmall(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: a page for each scenario of the library")
	}
	const minSize, maxSize = 150_000, 2 << 20
	for _, id := range depth.Sample(scenarios.Library()) {
		if n := len(renderPage(t, "", playLibrary(t, id))); n > maxSize || n < minSize {
			t.Errorf("the page of %s has %d bytes, want %d to %d", id, n, minSize, maxSize)
		}
	}
}

// TestFilmMatchesReport checks that the film (the data that the page draws) ends with the same
// plans and record as the report.
func TestFilmMatchesReport(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: a film for each scenario of the library")
	}
	for _, id := range scenarios.Library() {
		run := playLibrary(t, id)
		f := filmOf(run)
		if len(f.Record) != len(run.Report.Record) || len(f.Steps) != len(run.Report.Timeline) {
			t.Errorf("%s: the film has %d moves and %d steps, want %d and %d", id, len(f.Record), len(f.Steps), len(run.Report.Record), len(run.Report.Timeline))
		}
		final := map[string]filmPlan{}
		for _, state := range f.Plans {
			final[state.Plan] = state
		}
		compared := 0
		for _, want := range run.Report.Plans {
			if want.Version == 0 {
				continue
			}
			compared++
			got, answers := final[want.ID], map[recap.Symbol]int{}
			for _, party := range got.Parties {
				if party.Word == "silent, counted as consent" || party.Symbol == recap.Fault && slices.Contains(want.Tally.Consent, party.ID) {
					party.Symbol = recap.Yes
				}
				answers[party.Symbol]++
			}
			if got.Version != want.Version || got.Headline == "" || answers[recap.Yes] < len(want.Tally.Consent) || answers[recap.No] < len(want.Tally.Object) {
				t.Errorf("%s, plan %s: the film has version %d, the headline %q and the answers %v; want version %d, a headline, at least %d × yes and at least %d × no",
					id, want.ID, got.Version, got.Headline, answers, want.Version, len(want.Tally.Consent), len(want.Tally.Object))
			}
		}
		if compared == 0 {
			t.Errorf("%s: the test compared no plan", id)
		}
		// At the end, the leader must have applied the whole record.
		applied := map[float64]float64{}
		for _, a := range f.Applied {
			applied[a[1]] = a[2]
		}
		if n := applied[float64(placeIn(f.Capitals, run.Report.Raft.Leader))]; int(n) != len(f.Record) {
			t.Errorf("%s: at the end, the leader has applied %v of %d moves, want all", id, n, len(f.Record))
		}
		for i := 1; i < len(f.Record); i++ {
			if f.Record[i].T < f.Record[i-1].T || f.Record[i].T == 0 {
				t.Errorf("%s: move %d has the Raft time %v, want more than 0 and at least %v", id, i+1, f.Record[i].T, f.Record[i-1].T)
			}
		}
	}
}

func TestDifference(t *testing.T) {
	base := strings.Replace(hostile, "scenario: hostile", "scenario: base", 1)
	a := play(t, "base.yaml", []byte(base))
	for name, c := range map[string]struct {
		text, want string
		moves      [2]int
		same       bool
	}{
		"no change":      {text: base, same: true},
		"another verb":   {text: strings.Replace(base, "veto: truce, by: moscow, citing: [force], saying", "consent: truce, by: moscow, saying", 1), want: "is recorded in the first run, and", moves: [2]int{3, 3}},
		"one more move":  {text: base + "  - {at: 5h, say: more, by: kyiv}\n", want: "but not in the first run", moves: [2]int{0, 5}},
		"another time":   {text: strings.Replace(base, "at: 4h", "at: 6h", 1), want: "that happens on", moves: [2]int{4, 0}},
		"refused move":   {text: strings.Replace(base, "rule: {unanimous: true}", "rule: {consent_of: [kyiv]}", 1), want: "the rules refuse only in the second run", moves: [2]int{3, 3}},
		"another window": {text: strings.Replace(base, "window: 5d", "window: 6d", 1), want: "opens with the deadline", moves: [2]int{2, 2}},
	} {
		b := play(t, "base.yaml", []byte(c.text))
		if name == "refused move" && b.Report.Moves.Refused != 1 {
			t.Fatalf("%s: %d moves were refused, want 1", name, b.Report.Moves.Refused)
		}
		d := compared(a, b)
		if d.Same != c.same || d.Moves != c.moves || !strings.Contains(d.Parting, c.want) {
			t.Errorf("%s: got %+v, want Same %t, Moves %d and a text with %q", name, d, c.same, c.moves, c.want)
		}
	}
}

// TestSnapshotKeepsMoves replaces the whole log of a machine by a snapshot. The page must still
// count the moves that the machine had stored.
func TestSnapshotKeepsMoves(t *testing.T) {
	run := play(t, "hostile.yaml", []byte(hostile+"machines: {trailing_logs: 0, snapshot_threshold: 1, snapshot_interval: 20ms}\n"))
	if !slices.ContainsFunc(run.Events, func(e sim.Event) bool { return e.Kind == sim.EventTruncated }) {
		t.Fatal("no snapshot has replaced a whole log")
	}
	stored := map[float64]float64{}
	for _, x := range filmOf(run).Stored {
		if x[2] < stored[x[1]] {
			t.Errorf("after %v ms, the page says that node %v has stored %v moves, want at least %v, as before", x[0], x[1], x[2], stored[x[1]])
		}
		stored[x[1]] = x[2]
	}
}

// TestRecordOfAdoptedPlan checks the texts of three moves in the record: the consent that adopts a
// plan, and two moves about the plan after its adoption.
func TestRecordOfAdoptedPlan(t *testing.T) {
	text, err := os.ReadFile("../../../../sim/report/testdata/agreements.yaml")
	if err != nil {
		t.Fatal(err)
	}
	record := filmOf(play(t, "agreements.yaml", text)).Record
	for _, want := range []string{
		"South consents to .*v1 → .*is ADOPTED", "Isle joins .*v1.* later",
		"South objects to .*v1 → the vote has closed, and .* stays adopted; only counts as a vote against an extension",
	} {
		if !slices.ContainsFunc(record, func(e filmEntry) bool { return regexp.MustCompile(want).MatchString(e.Text) }) {
			t.Errorf("the record has no move %q", want)
		}
	}
}

func TestFailedRunHasAPage(t *testing.T) {
	run := play(t, "hostile.yaml", []byte(hostile))
	run.Report, run.Failed = nil, "the wires burned"
	if !strings.Contains(string(renderPage(t, "", run)), "the wires burned") {
		t.Error("the page does not say why the run failed")
	}
}

// FuzzFilm checks that random data of a run causes no error, and adds no script to the page.
func FuzzFilm(f *testing.F) {
	run := play(f, "hostile.yaml", []byte(hostile))
	record := run.Report.Record
	bare := *run.Report
	bare.Scenario, bare.Record = nil, nil
	encode := func(v any) []byte {
		b, err := json.Marshal(v)
		if err != nil {
			f.Fatal(err)
		}
		return b
	}
	f.Add(encode(bare), encode(record), encode(run.Events))
	f.Add([]byte(`{"Timeline":[{"Kind":"move"},{"Kind":"fault","Fault":{}},{"Kind":"events","Events":[{"kind":"decided"}]}],"Plans":[{}]}`),
		[]byte(`[{"index":18446744073709551615,"move":{"verb":"charter"}},{"index":3}]`),
		[]byte(`[{"kind":"stored","capital":"kyiv","first":0,"index":18446744073709551615},{"kind":"cut","capital":"kyiv"},{"kind":"line"}]`))
	f.Fuzz(func(t *testing.T, report, record, events []byte) {
		fuzzed := &Run{Run: &trace.Run{Scenario: run.Scenario, Report: &sim.Report{}}}
		if json.Unmarshal(report, fuzzed.Report) != nil || json.Unmarshal(record, &fuzzed.Report.Record) != nil ||
			json.Unmarshal(events, &fuzzed.Events) != nil {
			return
		}
		fuzzed.Report.Scenario = run.Scenario
		var b bytes.Buffer
		if err := Write(&b, "", fuzzed); err != nil {
			t.Fatal(err)
		}
		if strings.Count(b.String(), "<script") != 2 {
			t.Errorf("the page has %d script elements, want 2", strings.Count(b.String(), "<script"))
		}
	})
}

func TestThePageShowsSecondsIfTheFileUsesThem(t *testing.T) {
	for at, want := range map[string]bool{"21s": true, "120s": false} {
		run := play(t, "s.yaml", []byte("format: 2\ncapitals: [a, b, c]\nscript: [{at: "+at+", say: hello, by: a}]"))
		if got := filmOf(run).Seconds; got != want {
			t.Errorf("with a step at %s, Seconds is %v", at, got)
		}
		live := NewLive(&run.Scenario.Charter)
		live.SetTyped(Typed{Seconds: want})
		if got := live.words().Clock(21); (got == "00:00:21") != want {
			t.Errorf("with a step at %s, the live page writes %s", at, got)
		}
	}
}
