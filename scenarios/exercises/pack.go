package exercises

import (
	"archive/zip"
	"bytes"
	"fmt"
	"maps"
	"slices"
)

// Pack returns what a student needs of an exercise, as a ZIP archive for [Unpack]. It leaves out
// the teacher's notes and the files of wrong solutions.
func (l *Lesson) Pack() ([]byte, error) {
	names := []string{File, "brief.md"}
	for _, folder := range []string{"start", "solution"} {
		files, err := l.files(folder)
		if err != nil {
			return nil, err
		}
		for _, name := range slices.Sorted(maps.Keys(files)) {
			names = append(names, folder+"/"+name)
		}
	}
	var b bytes.Buffer
	archive := zip.NewWriter(&b)
	for _, name := range names {
		text, err := l.read(name)
		if err != nil {
			return nil, err
		}
		w, err := archive.Create(name)
		if err == nil {
			_, err = w.Write(text)
		}
		if err != nil {
			return nil, err
		}
	}
	if err := archive.Close(); err != nil {
		return nil, err
	}
	if b.Len() > mostBytes {
		return nil, fmt.Errorf("the exercise is too large (limit: %d bytes compressed)", mostBytes)
	}
	return b.Bytes(), nil
}

// Unpack reads an exercise that [Lesson.Pack] has written.
func Unpack(id string, pack []byte) (*Lesson, error) {
	archive, err := zip.NewReader(bytes.NewReader(pack), int64(len(pack)))
	if err != nil {
		return nil, fmt.Errorf("the exercise archive is corrupt: %w", err)
	}
	return Load(id, archive)
}
