package parser_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/model"
)

func TestDocumentKinds(t *testing.T) {
	d, err := parser.ReadDocument("-", []byte("a:\nb: word\nc: [1]\nd: {e: 1}\n"))
	if err != nil {
		t.Fatal(err)
	}
	var got []model.DocumentKind
	for _, item := range d.Items {
		got = append(got, item.Kind)
	}
	if want := []model.DocumentKind{model.DocumentEmpty, model.DocumentWord, model.DocumentList, model.DocumentMapping}; !slices.Equal(got, want) {
		t.Errorf("got the kinds %q, want %q", got, want)
	}
}

func TestReadAnswers(t *testing.T) {
	known := []string{"how-many", "outcome"}
	got, err := parser.ReadAnswers("a.yaml", []byte("# predict\nhow-many: 2\noutcome:\n"), known)
	if err != nil || got["how-many"] != "2" || got["outcome"] != "" {
		t.Errorf("ReadAnswers = %v, %v; want map[how-many:2 outcome:] and no error", got, err)
	}
	for src, want := range map[string]string{
		"how-many: 2\n":                          `missing answer to question "outcome"`,
		"how-many: 2\noutcom: x\noutcome: x\n":   `did you mean "outcome"`,
		"how-many: [2]\noutcome: x\n":            "a.yaml:1:",
		"how-many: 2\nhow-many: 3\noutcome: x\n": "duplicate",
		"":                                       "a.yaml:1:1",
		" \n":                                    "for each of these questions: how-many, outcome",
		"- 2\n":                                  "must be a mapping",
		"how-many: " + strings.Repeat("[", 2000) + "\n": "levels deep",
	} {
		_, err := parser.ReadAnswers("a.yaml", []byte(src), known)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("the answers %.40q: got the error %v, want %q in it", src, err, want)
		}
	}
}

func FuzzReadAnswers(f *testing.F) {
	f.Add([]byte("a: 1\nb: two\n"))
	f.Add([]byte("a: [1\nb: &x *x"))
	f.Fuzz(func(t *testing.T, src []byte) {
		answers, err := parser.ReadAnswers("a.yaml", src, []string{"a", "b"})
		if (err == nil) != (answers != nil) {
			t.Errorf("%q: got the answers %v and the error %v, want either answers or an error", src, answers, err)
		}
	})
}
