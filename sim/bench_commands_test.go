package sim_test

import (
	"bytes"
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/simtest/grown"
)

// command is one call of parley with a scenario.
type command struct {
	args     string // the file of the scenario follows them, if there is one
	scenario []byte
}

// hasAnswered reports whether a command with an exit status has done its work. The expectations of a stream may fail.
func (c command) hasAnswered(status sim.Status) bool {
	mayFail := strings.Contains(c.args, "--survives") || bytes.Contains(c.scenario, []byte("{logs: equal}"))
	return status == sim.StatusHeld || mayFail && (status == sim.StatusFailed || status == sim.StatusUnknown)
}

// cost is what a command has used, together with the processes that it started.
type cost struct {
	seconds float64 // of processor time
	wall    float64 // seconds on the clock
	memory  float64 // MB, in the largest process; 0 except on Linux
	page    float64 // MB; 0 if it writes no page
}

func (c command) run(b *testing.B, program string) cost {
	b.Helper()
	dir := b.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "grown.yaml"), c.scenario, 0o600); err != nil {
		b.Fatal(err)
	}
	cmd := exec.CommandContext(b.Context(), program, strings.Fields(c.args)...)
	if c.scenario != nil {
		cmd.Args = append(cmd.Args, "grown.yaml")
	}
	cmd.Dir = dir
	began := time.Now()
	out, err := cmd.CombinedOutput()
	if !c.hasAnswered(sim.Status(cmd.ProcessState.ExitCode())) {
		b.Fatalf("%s: %v\n%.2000s", cmd, err, out)
	}
	used := cost{seconds: (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds()}
	used.wall = time.Since(began).Seconds()
	if runtime.GOOS == "linux" { // other systems have no such field, or count in another unit
		used.memory = float64(reflect.ValueOf(cmd.ProcessState.SysUsage()).Elem().FieldByName("Maxrss").Int()) / 1024
	}
	if page, err := os.Stat(filepath.Join(dir, "page.html")); err == nil {
		used.page = float64(page.Size()) / 1e6
	}
	return used
}

// BenchmarkCommands measures whole commands on large scenarios, in processor time. Where a case has
// a smaller command beside it, x-time and x-page say how many times as much the larger one takes. If
// PARLEY_BASELINE is the full path of another parley, x-faster compares with that one, and x-memory
// is the share of its memory.
func BenchmarkCommands(b *testing.B) {
	program := filepath.Join(b.TempDir(), "parley.exe") // Windows needs the ending, and other systems ignore it
	if out, err := exec.Command("go", "build", "-o", program, "../cmd/parley").CombinedOutput(); err != nil {
		b.Fatalf("%v\n%s", err, out)
	}
	const direct, page = "run --on direct", "run --html page.html"
	bargainers := func(args string, articles, parties int) command {
		return command{args, grown.Sheet{Articles: articles, Parties: parties, Drafts: 1, Bargains: true}.Scenario()}
	}
	long := func(l grown.Long) command { return command{"run", l.Scenario()} }
	_, month, err := scenarios.Open("one-month-truce")
	if err != nil {
		b.Fatal(err)
	}
	_, council, err := scenarios.Open("eu-council-vote")
	if err != nil {
		b.Fatal(err)
	}
	stressFile := func(name string) command {
		text, err := os.ReadFile(filepath.Join("analysis", "stress", "testdata", name))
		if err != nil {
			b.Fatal(err)
		}
		return command{"stress --json", text}
	}
	b.Run("run/library", func(b *testing.B) { benchmarkLibrary(b, program) })
	b.Run("stress:run/library", func(b *testing.B) { benchmarkStress(b, program) })
	b.Run("stress/library", func(b *testing.B) { benchmarkStressOf(b, program, scenarios.All()...) })
	b.Run("stress/steady-load", func(b *testing.B) { benchmarkStressOf(b, program, "steady-load") })
	b.Run("stress/eight", func(b *testing.B) {
		benchmarkStressOf(b, program, "coalition-of-the-willing", "lancaster-house", "minerals-and-backstop",
			"moscow-red-line", "one-month-truce", "oval-office-rift", "temporary-pause", "washington-august")
	})
	b.Run("stress/lopsided", func(b *testing.B) { benchmarkLopsided(b, program) })
	b.Run("stress-survives/library", func(b *testing.B) { benchmarkSurvives(b, program) })
	b.Run("streams/stress:run", func(b *testing.B) { benchmarkStressOfStream(b, program) })
	for _, c := range []struct {
		name         string
		large, small command
	}{
		{name: "why/articles=28", large: command{"why", grown.Articles()}},
		{name: "why/terms=60", large: command{"why", grown.Scenario(grown.Terms, 60)}},
		{name: "why/scored=28", large: command{"why", grown.Scenario(grown.Scored, 28)}},
		{name: "why/plans=10", large: command{"why", grown.Scenario(grown.Plans, 10)}},
		{name: "why/bargainers", large: bargainers("why", 28, 5)},
		{"why/talks-articles=280:28", bargainers("why", 280, 5), bargainers("why", 28, 5)},
		{"why/talks-parties=50:5", bargainers("why", 28, 50), bargainers("why", 28, 5)},
		{name: "analyze/points=15", large: command{"analyze", grown.Assembly{Articles: 10, Values: 4, Parties: 15, Yes: 15, WalkAway: 100}.Scenario()}},
		{name: "analyze/majority=27", large: command{"analyze --samples 100", grown.Assembly{Articles: 12, Parties: 27, Yes: 14}.Scenario()}},
		{name: "run/one-month-truce", large: command{"run", month}},
		{name: "streams/why-pass-50", large: command{"why", grown.Passing().Scenario()}},
		{name: "streams/why-overlap-100", large: command{"why", grown.ThreeOfForty().Scenario()}},
		{name: "streams/run-wiped-12", large: command{"run", grown.Wiped().Scenario()}},
		{name: "streams/run-blame-8", large: command{"run", grown.EachEnough().Scenario()}},
		{name: "streams/run-march-truce", large: command{args: "run march-truce"}},
		{name: "start", large: command{args: "version"}},
		{name: "analyze/weighted=27", large: command{"analyze", grown.Scenario(grown.Weighted, 27)}},
		{name: "stress/eu-council-vote", large: command{"stress", council}},
		{name: "stress/short=5", large: command{"stress", grown.Amended(5)}},
		{name: "stress/short=15", large: command{"stress", grown.Amended(15)}},
		{name: "stress/short=50", large: command{"stress", grown.Amended(50)}},
		{name: "stress/leader-crashes", large: stressFile("ten-plans.yaml")},
		{name: "stress/plans=20", large: stressFile("twenty-plans.yaml")},
		{name: "stress/capitals=50", large: command{"stress", grown.Troubled()}},
		{name: "sweep/one-month-truce", large: command{"sweep --direct --runs 20000", month}},
		{"direct/plans=300:30", command{direct, grown.Scenario(grown.Plans, 300)}, command{direct, grown.Scenario(grown.Plans, 30)}},
		{"long/log=1000:100", long(grown.Long{Plans: 1000}), long(grown.Long{Plans: 100})},
		{"long/replace=1000:100", long(grown.Long{Plans: 1000, Replaces: true}), long(grown.Long{Plans: 100, Replaces: true})},
		{"repeat/repeated:written-out", command{"run", []byte(soak.repeated())}, command{"run", []byte(soak.writtenOut())}},
		{name: "long/lost=300", large: long(grown.Long{Plans: 300, LosesQuorum: true})},
		{name: "long/page=100", large: command{"view --no-open --html page.html", grown.Long{Plans: 100}.Scenario()}},
		{name: "long/why=100", large: command{"why", grown.Long{Plans: 100}.Scenario()}},
		{"bargainers/articles=280:28", bargainers(direct, 280, 5), bargainers(direct, 28, 5)},
		{"bargainers/parties=50:5", bargainers(direct, 28, 50), bargainers(direct, 28, 5)},
		{"run/duties=800:80", command{"run", grown.Scenario(grown.Duties, 800)}, command{"run", grown.Scenario(grown.Duties, 80)}},
		{"page/reports=1000:100", command{page, grown.Scenario(grown.Reports, 1000)}, command{page, grown.Scenario(grown.Reports, 100)}},
		{"page:run/capitals=193", command{page, grown.Scenario(grown.Capitals, 193)}, command{"run", grown.Scenario(grown.Capitals, 193)}},
	} {
		b.Run(c.name, func(b *testing.B) {
			var large, small, old cost
			for b.Loop() {
				large.add(c.large.run(b, program))
				if c.small.args != "" {
					small.add(c.small.run(b, program))
				}
				if baseline := os.Getenv("PARLEY_BASELINE"); baseline != "" {
					old.add(c.large.run(b, baseline))
				}
			}
			n := float64(b.N)
			b.ReportMetric(0, "ns/op") // the time on the clock says little: it includes the other commands
			for unit, x := range map[string][2]float64{"cpu-s": {large.seconds, n}, "MB": {large.memory, n}, "page-MB": {large.page, n},
				"x-time": {large.seconds, small.seconds}, "x-page": {large.page, small.page}, "x-faster": {old.seconds, large.seconds},
				"x-memory": {large.memory, old.memory}} {
				if x[0] > 0 && x[1] > 0 {
					b.ReportMetric(x[0]/x[1], unit)
				}
			}
		})
	}
}

// benchmarkStressOfStream reports how many times the processor time of run stress takes. It leaves out
// the baseline, in which stress may take very long.
func benchmarkStressOfStream(b *testing.B, program string) {
	var stress, run cost
	for b.Loop() {
		stress.add(command{"stress", grown.Passing().Scenario()}.run(b, program))
		run.add(command{"run", grown.Passing().Scenario()}.run(b, program))
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(stress.seconds/float64(b.N), "cpu-s")
	b.ReportMetric(stress.memory/float64(b.N), "MB")
	b.ReportMetric(stress.seconds/run.seconds, "x-time")
}

// benchmarkLopsided reports how many cores stress keeps busy if one target has nearly all runs, and its
// share of the baseline's time on the clock. It needs an idle machine.
func benchmarkLopsided(b *testing.B, program string) {
	var now, old cost
	c := command{"stress --verbose", grown.Lopsided()}
	for b.Loop() {
		now.add(c.run(b, program))
		if baseline := os.Getenv("PARLEY_BASELINE"); baseline != "" {
			old.add(c.run(b, baseline))
		}
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(now.seconds/float64(b.N), "cpu-s")
	b.ReportMetric(now.wall/float64(b.N), "wall-s")
	b.ReportMetric(now.seconds/now.wall, "cores")
	if old.wall > 0 {
		b.ReportMetric(now.wall/old.wall, "x-wall")
	}
}

// benchmarkStressOf reports the processor time of stress for some built-in scenarios together.
func benchmarkStressOf(b *testing.B, program string, ids ...string) {
	var now, old float64
	for b.Loop() {
		for _, id := range ids {
			c := command{args: "stress " + id}
			now += c.run(b, program).seconds
			if baseline := os.Getenv("PARLEY_BASELINE"); baseline != "" {
				old += c.run(b, baseline).seconds
			}
		}
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(now/float64(b.N), "cpu-s")
	if old > 0 {
		b.ReportMetric(old/now, "x-faster")
	}
}

// benchmarkStress reports how many times the processor time of run stress takes, for the library's median scenario.
func benchmarkStress(b *testing.B, program string) {
	var ratios []float64
	for b.Loop() {
		for _, id := range scenarios.All() {
			ratios = append(ratios, command{args: "stress " + id}.run(b, program).seconds/command{args: "run " + id}.run(b, program).seconds)
		}
	}
	slices.Sort(ratios)
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(ratios[len(ratios)/2], "x-time")
}

// benchmarkLibrary reports the processor time of all built-in scenarios together, as a share of PARLEY_BASELINE's.
func benchmarkLibrary(b *testing.B, program string) {
	var own, baseline float64
	for b.Loop() {
		for _, id := range scenarios.All() {
			own += command{args: "run " + id}.run(b, program).seconds
			baseline += command{args: "run " + id}.run(b, cmp.Or(os.Getenv("PARLEY_BASELINE"), program)).seconds
		}
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(own/baseline, "x-time")
}

// benchmarkSurvives reports how many times as fast stress --survives 6h is, for the library's median
// scenario, as the whole search of PARLEY_BASELINE or, without that, of the same program.
func benchmarkSurvives(b *testing.B, program string) {
	var ratios []float64
	for b.Loop() {
		for _, id := range scenarios.All() {
			whole := command{args: "stress --verbose " + id}.run(b, cmp.Or(os.Getenv("PARLEY_BASELINE"), program))
			ratios = append(ratios, whole.seconds/command{args: "stress --survives 6h " + id}.run(b, program).seconds)
		}
	}
	slices.Sort(ratios)
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(ratios[len(ratios)/2], "x-faster")
}

func (c *cost) add(more cost) {
	c.seconds, c.memory, c.page = c.seconds+more.seconds, c.memory+more.memory, c.page+more.page
	c.wall += more.wall
}
