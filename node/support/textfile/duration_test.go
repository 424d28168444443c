package textfile

import (
	"testing"
	"time"
)

func TestDuration(t *testing.T) {
	for _, want := range []string{"0s", "200ms", "10s", "1m", "-1m", "10m", "1m30s", "1h", "10h", "1h10m", "1h0m10s"} {
		d, err := time.ParseDuration(want)
		if got := Duration(d); got != want || err != nil {
			t.Errorf("got %q, want %q (error: %v)", got, want, err)
		}
	}
}
