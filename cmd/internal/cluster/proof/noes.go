package proof

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/wording"
)

// EarlierNo is an objection or a veto that its capital has not taken back, but that no longer counted
// at an adoption. Others can bring that about alone: they amend the plan, or propose it anew.
type EarlierNo struct {
	Act
	Plan    string `json:"plan"` // the adopted plan, or another one with the same articles
	Version int    `json:"version"`
	Same    bool   `json:"same_terms"` // that version has the articles of the adopted text
}

// no is an objection or a veto, with the version that it went to.
type no struct {
	entry     *terms.Entry
	version   int
	text      []terms.Setting
	takenBack uint64 // the move by which its capital did that; 0 if it has not
}

// noteNo takes a move that a capital's own key has signed, before the vote takes it.
func (b *ballots) noteNo(e *terms.Entry) {
	m, v := &e.Move, b.open[e.Move.Plan]
	if v == nil || isAboutConduct(m) {
		return
	}
	switch m.Verb {
	case terms.VerbObject, terms.VerbVeto:
		b.noes = append(b.noes, no{entry: e, version: v.version, text: v.text})
	case terms.VerbConsent, terms.VerbAbstain, terms.VerbLift:
		for i := range b.noes {
			x := &b.noes[i]
			sameVersion := x.entry.Move.Capital == m.Capital && x.entry.Move.Plan == m.Plan && x.version == v.version
			if x.takenBack == 0 && (sameVersion || x.entry == v.answers[m.Capital]) {
				x.takenBack = e.Result.Sequence
			}
		}
	}
}

// earlierNoes returns a no for each capital that has signed no consent to the adopted text: its last
// one to the same articles or, without such a one, its last one to the plan. A no to another plan counts
// if that plan has the same articles, because proposing a plan anew leaves its objections behind, too.
func (p *Proof) earlierNoes(t *Text, noes []no) []EarlierNo {
	last := map[string]EarlierNo{}
	for _, x := range noes {
		found := EarlierNo{p.act(x.entry), x.entry.Move.Plan, x.version, terms.SameSettings(x.text, t.Terms)}
		switch {
		case found.Move >= t.AdoptedBy, x.takenBack != 0 && x.takenBack <= t.AdoptedBy:
		case found.Same && (found.Plan == t.Plan || len(t.Terms) > 0), found.Plan == t.Plan && !last[found.Capital].Same:
			last[found.Capital] = found
		}
	}
	all := []EarlierNo{}
	for _, c := range p.Capitals {
		x, has := last[c.ID]
		told := slices.ContainsFunc(slices.Concat(t.Objected, t.Removed), func(a Act) bool { return a.Move == x.Move }) ||
			slices.ContainsFunc(t.Objected, func(a Act) bool { return a.Capital == c.ID && a.Move > t.vote.made.Result.Sequence })
		if has && !told && !slices.Contains(slices.Concat(t.Signed, t.Unproven), c.ID) {
			all = append(all, x)
		}
	}
	return all
}

func isNoToPlan(m *terms.Move) bool {
	return (m.Verb == terms.VerbObject || m.Verb == terms.VerbVeto) && !isAboutConduct(m)
}

// refusedNoes returns a refused no to the plan for each capital that has neither consented to the adopted text nor
// objected in the vote: its last one before the adoption or, without such a one, its first. Others can bring
// a refusal about alone: they amend the plan first, or date a move ahead.
func (p *Proof) refusedNoes(t *Text, refused []*terms.Entry) []Act {
	chosen := map[string]*terms.Entry{}
	for _, e := range refused {
		if e.Move.Plan == t.Plan && (chosen[e.Move.Capital] == nil || e.Result.Sequence < t.AdoptedBy) {
			chosen[e.Move.Capital] = e
		}
	}
	all := []Act{}
	for _, c := range p.Capitals {
		objected := slices.ContainsFunc(t.Objected, func(a Act) bool { return a.Capital == c.ID })
		if e := chosen[c.ID]; e != nil && !objected && !slices.Contains(slices.Concat(t.Signed, t.Unproven), c.ID) {
			all = append(all, p.act(e))
		}
	}
	return all
}

func (p *Proof) refusedWords(w wording.Words, t *Text, a Act) string {
	did, what, when := "objected to", planLabel(t.Plan), "before"
	if a.Verb == terms.VerbVeto {
		did = "vetoed"
	}
	if version := p.backup.Entries()[a.Move-1].Move.Version; version != 0 {
		what = fmt.Sprintf("version %d of %s", version, what)
	}
	if a.Move >= t.AdoptedBy {
		when = "after"
	}
	return fmt.Sprintf("%s %s %s (move %d), %s the adoption. That move was refused, so it did not count.",
		w.Name(a.Capital), did, what, a.Move, when)
}

func (x *EarlierNo) words(w wording.Words) string {
	did, articles := "objected to", "different terms from"
	if x.Verb == terms.VerbVeto {
		did = "vetoed"
	}
	if x.Same {
		articles = "THE SAME TERMS as"
	}
	return fmt.Sprintf("%s %s version %d of %s (move %d), which has %s the adopted version.",
		w.Name(x.Capital), did, x.Version, planLabel(x.Plan), x.Move, articles)
}
