package console

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/parley-sim/parley/node/identity"
)

// WriteFile calls the function write, and saves the output as [Env.WriteBytes] does. If the function returns an
// error, WriteFile changes no file.
func (e *Env) WriteFile(name string, write func(io.Writer) error) error {
	if name == "" {
		return nil
	}
	var b bytes.Buffer
	if err := write(&b); err != nil {
		return Usagef("cannot write %s: %v", name, err)
	}
	return e.WriteBytes(name, b.Bytes())
}

// WriteBytes writes a file that [Env.Reserve] has accepted. It writes in place, since renaming would break hard
// links, bind mounts and open descriptors. If the name is empty, it does nothing.
func (e *Env) WriteBytes(name string, content []byte) error {
	content = e.withChecksum(name, content)
	var err error
	switch stream := e.OwnStream(name); {
	case name == "":
		return nil
	case stream != nil:
		_, err = stream.Write(content)
	case alreadyHas(name, content): // it gets no copy, so a failed write would lose it
		err = touch(name, content)
	default:
		if err := e.keepBeforeReplacing(name); err != nil {
			return err
		}
		err = os.WriteFile(name, content, 0o666)
	}
	if err != nil {
		return Usagef("cannot write %s: %v", name, err)
	}
	return nil
}

// alreadyHas reports whether a regular file has exactly this content.
func alreadyHas(name string, content []byte) bool {
	if !hasContent(name) {
		return false
	}
	old, err := os.ReadFile(name)
	return err == nil && bytes.Equal(old, content)
}

// touch renews the modification time of a file that is not empty, so that tools such as make see the rerun.
func touch(name string, content []byte) error {
	if os.Chtimes(name, time.Time{}, time.Now()) == nil {
		return nil
	}
	// Only the owner may set the time. Others renew it by writing the first byte over itself.
	f, err := os.OpenFile(name, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	_, err = f.Write(content[:1])
	return errors.Join(err, f.Close())
}

// CreateNew creates a file that must not exist yet.
func CreateNew(name string) (*os.File, error) {
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
	if errors.Is(err, os.ErrExist) {
		return nil, Usagef("%s already exists; remove it, or choose another file name", name)
	}
	if err != nil {
		return nil, Usagef("cannot create the output file: %v", err)
	}
	return f, nil
}

// WriteNew writes a file that must not exist yet. A failed write leaves no partial file.
func WriteNew(name, content string) error {
	f, err := CreateNew(name)
	if err != nil {
		return err
	}
	_, err = f.WriteString(content)
	if err := errors.Join(err, f.Close()); err != nil {
		return errors.Join(err, os.Remove(name))
	}
	return nil
}

// WriteSettings replaces a private file of Parley's own. A failed write leaves the old content, and a
// symbolic link stays a link.
func WriteSettings(name string, content []byte) error {
	if err := probeFile(name); err != nil {
		return &fs.PathError{Op: "write", Path: name, Err: err}
	}
	return identity.WriteFile(FollowLinks(name), content, 0o600)
}

// IsStream reports whether a name stands for a standard stream, a pipe or a device. Open it only once:
// a pipe's reader stops at the first close.
func IsStream(name string) bool {
	info, err := os.Stat(name)
	return descriptorOf(name) != 0 || err == nil && !info.Mode().IsRegular() && !info.IsDir()
}

// SameFile reports whether two names lead to one existing file.
func SameFile(a, b string) bool {
	first, errA := os.Stat(a)
	second, errB := os.Stat(b)
	return errA == nil && errB == nil && os.SameFile(first, second)
}

// probeFile returns why a file cannot be written or created. It changes nothing.
func probeFile(name string) error {
	info, err := os.Stat(name)
	if errors.Is(err, fs.ErrNotExist) {
		folder, _ := filepath.Split(FollowLinks(name))
		return probeFolder(folder)
	}
	if err == nil && info.Mode().Perm()&0o222 == 0 { // root could open it all the same
		return errors.New("the file is read-only")
	}
	f, err := os.OpenFile(name, os.O_WRONLY, 0)
	if err != nil {
		return errors.Unwrap(err)
	}
	return f.Close()
}

// probeFolder returns why no file can be created in a folder.
func probeFolder(folder string) error {
	probe, err := os.CreateTemp(cmp.Or(folder, "."), ".parley-*")
	if err != nil {
		return errors.Unwrap(err) // without the probe's name
	}
	return errors.Join(probe.Close(), os.Remove(probe.Name()))
}

// FollowLinks returns the file that a write to name would reach. Unlike with [filepath.EvalSymlinks], that
// file need not exist. It stops at the name of a standard stream.
func FollowLinks(name string) string {
	const maxLinks = 40
	for range maxLinks {
		target, err := os.Readlink(name)
		if err != nil || descriptors[name] != 0 {
			break
		}
		if !filepath.IsAbs(target) {
			folder, _ := filepath.EvalSymlinks(filepath.Dir(name)) // it exists, since it holds the link
			target = filepath.Join(folder, target)
		}
		name = target
	}
	return name
}

// descriptors has the names of standard output and standard error.
var descriptors = map[string]int{
	"/dev/stdout": 1, "/dev/fd/1": 1, "/proc/self/fd/1": 1,
	"/dev/stderr": 2, "/dev/fd/2": 2, "/proc/self/fd/2": 2,
}

func descriptorOf(name string) int {
	return descriptors[filepath.ToSlash(FollowLinks(filepath.Clean(name)))]
}

// OwnStream returns the stream that a name such as /dev/stdout stands for, or nil.
// Opening that name would truncate a file to which the stream is redirected.
func (e *Env) OwnStream(name string) io.Writer {
	return []io.Writer{nil, e.Stdout, e.Stderr}[descriptorOf(name)]
}

// sameTarget reports whether writes to two names would reach one file, which need not exist yet.
func sameTarget(a, b string) bool {
	dirA, baseA := filepath.Split(FollowLinks(a))
	dirB, baseB := filepath.Split(FollowLinks(b))
	return SameFile(a, b) || baseA == baseB && SameFile(dirA+".", dirB+".")
}
