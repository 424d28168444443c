// Package proof says what the signatures of a valid record prove, and what they leave open.
// Package record has checked them when it read the backup.
package proof

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"

	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
)

// Proof is what a valid record proves. Moves are named by their numbers in the record.
type Proof struct {
	Capitals []Capital `json:"capitals"`
	Agreed   []Text    `json:"agreed"`

	// Unvouched has the moves for which no capital vouches, other than the one that made them. They
	// could have been dropped or put in another order, or changed by their own capital.
	Unvouched []Span `json:"unvouched"`
}

// Capital is what one capital has signed.
type Capital struct {
	ID          string `json:"id"`
	Keys        []Key  `json:"keys"`          // the present one last; none if its moves are not signed
	VouchesUpTo uint64 `json:"vouches_up_to"` // with any of its keys; 0: it vouches for nothing
	Expelled    bool   `json:"expelled,omitempty"`
}

// Key is a public signing key. Anybody can name another's public key as a new key, so a fingerprint
// confirms only what that very key vouches for.
type Key struct {
	Fingerprint string `json:"fingerprint"`
	Since       uint64 `json:"since"` // the move that gave it to the capital
	VouchesUpTo uint64 `json:"vouches_up_to"`
	Admitted    bool   `json:"admitted,omitempty"` // the others gave it to the capital, when they admitted it
}

// Span is the moves from First to Last.
type Span struct {
	First uint64 `json:"first"`
	Last  uint64 `json:"last"`
}

// Text is an adopted plan.
type Text struct {
	Plan      string          `json:"plan"`
	Version   int             `json:"version"`
	Terms     []terms.Setting `json:"terms"`
	Proposed  *terms.Draft    `json:"proposed"` // with the duration, the steps and the other provisions, which no amendment changes
	AdoptedBy uint64          `json:"adopted_by_move"`

	// Each capital that counted as consenting is in one of these lists.
	Signed   []string `json:"signed_by"` // it has consented, and vouches for this text and the rule
	Unproven []string `json:"unproven"`  // it has consented, but its signatures would fit another text or rule, too
	Silent   []string `json:"silent"`    // its silence counted as consent

	// Vouching has the capitals that vouch for the record up to the adoption.
	Vouching []string `json:"adoption_vouched_by"`
}

// Fingerprint returns the SHA-256 of a public key, in hexadecimal.
func Fingerprint(key []byte) string {
	sum := sha256.Sum256(key)
	return hex.EncodeToString(sum[:])
}

// Of returns the proof of a backup that record.ReadBackup has accepted. It must have a charter.
func Of(b *record.Backup) *Proof {
	entries := b.Entries()
	p := &Proof{Capitals: capitals(entries, b.State), Agreed: []Text{}, Unvouched: []Span{}}
	var best, second Capital // the two that vouch furthest
	for _, c := range p.Capitals {
		if c.VouchesUpTo > best.VouchesUpTo {
			best, second = c, best
		} else if c.VouchesUpTo > second.VouchesUpTo {
			second = c
		}
	}
	for n := second.VouchesUpTo + 1; n <= uint64(len(entries)); n++ {
		switch last := len(p.Unvouched) - 1; {
		case n <= best.VouchesUpTo && entries[n-1].Move.Capital != best.ID:
		case last >= 0 && p.Unvouched[last].Last == n-1:
			p.Unvouched[last].Last = n
		default:
			p.Unvouched = append(p.Unvouched, Span{n, n})
		}
	}
	for _, plan := range b.State.Plans() {
		if plan.Outcome == terms.Adopted {
			p.Agreed = append(p.Agreed, p.text(entries, &plan))
		}
	}
	return p
}

// capitals lists all who have ever been members, with their keys.
func capitals(entries []terms.Entry, state *terms.State) []Capital {
	all, byID := make([]Capital, len(state.Charter().Capitals)), map[string]*Capital{}
	for i, c := range state.Charter().Capitals {
		all[i] = Capital{ID: c.ID, Keys: []Key{}, Expelled: state.IsExpelled(c.ID)}
		byID[c.ID] = &all[i]
	}
	signs := map[string]bool{}
	give := func(id string, key []byte, since uint64, admitted bool) {
		if signs[id] = len(key) > 0; signs[id] {
			byID[id].Keys = append(byID[id].Keys, Key{Fingerprint: Fingerprint(key), Since: since, Admitted: admitted})
		}
	}
	for _, c := range entries[0].Move.Charter.Capitals {
		give(c.ID, c.Key, 1, false)
	}
	for i := range entries {
		m, result := &entries[i].Move, &entries[i].Result
		if m.Vouch != nil && signs[m.Capital] { // without a key, anybody could have written it
			c := byID[m.Capital]
			key := &c.Keys[len(c.Keys)-1]
			c.VouchesUpTo, key.VouchesUpTo = max(c.VouchesUpTo, m.Vouch.Length), max(key.VouchesUpTo, m.Vouch.Length)
		}
		for _, e := range result.Events {
			switch e.Kind {
			case terms.EventRekeyed:
				give(m.Capital, m.Key, result.Sequence, false)
			case terms.EventAdmitted:
				give(m.Admit.ID, m.Admit.Key, result.Sequence, true)
			}
		}
	}
	return all
}

// reach returns how far the capital vouches with the key that signed a move, and with the keys that
// it chose afterwards. The others choose the key of a capital that they admit again.
func (c *Capital) reach(move uint64) (upTo uint64) {
	for _, key := range c.Keys {
		switch {
		case key.Since < move:
			upTo = key.VouchesUpTo
		case key.Admitted:
			return upTo
		default:
			upTo = max(upTo, key.VouchesUpTo)
		}
	}
	return upTo
}

// text finds who has consented to the adopted version of a plan, and whether that is proved.
func (p *Proof) text(entries []terms.Entry, plan *terms.PlanView) Text {
	t := Text{Plan: plan.ID, Version: plan.Version, Terms: plan.Terms, Signed: []string{}, Unproven: []string{}, Silent: []string{}, Vouching: []string{}}
	made := record.TextOf(entries, plan.ID).Made
	for proposal := made; t.Proposed == nil; proposal = record.TextOf(entries[:proposal.Result.Sequence-1], plan.ID).Made {
		if proposal.Move.Verb == terms.VerbPropose {
			t.Proposed = proposal.Move.Draft
		}
	}
	v := vote{plan: plan, said: map[string]uint64{}, counted: map[string]uint64{}}
	for i := made.Result.Sequence - 1; v.adoptedBy == 0; i++ {
		v.follow(&entries[i])
	}
	t.AdoptedBy = v.adoptedBy
	for _, c := range p.Capitals {
		consent, counts := v.counted[c.ID]
		reach := c.reach(consent)
		switch {
		case !counts:
		case consent == 0:
			t.Silent = append(t.Silent, c.ID)
		case reach >= made.Result.Sequence, consent == made.Result.Sequence && made.Move.Vouch != nil && reach > 0:
			t.Signed = append(t.Signed, c.ID)
		default:
			t.Unproven = append(t.Unproven, c.ID)
		}
		if c.VouchesUpTo >= t.AdoptedBy {
			t.Vouching = append(t.Vouching, c.ID)
		}
	}
	return t
}

// FirstDifference returns the number of the first move in which two records differ, or 0 if one
// continues the other. The keys are in the moves, so such records have the same keys.
func FirstDifference(a, b []terms.Entry) uint64 {
	for i := range min(len(a), len(b)) {
		x, _ := a[i].Move.AsSubmission().Encode() // both were decoded, so they can be encoded
		y, _ := b[i].Move.AsSubmission().Encode()
		if a[i].Index != b[i].Index || a[i].RaftTerm != b[i].RaftTerm || !bytes.Equal(x, y) {
			return uint64(i + 1)
		}
	}
	return 0
}
