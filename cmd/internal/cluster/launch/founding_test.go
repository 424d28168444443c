package launch

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/scenarios"
)

func sourceOf(t *testing.T, names, veto, callers string) *inputs.Source {
	t.Helper()
	s, err := SourceOfNames(strings.Fields(names), "majority", "5d", strings.Fields(veto), strings.Fields(callers))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestVetoNoneMeansNobodyUnlessACapitalHasThatName(t *testing.T) {
	for names, want := range map[string][]string{"oslo rome bern": nil, "oslo rome none": {"none"}} {
		_, got := splitVeto(sourceOf(t, names, "none", "").Charter.Procedures[0].Stages[0].Rule)
		if !slices.Equal(got, want) {
			t.Errorf("%s: %v have a veto, want %v", names, got, want)
		}
	}
}

func TestAClusterResumesOnlyWithItsOwnCallers(t *testing.T) {
	const names = "oslo rome bern"
	at := func(port int) host.Endpoint { return host.Endpoint{Listen: fmt.Sprint("127.0.0.1:", port)} }
	places := map[string]host.Location{}
	for i, name := range strings.Fields(names) { // no node is started
		places[name] = host.Location{Raft: at(7000 + i), API: at(8000 + i)}
	}
	conference, _, err := Found(sourceOf(t, names, "", "rome,bern"), filepath.Join(t.TempDir(), "talks"), places, false)
	if err != nil {
		t.Fatal(err)
	}
	resume := func(callers string) error {
		isSet := func(flag string) bool { return flag == "callers" && callers != "" }
		return CheckResume(conference, sourceOf(t, names, "", callers), isSet)
	}
	for _, callers := range []string{"", "bern rome"} {
		if err := resume(callers); err != nil {
			t.Errorf("callers %q: %v", callers, err)
		}
	}
	if err := resume("oslo"); err == nil || !strings.Contains(err.Error(), "only rome and bern can close") {
		t.Errorf("other callers: %v", err)
	}
}

func TestAFileFitsAClusterUnderItsOwnIDAndUnderTheNeutralOne(t *testing.T) {
	text := []byte("format: 2\ncapitals: [north, south, isle]\nplans: {truce: {terms: {zone: wide}}}\n")
	s, err := scenarios.Parse("my-notes.yaml", text)
	if err != nil {
		t.Fatal(err)
	}
	file := &inputs.Source{Scenario: s, Text: text}
	places, err := host.Loopback([]string{"north", "south", "isle"})
	if err != nil {
		t.Fatal(err)
	}
	for id, source := range map[string]*inputs.Source{"my-notes": file, "north-south-isle": WithNeutralID(file)} {
		made, _, err := Found(source, filepath.Join(t.TempDir(), "cluster"), places, false)
		if err != nil || made.Charter.Conference != id {
			t.Fatalf("got %+v and the error %v, want the cluster %s", made, err, id)
		}
		if _, err := UnderCharter(made, ReadingFor(made, file)); err != nil {
			t.Errorf("%s: %v", id, err)
		}
	}
}
