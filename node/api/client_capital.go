package api

import (
	"context"
	"errors"
	"fmt"
	"net/http"

	"github.com/parley-sim/parley/node/terms"
)

// errOtherCapital says that a move names a capital for which the client cannot submit.
var errOtherCapital = errors.New("api: a client cannot submit a move for another capital")

// checkCapital returns an error if a move names another capital than the client's own, or if the
// client cannot find that out. The node cannot check this, because a request names no capital.
func (c *Client) checkCapital(ctx context.Context, move *terms.Move) error {
	if move.Capital == "" {
		return nil
	}
	own, err := c.ownCapital(ctx)
	if err != nil || move.Capital == own {
		return err
	}
	return fmt.Errorf("%w: the move names %q, but the client submits to the node of %q. Use a client of the capital that makes the move",
		errOtherCapital, move.Capital, own)
}

// ownCapital returns the id of the capital that receives the client's moves. It remembers the first
// answer. Nodes of every release report their status without a quorum.
func (c *Client) ownCapital(ctx context.Context) (string, error) {
	if known := c.capital.Load(); known != nil {
		return *known, nil
	}
	type identity struct {
		Capital string `json:"capital"`
	}
	status, err := fetch[identity](ctx, c, http.MethodGet, c.bases[0]+"/v1/status", nil)
	if err != nil {
		return "", err
	}
	if status.Capital == "" {
		return "", fmt.Errorf("api: the status of %s names no capital. Check the node's address", c.bases[0])
	}
	c.capital.Store(&status.Capital)
	return status.Capital, nil
}
