package briefing

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/scenarios/model"
	doc "github.com/parley-sim/parley/sim/mediation/document"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/simtest/golden"
)

var sectionHead = regexp.MustCompile(`(?m)^-- (.+) --\n`)

// TestWholeOutputs compares whole outputs, so that no sentence can appear or go unnoticed. A file has a
// scenario, or a name for load, and then sections: see output. "-- earlier --" has the round before.
func TestWholeOutputs(t *testing.T) {
	files, _ := filepath.Glob("testdata/outputs/*.txt")
	if len(files) == 0 {
		t.Fatal("no cases")
	}
	open := func(src string) *model.Scenario {
		if name := strings.TrimSpace(src); !strings.Contains(name, "\n") {
			return load(t, name)
		}
		return parse(t, src)
	}
	for _, file := range files {
		data, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		bodies := sectionHead.Split(string(data), -1)
		all, s := bodies[0], open(bodies[0])
		var earlier *model.Scenario
		for i, head := range sectionHead.FindAllStringSubmatch(string(data), -1) {
			got := bodies[i+1]
			if head[1] == "earlier" {
				earlier = open(got)
			} else {
				got = output(t, s, earlier, head[1])
			}
			all += head[0] + got
		}
		golden.Check(t, file, all)
	}
}

// output writes "briefing", "for ID", "simulated ID", "sheet ID", "since", "changes",
// "analyze", "why PLAN", "board PLAN" or "search PLAN".
func output(t testing.TB, s, earlier *model.Scenario, section string) string {
	var b strings.Builder
	line := func(words ...any) { fmt.Fprintln(&b, words...) }
	must := func(err error) {
		if err != nil {
			t.Fatal(err)
		}
	}
	talks := func() *Talks {
		x, err := Play(t.Context(), s)
		must(err)
		return x
	}
	write := func(o Options) *Briefing {
		x, err := Write(t.Context(), s, o)
		must(err)
		return x
	}
	switch kind, id, _ := strings.Cut(section, " "); kind {
	case "briefing", "for", "simulated":
		x := write(Options{Reader: id, Simulated: kind == "simulated", RoleSheet: len(s.Questions) > 0})
		line(strings.ReplaceAll(x.Markdown(), "\n\n", "\n")+"Blocks by part:", terse.Each(x.Parts, func(p []doc.Block) int { return len(p) }), "Notes:", x.Notes)
	case "sheet":
		sh, err := Sheet(t.Context(), s, Options{Reader: id, RoleSheet: len(s.Questions) > 0})
		if err != nil {
			return err.Error() + "\n"
		}
		line(strings.Join(append(terse.Each(sh.Cells(), func(row []string) string { return strings.Join(row, ",") }), strings.Join(sh.Notes, " ")), "\n"))
	case "since":
		x := write(Options{Since: earlier})
		x.Parts = x.Parts[:1]
		b.WriteString(strings.ReplaceAll(x.Markdown(), "\n\n", "\n"))
	case "changes":
		all, err := Since(t.Context(), earlier, s)
		must(err)
		for _, c := range all {
			line(c.Text, filled(string(c.Kind), c.Party, c.Plan, c.Term))
		}
	case "analyze":
		all, err := talks().Summaries(t.Context(), id)
		must(err)
		b.WriteString(strings.Join(terse.Each(all, summaryLines), ""))
	case "why":
		b.WriteString(summaryLines(talks().Summary(id)))
	case "board":
		x := talks()
		data, err := json.Marshal(x.Answer(id))
		must(err)
		line(strings.ReplaceAll(string(data), `{"term"`, "\n  "+`{"term"`) + terse.Only(x.IsUnfounded(id), " unfounded") + terse.Only(x.IsUnwritten(id), " unwritten"))
	case "search":
		b.WriteString(prospectLines(talks(), id))
	default:
		t.Fatalf("there is no output %q", section)
	}
	return strings.ReplaceAll(b.String(), "\u00a0", " ")
}

func summaryLines(s Summary) string {
	all := fmt.Sprintf("%s: %d limits%s\n", s.About, s.Limits, terse.Only(s.GivesWay, ", some give way"))
	for _, l := range s.Lines {
		all += fmt.Sprintln(terse.Only(l.Item, "- ")+l.Text, l.Look, l.Capitals, l.Terms)
	}
	return all
}

// prospectLines writes what programs get of a search.
func prospectLines(t *Talks, plan string) string {
	p := t.Prospect(plan, nil)
	all := fmt.Sprintf("can pass: %t, all accept: %t, exact: %t, supposes: %v\n", p.CanPass, p.AllAccept, p.Exact, p.Blocked)
	text := func(d *feasible.Deal) string {
		return strings.Join(terse.Each(d.Changes, func(c feasible.Change) string { return fmt.Sprint(c.Term, ": ", c.To) }), ", ")
	}
	if p = p.Supposed(); p.CanPass {
		return all + fmt.Sprintf("nearest: {%s}, refused by %v, shown: %t\n", text(p.Nearest), p.Nearest.Refusing, t.MayShow(p.Nearest))
	}
	all += fmt.Sprintf("concessions: %d, proved: %t, fewest: %t, more ways: %t\n", p.Count, p.Proved, p.Fewest, p.MoreWays)
	for _, w := range p.Ways {
		limits := terse.Each(w.Limits, func(l feasible.Limit) string { return fmt.Sprint(l.Capital, " ", l.Kind, " ", t.IndexInFile(l)) })
		all += fmt.Sprintf("%s: {%s}\n", strings.Join(limits, " + "), text(&w.Deal))
	}
	return all
}
