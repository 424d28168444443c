package main

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"io"
	"io/fs"
	"os"
	"testing"
	"testing/fstest"
)

var testFiles = fstest.MapFS{"parley/LICENSE": {Data: []byte("a licence"), Mode: 0o644}, "parley/parley": {Data: []byte("a program"), Mode: 0o755}}

func TestTarball(t *testing.T) {
	archive, err := tarball(testFiles)
	if err != nil {
		t.Fatal(err)
	}
	gz, err := gzip.NewReader(bytes.NewReader(archive))
	if err != nil {
		t.Fatal(err)
	}
	files := 0
	for r := tar.NewReader(gz); ; {
		h, err := r.Next()
		if err == io.EOF {
			break
		}
		if err != nil {
			t.Fatal(err)
		}
		data, err := io.ReadAll(r)
		if want := testFiles[h.Name]; want != nil {
			if files++; err != nil || h.Mode != int64(want.Mode) || !bytes.Equal(data, want.Data) {
				t.Errorf("%s: got mode %o and the text %q (error: %v), want mode %o and %q", h.Name, h.Mode, data, err, want.Mode, want.Data)
			}
		}
	}
	if files != len(testFiles) {
		t.Errorf("the archive has %d of the given files, want all %d", files, len(testFiles))
	}
}

func TestZipped(t *testing.T) {
	archive, err := zipped(testFiles)
	if err != nil {
		t.Fatal(err)
	}
	r, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	if err != nil {
		t.Fatal(err)
	}
	if err := fstest.TestFS(r, "parley/LICENSE", "parley/parley"); err != nil {
		t.Error(err)
	}
	for name, want := range testFiles {
		if info, err := r.Open(name); err != nil {
			t.Error(err)
		} else if data, err := io.ReadAll(info); err != nil || !bytes.Equal(data, want.Data) {
			t.Errorf("%s: got %q (error: %v), want %q", name, data, err, want.Data)
		}
	}
}

func TestArchiveHasLicencesAndGuides(t *testing.T) {
	t.Chdir("../..")
	files, err := documents("windows", "amd64")
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]string{"NOTICES.txt": "github.com/hashicorp/raft@", "LICENSE": "", "README.txt": "manual.html", "manual.html": "Search the manual",
		"guides/README.md": "Parley", "guides/docs/engineers/install.md": "Kubernetes", "guides/docs/getting-started.md": "scenario"} {
		if got, found := files[name]; !found || !bytes.Contains(got, []byte(want)) {
			t.Errorf("the archive lacks %s with the text %q", name, want)
		}
	}
	err = fs.WalkDir(os.DirFS("."), "docs/examples", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() && files["guides/"+name] == nil {
			t.Errorf("the archive lacks %s", name)
		}
		return err
	})
	if err != nil {
		t.Error(err)
	}
	if _, found := files["guides/sim/play.go"]; found {
		t.Error("the guides have source code")
	}
}
