package layers

import (
	"go/scanner"
	"go/token"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// keepsConference has the files and folders whose texts may say "conference", and why.
var keepsConference = map[string]string{
	"node/terms":                           "the reasons of refusals are stored in the record",
	"node/host/founded.go":                 "it has the text of a stored file",
	"scenarios/ceasefires/korea-1953.yaml": "it tells of the Geneva Conference",
}

var (
	conferenceWord = regexp.MustCompile(`(?i)\bconferences?\b`)
	conferenceKey  = regexp.MustCompile(`^conference$|"conference(,\w+)?"|\w\.conference\b`)
	scriptComment  = regexp.MustCompile(`(?s:/\*.*?\*/)|(?m:(^|\s)// .*)`)
)

// textsForUsers returns the parts of a source file that the program can show.
func textsForUsers(name string, source []byte) (texts []string) {
	switch path.Ext(name) {
	case ".go":
		var s scanner.Scanner
		s.Init(token.NewFileSet().AddFile(name, -1, len(source)), source, nil, 0)
		for _, kind, literal := s.Scan(); kind != token.EOF; _, kind, literal = s.Scan() {
			if text, err := strconv.Unquote(literal); kind == token.STRING && err == nil {
				texts = append(texts, text)
			}
		}
	case ".js", ".css":
		texts = strings.Split(scriptComment.ReplaceAllString(string(source), ""), "\n")
	case ".json", ".yaml", ".html":
		texts = strings.Split(string(source), "\n")
	case ".md":
		if strings.HasPrefix(name, "scenarios/") { // the exercises
			texts = strings.Split(string(source), "\n")
		}
	}
	return texts
}

func TestUsersReadClusterOrTalks(t *testing.T) {
	t.Parallel()
	root := os.DirFS("../../..")
	check := func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		isExempt := keepsConference[name] != "" || slices.Contains([]string{"testdata", "vendor"}, entry.Name())
		if isExempt && entry.IsDir() {
			return fs.SkipDir
		}
		if isExempt || entry.IsDir() || strings.HasSuffix(name, "_test.go") {
			return nil
		}
		source, err := fs.ReadFile(root, name)
		if !strings.Contains(strings.ToLower(string(source)), "conference") {
			return err
		}
		for _, text := range textsForUsers(name, source) {
			if conferenceWord.MatchString(conferenceKey.ReplaceAllString(text, "")) {
				t.Errorf(`%s: write "cluster" of the nodes, or "talks" of the parties: %.200q`, name, text)
			}
		}
		return err
	}
	for _, folder := range []string{"cmd", "node", "scenarios", "sim"} {
		if err := fs.WalkDir(root, folder, check); err != nil {
			t.Fatal(err)
		}
	}
}
