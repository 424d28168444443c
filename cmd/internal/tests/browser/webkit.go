package browser

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"
)

// webKitPaths has the route of each command below that of the session.
var webKitPaths = map[string]string{
	"WebDriver:ExecuteScript":  "/execute/sync",
	"WebDriver:FindElement":    "/element",
	"WebDriver:Navigate":       "/url",
	"WebDriver:PerformActions": "/actions",
	"WebDriver:SetTimeouts":    "/timeouts",
	"WebDriver:SetWindowRect":  "/window/rect",
}

// OpenWebKit opens an address in WebKitGTK, which has the engine of Safari.
func OpenWebKit(t testing.TB, address string) *WebDriver {
	t.Helper()
	path := findBrowser("PARLEY_WEBKIT", "WebKitWebDriver")
	if _, err := exec.LookPath("Xvfb"); path == "" || err != nil {
		t.Skip("NOT RUN: no WebKitGTK was found, or PARLEY_WEBKIT is \"none\". Install it with apt-get install webkit2gtk-driver xvfb")
	}
	server := startWebKitDriver(t, path)
	var opened struct{ Value struct{ SessionID string } }
	answer := askWebKit(t, http.MethodPost, server+"/session", map[string]any{"capabilities": map[string]any{}})
	if err := json.Unmarshal(answer, &opened); err != nil {
		t.Fatal(err)
	}
	session := server + "/session/" + opened.Value.SessionID
	t.Cleanup(func() { askWebKit(t, http.MethodDelete, session, nil) })
	w := &WebDriver{t: t, send: func(command string, params map[string]any) json.RawMessage {
		t.Helper()
		route := webKitPaths[command]
		if command == "WebDriver:ElementClick" {
			route = fmt.Sprintf("/element/%s/click", params["id"])
		}
		return askWebKit(t, http.MethodPost, session+route, params)
	}}
	w.send("WebDriver:SetTimeouts", map[string]any{"implicit": patience.Milliseconds() / 2})
	w.send("WebDriver:SetWindowRect", map[string]any{"width": 1280, "height": 900})
	w.send("WebDriver:Navigate", map[string]any{"url": address})
	return w
}

// startWebKitDriver runs the driver until the test ends, and returns its address.
func startWebKitDriver(t testing.TB, path string) string {
	t.Helper()
	home := t.TempDir()
	free, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	port := free.Addr().(*net.TCPAddr).Port
	_ = free.Close()
	env := append(os.Environ(), "DISPLAY="+startScreen(t))
	for _, name := range []string{"HOME", "XDG_CACHE_HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_RUNTIME_DIR"} {
		env = append(env, name+"="+home)
	}
	startForTest(t, env, path, fmt.Sprint("--port=", port))
	address := fmt.Sprint("127.0.0.1:", port)
	for end := time.Now().Add(patience); ; time.Sleep(50 * time.Millisecond) { // the driver does not say when it listens
		conn, err := (&net.Dialer{}).DialContext(t.Context(), "tcp", address)
		if err == nil {
			_ = conn.Close()
			return "http://" + address
		}
		if time.Now().After(end) {
			t.Fatalf("WebKitWebDriver does not answer: %v", err)
		}
	}
}

// startScreen runs an X server until the test ends, since WebKitGTK needs a screen. It returns the value for DISPLAY.
func startScreen(t testing.TB) string {
	t.Helper()
	out := startForTest(t, os.Environ(), "Xvfb", "-displayfd", "1", "-screen", "0", "1400x1000x24", "-nolisten", "tcp")
	number, err := bufio.NewReader(out).ReadString('\n')
	if err != nil {
		t.Fatalf("Xvfb did not start: %v", err)
	}
	return ":" + strings.TrimSpace(number)
}

// startForTest runs a program until the test ends, and returns its output.
func startForTest(t testing.TB, env []string, program string, args ...string) io.Reader {
	t.Helper()
	ctx, end := context.WithCancel(context.Background())
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Env = env
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) } // so that it removes its files
	// The processes of a browser outlive its driver, and still write to the test's folder. They inherit this pipe,
	// so Wait returns only when the last of them has ended.
	cmd.Stderr = io.Discard
	cmd.WaitDelay = patience
	t.Cleanup(func() {
		end()
		_ = cmd.Wait() // it was interrupted, so its exit status does not matter
	})
	out, err := cmd.StdoutPipe()
	if err := errors.Join(err, cmd.Start()); err != nil {
		t.Fatalf("%s did not start: %v", program, err)
	}
	return out
}

// askWebKit sends a command to the driver, and returns its answer.
func askWebKit(t testing.TB, method, address string, params map[string]any) json.RawMessage {
	t.Helper()
	body, err := json.Marshal(params)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, method, address, bytes.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		t.Fatalf("sending %v to WebKit failed: %v", params, err)
	}
	defer response.Body.Close()
	answer, err := io.ReadAll(response.Body)
	if err != nil || response.StatusCode != http.StatusOK {
		t.Fatalf("WebKit answered %v with %s %s (%v)", params, response.Status, answer, err)
	}
	return answer
}
