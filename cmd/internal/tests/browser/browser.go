// Package browser opens pages in a real Chromium, Firefox or WebKit.
// This package serves the parley command's tests. To write a run, use [github.com/parley-sim/parley/sim/report].
package browser

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	cdruntime "github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"

	"github.com/parley-sim/parley/sim/simtest/depth"
)

// patience is how long a page can take for one action. The time is long, since the computer can be busy.
const patience = depth.Patience

// stop ends the Chromium that all tests of a package use.
var stop = func() {}

// Run runs the tests of a package, and then ends the browser. TestMain calls Run.
func Run(m *testing.M) int {
	code := m.Run()
	stop()
	return code
}

// findBrowser returns the path of a browser on this computer. It first tries the program in the
// environment variable, and then the given programs. It returns "" if it finds no browser, or if
// the value of the variable is "none".
func findBrowser(variable string, names ...string) string {
	chosen := os.Getenv(variable)
	if chosen == "none" {
		return ""
	}
	for _, name := range append([]string{chosen}, names...) {
		if path, err := exec.LookPath(name); name != "" && err == nil {
			return path
		}
	}
	return ""
}

// chromiumPath returns the path of Chromium, or "" if the tests cannot use Chromium.
// The shell comes first: the whole browser builds a window with its toolbars for each tab, even without a screen.
func chromiumPath() string {
	return findBrowser("PARLEY_CHROMIUM", "chromium-headless-shell", "chromium", "chromium-browser", "google-chrome")
}

// Installed reports whether Open can open pages on this computer.
func Installed() bool { return chromiumPath() != "" }

// chromium starts Chromium at the first call, with a new folder for the browser's settings. Later
// calls return the same browser. The function stop ends it and removes the folder.
var chromium = sync.OnceValues(func() (context.Context, error) {
	profile, err := os.MkdirTemp("", "parley-chromium-")
	if err != nil {
		return nil, err
	}
	options := append(chromedp.DefaultExecAllocatorOptions[:], chromedp.ExecPath(chromiumPath()), chromedp.NoSandbox, chromedp.DisableGPU,
		chromedp.UserDataDir(profile), chromedp.Flag("disable-quic", true), chromedp.Flag("disable-component-update", true),
		chromedp.Flag("hide-scrollbars", true), chromedp.WSURLReadTimeout(time.Minute))
	allocator, endAllocator := chromedp.NewExecAllocator(context.Background(), options...)
	ctx, endBrowser := chromedp.NewContext(allocator)
	stop = func() {
		endBrowser()
		endAllocator()
		_ = os.RemoveAll(profile)
	}
	return ctx, chromedp.Do(ctx)
})

// Tab is a page in the browser.
type Tab struct {
	t        testing.TB
	ctx      context.Context // tells chromedp which tab to use
	timer    *time.Timer     // runs during an action, and ends ctx when patience is over
	mu       sync.Mutex      // protects errors and requests
	errors   []string        // everything in the page's console, such as errors of its scripts
	requests []string        // the addresses that the page has requested, except its own address and those that begin with "data:"
}

// Open opens an address in a new tab, and waits until the page is ready. If dark is true, the
// browser asks for dark mode. Each tab has its own cookies.
func Open(t testing.TB, address string, width, height int64, dark bool) *Tab {
	t.Helper()
	if !Installed() {
		t.Skip("NOT RUN: no Chromium was found, or PARLEY_CHROMIUM is \"none\". Install Chromium with apt-get install chromium, or set PARLEY_CHROMIUM to the path of Chromium")
	}
	ctx, err := chromium()
	if err != nil {
		t.Fatalf("Chromium did not start: %v", err)
	}
	ctx, end := chromedp.NewContext(ctx, chromedp.WithNewBrowserContext())
	t.Cleanup(end)
	ctx, cancel := context.WithCancel(ctx)
	t.Cleanup(cancel)
	p := &Tab{t: t, ctx: ctx, timer: time.AfterFunc(patience, cancel)}
	listen := func(e any) {
		p.mu.Lock()
		defer p.mu.Unlock()
		switch e := e.(type) {
		case *cdruntime.EventExceptionThrown:
			p.errors = append(p.errors, fmt.Sprint(e.ExceptionDetails.Text, " ", e.ExceptionDetails.Exception.Description))
		case *cdruntime.EventConsoleAPICalled:
			p.errors = append(p.errors, fmt.Sprintf("%s: %v", e.Type, e.Args))
		case *network.EventRequestWillBeSent:
			if e.Request.URL != strings.SplitN(address, "#", 2)[0] && !strings.HasPrefix(e.Request.URL, "data:") {
				p.requests = append(p.requests, e.Request.URL)
			}
		case *log.EventEntryAdded:
			p.errors = append(p.errors, e.Entry.Text)
		}
	}
	if err := chromedp.Listen(ctx, listen); err != nil {
		t.Fatal(err)
	}
	scheme := map[bool]string{false: "light", true: "dark"}[dark]
	call(p, network.Enable, network.EnableParams{})
	call(p, log.Enable, cdp.Empty{})
	p.Resize(width, height)
	call(p, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{
		{Name: "prefers-color-scheme", Value: scheme}, {Name: "prefers-reduced-motion", Value: "reduce"}}})
	Do(p, chromedp.Navigate(address))
	p.Await(`document.documentElement.dataset.ready === "yes"`)
	return p
}

// errorsSoFar returns a copy of errors, since the page can add more at any time.
func (p *Tab) errorsSoFar() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.errors)
}

// Do carries out an action of chromedp and returns its value.
func Do[T any](p *Tab, action chromedp.Action[T]) T {
	p.t.Helper()
	p.timer.Reset(patience)
	defer p.timer.Stop()
	v, err := chromedp.Run(p.ctx, action)
	if err != nil {
		p.t.Fatalf("browser action failed: %v (page errors: %v)", err, p.errorsSoFar())
	}
	return v
}

// call sends a command to the browser.
func call[P, R any](p *Tab, command cdp.Command[P, R], params P) R {
	p.t.Helper()
	p.timer.Reset(patience)
	defer p.timer.Stop()
	result, err := chromedp.Call(p.ctx, command, params)
	if err != nil {
		p.t.Fatalf("the browser command %s failed: %v", command.Method, err)
	}
	return result
}

// Await waits until a JavaScript expression is true.
func (p *Tab) Await(expression string) {
	p.t.Helper()
	p.timer.Reset(patience)
	defer p.timer.Stop()
	for {
		_, err := chromedp.Run(p.ctx, chromedp.Poll[chromedp.Void](expression, chromedp.WithPollingTimeout(patience)))
		if err == nil {
			return
		}
		isNewPage := strings.Contains(err.Error(), "Cannot find context") || strings.Contains(err.Error(), "target navigated")
		if p.ctx.Err() != nil || !isNewPage { // if a new page was loaded, wait for the expression there
			p.t.Fatalf("%s did not become true: %v (page errors: %v)", expression, err, p.errorsSoFar())
		}
	}
}

// Eval returns the value of a JavaScript expression. If the value is a promise, Eval waits for its
// result.
func Eval[T any](p *Tab, expression string) T {
	p.t.Helper()
	return Do(p, chromedp.Evaluate[T](expression, chromedp.EvalAwaitPromise))
}

// MustBeClean fails the test if the page's console is not empty, or if the page has sent a request
// that is not allowed. The parameter gives the beginnings of the allowed addresses.
func (p *Tab) MustBeClean(allowed ...string) {
	p.t.Helper()
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.errors) > 0 {
		p.t.Errorf("unexpected console output: %v", p.errors)
	}
	for _, r := range p.requests {
		if !slices.ContainsFunc(allowed, func(beginning string) bool { return strings.HasPrefix(r, beginning) }) {
			p.t.Errorf("unexpected request from the page: %s", r)
		}
	}
}

// Firefox is a page in a new Firefox process. The tests send WebDriver commands directly to this
// process, so they do not need the program geckodriver.
type Firefox struct {
	*WebDriver
	conn net.Conn      // carries the commands to Firefox; nil until Firefox can be reached
	in   *bufio.Reader // reads from conn
}

// OpenFirefox opens an address in Firefox.
func OpenFirefox(t testing.TB, address string) *Firefox {
	t.Helper()
	path := findBrowser("PARLEY_FIREFOX", "firefox-esr", "firefox")
	if path == "" {
		t.Skip("NOT RUN: no Firefox was found, or PARLEY_FIREFOX is \"none\". Install Firefox with apt-get install firefox-esr, or set PARLEY_FIREFOX to the path of Firefox")
	}
	home := t.TempDir()
	if err := os.WriteFile(filepath.Join(home, "user.js"), []byte(`user_pref("marionette.port", 0);`), 0o600); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	t.Cleanup(cancel)
	cmd := exec.CommandContext(ctx, path, "--headless", "--marionette", "--no-remote", "--profile", home)
	cmd.Env = append(os.Environ(), "HOME="+home)
	out, err := cmd.StdoutPipe()
	if err := errors.Join(err, cmd.Start()); err != nil {
		t.Fatalf("Firefox did not start: %v", err)
	}
	f := &Firefox{}
	f.WebDriver = &WebDriver{t: t, send: f.call}
	t.Cleanup(func() {
		if f.conn != nil {
			f.call("Marionette:Quit", nil)
			_ = f.conn.Close()
		}
		_ = cmd.Wait() // Firefox ends after Quit, and its exit status does not matter
	})
	port := ""
	for lines := bufio.NewScanner(out); port == "" && lines.Scan(); {
		_, port, _ = strings.Cut(lines.Text(), "Listening on port ")
	}
	go func() { _, _ = io.Copy(io.Discard, out) }() // otherwise Firefox would block as soon as the pipe is full
	conn, err := (&net.Dialer{}).DialContext(ctx, "tcp", "127.0.0.1:"+port)
	if err != nil {
		t.Fatalf("Firefox does not answer: %v", err)
	}
	f.conn, f.in = conn, bufio.NewReader(conn)
	f.read(new(any)) // Firefox first sends a greeting
	f.call("WebDriver:NewSession", nil)
	f.call("WebDriver:SetTimeouts", map[string]any{"implicit": patience.Milliseconds() / 2})
	f.call("WebDriver:Navigate", map[string]any{"url": address})
	return f
}

// call sends a command and returns its result. Each message on the connection is a JSON text, with
// its length in bytes and a colon before it, such as 4:null.
func (f *Firefox) call(command string, params map[string]any) json.RawMessage {
	f.t.Helper()
	b, err := json.Marshal([]any{0, 1, command, params})
	if err == nil {
		_, err = fmt.Fprintf(f.conn, "%d:%s", len(b), b)
	}
	if err != nil {
		f.t.Fatalf("cannot send command %s to Firefox: %v", command, err)
	}
	var answer [4]json.RawMessage // the number 1, which marks an answer; the number of the command; the error, or null; the result
	f.read(&answer)
	if string(answer[2]) != "null" {
		f.t.Fatalf("Firefox command %s %v failed: %s", command, params, answer[2])
	}
	return answer[3]
}

// read reads the next message into v.
func (f *Firefox) read(v any) {
	f.t.Helper()
	_, err := f.in.ReadString(':') // skips the length
	// The decoder can read more than one message, but Firefox sends only one after each command.
	if err = errors.Join(err, json.NewDecoder(f.in).Decode(v)); err != nil {
		f.t.Fatalf("cannot read a message from Firefox: %v", err)
	}
}
