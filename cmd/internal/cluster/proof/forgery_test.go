package proof

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/text"
)

var forces = []string{"none", "un", "coalition"}

func keyOf(name string) ed25519.PrivateKey {
	seed := sha256.Sum256([]byte(name))
	return ed25519.NewKeyFromSeed(seed[:])
}

func public(key ed25519.PrivateKey) []byte { return key.Public().(ed25519.PublicKey) }

// signed is a submission of an honest record, with the key that has signed it.
type signed struct {
	terms.Submission
	key ed25519.PrivateKey
}

// conference writes an honest record, as nodes do.
type conference struct {
	t       testing.TB
	fsm     *record.FSM
	log     []signed
	vouches []*terms.Vouch // for the record after each submission
	ids     []string
	keys    map[string]ed25519.PrivateKey
	history string
	now     terms.Instant
	old     bool // the moves do not vouch, as in earlier releases
	lag     int  // how many submissions the next signer may not have received
}

func newConference(t testing.TB, stage terms.Stage) *conference {
	stage.Name, stage.Members = "parties", []string{"kyiv", "moscow"}
	return found(t, terms.Procedure{Name: "plan", Stages: []terms.Stage{stage}}, nil)
}

func found(t testing.TB, procedure terms.Procedure, membership *terms.Rule, changes ...func(*terms.Charter)) *conference {
	c := &conference{t: t, fsm: record.NewFSM(record.Options{}), ids: []string{"kyiv", "moscow", "london"}, keys: map[string]ed25519.PrivateKey{}, history: "00000000000000aa", now: 1}
	charter := &terms.Charter{Conference: "three", Edition: 3, Procedures: []terms.Procedure{procedure}, Membership: membership,
		Terms: []terms.Term{{ID: "force", Kind: terms.KindChoice, Options: forces, Titles: []string{"Nobody", "The UN", "A coalition"}}}}
	for _, id := range c.ids {
		c.keys[id] = keyOf(id)
		charter.Capitals = append(charter.Capitals, terms.Capital{ID: id, Name: text.UpperFirst(id), Role: terms.Belligerent, Key: public(c.keys[id])})
	}
	for _, change := range changes {
		change(charter)
	}
	c.submit("", terms.Move{Verb: terms.VerbCharter, Charter: charter})
	return c
}

// indexOf leaves room between the entries, as elections do.
func indexOf(submission int) uint64 { return uint64(2*submission + 2) }

func (c *conference) submit(who string, moves ...terms.Move) terms.Result {
	s := signed{terms.Submission{Moves: moves}, c.keys[who]}
	var vouch *terms.Vouch
	if who != "" && !c.old {
		vouch = c.vouches[max(0, len(c.vouches)-1-c.lag)]
	}
	c.fsm.View(func(state *terms.State) {
		for i := range moves {
			m := &moves[i]
			m.Conference, m.History, m.Time, m.Vouch = "three", c.history, c.now, vouch
			if who != "" {
				m.Capital, m.Number = who, state.LastNumber(who)+1+uint64(i)
			}
		}
	})
	if who != "" {
		s.Sign(s.key)
	}
	b, err := s.Encode()
	if err != nil {
		c.t.Fatal(err)
	}
	r := c.fsm.Apply(&raft.Log{Index: indexOf(len(c.log)), Term: 1, Data: b}).([]terms.Result)[0]
	switch {
	case r.Code == terms.RefusedUnseen && c.lag > 0: // the node catches up, and signs again
		c.lag = 0
		c.restore() // forgets the refused entry, so that the next one can have its index
		return c.submit(who, moves...)
	case r.Sequence == 0:
		c.t.Fatalf("the honest move %+v is not recorded: %s", moves[0], r.Reason)
	}
	c.log, c.vouches = append(c.log, s), append(c.vouches, c.fsm.Vouch())
	return r
}

// restore replaces the state machine by one that has read the record from a file.
func (c *conference) restore() {
	_, snapshot, _ := bytes.Cut(c.write(c.log), []byte("\n"))
	c.fsm = record.NewFSM(record.Options{})
	if err := c.fsm.Restore(io.NopCloser(bytes.NewReader(snapshot))); err != nil {
		c.t.Fatalf("an honest record cannot be restored: %v", err)
	}
}

func force(value string) []terms.Setting {
	return []terms.Setting{{Term: "force", Value: terms.Choice(value)}}
}

func proposal(plan, value string) terms.Move {
	return terms.Move{Verb: terms.VerbPropose, Plan: plan, Draft: &terms.Draft{Procedure: "plan", Terms: force(value)}}
}

func pick[T any](r *rand.Rand, from ...T) T { return from[r.IntN(len(from))] }

// randomRecord has answers, refused moves, restores, admissions and new keys. Some records begin in an earlier release.
func randomRecord(t *testing.T, r *rand.Rand) *conference {
	c := newConference(t, terms.Stage{Rule: terms.Rule{Kind: terms.RuleUnanimous}, Window: 20, Silence: pick(r, "", terms.SilenceConsent)})
	upgrade := pick(r, 0, 0, r.IntN(12))
	for step := range 6 + r.IntN(12) {
		c.old, c.lag, c.now = step < upgrade, pick(r, 0, 0, 1, 3), c.now+terms.Instant(r.IntN(4))
		who, plan := pick(r, c.ids...), pick(r, "a", "a", "b")
		switch n := r.IntN(14); {
		case n < 3 || step == 0:
			c.submit(who, proposal(plan, pick(r, forces...)))
		case n < 5:
			c.submit(who, terms.Move{Verb: terms.VerbAmend, Plan: plan, Set: force(pick(r, forces...))})
		case n < 10:
			c.submit(who, terms.Move{Verb: pick(r, terms.VerbConsent, terms.VerbConsent, terms.VerbObject), Plan: plan})
		case n == 10:
			c.submit(who, terms.Move{Verb: terms.VerbSay, Text: "first"}, terms.Move{Verb: terms.VerbConsent, Plan: plan})
		case n == 11:
			next := keyOf(fmt.Sprint(who, step))
			c.submit(who, terms.Move{Verb: terms.VerbRekey, Key: public(next)})
			c.keys[who] = next
		case n == 12:
			c.restore()
			c.history = fmt.Sprintf("%016x", step)
			c.submit("", terms.Move{Verb: terms.VerbHistory})
		case len(c.ids) == 3:
			c.keys["oslo"] = keyOf("oslo")
			for _, id := range c.ids {
				c.submit(id, terms.Move{Verb: terms.VerbAdmit, Admit: &terms.Capital{ID: "oslo", Role: terms.Mediator, Key: public(c.keys["oslo"])}})
			}
			c.ids = append(c.ids, "oslo")
		}
	}
	return c
}

// write makes a backup of any submissions, with the right checksum, state hash and first line, as a
// forger would who knows the format.
func (c *conference) write(log []signed) []byte {
	state := terms.New(terms.Options{Verify: func(*terms.Submission, []byte) bool { return true }})
	info := record.BackupInfo{Format: "parley-backup", Version: 3, Conference: "three", Capital: "kyiv", Index: indexOf(len(log) - 1), RaftTerm: 1}
	var entries []raft.Log
	for i := range log {
		state.ApplySigned(&log[i].Submission, nil)
		b, err := log[i].Encode()
		if err != nil {
			c.t.Fatal(err)
		}
		if entries = append(entries, raft.Log{Index: indexOf(i), Term: 1, Data: b}); log[i].Moves[0].Vouch != nil {
			info.Version = max(info.Version, 4)
		}
		if bytes.HasPrefix(b, []byte("parley submission 6\n")) {
			info.Version = max(info.Version, 5)
		}
		if bytes.HasPrefix(b, []byte("parley submission 7\n")) {
			info.Version = max(info.Version, 6)
		}
		if bytes.HasPrefix(b, []byte("parley submission 9\n")) {
			info.Version = 8
		}
	}
	sum := state.Hash()
	hash := sum[:]
	info.History, info.Sequence, info.Now, info.StateHash = state.History(), state.Sequence(), state.Now(), hex.EncodeToString(hash)
	body := terms.Encode(func(codec *terms.Codec) {
		codec.Form(fmt.Sprint("parley snapshot ", info.Version-1))
		codec.Fields(&info.Index, &info.RaftTerm, &hash)
		terms.List(codec, &entries, func(l *raft.Log) { codec.Fields(&l.Index, &l.Term, &l.Data) })
	})
	head, _ := json.Marshal(info)
	checksum := sha256.Sum256(body)
	return slices.Concat(head, []byte("\n"), body, checksum[:])
}

func (c *conference) read(log []signed) (*record.Backup, error) {
	return record.ReadBackup(bytes.NewReader(c.write(log)))
}

// forge changes the submission at one place, and returns the kind of change and the forger.
func (c *conference) forge(r *rand.Rand, at int) (log []signed, kind, forger string) {
	log, forger = slices.Clone(c.log), pick(r, c.ids...)
	for i := range log {
		log[i].Moves = slices.Clone(log[i].Moves)
	}
	switch m, n := &log[at].Moves[0], r.IntN(4); {
	case at == 0:
		charter := *m.Charter
		if kind, m.Charter = "title", &charter; n < 2 { // no hash of the state covers a title
			charter.Terms = slices.Clone(charter.Terms)
			charter.Terms[0].Titles = []string{"Nobody", "A coalition", "The UN"}
		} else {
			kind, charter.Procedures = "rule", []terms.Procedure{{Name: "plan", Stages: []terms.Stage{{Name: "parties", Members: []string{"kyiv"}, Rule: terms.Rule{Kind: terms.RuleUnanimous}}}}}
		}
	case m.Verb == terms.VerbPropose && n < 3:
		other := forces[(slices.Index(forces, m.Draft.Terms[0].Value.Choice)+1)%len(forces)]
		kind, forger, m.Draft = "text", m.Capital, proposal(m.Plan, other).Draft
	case n == 0:
		kind, log = "doubled", slices.Insert(log, at+1, signed{terms.Submission{Moves: slices.Clone(log[at].Moves), Signature: log[at].Signature}, log[at].key})
	case n == 1 && at+1 < len(log):
		kind, log[at], log[at+1] = "swapped", log[at+1], log[at]
	default:
		kind, log = "dropped", slices.Delete(log, at, at+1)
	}
	return log, kind, forger
}

// signAgain makes all moves of the forger from a place on fit the changed record.
func (c *conference) signAgain(log []signed, from int, forger string) {
	fsm, number, now := record.NewFSM(record.Options{Terms: terms.Options{Verify: func(*terms.Submission, []byte) bool { return true }}}), uint64(0), terms.Instant(0)
	for i := range log {
		s := &log[i]
		if s.Moves[0].Capital == forger {
			vouch := fsm.Vouch()
			for j := range s.Moves {
				if number++; i >= from {
					s.Moves[j].Number, s.Moves[j].Vouch, s.Moves[j].Time = number, vouch, max(now, s.Moves[j].Time)
				}
			}
			s.Sign(s.key)
		}
		now = s.Moves[0].Time
		b, _ := s.Encode()
		fsm.Apply(&raft.Log{Index: indexOf(i), Term: 1, Data: b})
	}
}

// TestForgeries checks that no change passes at or before a move for which another capital vouches,
// and that each change which passes lies where the proof says that nobody else vouches.
func TestForgeries(t *testing.T) {
	t.Parallel()
	records := max(30, depth.Cases(100))
	rejected, passed := map[string]int{}, 0
	for seed := range uint64(records) {
		r := rand.New(rand.NewPCG(seed, 41))
		c := randomRecord(t, r)
		var written bytes.Buffer
		if err := c.fsm.Backup("kyiv").Write(&written); err != nil || !bytes.Equal(written.Bytes(), c.write(c.log)) {
			t.Fatalf("seed %d: the forger does not write an honest record as Parley does (%v)", seed, err)
		}
		honest, err := c.read(c.log)
		if err != nil {
			t.Fatalf("seed %d: an honest record is rejected: %v", seed, err)
		}
		for range 10 {
			at := r.IntN(len(c.log))
			log, kind, forger := c.forge(r, at)
			if kind == "doubled" {
				at++
			}
			c.signAgain(log, at, forger)
			touched := uint64(1) // the first move that is not as it was
			for _, s := range c.log[:at] {
				touched += uint64(len(s.Moves))
			}
			witness, move := uint64(0), uint64(1) // the first move of another capital that vouches for it
			for _, s := range log {
				if m := s.Moves[0]; witness == 0 && m.Capital != forger && m.Vouch != nil && m.Vouch.Length >= touched {
					witness = move
				}
				move += uint64(len(s.Moves))
			}
			what := fmt.Sprintf("seed %d: %s at move %d, by %s", seed, kind, touched, forger)
			forged, err := c.read(log)
			var changed *record.ChangedError
			switch {
			case err == nil && witness > 0:
				t.Errorf("%s passes, although move %d vouches for the true record", what, witness)
			case err == nil && touched <= forged.Info.Sequence:
				passed++
				for _, capital := range Of(forged).Capitals {
					if capital.ID != forger && capital.VouchesUpTo >= touched {
						t.Errorf("%s passes, and %s is said to vouch up to move %d", what, capital.ID, capital.VouchesUpTo)
					}
				}
				if differs := FirstDifference(forged.Entries(), honest.Entries()); differs != touched && touched <= honest.Info.Sequence {
					t.Errorf("%s: the comparison with the true record names move %d", what, differs)
				}
			case err == nil: // the end is cut off
			case !errors.As(err, &changed) || changed.Move < touched || witness > 0 && changed.Move > witness:
				t.Errorf("%s: got %v, want a move from %d to %d named", what, err, touched, witness)
			case witness > 0:
				rejected[kind]++
			}
		}
	}
	t.Logf("rejected: %v; passed, since no other capital vouches: %d", rejected, passed)
	if len(rejected) < 6 || passed == 0 {
		t.Errorf("not all kinds of forgery were tried, or the forger never succeeds even where it could")
	}
}
