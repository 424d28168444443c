package report

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/tabled"
	"github.com/parley-sim/parley/sim/policy/bargain"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// Outgoing lists what a party's copy discloses. It is for the sender only, because it quotes what was withheld.
type Outgoing struct {
	Texts []string // free text, and the values and units that Words lacks
	Rows  []string // the titles of the terms
	Words []string // the values in the moves of others; those with brackets come first
	Notes []string // the computed votes of others, and what was withheld
}

// senderFacts has what the sender must know and the copy must not contain.
type senderFacts struct {
	table     *tabled.Table // it has made the copy
	simulated []string      // the capitals that a policy or a program has played
}

func withPolicy(played *model.Scenario) (capitals []string) {
	if played == nil {
		return nil
	}
	for _, p := range played.Parties {
		if p.Policy != nil {
			capitals = append(capitals, p.Capital)
		}
	}
	return capitals
}

// String returns the list as the commands print it, or "" if it is empty.
func (o Outgoing) String() string {
	var parts []string
	add := func(heading string, lines []string) {
		if len(lines) > 0 {
			parts = append(parts, heading+"\n  "+strings.Join(lines, "\n  "))
		}
	}
	add("This free text may be disclosed. Review it before sending.", o.Texts)
	add("These rows will be disclosed. To omit one, add “withheld: true” to its term, or export with --without.", o.Rows)
	add("The following text from other parties will be disclosed. Review it before sending.", o.Words)
	return strings.Join(append(parts, o.Notes...), "\n")
}

// OutgoingOf lists the contents of a copy that [Run.For] has made. For other runs, the list is empty.
// It reads the finished copy, so it cannot miss what the filter has left.
func OutgoingOf(version *Run) Outgoing {
	if version.sender == nil {
		return Outgoing{}
	}
	s, w := version.Scenario, wording.WordsIn(version.Scenario)
	moves, computed := version.outgoingMoves(w)
	texts := tabled.FreeText(s, version.party, moves)
	texts.Add("Caveat", tabled.Caveat(version.whole))
	for _, r := range s.Requirements {
		texts.Add("Constraint", w.Limit(r.If)+" needs "+w.Limit(r.Then)+".")
	}

	var rows, bracketed, plain []string
	cells := version.cellsOfOthers(w, moves)
	for _, x := range s.Charter.Terms {
		row := text.OneLine(x.Name())
		if !version.sender.table.IsNeutral(x.ID, "") {
			rows = append(rows, row)
		}
		for _, c := range cells[x.ID] {
			line := row + ", from " + w.Amid(feasible.Alphabetical(&s.Charter, c.authors)) + ": " + c.words
			if strings.ContainsAny(c.words, "()[]{}（）") { // remarks are often in brackets
				bracketed = append(bracketed, line)
			} else {
				plain = append(plain, line)
			}
		}
		version.addUnlisted(&texts, &x, listOf(cells[x.ID], func(c outgoingCell) string { return c.words }))
	}
	notes := slices.Concat(version.computedVotes(w, moves, computed), version.sender.table.Notices())
	return Outgoing{Texts: texts, Rows: rows, Words: append(bracketed, plain...), Notes: notes}
}

// outgoingMoves returns all moves of a copy without Parley's own comments, and those that were computed for others.
// It also gives the record to w.
func (r *Run) outgoingMoves(w wording.Words) (all, computed []terms.Move) {
	if r.Report == nil {
		return nil, nil
	}
	played := map[uint64]*sim.Played{}
	for _, it := range r.Report.Timeline {
		if it.Kind == sim.ItemMove {
			played[it.Move.Index] = it.Move
		}
	}
	for i := range r.Report.Record {
		e := &r.Report.Record[i]
		m, how := e.Move, played[e.Index]
		if how != nil && how.Policy {
			if g := w.Grounds(&m); g != nil {
				m.Plan, m.Version, m.Text = g.Plan, g.Version, ""
			} else if bargain.IsReason(m.Text) {
				m.Text = ""
			}
			if m.Capital != r.party {
				computed = append(computed, m)
			}
		}
		all = append(all, m)
		w.Take(e)
	}
	for _, x := range r.Report.Waits {
		all = append(all, terms.Move{Capital: x.Capital, Plan: x.Plan, Incident: x.Incident})
	}
	return all, computed
}

// outgoingCell is a value or its wording, with the capitals whose moves name it.
type outgoingCell struct {
	words   string
	authors []string
}

// cellsOfOthers returns, by term, the values in the moves of anyone but the reader.
func (r *Run) cellsOfOthers(w wording.Words, moves []terms.Move) map[string][]outgoingCell {
	all := map[string][]outgoingCell{}
	add := func(term, words, author string) {
		cells := all[term]
		if at := slices.IndexFunc(cells, func(c outgoingCell) bool { return c.words == words }); at < 0 {
			all[term] = append(cells, outgoingCell{words, []string{author}})
		} else if !slices.Contains(cells[at].authors, author) {
			cells[at].authors = append(cells[at].authors, author)
		}
	}
	for _, m := range moves {
		for _, x := range tabled.ValuesIn(m) {
			label := w.Value(x.Term, x.Value)
			isNeutral := x.Value.Kind == terms.KindChoice && r.sender.table.IsNeutral(x.Term, x.Value.Choice)
			if m.Capital == r.party || isNeutral {
				continue
			}
			add(x.Term, label, m.Capital)
			if wording := text.OneLine(r.Scenario.WordingOf(x, label)); wording != "" {
				add(x.Term, wording, m.Capital)
			}
		}
	}
	return all
}

// addUnlisted adds the options, unit and wordings of a term that are not listed yet, such as the reader's own.
func (r *Run) addUnlisted(texts *tabled.Texts, x *terms.Term, listed []string) {
	var labels []string
	for _, option := range x.Options {
		label := text.OneLine(x.Label(terms.Choice(option)))
		if !r.sender.table.IsNeutral(x.ID, option) && !slices.Contains(listed, label) {
			labels = append(labels, label)
		}
	}
	name := text.Quoted(text.OneLine(x.Name()))
	texts.Add("Values of "+name, strings.Join(labels, "; "))
	if !slices.ContainsFunc(listed, func(words string) bool { return strings.HasSuffix(words, x.Unit) }) {
		texts.Add("Unit of "+name, x.Unit)
	}
	for _, wording := range r.Scenario.Wordings {
		if wording.Test.Term == x.ID && !slices.Contains(listed, text.OneLine(wording.Text)) {
			texts.Add("Wording", wording.Text)
		}
	}
}
