package raftlogs

import (
	"fmt"
	"time"
)

// Seconds writes a Raft time: "1.483 s". It rounds down, so the figure is under a limit only if the time is.
func Seconds(d time.Duration) string {
	return fmt.Sprintf("%.3f s", d.Truncate(time.Millisecond).Seconds())
}
