package host_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
)

func TestRestoreKeepsAnExpelledCapitalOut(t *testing.T) {
	t.Parallel()
	_, configs := newConference(t)
	hosts := startAll(t, configs)
	london, moscow := client(t, configs[1]), client(t, configs[2])
	backUp := func() string {
		f, err := os.Create(filepath.Join(t.TempDir(), "backup"))
		must(t, err)
		must(t, london.Backup(patiently(t), node.Linearizable, f), f.Close())
		return f.Name()
	}
	say(t, london, "before")
	early := backUp()
	for _, c := range []*api.Client{london, moscow} {
		makeMove(t, c, terms.Move{Verb: terms.VerbExpel, Against: "kyiv"})
	}
	late := backUp()
	closeAll(t, hosts)

	for _, o := range []host.RestoreOptions{
		{DryRun: true}, {Replace: true}, {Replace: true, Without: []string{"kyiv"}}, {Replace: true, Readmit: []string{"london"}},
	} {
		if done, err := host.Restore(configs, early, o); err == nil || done.Changed || !strings.Contains(err.Error(), "--readmit kyiv") {
			t.Fatalf("with %+v: changed is %v and the error %v, want a refusal", o, done.Changed, err)
		}
	}
	restore(t, configs, late, host.RestoreOptions{DryRun: true})
	restore(t, configs, early, host.RestoreOptions{DryRun: true, Readmit: []string{"kyiv"}})

	// Only kyiv's data can still end with the expulsion.
	hosts = startAll(t, configs[1:])
	charter, err := configs[0].LoadCharter()
	must(t, err)
	say(t, london, "without kyiv")
	for _, c := range []*api.Client{london, moscow} {
		makeMove(t, c, terms.Move{Verb: terms.VerbAdmit, Admit: charter.Capital("kyiv")})
	}
	closeAll(t, hosts)
	restore(t, configs, early, host.RestoreOptions{Replace: true})
}
