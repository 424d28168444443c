package proof

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"reflect"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// Capital is what one capital has signed.
type Capital struct {
	ID          string `json:"id"`
	Keys        []Key  `json:"keys"`          // the present one last; none if its moves are not signed
	VouchesUpTo uint64 `json:"vouches_up_to"` // with any key but a given one; 0: it vouches for nothing
	Expelled    bool   `json:"expelled,omitempty"`

	name    string   // as it was when the capital came: an admission can change it
	since   uint64   // the move by which it first became a member
	ownKey  []byte   // the last key that was not given
	signs   bool     // it has a key now
	givenBy *Signers // who gave it the present key; nil if that is its own
}

// Key is a public signing key. Anybody can name another's public key as a new key, so a fingerprint
// confirms only what that very key vouches for.
type Key struct {
	Fingerprint string `json:"fingerprint"`
	Since       uint64 `json:"since"` // the move that gave it to the capital
	VouchesUpTo uint64 `json:"vouches_up_to"`
	Admitted    bool   `json:"admitted,omitempty"` // an admission named it

	// GivenBy is set if the others gave this key to a former member, or if such a key has named it.
	GivenBy *Signers `json:"given_by,omitempty"`
}

// Signers are those who have signed for an admission or an expulsion.
type Signers struct {
	Capitals  []string `json:"capitals"`             // with their own keys
	GivenKeys []string `json:"given_keys,omitempty"` // the capitals in whose names a given key has signed
}

func (s *Signers) has(id string) bool {
	return s != nil && (slices.Contains(s.Capitals, id) || slices.Contains(s.GivenKeys, id))
}

// Change is a restore, an expulsion, an admission, or a later change of the voters.
type Change struct {
	Move     uint64     `json:"move"`
	Kind     ChangeKind `json:"kind"`
	Capital  string     `json:"capital,omitempty"`   // who is expelled or admitted
	By       *Signers   `json:"by,omitempty"`        // nil for a restore, which nobody signs
	GivenKey bool       `json:"given_key,omitempty"` // a former member is admitted with another key than its own

	ChangesVoters bool `json:"changes_voters,omitempty"` // it applies to the votes on later plans
}

// ChangeKind is the kind of a Change.
type ChangeKind string

// The kinds of change.
const (
	Restore   ChangeKind = "restore"
	Expulsion ChangeKind = "expulsion"
	Admission ChangeKind = "admission"
	Seating   ChangeKind = "seating"   // a member gets seats
	Unseating ChangeKind = "unseating" // a capital that was expelled earlier loses its seats
)

// Fingerprint returns the SHA-256 of a public key, in hexadecimal.
func Fingerprint(key []byte) string {
	sum := sha256.Sum256(key)
	return hex.EncodeToString(sum[:])
}

// followKeys lists all who have ever been members, and finds the key behind each move.
func (p *Proof) followKeys() {
	state, entries := p.backup.State, p.backup.Entries()
	p.Capitals, p.byID = make([]Capital, len(state.Charter().Capitals)), map[string]*Capital{}
	for i, c := range state.Charter().Capitals {
		p.Capitals[i] = Capital{ID: c.ID, Keys: []Key{}, Expelled: state.IsExpelled(c.ID)}
		p.byID[c.ID] = &p.Capitals[i]
	}
	for _, c := range entries[0].Move.Charter.Capitals {
		p.byID[c.ID].enter(&c, 1, nil)
	}
	var motions []*terms.Entry // the moves that support an open admission or expulsion
	for i := range entries {
		e := &entries[i]
		switch {
		case e.Move.Verb.HasNoCapital():
			p.givenBy = append(p.givenBy, nil)
		case e.Index == entries[i-1].Index: // one signature covers a submission, also if a move in it names a new key
			p.givenBy = append(p.givenBy, p.givenBy[i-1])
		default:
			c := p.byID[e.Move.Capital]
			p.givenBy = append(p.givenBy, c.givenBy)
			c.noteVouch(e.Move.Vouch)
		}
		switch {
		case e.Result.Refused:
		case e.Move.Verb == terms.VerbHistory:
			p.Changes = append(p.Changes, Change{Move: e.Result.Sequence, Kind: Restore})
		case e.Move.Verb == terms.VerbRekey:
			p.byID[e.Move.Capital].takeKey(e.Move.Key, e.Result.Sequence, false, p.givenBy[i])
		case e.Move.Verb == terms.VerbAdmit, e.Move.Verb == terms.VerbExpel:
			motions = p.changeMembers(e, append(motions, e))
		}
	}
}

func (c *Capital) noteVouch(v *terms.Vouch) {
	if v == nil || !c.signs { // without a key, anybody could have written it
		return
	}
	key := &c.Keys[len(c.Keys)-1]
	key.VouchesUpTo = max(key.VouchesUpTo, v.Length)
	if key.GivenBy == nil {
		c.VouchesUpTo = max(c.VouchesUpTo, v.Length)
	}
}

// enter makes the capital a member: by the charter, or by an admission that some have signed.
func (c *Capital) enter(entry *terms.Capital, move uint64, by *Signers) {
	admitted := by != nil
	if c.since == 0 { // it had no key before, so this one takes the place of none
		c.since, c.name, by = move, cmp.Or(entry.Name, entry.ID), nil
	}
	c.takeKey(entry.Key, move, admitted, by)
}

// takeKey notes a new key. Only the last key that was the capital's own stays its own when others
// name it: the capital may have replaced an earlier one because it was stolen. So a capital that is
// admitted again with the key that it had at its expulsion has no given key.
func (c *Capital) takeKey(key []byte, move uint64, admitted bool, givenBy *Signers) {
	if bytes.Equal(key, c.ownKey) {
		givenBy = nil
	}
	if givenBy == nil {
		c.ownKey = key
	}
	c.signs, c.givenBy = len(key) > 0, givenBy
	if c.signs {
		c.Keys = append(c.Keys, Key{Fingerprint: Fingerprint(key), Since: move, Admitted: admitted, GivenBy: givenBy})
	}
}

// changeMembers notes the change of members or voters that a move completes, if it does. It returns the
// moves that still support a motion.
func (p *Proof) changeMembers(e *terms.Entry, motions []*terms.Entry) []*terms.Entry {
	changesMember := hasEvent(e, terms.EventAdmitted) || hasEvent(e, terms.EventExpelled)
	changesVoters := hasEvent(e, terms.EventSeated)
	if !changesMember && !changesVoters {
		return motions
	}
	m := &e.Move
	change := Change{Move: e.Result.Sequence, Kind: Expulsion, Capital: subject(m), By: &Signers{Capitals: []string{}},
		ChangesVoters: changesVoters}
	for _, x := range motions {
		same := x.Move.Verb == m.Verb && subject(&x.Move) == change.Capital && (m.Verb == terms.VerbExpel || reflect.DeepEqual(x.Move.Admit, m.Admit))
		switch {
		case !same || change.By.has(x.Move.Capital):
		case changesVoters && !m.Seating.Equal(x.Move.Seating):
		case p.givenBy[x.Result.Sequence-1] == nil:
			change.By.Capitals = append(change.By.Capitals, x.Move.Capital)
		default:
			change.By.GivenKeys = append(change.By.GivenKeys, x.Move.Capital)
		}
	}
	switch {
	case !changesMember && m.Verb == terms.VerbAdmit:
		change.Kind = Seating
	case !changesMember:
		change.Kind = Unseating
	case m.Verb == terms.VerbAdmit:
		c := p.byID[change.Capital]
		c.enter(m.Admit, change.Move, change.By)
		change.Kind, change.GivenKey = Admission, c.givenBy != nil
	}
	p.Changes = append(p.Changes, change)
	return slices.DeleteFunc(motions, func(x *terms.Entry) bool {
		return subject(&x.Move) == change.Capital || change.Kind == Expulsion && x.Move.Capital == change.Capital
	})
}

// subject returns the capital that a move would admit or expel.
func subject(m *terms.Move) string {
	if m.Verb == terms.VerbAdmit {
		return m.Admit.ID
	}
	return m.Against
}

func hasEvent(e *terms.Entry, kind terms.EventKind) bool {
	return slices.ContainsFunc(e.Result.Events, func(x terms.Event) bool { return x.Kind == kind })
}

// givenAt returns who gave the capital the key that it had at a move, or nil if that was its own.
func (c *Capital) givenAt(move uint64) (by *Signers) {
	for _, key := range c.Keys {
		if key.Since < move {
			by = key.GivenBy
		}
	}
	return by
}

// GivenAfter returns the first admission after a move that gives a former member a key, or nil.
func (p *Proof) GivenAfter(move uint64) *Change {
	for i := range p.Changes {
		if c := &p.Changes[i]; c.GivenKey && c.Move > move {
			return c
		}
	}
	return nil
}

// LastGiven returns the admission from which a capital's present key comes, or nil if that key is its own.
func (p *Proof) LastGiven(id string) *Change {
	for i := range p.Changes {
		if c := &p.Changes[i]; c.Capital == id && c.By == p.byID[id].givenBy {
			return c
		}
	}
	return nil
}
