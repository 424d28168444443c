package cluster

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
)

// A story has the same steps twice: as a command, and as a step of a script. Kyiv, London and Minsk are the founders.
type story struct {
	rule  string
	steps [][2]string
}

var (
	admitAnkara = [2]string{"admit ankara --change-voters --as all", "admit: ankara, by: everyone"}
	expelMinsk  = [2]string{"expel minsk --change-voters --as all", "expel: minsk, by: everyone"}
)

func proposal(plan, by string) [2]string {
	return [2]string{fmt.Sprintf("propose %s --set zone=wide --as %s", plan, by), fmt.Sprintf("propose: %s, terms: {zone: wide}, by: [%s]", plan, by)}
}

func answer(verb, plan, by string) [2]string {
	return [2]string{fmt.Sprintf("%s %s --as %s", verb, plan, by), fmt.Sprintf("%s: %s, by: [%s]", verb, plan, by)}
}

var stories = map[string]story{
	"an open plan keeps its voters": {"unanimous", [][2]string{
		proposal("grain", "kyiv"), admitAnkara, proposal("truce", "kyiv,london,minsk"),
		answer("consent", "grain", "london,minsk"), answer("veto", "truce", "ankara"),
	}},
	"the others go on without the leader": {"unanimous", [][2]string{
		{"chair minsk", "chair: minsk"}, proposal("grain", "kyiv,london"), admitAnkara, expelMinsk, proposal("truce", "kyiv,london,ankara"),
	}},
	"a newcomer replaces a dead node": {"majority", [][2]string{
		{"crash minsk", "crash: minsk"}, expelMinsk, admitAnkara, proposal("grain", "ankara"),
		{"crash london", "crash: london"}, proposal("truce", "kyiv,ankara"),
	}},
	"the voters change later": {"unanimous", [][2]string{
		{"admit ankara --change-voters=false --as all", "admit: ankara, change_voters: false, by: everyone"},
		proposal("grain", "kyiv,london,minsk"), admitAnkara, proposal("truce", "kyiv,london,minsk"),
	}},
}

// fates describes each plan by its outcome and its votes.
func fates(plans []terms.PlanView) (all []string) {
	for _, v := range plans {
		all = append(all, fmt.Sprint(v.ID, " ", v.Outcome, " ", v.Tally))
	}
	return all
}

func raftVoters(m harness.LocalCluster) (ids []string) {
	for _, c := range m.Status().Capitals {
		if c.Votes {
			ids = append(ids, c.ID)
		}
	}
	return ids
}

// simulated returns the run of a story's script. It ends before any deadline, as the cluster does.
func (s story) simulated(t *testing.T) *sim.Report {
	file := "format: 2\ncapitals: [kyiv, london, minsk, {ankara: {founder: false}}]\nhorizon: 1d\n" +
		"procedure: {rule: " + s.rule + "}\nscript:\n"
	for i, step := range s.steps {
		file += fmt.Sprintf("  - {at: %dh, %s}\n", i+1, step[1])
	}
	return playFile(t, "story.yaml", []byte(file))
}

func playFile(t *testing.T, name string, text []byte) *sim.Report {
	t.Helper()
	s, err := scenarios.Parse(name, text)
	if err != nil {
		t.Fatal(err)
	}
	r, err := sim.Play(t.Context(), s, sim.Options{On: sim.Virtual})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// TestAScriptChangesMembersAsTheCommandsDo also checks the file that record --keep saves.
func TestAScriptChangesMembersAsTheCommandsDo(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	for name, s := range stories {
		t.Run(name, func(t *testing.T) {
			script, m := s.simulated(t), upWith(t, "kyiv london minsk --rule "+s.rule)
			for i, step := range s.steps {
				inOwnProcess(m, 0, strings.Fields(step[0])...)
				want := script.VotersAt(script.Scenario.Start.Add(terms.Duration(i+1) * terms.Hour))
				harness.WaitUntil(t, fmt.Sprintf("the voters are %q after %q", want, step[0]), func() bool { return slices.Equal(raftVoters(m), want) })
			}
			onCluster := make([]terms.PlanView, len(script.Plans))
			for i, v := range script.Plans {
				fate := struct{ ID, Outcome, Tally any }{&onCluster[i].ID, &onCluster[i].Outcome, &onCluster[i].Tally}
				if err := json.Unmarshal([]byte(m.Want(0, "plan --json "+v.ID)), &fate); err != nil {
					t.Fatal(err)
				}
			}
			file := filepath.Join(t.TempDir(), "kept.yaml")
			m.Want(0, "record --keep "+file)
			_, text, err := scenarios.Open(file)
			if err != nil {
				t.Fatal(err)
			}
			for source, r := range map[string]*sim.Report{"the script": script, "the kept file": playFile(t, file, text)} {
				if got, want := fates(r.Plans), fates(onCluster); !slices.Equal(got, want) {
					t.Errorf("%s has %q, and the cluster %q", source, got, want)
				}
				if got, want := r.VotersAt(r.EndedAt), raftVoters(m); !slices.Equal(got, want) {
					t.Errorf("%s ends with the Raft voters %q, and the cluster with %q", source, got, want)
				}
			}
		})
	}
}
