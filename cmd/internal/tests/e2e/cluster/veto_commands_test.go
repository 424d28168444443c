package cluster

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/parley-sim/parley/node/terms"
)

func TestARespelledValueEndsNoVeto(t *testing.T) {
	t.Parallel()
	m := upWith(t, "oslo rome bern --rule majority --veto rome")
	m.Want(0, "propose truce --set zone=10km --as oslo,bern")
	m.Want(0, "veto truce --citing zone --as rome")
	m.Want(1, "amend truce --set zone=10KM --version 1 --as oslo")
	m.Want(0, "skip 9d")
	wantPlan(m, "truce", terms.Vetoed, 3)
}

func TestCommandsProtectAVetoUnderOldRules(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	const scenario = `format: 1
capitals: [oslo, rome, bern]
procedure: {rule: majority, veto: [rome], window: 5d}
plans: {truce: {}, pause: {}}
`
	file := filepath.Join(t.TempDir(), "talks.yaml")
	mustSucceed(t, os.WriteFile(file, []byte(scenario), 0o600))
	m := upWith(t, file)
	m.Want(0, "status", "Rules version: 3", "the latest is 8")
	m.Want(0, "propose truce --as oslo,bern")
	m.Want(1, "call truce --as oslo", "rome can still veto truce")
	m.Want(1, "expel rome --as all", "would pass the vote on truce")
	wantPlan(m, "truce", terms.Open, 3)

	m.Want(0, "withdraw truce --as oslo")
	m.Want(0, "propose pause --as oslo")
	m.Want(0, "call pause --as oslo") // it defeats the plan
	m.Want(0, "expel rome --as all")
}
