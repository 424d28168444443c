// Raced prints a pattern for go test -skip: the tests that `make race` runs in full, so that CI need not
// run them again. In doubt it leaves a test out, and that one runs twice.
//
//	raced SKIPPED DIRECTORY...
//
// It runs at the top of the module. SKIPPED is the pattern that `make race` skips, in the FOLDERs that it tests.
package main

import (
	"fmt"
	"io/fs"
	"log"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
)

func main() {
	log.SetFlags(0)
	if len(os.Args) < 3 {
		log.Fatal("usage: raced SKIPPED DIRECTORY...")
	}
	names, err := racedInFull(os.DirFS("."), regexp.MustCompile(os.Args[1]), os.Args[2:])
	if err != nil {
		log.Fatal(err)
	}
	fmt.Printf("^(%s)$\n", strings.Join(names, "|"))
}

// racedInFull returns a name only if it holds for all tests of that name, since -skip knows no packages.
func racedInFull(module fs.FS, skipped *regexp.Regexp, raced []string) ([]string, error) {
	folders, err := testFiles(module)
	if err != nil {
		return nil, err
	}
	needsLongRun := map[string]bool{}
	skippedIn := map[string]string{}
	for folder, files := range folders {
		tests, err := readTests(module, files)
		if err != nil {
			return nil, err
		}
		isRaced := slices.Contains(raced, "./"+folder)
		for name, hasTwoForms := range tests {
			isSkipped := isRaced && skipped.MatchString(name)
			if isSkipped && skippedIn[name] != "" {
				return nil, fmt.Errorf("make race skips %s in both %s and %s: rename one", name, skippedIn[name], folder)
			}
			if isSkipped {
				skippedIn[name] = folder
			}
			needsLongRun[name] = needsLongRun[name] || hasTwoForms || isSkipped || !isRaced
		}
	}
	maps.DeleteFunc(needsLongRun, func(_ string, needs bool) bool { return needs })
	return slices.Sorted(maps.Keys(needsLongRun)), nil
}

// testFiles returns the files with tests, by folder.
func testFiles(module fs.FS) (map[string][]string, error) {
	folders := map[string][]string{}
	err := fs.WalkDir(module, ".", func(name string, _ fs.DirEntry, err error) error {
		if strings.HasSuffix(name, "_test.go") {
			folders[path.Dir(name)] = append(folders[path.Dir(name)], name)
		}
		return err
	})
	return folders, err
}
