package api

import (
	"context"
	"math"
	"net/http"
	"net/url"
	"strconv"

	"github.com/parley-sim/parley/node"
)

// log answers GET /v1/log. It never waits for another capital.
func (s *server) log(w http.ResponseWriter, r *request) error {
	most := uint64(s.opt.Limits.PageEntries)
	to, limit := r.number("to", math.MaxInt64, math.MaxInt64), r.number("limit", min(100, most), most)
	if r.err != nil {
		return r.err
	}
	log, err := s.opt.Log(r.Context(), to, int(limit))
	if err != nil {
		return err
	}
	return sendJSON(w, http.StatusOK, log)
}

// Log reads the last entries of the Raft log of the client's own capital, up to the index "to". If
// that is 0, it reads up to the end. If limit is 0, the capital chooses.
func (c *Client) Log(ctx context.Context, to uint64, limit int) (node.Log, error) {
	query := url.Values{}
	if to > 0 {
		query.Set("to", strconv.FormatUint(to, 10))
	}
	if limit > 0 {
		query.Set("limit", strconv.Itoa(limit))
	}
	return fetch[node.Log](ctx, c, http.MethodGet, c.bases[0]+"/v1/log?"+query.Encode(), nil)
}
