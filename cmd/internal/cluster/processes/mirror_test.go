package processes

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/terms"
)

// TestMoveNumberWithoutAnswer checks that Submit returns the number of a move even if the answer to
// the move is lost. Here, another capital has already applied the move.
func TestMoveNumberWithoutAnswer(t *testing.T) {
	c := &capital{}
	c.number.Store(4)
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		raise(&c.number, 5) // as process.apply does when another capital has applied move 5
		panic(http.ErrAbortHandler)
	}))
	defer server.Close()
	p := &process{cluster: &cluster{}, capital: c, client: api.NewClient(server.Client(), server.URL)}
	p.awake.Store(newWakingTime())
	receipt, err := p.Submit(t.Context(), terms.Move{Verb: terms.VerbSay, Text: "so"}, time.Second)
	if !errors.Is(err, node.ErrUnknown) || !receipt.MayBeRecorded || receipt.Number != 5 {
		t.Errorf("got the receipt %+v and the error %v, want a move that may be recorded, with the number 5 and the error %v", receipt, err, node.ErrUnknown)
	}
}
