package proof

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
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

// answerTo names a capital's answers to one version of a plan.
type answerTo struct {
	seat
	version int
}

// noteNo takes a move that a capital's own key has signed, before the vote takes it.
func (b *ballots) noteNo(e *terms.Entry) {
	m, v := &e.Move, b.open[e.Move.Plan]
	if v == nil || isAboutConduct(m) {
		return
	}
	to := answerTo{seat{m.Plan, m.Capital}, v.version}
	switch m.Verb {
	case terms.VerbObject, terms.VerbVeto:
		x := &no{entry: e, version: v.version, text: v.text}
		b.noes, b.standing[to], b.noOf[e] = append(b.noes, x), append(b.standing[to], x), x
		if isVeto(e) {
			b.lastVeto[to] = e
		}
	case terms.VerbConsent, terms.VerbAbstain, terms.VerbLift:
		for _, x := range append(b.standing[to], b.noOf[v.answers[m.Capital]]) { // that can be a veto of an earlier version
			if x != nil && x.takenBack == 0 {
				x.takenBack = e.Result.Sequence
			}
		}
		delete(b.standing, to)
	}
}

// topic is what some noes of a capital have in common: the plan, the articles, or both.
type topic struct{ capital, plan, articles string }

// sameArticles returns the topic of a capital's noes to a text. Another plan counts, because proposing a plan anew
// leaves its objections behind, too. But two plans without articles have nothing in common.
func sameArticles(capital, plan string, text []terms.Setting) topic {
	if len(text) > 0 {
		plan = ""
	}
	articles, _ := json.Marshal(terms.Amended(text, nil, nil)) // sorted by term; a setting can always be encoded
	return topic{capital, plan, string(articles)}
}

// findEarlierNoes follows the noes and the adoptions in the order of the record.
func (p *Proof) findEarlierNoes(noes []*no) {
	earlier := map[topic][]*no{}
	for _, t := range slices.SortedFunc(maps.Values(p.byPlan), func(a, b *Text) int { return cmp.Compare(a.AdoptedBy, b.AdoptedBy) }) {
		for ; len(noes) > 0 && noes[0].entry.Result.Sequence < t.AdoptedBy; noes = noes[1:] {
			m := &noes[0].entry.Move
			for _, on := range []topic{sameArticles(m.Capital, m.Plan, noes[0].text), {capital: m.Capital, plan: m.Plan}} {
				earlier[on] = append(earlier[on], noes[0])
			}
		}
		t.EarlierNoes = p.earlierNoes(t, func(on topic) *no {
			for list := earlier[on]; len(list) > 0; list = earlier[on] {
				if x := list[len(list)-1]; x.takenBack == 0 || x.takenBack > t.AdoptedBy {
					return x
				}
				earlier[on] = list[:len(list)-1] // it is taken back for later adoptions, too
			}
			return nil
		})
	}
}

// earlierNoes returns a no for each capital that has signed no consent to the adopted text: its last one to the same
// articles or, without such a one, its last one to the plan. last returns the last no that stood at the adoption, or nil.
func (p *Proof) earlierNoes(t *Text, last func(topic) *no) []EarlierNo {
	all := []EarlierNo{}
	for _, c := range p.Capitals {
		same := last(sameArticles(c.ID, t.Plan, t.Terms))
		found := cmp.Or(same, last(topic{capital: c.ID, plan: t.Plan}))
		if found == nil {
			continue
		}
		x := EarlierNo{p.act(found.entry), found.entry.Move.Plan, found.version, same != nil}
		told := slices.ContainsFunc(slices.Concat(t.Objected, t.Removed), func(a Act) bool { return a.Move == x.Move }) ||
			slices.ContainsFunc(t.Objected, func(a Act) bool { return a.Capital == c.ID && a.Move > t.vote.made.Result.Sequence })
		if !told && !slices.Contains(slices.Concat(t.Signed, t.Unproven), c.ID) {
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
		if chosen[e.Move.Capital] == nil || e.Result.Sequence < t.AdoptedBy {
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
