package chart

import (
	"math"
	"strings"

	"github.com/parley-sim/parley/sim/text"
)

// Bars is a chart with one horizontal bar in each row. A negative value has no bar.
type Bars struct {
	Title string
	About string  // a remark, written below the bars
	Max   float64 // the value of a bar with full length; 0: the greatest Value or High of the rows
	Rows  []Bar

	Interval string // the kind of the rows' intervals, such as "95 % Wilson interval"; "" if there are none
}

// Bar is one row of [Bars].
type Bar struct {
	Label     string
	Value     float64
	Text      string  // the value as text; by default Value is written
	Low, High float64 // the interval around the value, if Bars.Interval is set
	Note      string  // written after the value, such as "31 of 40 runs"
	Look      Look    // the style of the bar
}

// words returns the value of the bar as text.
func (r *Bar) words() string {
	if r.Text != "" {
		return text.OneLine(r.Text)
	}
	return formatNumber(r.Value)
}

// shares returns the lower end of a row's interval, the row's value, and the upper end of the
// interval. Each is a part of the full length of a bar: 0.5 is half of it.
func (x *Bars) shares(r *Bar) (low, value, high float64) {
	top := finite(x.Max)
	for i := range x.Rows {
		if x.Max <= 0 {
			top = max(top, finite(x.Rows[i].Value), finite(x.Rows[i].High))
		}
	}
	at := func(v float64) float64 { return min(max(finite(v)/max(top, 1e-300), 0), 1) }
	value = at(r.Value)
	return min(at(r.Low), value), value, max(at(r.High), value)
}

// No bar on a terminal is longer than maxBar columns.
const maxBar = 50

// text draws each row like this: "london  ████████▓▓░░  0.3333  veto". If the row has an interval,
// ▓ is the part of the interval below the value, and ░ is the part above it.
func (x Bars) text(p *text.Page) {
	label, value, note := 0, 0, 0
	for i := range x.Rows {
		r := &x.Rows[i]
		label, value = max(label, text.Columns(text.OneLine(r.Label))), max(value, text.Columns(r.words()))
		note = max(note, text.Columns(text.OneLine(r.Note)))
	}
	label, value = min(label, p.Width/3), min(value, p.Width/3)
	room := p.Width - label - value - 4
	if note = min(note, room-12); note > 0 {
		room -= note + 2
	}
	room = min(room, maxBar)
	p.Para(Plain, "", "", x.Title)
	for i := range x.Rows {
		r := &x.Rows[i]
		bar := x.bar(r, room)
		if r.Look == Plain {
			bar = p.Coloured(colours[0], bar)
		}
		line := text.Pad(text.OneLine(r.Label), label, false) + "  " + p.Styled(r.Look, bar) + "  " + text.Pad(r.words(), value, true)
		if r.Note != "" && note > 0 {
			line += "  " + text.Pad(text.OneLine(r.Note), note, false)
		}
		p.Line(line)
	}
	if x.Interval != "" {
		p.Para(Faint, "", "", "▓░ "+x.Interval)
	}
	p.Para(Faint, "", "", x.About)
}

// bar draws one bar, and adds spaces. The parameter "room" is the width of both together, in
// columns.
func (x *Bars) bar(r *Bar, room int) string {
	low, value, high := x.shares(r)
	if x.Interval != "" {
		from, at, to := int(low*float64(room)+0.5), int(value*float64(room)+0.5), int(high*float64(room)+0.5)
		return text.Pad(strings.Repeat("█", from)+strings.Repeat("▓", at-from)+strings.Repeat("░", to-at), room, false)
	}
	eighths := int(value * float64(room) * 8)
	if eighths == 0 && r.Value > 0 {
		eighths = 1 // a small value is visible too
	}
	last := []string{"", "▏", "▎", "▍", "▌", "▋", "▊", "▉"}[eighths%8]
	return text.Pad(strings.Repeat("█", eighths/8)+last, room, false)
}

func (x Bars) html() (string, any) {
	type row struct {
		Bar
		Words               string
		Length, From, Range float64 // in percent: the length of the bar, the beginning of the interval, and its length
	}
	data := struct {
		Bars
		Rows []row
	}{Bars: x}
	for _, r := range x.Rows {
		low, value, high := x.shares(&r)
		data.Rows = append(data.Rows, row{r, r.words(), 100 * value, 100 * low, 100 * (high - low)})
	}
	return "bars", data
}

// Wilson returns the 95 % confidence interval of the probability of an event that happened in k of
// n runs. If n is 0, the interval is 0 to 1. (E. B. Wilson, "Probable inference, the law of
// succession, and statistical inference", Journal of the American Statistical Association 22,
// 1927.)
func Wilson(k, n int) (low, high float64) {
	if n == 0 {
		return 0, 1
	}
	const z = 1.959963984540054 // the 97.5 % quantile of the normal distribution
	p, m := float64(k)/float64(n), float64(n)
	centre, spread := p+z*z/(2*m), z*math.Sqrt(p*(1-p)/m+z*z/(4*m*m))
	low, high = (centre-spread)/(1+z*z/m), (centre+spread)/(1+z*z/m)
	if k == 0 {
		low = 0 // without a rounding error
	}
	if k == n {
		high = 1
	}
	return low, high
}
