package report

import (
	"time"

	"github.com/parley-sim/parley/node/terms"
)

// Ahead words how far clocks are ahead. From about a day on, it rounds to hours: a skip to a deadline
// is some seconds short of whole days.
func Ahead(seconds int64) string {
	ahead := terms.Duration(seconds)
	const hour = terms.Duration(time.Hour / time.Second)
	if ahead >= 23*hour {
		ahead = (ahead + hour/2) / hour * hour
	}
	return ahead.Words()
}

// Skipped says that parley skip has set the clocks of a cluster ahead.
func Skipped(seconds int64) string {
	return "The clock is " + Ahead(seconds) + ` ahead because of "parley skip".`
}
