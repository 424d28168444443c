//go:build unix

package cluster

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/commands"
	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

const pactTalks = `format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous, window: 5d}
plans:
  truce: {terms: {buffer: 20 km}, lasts: 77d, steps: {pull: {by: south, within: 3d}}}
`

// warned makes a move for a script, and returns its standard error on one line.
func warned(m harness.LocalCluster, command string) string {
	m.T.Helper()
	var out, warnings strings.Builder
	line := append(strings.Fields("parley "+command), "--data", m.Folder, "--wait", harness.Timeout.String(), "--json")
	if status := commands.Run(m.T.Context(), line, nil, &out, &warnings); status != 0 || !json.Valid([]byte(out.String())) {
		m.T.Fatalf("parley %s: exit status %d: %s%s", command, status, &out, &warnings)
	}
	return strings.Join(strings.Fields(warnings.String()), " ")
}

func TestAGuessIsTold(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	m := upOfText(t, pactTalks)
	quiet := func(command string) {
		t.Helper()
		if got := warned(m, command); got != "" {
			t.Errorf("parley %s warns: %s", command, got)
		}
	}
	quiet("propose truce --as north")
	quiet("consent truce --as south")
	for _, command := range []string{"plan truce", "record", "log"} {
		m.Want(0, command, "Lasts for 77 days.", "Obligation pull for South; within 3 days.")
	}
	quiet("amend truce --set buffer=none --version 1 --as north")
	m.Want(0, "plan truce --as south", "v2:", "77 days")
	quiet("amend truce --set aid=free --as south")
	quiet("withdraw truce --as north")
	quiet("propose truce --lasts 9d --as north")
	m.Want(0, "plan truce --as south --json", `"lasts": "9d"`)
	quiet("consent truce --as south")
	quiet("consent truce --version 4 --as isle")
	for _, extend := range []string{"extend truce", "extend pull", "extend truce", "extend pull"} {
		quiet(extend + " --for 30d --as north")
		quiet(extend + " --as south")
		quiet(extend + " --for 1d --as north")
		m.Want(1, extend+" --as south", "nothing was sent", "30 days", "1 day", "--for 1d")
		quiet(extend + " --for 1d --as south")
		quiet(extend + " --for 1d --as isle")
	}
}

func TestALostAmendmentOutlastsAnother(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	m := upOfText(t, pactTalks)
	m.Want(0, "propose truce --as north")
	m.Want(0, "crash south")
	m.Want(3, "amend truce --set buffer=none --version 1 --as south --wait 1s")
	m.Want(0, "restart")
	m.Want(0, "amend truce --set aid=free --version 1 --as south")
	m.Want(0, "plan truce", "amendment not recorded")
	m.Want(0, "skip", "amendment not recorded")
}

func TestExpelSaysThatANodeReadsOn(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	m := upOfText(t, pactTalks)
	m.Want(0, "expel isle --as north")
	m.Want(0, "crash north")
	m.Want(0, "expel isle --as south", "isle's node will keep receiving new moves", "unreachable: north")
}

func TestAllMeansThoseWhoCanVote(t *testing.T) {
	t.Parallel()
	m := upOfText(t, `format: 2
capitals: [north, south, isle, cape]
procedure: {stages: [{name: first, members: [north], rule: unanimous}, {name: second, members: [south, cape], rule: unanimous}]}
`)
	m.Want(0, "propose truce --set buffer=5 --lasts 9d --no-consent --as north")
	m.Want(1, "abstain truce --as all,isle", "does not vote")
	if out := m.Want(0, "consent truce --as all", "ADOPTED"); strings.Contains(out, "Isle") {
		t.Errorf("a vote was sent for a capital that has none: %s", out)
	}
	m.Want(0, "propose aid --set convoys=5 --as all", "ADOPTED")

	// A retry keeps its length, whatever was requested since.
	m.Want(0, "extend truce --for 10d --as north")
	m.Want(0, "extend truce --as south --number 3")
	m.Want(0, "extend truce --for 900d --as cape")
	m.Want(0, "extend truce --as south --number 3", "already been recorded")
	m.Want(1, "extend truce --as south --number 4", "10 days", "900 days")
}
