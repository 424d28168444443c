package layers

import (
	"io/fs"
	"maps"
	"os"
	"path"
	"regexp"
	"strings"
	"testing"
)

// directWrites has the calls below cmd/internal that can replace a file without package console, and why each is safe.
var directWrites = map[string]string{
	"commands/admincmd/backup.go textfile.Replace":      "the file is claimed",
	"commands/admincmd/backup.go os.Rename":             "it keeps the old backup under a new name",
	"commands/playcmd/play.go textfile.Replace":         "play has created the file, and nobody has changed it",
	"commands/playcmd/play_watch.go os.WriteFile":       "the folder is temporary",
	"commands/scenariocmd/sweep_results.go os.OpenFile": "--resume appends to the results of the same sweep",
	"cluster/launch/founding.go identity.WriteFile":     "the file is new or claimed",
	"cluster/launch/log_level.go os.WriteFile":          "the file is the node's own, and a damaged one gives the default",
	"cluster/notes/notes.go os.OpenFile":                "it appends",
	"cluster/notes/read.go os.OpenFile":                 "it appends",
	"cluster/processes/folder.go os.WriteFile":          "the folder is new",
	"teaching/class/files.go os.WriteFile":              "the class writes its own results, and BeforeReplace saves a table that may be edited",
	"teaching/lesson/folder.go os.OpenFile":             "it fails if the file exists",
	"teaching/lesson/folder.go os.Rename":               "it keeps the old exercise under an unused name",
	"teaching/lesson/folder.go textfile.Replace":        "the file is the exercise's own progress",
	"teaching/lesson/zips.go os.OpenRoot":               "the folder is temporary",
	"web/live/editor.go os.OpenFile":                    "it only tests whether the file is writable",
	"web/live/editor.go textfile.Replace":               "the user saves the file that the editor has opened",
}

var writingCall = regexp.MustCompile(
	`\b(os\.(WriteFile|Create|OpenFile|OpenRoot|Truncate|Rename)|(identity|ioutil)\.WriteFile|textfile\.Replace)\b`)

func TestCommandsDoNotWriteFilesDirectly(t *testing.T) {
	t.Parallel()
	sources, unused := os.DirFS("../.."), maps.Clone(directWrites)
	err := fs.WalkDir(sources, ".", func(name string, _ fs.DirEntry, err error) error {
		if name == "cli/console" || name == "tests" {
			return fs.SkipDir
		}
		if err != nil || path.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go") {
			return err
		}
		source, err := fs.ReadFile(sources, name)
		for _, call := range writingCall.FindAllString(string(source), -1) {
			if unused[name+" "+call] == "" {
				t.Errorf("%s calls %s: use console.WriteNew, or Env.Reserve and then Env.WriteFile", name, call)
			}
			delete(unused, name+" "+call) // an exception covers one call
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	for call := range unused {
		t.Errorf("directWrites lists %s, which no longer exists", call)
	}
}
