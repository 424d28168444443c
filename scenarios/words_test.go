package scenarios

import (
	"strings"
	"testing"
)

func truceWords(t *testing.T) *Words {
	t.Helper()
	file, src, err := Open("one-month-truce")
	if err != nil {
		t.Fatal(err)
	}
	s, err := Parse(file, src)
	if err != nil {
		t.Fatal(err)
	}
	return NewWords(&s.Charter, s.Plans)
}

func TestWordsValue(t *testing.T) {
	w := truceWords(t)
	duration, flag := "", ""
	for _, x := range w.charter.Terms {
		switch x.Kind {
		case "duration":
			duration = x.ID
		case "flag":
			flag = x.ID
		}
	}
	if v, err := w.Value("--set", duration, "30d"); err != nil || v.String() != "30d" {
		t.Errorf("duration 30d: got %v, %v; want 30d", v, err)
	}
	if v, err := w.Value("--set", flag, "true"); err != nil || !v.Flag {
		t.Errorf("flag true: got %v, %v; want true", v, err)
	}
	for text, want := range map[string]string{
		"[lodnon]": "got a list",
		"{30d: ":   "invalid YAML",
		"thirty":   "thirty",
		"":         "missing value",
		"[[[[":     "",
		"5 weeks":  "not 35d",
	} {
		if _, err := w.Value("--set", duration, text); err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), "--set:") {
			t.Errorf("%q: got %v, want an error with \"--set:\" and %q", text, err, want)
		}
	}
	if _, err := w.Value("--set", "nothing", "1"); err == nil || !strings.Contains(err.Error(), "unknown term") {
		t.Errorf("unknown term: got %v, want an error with \"unknown term\"", err)
	}
	if _, err := w.Value("--set", flag, "maybe"); err == nil || !strings.Contains(err.Error(), "true or false") {
		t.Errorf("flag maybe: got %v, want an error with \"true or false\"", err)
	}
}
