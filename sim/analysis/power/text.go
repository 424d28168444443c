package power

import (
	"cmp"
	"fmt"
	"math/big"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/chart"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// Limits for the length of the text.
const (
	maxNames = 12 // a longer list of capitals is shortened if possible, for example to "all 15 capitals"; a table with more rows is left out
	maxLines = 8  // the greatest number of lines with coalitions that can block
)

// gameWriter writes one [Part] of the report as text and charts. Each part is about one [Game].
type gameWriter struct {
	*Part
	*Result
	words  wording.Words // writes the names of capitals, the titles of plans, and rules
	named  []terms.Group // the groups of capitals to which the scenario gives a name
	vetoes []string      // ids of the capitals that can block alone
}

// Sections describes the report for a person. The answers say who can block in each stage, and in
// each procedure that has several stages. The figures say how much power each capital has.
func (r *Report) Sections() (answers, figures []chart.Section) {
	for _, p := range slices.Concat(r.Stages, r.Procedures) {
		if p.Name == "" && len(p.Stages) < 2 {
			continue // the section of the only stage says the same
		}
		w := gameWriter{Part: &p, Result: p.Result, words: wording.WordsIn(r.Scenario), named: r.Scenario.Charter.Groups}
		for i := range w.Players {
			if w.Players[i].Veto {
				w.vetoes = append(w.vetoes, w.Players[i].ID)
			}
		}
		heading := "The whole procedure " + text.Quoted(p.Procedure)
		if p.Name != "" {
			heading = w.words.Stage(p.Procedure, p.Name) + " of the procedure " + text.Quoted(p.Procedure)
		}
		answers = append(answers, chart.Section{Heading: heading, Blocks: append(w.rule(), w.blocking()...)})
		if w.allAlike() {
			last := &answers[len(answers)-1]
			last.Blocks = append(last.Blocks, item("All members have equal power."))
		} else if !w.powerless() {
			figures = append(figures, chart.Section{Heading: heading + ", in figures", Blocks: append([]chart.Block{item(w.coalitions())}, w.indices()...)})
		}
	}
	if len(figures) == 0 {
		return answers, nil
	}
	meanings := []chart.Block{item("Coalition: the capitals that consent, while all others object. It wins if the plan then passes."),
		item("Banzhaf: a capital has a swing in each winning coalition that would lose without it. " +
			"The figure is the capital's share of all swings."),
		item("Shapley-Shubik: the capitals consent one after the other. The figure is the share of all possible orders " +
			"in which this capital's consent makes the plan pass."),
		item("Veto: this capital can block alone. Dummy: no coalition needs this capital to win.")}
	return answers, append(figures, chart.Section{Heading: "What the figures mean", Blocks: meanings})
}

// item returns a text as one line of a bulleted list.
func item(s string) chart.Block { return chart.Para{Mark: "-", Text: s} }

// rule says which plans the capitals decide on, and by which rule.
func (w *gameWriter) rule() []chart.Block {
	plans := make([]string, len(w.Plans))
	for i, id := range w.Plans {
		plans[i] = w.words.Plan(id)
	}
	rule := "A plan passes if it passes each stage: " + text.Join(w.Stages, "and") + "."
	if w.Rule != nil {
		rule = "Rule: " + w.words.Rule(*w.Rule) + "."
	}
	if len(w.Holders) > 0 {
		rule += "\nThe plan sets a reserved term, so the consent of " + w.words.List(w.Holders) + " is needed, too."
	}
	if len(plans) == 0 {
		return []chart.Block{chart.Para{Text: rule}}
	}
	return []chart.Block{chart.Para{Look: chart.Faint, Text: "Decides on " + text.Join(plans, "and") + "."}, chart.Para{Text: rule}}
}

// powerless reports whether no capital has any power, because every coalition wins. For an
// estimate, powerless returns false.
func (w *gameWriter) powerless() bool {
	return !slices.ContainsFunc(w.Players, func(p Player) bool { return !p.isDummy() })
}

// allAlike reports whether all voters have the same power, so that figures would say nothing.
func (w *gameWriter) allAlike() bool {
	return w.Exact() && len(w.Players) > 1 && len(w.Groups) == 1 && !w.powerless()
}

// names lists capitals, such as "Rome and Madrid". If there are more than maxNames, and no other
// capital votes, it writes "all 15 capitals".
func (w *gameWriter) names(ids []string) string {
	if len(ids) > maxNames && len(ids) == len(w.Players) {
		return fmt.Sprintf("all %d capitals", len(ids))
	}
	return w.words.List(ids)
}

// alone says who can block alone, by an objection or by staying away, and what a quorum allows.
func (w *gameWriter) alone() (blocks []chart.Block) {
	var absent []string
	for _, p := range w.Players {
		if !p.Veto && slices.Contains(w.absent, p.ID) {
			absent = append(absent, p.ID)
		}
	}
	away := "staying away"
	if w.leave {
		away = "leaving the talks"
	}
	if len(w.vetoes) > 0 {
		blocks = append(blocks, item("Who can block alone: "+w.names(w.vetoes)+"."))
	}
	switch {
	case len(absent) > 0:
		blocks = append(blocks, item("Who can block alone by "+away+", leaving the vote without a quorum: "+w.names(absent)+"."))
	case w.powerless():
		blocks = append(blocks, item(w.coalitions()))
	case len(w.vetoes) == 0:
		blocks = append(blocks, item("Nobody can block alone."))
	}
	if w.tooFew > 1 && len(w.vetoes) < len(w.Players) {
		blocks = append(blocks, item(fmt.Sprintf("Any %d members can block by %s, leaving the vote without a quorum.", w.tooFew, away)))
	}
	return blocks
}

// blocking says who can block alone, and who can block together.
func (w *gameWriter) blocking() []chart.Block {
	blocks, number := append([]chart.Block{chart.Para{}}, w.alone()...), "too many ways to count"
	lines := len(blocks) + 2 + maxLines
	if n := w.MinimalBlocking; n != nil {
		if number = "number of ways: " + text.Number(n); n.Cmp(big.NewInt(int64(len(w.vetoes)))) == 0 {
			return blocks // nobody can block, or only capitals that can block alone
		}
	}
	blocks = append(blocks, chart.Para{}, chart.Para{Text: "Who can block, if all of them object (" + number + "):"})
	shown := new(big.Int)
	for _, ids := range w.Blocking {
		line, alike := w.coalition(ids)
		if b := item(line); !slices.Contains(blocks, b) && len(blocks) < lines {
			blocks = append(blocks, b)
			shown.Add(shown, alike)
		}
	}
	if w.MinimalBlocking == nil {
		blocks = append(blocks, item("and others, of the same size or larger"))
	} else if more := shown.Sub(w.MinimalBlocking, shown); more.Sign() > 0 {
		blocks = append(blocks, item("and "+text.Number(more)+" more, of the same size or larger"))
	}
	return blocks
}

// coalition says who is in a coalition: "Berlin, Paris and any 7 of 10 in “elected” (Algiers,
// Athens and ...)". In this example, “elected” is the name of a group in the scenario. The method
// also returns how many coalitions fit the description.
func (w *gameWriter) coalition(ids []string) (line string, alike *big.Int) {
	var parts []string
	alike = big.NewInt(1)
	for _, players := range w.Groups {
		group := w.ids(players)
		picked := len(slices.DeleteFunc(slices.Clone(group), func(id string) bool { return !slices.Contains(ids, id) }))
		alike.Mul(alike, new(big.Int).Binomial(int64(len(group)), int64(picked)))
		label, names := w.group(group), w.names(group)
		switch {
		case picked == len(group):
			parts = append(parts, names)
		case picked > 0 && label != names && len(group) <= maxNames:
			parts = append(parts, fmt.Sprintf("any %d of %s (%s)", picked, label, names))
		case picked > 0:
			parts = append(parts, fmt.Sprintf("any %d of %s", picked, label))
		}
	}
	return text.Join(parts, "and"), alike
}

// group describes a group of interchangeable capitals in a few words: by its name in the scenario,
// by the names of its capitals, or by the name of one capital, as in "7 equal to Algiers".
func (w *gameWriter) group(ids []string) string {
	for _, g := range w.named {
		if len(ids) > 1 && slices.Equal(slices.Sorted(slices.Values(ids)), slices.Sorted(slices.Values(g.Capitals))) {
			return fmt.Sprintf("%d in %s", len(ids), text.Quoted(g.Name))
		}
	}
	if names := w.names(ids); len(ids) == 1 || text.Columns(names) < 18 {
		return names
	}
	return fmt.Sprintf("%d equal to %s", len(ids), w.names(ids[:1]))
}

// percent writes a number from 0 to 1 as a percentage.
func percent(v float64) string { return fmt.Sprintf("%.2f %%", 100*v) }

// coalitions writes how many coalitions win.
func (w *gameWriter) coalitions() string {
	all, share := new(big.Int).Lsh(big.NewInt(1), uint(len(w.Players))), w.WinningShare
	switch {
	case w.Winning == nil:
		return fmt.Sprintf("Winning coalitions: about %s of %s (95 %% interval: %s to %s).", percent(share.Value), text.Number(all), percent(share.Low), percent(share.High))
	case w.Winning.Cmp(all) == 0 && w.tooFew+len(w.absent) > 0:
		return "The rule is met even if everybody objects."
	case w.Winning.Cmp(all) == 0:
		return "The rule is met even if everybody objects, so nobody has any power."
	}
	return fmt.Sprintf("Winning coalitions: %s of %s (%s). Minimal ones, which lose if any one member leaves: %s.",
		text.Number(w.Winning), text.Number(all), percent(share.Value), text.Number(w.MinimalWinning))
}

// indices shows the power of each group of interchangeable capitals. The group with the greatest
// power comes first.
func (w *gameWriter) indices() []chart.Block {
	groups := slices.SortedStableFunc(slices.Values(w.Groups), func(a, b []int) int {
		x, y := w.Players[a[0]], w.Players[b[0]]
		return cmp.Or(cmp.Compare(y.Banzhaf.Value, x.Banzhaf.Value), cmp.Compare(y.ShapleyShubik.Value, x.ShapleyShubik.Value))
	})
	bars := chart.Bars{Title: "Power: Banzhaf (first figure) and Shapley-Shubik (second figure)"}
	table := chart.Table{Title: "In figures", Head: []string{"", "swings", "Banzhaf", "Shapley-Shubik"}, Right: []bool{false, true, true, true}}
	for _, g := range groups {
		p, label := &w.Players[g[0]], w.group(w.ids(g))
		if len(g) > 1 {
			label = "each of " + label
		}
		row := chart.Bar{Label: label, Value: p.Banzhaf.Value, Text: percent(p.Banzhaf.Value), Low: p.Banzhaf.Low, High: p.Banzhaf.High,
			Note: percent(p.ShapleyShubik.Value)}
		if p.Veto {
			row.Note, row.Look = row.Note+"  veto", chart.Bad
		} else if p.isDummy() {
			row.Note += "  dummy"
		}
		bars.Rows = append(bars.Rows, row)
		if w.Exact() {
			table.Rows = append(table.Rows, []string{label, text.Number(p.Swings), p.Banzhaf.String(), p.ShapleyShubik.String()})
		}
	}
	if !w.Exact() {
		bars.Interval = "95 % interval of the estimate"
		samples := text.Number(big.NewInt(int64(w.Samples)))
		bars.About = fmt.Sprintf("≈ These figures are estimates, because there are too many coalitions to count. "+
			"The Banzhaf figures come from %s random coalitions. The Shapley-Shubik figures come from %s random orders in which the capitals consent (seed %d).",
			samples, samples, w.Seed)
	}
	if !w.Exact() || len(groups) > maxNames {
		return []chart.Block{bars}
	}
	return []chart.Block{bars, table}
}

// String writes an exact figure: as a fraction if this is short, and otherwise as a decimal. It
// must not be called for an estimate, which has no fraction.
func (f Figure) String() string {
	if fraction := f.Exact.RatString(); len(fraction) <= 13 {
		return fraction
	}
	return fmt.Sprintf("%.4f", f.Value)
}
