package proof

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/wording"
)

// This file is about what the rules conclude from the absence of a move: a missed deadline, or no answer. Others
// can bring that about alone, on a copy of the record. Only the capital's own vouch shows that it made no such move.

// countedBy returns the move by which the agreement's violation i was counted.
func (t *Text) countedBy(i int) uint64 {
	if i < len(t.vote.violations) {
		return t.vote.violations[i]
	}
	return t.vote.changed
}

// unprovedMiss reports whether violation i is a missed deadline, in a part of the record for which its capital does not vouch.
func (p *Proof) unprovedMiss(t *Text, i int) bool {
	x := &t.view.Agreement.Violations[i]
	return x.Step != "" && p.byID[x.By].VouchesUpTo < t.countedBy(i)
}

// provedAgreement returns a copy of the agreement without what rests only on absence, and the capitals whose
// lack of an answer it leaves out. Violations are told by their places, so the list ends at the first unproved one.
func (p *Proof) provedAgreement(t *Text) (a *terms.Agreement, unheard []string) {
	last := t.vote.changed
	if a := t.view.Agreement; a.Facts.Ending == nil {
		last = max(last, t.vote.moves[len(t.vote.moves)-1].Result.Sequence)
	}
	isUnheard := func(id string) bool {
		if p.byID[id].VouchesUpTo >= last {
			return false
		}
		unheard = append(unheard, id)
		return true
	}
	a = withDenials(t.view.Agreement, t.denials)
	a.Steps = slices.Clone(a.Steps)
	for i, x := range slices.Backward(t.view.Agreement.Violations) {
		if p.unprovedMiss(t, i) {
			a.Violations = a.Violations[:i]
			a.Steps = slices.DeleteFunc(a.Steps, func(s terms.StepView) bool { return s.ID == x.Step && s.By == x.By })
		}
	}
	a.Steps = slices.DeleteFunc(a.Steps, func(s terms.StepView) bool { return s.Facts.Uncounted && isUnheard(s.By) })
	for i := range a.Steps {
		x := &a.Steps[i]
		x.Facts.Verifiers = slices.DeleteFunc(slices.Clone(x.Facts.Verifiers), func(id string) bool {
			return x.Claimed != 0 && !slices.Contains(slices.Concat(x.Confirmed, x.Objected), id) && isUnheard(id)
		})
	}
	if a.Facts.Ending != nil {
		end := *a.Facts.Ending
		end.Silent = slices.DeleteFunc(slices.Clone(end.Silent), isUnheard)
		end.Uncounted = slices.DeleteFunc(slices.Clone(end.Uncounted), func(x terms.Violation) bool { return isUnheard(x.By) })
		a.Facts.Ending = &end
	}
	if a.Extension != nil && a.Status == terms.InForce {
		extension := *a.Extension
		extension.Tally.Absent = slices.DeleteFunc(slices.Clone(extension.Tally.Absent), isUnheard)
		a.Extension = &extension
	}
	return a, slices.Compact(slices.Sorted(slices.Values(unheard)))
}

// absenceText returns sentences about what provedAgreement leaves out.
func (p *Proof) absenceText(w wording.Words, t *Text) (sentences []string) {
	type duty struct {
		step, by string
		unproved bool
	}
	proved, unheard := p.provedAgreement(t)
	all := withExcerpts(*withDenials(t.view.Agreement, t.denials)).Violations
	untold := map[duty]int{} // the periods of one step share a sentence
	for i := len(proved.Violations); i < len(all); i++ {
		untold[duty{all[i].Step, all[i].By, p.unprovedMiss(t, i)}]++
	}
	for i := len(proved.Violations); i < len(all); i++ {
		x := &all[i]
		d := duty{x.Step, x.By, p.unprovedMiss(t, i)}
		counted := fmt.Sprintf("violation %d of %s, at move %d", i+1, planLabel(t.Plan), t.countedBy(i))
		if x.Step != "" {
			n := untold[d]
			delete(untold, d)
			if n == 0 {
				continue
			}
			if n > 1 {
				counted = fmt.Sprintf("%d violations of %s, the first at move %d", n, planLabel(t.Plan), t.countedBy(i))
			}
		}
		if d.unproved {
			sentences = append(sentences, fmt.Sprintf("NOT PROVED: that %s missed a deadline for obligation %s. "+
				"The rules count this as %s, but the capital does not vouch for the record that far, "+
				"so one of its moves could be missing.", w.Amid([]string{x.By}), Label(x.Step), counted))
		} else {
			sentences = append(sentences, fmt.Sprintf("Counted as %s: %s", counted, w.Violation(x)))
		}
	}
	if len(unheard) > 0 {
		sentences = append(sentences, fmt.Sprintf("A move by %s on an obligation or extension of %s could be missing: "+
			"only a later move signed by the same capital can rule this out.",
			w.Amid(unheard), planLabel(t.Plan)))
	}
	return sentences
}
