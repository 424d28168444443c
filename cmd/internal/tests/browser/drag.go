package browser

import (
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
)

// Mouse moves the mouse to a point of the window while its button is down, presses it there, or releases it.
func (p *Tab) Mouse(what input.DispatchMouseEventType, point [2]float64) {
	p.t.Helper()
	event := input.DispatchMouseEventParams{Type: what, X: point[0], Y: point[1], Button: input.MouseButtonLeft, ClickCount: 1}
	if what != input.DispatchMouseEventTypeMouseReleased {
		event.Buttons = 1
	}
	call(p, input.DispatchMouseEvent, event)
}

// Swipe puts a finger on a point of the window, moves it to another in small steps, and lifts it.
// As on a phone, the browser decides whether that scrolls the page.
func (p *Tab) Swipe(from, to [2]float64) {
	p.t.Helper()
	call(p, emulation.SetTouchEmulationEnabled, emulation.SetTouchEmulationEnabledParams{Enabled: true})
	touch := func(what input.DispatchTouchEventType, points ...*input.TouchPoint) {
		call(p, input.DispatchTouchEvent, input.DispatchTouchEventParams{Type: what, TouchPoints: points})
	}
	touch(input.DispatchTouchEventTypeTouchStart, &input.TouchPoint{X: from[0], Y: from[1]})
	const steps = 8
	for i := 1; i <= steps; i++ {
		share := float64(i) / steps
		x, y := from[0]+(to[0]-from[0])*share, from[1]+(to[1]-from[1])*share
		touch(input.DispatchTouchEventTypeTouchMove, &input.TouchPoint{X: x, Y: y})
	}
	touch(input.DispatchTouchEventTypeTouchEnd, []*input.TouchPoint{}...)
}
