//go:build unix

package manual

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node/host"
)

// pageSteps returns the commands and files in a Markdown file of this project. pages_test.go
// describes them.
func pageSteps(t *testing.T, page string) []pageStep {
	t.Helper()
	b, err := os.ReadFile(filepath.Join("../../../../..", page))
	if err != nil {
		t.Fatal(err)
	}
	return parseSteps(t, string(b))
}

// deployFile returns the text of a file in docs/examples/deploy.
func deployFile(t *testing.T, name string) string {
	t.Helper()
	b, err := os.ReadFile(filepath.Join("../../../../../docs/examples/deploy", name))
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

// TestServices starts three nodes, with the commands that the files in docs/examples/deploy
// give to systemd, Docker and Kubernetes. The test replaces only the directory and one address in the
// commands. Then it sends the requests with which Kubernetes checks a node.
func TestServices(t *testing.T) {
	unit, compose := deployFile(t, "parley.service"), deployFile(t, "compose.yaml")
	pod := readContainer(t, deployFile(t, "capital.yaml"))
	ports, err := host.FreePorts(1)
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	harness.RunParley(t, 0, "init", "the-strait-exercise", "-o", "strait")
	adaptToTest := func(folder, capital string, command []string) []string {
		replaced := slices.Clone(command)
		for i, word := range replaced {
			if strings.HasPrefix(word, folder) {
				replaced[i] = filepath.Join("strait", capital) + strings.TrimPrefix(word, folder)
			}
			if word == fmt.Sprintf("0.0.0.0:%d", pod.ReadinessProbe.HTTPGet.Port) {
				replaced[i] = ports[0]
			}
		}
		return replaced
	}
	nodes := []*harness.Process{
		harness.StartParley(t, adaptToTest("/var/lib/parley", "north", systemdCommand(t, unit))...),
		harness.StartParley(t, adaptToTest("/capital", "south", composeCommand(t, compose, "south"))...),
		harness.StartParley(t, adaptToTest("/capital", "harbour", pod.Args)...),
	}
	for _, n := range nodes {
		n.WaitFor("listening on")
	}
	harness.RunParley(t, 0, "plans", "--data", "strait", "--at", "harbour", "--wait", harness.Timeout.String()) // waits until there is a leader
	for _, p := range []probe{pod.StartupProbe, pod.ReadinessProbe, pod.LivenessProbe} {
		answer, err := http.Get("http://" + ports[0] + p.HTTPGet.Path)
		if err != nil {
			t.Fatal(err)
		}
		_ = answer.Body.Close()
		if answer.StatusCode != http.StatusOK || p.HTTPGet.Port != pod.ReadinessProbe.HTTPGet.Port {
			t.Errorf("the probe %+v: got status %s; want status 200, and port %d in all probes", p, answer.Status, pod.ReadinessProbe.HTTPGet.Port)
		}
	}
	// A quorum can have founded the conference without North, so this waits until North has the record.
	harness.RunParley(t, 0, "plans", "--data", "strait", "--at", "north", "--wait", harness.Timeout.String())
	t.Setenv("TMPDIR", "missing") // as in an image that has nothing but the program
	harness.RunParley(t, 0, "backup", "--data", filepath.Join("strait", "north"), "-o", "-", "--wait", harness.Timeout.String())
	for _, n := range nodes {
		n.Interrupt()
		n.WaitForExit(0)
	}
}

// systemdCommand returns the arguments with which a unit file of systemd starts parley.
func systemdCommand(t *testing.T, unit string) (args []string) {
	t.Helper()
	for line := range strings.SplitSeq(strings.TrimSpace(unit), "\n") {
		key, value, pair := strings.Cut(line, "=")
		if !pair && line != "" && line[0] != '#' && line[0] != '[' {
			t.Errorf("parley.service: %q is not a valid line of a unit file", line)
		}
		if key == "ExecStart" {
			args = strings.Fields(value)
		}
	}
	if len(args) == 0 || args[0] != "/usr/local/bin/parley" {
		t.Fatalf("parley.service runs %q, want /usr/local/bin/parley", args)
	}
	return args[1:]
}

// composeCommand returns the arguments with which a service of a Compose file starts parley. It
// also checks that each service can use only the folder of its own capital.
func composeCommand(t *testing.T, text, service string) []string {
	t.Helper()
	var file struct {
		Services map[string]struct {
			Build, Command, Restart string
			Volumes                 []string
		}
	}
	if err := yaml.Load([]byte(text), &file, yaml.WithKnownFields()); err != nil {
		t.Fatal(err)
	}
	for name, s := range file.Services {
		if len(s.Volumes) != 1 || s.Volumes[0] != "./containers/"+name+":/capital" {
			t.Errorf("compose.yaml: the service %s has the volumes %q, want only the folder of its capital", name, s.Volumes)
		}
	}
	return strings.Fields(file.Services[service].Command)
}

// container is the container of a capital in a StatefulSet of Kubernetes.
type container struct {
	Args           []string
	StartupProbe   probe `yaml:"startupProbe"`
	ReadinessProbe probe `yaml:"readinessProbe"`
	LivenessProbe  probe `yaml:"livenessProbe"`
}

type probe struct {
	HTTPGet struct {
		Path string
		Port int
	} `yaml:"httpGet"`
}

// readContainer returns the first container of the StatefulSet in a file.
func readContainer(t *testing.T, text string) container {
	t.Helper()
	documents := yaml.NewDecoder(strings.NewReader(text))
	for {
		var x struct {
			Kind string
			Spec struct {
				Template struct {
					Spec struct{ Containers []container }
				}
			}
		}
		err := documents.Decode(&x)
		if errors.Is(err, io.EOF) {
			t.Fatal("capital.yaml has no StatefulSet")
		}
		if err != nil {
			t.Fatal(err)
		}
		if x.Kind == "StatefulSet" {
			return x.Spec.Template.Spec.Containers[0]
		}
	}
}

// Go ends with status 2 after a panic, so the unit must restart after that status.
func TestUnitRestartsAfterAPanic(t *testing.T) {
	unit := deployFile(t, "parley.service")
	if !strings.Contains(unit, "\nRestart=on-failure\n") || regexp.MustCompile(`(?m)^RestartPreventExitStatus=.*\b2\b`).MatchString(unit) {
		t.Errorf("this unit does not restart a capital after a panic:\n%s", unit)
	}
}
