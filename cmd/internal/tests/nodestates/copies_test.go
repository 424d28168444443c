package nodestates_test

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/page"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/observe/peek"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/trace"
)

// amendedTalks returns a scenario with a random fault and a random move on each of five days.
func amendedTalks(seed int64) string {
	r := rand.New(rand.NewPCG(uint64(seed), 1))
	ids := []string{"ash", "birch", "cedar", "elm"}[:3+r.IntN(2)]
	oneOf := func(all ...string) string { return all[r.IntN(len(all))] }
	text := fmt.Sprintf(`format: 2
horizon: 7d
capitals: [%s]
machines: {settle_within: 3s%s}
procedure: {rule: %s, window: %s}
plans: {truce: {terms: {zone: z0, watch: UN}, lasts: 49h}}
script:
  - {at: %s, propose: truce, by: ash}
`, strings.Join(ids, ", "), oneOf("", ", snapshot_threshold: 2, snapshot_interval: 100ms, trailing_logs: 1"),
		oneOf("majority", "unanimous"), oneOf("30h", "3d"), oneOf("0h", "2h"))
	for day := range 5 {
		fault := oneOf("crash", "crash", "isolate", "isolate", "wipe")
		move := oneOf("consent: truce", fmt.Sprintf("amend: truce, set: {zone: z%d}", day+1))
		text += fmt.Sprintf("  - {at: %dd1h, %s: %s, for: %s}\n", day, fault, ids[(day+int(seed))%len(ids)], oneOf("5h", "22h", "46h"))
		text += fmt.Sprintf("  - {at: %dd3h, %s, by: %s}\n", day, move, oneOf(ids...))
	}
	// These steps are never played. They stop the run at half hours, when nothing else happens.
	for half := range 12 {
		text += fmt.Sprintf("  - {at: %dh30min, when: {recorded: veto}, say: hello, by: ash}\n", 12*half)
	}
	return text
}

// localRead words what a node gives. One that is down keeps what it gave last, if it has its disk.
func localRead(t *testing.T, m peek.Machine, last string) string {
	held := "no plans"
	if m.Node == nil {
		if own := ownState([]peek.Machine{m})[0]; len(own.Log) > 0 || own.Snapshot > 0 {
			return last
		}
		return held
	}
	_, err := m.Node.Read(context.Background(), node.Local, func(s *terms.State) {
		for _, v := range s.Plans() {
			state := string(v.Outcome)
			if v.Agreement != nil {
				state = string(v.Agreement.Status)
			}
			held = copyInWords(v.Version, state, []string{"zone: " + v.Terms[1].Value.Choice, "watch: " + v.Terms[0].Value.Choice})
		}
	})
	if err != nil {
		t.Error(err)
	}
	return held
}

func copyInWords(version int, state string, articles []string) string {
	return fmt.Sprintf("truce v%d, %s · %s", version, strings.ReplaceAll(state, "-", " "), strings.Join(articles, " · "))
}

// picture is what the timeline draws of the copies.
type picture struct {
	Spans, Bands []struct {
		Plan, Kind    string
		From, To      int64
		Open          bool
		Version, Lane int
	}
	Texts []struct{ Articles []string }
}

// holds reads a row as a person does: its band, or else the bar.
func (p *picture) holds(lane int, at int64) string {
	for i, s := range slices.Concat(p.Bands, p.Spans) {
		isOfLane := i >= len(p.Bands) || s.Lane == lane
		switch {
		case s.Plan == "" || !isOfLane || at < s.From || at >= s.To && !s.Open:
		case s.Version == 0:
			return "no plans"
		default:
			return copyInWords(s.Version, s.Kind, p.Texts[s.Version-1].Articles)
		}
	}
	return "no plans"
}

// playAndRead plays a scenario, and returns what each node gave at the half hours.
func playAndRead(t *testing.T, s *model.Scenario, seed int64) (*trace.Run, map[terms.Instant][]string) {
	var nodes peek.Run
	run, reads := &trace.Run{Scenario: s, Seed: seed}, map[terms.Instant][]string{}
	held, now := slices.Repeat([]string{"no plans"}, len(s.Charter.Capitals)), s.Start
	watch := func(e sim.Event) {
		run.Events, now = append(run.Events, e), max(now, e.Time)
	}
	read := func(_, _ float64) {
		for c, m := range nodes.Machines() {
			held[c] = localRead(t, m, held[c])
		}
		if now.Sub(s.Start)%terms.Hour == 30*terms.Minute {
			reads[now] = slices.Clone(held)
		}
	}
	var err error
	if run.Report, err = sim.PlayVariant(peek.Into(t.Context(), &nodes), s, sim.Options{Seed: &seed, Watch: watch, Progress: read}); err != nil {
		t.Fatal(err)
	}
	return run, reads
}

func TestTableAndPictureSayWhatALocalReadGives(t *testing.T) {
	runs, differing := depth.Cases(200), 0
	for seed := range int64(runs) {
		s, err := scenarios.Parse("talks.yaml", []byte(amendedTalks(seed)))
		if err != nil {
			t.Fatal(err)
		}
		run, reads := playAndRead(t, s, seed)
		var film struct{ Runs []struct{ Course picture } }
		if data, err := json.Marshal(page.Film(run)); err != nil || json.Unmarshal(data, &film) != nil || len(reads) < 5 {
			t.Fatalf("seed %d: %d moments, error %v", seed, len(reads), err)
		}
		for at, held := range reads {
			table := report.LogViewAt(run.Report, run.Events, at).Table(report.Options{Width: 200}, 0)
			for c, want := range held {
				name := s.Charter.Capitals[c].Name
				line := regexp.MustCompile(`Plans on [^:]*` + name + `[^:]*: (.*)`).FindStringSubmatch(table)
				if line != nil && line[1] == "none" {
					line[1] = "no plans"
				}
				if drawn := film.Runs[0].Course.holds(c, int64(at)); line == nil || line[1] != want || drawn != want {
					t.Fatalf("seed %d, at %v: %s gives %q; the picture has %q, and the table\n%s", seed, at.Sub(s.Start), name, want, drawn, table)
				}
			}
			differing += min(1, len(slices.Compact(held))-1)
		}
	}
	if differing < runs {
		t.Errorf("the copies differed at only %d moments", differing)
	}
}
