package cluster

import (
	"bufio"
	"context"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

// TestLivePage checks that the page of a running conference shows the moves of its capitals.
func TestLivePage(t *testing.T) {
	if !browser.Installed() {
		t.Skip("NOT RUN: the live page (no Chromium)")
	}
	folder := filepath.Join(t.TempDir(), "truce")
	up := harness.StartParley(t, "up", "../testdata/truce.yaml", "--data", folder, "--dev")
	address := up.Address()
	_, all := openCluster(t, folder)
	makeStatement(t, all[0], "before anybody looks")
	p := browser.Open(t, address, 1280, 900, false)
	p.Await(`document.querySelector(".story").innerText.includes("before anybody looks")`)
	p.Await(`document.querySelector(".machine-state").innerText.includes("is the Raft leader (Raft term ")`)
	harness.RunParley(t, 0, "propose", "truce", "--as", "london", "--data", folder)
	p.Await(`document.querySelector(".story").innerText.includes("London proposes")`)
	makeStatement(t, all[1], "<img src=x onerror=hacked=1>")
	p.Await(`document.querySelector(".story").innerText.includes("<img src=x onerror=hacked=1>")`)
	if n := browser.Eval[int](p, `document.querySelectorAll("img").length`); n != 0 {
		t.Errorf("the HTML in a statement became %d elements of the page, want 0", n)
	}
	// parley view serves the same page from another process.
	view := harness.StartParley(t, "view", "--data", folder, "--as", "kyiv", "--no-open")
	q := browser.Open(t, view.Address(), 1280, 900, true)
	q.Await(`document.querySelector(".story").innerText.includes("before anybody looks")`)
	view.Interrupt()
	view.WaitForExit(0)
	p.MustBeClean(address + "events")
	up.Interrupt()
	up.WaitForExit(0)
	p.Await(`document.querySelector(".live-state").innerText.startsWith("Stopped")`)
}

// checkLivePage checks the page that a capital serves: it must show the statement that the record
// has already, and then a new statement of another capital.
func checkLivePage(t *testing.T, at, speaker *capitalClient) {
	t.Helper()
	client, err := at.config.Client()
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	ctx, cancel := context.WithTimeout(t.Context(), harness.Timeout)
	defer cancel()
	get := func(path string) *bufio.Scanner {
		t.Helper()
		r, err := http.NewRequestWithContext(ctx, "GET", "https://"+at.config.API.Address()+"/page/"+path, nil)
		if err != nil {
			t.Fatal(err)
		}
		answer, err := client.HTTP.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = answer.Body.Close() })
		if answer.StatusCode != http.StatusOK {
			t.Fatalf("the page of %s: got status %s, want 200", at.config.Capital, answer.Status)
		}
		lines := bufio.NewScanner(answer.Body)
		lines.Buffer(nil, 1<<22)
		return lines
	}
	waitForText := func(lines *bufio.Scanner, text string) {
		t.Helper()
		for lines.Scan() {
			if strings.Contains(lines.Text(), text) {
				return
			}
		}
		t.Errorf("%s did not send the text %q for its page (error: %v)", at.config.Capital, text, lines.Err())
	}
	known := statements(t, at)            // after this read, the capital has applied all moves
	waitForText(get(""), "events?film=1") // the page reads the moves from this address
	stream := get("events?film=1")
	waitForText(stream, known)
	makeStatement(t, speaker, "for the page")
	waitForText(stream, "for the page")
}
