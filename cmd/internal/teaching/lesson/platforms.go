package lesson

import (
	"archive/zip"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// sender is a student as Moodle or Canvas names her in a download.
type sender struct {
	download string // the folder or zip that has her files
	name, id string
}

// The names in a download. Each pattern has three groups: the student, her number, and the name that
// she gave the file.
var (
	// "Ana Li_48201_assignsubmission_file", a folder, or the same with "_talks.yaml" after it.
	inMoodle = regexp.MustCompile(`^(.+?)(?:_(\d+))?_assignsubmission_[a-z0-9]+(?:_(.*))?$`)

	// "liana_LATE_3101_207010_talks.yaml", where the second number is that of the file, and
	// "liana_3101_text.html". With anonymous grading, "anon_x7Kp2" stands for name and number.
	// One or two digits after a name belong to it, as in team_2, if both numbers follow. See also asGroup.
	inCanvas     = regexp.MustCompile(`^([^\s.]+?(?:_\d\d?)?)(?:_LATE|_late)?_([1-9]\d*)_(?:[1-9]\d*_(.+)|((?:text|link)\.html))$`)
	anonInCanvas = regexp.MustCompile(`^(?:LATE_)?(anon_[0-9A-Za-z]{5})()_(?:\d+_)?(.+)$`)

	withDate = regexp.MustCompile(`^\D+_20\d\d_\d\d?_\d`) // ana_2026_11_30.json is not from Canvas

	// Moodle names a download COURSE-ASSIGNMENT-NUMBER.zip. Canvas writes no capital letter in a student's name.
	ofCourse = regexp.MustCompile(`^[^_]*\p{Lu}.*-.+-\d+(?:\.zip)?$`)
)

// senderOf returns the student to whom a platform has given a path with slashes, and the path as she
// knows it. The outermost name counts, since she chooses those within.
func senderOf(path string) (who sender, own string, ok bool) {
	parts := strings.Split(path, "/")
	for i, part := range parts {
		m := inMoodle.FindStringSubmatch(part)
		if m == nil {
			m = anonInCanvas.FindStringSubmatch(part)
		}
		if m == nil && !withDate.MatchString(part) && !ofCourse.MatchString(part) {
			m = inCanvas.FindStringSubmatch(part)
		}
		if m != nil {
			own = strings.Join(append([]string{strings.Join(m[3:], "")}, parts[i+1:]...), "/")
			return sender{strings.Join(parts[:i], "/"), norm.NFC.String(m[1]), m[2]}, strings.TrimPrefix(own, "/"), true
		}
	}
	return sender{}, "", false
}

// asGroup reads the names of a sender's files again if her name ends in a long number, as team_101
// does. That number was taken for hers, and hers for that of each file. It shows in this: Canvas never
// gives two files one number.
func asGroup(who sender, files []entry) (group sender, again []entry, ok bool) {
	group = sender{download: who.download, name: who.name + "_" + who.id}
	for _, e := range files {
		rest, _ := strings.CutPrefix(e.sentAs, group.name)
		m := inCanvas.FindStringSubmatch("group" + rest)
		if m == nil || m[1] != "group" || group.id != "" && m[2] != group.id {
			return sender{}, nil, false
		}
		group.id = m[2]
		_, e.path, _ = strings.Cut(e.path, "_")
		again = append(again, e)
	}
	return group, again, slices.ContainsFunc(files, func(e entry) bool { return e.sentAs != files[0].sentAs })
}

// isFromPlatform reports whether a file or folder on the disk is one that Moodle or Canvas has named
// for a student. The name of a whole class can look like one from Canvas, as POLS_301_2026_Fall.zip
// does. But Canvas writes names in small letters, and a student's work holds no download.
func isFromPlatform(file string) bool {
	name := filepath.Base(file)
	who, _, ok := senderOf(name)
	if !ok || inMoodle.MatchString(name) || anonInCanvas.MatchString(name) {
		return ok
	}
	inside := slices.DeleteFunc(namesIn(file), isLitter)
	if len(inside) == 0 {
		return true
	}
	isOther := func(name string) bool { _, _, ok := senderOf(name); return !ok }
	isDownload := slices.ContainsFunc(inside, inMoodle.MatchString) || !slices.ContainsFunc(inside, isOther)
	return !isDownload && who.name == strings.ToLower(who.name)
}

// namesIn returns the names at the top of a folder or a zip, and none for anything else.
func namesIn(file string) (names []string) {
	list, _ := os.ReadDir(file) // whoever reads the work reports an error
	for _, e := range list {
		names = append(names, e.Name())
	}
	if !strings.EqualFold(filepath.Ext(file), ".zip") {
		return names
	}
	archive, _ := zip.OpenReader(file)
	if archive == nil {
		return names
	}
	defer func() { _ = archive.Close() }() // it was only read
	for _, f := range archive.File {
		top, _, _ := strings.Cut(nameInZip(f), "/")
		names = append(names, top)
	}
	return names
}

// renamed matches what Canvas, a browser or an editor adds to the name of a file: talks-2.yaml,
// talks (1).yaml, talks copy.yaml, talks.yaml.txt. After talks-7.yaml, Canvas adds a UUID instead of a number.
var renamed = regexp.MustCompile(`(?:-[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}|-\d+| ?\(\d+\)|(?: -)? copy(?: \d+)?)*(\.[a-z]+?)(?:\.txt)?$`)

// originalName returns the name of a file without such additions, in small letters.
func originalName(name string) string { return renamed.ReplaceAllString(strings.ToLower(name), "$1") }

// couldBe reports whether a name that a student has typed could mean the one on the platform. Canvas
// writes Ana Li as liana.
func couldBe(typed, platform string) bool {
	plain := func(s string) string {
		return strings.Map(func(r rune) rune {
			if unicode.IsMark(r) {
				return -1
			}
			return unicode.ToLower(r)
		}, norm.NFD.String(s))
	}
	for word := range strings.FieldsFuncSeq(plain(typed), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }) {
		if len(word) > 1 && !strings.Contains(plain(platform), word) { // an initial says nothing
			return false
		}
	}
	return true
}
