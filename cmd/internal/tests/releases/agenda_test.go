package releases

import (
	"bytes"
	"context"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/parley-sim/parley/node"
)

const openTalks = `format: 2
capitals: [kyiv, moscow, london]
procedures: {plan: {rule: unanimous, window: 5d}}
`

// testOpenAgenda gives the folder, the backup and the peers of an open agenda to a release that knows none.
func testOpenAgenda(t *testing.T, release, present version) {
	now := newUser(t, present)
	check(t, os.WriteFile(filepath.Join(now.folder, "talks.yaml"), []byte(openTalks), 0o600))
	c, then := clusterOf(now), user{release, t, now.folder}
	c.checkAll()
	c.chair("kyiv")
	now.do("backup -o b --data talks --wait", patience.String())
	c.stop("london", os.Interrupt)
	then.mustRefuse("verify b", "upgrade Parley")
	then.mustRefuse("node --config talks/london/config.json", "use a newer version")

	// With a charter that it can read, the release meets first the stored record, and then that of its peers.
	file := c.path("london", "charter.json")
	charter, err := os.ReadFile(file)
	check(t, err)
	check(t, os.WriteFile(file, bytes.Replace(charter, []byte(`"edition": 5`), []byte(`"edition": 3`), 1), 0o600))
	then.mustRefuse("node --config talks/london/config.json", "later version")
	check(t, os.RemoveAll(c.path("london", "data")))
	c.replace(release, "london")
	c.mustRecord("kyiv", false)
	c.await("the release stops", func(context.Context) error {
		log, _ := os.ReadFile(c.path("london", "log"))
		if !bytes.Contains(log, []byte("london must be upgraded")) {
			return errors.New("its log does not say that it must be upgraded")
		}
		return nil
	})
	if page, _ := c.at("london").Record(t.Context(), 1, 0, node.Local); len(page.Entries) > 0 {
		t.Errorf("the release has %d moves of the record", len(page.Entries))
	}
	check(t, os.WriteFile(file, charter, 0o600))
	c.replace(present, "london")
	c.checkAll()
}
