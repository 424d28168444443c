package sweep_test

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/sweep"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/report/chart"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/text"
)

// randomSweep has a file with placeholders, so that a single run needs none of the code that applies inputs.
type randomSweep struct {
	*sweep.Sweep
	t        *testing.T
	template string
}

func newRandomSweep(t *testing.T, r *rand.Rand) randomSweep {
	pick := func(all ...string) string { return all[r.IntN(len(all))] }
	hasChance, isleReplies := r.IntN(2) == 0, "3d"
	if hasChance {
		isleReplies = "1d..5d"
	}
	w := randomSweep{t: t, template: fmt.Sprintf(`format: 2
scenario: talks
seed: <seed>
horizon: <horizon>
terms: {line: {choice: [river, ridge]}}
capitals: {north: , south: , cape: , isle: {policy: {replies_in: %s}}, lake: {policy: {replies_in: <reply>}}}
procedure: {rule: %s, window: <window>%s%s}
expect: [{plan: truce, is: adopted}]
script:
  - {at: day 1, propose: truce, terms: {line: <line>}, by: north}
`, isleReplies, pick("majority", "2/3", "unanimous"), pick("", ", veto: [cape]", ", veto: [south, cape]"), pick("", ", silence: consent"))}
	for _, capital := range []string{"south", "cape"} {
		verb := pick("consent", "consent", "veto", "object", "abstain")
		w.template += fmt.Sprintf("  - {at: %dh, %s: truce, by: %s}\n", 1+r.IntN(90), verb, capital)
	}
	c := sweep.Config{Runs: 40, Seed: r.Int64(), Direct: r.IntN(5) > 0}
	if !c.Direct {
		c.Runs = 4
		w.template += pick("", "  - {at: 20h, crash: cape, for: 3d}\n", "  - {at: 20h, crash: [south, cape, lake]}\n")
	}
	longRange := "window=5h..6d"
	if hasChance { // then only a short range has a table
		longRange = "window=1d..3d"
	}
	c.Vary = slices.DeleteFunc([]string{
		pick("", "rule=majority,unanimous"), pick("", "veto=none,[south,cape]"), pick("", "lake.replies_in=1h,3d"),
		pick("window=1d,3d,9d", "window=2d..5d", longRange),
	}, func(spec string) bool { return spec == "" })
	if !slices.Contains(c.Vary, "window=5h..6d") && r.IntN(2) == 0 {
		c.Vary = append(c.Vary, "seed")
	}
	if len(c.Vary) <= 2 {
		c.Vary = append(c.Vary, "line=river,ridge")
	}
	if !c.Direct && !slices.Contains(c.Vary, "window=5h..6d") && r.IntN(2) == 0 {
		c.Vary = append(c.Vary, "crashes=0.3/d")
	}
	switch kind := r.IntN(3); {
	case kind == 0 && hasChance:
		w.template = strings.Replace(w.template, "isle: {policy: {",
			"isle: {scores: {line: {river: 0, ridge: 60}}, walk_away: 30, policy: {bargains: true, ", 1)
	case kind == 1:
		w.template += "  - {at: 1min, amend: truce, set: {line: river}, by: south, settle: false}\n" +
			"  - {at: 1min, amend: truce, set: {line: ridge}, by: cape}\n"
	}
	c.Text = w.filled(nil, 10*terms.Day)
	s, err := scenarios.Parse("talks.yaml", []byte(c.Text))
	check(t, err)
	onNodes := func(s *model.Scenario) (*sim.Report, error) { return sim.PlayVariant(t.Context(), s, sim.Options{}) }
	if sim.CheckVetoes(t.Context(), s, onNodes) != nil { // a sweep refuses a file whose refused veto misleads
		return newRandomSweep(t, r)
	}
	w.Sweep = sweepWith(t, c)
	return w
}

func sweepWith(t *testing.T, c sweep.Config) *sweep.Sweep {
	t.Helper()
	s, err := scenarios.Parse("talks.yaml", edit.WithEarlierFormat([]byte(c.Text)))
	check(t, err)
	w, err := sweep.New(c, s)
	check(t, err)
	return w
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func (w randomSweep) filled(inputs map[string]string, horizon terms.Duration) string {
	return strings.NewReplacer("<seed>", cmp.Or(inputs["seed"], "7"), "<horizon>", horizon.String(),
		"<line>", cmp.Or(inputs["line"], "river"),
		"<reply>", cmp.Or(inputs["lake.replies_in"], "2d"), "<window>", cmp.Or(inputs["truce.window"], "4d")).Replace(w.template)
}

// singleRun has the inputs of a run, and the outcome of a file with those inputs.
type singleRun struct {
	inputs  map[string]string
	outcome string

	hasOtherLine bool // the plan is adopted with a line other than the varied one
	isChanged    bool // by a fault, as "parley run" sees it
}

func (w randomSweep) single(run int) singleRun {
	var raw map[string]json.RawMessage
	check(w.t, json.Unmarshal(w.Unfinished(run).Inputs, &raw))
	inputs := map[string]string{}
	for key, value := range raw {
		inputs[key] = strings.Trim(string(value), `"`)
	}
	source := []byte(w.filled(inputs, w.Variant(run).Horizon))
	s, err := scenarios.Parse("talks.yaml", edit.WithEarlierFormat(source))
	check(w.t, err)
	var vote edit.Vote
	if inputs["rule"] != "" {
		vote.Rule = new(inputs["rule"])
	}
	if inputs["veto"] != "" {
		vote.Veto = strings.Split(strings.Trim(inputs["veto"], "[]"), ",")
	}
	if vote.Rule != nil || vote.Veto != nil {
		changed, err := edit.WithVote(s, source, "", vote)
		check(w.t, err)
		s = changed.Scenario
	}
	for _, step := range w.Variant(run).Script {
		if step.Fault != nil && step.Pos == (model.Position{}) { // a random fault
			s.Script = append(s.Script, step)
		}
	}
	var options sim.Options
	if w.Direct {
		options.On = sim.Direct
	}
	r, err := sim.PlayVariant(w.t.Context(), s, options)
	check(w.t, err)
	single, plan := singleRun{inputs: inputs, outcome: outcomeOf(r)}, &r.Plans[0]
	single.hasOtherLine = plan.Outcome == terms.Adopted && inputs["line"] != "" && plan.Terms[0].Value.Choice != inputs["line"]
	if faultless := account.RunOf(s, r).Faultless(); faultless != nil {
		single.isChanged = account.Compare(plan, &faultless.Plans[0]) != account.Unchanged
	}
	return single
}

func outcomeOf(r *sim.Report) string {
	var names []string
	for _, id := range account.WithoutReplays(r)[0].VetoedBy {
		names = append(names, r.Scenario.Charter.Name(id))
	}
	outcome := r.Plans[0].Outcome
	switch {
	case outcome == terms.Open && r.NoQuorum:
		return "UNKNOWN"
	case outcome == terms.Vetoed:
		return "VETOED by " + text.Join(names, "and")
	case outcome == terms.Rejected && names != nil:
		return "REJECTED: VETOED by " + text.Join(names, "and")
	}
	return strings.ToUpper(string(outcome))
}

func (s singleRun) belongsTo(row map[string]string) bool {
	duration := func(written string) terms.Duration {
		d, _ := terms.ParseDuration(written)
		return d
	}
	ends, window := strings.Split(row["WINDOW"], " to "), duration(s.inputs["truce.window"])
	hasWindow := duration(ends[0]) <= window && window <= duration(ends[len(ends)-1])
	veto := strings.Replace(s.inputs["veto"], "[south,cape]", "South, Cape", 1)
	hasVote := row["RULE"] == s.inputs["rule"] && row["VETO"] == veto
	return hasWindow && hasVote && row["LINE"] == s.inputs["line"] && row["LAKE.REPLIES_IN"] == s.inputs["lake.replies_in"]
}

// play returns the results file and the summary of a shard.
func (w randomSweep) play(shard sweep.Shard) (file, *sweep.Summary) {
	player := w.OnStateMachine
	if !w.Direct {
		player = func(ctx context.Context, run int) (*sweep.Result, error) {
			r, err := sim.PlayVariant(ctx, w.Variant(run), sim.Options{})
			if err != nil {
				return nil, err
			}
			return w.ResultOf(run, r), nil
		}
	}
	var results bytes.Buffer
	write, err := w.NewWriter("part.jsonl", shard, &results)
	check(w.t, err)
	sum := w.NewSum(shard)
	check(w.t, w.PlayAll(w.t.Context(), shard, 1, w.WithoutRepeats(player), func(r *sweep.Result) error {
		sum.Add(r)
		return write(r)
	}))
	return file{"part.jsonl", results.Bytes()}, sum.Summary()
}

// rowsOf returns the cells of the answer's table by their headings.
func rowsOf(s *sweep.Summary) (rows []map[string]string) {
	for _, block := range s.Answer()[0].Blocks {
		table, _ := block.(chart.Table)
		for _, cells := range table.Rows {
			row := map[string]string{}
			for i, cell := range cells {
				row[table.Head[i]] = cell
			}
			rows = append(rows, row)
		}
	}
	return rows
}

func textOf(t *testing.T, sections []chart.Section) string {
	var b strings.Builder
	check(t, chart.Text(&b, chart.Options{Width: 500}, "", sections...))
	return b.String()
}

// checkRow compares a row with its single runs, and returns their number.
func checkRow(t *testing.T, row map[string]string, all []singleRun) int {
	runs := slices.DeleteFunc(slices.Clone(all), func(s singleRun) bool { return !s.belongsTo(row) })
	if strings.Contains(fmt.Sprint(row), "not drawn") != (len(runs) == 0) {
		t.Errorf("%d runs have the inputs of the row %v", len(runs), row)
	}
	outcome, _, _ := strings.Cut(row["OUTCOME"], " (")
	outcome, _, saysChanged := strings.Cut(outcome, ", but with a changed line")
	outcome, _, _ = strings.Cut(outcome, " as v")
	counts, otherLines := map[string]int{}, 0
	for _, s := range runs {
		if s.hasOtherLine {
			otherLines++
		}
		counts[s.outcome]++
		if outcome != "" && (outcome != s.outcome || saysChanged != s.hasOtherLine) {
			t.Errorf("the row is %v, but a single run gives %v", row, s)
		}
	}
	changed := strings.TrimPrefix(cmp.Or(row["CHANGED TERMS"], "0"), "line in ")
	if outcome == "" && changed != fmt.Sprint(otherLines) {
		t.Errorf("the row %v should say that %d runs adopted another line", row, otherLines)
	}
	want := fmt.Sprint(len(runs))
	if outcome == "" {
		want = fmt.Sprint(counts["ADOPTED"], " of ", len(runs)-counts["UNKNOWN"])
	}
	if row["RUNS"] != "" && row["RUNS"] != want {
		t.Errorf("the row %v should have %s runs", row, want)
	}
	return len(runs)
}

// checkEnds checks that some runs have the ends of the range.
func (w randomSweep) checkEnds(singles []singleRun) {
	i := slices.IndexFunc(w.Vary, func(spec string) bool { return strings.Contains(spec, "..") })
	if i < 0 {
		return
	}
	ends := strings.Split(strings.TrimPrefix(w.Vary[i], "window="), "..")
	for _, end := range ends {
		if !slices.ContainsFunc(singles, func(s singleRun) bool { return s.inputs["truce.window"] == end }) {
			w.t.Errorf("no run has the end %s", end)
		}
	}
}

// checkFaults checks that a sweep blames faults as single runs do, and says how long its own faults last.
func (w randomSweep) checkFaults(s *sweep.Summary, answer string, singles []singleRun) {
	least, most := 0, 0
	for _, single := range singles {
		if single.isChanged {
			least++
		}
		if single.isChanged || single.outcome == "UNKNOWN" {
			most++
		}
	}
	changed := s.Plans[0].ChangedShare.Runs
	if changed < least || changed > most {
		w.t.Errorf("faults changed %d runs, want %d to %d", changed, least, most)
	}
	if slices.Contains(w.Vary, "crashes=0.3/d") {
		wantParts(w.t, answer, "lasted 1h to 1d")
		if strings.Contains(answer, "parley stress") != (changed == 0) {
			w.t.Error("want the advice to run stress only if no fault mattered")
		}
	}
}

func TestRowsAgreeWithSingleRunsAndWithAMerge(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: it plays many runs")
	}
	for _, seed := range depth.Seeds(uint64(100), 16, 21, 23, 39, 141, 237) {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 0))
			w := newRandomSweep(t, r)
			_, whole := w.play(sweep.Shard{})
			answer, page := textOf(t, whole.Answer()), textOf(t, whole.Page())
			t.Logf("%s%q\n%s", w.Text, w.Vary, answer)

			var singles []singleRun
			known := map[string]bool{}
			for run := 1; run <= w.Runs; run++ {
				s := w.single(run)
				singles = append(singles, s)
				if s.outcome != "UNKNOWN" {
					own := maps.Clone(s.inputs)
					delete(own, "seed")
					known[fmt.Sprint(own)] = true
				}
			}
			covered := 0
			for _, row := range rowsOf(whole) {
				covered += checkRow(t, row, singles)
			}
			if covered != w.Runs {
				t.Errorf("the rows cover %d of %d runs", covered, w.Runs)
			}

			w.checkEnds(singles)
			w.checkFaults(whole, answer, singles)

			isRandom := strings.Contains(w.Text, "1d..5d")
			seedVaries := slices.Contains(w.Vary, "seed")
			hasChance := isRandom || seedVaries && !w.Direct || slices.Contains(w.Vary, "crashes=0.3/d")
			if isRandom && !seedVaries || hasChance != strings.Contains(answer, "%") {
				t.Error("want the seed to vary if times are random, and percentages only if the runs of a case can differ")
			}
			if !hasChance && len(known) > 0 && !strings.Contains(answer, "that was tried") {
				wantParts(t, answer, " of "+text.Count(len(known), "case"))
			}
			if !hasChance && whole.Distinct < w.Runs && strings.Contains(page, "interval") {
				t.Errorf("repeated runs have an interval:\n%s", page)
			}

			var parts []file
			for _, i := range r.Perm(3) {
				part, _ := w.play(sweep.Shard{Index: i + 1, Of: 3})
				parts = append(parts, part)
			}
			_, merged, err := merge("all.jsonl", parts...)
			check(t, err)
			got := textOf(t, merged.Summary().Page())
			if got != page {
				t.Errorf("the merge gives\n%s\nwant\n%s", got, page)
			}
		})
	}
}

func wantParts(t *testing.T, got string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text.OneLine(got), part) {
			t.Errorf("missing %q in\n%s", part, got)
		}
	}
}
