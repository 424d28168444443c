// Site writes the workbench, the page on which somebody edits a scenario, as one HTML file. The
// file also contains the examples and the engine, which checks and plays scenarios. So the page
// needs no server, and sends nothing to anybody. Beside it, Site writes the manual as manual.html.
package main

import (
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/packaging/manual"
	"github.com/parley-sim/parley/cmd/internal/packaging/notices"
	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/cmd/internal/web/editor/web"
)

// maxSize is the largest size of the file in bytes. The file must open quickly, and must be small
// enough for an e-mail.
const maxSize = 13_500_000

func main() {
	out := flag.String("out", "dist/parley.html", "write the page to this file")
	flag.Parse()
	err := write(context.Background(), *out)
	if err == nil {
		err = writeManual(filepath.Join(filepath.Dir(*out), "manual.html"))
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "site:", err)
		os.Exit(1)
	}
}

// write builds the page, and writes it to a file.
func write(ctx context.Context, out string) error {
	wasm, err := build(ctx)
	if err != nil {
		return err
	}
	root, err := exec.CommandContext(ctx, "go", "env", "GOROOT").Output()
	if err != nil {
		return fmt.Errorf("cannot find the Go installation: \"go env GOROOT\" failed: %w", err)
	}
	// The glue is Go's own script, which starts the engine in the browser.
	glue, err := os.ReadFile(filepath.Join(strings.TrimSpace(string(root)), "lib", "wasm", "wasm_exec.js"))
	if err != nil {
		return fmt.Errorf("the Go installation is missing a required file; reinstall Go from https://go.dev/dl: %w", err)
	}
	opening, err := editor.New(nil, nil).Opening(ctx, "", "") // this call plays nothing on machines, so the engine needs no player
	if err != nil {
		return err
	}
	opening.Manual = "manual.html"
	var page bytes.Buffer
	if err := (&web.Page{Opening: opening, Wasm: wasm, Glue: string(glue)}).Write(&page); err != nil {
		return err
	}
	licences, err := notices.For(ctx, "./cmd/site/wasm", "js", "wasm")
	if err != nil {
		return err
	}
	fmt.Fprintf(&page, "<!--\n%s-->\n", strings.NewReplacer("-->", "-- >", "--!>", "-- !>").Replace(licences)) // nothing may end the comment early
	if page.Len() > maxSize {
		return fmt.Errorf("the page is too large to email (%d bytes; the limit is %d)", page.Len(), maxSize)
	}
	if err := os.MkdirAll(filepath.Dir(out), 0o777); err != nil {
		return err
	}
	if err := os.WriteFile(out, page.Bytes(), 0o666); err != nil {
		return err
	}
	fmt.Printf("%s: %.1f MB. Open it in a browser.\n", out, float64(page.Len())/1e6)
	return nil
}

func writeManual(out string) error {
	page, err := manual.Build(os.DirFS("."))
	if err != nil {
		return err
	}
	if err := os.WriteFile(out, page, 0o666); err != nil {
		return err
	}
	fmt.Printf("%s: the manual as a single searchable page.\n", out)
	return nil
}

// build compiles the engine, whose source is in the folder wasm, and returns the gzipped program.
func build(ctx context.Context) (_ []byte, err error) {
	dir, err := os.MkdirTemp("", "parley-site-*")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	file := filepath.Join(dir, "parley.wasm")
	cmd := exec.CommandContext(ctx, "go", "build", "-trimpath", "-ldflags", "-s -w", "-o", file, "./cmd/site/wasm")
	cmd.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm")
	cmd.Stdout, cmd.Stderr = os.Stderr, os.Stderr
	if err := cmd.Run(); err != nil {
		return nil, fmt.Errorf("cannot build the WebAssembly engine; "+
			"run this from the repository root and fix any errors above: %w", err)
	}
	wasm, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	var packed bytes.Buffer
	z, err := gzip.NewWriterLevel(&packed, gzip.BestCompression)
	if err != nil {
		return nil, err
	}
	_, err = z.Write(wasm)
	err = errors.Join(err, z.Close())
	return packed.Bytes(), err
}
