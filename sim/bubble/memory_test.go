package bubble

import (
	"runtime"
	"runtime/debug"
	"testing"
)

func TestTheMemoryLimitRisesAboveWhatIsInUse(t *testing.T) {
	const limit, needed = 32 << 20, 48 << 20
	before := debug.SetMemoryLimit(-1) // a negative number only asks
	restore := setDeterministic(limit)
	kept := make([]byte, needed)
	for i := 0; i < 1000 && debug.SetMemoryLimit(-1) <= needed; i++ {
		runtime.GC()
		runtime.Gosched()
	}
	raised := debug.SetMemoryLimit(-1)
	runtime.KeepAlive(kept)
	restore()
	runtime.GC()
	if after := debug.SetMemoryLimit(-1); raised <= needed || after != before {
		t.Errorf("the limit is %d with %d bytes in use, and %d afterwards; want more, and then %d", raised, needed, after, before)
	}
}

func TestALowerLimitOfTheProcessHolds(t *testing.T) {
	const limit = 900 << 20
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(limit))
	defer setDeterministic(0)()
	if got := debug.SetMemoryLimit(-1); got != limit {
		t.Errorf("the limit is %d, want %d", got, limit)
	}
}
