package releases

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"
)

// testClass seats two students, makes a move and pauses. Today's desk must show the same.
func testClass(t *testing.T, old, now user) {
	if _, _, status := old.try("class", "--help"); status != 0 {
		t.Skip("this release has no classes")
	}
	check(t, os.WriteFile(filepath.Join(old.folder, "dam.yaml"), []byte(old.do("scenarios the-dam")), 0o600))
	desk, stop := startClass(old)
	var lobby struct {
		Code      string
		Addresses []string
		Rooms     []struct{ Seats []struct{ ID string } }
	}
	check(t, json.Unmarshal([]byte(watch(t, desk, func(string) []string { return nil })), &lobby))
	phones := "http://" + regexp.MustCompile(`(127.0.0.1|localhost):\d+`).FindString(lobby.Addresses[0])
	var students []*http.Client
	for i, seat := range lobby.Rooms[0].Seats {
		jar, err := cookiejar.New(nil)
		check(t, err)
		students = append(students, &http.Client{Jar: jar})
		post(t, students[i], phones+"/sit", fmt.Sprintf(`{"code":%q,"person":"Student %d","room":1,"seat":%q}`, lobby.Code, i+1, seat.ID))
	}
	post(t, http.DefaultClient, desk+"/clock", `{"do":"go"}`)
	watch(t, desk, showing(`"version":1`))
	post(t, students[0], phones+"/seat/answer", `{"answer":"abstain","version":1,"sure":true}`)
	post(t, students[0], phones+"/seat/note", fmt.Sprintf(`{"to":%q,"text":"A private note"}`, lobby.Rooms[0].Seats[1].ID))
	post(t, http.DefaultClient, desk+"/news", `{"to":"all","text":"It rains"}`)
	post(t, http.DefaultClient, desk+"/clock", `{"do":"pause"}`)
	view := watch(t, desk, showing("abstain", "It rains", "A private note"))
	was := decode(t, strings.ReplaceAll(view, `"Text 1, by`, `"Version 1, by`)) // the caption up to 0.13.0
	stop()

	desk, _ = startClass(now)
	watch(t, desk, func(is string) []string {
		return differences(was, decode(t, is), "", strings.Fields("address addresses qr hint needs messages machines lines since headline rule word state away here"))
	})
}

// startClass runs a class until stop is called or the test ends. It returns the desk's address.
func startClass(u user) (desk string, stop func()) {
	return serve(u, `http://\S*/desk`, "class", "dam.yaml", "--data", "class", "--no-open")
}

// serve runs a server until stop is called or the test ends. It returns the first printed address that matches.
func serve(u user, pattern string, args ...string) (address string, stop func()) {
	u.t.Helper()
	ctx, cancel := context.WithTimeout(u.t.Context(), 2*patience)
	cmd := u.command(ctx, args...)
	out, err := cmd.StdoutPipe()
	check(u.t, err)
	cmd.Stderr, cmd.Cancel = cmd.Stdout, func() error { return cmd.Process.Signal(os.Interrupt) }
	check(u.t, cmd.Start())
	stop = func() { cancel(); _ = cmd.Wait() }
	u.t.Cleanup(stop)
	var printed strings.Builder
	for lines := bufio.NewScanner(io.TeeReader(out, &printed)); address == "" && lines.Scan(); {
		address = regexp.MustCompile(pattern).FindString(lines.Text())
	}
	if address == "" {
		u.t.Fatalf("parley %s did not start: %s", args[0], &printed)
	}
	return address, stop
}

// watch returns the first view of the desk in which nothing is missing.
func watch(t *testing.T, desk string, missing func(view string) []string) string {
	t.Helper()
	answer, err := (&http.Client{Timeout: patience}).Get(desk + "/events")
	check(t, err)
	defer func() { _ = answer.Body.Close() }()
	lines, last := bufio.NewScanner(answer.Body), []string{"any view"}
	for lines.Buffer(nil, 16<<20); lines.Scan(); {
		if view, is := strings.CutPrefix(lines.Text(), "data: "); is {
			if last = missing(view); len(last) == 0 {
				return view
			}
		}
	}
	t.Fatalf("the desk does not show: %q (%v)", last, lines.Err())
	return ""
}

func showing(texts ...string) func(view string) []string {
	return func(view string) (missing []string) {
		for _, text := range texts {
			if !strings.Contains(view, text) {
				missing = append(missing, text)
			}
		}
		return missing
	}
}

func post(t *testing.T, c *http.Client, url, body string) string {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, url, strings.NewReader(body))
	check(t, err)
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("Parley", fmt.Sprint(time.Now().UnixNano())) // each request has an id of its own
	answer, err := c.Do(r)
	check(t, err)
	defer func() { _ = answer.Body.Close() }()
	text, _ := io.ReadAll(answer.Body)
	if answer.StatusCode >= 300 {
		t.Fatalf("%s: %s: %s", url, answer.Status, text)
	}
	return string(text)
}
