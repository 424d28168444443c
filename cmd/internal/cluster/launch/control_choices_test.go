package launch

import (
	"flag"
	"testing"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/typed"
	"github.com/parley-sim/parley/cmd/internal/cluster/agenda"
	"github.com/parley-sim/parley/scenarios"
)

func proposal(t *testing.T, plan string) *cli.Context {
	args := flag.NewFlagSet("propose", flag.ContinueOnError)
	must(t, args.Parse([]string{plan}))
	c := cli.NewContext(nil, args, nil)
	c.Command = &cli.Command{Name: "propose"}
	return c
}

func TestOfferedValuesMeanWhatThePlansSay(t *testing.T) {
	for _, id := range scenarios.All() {
		file, text, err := scenarios.Open(id)
		must(t, err)
		s, err := scenarios.Parse(file, text)
		must(t, err)
		charter := &agenda.Found(s, text).Charter
		plans := agenda.Under(charter, s, text).Plans
		offered := choicesOf(charter, plans)
		for i, p := range plans {
			line, err := typed.Read(proposal(t, p.ID), typed.Names{Charter: charter, Plans: plans})
			must(t, err)
			for _, x := range p.Draft.Terms {
				line.Set = append(line.Set, typed.Offer{Term: x.Term, Value: offered.Plans[i].Terms[x.Term]})
			}
			empty := p.Draft
			empty.Terms = nil
			read, err := line.Draft(scenarios.NewWords(charter, plans), empty)
			if err != nil {
				t.Errorf("%s, %s: %v", id, p.ID, err)
				continue
			}
			for j, want := range p.Draft.Terms {
				if got := read.Terms[j]; got.Term != want.Term || !got.Value.Equal(want.Value) {
					t.Errorf("%s, %s: %q is read as %v, want %v", id, p.ID, line.Set[j], got, want)
				}
			}
		}
	}
}
