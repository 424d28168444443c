// Dist builds archives for people without Go: run it with `make dist`. Each archive has the program
// as one file, the licences of all that it links, and the manual. The same sources and the same
// version of Go give the same archives.
package main

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha256"
	_ "embed"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"testing/fstest"
	"time"

	"github.com/parley-sim/parley/cmd/internal/packaging/manual"
	"github.com/parley-sim/parley/cmd/internal/packaging/notices"
)

// defaultTargets are the systems, as GOOS/GOARCH, for which archives are built if the command line
// names none.
var defaultTargets = []string{"linux/amd64", "linux/arm64", "darwin/amd64", "darwin/arm64", "windows/amd64", "windows/arm64"}

//go:embed README.txt
var readme []byte

// modified is the date of every file in an archive. It is fixed, so that two builds give the same
// archive.
var modified = time.Date(2025, 1, 1, 0, 0, 0, 0, time.UTC)

func main() {
	version := flag.String("version", "", "the commit to show after the release number")
	folder := flag.String("o", "dist", "output directory")
	flag.Parse()
	wanted := flag.Args()
	if len(wanted) == 0 {
		wanted = defaultTargets
	}
	if err := build(*folder, *version, wanted); err != nil {
		fmt.Fprintln(os.Stderr, "dist:", err)
		os.Exit(1)
	}
}

// build writes an archive for each target, and the checksums of the archives to SHA256SUMS.
func build(folder, version string, targets []string) error {
	if err := os.MkdirAll(folder, 0o755); err != nil {
		return err
	}
	var sums strings.Builder
	for _, target := range targets {
		system, processor, ok := strings.Cut(target, "/")
		if !ok {
			return fmt.Errorf("invalid target %q; expected GOOS/GOARCH, such as linux/amd64", target)
		}
		others, err := documents(system, processor)
		if err != nil {
			return fmt.Errorf("%s: %w", target, err)
		}
		binary, err := compile(system, processor, version)
		if err != nil {
			return fmt.Errorf("%s: %w", target, err)
		}
		name, pack, suffix := "parley", tarball, ".tar.gz"
		if system == "windows" {
			name, pack, suffix = "parley.exe", zipped, ".zip"
		}
		files := fstest.MapFS{"parley/" + name: {Data: binary, Mode: 0o755, ModTime: modified}}
		for file, content := range others {
			files["parley/"+file] = &fstest.MapFile{Data: content, Mode: 0o644, ModTime: modified}
			for folder := path.Dir("parley/" + file); folder != "."; folder = path.Dir(folder) {
				files[folder] = &fstest.MapFile{Mode: fs.ModeDir | 0o755, ModTime: modified}
			}
		}
		archive, err := pack(files)
		if err != nil {
			return fmt.Errorf("%s: %w", target, err)
		}
		name = "parley-" + strings.Replace(system, "darwin", "macos", 1) + "-" + processor + suffix
		if err := os.WriteFile(filepath.Join(folder, name), archive, 0o644); err != nil {
			return err
		}
		fmt.Fprintf(&sums, "%x  %s\n", sha256.Sum256(archive), name)
		fmt.Printf("%s  %.1f MB\n", filepath.Join(folder, name), float64(len(archive))/1e6)
	}
	return os.WriteFile(filepath.Join(folder, "SHA256SUMS"), []byte(sums.String()), 0o644)
}

// documents returns the files of an archive besides the program, by their paths in it.
func documents(system, processor string) (map[string][]byte, error) {
	licence, err := os.ReadFile("LICENSE")
	if err != nil {
		return nil, fmt.Errorf("cannot read LICENSE; run this program from the repository root: %w", err)
	}
	linked, err := notices.For(context.Background(), "./cmd/parley", system, processor)
	if err != nil {
		return nil, err
	}
	onePage, err := manual.Build(os.DirFS("."))
	if err != nil {
		return nil, err
	}
	files := map[string][]byte{"LICENSE": licence, "NOTICES.txt": []byte(linked), "README.txt": readme, "manual.html": onePage}
	pages, err := guides(os.DirFS("."))
	for name, content := range pages {
		files["guides/"+name] = content
	}
	return files, err
}

// compile builds Parley for one system and processor, such as linux and arm64.
func compile(system, processor, version string) (binary []byte, err error) {
	folder, err := os.MkdirTemp("", "parley-dist-")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(folder)) }()
	out := filepath.Join(folder, "parley")
	linker := "-s -w -X github.com/parley-sim/parley/cmd/internal/packaging/build.gitVersion=" + version
	cmd := exec.Command("go", "build", "-trimpath", "-buildvcs=false", "-ldflags", linker, "-o", out, "./cmd/parley")
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0", "GOOS="+system, "GOARCH="+processor)
	cmd.Stderr = os.Stderr
	if err := cmd.Run(); err != nil {
		return nil, fmt.Errorf("go build: %w", err)
	}
	return os.ReadFile(out)
}

// tarball returns a .tar.gz with these files.
func tarball(files fs.FS) ([]byte, error) {
	var b bytes.Buffer
	gz, err := gzip.NewWriterLevel(&b, gzip.BestCompression)
	if err != nil {
		return nil, err
	}
	w := tar.NewWriter(gz)
	err = errors.Join(w.AddFS(files), w.Close(), gz.Close())
	return b.Bytes(), err
}

// zipped returns a .zip with these files.
func zipped(files fs.FS) ([]byte, error) {
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	err := errors.Join(w.AddFS(files), w.Close())
	return b.Bytes(), err
}
