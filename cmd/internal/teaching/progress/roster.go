package progress

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
)

// roster has the file of each student who uses this computer. It is never empty, and a new page gets the first.
type roster []file

// shared is how several files are stored. It has no key "exercises", so release 0.12.0 refuses it, and does not
// overwrite it. One student's file is stored as it is.
type shared[File any] struct {
	Students []File `json:"students"`
}

// parseRoster returns a usable roster even with an error.
func parseRoster(text string) (r roster, err error) {
	if text == "" {
		return roster{{}}, nil
	}
	var several shared[json.RawMessage]
	if json.Unmarshal([]byte(text), &several) != nil || len(several.Students) == 0 {
		f, err := parse(text)
		return roster{f}, err
	}
	for _, one := range several.Students {
		f, err := parse(string(one))
		if err != nil {
			return roster{{}}, err
		}
		r = append(r, f)
	}
	return r, nil
}

func (r roster) encode() (string, error) {
	var content any = shared[file]{r}
	if len(r) == 1 {
		content = r[0]
	}
	text, err := json.MarshalIndent(content, "", " ")
	if len(text) >= MaxSize {
		return "", fmt.Errorf("the saved progress would exceed the limit of %d bytes", MaxSize)
	}
	return string(text) + "\n", err
}

func isSameName(a, b string) bool {
	return slices.EqualFunc(strings.Fields(a), strings.Fields(b), strings.EqualFold)
}

// find returns the place of a student, or -1.
func (r roster) find(student string) int {
	return slices.IndexFunc(r, func(f file) bool { return isSameName(f.Student, student) })
}

// withOwnerOf finds the student whose file a page has. Another tab may since have renamed her, or switched away.
func (r roster) withOwnerOf(known file) (_ roster, at int) {
	if at = r.find(known.Student); at < 0 {
		at = slices.IndexFunc(r, known.sharesWork)
	}
	isStranger := at < 0 && known.Student != "" && r[0].Student != "" && len(known.Exercises) > 0
	if isStranger {
		return append(r, known), len(r)
	}
	return r, max(at, 0)
}

// sharesWork reports whether two files have a puzzle that was begun at the same instant.
func (f file) sharesWork(other file) bool {
	for _, a := range f.Exercises {
		for _, b := range other.Exercises {
			if a != nil && b != nil && a.Lesson == b.Lesson && a.Started.Equal(b.Started) {
				return true
			}
		}
	}
	return false
}

// switchedTo puts a student first, and drops the others who have done nothing.
func (r roster) switchedTo(student string) roster {
	switched, at := roster{{Student: student}}, r.find(student)
	for i, f := range r {
		if i == at {
			switched[0] = f
		} else if len(f.Exercises) > 0 {
			switched = append(switched, f)
		}
	}
	return switched
}
