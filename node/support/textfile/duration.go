package textfile

import (
	"strings"
	"time"
)

// Duration writes a span of real time for a file or a message. It is like [time.Duration.String], but leaves out
// trailing units that are zero: "1m", not "1m0s".
// [time.ParseDuration] reads the result.
func Duration(d time.Duration) string {
	text := d.String()
	if d == 0 || d%time.Minute != 0 {
		return text
	}
	if d%time.Hour == 0 {
		return strings.TrimSuffix(text, "0m0s")
	}
	return strings.TrimSuffix(text, "0s")
}
