// Package notices collects the licences of what a program of Parley links: Go itself, the modules
// that the go command lists, and the JavaScript libraries of the pages. Call it in the project's
// top folder.
package notices

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

const preface = `Licences for Parley and the third-party software that it includes.

All Go modules are unmodified. To get the source of any module, including
those under the Mozilla Public License, run "go mod download PATH@VERSION",
or visit the repository at PATH.
`

// vendored has the folders of the JavaScript libraries. Unlike a pattern, a path that is out of date gives an error.
var vendored = []string{"cmd/internal/web/editor/web/vendor", "cmd/internal/web/shared/vendor"}

// licenceFile matches the names of files that must be passed on with a program.
var licenceFile = regexp.MustCompile(`(?i)^(licen[cs]e|notice|copying|patents)([-_]\w+)?(\.(txt|md|rst))?$`)

// For returns the licences for the program in a package, built for a system and a processor such as
// linux and amd64. It returns an error if a module has no licence.
func For(ctx context.Context, program, system, processor string) (string, error) {
	parts, err := linked(ctx, program, system, processor)
	if err != nil {
		return "", err
	}
	for _, folder := range vendored {
		parts["JavaScript libraries in "+path.Dir(folder)] = []string{folder}
	}
	return write(parts)
}

// linked returns the folders that can have licences, by the name of what they belong to. The
// first folder of a module is its top folder; the others have its linked packages.
func linked(ctx context.Context, program, system, processor string) (map[string][]string, error) {
	cmd := exec.CommandContext(ctx, "go", "list", "-deps", "-json=Dir,Root,Standard,Module", program)
	cmd.Env, cmd.Stderr = append(os.Environ(), "CGO_ENABLED=0", "GOOS="+system, "GOARCH="+processor), os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("cannot list the modules of %s: %w", program, err)
	}
	parts, root := map[string][]string{}, ""
	for list := json.NewDecoder(bytes.NewReader(out)); list.More(); {
		var p struct {
			Dir, Root string
			Standard  bool
			Module    struct {
				Path, Version, Dir string
				Main               bool
			}
		}
		if err := list.Decode(&p); err != nil {
			return nil, err
		}
		if strings.HasPrefix(p.Module.Path, "golang.org/x/") { // some systems install Go without its licence, which these modules have, too
			parts["Go"] = []string{p.Module.Dir}
		}
		name := p.Module.Path + "@" + p.Module.Version
		switch {
		case p.Standard:
			root = p.Root
		case p.Module.Main:
			parts["Parley"] = []string{p.Module.Dir}
		case parts[name] == nil:
			parts[name] = []string{p.Module.Dir, p.Dir}
		default:
			parts[name] = append(parts[name], p.Dir)
		}
	}
	parts["Go"] = append(parts["Go"], root)
	return parts, nil
}

// write returns each licence once, after the names of all parts that have it.
func write(parts map[string][]string) (string, error) {
	users, order := map[string][]string{}, []string(nil) // by the text of the licence
	for _, name := range slices.Sorted(maps.Keys(parts)) {
		texts, err := licencesIn(parts[name])
		if err != nil {
			return "", err
		}
		if len(texts) == 0 {
			return "", fmt.Errorf("cannot redistribute %s: no licence found in %s", name, parts[name][0])
		}
		for _, text := range texts {
			if users[text] == nil {
				order = append(order, text)
			}
			users[text] = append(users[text], name)
		}
	}
	var b strings.Builder
	b.WriteString(preface)
	for _, text := range order {
		fmt.Fprintf(&b, "\n%s\n%s\n%[1]s\n\n%[3]s\n", strings.Repeat("=", 80), strings.Join(users[text], "\n"), text)
	}
	return b.String(), nil
}

// licencesIn returns the different licences in some folders.
func licencesIn(folders []string) (texts []string, err error) {
	for _, folder := range folders {
		files, err := os.ReadDir(folder)
		if err != nil {
			return nil, err
		}
		for _, f := range files {
			if f.IsDir() || !licenceFile.MatchString(f.Name()) {
				continue
			}
			b, err := os.ReadFile(filepath.Join(folder, f.Name()))
			if err != nil {
				return nil, err
			}
			if text := strings.Trim(strings.ReplaceAll(string(b), "\r\n", "\n"), "\n"); !slices.Contains(texts, text) {
				texts = append(texts, text)
			}
		}
	}
	return texts, nil
}
