package scenariocmd

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
)

func TestStressIsNotSilentInAPipe(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var told strings.Builder
		e := &console.Env{Stderr: &told}
		set, _, finish := stressProgress(e)
		for quarters := range 2 {
			set(quarters+1, 4)
			time.Sleep(31 * time.Second) // of virtual time
		}
		finish()
		want := "stress: 25 % done\nstress: 50 % done\n"
		if told.String() != want {
			t.Errorf("got %q", &told)
		}
	})
}
