package commands

import (
	"bufio"
	"context"
	"io"
	"net/http"
	"os"
	"regexp"
	"strings"
	"testing"
)

// hostClass runs parley class until it has started, ends the class if asked to, and returns the output.
func hostClass(t *testing.T, arguments string, end bool) string {
	t.Helper()
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	r, w := io.Pipe()
	go func() {
		Run(ctx, strings.Fields("parley class --no-open --data c "+arguments), strings.NewReader(""), w, w)
		_ = w.Close()
	}()
	var out strings.Builder
	for lines := bufio.NewScanner(io.TeeReader(r, &out)); lines.Scan(); {
		desk := regexp.MustCompile(`http://\S*/desk`).FindString(lines.Text())
		if desk == "" {
			continue
		}
		if end {
			q, err := http.NewRequestWithContext(ctx, "POST", desk+"/end", strings.NewReader("{}"))
			check(t, err)
			q.Header.Set("Parley", "end")
			answer, err := http.DefaultClient.Do(q)
			check(t, err)
			check(t, answer.Body.Close())
		}
		stop()
	}
	return out.String()
}

// TestEndedClassIsNotResumed takes away the page for the discussion, as a crash or a teacher who moves the file does.
func TestEndedClassIsNotResumed(t *testing.T) {
	newUser(t)
	want := func(out, has, hasNot string) {
		t.Helper()
		if !strings.Contains(out, has) || regexp.MustCompile(hasNot).MatchString(out) {
			t.Fatalf("want %q and no %q in:\n%s", has, hasNot, out)
		}
	}
	hostClass(t, "the-dam", true)
	check(t, os.Remove("c/1/discussion.html"))
	want(hostClass(t, "the-dam", false), "Students join", "(?i)resum")
	want(read(t, "c/1/discussion.html"), "<html", "^$")
	want(hostClass(t, "the-dam", true), "Resuming the class saved in c/2", "has ended")

	check(t, os.Remove("c/2/discussion.html"))
	want(hostClass(t, "the-strait-exercise --rooms 2", true), "Students join", "(?i)resum")

	// If the page cannot be saved, the teacher still gets the console, which can show it.
	check(t, os.Remove("c/3/discussion.html"))
	check(t, os.Symlink("missing/page", "c/3/discussion.html"))
	want(hostClass(t, "the-dam", false), "/desk", "(?i)resum|Students join")
}
