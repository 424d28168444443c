package build

import (
	"cmp"
	"regexp"
	"runtime/debug"
	"strings"
)

// release is the number of this release. Its tag in git has a "v" before it.
const release = "0.23.0"

// gitVersion is the commit, with "-dirty" if files were changed since. The Makefile and cmd/dist set
// it. After a plain `go build`, it is "".
var gitVersion string

// archivedCommit becomes the commit in an archive of the sources, which has no history: see .gitattributes.
const archivedCommit = "$Format:%h$"

// Version returns the release with the commit as one word, such as 0.5.0+1a2b3c4d. The commit is
// missing if the build has stored none, as with `go run`.
func Version() string {
	info, _ := debug.ReadBuildInfo()
	commit := cmp.Or(gitVersion, builtCommit(info))
	if commit == "" && !strings.HasPrefix(archivedCommit, "$") {
		commit = archivedCommit
	}
	if commit == "" {
		return release
	}
	return release + "+" + commit
}

// builtCommit returns the commit that Go has stored in a program, or "". info can be nil.
func builtCommit(info *debug.BuildInfo) string {
	if info == nil {
		return ""
	}
	settings := map[string]string{}
	for _, s := range info.Settings {
		settings[s.Key] = s.Value
	}
	commit := settings["vcs.revision"]
	if commit == "" { // `go install` from an address stores it only in a version such as v0.0.0-20260101120000-1a2b3c4d5e6f
		commit = regexp.MustCompile(`[0-9a-f]{12}$`).FindString(info.Main.Version)
	}
	commit = commit[:min(len(commit), 8)]
	if settings["vcs.modified"] == "true" {
		return commit + "-dirty"
	}
	return commit
}
