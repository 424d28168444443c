package identity

import (
	"strings"
	"testing"
	"time"
)

func TestExpiryNotice(t *testing.T) {
	now := time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	for _, c := range []struct {
		left time.Duration
		want string // part of the notice; "" means that there is no notice
	}{
		{noticeTime + time.Second, ""},
		{noticeTime, "expires on 31 March 2026; "},
		{50 * time.Hour, "expires on 3 March 2026; "},
		{time.Minute, "expires on 1 March 2026; "},
		{0, "expired on 1 March 2026, "},
		{-48 * time.Hour, "expired on 27 February 2026, "},
	} {
		got := ExpiryNotice("kyiv", now.Add(c.left), now)
		if c.want == "" && got != "" {
			t.Errorf("ExpiryNotice with %v left = %q, want no notice", c.left, got)
		}
		if c.want != "" && (!strings.Contains(got, c.want) || !strings.HasSuffix(got, "parley rotate certificate --as kyiv\"")) {
			t.Errorf("ExpiryNotice with %v left = %q, want a notice with %q and, at the end, parley rotate certificate --as kyiv", c.left, got, c.want)
		}
	}
}
