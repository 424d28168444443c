package lesson_test

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
)

// TestSlowProgram checks that the record stays the same if the program that plays a capital is
// slow. It also checks that the plan ends in the same way without machines.
func TestSlowProgram(t *testing.T) {
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("NOT RUN: python3 is missing")
	}
	l, err := lesson.Find("12")
	if err != nil {
		t.Fatal(err)
	}
	files, err := l.Solution()
	if err != nil {
		t.Fatal(err)
	}
	play := func(program string, on sim.Backend) *sim.Report {
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, "capital.py"), []byte(program), 0o600); err != nil {
			t.Fatal(err)
		}
		s, err := scenarios.Parse(filepath.Join(dir, "talks.yaml"), files["talks.yaml"])
		if err != nil {
			t.Fatal(err)
		}
		r, err := sim.Play(t.Context(), s, sim.Options{Programs: true, On: on})
		if err != nil {
			t.Fatal(err)
		}
		if len(r.Programs) != 1 || r.Programs[0].Fault != "" || r.Programs[0].Moves == 0 {
			t.Fatalf("got the programs %+v, want one that made moves and has no fault", r.Programs)
		}
		return r
	}
	fast := string(files["capital.py"])
	slow := strings.Replace(fast, "    me = None\n", "    me = None\n    import time\n    time.sleep(0.3)\n", 1)
	if slow == fast {
		t.Fatal("capital.py has no line “me = None”, below which this test adds a pause")
	}
	virtual, slowed, direct := play(fast, sim.Virtual), play(slow, sim.Virtual), play(fast, sim.Direct)
	if virtual.RecordHash != slowed.RecordHash {
		t.Error("the record of the slow program differs from that of the fast program")
	}
	if x, y := virtual.Plans[0], direct.Plans[0]; x.Outcome != y.Outcome || x.DecidedAt != y.DecidedAt || x.Version != y.Version {
		t.Errorf("the plan ends as %s at %s in version %d with nodes, but as %s at %s in version %d without them", x.Outcome, x.DecidedAt, x.Version, y.Outcome, y.DecidedAt, y.Version)
	}
}

// TestProgramMessages checks what a program that plays a capital receives: the possible members of
// a set, the condition of a consent, the step that was done, and the details of a reported
// violation.
func TestProgramMessages(t *testing.T) {
	if _, err := exec.LookPath("sh"); err != nil {
		t.Skip("NOT RUN: there is no command sh")
	}
	dir := t.TempDir()
	s, err := scenarios.Parse(filepath.Join(dir, "p.yaml"), []byte(`scenario: p
capitals:
  a:
  b:
  c: {policy: {program: [sh, program.sh]}}
terms: {monitors: {set: [a, b]}}
procedures: {p: {stages: [{members: [a, b], rule: unanimous}]}}
plans: {truce: {terms: {monitors: [a]}, steps: {hostages: {by: b}}}}
script:
  - {at: 0h, propose: truce, by: a}
  - {at: 1d, consent: truce, if: {consented: a}, by: b}
  - {at: 2d, do: hostages, by: b}
  - {at: 3d, report: shots at the bridge, of: [truce, monitors], against: b, by: a}
`))
	if err != nil {
		t.Fatal(err)
	}
	const program = `read -r line
echo "$line" > received
echo '{"type": "hello", "protocol": 1}'
while read -r line; do
  echo "$line" >> received
  echo '{"moves": []}'
done
`
	if err := os.WriteFile(filepath.Join(dir, "program.sh"), []byte(program), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := sim.Play(t.Context(), s, sim.Options{Programs: true, On: sim.Direct}); err != nil {
		t.Fatal(err)
	}
	received, err := os.ReadFile(filepath.Join(dir, "received"))
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{`"members":["a","b"]`, `"if":"a consented"`, `"step":"hostages"`,
		`"of":["monitors"],"against":"b","incident":"shots at the bridge"`} {
		if !strings.Contains(string(received), want) {
			t.Errorf("the program received the lines below, want %s in them\n%s", want, received)
		}
	}
}

// TestProgramsNeedPermission checks that Play returns an error if a scenario has a program and the
// option Programs is not set. The program must not start.
func TestProgramsNeedPermission(t *testing.T) {
	dir := t.TempDir()
	s, err := scenarios.Parse(filepath.Join(dir, "p.yaml"), []byte("scenario: p\ncapitals: {a: {policy: {program: [touch, ran]}}, b: }\n"))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := sim.Play(t.Context(), s, sim.Options{}); !errors.Is(err, sim.ErrPrograms) {
		t.Errorf("Play without the option Programs: got the error %v, want ErrPrograms", err)
	}
	if _, err := os.Stat(filepath.Join(dir, "ran")); err == nil {
		t.Error("Play without the option Programs started the program")
	}
}
