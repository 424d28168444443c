package build

import (
	"runtime/debug"
	"strings"
	"testing"
)

func TestCommitOfEachKindOfBuild(t *testing.T) {
	t.Parallel()
	revision := debug.BuildSetting{Key: "vcs.revision", Value: "1a2b3c4d5e6f7a8b9c0d1a2b3c4d5e6f7a8b9c0d"}
	for _, c := range []struct {
		build, version string
		settings       []debug.BuildSetting
		want           string
	}{
		{"go build", "v0.5.0", []debug.BuildSetting{revision}, "1a2b3c4d"},
		{"go build, with changes", "v0.5.0+dirty", []debug.BuildSetting{revision, {Key: "vcs.modified", Value: "true"}}, "1a2b3c4d-dirty"},
		{"go install of a commit", "v0.5.1-0.20260101120000-1a2b3c4d5e6f", nil, "1a2b3c4d"},
		{"go install of a tag", "v0.5.0", nil, ""},
		{"go run", "(devel)", nil, ""},
	} {
		if got := builtCommit(&debug.BuildInfo{Main: debug.Module{Version: c.version}, Settings: c.settings}); got != c.want {
			t.Errorf("%s: got %q, want %q", c.build, got, c.want)
		}
	}
	if number, _, _ := strings.Cut(Version(), "+"); number != release {
		t.Errorf("the version is %s, want it to begin with %s", Version(), release)
	}
}
