package cluster

import (
	"strings"
	"testing"
)

func TestARequestForTimeIsOnlyAboutTheVote(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := upWith(t, "ash birch cedar --window 5d")
	m.Want(0, "propose truce --set zone=closed --lasts 30d --as ash")
	m.Want(0, "extend truce --for 3d --as ash", "extend the vote")
	m.Want(0, "plan truce", "needs Birch and Cedar")
	m.Want(0, "status", "needs Birch and Cedar")
	m.Want(0, "status --json", `"needs_some_of"`)
	m.Want(0, "extend truce --as birch,cedar", "stays open until")
	m.Want(0, "extend truce --for 2d --as ash", "extend the vote")
	m.Want(0, "consent truce --as birch,cedar", "ADOPTED")
	m.Want(1, "extend truce --for 2d --version 1 --as birch", "no longer open")
	if out := m.Want(0, "extend truce --as birch", "wants to extend truce"); strings.Contains(out, "2 days") {
		t.Errorf("the request about the vote has set the length of the extension: %s", out)
	}
}

func TestASecondRequestForTimeDoesNotJoinTheFirst(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := upWith(t, "ash birch cedar --rule majority --window 5d")
	m.Want(0, "propose truce --set zone=closed --as ash")
	m.Want(0, "extend truce --for 3d --as ash,birch", "stays open until")
	m.Want(0, "extend truce --for 3d --as cedar,birch", "stays open until")
}

func TestTheOrderOfNamesInAnExtensionDoesNotCount(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := upWith(t, "ash birch cedar --rule majority --window 5d")
	m.Want(0, "propose truce --set zone=closed --lasts 30d --as ash,birch,cedar")
	out := m.Want(0, "extend truce --for 3d --as cedar,ash")
	if ash, cedar := strings.Index(out, "Ash wants"), strings.Index(out, "Cedar wants"); ash < 0 || cedar < ash {
		t.Errorf("the requests are not in the charter's order: %s", out)
	}
}
