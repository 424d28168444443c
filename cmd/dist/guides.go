package main

import (
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
)

// link matches the target of a link or a picture in Markdown, without its anchor.
var link = regexp.MustCompile(`\]\(([^)#\s]+)[^)]*\)`)

// guides returns README.md and all pages, pictures and examples that can be reached from it by
// links, and all of docs/examples, by their paths in the project. Source code is left out.
func guides(project fs.FS) (map[string][]byte, error) {
	found := map[string][]byte{}
	examples, err := fs.Glob(project, "docs/examples/*/*")
	if err != nil {
		return nil, err
	}
	for next := append(examples, "README.md"); len(next) > 0; next = next[1:] {
		name := next[0]
		if _, known := found[name]; known {
			continue
		}
		content, err := fs.ReadFile(project, name)
		if err != nil {
			return nil, err
		}
		if found[name] = content; path.Ext(name) != ".md" {
			continue
		}
		for _, m := range link.FindAllSubmatch(content, -1) {
			target := path.Join(path.Dir(name), string(m[1]))
			if info, err := fs.Stat(project, target); err == nil && info.IsDir() {
				target = path.Join(target, "README.md")
			}
			if _, err := fs.Stat(project, target); err == nil && !strings.Contains(string(m[1]), "://") &&
				slices.Contains([]string{".md", ".png", ".svg", ".yaml", ".json", ".csv", ".py"}, path.Ext(target)) {
				next = append(next, target)
			}
		}
	}
	return found, nil
}
