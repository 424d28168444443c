package report

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

// ReadTime reads a time as a script has it, such as 2d12h, or as a report or the page shows it: "Day 3 · 12:00", "9 Mar".
// A date without a year is the first from the start on.
func (w Words) ReadTime(typed string) (terms.Instant, error) {
	if at, err := scenarios.NewWords(w.charter, nil).Time(typed); err == nil {
		return at, nil
	}
	if at, err := scenarios.ReadInstantIn(typed, w.zone()); err == nil { // a file takes no date before its start
		return at, nil
	}
	words := strings.FieldsFunc(typed, func(r rune) bool { return strings.ContainsRune(" \u00a0,·", r) })
	var clock terms.Duration
	if n := len(words) - 1; n > 0 {
		if t, err := time.Parse("15:04", words[n]); err == nil {
			clock, words = terms.Duration(t.Hour())*terms.Hour+terms.Duration(t.Minute())*terms.Minute, words[:n]
		}
	}
	day, isDay := w.readDay(strings.Join(words, " "))
	if !isDay {
		return 0, fmt.Errorf(`invalid time %q; use "day 3 12:00", a date, or a time since the start such as 2d12h`, typed)
	}
	if clock == 0 && day == w.zone().Midnight(w.charter.Start) { // the first day begins with the run
		return w.charter.Start, nil
	}
	return day.Add(clock), nil
}

func (w Words) readDay(typed string) (midnight terms.Instant, isDay bool) {
	first := w.zone().Midnight(w.charter.Start)
	if number, has := strings.CutPrefix(strings.ToLower(typed), "day"); has {
		number, date, _ := strings.Cut(strings.TrimSpace(number), " ")
		n, err := strconv.ParseUint(number, 10, 16)
		midnight = first.Add(terms.Duration(n-1) * terms.Day)
		isItsDate := date == "" || strings.EqualFold(date, w.local(midnight).Format("2 Jan"))
		return midnight, err == nil && n > 0 && isItsDate
	}
	year := w.local(first).Year()
	for _, date := range []string{typed, fmt.Sprint(typed, " ", year), fmt.Sprint(typed, " ", year+1)} {
		if at, err := scenarios.ReadInstantIn(date, w.zone()); err == nil && (at >= first || date == typed) {
			return at, true
		}
	}
	return 0, false
}
