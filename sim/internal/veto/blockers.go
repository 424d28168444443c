package veto

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// Block is some capitals that keep a plan from passing in the same way.
type Block struct {
	Kind     terms.ReasonKind // ReasonVeto, ReasonObjection, or ReasonMissing for silence, an abstention or an unmet condition
	Capitals []string
	Terms    []string // that the veto or the objection cites
}

// Blocks is who keeps a plan from passing: vetoes first, then objections, then missing consents.
type Blocks []Block

// Capitals returns the capitals that block in one of some ways or, without kinds, in any way.
func (all Blocks) Capitals(kinds ...terms.ReasonKind) (ids []string) {
	for _, b := range all {
		if kinds == nil || slices.Contains(kinds, b.Kind) {
			ids = append(ids, b.Capitals...)
		}
	}
	return ids
}

// KeptOut reports whether a fault has kept an answer of a capital out of a vote. The verb is "" if it is not known.
type KeptOut func(capital string) (answer terms.Verb, is bool)

// Blockers says who keeps a plan from passing, or made it fail, and how. Every output asks this one function.
//
// The rules also count against the plan those whose answer a fault has kept out. These are returned as excused,
// unless the record already has what that answer would have said. keptOut is nil if there were no faults.
func Blockers(v *terms.PlanView, keptOut KeptOut) (blocks Blocks, excused []string) {
	for _, why := range v.Because {
		if why.Kind == terms.ReasonUnheard { // the plan has lapsed for want of their answers
			why.Kind = terms.ReasonMissing
		}
		if why.Kind != terms.ReasonVeto && why.Kind != terms.ReasonObjection && why.Kind != terms.ReasonMissing {
			continue
		}
		block := Block{Kind: why.Kind, Terms: why.Terms}
		for _, id := range why.Capitals {
			if isExcused(v, id, keptOut) {
				excused = append(excused, id)
			} else {
				block.Capitals = append(block.Capitals, id)
			}
		}
		if block.Capitals != nil {
			blocks = append(blocks, block)
		}
	}
	return blocks, excused
}

func isExcused(v *terms.PlanView, capital string, keptOut KeptOut) bool {
	if keptOut == nil {
		return false
	}
	answer, is := keptOut(capital)
	switch answer {
	case terms.VerbObject, terms.VerbVeto:
		return is && !slices.Contains(v.Tally.Object, capital)
	case terms.VerbAbstain:
		return is && !slices.Contains(v.Tally.Abstain, capital)
	}
	return is
}
