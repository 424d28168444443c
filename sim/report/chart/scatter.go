package chart

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/parley-sim/parley/sim/text"
)

// Scatter is a chart of points on two axes. On each axis, a line shows a limit, such as the lowest
// score that a party accepts. The area above both limits is shaded.
type Scatter struct {
	Title  string
	About  string // a remark, written below the chart
	X, Y   Axis
	Area   string // what the shaded area means, such as "enough points for both capitals"
	Series []Series
}

// Axis is an axis of a [Scatter].
type Axis struct {
	Name      string  // what it measures
	Limit     float64 // the number at which a line crosses the whole chart
	LimitName string  // what this line means, such as "the lowest score that Kyiv accepts"
}

// Series is a group of points with the same mark. Later series are drawn over earlier ones.
type Series struct {
	Name   string
	Points []Point
}

// Point is a point with an optional label.
type Point struct {
	X, Y  float64
	Label string
}

// marks are the characters for the series. With them, the chart can be read without colours.
var marks = [len(colours)]string{"•", "o", "*", "+", "x", "#", "@", "%"}

// scale has the lowest and the highest number that an axis shows.
type scale struct{ low, high float64 }

// at returns where a number lies on the axis: 0 is the low end, and 1 is the high end. A number
// beyond an end lies at this end.
func (a scale) at(v float64) float64 { return min(max((finite(v)-a.low)/(a.high-a.low), 0), 1) }

// scaleFor returns a scale from the lowest to the highest of these numbers, with a small margin.
func scaleFor(all []float64) scale {
	a := scale{math.Inf(1), math.Inf(-1)}
	for _, v := range all {
		a.low, a.high = min(a.low, finite(v)), max(a.high, finite(v))
	}
	margin := (a.high - a.low) * 0.04
	if most := max(math.Abs(a.low), math.Abs(a.high)); margin <= most*1e-9 { // all numbers are the same
		margin = max(most/10, 1)
	}
	return scale{a.low - margin, a.high + margin}
}

// scales returns the scales of the two axes.
func (x *Scatter) scales() (ax, ay scale) {
	xs, ys := []float64{x.X.Limit}, []float64{x.Y.Limit}
	for _, s := range x.Series {
		for _, p := range s.Points {
			xs, ys = append(xs, p.X), append(ys, p.Y)
		}
	}
	return scaleFor(xs), scaleFor(ys)
}

// plotHeight is the height of the chart on a terminal, in lines, without the axis below it.
const plotHeight = 16

func (x Scatter) text(p *text.Page) {
	ax, ay := x.scales()
	ticks := [plotHeight]string{0: formatNumber(ay.high), plotHeight - 1: formatNumber(ay.low)}
	left := max(len(ticks[0]), len(ticks[plotHeight-1]))
	room := min(p.Width-left-3, 70)
	column := func(v float64) int { return int(ax.at(v)*float64(room-1) + 0.5) }
	row := func(v float64) int { return int((1-ay.at(v))*float64(plotHeight-1) + 0.5) }
	var grid [plotHeight][]string
	for i := range grid {
		grid[i] = make([]string, room)
		for j := range grid[i] {
			switch {
			case i == row(x.Y.Limit):
				grid[i][j] = "┈"
			case j == column(x.X.Limit):
				grid[i][j] = "┊"
			case i < row(x.Y.Limit) && j > column(x.X.Limit):
				grid[i][j] = "░"
			default:
				grid[i][j] = " "
			}
		}
	}
	for n, s := range x.Series {
		for _, q := range s.Points {
			grid[row(q.Y)][column(q.X)] = p.Coloured(colours[n%len(marks)], marks[n%len(marks)])
		}
	}
	p.Para(Plain, "", "", x.Title)
	p.Para(Faint, "", "", "↑ "+x.Y.Name)
	for i := range grid {
		p.Line(text.Pad(ticks[i], left, true) + " │" + strings.Join(grid[i], ""))
	}
	indent, low, high := strings.Repeat(" ", left+2), formatNumber(ax.low), formatNumber(ax.high)
	p.Line(indent[1:] + "└" + strings.Repeat("─", room))
	p.Line(indent + low + strings.Repeat(" ", max(1, room-len(low)-len(high))) + high)
	p.Para(Faint, indent+"→ ", indent+"  ", x.X.Name)
	for i, s := range x.Series {
		p.Para(Plain, marks[i%len(marks)]+" ", "  ", text.OneLine(s.Name))
	}
	p.Para(Plain, "┊ ", "  ", x.X.LimitName)
	p.Para(Plain, "┈ ", "  ", x.Y.LimitName)
	p.Para(Plain, "░ ", "  ", x.Area)
	p.Para(Faint, "", "", x.About)
}

// The width and the height of the chart on the page, in units of its SVG image, without the margins
// for the axes. The page's template has the same numbers.
const plotX, plotY = 636.0, 378.0

// Below the chart, the page lists at most maxTablePoints points in a table. In the chart, the
// points of a series have labels only if the series has at most maxPointLabels points.
const maxTablePoints, maxPointLabels = 200, 12

// svgPoint is a point on the page.
type svgPoint struct {
	X, Y  float64 // its distance from the left and the upper edge of the chart, in units of the SVG image
	Mark  int     // the number of its symbol, which is the same for all points of a series
	Name  string  // shown while the pointer is on the point: its label and its two numbers
	Label string  // written beside the point, if its series has only a few points
}

// html returns the name of the HTML template for this chart, and the data for the template.
func (x Scatter) html() (string, any) {
	ax, ay := x.scales()
	px := func(v float64) float64 { return math.Round(ax.at(v) * plotX) }
	py := func(v float64) float64 { return math.Round((1 - ay.at(v)) * plotY) }
	d := struct {
		Scatter
		LimitX, LimitY, AreaWidth float64            // the places of the two limits and the width of the shaded area, in units of the SVG image
		XTicks, YTicks            map[float64]string // numbers beside an axis, by their distance from its left or upper end
		Points                    []svgPoint
		Table                     Table
	}{Scatter: x, LimitX: px(x.X.Limit), LimitY: py(x.Y.Limit), AreaWidth: plotX - px(x.X.Limit), XTicks: ax.ticks(px), YTicks: ay.ticks(py), Table: x.table()}
	for n, s := range x.Series {
		for _, p := range s.Points {
			q := svgPoint{X: px(p.X), Y: py(p.Y), Mark: n % len(marks), Name: fmt.Sprintf("%s (%s, %s)", p.Label, formatNumber(p.X), formatNumber(p.Y))}
			if len(s.Points) <= maxPointLabels {
				q.Label = p.Label
			}
			d.Points = append(d.Points, q)
		}
	}
	return "scatter", d
}

// table returns the points as a table. The last series comes first, since it is the most important
// one.
func (x *Scatter) table() Table {
	t := Table{Head: []string{"", "", x.X.Name, x.Y.Name}, Right: []bool{false, false, true, true}}
	for _, s := range slices.Backward(x.Series) {
		for _, p := range s.Points {
			t.Rows = append(t.Rows, []string{s.Name, p.Label, formatNumber(p.X), formatNumber(p.Y)})
		}
	}
	if more := len(t.Rows) - maxTablePoints; more > 0 {
		t.Rows = append(t.Rows[:maxTablePoints], []string{"and " + text.Count(more, "more point")})
	}
	return t
}

// ticks returns the round numbers that are written along an axis, in steps of 1, 2 or 5 times a
// power of ten. The key of each number is its place on the page, which the function place returns.
func (a scale) ticks(place func(v float64) float64) map[float64]string {
	rough := (a.high - a.low) / 6
	unit := math.Pow(10, math.Floor(math.Log10(rough)))
	step := unit * 10
	for _, m := range []float64{5, 2, 1} {
		if unit*m >= rough {
			step = unit * m
		}
	}
	all := map[float64]string{}
	for i := math.Ceil(a.low / step); i*step <= a.high; i++ {
		all[place(i*step)] = formatNumber(i * step)
	}
	return all
}
