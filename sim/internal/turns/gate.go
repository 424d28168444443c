package turns

import "sync/atomic"

// gate holds the goroutines that pass while it is shut. The zero value is open.
type gate struct{ opened atomic.Pointer[chan struct{}] }

func (g *gate) shut() { g.opened.Store(new(make(chan struct{}))) }

func (g *gate) open() { close(g.take()) }

// take opens the gate for those who come later. Those who wait go on when the channel is closed.
func (g *gate) take() chan struct{} { return *g.opened.Swap(nil) }

// pass returns when the gate is open, and reports whether it had to wait.
func (g *gate) pass() (waited bool) {
	opened := g.opened.Load()
	if opened != nil {
		<-*opened
	}
	return opened != nil
}
