package play

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/bubble"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// talks has what a typed step can upset: random delays, a fallback, policies, and an expectation that sets the horizon.
const talks = `format: 2
%s
capitals: {north: {}, south: {policy: {replies_in: 1s..2d, red_lines: [{buffer: 20 km}]}}, isle: {}, hill: {policy: consent}}
procedure: {rule: unanimous, window: 5d}
plans:
  truce: {terms: {buffer: 20 km}, lasts: 40d}
  pause: {terms: {buffer: 5 km}}
script:
  - {at: 0h, propose: truce, by: isle}
  - {at: 1s, say: hello, by: north, settle: false}
  - {at: 1h..3d, crash: isle, for: %dd}
  - {at: 2d, amend: truce, set: {buffer: 10 km}, by: isle}
  - {at: 3d..6d, consent: truce, by: north}
  - {when: {plan: truce, is: rejected}, after: 1h..2d, propose: pause, by: north}
  - {at: 8d, consent: pause, by: isle}
%s
`

func randomFile(r *rand.Rand) []byte {
	if r.IntN(2) == 0 {
		_, text, _ := scenarios.Open([]string{"lost-veto", "one-month-truce", "aceh-2005", "moscow-red-line"}[r.IntN(4)])
		return text
	}
	var expect [2]string
	expect[min(1, r.IntN(4))] = fmt.Sprintf("expect:\n  - {at: %dd, plan: truce, outcome: adopted}", 1+r.IntN(50))
	return fmt.Appendf(nil, talks, expect[0], 1+r.IntN(8), expect[1])
}

// typist plays at random.
type typist struct {
	*rand.Rand
	game        *Game
	left, begun int
	out         strings.Builder
}

func (p *typist) Begin() (string, error) { p.begun++; return "", nil }
func (p *typist) Print(text string)      { p.out.WriteString(text) }
func (p *typist) Watch(*sim.Pause)       {}
func (p *typist) Save(*Script) error     { return nil }

func (p *typist) Turn() error {
	switch n := p.IntN(5); {
	case n == 0:
		_ = p.game.Skip([]terms.Duration{0, 1, 2, 3, 0, 1, 2, 3, 45}[p.IntN(9)] * terms.Day)
	case n < 3 && p.left > 0:
		p.left--
		_ = p.game.Type(p.step()) // a mistake must change nothing
	default:
		p.game.Next()
	}
	return nil
}

func (p *typist) step() Step {
	s := p.game.Script.Played
	one := func(all ...string) string { return all[p.IntN(len(all))] }
	who, plan := s.Charter.Capitals[p.IntN(len(s.Charter.Capitals))].ID, s.Plans[p.IntN(len(s.Plans))].ID
	by := ", by: " + who + ", waits: false"
	switch n := p.IntN(10); {
	case n < 3:
		return Step{Keys: one("crash: "+who, "isolate: "+who, "heal: everything", "restart: everything")}
	case n < 5:
		return Step{Keys: "amend: " + plan + ", set: {" + one("buffer: 5 km", "buffer: 10 km", "aid: food") + "}" + by}
	case n == 5 && p.game.Script.Keep != "":
		id := fmt.Sprint("offer", p.left)
		return Step{Keys: "propose: " + id + by, Plan: []edit.Edit{{Path: []string{"plans", id, "title"}, Values: []string{"New"}, Last: true}}}
	}
	return Step{Keys: one("consent", "veto", "object", "propose", "withdraw", "lift") + ": " + plan + by}
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func TestAPlayHasTheRecordOfItsReplay(t *testing.T) {
	bubble.EnableSeed()
	var inPlace, restarted int
	for seed := range depth.Cases(int64(300)) {
		r := rand.New(rand.NewPCG(uint64(seed), 124))
		text, keep := randomFile(r), []string{"", "kept.yaml"}[r.IntN(2)]
		p := &typist{Rand: r, left: r.IntN(6)}
		p.game = &Game{Script: must(NewScript(must(scenarios.Parse("s.yaml", text)), text, seed, keep)), Player: p}
		played, script := must(p.game.Play(t.Context(), sim.Options{})), &p.game.Script

		again, _, err := edit.ParseWith("s.yaml", script.Text, "--with", script.Steps...)
		options := sim.Options{Seed: &seed}
		if keep != "" {
			again, err = scenarios.Parse(keep, []byte(script.Kept))
			options.Seed = nil
		}
		if must(sim.PlayVariant(t.Context(), must(again, err), options)).RecordHash != played.RecordHash {
			t.Fatalf("seed %d: the replay of %q has another record:\n%s", seed, script.Steps, &p.out)
		}
		p.Print(p.game.Rows.End(&report.Run{Scenario: played.Scenario, Report: played}, ""))
		if script.Steps != nil && len(played.Findings) > 0 {
			t.Errorf("seed %d: the expectations are checked after a typed step", seed)
		}
		if restarted += min(1, p.begun-1); p.begun == 1 {
			inPlace += min(1, len(script.Steps))
			checkRows(t, played, p.out.String())
		}
	}
	if inPlace < depth.Floor(100) || restarted < depth.Floor(20) {
		t.Errorf("only %d plays took their steps in place, and %d began again", inPlace, restarted)
	}
}

// latecomer waits until nothing more is due, and then makes its statements.
type latecomer struct{ typist }

func (p *latecomer) Turn() error {
	if p.game.IsOver() && len(p.game.Script.Steps) < p.left {
		return p.game.Type(Step{Keys: "say: late, by: south"})
	}
	p.game.Next()
	return nil
}

func TestStepsAfterAFaultAndADeadlineKeepTheRecord(t *testing.T) {
	bubble.EnableSeed()
	const file = `format: 2
capitals: [north, south, isle]
%s
script:
  - {at: 0h, propose: truce, by: isle}
  - {at: 1h, crash: north, for: 1h}
`
	for _, keys := range []string{
		"procedure: {rule: unanimous, window: 5d}",
		"procedure: {rule: unanimous, window: 35d}",
		"procedure: {rule: unanimous, window: 5d}\nhorizon: 5d2m",
	} {
		text, p := fmt.Appendf(nil, file, keys), &latecomer{typist{left: 3}}
		p.game = &Game{Script: must(NewScript(must(scenarios.Parse("s.yaml", text)), text, 1, "")), Player: p}
		played, err := p.game.Play(t.Context(), sim.Options{})
		if err != nil {
			t.Fatalf("%s: %v", keys, err)
		}
		again, _, err := edit.ParseWith("s.yaml", p.game.Script.Text, "--with", p.game.Script.Steps...)
		if must(sim.PlayVariant(t.Context(), must(again, err), sim.Options{})).RecordHash != played.RecordHash {
			t.Errorf("%s: the replay of %q has another record:\n%s", keys, p.game.Script.Steps, &p.out)
		}
	}
}

func TestAStepAfterAFaultComesBeforeTheNextDeadline(t *testing.T) {
	s := must(scenarios.Parse("s.yaml", []byte(`format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous, window: 3630s}
script: [{at: 0h, propose: truce, by: isle}, {at: 1h, crash: north}]
`)))
	var free, deadline terms.Instant
	must(sim.PlayVariant(t.Context(), s, sim.Options{Pause: func(p *sim.Pause) error {
		if p.Deadline != nil {
			free, deadline = p.FreeAfter(p.Now), *p.Deadline
		}
		return nil
	}}))
	if free <= s.Start.Add(terms.Hour) || free > deadline {
		t.Errorf("a step after the crash gets the time %s, and the vote closes at %s", free, deadline)
	}
}

func checkRows(t *testing.T, r *sim.Report, out string) {
	t.Helper()
	for _, it := range r.Timeline {
		if it.Kind != sim.ItemMove || it.Move.Index == 0 {
			continue
		}
		row := fmt.Sprintf(" %d  %s", it.Move.Index, wording.WordsIn(r.Scenario).Name(it.Capital))
		if n := strings.Count(out, row); n != 1 {
			t.Fatalf("%d rows have %q:\n%s", n, row, out)
		}
	}
}

func TestSplit(t *testing.T) {
	for line, want := range map[string][]string{
		`a  --set 'x=1 km' y="it's" z='2 km'`: {"a", "--set", "x=1 km", "y=it's", "z=2 km"},
		`say we don't, we're #1   # a remark`: {"say", "we", "don't,", "we're", "#1"},
		`a\ b "c \"d\"" C:\x ''`:              {"a b", `c "d"`, `C:\x`, ""},
		`say 'We can't agree' --as 'a b'`:     {"say", "We can't agree", "--as", "a b"},
		`say 'it'\''s'`:                       {"say", "it's"},
		`say He said "no"`:                    {"say", "He", "said", `"no"`},
		`say "He said "no" today"`:            nil,
		`say "open`:                           nil,
		"say \xff":                            nil,
	} {
		if got, _, err := Split(line); !slices.Equal(got, want) || (err == nil) != (want != nil) {
			t.Errorf("%s: got %q and %v, want %q", line, got, err, want)
		}
	}
}

func TestAReplayWithAnotherLogIsPrintedAgain(t *testing.T) {
	r := must(sim.PlayVariant(t.Context(), must(scenarios.Parse("-", []byte(scenarios.Starter))), sim.Options{}))
	for shift := range uint64(2) {
		before := *r
		before.Record = slices.Clone(r.Record)
		before.Record[1].Index += shift
		g := &Game{At: &sim.Pause{Next: 1, Report: r}, past: &sim.Pause{Report: &before}}
		g.Rows = report.NewStream(r, g.Style)
		if news := g.news(); strings.Contains(news, "proposes") != (shift > 0) {
			t.Errorf("an index differs by %d, and the news are %q", shift, news)
		}
	}
}
