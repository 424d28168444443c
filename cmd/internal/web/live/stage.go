package live

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"

	"github.com/parley-sim/parley/cmd/internal/teaching/stage"
)

// maxPress is the size in bytes of the largest click that is read. It comes with its address.
const maxPress = 64 << 10

// StageWithProgress starts a server for the stage: Raft nodes that a lecturer moves one click at a time. Each open page
// has nodes of its own. It keeps the progress in the puzzles in a file, which need not exist yet, unless its name is empty.
func StageWithProgress(ctx context.Context, page func(io.Writer) error, file string) (*Server, error) {
	return start(ctx, func(ctx context.Context, work *sync.WaitGroup) (http.Handler, error) {
		house := &stage.House{}
		work.Go(func() {
			<-ctx.Done()
			house.Close()
		})
		mux := http.NewServeMux()
		mux.HandleFunc("GET /{$}", func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", "text/html; charset=utf-8")
			_ = page(w) // an error means that the browser has closed the connection
		})
		mux.Handle("POST /press", answering(maxPress, house.Ask))
		mux.Handle("POST /progress", answering(maxProgress, (&progressFile{path: file, house: house}).merge))
		return mux, nil
	})
}

// AddressIn returns what follows "#stage=" in the page's address for a scene, a puzzle or a copied link.
// It fails unless the page can open that.
func AddressIn(link string) (string, error) {
	const puzzleList = "puzzles"
	address := strings.TrimSpace(link)
	if _, fragment, isLink := strings.Cut(address, "#stage="); isLink {
		address = fragment
	}
	address = strings.TrimRight(address, ".")
	if address == puzzleList || stage.HasScene(address) {
		return address, nil
	}
	if scene, _, _ := strings.Cut(address, "."); stage.HasScene(scene) {
		return address, stage.CheckAddress(address)
	}
	var menu []string
	for _, s := range stage.Scenes() {
		menu = append(menu, s.ID)
	}
	return "", fmt.Errorf("unknown scene %.40q (available: %s, %s)", address, strings.Join(menu, ", "), puzzleList)
}

// answering serves a function whose questions have at most limit bytes.
func answering[Answer any](limit int64, ask func([]byte) (Answer, error)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		var answer any
		data, err := io.ReadAll(http.MaxBytesReader(w, r.Body, limit))
		if err == nil {
			answer, err = ask(data)
		}
		if err != nil {
			answer = line{Error: err.Error()}
		}
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(answer)
	}
}
