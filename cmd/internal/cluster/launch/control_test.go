package launch

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
)

func allow(context.Context) error { return nil }

func post(c *Control, request string) *httptest.ResponseRecorder {
	w := httptest.NewRecorder()
	c.serveCommand(w, httptest.NewRequest("POST", "/command", strings.NewReader(request)))
	return w
}

func TestRefusedRequestsRunNothing(t *testing.T) {
	replaced := func(context.Context) error { return errors.New("the cluster has been replaced") }
	c := newControl("talks", replaced, func(args []string) (commandResult, error) {
		t.Errorf("ran %q", args)
		return commandResult{}, nil
	})
	large := `{"verb":"veto","subject":"` + strings.Repeat("x", maxRequest) + `"}`
	for _, x := range []struct {
		request, want string
		status        int
	}{
		{`{"verb":"down"}`, `cannot run "down"`, 403},
		{`{"verb":"--help"}`, "cannot run", 403},
		{`{"verb":"propose","flags":[["from","a.yaml"]]}`, `flag "from"`, 403},
		{`{"verb":"heal","flags":[["data","other"]]}`, `flag "data"`, 403},
		{`{"verb":"heal","flags":[["api","x"]]}`, `flag "api"`, 403},
		{`{"verb":"heal","flags":[["as=x","y"]]}`, `flag "as=x"`, 403},
		{`{"verb":"veto","subject":"a\u0000"}`, "control character", 403},
		{`{"verb":"amend","flags":[["set","a=\u001b"]]}`, "control character", 403},
		{`{"verb":"heal"} {}`, "cannot be read", 400},
		{large, "larger than 16 KiB", 413},
		{`{"verb":"heal"}`, "has been replaced", 409},
	} {
		w := post(c, x.request)
		isText := strings.HasPrefix(w.Header().Get("Content-Type"), "text/plain")
		if w.Code != x.status || !isText || !strings.Contains(w.Body.String(), x.want) {
			t.Errorf("%.60s: got %d %q, want %d and %q in plain text", x.request, w.Code, w.Body, x.status, x.want)
		}
	}
}

func TestWaitingMovesBlockNoRepair(t *testing.T) {
	started, release := make(chan struct{}, maxUnderWay+2), make(chan struct{})
	c := newControl("talks", allow, func(args []string) (commandResult, error) {
		if slices.Contains(args, "waits") {
			started <- struct{}{}
			<-release
		}
		return commandResult{}, nil
	})
	var moves sync.WaitGroup
	for range maxUnderWay {
		moves.Go(func() { post(c, `{"verb":"consent","subject":"waits"}`) })
		<-started
	}
	for verb, want := range map[string]int{"consent": 429, "skip": 429, "heal": 200, "restart": 200} {
		if w := post(c, `{"verb":"`+verb+`"}`); w.Code != want {
			t.Errorf("%s: got %d %q, want %d", verb, w.Code, w.Body, want)
		}
	}
	close(release)
	moves.Wait()
	if w := post(c, `{"verb":"consent"}`); w.Code != http.StatusOK {
		t.Errorf("after the moves have ended: got %d %q", w.Code, w.Body)
	}
}
