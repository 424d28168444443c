package launch

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/cmd/internal/cluster/keep"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
)

// RebuildLost rebuilds the lost directories whose signing keys the user has put back, and returns their capitals.
// If some capitals are named, it rebuilds only theirs. A refusal is only printed, so that the other nodes can start.
func RebuildLost(e *console.Env, s *connect.Session, conference *host.Conference, named ...string) (rebuilt []string) {
	if !hasLoneKey(conference.Folder) {
		return nil
	}
	for _, id := range s.AwaitStrays(conference) {
		e.PrintErr("parley: cannot rebuild %s's directory while its old node or another process is using its address. "+
			"Stop that process first", id)
	}
	missing := s.MissingDirectories()
	wanted := console.Those(missing, func(id string) bool {
		_, err := os.Lstat(conference.SigningKeyPath(id))
		return err == nil && (len(named) == 0 || slices.Contains(named, id))
	})
	if len(wanted) == 0 || conference.CheckAuthority() != nil { // the advice for missing directories gives the reason
		return nil
	}
	members := s.MembersForRebuild(missing)
	if members == nil {
		return nil
	}
	for _, id := range wanted {
		folder := filepath.Dir(conference.SigningKeyPath(id))
		if err := conference.Rebuild(id, members, publicScenario(conference)); err != nil {
			e.PrintErr("parley: cannot rebuild %s: %v", folder, err)
			continue
		}
		e.PrintErr("parley: rebuilt %s; its node will fetch the record from the others", folder)
		rebuilt = append(rebuilt, id)
	}
	s.Configs = conference.Configs
	return rebuilt
}

// hasLoneKey reports whether a directory in a cluster's directory has a signing key, but no settings.
func hasLoneKey(folder string) bool {
	keys, _ := fs.Glob(os.DirFS(folder), "*/signing.key") // the pattern is valid
	return slices.ContainsFunc(keys, func(key string) bool {
		_, err := os.Lstat(filepath.Join(folder, filepath.Dir(key), host.ConfigFile))
		return err != nil
	})
}

// publicScenario returns what all capitals may read of a cluster's scenario or, if that is unusable, of its charter.
// Another capital's copy will not do, because its owner may have added private positions.
func publicScenario(conference *host.Conference) []byte {
	text, file, err := host.Scenario(conference.Folder)
	var s *model.Scenario
	if err == nil {
		s, err = scenarios.ParseFrom(model.StoredUpTo20, file, text)
	}
	if err == nil {
		s, err = UnderCharter(conference, &inputs.Source{Scenario: s, Text: text})
	}
	if err != nil {
		s = &model.Scenario{Charter: *conference.Charter}
	}
	public, _ := keep.Public(s)
	return []byte(public)
}
