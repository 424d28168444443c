//go:build !js && !short

package stage_test

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/teaching/stage"
	"github.com/parley-sim/parley/cmd/internal/web/live"
)

// Package live imports package stage, so only this external test can start its server.
func init() {
	stage.Serve = func(t *testing.T) func([]byte) (*stage.Answer, error) {
		server, err := live.StageWithProgress(t.Context(), func(io.Writer) error { return nil }, "")
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(server.Close)
		return func(question []byte) (a *stage.Answer, err error) {
			response, err := http.Post(server.Address+"press", "application/json", bytes.NewReader(question))
			if err != nil {
				return nil, err
			}
			defer response.Body.Close()
			err = json.NewDecoder(response.Body).Decode(&a)
			return a, err
		}
	}
}
