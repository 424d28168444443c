package class

import (
	"bufio"
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/netip"
	"os"
	"os/exec"
	"os/signal"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/node/host"
)

const timeout = 2 * time.Minute // how long await waits; on an idle machine, a second is enough

// TestMain runs the tests or, in a process that startProcess has started, a class.
func TestMain(m *testing.M) {
	folder := os.Getenv("PARLEY_TEST_CLASS")
	if folder == "" {
		os.Exit(browser.Run(m))
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	o, err := processOptions(folder)
	if err == nil {
		var c *Class
		if c, err = Open(ctx, o); err == nil {
			address, code, _ := c.Invitation()
			fmt.Printf("http://%s %s %s\n", address, code, strings.TrimSuffix(c.Desk(), "/desk"))
			<-ctx.Done()
			err = c.Close()
		}
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// processOptions gives a new class ports that it can get again after a kill. The system could give one
// of its own range to any other connection meanwhile.
func processOptions(folder string) (Options, error) {
	text, err := os.ReadFile("testdata/strait.yaml")
	o := Options{Scenario: string(text), Folder: folder, Rooms: 5}
	if files, _ := os.ReadDir(folder); err != nil || len(files) > 0 {
		return o, err
	}
	free, err := host.FreePorts(2)
	if err != nil {
		return o, err
	}
	o.Port, o.deskAt = int(netip.MustParseAddrPort(free[0]).Port()), "http://"+free[1]+"/"+rand.Text()+"/"
	return o, nil
}

// startProcess starts a class in a new process. It returns the address for phones, the code of the
// class, the address of the lecturer's pages, and a function that kills the process.
func startProcess(t testing.TB, folder string) (address, code, desk string, kill func()) {
	t.Helper()
	cmd := exec.Command(os.Args[0])
	cmd.Env, cmd.Stderr = append(os.Environ(), "PARLEY_TEST_CLASS="+folder), os.Stderr
	out, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	kill = sync.OnceFunc(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
	})
	t.Cleanup(kill)
	if _, err := fmt.Fscan(out, &address, &code, &desk); err != nil {
		t.Fatalf("the class did not start: %v", err)
	}
	return address, code, desk, kill
}

// client takes the place of a browser that shows the page of a student, of the lecturer or of the
// projector.
type client struct {
	t    testing.TB
	http *http.Client
	stop context.CancelFunc
	done sync.WaitGroup

	mu       sync.Mutex // protects the fields below
	base     string
	received bytes.Buffer   // everything that the server has sent in the stream
	state    map[string]any // the last state in the stream
	changed  chan struct{}  // closed when the next state arrives
}

func newClient(t testing.TB, base string) *client {
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	return &client{t: t, base: base, http: &http.Client{Jar: jar, Transport: &http.Transport{}}, stop: func() {}, changed: make(chan struct{})}
}

// subscribe reads a stream of states. If the stream ends before disconnect is called, subscribe
// connects again.
func (c *client) subscribe(path string) {
	ctx, cancel := context.WithCancel(context.Background())
	c.stop = cancel
	c.t.Cleanup(c.disconnect)
	c.done.Go(func() {
		for ctx.Err() == nil {
			c.mu.Lock()
			base := c.base
			c.mu.Unlock()
			r, _ := http.NewRequestWithContext(ctx, "GET", base+path, nil)
			answer, err := c.http.Do(r)
			if err != nil {
				select {
				case <-ctx.Done():
				case <-time.After(20 * time.Millisecond): // perhaps the class is not yet running again
				}
				continue
			}
			for lines := bufio.NewReader(answer.Body); ; {
				line, err := lines.ReadBytes('\n')
				if err != nil {
					break
				}
				c.receive(line)
			}
			_ = answer.Body.Close()
		}
	})
}

func (c *client) receive(line []byte) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.received.Write(line)
	if data, is := bytes.CutPrefix(line, []byte("data: ")); is {
		c.state = nil
		if err := json.Unmarshal(data, &c.state); err != nil {
			c.t.Errorf("the server sent a state that is not JSON: %v\n%s", err, data)
		}
		close(c.changed)
		c.changed = make(chan struct{})
	}
}

// disconnect ends the stream.
func (c *client) disconnect() {
	c.stop()
	c.done.Wait()
	c.http.CloseIdleConnections()
}

// stateAt returns a value of the state: stateAt("text", "parties", 0, "sign").
func (c *client) stateAt(path ...any) any {
	c.mu.Lock()
	defer c.mu.Unlock()
	return valueAt(c.state, path...)
}

func valueAt(x any, path ...any) any {
	for _, key := range path {
		switch k := key.(type) {
		case string:
			m, _ := x.(map[string]any)
			x = m[k]
		case int:
			list, _ := x.([]any)
			if k >= len(list) {
				return nil
			}
			x = list[k]
		}
	}
	return x
}

// await waits until the value at the path is want.
func (c *client) await(want any, path ...any) {
	c.t.Helper()
	c.awaitState(fmt.Sprintf("the value at %v is “%v”", path, want), func(state any) bool { return fmt.Sprint(valueAt(state, path...)) == fmt.Sprint(want) }, path...)
}

// awaitState waits until accept returns true. After a timeout, the test fails, and the message
// has the value at the path.
func (c *client) awaitState(what string, accept func(state any) bool, path ...any) {
	c.t.Helper()
	timedOut := time.After(timeout)
	for {
		c.mu.Lock()
		state, changed := c.state, c.changed
		c.mu.Unlock()
		if accept(state) {
			return
		}
		select {
		case <-changed:
		case <-timedOut:
			c.t.Fatalf("timeout while waiting until %s; got “%v”", what, valueAt(state, path...))
		}
	}
}

type object = map[string]any

// post sends a request. The optional parameter "id" replaces the random id of the request. If the
// server refuses the request, answer is the reason for this, or a question to the student.
func (c *client) post(path string, body any, id ...string) (status int, answer string, err error) {
	c.mu.Lock()
	base := c.base
	c.mu.Unlock()
	data, err := json.Marshal(body)
	if err != nil {
		c.t.Fatal(err)
	}
	r, err := http.NewRequest("POST", base+path, bytes.NewReader(data))
	if err != nil {
		c.t.Fatal(err)
	}
	r.Header.Set("Parley", append(id, rand.Text())[0])
	a, err := c.http.Do(r)
	if err != nil {
		return 0, "", err
	}
	defer func() { _ = a.Body.Close() }()
	text, err := io.ReadAll(a.Body)
	if err != nil {
		return 0, "", err
	}
	var why struct{ Error, Ask string }
	if json.Unmarshal(text, &why) != nil {
		return a.StatusCode, string(text), nil
	}
	return a.StatusCode, why.Error + why.Ask, nil
}

// mustPost calls post, and returns its answer. If post returns an error, or another status than the
// given one, the test fails.
//
// Like the page, it sends a request once more if no answer comes. The server closes the connection
// if the machine stalls for longer than bodyTime.
func (c *client) mustPost(status int, path string, body any) string {
	c.t.Helper()
	id := rand.Text()
	got, answer, err := c.post(path, body, id)
	if err != nil {
		c.t.Logf("POST %s is sent again: %v", path, err)
		got, answer, err = c.post(path, body, id)
	}
	if err != nil || got != status {
		c.t.Fatalf("POST %s %v: got status %d, %q, error %v; want status %d", path, body, got, answer, err, status)
	}
	return answer
}

// get returns the body of the answer to a GET request.
func (c *client) get(path string) []byte {
	c.t.Helper()
	c.mu.Lock()
	base := c.base
	c.mu.Unlock()
	a, err := c.http.Get(base + path)
	if err != nil {
		c.t.Fatal(err)
	}
	defer func() { _ = a.Body.Close() }()
	text, err := io.ReadAll(a.Body)
	if err != nil || a.StatusCode != 200 {
		c.t.Fatalf("GET %s: got status %s, error %v; want status 200", path, a.Status, err)
	}
	return text
}
