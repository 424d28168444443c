package cluster

import (
	"testing"

	"github.com/parley-sim/parley/node/terms"
)

func TestOthersCannotGetRoundAVeto(t *testing.T) {
	t.Parallel()
	m := upWith(t, "north south isle --rule majority --veto south")
	m.Want(0, "propose called --set buffer=none --as north,isle")
	m.Want(1, "call called --as north", "can still veto")
	m.Want(0, "veto called --as south")

	m.Want(0, "propose amended --set buffer=ten --as north")
	m.Want(0, "veto amended --citing buffer --as south")
	m.Want(0, "amend amended --set buffer=eleven --version 1 --as north")
	m.Want(0, "amend amended --set buffer=ten --version 2 --as north", "veto stands again")
	m.Want(0, "consent amended --version 3 --as isle")

	m.Want(0, "propose awaited --set buffer=none --as north,isle")
	m.Want(0, "expel south --as north,isle")
	for _, plan := range []string{"called", "amended", "awaited"} {
		wantPlan(m, plan, terms.Open, 3)
	}
	m.Want(0, "skip 6d")
	wantPlan(m, "called", terms.Vetoed, 3)
	wantPlan(m, "amended", terms.Vetoed, 3)
}
