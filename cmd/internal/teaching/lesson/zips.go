package lesson

import (
	"archive/zip"
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/unicode/norm"
)

// Zips are read in memory, and unpacked only for programs. Each student has limits of her own, so that what one
// has sent cannot cost another her mark. docs/engineers/limits.md states them.
const (
	mostZipDepth = 4   // zips within each other
	mostDirDepth = 100 // folders within each other, in a zip

	mostStudentBytes = 64 << 20 // read from the files of one student
	mostStudentFiles = 5000     // in her zips
	mostClassBytes   = 1 << 30  // read from one zip, outside of what a platform has named for a student
	mostClassFiles   = 100_000
)

// entry is a file in a folder or in a zip.
type entry struct {
	path  string // with slashes; a zip counts as a folder
	depth int    // in how many zips it is
	open  func() (io.ReadCloser, error)
	err   error // why it cannot be read

	isHidden  bool // its name, or that of a folder around it, begins with a dot
	isSpecial bool // a link, pipe or device, which is not opened

	sentAs string // in a download: the name that the platform gave to this file, or to the folder or zip around it
}

func (e *entry) isZip() bool { return e.open != nil && strings.EqualFold(path.Ext(e.path), ".zip") }

func (e *entry) isFile() bool { return e.open != nil || e.isSpecial }

// whyNoWork returns the reason why a file that is no piece of work cannot be graded.
func (e *entry) whyNoWork() error { return cmp.Or(e.err, errNotSaved) }

// foldersAround returns the folders that contain a path with slashes, from the inside out.
func foldersAround(file string) (dirs []string) {
	for dir := path.Dir(file); dir != file; file, dir = dir, path.Dir(dir) {
		dirs = append(dirs, dir)
	}
	return dirs
}

// leavesOf removes the entries of folders that contain other entries.
func leavesOf(entries []entry) []entry {
	hasEntries := map[string]bool{}
	for _, e := range entries {
		for _, dir := range foldersAround(e.path) {
			hasEntries[dir] = true
		}
	}
	return slices.DeleteFunc(entries, func(e entry) bool { return hasEntries[e.path] && !e.isFile() && e.err == nil })
}

// budget is how much can still be read.
type budget struct{ bytes, files, mostBytes, mostFiles int }

func newBudget(bytes, files int) *budget { return &budget{bytes, files, bytes, files} }

func studentBudget() *budget { return newBudget(mostStudentBytes, mostStudentFiles) }

// read returns the content of a file. It does not trust the size that a zip claims.
func (b *budget) read(e entry, limit int) ([]byte, error) {
	f, err := e.open()
	if err != nil {
		return nil, fmt.Errorf("cannot read %s: %w", path.Base(e.path), err)
	}
	defer func() { _ = f.Close() }() // it was only read
	content, err := io.ReadAll(io.LimitReader(f, int64(max(0, min(limit, b.bytes)))+1))
	switch b.bytes -= len(content); {
	case err != nil:
		return nil, fmt.Errorf("%s is damaged: %w", path.Base(e.path), err)
	case len(content) > limit:
		return nil, fmt.Errorf("%s is too large (limit: %d MB)", path.Base(e.path), limit>>20)
	case b.bytes < 0:
		return nil, fmt.Errorf("skipped %s: the files exceed the total limit of %d MB", path.Base(e.path), b.mostBytes>>20)
	}
	return content, nil
}

// write writes the files of an exercise into a folder, with all others that a program may need.
func (b *budget) write(dir string, files map[string][]byte, others []entry) error {
	if _, err := writeMissing(dir, files); err != nil {
		return err
	}
	root, err := os.OpenRoot(dir) // no name leads out of it
	if err != nil {
		return err
	}
	defer func() { _ = root.Close() }() // each file is closed by itself
	for _, e := range others {
		if files[e.path] != nil {
			continue
		}
		content, err := b.read(e, b.mostBytes)
		if err == nil {
			err = cmp.Or(root.MkdirAll(path.Dir(e.path), 0o700), root.WriteFile(e.path, content, 0o700))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// expand replaces the zips among some entries by their files, except those that it must keep. A zip
// that cannot be read stays, with its error.
func (b *budget) expand(entries []entry, keep func(entry) bool) (all []entry) {
	for _, e := range entries {
		if !e.isZip() || keep(e) {
			all = append(all, e)
			continue
		}
		content, err := b.read(e, b.mostBytes)
		var inner []entry
		if err == nil {
			inner, err = b.list(e, bytes.NewReader(content), int64(len(content)))
		}
		if err != nil {
			all = append(all, entry{path: e.path, err: err})
		}
		all = append(all, b.expand(inner, keep)...)
	}
	return all
}

// list returns the files of a zip, and its folders as entries that cannot be opened.
func (b *budget) list(of entry, content io.ReaderAt, size int64) ([]entry, error) {
	name := path.Base(of.path)
	archive, err := zip.NewReader(content, size)
	switch {
	case err != nil && !errors.Is(err, zip.ErrInsecurePath): // the names are cleaned below
		return nil, fmt.Errorf("%s is damaged or is not a zip file: %w", name, err)
	case of.depth >= mostZipDepth:
		return nil, fmt.Errorf("skipped %s: zip files can be nested at most %d deep", name, mostZipDepth)
	case len(archive.File) > b.files:
		return nil, fmt.Errorf("skipped %s: the zip files contain more than %d files", name, b.mostFiles)
	}
	b.files -= len(archive.File)
	all := []entry{{path: of.path}}
	for _, f := range archive.File {
		e := entry{path: of.path + path.Clean("/"+nameInZip(f)), depth: of.depth + 1}
		const encrypted = 1
		parts := strings.Split(e.path[len(of.path):], "/") // the first is empty
		e.isHidden = of.isHidden || slices.ContainsFunc(parts, isHiddenName)
		switch litter := slices.IndexFunc(parts, holdsNoWork); {
		case len(parts)-2 > mostDirDepth:
			e.path = of.path + strings.Join(parts[:mostDirDepth], "/")
			e.err = fmt.Errorf("skipped a file in %s: directories can be nested at most %d deep", name, mostDirDepth)
		case litter == 1:
			continue
		case litter > 1: // its folder can be all that there is of a student
			e.path = of.path + strings.Join(parts[:litter], "/")
		case f.Flags&encrypted != 0:
			return nil, fmt.Errorf("%s is password-protected. Ask the student for a copy without a password", name)
		case f.Mode().IsRegular() && !strings.HasSuffix(f.Name, `\`):
			e.open = f.Open
		case f.Mode()&os.ModeSymlink != 0:
			e.isSpecial = true
		}
		all = append(all, e)
	}
	return all, nil
}

// nameInZip returns a name as it was meant. Windows writes backslashes and the code page of DOS, and
// macOS writes accents apart from their letters.
func nameInZip(f *zip.File) string {
	name := cmp.Or(unicodePath(f), f.Name)
	if !utf8.ValidString(name) {
		name, _ = charmap.CodePage850.NewDecoder().String(name) // every byte has a letter
	}
	const unix = 3 // where a backslash can be part of a name, as in the login UNI\ab1
	if usesSlashes := f.CreatorVersion>>8 == unix && strings.Contains(name, "/"); !usesSlashes {
		name = strings.ReplaceAll(name, `\`, "/")
	}
	return norm.NFC.String(filepath.ToSlash(name))
}

// unicodePath returns the name in a file's Unicode Path extra field, or "" if it has no valid one.
// The field has a checksum of the plain name, which no longer fits if a tool has changed only that name.
func unicodePath(f *zip.File) string {
	const fieldID, version, headerSize = 0x7075, 1, 4
	order := binary.LittleEndian
	prefix := order.AppendUint32([]byte{version}, crc32.ChecksumIEEE([]byte(f.Name)))
	for extra := f.Extra; len(extra) >= headerSize; {
		id, end := order.Uint16(extra), headerSize+int(order.Uint16(extra[2:]))
		if end > len(extra) {
			break
		}
		name, fits := bytes.CutPrefix(extra[headerSize:end], prefix)
		if id == fieldID && fits && utf8.Valid(name) {
			return string(name)
		}
		extra = extra[end:]
	}
	return ""
}

// zippedDocument matches the names of documents whose format is based on zip.
var zippedDocument = regexp.MustCompile(`(?i)\.(docx|xlsx|pptx|od[tsp]|pages|numbers|key|epub)$`)

// isMisnamedZip reports whether a file is a zip that was not opened because of its name.
func isMisnamedZip(e entry) bool {
	if e.open == nil || e.isZip() || e.isHidden || zippedDocument.MatchString(e.path) {
		return false
	}
	f, err := e.open()
	if err != nil {
		return false
	}
	defer func() { _ = f.Close() }() // it was only read
	const signature = "PK\x03\x04"
	start := make([]byte, len(signature))
	_, err = io.ReadFull(f, start)
	return err == nil && string(start) == signature
}

// isLitter reports whether a file or folder is one that systems leave behind.
func isLitter(name string) bool { return isHiddenName(name) || holdsNoWork(name) }

func isHiddenName(name string) bool { return strings.HasPrefix(name, ".") }

// holdsNoWork reports whether a file or folder belongs to a system or a tool. A student can work in other hidden ones.
func holdsNoWork(name string) bool {
	ofTools := []string{"__MACOSX", "Thumbs.db", "desktop.ini", ".DS_Store", ".git", ".venv", ".ipynb_checkpoints"}
	return strings.HasPrefix(name, "._") || slices.Contains(ofTools, name)
}
