package record

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/internal/format"
	"github.com/parley-sim/parley/node/terms"
)

// testFSM returns an FSM for a conference of one capital. Its record has the charter and n moves.
func testFSM(t testing.TB, n int) *FSM {
	f := NewFSM(Options{})
	charter := &terms.Charter{Conference: "lone", Capitals: []terms.Capital{{ID: "kyiv", Role: terms.Belligerent}},
		Procedures: []terms.Procedure{{Name: "plain", Stages: []terms.Stage{{Name: "all", Members: []string{"kyiv"},
			Rule: terms.Rule{Kind: terms.RuleConsensus}}}}}}
	applyMove(t, f, 3, terms.Move{Verb: terms.VerbCharter, Charter: charter})
	for i := range n {
		applyMove(t, f, uint64(4+i), testMove(i))
	}
	return f
}

func testMove(i int) terms.Move {
	return terms.Move{Conference: "lone", Capital: "kyiv", Number: uint64(i + 1), Time: terms.Instant(i),
		Verb: terms.VerbSay, Text: strings.Repeat("x", i)}
}

func applyMove(t testing.TB, f *FSM, index uint64, m terms.Move) terms.Result {
	b, err := m.AsSubmission().Encode()
	if err != nil {
		t.Fatal(err)
	}
	return f.Apply(&raft.Log{Index: index, Term: 2, Data: b}).([]terms.Result)[0]
}

func snapshotOf(t testing.TB, f *FSM) []byte {
	s, err := f.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	var b bytes.Buffer
	if err := s.(*snapshot).write(&b); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func restore(f *FSM, b []byte) error { return f.Restore(io.NopCloser(bytes.NewReader(b))) }

// TestRecordedMoves checks which moves are recorded, and that OnApply receives every move until
// Mute is called.
func TestRecordedMoves(t *testing.T) {
	f := NewFSM(Options{})
	var indexes []uint64
	f.OnApply = func(e *terms.Entry, hash func() [32]byte) {
		indexes = append(indexes, e.Index)
		if hash() != f.state.Hash() {
			t.Error("OnApply received a wrong hash of the state")
		}
	}
	if r := f.Apply(&raft.Log{Index: 1, Data: []byte("{not a move")}).([]terms.Result)[0]; r.Code != terms.RefusedMalformed || !r.Refused {
		t.Errorf("Apply of an entry that is not a move = %+v, want a refusal with the code %v", r, terms.RefusedMalformed)
	}
	if r := f.Apply(&raft.Log{Index: 2}).([]terms.Result)[0]; !r.Refused {
		t.Errorf("Apply of an empty entry = %+v, want a refusal", r)
	}
	f.state, f.record = testFSM(t, 2).state, testFSM(t, 2).record
	if r := applyMove(t, f, 10, testMove(1)); !r.Repeat {
		t.Errorf("Apply of a repeated move = %+v, want Repeat:true", r)
	}
	if r := applyMove(t, f, 11, testMove(7)); r.Code != terms.RefusedNumber {
		t.Errorf("Apply of a move while earlier ones are missing = %+v, want the code %v", r, terms.RefusedNumber)
	}
	refused := testMove(2)
	refused.Verb, refused.Plan = terms.VerbConsent, "none"
	if r := applyMove(t, f, 12, refused); r.Sequence != 4 || !r.Refused {
		t.Errorf("Apply of a consent to an unknown plan = %+v, want a refusal that is recorded as move 4", r)
	}
	if record := f.Moves().Entries(); len(record) != 4 || record[3].Index != 12 {
		t.Errorf("got the record %+v, want 4 entries, the last one with index 12", record)
	}
	f.Mute()
	applyMove(t, f, 13, testMove(3))
	if !slices.Equal(indexes, []uint64{1, 2, 10, 11, 12}) {
		t.Errorf("OnApply received the indexes %d, want [1 2 10 11 12]", indexes)
	}
}

func TestRestoreReplacesTheState(t *testing.T) {
	source, f := testFSM(t, 50), testFSM(t, 7)
	b := snapshotOf(t, source)
	applyMove(t, source, 99, testMove(50)) // after the snapshot was taken
	if err := restore(f, b); err != nil {
		t.Fatal(err)
	}
	if want := testFSM(t, 50); f.state.Hash() != want.state.Hash() || !reflect.DeepEqual(f.record.Entries(), want.record.Entries()) ||
		f.applied != want.applied || f.term != want.term {
		t.Error("the restored state differs from the state in the snapshot")
	}
	if got := snapshotOf(t, f); !bytes.Equal(got, b) {
		t.Error("a snapshot of the restored state differs from the first snapshot")
	}
	if r := applyMove(t, f, 99, testMove(50)); r.Sequence != 52 {
		t.Errorf("Apply of the next move = %+v, want move 52", r)
	}
}

func TestRepeatedSnapshotIsVerifiedOnce(t *testing.T) {
	b, decoded := snapshotOf(t, testFSM(t, 3)), 0
	f := NewFSM(Options{Decode: func(entry []byte) (*terms.Submission, error) {
		decoded++
		return terms.DecodeSubmission(entry)
	}})
	if err := errors.Join(restore(f, b), restore(f, b)); err != nil || decoded != 4 || f.Moves().Len() != 4 {
		t.Errorf("%d entries were decoded, and the record has %d (error: %v), want 4 and 4", decoded, f.Moves().Len(), err)
	}
	applyMove(t, f, 9, testMove(3))
	if err := restore(f, b); !errors.Is(err, errOldSnapshot) {
		t.Errorf("after another move, Restore = %v, want %v", err, errOldSnapshot)
	}
}

func TestDamagedSnapshotsAreRefused(t *testing.T) {
	b := snapshotOf(t, testFSM(t, 5))
	f := testFSM(t, 2)
	before := snapshotOf(t, f)
	replace := func(old, with string) []byte { // also corrects the checksum
		changed := bytes.Replace(b[:len(b)-sha256.Size], []byte(old), []byte(with), 1)
		sum := sha256.Sum256(changed)
		return append(changed, sum[:]...)
	}
	damaged := map[string][]byte{
		"empty": nil, "half": b[:len(b)/2], "without the last byte": b[:len(b)-1], "with an additional byte": append(slices.Clone(b), 'x'),
		"with a wrong checksum":              bytes.Replace(b, []byte("xxx"), []byte("xyx"), 1),
		"of another version":                 replace("snapshot 2", "snapshot 1"),
		"with another text in a move":        replace("xxx", "xyx"),
		"with an unknown verb":               replace("\x03say", "\x03sax"),
		"without the move number 3":          replace("\x04kyiv\x03", "\x04kyiv\x04"),
		"with a count that is too small":     replace("\x06\x03\x02", "\x05\x03\x02"),
		"with a count that is too large":     replace("\x06\x03\x02", "\xff\xff\xff\x7f\x03\x02"),
		"with an entry after the last index": replace("snapshot 2\n\x08", "snapshot 2\n\x07"),
		"with the same index twice":          replace("\x06\x03\x02", "\x06\x04\x02"),
	}
	for name, b := range damaged {
		err := restore(f, b)
		if err == nil {
			t.Errorf("%s: Restore accepted the snapshot, want an error", name)
		}
		if !bytes.Equal(snapshotOf(t, f), before) {
			t.Errorf("%s: the refused snapshot changed the state", name)
		}
		t.Logf("%s: Restore returned the error %v", name, err)
	}
}

func TestPersistCancelsOnError(t *testing.T) {
	s, err := testFSM(t, 5).Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	sink := &brokenSink{}
	if err := s.Persist(sink); !errors.Is(err, errBroken) || !sink.cancelled {
		t.Errorf("Persist to a broken sink returned the error %v, and cancelled the sink: %t; want %v, true", err, sink.cancelled, errBroken)
	}
	s.Release()
}

var errBroken = errors.New("broken")

type brokenSink struct{ cancelled bool }

func (s *brokenSink) ID() string                { return "broken" }
func (s *brokenSink) Write([]byte) (int, error) { return 0, errBroken }
func (s *brokenSink) Close() error              { return errBroken }
func (s *brokenSink) Cancel() error             { s.cancelled = true; return nil }

func FuzzReadSnapshot(f *testing.F) {
	for _, state := range []*FSM{testFSM(f, 3), NewFSM(Options{})} {
		b := snapshotOf(f, state)
		f.Add(b[:len(b)-sha256.Size])
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		sum := sha256.Sum256(b)
		b = append(b[:len(b):len(b)], sum[:]...)
		if read, err := readSnapshot(bytes.NewReader(b), Options{}); err == nil && !bytes.Equal(snapshotOf(t, read), b) {
			t.Errorf("the snapshot %q was read, but is then written as %q", b, snapshotOf(t, read))
		}
	})
}

// TestOldSnapshotIsRefused checks that a snapshot does not replace a newer state.
func TestOldSnapshotIsRefused(t *testing.T) {
	f := testFSM(t, 5)
	old := snapshotOf(t, f)
	applyMove(t, f, 99, testMove(5))
	if err := restore(f, old); !errors.Is(err, errOldSnapshot) || f.applied != 99 {
		t.Errorf("Restore of an old snapshot returned %v, and the last log index is %d; want %v, 99", err, f.applied, errOldSnapshot)
	}
}

// TestForkedSnapshotIsRefused checks that KeepRecord makes Restore refuse a snapshot in which a
// recorded move was changed.
func TestForkedSnapshotIsRefused(t *testing.T) {
	for _, moves := range []int{3, 50} { // fewer and more than the 7 moves of the record
		f, other := testFSM(t, 7), NewFSM(Options{})
		f.KeepRecord = true
		for _, e := range testFSM(t, moves).record.Entries() {
			if e.Move.Number == 2 {
				e.Move.Text = "another"
			}
			applyMove(t, other, e.Index, e.Move)
		}
		before := snapshotOf(t, f)
		if err := restore(f, snapshotOf(t, other)); !errors.Is(err, errOtherRecord) || !bytes.Equal(snapshotOf(t, f), before) {
			t.Errorf("Restore of a snapshot with %d moves, one of them changed, returned %v; want %v and an unchanged record", moves, err, errOtherRecord)
		}
		var want error
		if moves < 7 {
			want = errOldSnapshot
		}
		if err := restore(f, snapshotOf(t, testFSM(t, moves))); !errors.Is(err, want) || f.record.Len() != max(7, moves)+1 {
			t.Errorf("Restore of a snapshot with %d unchanged moves returned %v, and the record has %d entries; want %v and %d entries", moves, err, f.record.Len(), want, max(7, moves)+1)
		}
	}
}

// TestShorterSnapshotIsRefused checks a snapshot that ends later in the log, but lacks moves.
func TestShorterSnapshotIsRefused(t *testing.T) {
	f, other := testFSM(t, 7), testFSM(t, 3)
	f.KeepRecord = true
	again := other.record.At(other.record.Len() - 1).Move
	applyMove(t, other, 99, again) // not recorded a second time
	if err := restore(f, snapshotOf(t, other)); !errors.Is(err, errOtherRecord) || f.record.Len() != 8 {
		t.Errorf("Restore = %v, and the record has %d entries; want %v and 8 entries", err, f.record.Len(), errOtherRecord)
	}
}

func TestRecordHashes(t *testing.T) {
	moves := testFSM(t, 3*10).record
	record := moves.Entries()
	for _, n := range []int{0, 5, 4, 10, len(record), 10 - 1, 2*10 + 1, 2 * 10, 1, len(record)} {
		var want [32]byte
		for i := range record[:n] {
			want = hashEntry(want, &record[i])
		}
		if moves.First(n).Hash() != want {
			t.Errorf("the hash of %d entries is wrong", n)
		}
	}
}

func BenchmarkApply(b *testing.B) {
	f := testFSM(b, 0)
	index := uint64(4)
	b.ReportAllocs()
	for b.Loop() {
		b.StopTimer()
		m := testMove(int(index - 4))
		m.Text = "hello"
		data, err := m.AsSubmission().Encode()
		if err != nil {
			b.Fatal(err)
		}
		b.StartTimer()
		if r := f.Apply(&raft.Log{Index: index, Data: data}).([]terms.Result)[0]; r.Sequence == 0 {
			b.Fatalf("Apply = %+v, want a recorded move", r)
		}
		index++
	}
}

func TestALaterFormatStopsTheFSM(t *testing.T) {
	later := []byte(fmt.Sprintf("parley submission %d\nnew fields", format.Newest+1))
	f, stops := testFSM(t, 2), 0
	f.OnStop = func() { stops++ }
	next, err := (&terms.Submission{Moves: []terms.Move{testMove(2)}}).Encode()
	if err != nil {
		t.Fatal(err)
	}
	results := f.ApplyBatch([]*raft.Log{{Index: 6, Data: later}, {Index: 7, Data: next}})
	if results[0] != nil || results[1] != nil || f.AppliedIndex() != 5 || !f.Stopped() || stops != 1 {
		t.Errorf("results %v, applied up to %d, %d calls of OnStop; want no results, 5 and 1", results, f.AppliedIndex(), stops)
	}
	if _, err := f.Snapshot(); !errors.Is(err, format.ErrLater) {
		t.Errorf("Snapshot = %v, but Raft would then delete the entry", err)
	}

	b := snapshotOf(t, testFSM(t, 2))
	for name, change := range map[string][2]string{
		"a later snapshot": {"snapshot 2", format.SnapshotName(format.NewestSnapshot + 1)[len("parley "):]},
		"a later entry":    {"submission 1", fmt.Sprint("submission ", format.Vetoes)}, // as long as the old name, and no known move has it
	} {
		changed := bytes.Replace(b[:len(b)-sha256.Size], []byte(change[0]), []byte(change[1]), 1)
		sum, f := sha256.Sum256(changed), NewFSM(Options{})
		if err := restore(f, append(changed, sum[:]...)); !errors.Is(err, format.ErrLater) || !f.Stopped() {
			t.Errorf("%s: Restore = %v, stopped: %t", name, err, f.Stopped())
		}
	}
}

func TestOnlyAVouchMakesARecordVouched(t *testing.T) {
	charter := *testFSM(t, 0).state.Charter()
	charter.Edition = 4
	f := NewFSM(Options{})
	applyMove(t, f, 3, terms.Move{Verb: terms.VerbCharter, Charter: &charter})
	if f.Format() != format.OwnWords || f.Vouched() {
		t.Errorf("after the charter: format %d, vouched %v", f.Format(), f.Vouched())
	}
	m := testMove(0)
	m.Text, m.Vouch = "Yes", f.Vouch()
	applyMove(t, f, 4, m)
	restored := NewFSM(Options{})
	if err := restore(restored, snapshotOf(t, f)); err != nil || !restored.Vouched() || !f.Clone().Vouched() {
		t.Errorf("after a vouch: restored %v (%v), cloned %v", restored.Vouched(), err, f.Clone().Vouched())
	}
}

func TestSnapshotsAndBackupsHaveTheLowestVersion(t *testing.T) {
	f := testFSM(t, 0)
	for i, change := range []func(*terms.Move){
		func(*terms.Move) {},
		func(m *terms.Move) { m.Vouch = f.Vouch() },
		func(m *terms.Move) { // the rules refuse it, but it is in the record
			m.Verb, m.Plan, m.Vouch = terms.VerbPropose, "peace", f.Vouch()
			m.Draft = &terms.Draft{Replaces: []string{"truce"}}
		},
	} {
		m := testMove(i)
		change(&m)
		applyMove(t, f, uint64(10+i), m)
		var file bytes.Buffer
		if err := f.Backup("a").Write(&file); err != nil {
			t.Fatal(err)
		}
		backup, err := ReadBackup(&file)
		snapshot := format.SnapshotVersion(snapshotOf(t, f))
		if err != nil || snapshot != 2+i || backup.Info.Version != 3+i {
			t.Errorf("snapshot %d and backup %d (%v), want %d and %d", snapshot, backup.Info.Version, err, 2+i, 3+i)
		}
	}
}
