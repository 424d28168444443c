package record

import (
	"bytes"
	"crypto/ed25519"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/node/terms"
)

// talks is a random log, with what a node that has applied it could have stored.
type talks struct {
	*FSM
	log     []raft.Log
	entries []terms.Entry // the record, as OnApply has received it
	notes   [][]byte      // one after each entry of the log
}

var noteKey = keyFrom(200)

func seeds() uint64 {
	if testing.Short() {
		return 4
	}
	return 20
}

func publicOf(key ed25519.PrivateKey) []byte { return key.Public().(ed25519.PublicKey) }

// randomTalks has plans with versions, new keys, an admission, repeats and wrong signatures.
func randomTalks(t *testing.T, r *rand.Rand, length int) *talks {
	x := &talks{FSM: NewFSM(Options{})}
	x.OnApply = func(e *terms.Entry, _ func() [32]byte) {
		if e.Result.Sequence > 0 && !e.Result.Repeat {
			x.entries = append(x.entries, *e)
		}
	}
	add := func(data []byte) []terms.Result {
		x.log = append(x.log, raft.Log{Index: uint64(len(x.log) + 1), Term: uint64(1 + len(x.log)/40), Data: data})
		results := x.Apply(&x.log[len(x.log)-1]).([]terms.Result)
		x.notes = append(x.notes, x.Note(noteKey))
		return results
	}
	ids, history := []string{"a", "b", "c"}, fmt.Sprintf("%016x", r.Uint64())
	keys := map[string]ed25519.PrivateKey{"a": keyFrom(1), "b": keyFrom(2), "c": keyFrom(3)}
	capital := func(id string) terms.Capital {
		return terms.Capital{ID: id, Role: terms.Belligerent, Key: publicOf(keys[id])}
	}
	charter := &terms.Charter{Conference: "talks", Capitals: []terms.Capital{capital("a"), capital("b")},
		Terms: []terms.Term{{ID: "troops", Kind: terms.KindQuantity, Max: 1000}},
		Procedures: []terms.Procedure{{Name: "plain", Stages: []terms.Stage{{Name: "all", Members: ids[:2],
			Rule: terms.Rule{Kind: terms.RuleUnanimous}}}}}}
	if results := add(encoded(t, &terms.Submission{Moves: []terms.Move{{Verb: terms.VerbCharter, History: history, Charter: charter}}})); results[0].Refused {
		t.Fatal(results[0].Reason)
	}
	vouchesFrom := r.IntN(length)
	for len(x.log) < length {
		id, s, next := ids[r.IntN(3)], &terms.Submission{}, keyFrom(byte(4+r.IntN(190)))
		for i := range 1 + r.IntN(3)*r.IntN(2) {
			plan, text := fmt.Sprint("plan-", len(x.log)/20+r.IntN(2)), []terms.Setting{{Term: "troops", Value: terms.Quantity(terms.Number(r.IntN(1000)))}}
			m := []terms.Move{
				{Verb: terms.VerbSay, Text: "We go on"},
				{Verb: terms.VerbSay, Text: plan},
				{Verb: terms.VerbPropose, Plan: plan, Draft: &terms.Draft{Procedure: "plain", Terms: text}},
				{Verb: terms.VerbAmend, Plan: plan, Set: text},
				{Verb: terms.VerbConsent, Plan: plan},
				{Verb: terms.VerbRekey, Key: publicOf(next)},
				{Verb: terms.VerbAdmit, Admit: new(capital("c"))},
			}[r.IntN(7)]
			m.Conference, m.History, m.Capital, m.Number = "talks", history, id, x.state.LastNumber(id)+uint64(i+1)
			if m.Time = terms.Instant(len(x.log)); len(x.log) >= vouchesFrom {
				m.Vouch = x.Vouch()
			}
			s.Moves = append(s.Moves, m)
		}
		switch r.IntN(12) {
		case 0:
			s.Sign(next)
		case 1:
			add(x.log[r.IntN(len(x.log))].Data)
			continue
		default:
			s.Sign(keys[id])
		}
		add(encoded(t, s))
		if c := x.state.Charter().Capital(id); c != nil && bytes.Equal(c.Key, publicOf(next)) {
			keys[id] = next
		}
	}
	return x
}

func encoded(t *testing.T, s *terms.Submission) []byte {
	b, err := s.Encode()
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// storesOf stores a log, and a snapshot of its first entries for which no signature is checked.
func storesOf(t *testing.T, log []raft.Log, inSnapshot int, note []byte) storage.Stores {
	stores := storage.Memory()
	err := stores.SetChecked(note)
	f := NewFSM(Options{Terms: terms.Options{Verify: func(s *terms.Submission, key []byte) bool {
		return len(s.Signature) > ed25519.SignatureSize || s.SignedBy(key)
	}}})
	for i := range log {
		if i < inSnapshot {
			f.Apply(&log[i])
		} else if err == nil {
			err = stores.Log.StoreLog(&log[i])
		}
	}
	if err == nil && inSnapshot > 0 {
		sink, _ := stores.Snapshots.Create(1, f.applied, f.term, raft.Configuration{}, 1, nil)
		err = f.capture().Persist(sink)
	}
	if err != nil {
		t.Fatal(err)
	}
	return stores
}

// alter changes one entry of a log.
func alter(t *testing.T, r *rand.Rand, log []raft.Log) {
	l := &log[r.IntN(len(log))]
	s, err := terms.DecodeSubmission(l.Data)
	if err != nil {
		return
	}
	switch r.IntN(6) {
	case 0:
		l.Data = slices.Clone(l.Data)
		l.Data[r.IntN(len(l.Data))] ^= 1 << r.IntN(8)
		return
	case 1:
		l.Data = log[r.IntN(len(log))].Data
		return
	case 2:
		s.Moves[0].Text = "forged"
	case 3:
		s.Sign(keyFrom(byte(1 + r.IntN(4))))
	default: // storesOf lets this one into a snapshot
		s.Moves[0].Text += []string{"", "forged"}[r.IntN(2)]
		s.Signature = append(s.Signature, 0)
	}
	l.Data = encoded(t, s)
}

func TestAStartGivesWhatAFullCheckGives(t *testing.T) {
	for seed := range seeds() {
		r := rand.New(rand.NewPCG(seed, 1))
		x, other := randomTalks(t, r, 10+r.IntN(2*batchSize)), randomTalks(t, r, 10)
		for round := range 12 {
			log, note := slices.Clone(x.log), slices.Clone(x.notes[len(x.notes)-1-r.IntN(len(x.notes))*r.IntN(2)])
			for range r.IntN(3) {
				alter(t, r, log)
			}
			switch r.IntN(10) {
			case 0:
				note = note[:r.IntN(len(note))]
			case 1:
				note[r.IntN(len(note))] ^= 1 << r.IntN(8)
			case 2:
				note = other.notes[r.IntN(10)]
			case 3, 4: // another key vouches for the altered record
				lax := NewFSM(Options{Terms: terms.Options{Verify: func(*terms.Submission, []byte) bool { return true }}})
				_, _ = lax.Load(storesOf(t, log, 0, nil), math.MaxUint64)
				note = lax.Note(keyFrom(1))
			}
			stores, upTo := storesOf(t, log, r.IntN(len(log))*r.IntN(2), note), uint64(len(log)-r.IntN(4)/3)
			got, want := NewFSM(Options{}), NewFSM(Options{})
			err := got.Resume(stores, upTo, noteKey)
			noted, isValid := readNote(note, noteKey)
			if isValid {
				upTo = max(upTo, noted.index)
			}
			_, wantErr := want.Load(stores, upTo)
			if isValid && wantErr == nil && !want.beginsWith(&noted.record) {
				if !errors.Is(err, storage.ErrDamaged) {
					t.Fatalf("seed %d, round %d: got the error %v for a record that lacks the noted one", seed, round, err)
				}
				continue
			}
			sameRecord := reflect.DeepEqual(got.Moves().Entries(), want.Moves().Entries()) && got.Moves().Hash() == want.Moves().Hash()
			sameState := got.state.Hash() == want.state.Hash() && got.applied == want.applied && got.Stopped() == want.Stopped()
			if fmt.Sprint(err) != fmt.Sprint(wantErr) || !sameRecord || !sameState || !reflect.DeepEqual(got.Vouch(), want.Vouch()) {
				t.Fatalf("seed %d, round %d: got %d moves and the error %v, want %d and %v", seed, round, got.Moves().Len(), err, want.Moves().Len(), wantErr)
			}
		}
	}
}

func TestOnlyAStartSparesSignatures(t *testing.T) {
	for seed := range seeds() {
		r := rand.New(rand.NewPCG(seed, 2))
		x, valid := randomTalks(t, r, 60), 0
		counting := Options{Terms: terms.Options{Verify: func(s *terms.Submission, key []byte) bool {
			signed := s.SignedBy(key)
			if signed {
				valid++
			}
			return signed
		}}}
		f, end := NewFSM(counting), x.Moves().End().Index
		err := f.Resume(storesOf(t, x.log[:end], r.IntN(int(end))*r.IntN(2), x.Note(noteKey)), end, noteKey)
		if err != nil || valid > 0 || !reflect.DeepEqual(f.Moves().Entries(), x.entries) {
			t.Fatalf("seed %d: %d signatures were checked again, for %d of %d moves (error: %v)", seed, valid, f.Moves().Len(), len(x.entries), err)
		}
		if err := restore(f, snapshotOf(t, x.FSM)); err != nil || valid != len(x.record.parts)-1 {
			t.Fatalf("seed %d: %d of %d signatures in a received snapshot were checked (error: %v)", seed, valid, len(x.record.parts)-1, err)
		}
	}
}

func TestMovesReadLikeTheDecodedRecord(t *testing.T) {
	kinds := map[terms.EventKind]bool{}
	for seed := range seeds() {
		r := rand.New(rand.NewPCG(seed, 3))
		x := randomTalks(t, r, 100)
		n := 1 + r.IntN(len(x.entries))
		moves, want := x.Moves().First(n), x.entries[:n]
		same := func(what string, got, want any) {
			if !reflect.DeepEqual(got, want) {
				t.Fatalf("seed %d: %s of %d moves is %+v, want %+v", seed, what, n, got, want)
			}
		}
		var backward, from []terms.Entry
		for _, e := range moves.Backward() {
			backward = slices.Insert(backward, 0, *e)
		}
		same("Backward", backward, want)
		for _, e := range moves.From(n / 2) {
			from = append(from, *e)
		}
		same("From", from, want[n/2:])
		var hash [32]byte
		for i := range x.entries {
			e := &x.entries[i]
			for _, event := range e.Result.Events {
				kinds[event.Kind] = true
			}
			if i >= n {
				same("Find", moves.Find(e.Move.Capital, e.Move.Number), (*terms.Move)(nil))
				continue
			}
			hash = hashEntry(hash, e)
			same("At", moves.At(i), e)
			same("Find", moves.Find(e.Move.Capital, e.Move.Number), &e.Move)
			same("UpTo", moves.UpTo(LogPosition{e.RaftTerm, e.Index}).End(), LogPosition{e.RaftTerm, e.Index})
			if makesText(e) {
				same("TextOf", moves.First(i+1).TextOf(e.Move.Plan).Made, e)
			}
		}
		same("Hash", moves.Hash(), hash)
	}
	for _, kind := range []terms.EventKind{terms.EventVersion, terms.EventDecided, terms.EventRekeyed, terms.EventAdmitted} {
		if !kinds[kind] {
			t.Errorf("the random records have no event %s", kind)
		}
	}
}

func TestReopenGivesWhatSalvageGives(t *testing.T) {
	for seed := range seeds() {
		r := rand.New(rand.NewPCG(seed, 3))
		x := randomTalks(t, r, 10+r.IntN(2*batchSize))
		stores := storesOf(t, x.log, r.IntN(len(x.log)), x.notes[r.IntN(len(x.notes))])
		got, err := Reopen(stores, "a", noteKey)
		want, _, wantErr := Salvage(stores, "a")
		if err != nil || wantErr != nil {
			t.Fatalf("seed %d: %v, %v", seed, err, wantErr)
		}
		if got.Info != want.Info || got.State.Hash() != want.State.Hash() || !reflect.DeepEqual(got.Entries(), want.Entries()) {
			t.Errorf("seed %d: got %+v, want %+v", seed, got.Info, want.Info)
		}
		if _, err := Reopen(stores, "a", keyFrom(1)); err == nil {
			t.Errorf("seed %d: the note of another node is accepted", seed)
		}
	}
}
