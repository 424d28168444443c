package inputs

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/scenarios"
)

func sourceOf(t *testing.T, text string) *Source {
	t.Helper()
	s, err := scenarios.Parse("talks.yaml", []byte(text))
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	return &Source{Scenario: s, Text: []byte(text)}
}

func underFlags(own *Source, flags ...string) (changed *Source, err error) {
	app := &cli.App{HideHelp: true, Flags: []cli.Flag{
		&cli.StringFlag{Name: "rule"}, &cli.StringSliceFlag{Name: "veto"}, &cli.StringFlag{Name: "window"},
	}}
	app.Action = func(c *cli.Context) error {
		changed, err = withVote(c, own)
		return err
	}
	err = app.Run(append([]string{"run"}, flags...))
	return changed, err
}

func TestVoteFlagsGiveTheEditedFile(t *testing.T) {
	values := map[string][]string{
		"rule": {"majority", "unanimous", "2/3"}, "veto": {"south", "isle"}, "window": {"2d", "36h", "50d"},
		"silence": {"consent"}, "members": {"[south, isle]"},
	}
	layouts := []struct{ frame, separator string }{
		{"procedure: {%s} # the vote\n", ", "},
		{"procedure:\n  %s\n", " # a comment\n  "},
		{"procedures:\n  council:\n    %s\n", "\n    "},
		{"procedures:\n  council:\n    stages:\n      - %s\n    proposers: [north]\n", "\n        "},
	}
	const reaction = "  - {when: {recorded: propose}, after: 1h..3d, consent: truce, by: south}\n"
	scripts := []string{
		"plans: {truce: {terms: {buffer: 20 km}}}\nscript:\n  - {at: day 1, propose: truce, by: north}\n" + reaction,
		"script:\n  - {propose: truce, terms: {buffer: 20 km}, by: north}\n" + reaction,
	}
	for seed := range uint64(80) {
		random := rand.New(rand.NewPCG(seed, 0))
		pick := func(all ...string) string { return all[random.IntN(len(all))] }
		layout, script, lineEnd := layouts[random.IntN(len(layouts))], pick(scripts...), pick("\n", "\r\n")
		head := pick("", "format: 2\n") + pick("", "about: |\n  One.\n\n  Two.\n", "description: Talks\n") +
			pick("", "expect:\n  - {at: day 20, plan: truce, outcome: adopted}\n") + "capitals: [north, south, isle]\n"
		file := func(keys map[string]string) *Source {
			var pairs []string
			for _, key := range slices.Sorted(maps.Keys(keys)) {
				pairs = append(pairs, key+": "+keys[key])
			}
			text := head + fmt.Sprintf(layout.frame, strings.Join(pairs, layout.separator)) + script
			return sourceOf(t, strings.ReplaceAll(text, "\n", lineEnd))
		}
		keys := map[string]string{}
		for _, key := range []string{"rule", pick(voteKeys...), pick("window", "silence", "members")} {
			keys[key] = pick(values[key]...)
		}
		own := file(keys)
		if script == scripts[1] && random.IntN(2) == 0 { // the default vote
			layout, keys = layouts[0], map[string]string{"rule": "unanimous", "window": "5d"}
			own = sourceOf(t, head+script)
		}
		var flags []string
		for _, i := range random.Perm(3)[random.IntN(3):] {
			key := voteKeys[i]
			keys[key] = pick(values[key]...)
			flags = append(flags, "--"+key, keys[key])
		}
		got, err := underFlags(own, flags...)
		if err != nil {
			t.Fatalf("seed %d, %v: %v\n%s", seed, flags, err, own.Text)
		}
		want := file(keys)
		isEdited := reflect.DeepEqual(got.Charter, want.Charter) && got.Horizon == want.Horizon && len(got.Expect) == 0
		if keepsDelay := got.Script[1].KeyAt(1) == own.Script[1].KeyAt(1); !isEdited || !keepsDelay {
			t.Fatalf("seed %d: %v turns\n%s\ninto\n%s", seed, flags, own.Text, got.Text)
		}
	}
}

func TestVoteFlagsRemoveNoVetoUnnoticed(t *testing.T) {
	for procedure, takesWindow := range map[string]bool{
		"procedure: {rule: {yes: 2, no_objection_from: [south]}, decides: when-won}": true,
		"procedure: {rule: {yes: 2, consent_of: [south]}, veto: [isle]}":             true,
		"procedure: {rule: own}\nrules: {own: {consent_of: [south]}}":                true,
		"procedure: {stages: [{rule: majority}, {rule: unanimous}]}":                 false,
		"procedures: {a: {rule: majority}, b: {rule: majority, veto: [south]}}":      false,
	} {
		own := sourceOf(t, "capitals: [north, south, isle]\n"+procedure)
		for flag, isTaken := range map[string]bool{"--rule=majority": false, "--veto=north": false, "--window=2d": takesWindow} {
			if _, err := underFlags(own, flag); (err == nil) != isTaken {
				t.Errorf("%s with %s: error %v", procedure, flag, err)
			}
		}
	}
}
