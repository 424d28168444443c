package web_test

import (
	"bytes"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

// TestTunnelThatHoldsBack follows a class through a proxy that passes an answer on only when it has
// ended.
func TestTunnelThatHoldsBack(t *testing.T) {
	s := newFakeServer(t)
	to, _ := url.Parse(s.URL)
	tunnel := httptest.NewServer(&httputil.ReverseProxy{ErrorLog: log.New(io.Discard, "", 0), Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(to) },
		ModifyResponse: func(r *http.Response) error {
			whole, err := io.ReadAll(r.Body)
			r.Body = io.NopCloser(bytes.NewReader(whole))
			return err
		}})
	t.Cleanup(func() {
		tunnel.CloseClientConnections()
		tunnel.Close()
	})
	p := browser.Open(t, tunnel.URL+"/4271", 390, 844, false)
	for _, points := range []int{44, 45} {
		s.change("seat", func(state object) { valueAt(state, "sheet").(object)["points"] = points })
		p.Await(fmt.Sprintf(`document.querySelector(".n").textContent === "%d"`, points))
	}
	click(p, ".acts .btn", "Accept")
	s.awaitRequest("/seat/answer")
}

// TestSeatWithoutVote also has no brief and no score sheet.
func TestSeatWithoutVote(t *testing.T) {
	s := newFakeServer(t)
	s.change("seat", func(state object) {
		valueAt(state, "text").(object)["noVote"], state["brief"] = "South does not vote.", object{"common": "", "own": ""}
		for _, key := range []string{"sheet", "limits", "draft"} {
			delete(state, key)
		}
	})
	p := openOnPhone(t, s, "/4271")
	p.Await(`document.querySelector(".acts").textContent === "South does not vote."`)
	click(p, "[data-tab=brief]")
	p.Await(`document.querySelector(".body").textContent.includes("no brief") && !document.querySelector(".body .card")`)
}

// setMachines gives the wall's first room n machines, of which the first leads and the second is down.
func setMachines(s *fakeServer, n int) {
	var machines []any
	for i := range n {
		m := object{"id": fmt.Sprint(i), "name": fmt.Sprint("Harbour ", i), "votes": true, "up": i != 1, "leader": i == 0, "role": "follower", "term": 3, "last": 14, "commit": 12}
		if i < 2 {
			m["role"] = []string{"leader", "down"}[i]
		}
		machines = append(machines, m)
	}
	line := object{"minute": 12, "text": "Harbour 0's node is elected leader in Raft term 3."}
	s.states["wall"]["machines"] = []any{object{"room": 1, "headline": "Harbour 0 leads.", "reason": "Voting nodes running: 4 of 5. The quorum is 3.",
		"machines": machines, "lines": []any{object{"a": "2", "b": "3", "cut": true}}, "story": []any{line, line, line}}}
}

func TestMachinesOnTheWall(t *testing.T) {
	s := newFakeServer(t)
	setMachines(s, 5)
	p := openOnPhone(t, s, "/wall")
	browser.Do(p, chromedp.KeyEvent("m"))
	p.Await(`document.querySelector("h1").textContent === "Harbour 0 leads." && document.querySelectorAll(".node.down").length === 1 &&
		document.querySelector("tbody tr").textContent === "Harbour 0leader31412"`)
}
