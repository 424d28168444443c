package releases

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
)

// testSkipped opens a folder whose clocks were set ahead with a release that knows no skip, and comes back.
func testSkipped(t *testing.T, release, present version) {
	now := newUser(t, present)
	then := user{release, t, now.folder}
	t.Cleanup(func() { now.try("down", "--data", "talks") })
	status := func(u user) (st host.ConferenceStatus) {
		check(t, json.Unmarshal([]byte(u.do("status --json --data talks")), &st))
		return st
	}
	now.do("up talks.yaml --data talks --detach")
	now.do("skip 5d --data talks --wait", patience.String())
	skipped := status(now)
	now.do("down --data talks")

	then.do("up --data talks --detach")
	then.do("propose truce --as london --data talks --wait", patience.String())
	if st := status(then); st.Now != skipped.Now {
		t.Errorf("the release has dated a move %v, want the time of the skip, %v", st.Now, skipped.Now)
	}
	if _, errs, code := now.try("skip", "1d", "--data", "talks"); code != 2 || !strings.Contains(errs, "earlier version") {
		t.Errorf("a skip on nodes of the release: exit status %d, want a refusal: %s", code, errs)
	}
	then.do("down --data talks")

	now.do("up --data talks --detach")
	now.do("say back --as kyiv --data talks --wait", patience.String())
	if st := status(now); st.SkippedSeconds != int64(5*terms.Day) || st.Now < skipped.Now {
		t.Errorf("after the way back, the clocks are %d s ahead, and the record is at %v", st.SkippedSeconds, st.Now)
	}
}
