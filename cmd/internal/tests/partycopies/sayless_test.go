package partycopies_test

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/cmd/internal/web/page"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/deals"
	"github.com/parley-sim/parley/sim/analysis/why"
	"github.com/parley-sim/parley/sim/mediation/briefing"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/report/chart"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// file is a scenario in parts, whose order can change.
type file struct {
	capitals, terms, plans, voters []string
	link, stage, script            string
}

func (f file) String() string {
	lines := func(all []string) string { return "  " + strings.Join(all, "\n  ") + "\n" }
	return "scenario: random\nhorizon: 40d\ncapitals:\n" + lines(f.capitals) + "terms:\n" + lines(f.terms) + f.link +
		"procedures: {signing: {stages: [{members: [" + strings.Join(f.voters, ", ") + "], " + f.stage + "}]}}\nplans:\n" + lines(f.plans) + "script:\n" + f.script
}

// randomFile mixes scripted answers, late and refused moves, policies, unsure and linked limits,
// several plans, steps, accusations and exits.
func randomFile(seed uint64) file {
	r := rand.New(rand.NewPCG(seed, 55))
	one := func(all ...string) string { return all[r.IntN(len(all))] }
	f := file{voters: []string{"ash", "elm", "fir", "oak"}, capitals: []string{"envoy: {role: mediator}"},
		terms: []string{"watch: {title: Watch, choice: {un: Observers, joint: Patrols, none: Nobody}}", "jets: {title: Jets, flag: true}", "guns: {title: Guns, quantity: 0..100, step: 5}"}}
	limit := func() string {
		return "{" + one("jets: true", "jets: false", "watch: un", "watch: [joint, none]", "watch: none", `guns: "> 40"`, `guns: "< 70"`, "jets: true, watch: un", `guns: "> 20", watch: joint`) + "}"
	}
	scripted := r.IntN(3) == 0
	for _, id := range f.voters {
		policy := one("{}", "{policy: consent}", "{policy: {}}", "{policy: {red_lines: ["+limit()+"], needs: ["+limit()+"]}}", "{policy: {red_lines: ["+limit()+"]}}",
			"{policy: {replies_in: 2d, needs: ["+limit()+"], unsure: {red_lines: ["+limit()+"]}}}", "{policy: {unsure: {needs: ["+limit()+"]}}}",
			"{policy: {}, scores: {watch: {un: 4, joint: 9}, jets: {true: 2}}, walk_away: "+one("3", "10")+"}")
		if scripted {
			policy = "{}"
		}
		f.capitals = append(f.capitals, id+": "+policy)
	}
	text := func() string {
		return fmt.Sprintf("{watch: %s, jets: %s, guns: %s}", one("un", "joint", "none"), one("true", "false"), one("10", "50", "95"))
	}
	f.link = one("", "", "deals: {require: [{if: {watch: joint}, then: {jets: false}}]}\n")
	f.stage = "window: 6d, decides: at-close, rule: " + one("unanimous", "unanimous", "{yes: 3}", "{yes: 2, consent_of: elm}")
	f.plans = []string{"truce: {title: Truce, terms: " + text() + ", lasts: 90d, notice: 60d, verified_by: envoy, steps: {clear: {title: Roads are cleared, by: [ash, elm], within: 3d}, " +
		"free: {title: Prisoners go free, by: fir}, pay: {title: Wages are paid, by: oak, requires: clear, within: 2d}}}", "rival: {title: Rival, terms: " + text() + "}"}
	move := func(at int, words string) { f.script += fmt.Sprintf("  - {at: %dh, %s}\n", at, words) }
	party := func() string { return one(f.voters...) }
	move(0, "propose: truce, by: "+one("envoy", "ash"))
	move(0, "propose: rival, by: "+one("envoy", "fir"))
	if r.IntN(3) == 0 {
		move(1, "consent: truce, by: [ash, elm, fir, oak]")
	}
	for day := 1; day < 20 && r.IntN(12) > 0; day += 1 + r.IntN(2) {
		plan, incident := one("truce", "rival"), fmt.Sprint("shots on day ", day)
		words := one("consent: "+plan, "object: "+plan, "object: "+plan+", citing: "+one("jets", "watch", "guns"), "abstain: "+plan, "veto: "+plan+", citing: watch",
			"amend: "+plan+", set: "+text(), "consent: "+plan+", if: {consented: ash}", "leave: true") + ", by: " + party()
		if day > 8 {
			words = one(words, "do: clear, by: elm", "denounce: truce, by: "+party(), "extend: truce, for: 20d, by: "+party(), "report: "+incident+", of: truce, against: ash, by: elm")
		}
		move(24*day+1, words)
		if strings.HasPrefix(words, "report") {
			move(24*day+2, one("object: "+incident+", by: ash", "confirm: "+incident+", by: envoy"))
		}
	}
	return f
}

// eachFile calls test for valid random files.
func eachFile(t *testing.T, test func(*testing.T, file, *model.Scenario, *rand.Rand)) {
	want := depth.Cases(200)
	for seed, valid := uint64(0), 0; valid < want; seed++ {
		f := randomFile(seed)
		s, err := scenarios.Parse("-", []byte(f.String()))
		if err != nil && seed > uint64(20+3*valid) {
			t.Fatalf("only %d of %d files are valid: %v", valid, seed, err)
		} else if err != nil { // the parser refuses some moves that can never be made
			continue
		}
		valid++
		if !t.Run(fmt.Sprint("seed-", seed), func(t *testing.T) { test(t, f, s, rand.New(rand.NewPCG(seed, 56))) }) {
			t.Fatal(f)
		}
	}
}

func briefingOf(t *testing.T, s *model.Scenario) string {
	t.Helper()
	b, err := briefing.Write(t.Context(), s, briefing.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return strings.ReplaceAll(b.Markdown(), "\u00a0", " ")
}

func parseFile(t *testing.T, f file) *model.Scenario {
	t.Helper()
	s, err := scenarios.Parse("-", []byte(f.String()))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// TestNothingSaidIsMissing looks in "What happened" for each party's last answer, each step, each
// accusation with its denial, and each exit of a run.
func TestNothingSaidIsMissing(t *testing.T) {
	eachFile(t, func(t *testing.T, _ file, s *model.Scenario, _ *rand.Rand) {
		run, err := briefing.PlayScriptFirst(t.Context(), s)
		if err != nil {
			t.Fatal(err)
		}
		all, w := briefingOf(t, s), wording.WordsIn(s)
		block := func(plan string) string {
			_, rest, _ := strings.Cut(all, "\n### "+w.Title(plan)+"\n")
			return regexp.MustCompile(`\n(## |### (Truce|Rival)\n)`).Split(rest, 2)[0]
		}
		want := func(in, pattern string) {
			t.Helper()
			if !regexp.MustCompile(pattern).MatchString(in) {
				t.Errorf("want %s in\n%s\nof\n%s", pattern, in, all)
			}
		}
		answers := map[terms.Verb]string{
			terms.VerbConsent: "(consent(ed|s)|joins? [^.]* later)",
			terms.VerbObject:  "object",
			terms.VerbVeto:    "(vetoe|object)",
			terms.VerbAbstain: "abstain",
		}
		last := map[[2]string]*sim.Played{}
		for _, x := range run.Timeline {
			m := x.Move
			switch name := w.Name(x.Capital); {
			case x.Kind != sim.ItemMove || m.Policy:
			case m.Verb == terms.VerbLeave:
				want(all, name+".* left the talks on day "+fmt.Sprint(w.Day(m.Time)))
			case m.Verb == terms.VerbDenounce:
				want(block(m.Plan), name+" denounces")
			case m.Verb == terms.VerbReport:
				want(block(m.Plan), `\| “`+m.Incident+"”")
			case m.Verb == terms.VerbObject && m.Incident != "":
				want(block("truce"), "“"+m.Incident+"”.*"+name+" denied it")
			case answers[m.Verb] != "" || m.Verb == terms.VerbAmend:
				last[[2]string{m.Plan, m.Capital}] = m
			}
		}
		for _, m := range last {
			if day := fmt.Sprint("[Dd]ay ", w.Day(m.Time), `\b`); m.Verb != terms.VerbAmend {
				did := w.Name(m.Capital) + "[^.]* " + answers[m.Verb]
				want(block(m.Plan), did+"[^.]* "+day+"|"+day+": .*"+did)
			}
		}
		for _, v := range run.Plans {
			for i := 0; v.Agreement != nil && i < len(v.Agreement.Steps); i++ {
				x := v.Agreement.Steps[i]
				if rows := regexp.MustCompile(x.Title+`\** \|[^|]*`+w.Name(x.By)).FindAllString(all, -1); len(rows) != 1 {
					t.Errorf("the step %s of %s has %d rows in\n%s", x.ID, x.By, len(rows), all)
				}
			}
		}
	})
}

// TestOrderDecidesNothing shuffles the parties and the drafts, which must change no byte, and the
// articles, which may change only the order of words.
func TestOrderDecidesNothing(t *testing.T) {
	eachFile(t, func(t *testing.T, f file, s *model.Scenario, r *rand.Rand) {
		shuffle := func(all []string) { r.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] }) }
		want := briefingOf(t, s)
		shuffle(f.capitals)
		shuffle(f.voters)
		slices.Reverse(f.plans)
		if got := briefingOf(t, parseFile(t, f)); got != want {
			t.Fatalf("in the order of\n%s\nthe briefing is\n%s\nwant\n%s", f, got, want)
		}
		shuffle(f.terms)
		words := func(s string) []string {
			all := regexp.MustCompile(`[\pL\d]+`).FindAllString(strings.ToLower(s), -1)
			return slices.Sorted(slices.Values(all))
		}
		if got := briefingOf(t, parseFile(t, f)); !slices.Equal(words(got), words(want)) {
			t.Fatalf("in the order of\n%s\nthe briefing is\n%s\nwant\n%s", f, got, want)
		}
	})
}

var countAndPackage = regexp.MustCompile(`A deal needs [a-z ]+ concessions?\.|One possible package, [^.]*\.`)

// TestCommandsGiveTheSameCountAndPackage compares analyze, why and the workbench with the briefing.
func TestCommandsGiveTheSameCountAndPackage(t *testing.T) {
	engine, compared := editor.New(editor.LocalPlayer(), page.Film), 0
	player := func(ctx context.Context, s *model.Scenario, _ bool) (*sim.Report, error) {
		return sim.PlayVariant(ctx, s, sim.Options{On: sim.Direct})
	}
	eachFile(t, func(t *testing.T, f file, s *model.Scenario, _ *rand.Rand) {
		want := countAndPackage.FindAllString(briefingOf(t, s), -1)
		same := func(command, words string, err error) {
			if got := countAndPackage.FindAllString(strings.ReplaceAll(words, "\u00a0", " "), -1); err != nil || !slices.Equal(got, want) {
				t.Errorf("%s says %q (%v), and the briefing %q", command, got, err, want)
			}
		}
		sections, err := deals.Overview(t.Context(), s, deals.Options{}, nil, nil)
		if hasOverview := len(sections) > 0 && sections[0].Heading == ""; hasOverview { // its rows count no concessions
			sections, err = deals.Overview(t.Context(), s, deals.Options{Plan: s.Plans[0].ID}, nil, nil)
		}
		words := ""
		for _, section := range sections {
			for _, b := range section.Blocks {
				words += b.(chart.Para).Text
			}
		}
		same("analyze", words, err)
		if want == nil {
			return
		}
		compared++
		base, _ := player(t.Context(), s, true)
		for _, v := range base.Plans {
			question, _ := json.Marshal(map[string]string{"text": f.String(), "plan": v.ID})
			board, err := engine.Ask(t.Context(), "board", question, nil)
			data, _ := json.Marshal(board)
			same("the workbench", string(data), err)
			if v.Agreement == nil && len(feasible.TestsByTerm(s)) > 0 { // without limits, why says nothing of deals
				a, err := why.Explain(t.Context(), s, base, player, why.Options{Plan: v.ID, Seed: s.Seed, Singles: true, Places: edit.Locate("-", []byte(f.String()))})
				data, _ = json.Marshal(a)
				same("why", string(data), err)
			}
		}
	})
	if compared == 0 {
		t.Error("no file needs a concession")
	}
}

// TestSinceNamesEachEdit makes one edit, and looks for a line that names it.
func TestSinceNamesEachEdit(t *testing.T) {
	edits := [][3]string{ // from, to, and what a line must have
		{"lasts: 90d", "lasts: 30d", "length: 30 days (was 90 days)"}, {"notice: 60d", "notice: 5d", "notice: 5 days"}, {"within: 3d", "within: 4d", "deadline 4 days"},
		{"free, by: fir", "free, by: ash", "by Ash (was"}, {"verified_by: envoy", "verified_by: [envoy, oak]", "who verifies: Envoy and Oak"},
		{"requires: clear, ", "", "Wages are paid"}, {"rule: unanimous", "rule: {yes: 2}", "rule: "}, {"{yes: 3}", "{yes: 2}", "rule: "}, {"window: 6d", "window: 7d", "time to vote: 7 days"},
		{"members: [ash,", "members: [envoy, ash,", "voters: Ash, Elm, Envoy"}, {"then: {jets: false}", "then: {jets: true}", "A new constraint"},
		{"procedures:", "deals: {require: [{if: {watch: un}, then: {jets: true}}]}\nprocedures:", "A new constraint"},
		{`{guns: "> 40"}`, `{guns: "> 60"}`, "(was "}, {`{guns: "< 70"}`, `{guns: "< 55"}`, "(was "}, {"{jets: true}", "{jets: false}", "“Jets: "},
		{"walk_away: 3", "walk_away: 4", "from 3 to 4"}, {"joint: 9", "joint: 8", "from 9 to 8"}, {"replies_in: 2d", "replies_in: 1d", "time to reply: 1 day"},
		{"{policy: consent}", "{policy: {}}", "no longer taken to suit"}, {"title: Rival", "title: Other", "is now called “Other”"}, {"none: Nobody", "none: Nothing", "is now called “Nothing”"},
		{"terms: {watch: un", "terms: {watch: none", "changed in “Watch”"}, {"title: Rival,", "title: Rival, working: true,", "“Rival” is now a"},
		{"script:\n", "script:\n  - {at: 25d, report: mines, of: truce, against: elm, by: ash}\n", "“mines”"}, {"script:\n", "script:\n  - {at: 25d, leave: true, by: oak}\n", "Oak leaves"},
		{"abstain: ", "consent: ", "abstains on"}, {"citing: jets", "citing: guns", "citing “Guns”"}, {"horizon: 40d", "horizon: 50d", "last day"}, {"quantity: 0..100", "quantity: 0..200", "now ranges"},
	}
	eachFile(t, func(t *testing.T, f file, s *model.Scenario, r *rand.Rand) {
		for _, i := range r.Perm(len(edits)) {
			e := edits[i]
			now, err := scenarios.Parse("-", []byte(strings.Replace(f.String(), e[0], e[1], 1)))
			if err != nil || !strings.Contains(f.String(), e[0]) {
				continue
			}
			changes, err := briefing.Since(t.Context(), s, now)
			if err != nil || !slices.ContainsFunc(changes, func(c briefing.Change) bool { return strings.Contains(strings.ReplaceAll(c.Text, "\u00a0", " "), e[2]) }) {
				t.Errorf("%q became %q: want a line with %q, got %v, %v", e[0], e[1], e[2], changes, err)
			}
			return
		}
	})
}
