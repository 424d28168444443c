package webpage

import (
	"context"
	"io/fs"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"time"
)

const (
	browserTime = 10 * time.Second // how long the program that opens the browser can take

	// PagesFolder is in the user's home folder. Ubuntu's browsers are snaps, which see neither the
	// system's temporary folder nor hidden folders such as ~/.cache.
	PagesFolder = "parley-pages"
	pageAge     = 7 * 24 * time.Hour // older pages are removed from PagesFolder
)

// hasDisplay reports whether a browser could open a window on Linux.
func hasDisplay() bool { return os.Getenv("DISPLAY")+os.Getenv("WAYLAND_DISPLAY") != "" }

// FolderForPage returns the folder for a page that the user has given no name. The result "" means
// the system's temporary folder.
func FolderForPage(forBrowser bool) string {
	home, err := os.UserHomeDir()
	if err != nil || !forBrowser || runtime.GOOS != "linux" || !hasDisplay() {
		return ""
	}
	folder := filepath.Join(home, PagesFolder)
	if os.MkdirAll(folder, 0o700) != nil {
		return ""
	}
	pages, _ := fs.Glob(os.DirFS(folder), "parley-*-[0-9]*.html") // the pattern is valid
	for _, name := range pages {
		if info, err := os.Lstat(filepath.Join(folder, name)); err == nil && time.Since(info.ModTime()) > pageAge {
			_ = os.Remove(filepath.Join(folder, name)) // otherwise the next call tries again
		}
	}
	return folder
}

// FileURL returns the URL of an absolute path with slashes, such as /home/a b or C:/Users.
func FileURL(path string) string {
	return (&url.URL{Scheme: "file", Path: "/" + strings.TrimPrefix(path, "/")}).String()
}

// OpenInBrowser opens an address in a browser, if there is one.
func OpenInBrowser(ctx context.Context, address string) {
	command := []string{"xdg-open", address}
	switch {
	case runtime.GOOS == "darwin":
		command[0] = "open"
	case runtime.GOOS == "windows":
		command = []string{"rundll32", "url.dll,FileProtocolHandler", address}
	case !hasDisplay():
		return
	}
	ctx, cancel := context.WithTimeout(ctx, browserTime)
	defer cancel()
	_ = exec.CommandContext(ctx, command[0], command[1:]...).Run() // after an error, people can open the address themselves
}
