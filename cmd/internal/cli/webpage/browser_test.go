//go:build unix

package webpage

import "testing"

func TestFileURL(t *testing.T) {
	for path, want := range map[string]string{"/home/a b/#1.html": "file:///home/a%20b/%231.html", "C:/Users/x.html": "file:///C:/Users/x.html"} {
		if got := FileURL(path); got != want {
			t.Errorf("fileURL(%q) = %q, want %q", path, got, want)
		}
	}
}
