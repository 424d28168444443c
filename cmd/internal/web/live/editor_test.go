package live

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
)

// startEditor starts an editor for a new file, and returns the file and the address of the page.
func startEditor(t *testing.T, text string) (file, address string) {
	t.Helper()
	file = filepath.Join(t.TempDir(), "talks.yaml")
	if err := os.WriteFile(file, []byte(text), 0o640); err != nil {
		t.Fatal(err)
	}
	s, err := Edit(context.Background(), file, editor.New(nil, nil), func(w io.Writer, text string) error {
		_, err := fmt.Fprint(w, "page of ", text)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	return file, s.Address
}

// post sends a request in the same way as the page, and returns the last line of the response.
func post(t *testing.T, address, name string, data any) (last line) {
	t.Helper()
	q, err := json.Marshal(map[string]any{"name": name, "data": data})
	if err != nil {
		t.Fatal(err)
	}
	r, err := http.Post(address+"engine", "application/json", strings.NewReader(string(q)))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = r.Body.Close() }()
	for dec := json.NewDecoder(r.Body); dec.More(); {
		last = line{}
		if err := dec.Decode(&last); err != nil {
			t.Fatal(err)
		}
	}
	return last
}

func TestEditorSaves(t *testing.T) {
	file, address := startEditor(t, "one")
	if a := post(t, address, "save", map[string]string{"text": "two", "before": "one"}); a.Error != "" {
		t.Fatalf("save: got the error %q, want none", a.Error)
	}
	if got, _ := os.ReadFile(file); string(got) != "two" {
		t.Errorf("after the save, the file has the text %q, want \"two\"", got)
	}
	if info, err := os.Stat(file); err != nil {
		t.Error(err)
	} else if info.Mode().Perm() != 0o640 {
		t.Errorf("after the save, the file has the mode %04o, want 0640, as before", info.Mode().Perm())
	}
	if all, _ := os.ReadDir(filepath.Dir(file)); len(all) != 1 {
		t.Errorf("after the save, the folder has the files %v, want only talks.yaml", all)
	}
}

// TestEditorRefusesToSave checks that the editor does not save a text if another program has
// changed the file, or if the request is wrong.
func TestEditorRefusesToSave(t *testing.T) {
	file, address := startEditor(t, "one")
	if err := os.WriteFile(file, []byte("by hand"), 0o640); err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		data any
		want string
	}{
		"the file has changed":     {map[string]string{"text": "two", "before": "one"}, "changed elsewhere"},
		"without the earlier text": {map[string]string{"text": "two"}, "did not send"},
		"a text that is too long":  {map[string]string{"text": strings.Repeat("#", 1<<20+1), "before": "by hand"}, "at most"},
		"a list instead of a text": {[]int{1}, "the page did not"},
	} {
		if a := post(t, address, "save", c.data); !strings.Contains(a.Error, c.want) {
			t.Errorf("%s: got the error %q, want one with %q", name, a.Error, c.want)
		}
	}
	if got, _ := os.ReadFile(file); string(got) != "by hand" {
		t.Errorf("after requests that must be refused, the file has the text %q, want \"by hand\"", got)
	}
}

func TestEditorKeepsReadOnlyFile(t *testing.T) {
	file, address := startEditor(t, "old")
	if err := os.Chmod(file, 0o444); err != nil {
		t.Fatal(err)
	}
	answer := post(t, address, "save", map[string]string{"text": "new", "before": "old"})
	if text, _ := os.ReadFile(file); string(text) != "old" || !strings.Contains(answer.Error, "read-only") {
		t.Errorf("the file has %q and the error is %q, want the old text and a refusal", text, answer.Error)
	}
}

func TestEditorSendsChanges(t *testing.T) {
	file, address := startEditor(t, "one")
	r, err := http.Get(address + "events")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = r.Body.Close() }()
	lines := bufio.NewScanner(r.Body)
	for _, want := range []string{"one", "two"} {
		for lines.Scan() && !strings.HasPrefix(lines.Text(), "data: ") {
		}
		if got := lines.Text(); got != `data: {"text":"`+want+`"}` {
			t.Fatalf("the stream sent %q, want the text %q", got, want)
		}
		if err := os.WriteFile(file, []byte("two"), 0o640); err != nil {
			t.Fatal(err)
		}
	}
}

func TestEditorAnswers(t *testing.T) {
	_, address := startEditor(t, "one")
	if a := post(t, address, "quick", map[string]string{"text": "scenario: x"}); a.Error != "" || a.Answer == nil {
		t.Errorf("the question “quick”: got %+v, want an answer and no error", a)
	}
	if a := post(t, address, "nothing", nil); !strings.Contains(a.Error, "unknown request") {
		t.Errorf("the question “nothing”, which does not exist: got %+v, want an error with “unknown request”", a)
	}
	r, err := http.Get(address)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = r.Body.Close() }()
	if b, _ := io.ReadAll(r.Body); string(b) != "page of one" {
		t.Errorf("the page is %q, want \"page of one\"", b)
	}
}

func TestCopyIsMadeAtFirstChange(t *testing.T) {
	file := filepath.Join(t.TempDir(), "talks.yaml")
	s, err := EditCopy(t.Context(), file, []byte("one"), editor.New(nil, nil), func(io.Writer, string) error { return nil })
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	post(t, s.Address, "read", nil)
	if _, err := os.Stat(file); err == nil {
		t.Error("the copy exists before the first change")
	}
	if a := post(t, s.Address, "save", map[string]string{"text": "two", "before": "one"}); a.Error != "" {
		t.Fatalf("save: got the error %q, want none", a.Error)
	}
	if got, _ := os.ReadFile(file); string(got) != "two" {
		t.Errorf("after the save, the copy has the text %q, want \"two\"", got)
	}
}
