package page

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/sim/bubble"
)

func TestMain(m *testing.M) {
	bubble.EnableSeed() // as the command does, so that a seed gives one run
	os.Exit(browser.Run(m))
}

// TestScreenshots writes pictures of pages, for a person to look at. It uses these environment
// variables:
//   - PARLEY_SHOTS is a folder with pages (*.html). The test writes the pictures there.
//   - PARLEY_SHOTS_LIVE is the address of another page. If it is set, the test writes only a
//     picture of this page, and does not use the variables below.
//   - PARLEY_SHOTS_ONLY is a text. The test writes only pictures with this text in their names.
//   - PARLEY_SHOTS_AT is the end of each page's address, such as #at=3.
//   - PARLEY_SHOTS_DO is JavaScript that the test runs in each page before it takes the picture.
func TestScreenshots(t *testing.T) {
	folder := os.Getenv("PARLEY_SHOTS")
	if folder == "" {
		t.Skip("to take pictures, set PARLEY_SHOTS to a folder with pages")
	}
	pages, err := filepath.Glob(filepath.Join(folder, "*.html"))
	if err != nil || len(pages) == 0 {
		t.Fatalf("the folder %s has no pages *.html; error %v", folder, err)
	}
	if live := os.Getenv("PARLEY_SHOTS_LIVE"); live != "" {
		p := browser.Open(t, live, 1280, 900, false)
		if err := os.WriteFile(filepath.Join(folder, "live.png"), browser.Do(p, chromedp.FullScreenshot(100)), 0o600); err != nil {
			t.Fatal(err)
		}
		return
	}
	only := os.Getenv("PARLEY_SHOTS_ONLY")
	for _, file := range pages {
		for _, look := range []struct {
			name          string
			width, height int64
			dark, full    bool // full: the picture shows the whole page, not only the part that fits into the window
		}{{"light", 1440, 900, false, true}, {"window", 1280, 720, false, false}, {"dark", 1280, 720, true, true}, {"narrow", 390, 844, false, true},
			{"projector", 1024, 768, false, false}} {
			name := strings.TrimSuffix(filepath.Base(file), ".html") + "-" + look.name
			if only != "" && !strings.Contains(name, only) {
				continue
			}
			p := browser.Open(t, "file://"+file+os.Getenv("PARLEY_SHOTS_AT"), look.width, look.height, look.dark)
			if script := os.Getenv("PARLEY_SHOTS_DO"); script != "" {
				browser.Eval[int](p, script+";0")
			}
			browser.Eval[int](p, twoFrames)
			shot := chromedp.CaptureScreenshot()
			if look.full {
				shot = chromedp.FullScreenshot(100)
			}
			b := browser.Do(p, shot)
			if err := os.WriteFile(filepath.Join(folder, name+".png"), b, 0o600); err != nil {
				t.Fatal(err)
			}
			p.MustBeClean()
		}
	}
}
