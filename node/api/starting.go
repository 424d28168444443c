package api

import (
	"net/http"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
)

// Starting returns the handler for the probes of a capital that still reads its record. Such a
// capital is alive, is not ready, and has no metrics yet. See [New] for the time after that.
func Starting(capital string) http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /v1/health", func(w http.ResponseWriter, _ *http.Request) {
		_ = sendJSON(w, http.StatusOK, Health{Capital: capital, Status: "ok"}) // a Health can always be encoded
	})
	mux.Handle("GET /metrics", promhttp.HandlerFor(prometheus.NewRegistry(), promhttp.HandlerOpts{}))
	mux.HandleFunc("/", func(w http.ResponseWriter, _ *http.Request) {
		problem(http.StatusServiceUnavailable, CodeUnavailable, "%s is not ready: it is still loading its record",
			capital).retryIn(time.Second).write(w)
	})
	return mux
}
