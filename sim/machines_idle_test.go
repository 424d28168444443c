package sim

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
)

// fakeMachine is a machine with a fixed status. Only its method Status works.
type fakeMachine struct {
	Machine
	status MachineStatus
}

func (m *fakeMachine) Status() MachineStatus { return m.status }

// TestWhyNotSettled checks that whyNotSettled says why the machines are not idle. At first, three
// machines are idle, and the capital "a" leads. Each case but the first changes one machine.
func TestWhyNotSettled(t *testing.T) {
	s, err := scenarios.Parse("idle.yaml", []byte("scenario: idle\ncapitals: {a: , b: , c: }\n"))
	if err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct {
		name, want string
		change     func(a, b *MachineStatus)
	}{
		{"all are idle", "", func(_, _ *MachineStatus) {}},
		{"there is no leader", "there is no leader", func(a, _ *MachineStatus) { a.Leads = false }},
		{"two lead", "both A and B claim to be leader", func(_, b *MachineStatus) { b.Leads = true }},
		{"one does not answer", "B is not responding", func(_, b *MachineStatus) { b.Silent = true }},
		{"one lacks an entry", "B has not applied all of A's log", func(_, b *MachineStatus) { b.Applied = 4 }},
		{"one knows no leader", "B is not following A", func(_, b *MachineStatus) { b.Leader = "" }},
		{"one has no vote", "B cannot vote in Raft yet: it waits", func(_, b *MachineStatus) { b.NoVote = "it waits" }},
	} {
		t.Run(test.name, func(t *testing.T) {
			r := newRunner(t.Context(), s, 1, Options{})
			status := make([]MachineStatus, len(r.capitals))
			for i := range status {
				status[i] = MachineStatus{Leads: i == 0, Leader: "a", Last: 5, Applied: 5}
			}
			test.change(&status[0], &status[1])
			for i, c := range r.capitals {
				c.machine = &fakeMachine{status: status[i]}
			}
			if got := r.machines.whyNotSettled(nil); !strings.HasPrefix(got, test.want) || test.want == "" && got != "" {
				t.Errorf("whyNotSettled returned %q, want %q", got, test.want)
			}
		})
	}
}
