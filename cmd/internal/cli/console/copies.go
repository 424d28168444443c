package console

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/parley-sim/parley/node/support/textfile"
)

const (
	copyLifetime = 30 * 24 * time.Hour
	maxCopyName  = 200 // bytes of the original name; file systems allow 255 with the hash
)

// keepCopy copies a file that is about to be replaced. It prefers the configuration folder, so that globs miss
// the copy, and an old confidential briefing is not sent with the new one.
func (e *Env) keepCopy(name string) error {
	content, err := os.ReadFile(name)
	if err != nil {
		return noCopy(name, err)
	}
	hash := fmt.Sprintf("%.6x", sha256.Sum256(content))
	beside, base := filepath.Split(name)
	base = strings.ToValidUTF8(base[max(0, len(base)-maxCopyName):], "")

	folder, noFolder := copiesFolder()
	kept := filepath.Join(folder, hash+"-"+base)
	if noFolder != nil && e.Redacts {
		private, err := os.MkdirTemp("", "parley-replaced-")
		if err != nil {
			return noPlaceForCopy(name, err)
		}
		kept = filepath.Join(private, hash+"-"+base)
	} else if noFolder != nil {
		kept = beside + base + ".replaced-" + hash
		if err := probeFolder(beside); err != nil {
			return noPlaceForCopy(name, err)
		}
	}
	if err := textfile.Replace(kept, content, 0o600, nil); err != nil {
		return noCopy(name, err)
	}
	e.PrintErr("parley: saved a copy of the old %s as %s", name, kept)
	if noFolder == nil {
		removeOldCopies(folder)
	}
	return nil
}

func noPlaceForCopy(name string, why error) error {
	return Usagef("%s was not replaced, because a copy could not be saved (%v); "+
		"choose another output file, or set XDG_CONFIG_HOME to a writable directory", name, why)
}

func noCopy(name string, why error) error {
	return Usagef("%s was not replaced, because a copy could not be saved (%v); choose another output file", name, why)
}

// copiesFolder creates the folder for copies, and checks that it is writable. XDG_CONFIG_HOME counts on every
// system, so that one variable keeps the copies of a script or a test out of the user's own folder.
func copiesFolder() (folder string, err error) {
	config := os.Getenv("XDG_CONFIG_HOME")
	if !filepath.IsAbs(config) {
		if config, err = os.UserConfigDir(); err != nil {
			return "", err
		}
	}
	folder = filepath.Join(config, "parley", "replaced")
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return "", err
	}
	return folder, probeFolder(folder)
}

// removeOldCopies ignores errors, since the next copy tries again.
func removeOldCopies(folder string) {
	isCopy := regexp.MustCompile(`^[0-9a-f]{12}-`).MatchString
	entries, _ := os.ReadDir(folder)
	for _, entry := range entries {
		info, err := entry.Info()
		if err == nil && isCopy(entry.Name()) && time.Since(info.ModTime()) > copyLifetime {
			_ = os.Remove(filepath.Join(folder, entry.Name()))
		}
	}
}
