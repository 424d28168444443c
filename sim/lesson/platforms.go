package lesson

import (
	"regexp"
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
	inCanvas     = regexp.MustCompile(`^([^\s.]+?)(?:_LATE|_late)?_([1-9]\d*)_(?:[1-9]\d*_(.+)|((?:text|link)\.html))$`)
	anonInCanvas = regexp.MustCompile(`^(?:LATE_)?(anon_[0-9A-Za-z]{5})()_(?:\d+_)?(.+)$`)

	withDate = regexp.MustCompile(`^\D+_20\d\d_\d\d?_\d`) // ana_2026_11_30.json is not from Canvas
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
		if m == nil && !withDate.MatchString(part) {
			m = inCanvas.FindStringSubmatch(part)
		}
		if m != nil {
			own = strings.Join(append([]string{strings.Join(m[3:], "")}, parts[i+1:]...), "/")
			return sender{strings.Join(parts[:i], "/"), norm.NFC.String(m[1]), m[2]}, strings.TrimPrefix(own, "/"), true
		}
	}
	return sender{}, "", false
}

// renamed matches what Canvas, a browser or an editor adds to the name of a file: talks-2.yaml,
// talks (1).yaml, talks.yaml.txt.
var renamed = regexp.MustCompile(`(?:-\d+| ?\(\d+\))*(\.[a-z]+?)(?:\.txt)?$`)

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
