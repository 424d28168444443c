package live

import (
	"context"
	"fmt"
	"net/http"
	"sync"

	"github.com/parley-sim/parley/cmd/internal/web/page"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/support/advice"
)

// Page shows a running conference at a capital's own HTTP interface, for browsers that have a
// certificate of the conference. Before the first request, it is not connected to the conference.
type Page struct {
	config *host.Config
	ctx    context.Context // ends at Close
	stop   context.CancelFunc
	work   sync.WaitGroup // the goroutines that update the page

	mu     sync.Mutex   // protects client and inner
	client *host.Client // nil until it is connected to the conference
	inner  http.Handler // serves the page; nil until client is set
}

// NewPage returns the page that a capital shows at its own interface. The caller must call Close.
func NewPage(config *host.Config) *Page {
	p := &Page{config: config}
	p.ctx, p.stop = context.WithCancel(context.Background())
	return p
}

// ServeHTTP answers a request. Package api has already checked the certificate of the browser.
func (p *Page) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	inner, err := p.open()
	if err != nil {
		http.Error(w, fmt.Sprintf("the page cannot be shown now: %v. Reload the page later", err), http.StatusServiceUnavailable)
		return
	}
	ctx, cancel := context.WithCancel(r.Context())
	defer cancel()
	defer context.AfterFunc(p.ctx, cancel)() // Close also ends the streams of events that are still open
	inner.ServeHTTP(w, r.WithContext(ctx))
}

// open returns the handler of the page. If the page is not connected to the conference yet, open
// connects it.
func (p *Page) open() (http.Handler, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.inner != nil || p.ctx.Err() != nil {
		return p.inner, p.ctx.Err()
	}
	charter, err := p.config.LoadCharter()
	if err != nil {
		return nil, err
	}
	c, err := p.config.Client()
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(p.ctx, pollTimeout)
	defer cancel()
	if _, err := c.OwnInterface().Status(ctx); err != nil {
		c.Close()
		return nil, err
	}
	inner, err := show(p.ctx, c, page.NewLive(charter), page.Typed{Flags: advice.Flag("data", p.config.Folder())}, &p.work)
	if err != nil {
		c.Close()
		return nil, err
	}
	p.client, p.inner = c, inner
	return inner, nil
}

// Close disconnects the page from the conference, and waits until that is done.
func (p *Page) Close() {
	if p == nil {
		return
	}
	p.stop()
	p.mu.Lock()
	defer p.mu.Unlock()
	p.work.Wait()
	if p.client != nil {
		p.client.Close()
	}
}
