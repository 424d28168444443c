package proof

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/text"
)

// Describe words the whole proof of a backup, in lines that are not wrapped.
func (p *Proof) Describe(b *record.Backup) string {
	w := report.WordsOf(b.State.Charter())
	var lines []string
	add := func(format string, args ...any) { lines = append(lines, text.OneLine(fmt.Sprintf(format, args...))) }
	indent := func(s string) { lines = append(lines, "  "+text.OneLine(s)) }
	for i := range p.Agreed {
		t := &p.Agreed[i]
		plan, _ := b.State.Plan(t.Plan)
		title := t.Plan
		if plan.Title != "" {
			title += " " + text.Quoted(plan.Title)
		}
		state, _, _ := w.State(&plan)
		add("Agreed: %s, version %d, by move %d. At the end of this record: %s.", title, t.Version, t.AdoptedBy, state)
		for _, article := range w.Articles(t.Terms) {
			indent("- " + article)
		}
		for _, provision := range provisions(t.Proposed) {
			indent("- " + provision)
		}
		procedure := b.State.Charter().Procedure(plan.Procedure)
		for _, stage := range procedure.Stages {
			indent(fmt.Sprintf("Rule of the stage %s: %s.", stage.Name, w.StageRule(procedure, stage.Name, t.Terms)))
		}
		for _, s := range t.consents(w) {
			indent(s)
		}
		add("")
	}
	if len(p.Agreed) == 0 {
		add("No plan is adopted in this record.")
		add("")
	}
	for _, c := range p.Capitals {
		name := w.Name(c.ID)
		if c.Expelled {
			name += " (expelled)"
		}
		switch {
		case len(c.Keys) == 0:
			add("%s has no key, so anybody could have written its moves.", name)
		case c.VouchesUpTo == 0:
			add("%s vouches for no move.", name)
		default:
			add("%s vouches for the record up to move %d.", name, c.VouchesUpTo)
		}
		for _, key := range c.Keys {
			indent("key " + key.Fingerprint)
			lines = append(lines, "    "+key.describe())
		}
	}
	add("")
	add("%s", p.gaps())
	add("The file cannot show that these keys are the capitals' own: ask each capital for its fingerprint, which confirms the moves " +
		"that this one key vouches for. Nor can the file show that the times are true, or that no later moves were cut off.")
	return strings.Join(lines, "\n") + "\n"
}

func (k *Key) describe() string {
	since := fmt.Sprintf("since move %d", k.Since)
	if k.Admitted {
		since += ", by admission"
	}
	if k.VouchesUpTo == 0 {
		return since + "; it vouches for no move, so its fingerprint confirms nothing"
	}
	return fmt.Sprintf("%s; it vouches up to move %d", since, k.VouchesUpTo)
}

// provisions lists all that a proposal has beside its articles, as the API writes it. No words of
// ours stand between the reader and what was signed, and no field can be forgotten.
func provisions(proposed *terms.Draft) (lines []string) {
	rest := *proposed
	rest.Title, rest.Terms = "", nil
	var b bytes.Buffer
	encoder := json.NewEncoder(&b)
	encoder.SetEscapeHTML(false)
	var fields map[string]json.RawMessage
	_ = errors.Join(encoder.Encode(rest), json.Unmarshal(b.Bytes(), &fields)) // every field of a draft can be encoded
	delete(fields, "procedure")
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		var items []json.RawMessage
		if json.Unmarshal(fields[name], &items) != nil {
			items = []json.RawMessage{fields[name]}
		}
		for _, item := range items {
			lines = append(lines, name+": "+string(item))
		}
	}
	return lines
}

// Gaps words what the signatures of a backup do not prove, in lines that are not wrapped.
func (p *Proof) Gaps(charter *terms.Charter) string {
	lines := p.gaps() + "\n"
	for i := range p.Agreed {
		if t := &p.Agreed[i]; len(t.Unproven) > 0 {
			lines += text.OneLine(t.unproven(report.WordsOf(charter))) + "\n"
		}
	}
	return lines
}

// maxSpans is how many spans of moves a sentence lists.
const maxSpans = 8

func (p *Proof) gaps() string {
	vouched := false
	for _, c := range p.Capitals {
		vouched = vouched || c.VouchesUpTo > 0
	}
	if !vouched {
		return "No move vouches for the moves before it, as in all records of older versions of Parley. So the signatures prove who made " +
			"each move. They do not prove the charter and its rules, the text that an answer went to, the order of the moves, or that no move was dropped."
	}
	var spans []string
	for _, s := range p.Unvouched[:min(len(p.Unvouched), maxSpans)] {
		if s.First == s.Last {
			spans = append(spans, fmt.Sprint(s.First))
		} else {
			spans = append(spans, fmt.Sprintf("%d to %d", s.First, s.Last))
		}
	}
	if more := len(p.Unvouched) - maxSpans; more > 0 {
		spans = append(spans, fmt.Sprintf("some of those up to %d", p.Unvouched[len(p.Unvouched)-1].Last))
	}
	moves := "moves"
	if first := p.Unvouched[0]; len(p.Unvouched) == 1 && first.First == first.Last { // nobody can vouch for the last move
		moves = "move"
	}
	return fmt.Sprintf("No other capital vouches for %s %s. There, moves could have been dropped, added or reordered, or changed by the capital that made them.",
		moves, text.Join(spans, "and"))
}

// consents says of each consent what is proved.
func (t *Text) consents(w report.Words) (sentences []string) {
	if len(t.Signed) > 0 {
		sentences = append(sentences, fmt.Sprintf("Signed consent to this text, under this rule: %s.", names(w, t.Signed)))
	}
	if len(t.Unproven) > 0 {
		sentences = append(sentences, t.unproven(w))
	}
	if len(t.Silent) > 0 {
		sentences = append(sentences, fmt.Sprintf("Silence counted as consent, and no consent is signed: %s.", names(w, t.Silent)))
	}
	if len(t.Vouching) == 0 {
		return append(sentences, fmt.Sprintf("No capital vouches for the record up to move %d yet, so an answer before it could be missing.", t.AdoptedBy))
	}
	return append(sentences, fmt.Sprintf("The record up to the adoption is vouched for by %s.", names(w, t.Vouching)))
}

func (t *Text) unproven(w report.Words) string {
	return fmt.Sprintf("NOT PROVED: that the consent of %s to %s went to this text and this rule.", names(w, t.Unproven), t.Plan)
}

// names lists all these capitals, however many there are.
func names(w report.Words, ids []string) string {
	all := make([]string, len(ids))
	for i, id := range ids {
		all[i] = w.Name(id)
	}
	return text.Join(all, "and")
}
