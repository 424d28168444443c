package live

import (
	"context"
	"errors"
	"net/http"

	"github.com/parley-sim/parley/cmd/internal/web/page"
)

// Control starts a second server for the page of [ServeTyped], with the control panel. It has its own port and
// its own secret, so the address of p stays read-only. Port 0 means any free one.
//
// This package knows no commands: the handler "commands" answers POST /command and GET /choices,
// and the panel begins with start, which is encoded as JSON.
func (p *Server) Control(ctx context.Context, port int, start any, commands http.Handler) (*Server, error) {
	if p.page == nil {
		return nil, errors.New("only the page of a cluster can have controls")
	}
	readOnly := p.page.Handler()
	mux := http.NewServeMux()
	mux.Handle("POST /command", commands)
	mux.Handle("GET /choices", commands)
	mux.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
		readOnly.ServeHTTP(w, r.WithContext(page.WithPanel(r.Context(), start)))
	})
	return LocalOn(ctx, port, mux)
}
