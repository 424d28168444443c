package editor_test

import (
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// held is one cell of a set of positions. value is "" unless each value has a row.
type held struct{ party, issue, value, text string }

// positionSet is a random set of positions, and the facts that its scenario must have: all of them, and no others.
type positionSet struct {
	*rand.Rand
	cells   []held
	facts   []string
	noted   []string // texts of cells that a note must name
	secrets []string // words that only their party's version may have
}

var (
	someParties = []string{"North", "South", "Kenya", "EU"}
	someIssues  = []string{"1. Monitors", "2. Border", "3. Prisoners go free"}
)

func (p *positionSet) fact(format string, args ...any) {
	p.facts = append(p.facts, fmt.Sprintf(format, args...))
}

func (p *positionSet) marks(parties []string, issue string, plans bool) {
	signs := pick(p.Rand, [3]string{"✓", "✗", "~"}, [3]string{"For", "against", "Neutral"}, [3]string{"1", "-1", "0"}, [3]string{"yes", "refuses", "abstains"})
	p.fact("%s has yes", issue)
	p.fact("%s has no", issue)
	against := p.IntN(len(parties)) // so that the row cannot be words
	for i, party := range parties {
		side := p.IntN(3)
		if i == against {
			side = 1
		}
		p.cells = append(p.cells, held{party, issue, "", signs[side]})
		if side < 2 {
			p.fact("%s %s %s: yes", party, []string{"accepts", "refuses"}[side], issue)
		}
		if side < 2 && plans {
			p.fact("%s wants %s: %s", party, issue, []string{"yes", "no"}[side])
		}
	}
	if !plans {
		p.fact("Mediator wants %s: yes", issue)
	}
}

// words gives the first two parties different values. With all, each party has one.
func (p *positionSet) words(parties []string, issue string, all bool) {
	values := []string{"Hint " + issue[:1] + "a", "Hint " + issue[:1] + "b, or so", "Hint " + issue[:1] + "c"}
	for i, party := range parties {
		value := values[min(i, p.IntN(3)+2*max(0, 2-i))]
		text := value
		switch n := p.IntN(7); {
		case n == 0 && i > 1 && !all:
			text = pick(p.Rand, "No position", "Flexible", "?")
			p.cells, p.noted = append(p.cells, held{party, issue, "", text}), append(p.noted, text)
			continue
		case n == 1 && i > 1:
			value, text = values[0], pick(p.Rand, "Same as ", "Supports ")+parties[0]
		case n == 2:
			text += " (red line)"
			p.fact("%s needs %s: %s", party, issue, value)
		case n == 3:
			text += " (Red line?)"
			p.fact("%s needs? %s: %s", party, issue, value)
		}
		p.cells, p.secrets = append(p.cells, held{party, issue, "", text}), append(p.secrets, value)
		p.fact("%s has %s", issue, value)
		p.fact("%s wants %s: %s", party, issue, value)
	}
}

func (p *positionSet) values(parties []string, issue, other string) {
	values := []string{"Alpha", "Beta or not", "Gamma"}
	p.fact("Mediator wants %s: Alpha", issue)
	for _, value := range values {
		p.fact("%s has %s", issue, value)
		for _, party := range parties {
			text := pick(p.Rand, "", "", "refuses", "refuses?", "accepts", "25", "trade")
			switch text {
			case "":
			case "25":
				p.fact("%s gives %s: %s 25", party, issue, value)
			case "trade":
				text = pick(p.Rand, "only with "+other[:1]+": Beta or not", "only if "+other[3:]+" is Beta or not", "refuses unless "+other[:1]+" is Beta or not")
				p.fact("%s refuses %s: %s with %s: Alpha", party, issue, value, other)
				p.fact("%s refuses %s: %s with %s: Gamma", party, issue, value, other)
			default:
				p.fact("%s %s %s: %s", party, text, issue, value)
			}
			p.cells = append(p.cells, held{party, issue, value, text})
		}
	}
}

func plantPositions(seed uint64) *positionSet {
	p := &positionSet{Rand: rand.New(rand.NewPCG(seed, 56))}
	parties := someParties[:2+p.IntN(3)]
	for i, issue := range someIssues {
		switch seed % 3 {
		case 0:
			p.marks(parties, issue, false)
		case 1:
			if i > 0 && p.IntN(2) == 0 {
				p.marks(parties, issue, true)
			} else {
				p.words(parties, issue, i == 0)
			}
		default:
			p.values(parties, issue, someIssues[(i+1)%len(someIssues)])
		}
	}
	slices.Sort(p.facts)
	p.facts = slices.Compact(p.facts)
	return p
}

// table writes the positions in a layout, with rows and columns in a random order.
func (p *positionSet) table(layout string) [][]string {
	cells := slices.Clone(p.cells)
	p.Shuffle(len(cells), func(i, j int) { cells[i], cells[j] = cells[j], cells[i] })
	rows, rowOf := [][]string{nil}, map[string]int{}
	put := func(names []string, heading, text string) {
		name := strings.Join(names, "\n")
		if rowOf[name] == 0 {
			rowOf[name], rows = len(rows), append(rows, append(names, make([]string, 4)...))
		}
		if !slices.Contains(rows[0], heading) {
			rows[0] = append(rows[0], heading)
		}
		rows[rowOf[name]][slices.Index(rows[0], heading)] = text
	}
	rows[0] = map[string][]string{"issues": {pick(p.Rand, "Issue", "Topic")}, "parties": {pick(p.Rand, "Party", "Country")}, "values": {"Article", "Value"},
		"long": {"Party", "Issue"}}[layout]
	if layout == "long" && cells[0].value != "" {
		rows[0] = append(rows[0], "Option")
	}
	for _, c := range cells {
		switch layout {
		case "issues":
			put([]string{c.issue}, c.party, c.text)
		case "parties":
			put([]string{c.party}, c.issue, c.text)
		case "values":
			put([]string{c.issue, c.value}, c.party, c.text)
		default:
			put(slices.DeleteFunc([]string{c.party, c.issue, c.value}, func(s string) bool { return s == "" }), "Position", c.text)
		}
	}
	for i := range rows {
		rows[i] = rows[i][:len(rows[0])]
	}
	return rows
}

// factsOf lists all that a scenario says of its articles, parties and plans.
func factsOf(s *model.Scenario) (facts []string) {
	name := func(id string) string { return s.Charter.Capital(id).Name }
	label := func(x terms.Setting) string {
		if x.Value.Kind == terms.KindFlag {
			return strings.NewReplacer("true", "yes", "false", "no").Replace(x.Value.String())
		}
		return s.Charter.Term(x.Term).Label(x.Value)
	}
	say := func(x terms.Setting) string { return s.Charter.Term(x.Term).Title + ": " + label(x) }
	var all []terms.Setting
	for _, t := range s.Charter.Terms {
		for _, option := range t.Options {
			all = append(all, terms.Setting{Term: t.ID, Value: terms.Choice(option)})
		}
		if t.Kind == terms.KindFlag {
			all = append(all, terms.Setting{Term: t.ID, Value: terms.Flag(true)}, terms.Setting{Term: t.ID, Value: terms.Flag(false)})
		}
	}
	for _, x := range all {
		facts = append(facts, s.Charter.Term(x.Term).Title+" has "+label(x))
		for _, p := range s.Parties[1:] {
			for word, limits := range map[string][][]terms.Test{"red_lines": p.Policy.RedLines, "needs": p.Policy.Needs} {
				for i, limit := range limits {
					verb := strings.Replace(word, "red_lines", "refuses", 1)
					if p.Policy.IsUnsure(word, i) {
						verb += "?"
					}
					for _, y := range all {
						switch {
						case limit[0].Term != x.Term || !policy.AllHold(limit, []terms.Setting{x, y}):
						case len(limit) == 1:
							facts = append(facts, name(p.Capital)+" "+verb+" "+say(x))
						default:
							facts = append(facts, name(p.Capital)+" "+verb+" "+say(x)+" with "+say(y))
						}
					}
				}
			}
			if p.Policy.AcceptsValue(x) {
				facts = append(facts, name(p.Capital)+" accepts "+say(x))
			}
			if points := policy.ScoreOf(p.Scores, []terms.Setting{x}); points != 0 {
				facts = append(facts, name(p.Capital)+" gives "+say(x)+" "+points.String())
			}
		}
	}
	for _, step := range s.Script {
		verb := " has tabled "
		if s.Plan(step.Move.Plan).Working {
			verb = " wants "
		}
		for _, x := range s.Plan(step.Move.Plan).Draft.Terms {
			facts = append(facts, name(step.By[0])+verb+say(x))
		}
	}
	slices.Sort(facts)
	return slices.Compact(facts)
}

// adopted returns the plans that a run adopts.
func adopted(t *testing.T, s *model.Scenario) (plans []string) {
	r, err := sim.PlayVariant(t.Context(), s, sim.Options{On: sim.Direct})
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range r.Record {
		for _, x := range e.Result.Events {
			if x.Kind == terms.EventDecided && x.Detail == string(terms.Adopted) {
				plans = append(plans, x.Plan)
			}
		}
	}
	slices.Sort(plans)
	return plans
}

func csvOf(t *testing.T, rows [][]string, separator rune) []byte {
	var b strings.Builder
	w := csv.NewWriter(&b)
	w.Comma = separator
	if err := w.WriteAll(rows); err != nil {
		t.Fatal(err)
	}
	return []byte(b.String())
}

// TestSamePositionsInEveryLayout writes random positions in each layout that can hold them, in a random order.
// Each must give the planted facts and the same outcomes. Nothing may count as tabled, since no heading says so.
func TestSamePositionsInEveryLayout(t *testing.T) {
	t.Parallel()
	sets := depth.Cases(uint64(500))
	if testing.Short() {
		sets = 24
	}
	for seed := range sets {
		p, layouts := plantPositions(seed), []string{"issues", "parties", "long"}
		if p.cells[0].value != "" {
			layouts = []string{"values", "long"}
		}
		var first *editor.Imported
		var outcome []string
		for _, layout := range layouts {
			rows := p.table(layout)
			src := csvOf(t, rows, pick(p.Rand, ',', ';', '\t'))
			x, err := editor.ImportFile(t.Context(), "s.csv", src, editor.ImportOptions{Name: "s"})
			if err != nil || x.Layout != layout {
				t.Fatalf("seed %d: got %+v and the error %v, want the layout %s\n%s", seed, x, err, layout, src)
			}
			s, err := scenarios.Parse("-", edit.WithEarlierFormat([]byte(x.Text)))
			if err != nil {
				t.Fatalf("seed %d: %v", seed, err)
			}
			if got, want := strings.Join(factsOf(s), "\n"), strings.Join(p.facts, "\n"); got != want {
				t.Fatalf("seed %d: it lacks %q, and adds %q\n%s", seed, linesOnlyIn(want, got), linesOnlyIn(got, want), src)
			}
			for i, row := range rows {
				for j, cell := range row {
					if name := cellName([2]int{j + 1, i + 1}); slices.Contains(p.noted, cell) && !strings.Contains(strings.Join(x.Notes, " "), name) {
						t.Fatalf("seed %d: no note names %s: %q\n%s", seed, name, x.Notes, src)
					}
				}
			}
			if first == nil {
				first, outcome = x, adopted(t, s)
			} else if got := adopted(t, s); !slices.Equal(got, outcome) {
				t.Fatalf("seed %d: %q are adopted, and in the first layout %q\n%s", seed, got, outcome, src)
			}
			if again, err := editor.ImportFile(t.Context(), "s.csv", src, editor.ImportOptions{Into: first.Text}); err != nil || again.Text != first.Text {
				t.Fatalf("seed %d: it changes the scenario of the first layout: %v %+v\n%s", seed, err, again, src)
			}
		}
		p.checkExports(t, seed, first.Text)
	}
}

// checkExports lets a sorted and filtered export return, and looks for assumed words in a party's version.
func (p *positionSet) checkExports(t *testing.T, seed uint64, scenario string) {
	rows := cellsOf(export(t, scenario, "csv", "").Content)
	body := rows[1:]
	p.Shuffle(len(body), func(i, j int) { body[i], body[j] = body[j], body[i] })
	whole, err := importCells(t, rows, "")
	if err != nil {
		t.Fatalf("seed %d: %v\n%q", seed, err, rows)
	}
	if s, _ := scenarios.Parse("-", edit.WithEarlierFormat([]byte(whole.Text))); !slices.Equal(factsOf(s), p.facts) {
		t.Fatalf("seed %d: the export has other facts: %q", seed, rows)
	}
	for _, part := range [][][]string{rows, rows[:2+p.IntN(len(body))]} {
		if x, err := importCells(t, part, scenario); err != nil || x.Text != scenario {
			t.Fatalf("seed %d: the export changes its scenario: %v %+v\n%q", seed, err, x, part)
		}
	}
	version := export(t, scenario, "md", "south").Content
	isLeaked := func(words string) bool {
		isOwn := func(fact string) bool {
			return strings.HasPrefix(fact, "South wants ") && strings.HasSuffix(fact, words)
		}
		return strings.Contains(version, words) && !slices.ContainsFunc(p.facts, isOwn)
	}
	if i := slices.IndexFunc(p.secrets, isLeaked); i >= 0 {
		t.Fatalf("seed %d: South's version has %q", seed, p.secrets[i])
	}
}
