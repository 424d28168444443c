package host

import (
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"strings"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
	"go.uber.org/zap"

	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/node/support/textfile"
)

// progressInterval is the time between two log messages while a capital reads its record.
const progressInterval = 2 * time.Second

// startup is what probes and the log need while a capital reads its record, which can take longer
// than a liveness probe waits.
type startup struct {
	moves  atomic.Int64                 // how many moves were read
	probes atomic.Pointer[http.Handler] // answers the probes; api.Starting until the capital runs
}

// serveProbes opens the port for liveness, readiness and metrics, if Config.Probes is set.
func (h *Host) serveProbes() error {
	address := h.config.Probes
	if address == "" {
		return nil
	}
	if strings.HasPrefix(address, ":") { // as in ":9090": then only this machine may connect
		address = "127.0.0.1" + address
	}
	listener, err := listen("the service for liveness, readiness and metrics", address, `with --probes, or with "probes" in config.json`)
	if err != nil {
		return err
	}
	h.log.Info("liveness, readiness and metrics are served without TLS", zap.Stringer("address", listener.Addr()))
	starting := api.Starting(h.config.Capital)
	h.startup.probes.Store(&starting)
	h.serveOn(listener, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { (*h.startup.probes.Load()).ServeHTTP(w, r) }))
	return nil
}

// logProgress logs regularly how far the record was read, until the result is called.
func (h *Host) logProgress() (stop func()) {
	done, began := make(chan struct{}), time.Now()
	h.work.Go(func() {
		for {
			select {
			case <-done:
				return
			case <-time.After(progressInterval):
				h.log.Info(fmt.Sprintf("this node is still reading its record: %d moves after %v",
					h.startup.moves.Load(), textfile.Duration(time.Since(began).Round(time.Second))))
			}
		}
	})
	return func() { close(done) }
}

// metrics returns the metrics about the capital's files.
func (h *Host) metrics(id *identity.Identity) prometheus.Gatherer {
	registry, own := prometheus.NewRegistry(), prometheus.Labels{"capital": h.config.Capital}
	gauge := func(name, help string, value func() int64) {
		promauto.With(registry).NewGaugeFunc(prometheus.GaugeOpts{Name: name, Help: help, ConstLabels: own},
			func() float64 { return float64(value()) })
	}
	gauge("parley_ca_end_timestamp_seconds", "When the certificate of this node's issuing CA expires, in Unix time.",
		func() int64 { return id.Issuer().NotAfter.Unix() })
	promauto.With(registry).NewCounterFunc(prometheus.CounterOpts{Name: "parley_storage_errors_total", ConstLabels: own,
		Help: "Writes to the disk that have failed. One that hangs counts once every " + storage.HangTime.String() + "."},
		func() float64 { return float64(h.node.StorageErrors()) })
	if !h.options.Memory {
		gauge("parley_data_bytes", "Size of the files in the data directory.",
			func() int64 { return folderSize(h.config.DataFolder()) })
	}
	return registry
}

// folderSize returns the bytes of all files in and below a folder that can be read.
func folderSize(folder string) (bytes int64) {
	_ = fs.WalkDir(os.DirFS(folder), ".", func(_ string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			if info, err := d.Info(); err == nil { // Raft may have removed a snapshot meanwhile
				bytes += info.Size()
			}
		}
		return nil
	})
	return bytes
}
