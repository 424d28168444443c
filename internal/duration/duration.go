// Package duration writes spans of real time for people. It knows nothing of a scenario's time.
package duration

import (
	"strings"
	"time"
)

// Text is like [time.Duration.String], but leaves out trailing units that are zero: "1m", not "1m0s".
// [time.ParseDuration] reads the result.
func Text(d time.Duration) string {
	text := d.String()
	if d == 0 || d%time.Minute != 0 {
		return text
	}
	if d%time.Hour == 0 {
		return strings.TrimSuffix(text, "0m0s")
	}
	return strings.TrimSuffix(text, "0s")
}
