package record

import (
	"bytes"
	"runtime"
	"testing"
	"time"

	"github.com/parley-sim/parley/node/terms"
)

func longRecord(b *testing.B) *FSM {
	key := keyFrom(1)
	return signedRecord(b, 100_000, func(m *terms.Move) { m.Sign(key) })
}

// BenchmarkVerify compares reading a backup with reading its record on one core, as releases up to 0.9.0 do.
func BenchmarkVerify(b *testing.B) {
	f := longRecord(b)
	var backup bytes.Buffer
	if err := f.Backup("kyiv").Write(&backup); err != nil {
		b.Fatal(err)
	}
	stored := snapshotOf(b, f)
	began := time.Now()
	if err := restore(NewFSM(Options{Terms: terms.Options{Verify: (*terms.Submission).SignedBy}}), stored); err != nil {
		b.Fatal(err)
	}
	oneCore := time.Since(began)
	for b.Loop() {
		if _, err := ReadBackup(bytes.NewReader(backup.Bytes())); err != nil {
			b.Fatal(err)
		}
	}
	b.ReportMetric(float64(b.Elapsed())/float64(b.N)/float64(oneCore), "of-one-core")
}

// BenchmarkStart measures what a node does at its start: it reads a snapshot of 100,000 moves, each
// with a signature of its own. It also reports the memory that the record and the state then take.
func BenchmarkStart(b *testing.B) {
	f := longRecord(b)
	stored := snapshotOf(b, f)
	for b.Loop() {
		f = NewFSM(Options{})
		if err := restore(f, stored); err != nil {
			b.Fatal(err)
		}
	}
	var memory runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&memory)
	b.ReportMetric(float64(memory.HeapAlloc)/1e6, "MB")
	b.ReportMetric(float64(len(stored))/1e6, "snapshot-MB")
	if f.Moves().Len() != 100_001 {
		b.Fatalf("the record has %d moves", f.Moves().Len())
	}
}
