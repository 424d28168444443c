//go:build !short

package cluster

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

var (
	controlLink = regexp.MustCompile(`(?s)Control (http://127\.0\.0\.1:\d+/\w+/)\n.*Watch +(http://127\.0\.0\.1:\d+/\w+/)`)
	linkParts   = regexp.MustCompile(`^(http://[^/]+)(/.*)$`)
)

// controlPage is "parley view --control" for the cluster "talks" in a workplace.
type controlPage struct {
	t              *testing.T
	view           *harness.Process
	control, watch string
}

func openControl(w *harness.Workplace, env ...string) controlPage {
	w.T.Helper()
	cmd := harness.ParleyCommand(w.T, w.Dir, "view", "--control", "--data", "talks")
	cmd.Env = append(cmd.Environ(), env...)
	view := harness.StartCommand(w.T, cmd)
	view.WaitFor("Ctrl-C exits")
	links := controlLink.FindStringSubmatch(strings.Join(view.Output, "\n"))
	return controlPage{w.T, view, links[1], links[2]}
}

func askPage(t *testing.T, client *http.Client, method, url, body string, change ...func(*http.Request)) (int, string) {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), method, url, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range change {
		f(r)
	}
	answer, err := client.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	text, err := io.ReadAll(answer.Body)
	if err := errors.Join(err, answer.Body.Close()); err != nil {
		t.Fatal(err)
	}
	return answer.StatusCode, string(text)
}

// click returns the command that the page shows, with its exit status and output.
func (p controlPage) click(verb, subject string, flags ...[2]string) (line string, status int, output string) {
	p.t.Helper()
	request, _ := json.Marshal(map[string]any{"verb": verb, "subject": subject, "flags": flags})
	code, body := askPage(p.t, http.DefaultClient, "POST", p.control+"command", string(request))
	var got struct {
		Progress string
		Answer   *struct {
			Status int
			Output string
		}
	}
	for line := range strings.Lines(body) {
		_ = json.Unmarshal([]byte(line), &got) // Answer stays nil
	}
	if code != http.StatusOK || got.Answer == nil {
		p.t.Fatalf("%s: got %d %s", request, code, body)
	}
	return got.Progress, got.Answer.Status, got.Answer.Output
}

func (p controlPage) mustClick(verb, subject string, flags ...[2]string) {
	p.t.Helper()
	if line, status, output := p.click(verb, subject, flags...); status != 0 {
		p.t.Fatalf("%s: exit status %d: %s", line, status, output)
	}
}

// capitalsMoves returns the capitals' moves in the record, without what differs between two clusters.
func capitalsMoves(w *harness.Workplace) (moves []string) {
	w.T.Helper()
	out, _ := harness.RunParley(w.T, 0, "record", "--json", "--data", w.Path("talks"))
	for line := range strings.Lines(out) {
		var e terms.Entry
		w.Check(json.Unmarshal([]byte(line), &e))
		if e.Move.Capital != "" {
			e.Move.Time, e.Move.History, e.Move.Signature, e.Move.Vouch = 0, "", nil, nil
			move, _ := json.Marshal(e.Move)
			moves = append(moves, fmt.Sprint(string(move), e.Result.Code))
		}
	}
	return moves
}

func TestClickHasTheEffectOfTheShownCommand(t *testing.T) {
	t.Parallel()
	capitals := []string{"north", "south", "isle"}
	clicked, pasted := harness.NewWorkplace(t, capitals...), harness.NewWorkplace(t, capitals...)
	harness.WantText(t, clicked.Up("talks", capitals...), "Control parley view --control --data ")
	pasted.Up("talks", capitals...)
	page := openControl(clicked)
	both := func(verb, subject string, flags ...[2]string) {
		line, status, output := page.click(verb, subject, flags...)
		shell := exec.Command("sh", "-c", line)
		shell.Dir = pasted.Dir
		out, _ := shell.CombinedOutput()
		if got := shell.ProcessState.ExitCode(); got != status {
			t.Fatalf("%s: exit status %d in a shell: %s\nbut %d on the page: %s", line, got, out, status, output)
		}
	}
	both("propose", "truce", [2]string{"set", "-buffer=--as $(echo x) 'km'"}, [2]string{"as", "north"})
	r := rand.New(rand.NewPCG(1, 2))
	pick := func(all ...string) string { return all[r.IntN(len(all))] }
	hostile := func() string {
		return pick("-x", "--", "--help", "—as", "it's", `"a"`, "a\nb", "$(echo x)", "`echo x`", "Київ 🕊", "*")
	}
	for range depth.Cases(40) {
		verb := pick("propose", "amend", "amend", "consent", "object", "veto")
		flags := [][2]string{{"as", pick(capitals...)}}
		if verb == "propose" || verb == "amend" {
			flags = append(flags, [2]string{"set", pick("zone", hostile()) + "=" + hostile()})
		}
		both(verb, pick("truce", "truce", hostile()), flags...)
	}
	got, want := strings.Join(capitalsMoves(clicked), "\n"), strings.Join(capitalsMoves(pasted), "\n")
	if got != want || !strings.Contains(got, "--as $(echo x) 'km'") {
		t.Errorf("the clicks recorded\n%s\nand the commands\n%s", got, want)
	}
	if _, status, output := page.click("consent", "--help", [2]string{"as", "isle"}); status == 0 {
		t.Errorf("a plan's name was read as a flag: %s", output)
	}
}

func TestOnlyTheControlLinkHasPower(t *testing.T) {
	t.Parallel()
	w := harness.NewWorkplace(t, "north", "south", "isle")
	const scenario = "scenario: talks\ncapitals: [north, south, isle]\n" +
		"terms: {zone: {choice: [narrow, wide]}, air: {flag: true}, posts: {quantity: 0..2000, step: 1000}}\n" +
		"procedures: {signing: {stages: [{rule: unanimous}]}}\n" +
		"plans: {fallback: {title: Last resort, terms: {zone: wide}}}\n"
	w.Check(os.WriteFile(w.Scenario, []byte(scenario), 0o600))
	w.Up("talks", w.Scenario)
	opener := "#!/bin/sh\necho \"$@\" > " + w.Path("opened") + "\n"
	w.Check(os.WriteFile(w.Path("xdg-open"), []byte(opener), 0o700))
	page := openControl(w, "PATH="+w.Dir, "BROWSER="+w.Path("xdg-open"), "DISPLAY=:0", "XDG_CONFIG_HOME="+w.Dir)
	const move = `{"verb":"propose","subject":"fallback","flags":[["as","north"]]}`
	control, watch := linkParts.FindStringSubmatch(page.control), linkParts.FindStringSubmatch(page.watch)

	t.Run("read-only links", func(t *testing.T) {
		_, nodes := openCluster(t, w.Path("talks"))
		client, err := nodes[0].config.Client()
		w.Check(err)
		defer client.Close()
		plain := harness.StartParley(t, "view", "--no-open", "--data", w.Path("talks"))
		node := "https://" + nodes[0].config.API.Address()
		for base, client := range map[string]*http.Client{
			page.watch: http.DefaultClient, plain.Address(): http.DefaultClient,
			watch[1] + control[2]: http.DefaultClient, control[1] + watch[2]: http.DefaultClient,
			node + "/page/": client.HTTP, node + "/v1/": client.HTTP,
		} {
			for _, method := range []string{"GET", "POST", "PUT", "DELETE"} {
				for _, route := range []string{"", "?control=1", "command", "choices", "events/../command"} {
					code, body := askPage(t, client, method, base+route, move)
					isPage := method == "GET" && (route == "" || route[0] == '?')
					isPrivate := strings.Contains(body, "Last resort") || strings.Contains(body, `"fallback"]`)
					if code < 400 && !isPage || isPrivate || strings.Contains(body, `"controls":{`) {
						t.Errorf("%s %s%s: got %d %.200s", method, base, route, code, body)
					}
				}
			}
		}
	})
	t.Run("guard", func(t *testing.T) {
		for want, change := range map[int]func(*http.Request){
			http.StatusNotFound:           func(r *http.Request) { r.URL.Path = "/" + filepath.Base(r.URL.Path) },
			http.StatusMisdirectedRequest: func(r *http.Request) { r.Host = "other.example" },
			http.StatusForbidden:          func(r *http.Request) { r.Header.Set("Origin", watch[1]) },
		} {
			for route, method := range map[string]string{"command": "POST", "choices": "GET"} {
				if code, body := askPage(t, http.DefaultClient, method, page.control+route, move, change); code != want {
					t.Errorf("%s: got %d %s, want %d", route, code, body, want)
				}
			}
		}
		if code, _ := askPage(t, http.DefaultClient, "GET", page.control+"command", move); code == http.StatusOK {
			t.Error("GET runs a command")
		}
	})
	if moves := capitalsMoves(w); len(moves) > 0 {
		t.Errorf("refused requests have recorded %s", moves)
	}

	const choices = `{"plans":[{"id":"fallback","title":"Last resort","terms":{"zone":"wide"}}],` +
		`"values":{"air":["yes","no"],"posts":["0","1000","2000"],"zone":["narrow","wide"]}}` + "\n"
	if _, got := askPage(t, http.DefaultClient, "GET", page.control+"choices", ""); got != choices {
		t.Errorf("got the choices %swant %s", got, choices)
	}
	contexts, _ := json.Marshal(map[string]any{"current": "mine", "contexts": map[string]any{
		"mine": map[string]string{"as": "north", "data": w.Path("talks"), "identity": w.Path("no-keys")}}})
	w.Check(os.Mkdir(w.Path("parley"), 0o700))
	w.Check(os.WriteFile(w.Path("parley", "contexts.json"), contexts, 0o600))
	page.mustClick("propose", "fallback", [2]string{"set", "air=yes"}, [2]string{"set", "posts=2000"}, [2]string{"as", "north"})

	page.view.Interrupt()
	page.view.WaitForExit(0)
	if harness.IsFile(w.Path("opened")) {
		t.Error("the control link was passed to a browser")
	}
}

func TestControlLinkEndsWithItsHistory(t *testing.T) {
	t.Parallel()
	w := harness.NewWorkplace(t, "north", "south", "isle")
	w.Up("talks", w.Scenario)
	page := openControl(w)
	wantRefusal := func(text string) {
		t.Helper()
		code, body := askPage(t, http.DefaultClient, "POST", page.control+"command", `{"verb":"restart"}`)
		if code != http.StatusConflict || !strings.Contains(body, text) {
			t.Errorf("got %d %s, want 409 and %q", code, body, text)
		}
	}
	w.At("talks").Want(0, "backup -o "+w.Path("backup"))
	t.Cleanup(func() { _ = harness.ParleyCommand(t, w.Dir, "down", "--data", "talks").Run() })
	w.Down("talks")
	page.mustClick("restart", "") // no node has to run
	w.Down("talks")
	harness.RunParley(t, 0, "restore", w.Path("backup"), "--force", "--data", w.Path("talks"))
	wantRefusal("has been restored")
	w.Up("talks")
	wantRefusal("has been restored")
	w.Up("talks", "--fresh")
	wantRefusal("replaced")
}

func TestControlsNeedTheDirectoryOfAnAdmittedCapital(t *testing.T) {
	t.Parallel()
	w := harness.NewWorkplace(t, "north", "south", "isle")
	w.Up("talks", w.Scenario)
	page, m := openControl(w), w.At("talks")
	m.Want(0, "admit oslo --as north --role guarantor --new-folder "+w.Path("oslo"))
	m.Want(0, "admit oslo --as south,isle")
	code, body := askPage(t, http.DefaultClient, "POST", page.control+"command", `{"verb":"heal"}`)
	if code != http.StatusConflict || !strings.Contains(body, "has none for oslo") {
		t.Errorf("got %d %s, want a refusal that names oslo", code, body)
	}
	w.Check(os.Rename(w.Path("oslo"), w.Path("talks", "oslo")))
	page.mustClick("propose", "truce", [2]string{"as", "north"})
}

func TestUpPrintsTheControlLinkOnlyForAPerson(t *testing.T) {
	t.Parallel()
	up := func(flags ...string) *exec.Cmd {
		args := []string{"up", "north", "south", "--dev", "--data", "talks"}
		return harness.ParleyCommand(t, t.TempDir(), append(args, flags...)...)
	}
	terminal := startOnTerminal(t, 40, 100, up())
	terminal.mustRead("Enter moves at the Control link")
	if !controlLink.MatchString(terminal.output) || !strings.Contains(terminal.output, "Keep this link private") {
		t.Errorf("a terminal does not get the control link first, with a warning:\n%s", terminal.output)
	}
	harness.StartCommand(t, up("--control")).WaitFor("Control http://127.0.0.1:")
	piped := harness.StartCommand(t, up())
	piped.WaitFor("Enter moves in another terminal")
	piped.Interrupt()
	piped.WaitForExit(0)
	if output := strings.Join(piped.Output, "\n"); strings.Count(output, "http://") != 1 {
		t.Errorf("a pipe must get only the read-only link:\n%s", output)
	}
	for _, flag := range []string{"--detach", "--no-page"} {
		_, stderr := harness.RunParley(t, 2, "up", "a", "b", "--control", flag, "--data", t.TempDir())
		harness.WantText(t, stderr, "--control", flag)
	}
}

func TestClusterFromInitHasNoControls(t *testing.T) {
	t.Parallel()
	m := harness.StartCluster(t)
	_, stderr := harness.RunParley(t, 2, "view", "--control", "--data", m.Folder)
	harness.WantText(t, stderr, "does not allow faults")
	_, stderr = harness.RunParley(t, 2, "view", "--control", "--data", m.Path("kyiv"))
	harness.WantText(t, stderr, "whole cluster's directory")
}
