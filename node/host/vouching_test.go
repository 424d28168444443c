package host_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
)

// withObserver writes the folders of a conference that kyiv and london can found without moscow.
func withObserver(t *testing.T) []*host.Config {
	charter := &terms.Charter{Conference: "truce", Capitals: []terms.Capital{
		{ID: "kyiv", Role: terms.Mediator}, {ID: "london", Role: terms.Mediator}, {ID: "moscow", Role: terms.Observer}}}
	locations, err := host.Loopback(ids)
	must(t, err)
	folder := filepath.Join(t.TempDir(), "truce")
	must(t, host.Init(folder, charter, locations, false))
	configs, err := host.Configs(folder)
	must(t, err)
	return configs
}

// TestVouchingWithAMemberThatNeverStarted founds a conference of which one node never runs. Folders
// of early releases lack the key no_vouching.
func TestVouchingWithAMemberThatNeverStarted(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct{ setting, why string }{
		"new":          {`"no_vouching": false`, ""},
		"of a release": {`"probes": ""`, ""},
		"switched off": {`"no_vouching": true`, `"no_vouching" is true in config.json for kyiv, london`},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			configs := withObserver(t)
			var hosts []*host.Host
			for i, c := range configs[:2] {
				file := filepath.Join(c.Folder(), host.ConfigFile)
				must(t, c.Save(c.Folder())) // keeps the key
				written, err := os.ReadFile(file)
				must(t, err)
				must(t, os.WriteFile(file, []byte(strings.Replace(string(written), `"no_vouching": false`, test.setting, 1)), 0o600))
				configs[i], err = host.LoadConfig(file)
				must(t, err)
				hosts = append(hosts, start(t, configs[i]))
			}
			say(t, client(t, configs[0]), "first")
			c, err := configs[0].Client()
			must(t, err)
			defer c.Close()
			st := c.Status(t.Context(), c.OwnInterface(), node.Linearizable)
			for !st.Capitals[0].Answered() || !st.Capitals[1].Answered() || st.Capitals[0].Sequence < 2 { // a busy machine answers late
				st = c.Status(t.Context(), c.OwnInterface(), node.Linearizable)
			}
			if vouch := hosts[0].Node().Record()[1].Move.Vouch; (vouch != nil) != (test.why == "") {
				t.Errorf("the first move has the vouch %v", vouch)
			}
			if len(st.NotUpgraded) > 0 {
				t.Errorf("the status of a new cluster advises to upgrade %q", st.NotUpgraded)
			}
			if !strings.Contains(st.NotVouching, test.why) || test.why == "" && st.NotVouching != "" {
				t.Errorf("the status gives the cause %q, want %q", st.NotVouching, test.why)
			}
		})
	}
}
