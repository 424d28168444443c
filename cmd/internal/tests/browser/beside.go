package browser

import "github.com/chromedp/chromedp"

// Beside opens an address in another tab of the same browser, and waits until the page is ready.
// The two tabs share their cookies and connections.
func (p *Tab) Beside(address string) *Tab {
	p.t.Helper()
	ctx, end := chromedp.NewContext(p.ctx)
	p.t.Cleanup(end)
	tab := &Tab{t: p.t, ctx: ctx, timer: p.timer}
	Do(tab, chromedp.Navigate(address))
	tab.Await(`document.documentElement.dataset.ready === "yes"`)
	return tab
}
