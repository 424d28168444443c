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

// replacedWords has the words that no message may contain, and the manual's words for them.
var replacedWords = map[string]string{
	"folder":     `"directory"`,
	"conference": `"cluster" for the nodes, or "talks" for the parties`,
	"library":    `"built-in scenarios"`,
	"edition":    `"rules version"`,
	"the wall":   `"projector view"`,
}

// keptWords has the files that may contain one of those words.
var keptWords = map[string]string{
	"node/host/restore.go":                 "folder",     // the text of a stored move
	"cmd/internal/cli/cmdline/habits.go":   "folder",     // a flag that users try
	"scenarios/ceasefires/korea-1953.yaml": "conference", // the Geneva Conference
}

var (
	replacedWord  = regexp.MustCompile(`(?i)\b(folder|conference|library|edition|the wall)s?\b`)
	keyOrName     = regexp.MustCompile(`^[a-z]+$|"[a-z]+(,\w+)?"|\w[.-]\w+`)
	scriptComment = regexp.MustCompile(`(?s:/\*.*?\*/)|(?m:(^|\s)// .*)`)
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

func TestMessagesUseTheWordsOfTheManual(t *testing.T) {
	t.Parallel()
	root := os.DirFS("../../../..")
	check := func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		isExempt := slices.Contains([]string{"testdata", "vendor", "dist", "e2e"}, entry.Name())
		if isExempt && entry.IsDir() {
			return fs.SkipDir
		}
		if isExempt || entry.IsDir() || strings.HasSuffix(name, "_test.go") {
			return nil
		}
		source, err := fs.ReadFile(root, name)
		for _, text := range textsForUsers(name, source) {
			if !replacedWord.MatchString(text) {
				continue
			}
			for _, found := range replacedWord.FindAllStringSubmatch(keyOrName.ReplaceAllString(text, ""), -1) {
				if word := strings.ToLower(found[1]); keptWords[name] != word {
					t.Errorf("%s: replace %q with %s: %.200q", name, word, replacedWords[word], text)
				}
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
