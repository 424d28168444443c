package api

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
)

func ignoreFault(Fault) {}

// notTested lists documented answers that no test causes. To cause the status 500, the test makes a
// handler panic. In /metrics, the panic would end the test, because it happens on a goroutine of
// Prometheus. /v1/openapi.json calls nothing that can panic.
var notTested = []string{"GET /metrics 500", "GET /v1/openapi.json 500"}

// TestEveryDocumentedAnswer checks that each answer in openapi.json can occur, and that all answers
// match openapi.json.
func TestEveryDocumentedAnswer(t *testing.T) {
	t.Setenv("PARLEY_TEST_PANICS", t.TempDir()) // these are on purpose
	doc := loadDocument(t)
	ask := func(s *server, method, target, client, contentType, body string) {
		t.Helper()
		r := httptest.NewRequest(method, target, strings.NewReader(body))
		if method == "GET" {
			r = httptest.NewRequest(method, target, nil)
			ctx, cancel := context.WithCancel(r.Context())
			cancel() // so that a stream ends after the events that already exist
			r = r.WithContext(ctx)
		}
		r.Header.Set(headerClient, client)
		r.Header.Set("Content-Type", contentType)
		w := httptest.NewRecorder()
		s.handler().ServeHTTP(w, r)
		if err := doc.check(method, r.URL.Path, w.Code, w.Header().Get("Content-Type"), w.Body.Bytes()); err != nil {
			t.Errorf("%s %s by %q: %v", method, target, client, err)
		}
	}
	newTestServer := func(change func(*fake, *Options)) *server {
		f := newFake(t, "kyiv")
		o := Options{Identify: identifyByHeader, Chaos: ignoreFault, Limits: changedLimits(func(l *Limits) { l.Requests = 1; l.Streams = 1; l.BodyBytes = 2000 }),
			InterfaceURL: func(id string) string { return map[string]string{"london": "https://127.0.0.1:7001"}[id] }}
		f.Submit(context.Background(), terms.Move{Verb: terms.VerbPropose, Plan: "peace", Time: 1_000_000_000,
			Draft: &terms.Draft{Procedure: "plain", Terms: []terms.Setting{{Term: "truce", Value: terms.Flag(true)}}}})
		f.Submit(context.Background(), terms.Move{Verb: terms.VerbPledge, Term: "truce", Time: 1_000_000_000,
			If: &terms.Condition{Plan: "peace", Is: "adopted"}})
		o.Log = func(context.Context, uint64, int) (node.Log, error) {
			if f.broken {
				return node.Log{}, errors.New("the disk cannot be read")
			}
			entry := node.LogEntry{Index: 3, RaftTerm: 2, Kind: node.EntryMoves, Moves: []node.LogMove{{Capital: "kyiv", Number: 1, Verb: terms.VerbSay}}}
			return node.Log{Capital: "kyiv", LastIndex: 3, Entries: []node.LogEntry{entry}}, f.commandErr
		}
		if change != nil {
			change(f, &o)
		}
		return newServer(f, withDefaults(o))
	}
	bodies := map[string]string{"/v1/moves": `{"verb":"consent","plan":"peace"}`, "/v1/leader": `{"to":"london"}`,
		"/v1/chaos": `{"do":"cut","to":["london"]}`, "/v1/snapshot": "", "/v1/waiting": `{"verb":"veto","plan":"peace"}`}
	const js = "application/json"
	unavailable := func(f *fake, _ *Options) {
		f.readErr, f.commandErr, f.stats.Broken = node.ErrUnavailable, node.ErrClosed, true
		f.submit = func(terms.Move) (node.Receipt, error, bool) {
			return node.Receipt{Outcome: node.Unknown}, node.ErrNotRecorded, true
		}
	}
	for path, methods := range doc.Paths {
		target := strings.Replace(path, "{id}", "peace", 1)
		for lower := range methods {
			method, body := strings.ToUpper(lower), bodies[path]
			ask(newTestServer(nil), method, target, "kyiv", js, body)
			ask(newTestServer(nil), method, target, "stranger", js, body)
			ask(newTestServer(unavailable), method, target, "kyiv", js, body)
			ask(newTestServer(func(f *fake, _ *Options) { f.readErr, f.stats.Expelled = node.ErrExpelled, "out" }), method, target, "kyiv", js, body)
			if !slices.Contains(notTested, method+" "+path+" 500") {
				ask(newTestServer(func(f *fake, o *Options) {
					f.broken = true
					o.Chaos = func(Fault) { panic("broken") }
				}), method, target, "kyiv", js, body)
			}
			busy := newTestServer(nil)
			busy.requests.add("kyiv", 1)
			busy.streams.add("kyiv", 1)
			ask(busy, method, target, "kyiv", js, body)
			if body == "" {
				ask(newTestServer(nil), method, target+"?nonsense=1", "kyiv", js, body)
				continue
			}
			ask(newTestServer(nil), method, target, "kyiv", js, `{"nonsense":1}`)
			ask(newTestServer(nil), method, target, "kyiv", "text/plain", body)
			ask(newTestServer(nil), method, target, "kyiv", js, fmt.Sprintf(`{"verb":%q}`, strings.Repeat("x", 2000)))
			ask(newTestServer(nil), method, target, "kyiv", js, `{}`)
		}
	}
	ask(newTestServer(nil), "GET", "/v1/plans/war", "kyiv", js, "")
	ask(newTestServer(unavailable), "GET", "/v1/plans/war/seen", "kyiv", js, "")
	ask(newTestServer(func(f *fake, _ *Options) { f.readErr = node.ErrExpelled }), "GET", "/v1/plans/war/seen", "kyiv", js, "")
	ask(newTestServer(func(f *fake, o *Options) { o.Chaos = nil }), "POST", "/v1/chaos", "kyiv", js, bodies["/v1/chaos"])
	ask(newTestServer(func(f *fake, _ *Options) { f.state = terms.New(terms.Options{}) }), "GET", "/v1/charter", "kyiv", js, "")
	ask(newTestServer(nil), "GET", "/v1/events?after=99", "kyiv", js, "")
	ask(newTestServer(func(f *fake, _ *Options) { f.commandErr, f.stats.Leader = node.ErrNotLeader, "london" }), "POST", "/v1/leader", "kyiv",
		js, bodies["/v1/leader"])
	ask(newTestServer(func(f *fake, _ *Options) {
		f.submit = func(terms.Move) (node.Receipt, error, bool) {
			return node.Receipt{Outcome: node.Unknown, MayBeRecorded: true, Number: 7}, node.ErrUnknown, true
		}
	}), "POST", "/v1/moves", "kyiv", js, bodies["/v1/moves"])
	ask(newTestServer(nil), "POST", "/v1/moves", "kyiv", js, `{"verb":"say","text":"another","number":1}`)
	ask(newTestServer(unavailable), "GET", "/v1/events?after=00000000000000d4:5", "kyiv", js, "") // the history is unknown, and there is no leader to ask

	for path, methods := range doc.Paths {
		for method, op := range methods {
			for status := range op.Responses {
				if answer := strings.ToUpper(method) + " " + path + " " + status; !doc.seen[answer] && !slices.Contains(notTested, answer) {
					t.Errorf("openapi.json has the answer %s, but no request in this test got it", answer)
				}
			}
		}
	}
}

func TestRefusedRequests(t *testing.T) {
	f := newFake(t, "kyiv")
	c, srv := serve(t, f, Options{})
	for _, x := range []struct {
		method, target, client, contentType, body string
		status                                    int
		text                                      string // a part of the answer
	}{
		{"GET", "/v1/nothing", "kyiv", "", "", 404, "openapi.json"},
		{"GET", "/v2/state", "kyiv", "", "", 404, ""},
		{"DELETE", "/v1/state", "kyiv", "", "", 405, "GET"},
		{"GET", "/v1/moves", "kyiv", "", "", 405, "POST"},
		{"HEAD", "/v1/events", "kyiv", "", "", 405, ""},
		{"GET", "/v1/state?fresh=1", "kyiv", "", "", 400, "fresh"},
		{"GET", "/v1/state?consistency=eventual", "kyiv", "", "", 400, "; expected"},
		{"GET", "/v1/state?wait=2h", "kyiv", "", "", 400, "at most 1m"},
		{"GET", "/v1/state?wait=1s&wait=2s", "kyiv", "", "", 400, "duplicate parameter"},
		{"GET", "/v1/state?%zz", "kyiv", "", "", 400, ""},
		{"GET", "/v1/record?from=0", "kyiv", "", "", 400, "from"},
		{"GET", "/v1/record?limit=1001", "kyiv", "", "", 400, "1 to 1000"},
		{"GET", "/v1/events?after=-1", "kyiv", "", "", 400, "after"},
		{"POST", "/v1/moves", "london", "application/json", `{"verb":"leave"}`, 403, "Use london's API"},
		{"GET", "/v1/state", "stranger", "", "", 403, "another cluster"},
		{"GET", "/v1/health", "stranger", "", "", 200, "ok"}, // needs no certificate
		{"POST", "/v1/moves", "kyiv", "application/json", `{"verb":"say","txet":"x"}`, 400, "txet"},
		{"POST", "/v1/moves", "kyiv", "application/json", `{"verb":"say","capital":"london"}`, 400, "capital"},
		{"POST", "/v1/moves", "kyiv", "application/json", `{"verb":"say","signature":"aaaa"}`, 400, "signature"},
		{"POST", "/v1/moves", "kyiv", "application/json", `{"verb":"propose","draft":{"procedure":7}}`, 400, "draft.procedure"},
		{"POST", "/v1/moves", "kyiv", "application/json", `{"verb":"report","of":"force"}`, 400, `\"of\" has a string where a list of strings is expected`},
		{"POST", "/v1/moves", "kyiv", "application/json", `{"verb":"amend","set":{}}`, 400, `\"set\" has an object where a list of objects is expected`},
		{"POST", "/v1/moves", "kyiv", "application/json", `{"verb":"amend","set":{"buffer":"5 km"}}`, 400, `as in \"set\": [{`},
		{"POST", "/v1/moves", "kyiv", "application/json", `{"verb":"extend","for":5}`, 400, `\"for\" has a number where a string is expected`},
		{"POST", "/v1/moves", "kyiv", "application/json", `{"verb":"consent","version":1.5}`, 400, `\"version\" has 1.5 where a whole number is expected`},
		{"POST", "/v1/moves", "kyiv", "application/json", `[]`, 400, "the top level has a list where an object is expected"},
		{"POST", "/v1/moves", "kyiv", "application/json", `{"verb":"say"} {}`, 400, "unexpected text after"},
		{"POST", "/v1/moves", "kyiv", "application/json", `{"verb":`, 400, "unexpected end of JSON"},
		{"POST", "/v1/moves", "kyiv", "application/json", ``, 400, "empty"},
		{"POST", "/v1/moves", "kyiv", "application/json", `{"verb":"say","time":"tomorrow"}`, 400, "tomorrow"},
		{"POST", "/v1/moves", "kyiv", "application/json", `{"verb":"object","plan":"p","verb":"consent"}`, 400, `\"verb\" is given twice`},
		{"POST", "/v1/moves", "kyiv", "application/json", `{"verb":"object","plan":"p","VERB":"consent"}`, 400, `\"VERB\" is given twice`},
		{"POST", "/v1/moves", "kyiv", "application/json", `{"verb":"propose","draft":{"terms":[{"term":"a"}],"Terms":[]}}`, 400, `\"draft.Terms\" is given twice`},
		{"POST", "/v1/moves", "kyiv", "application/json", `{"verb":"say","text":"cut \ud83d"}`, 400, `in \"text\"`},
		{"POST", "/v1/moves", "kyiv", "application/json", "{\"verb\":\"say\",\"text\":\"\xff\"}", 400, `in \"text\": invalid UTF-8`},
		{"POST", "/v1/moves", "kyiv", "application/json", `{"verb":"propose","noconsent":true}`, 400, `: unknown field \"noconsent\""`},
		{"POST", "/v1/leader", "london", "application/json", `{"to":"kyiv","To":"oslo"}`, 400, "given twice"},
		{"POST", "/v1/leader", "london", "application/json", `{"TO":"oslo"}`, 422, "Raft non-voter"},
		{"POST", "/v1/moves", "kyiv", "application/json", `{"verb":"charter"}`, 422, "make this move automatically"},
		{"POST", "/v1/moves", "kyiv", "application/x-www-form-urlencoded", `verb=say`, 415, "application/json"},
		{"POST", "/v1/moves", "kyiv", "application/json", `"` + strings.Repeat("x", 1<<20) + `"`, 413, "1048576"},
		{"POST", "/v1/chaos", "kyiv", "application/json", `{"do":"cut"}`, 404, ""},
		{"POST", "/v1/leader", "london", "application/json", `{"to":"oslo"}`, 422, "Raft non-voter"},
		{"POST", "/v1/leader", "london", "application/json", `{"to":"rome"}`, 422, "not a member"},
	} {
		r, err := http.NewRequest(x.method, srv.URL+x.target, strings.NewReader(x.body))
		if err != nil {
			t.Fatal(err)
		}
		r.Header.Set("Content-Type", x.contentType)
		hc := clientOf(t, x.client, srv.URL).http
		if x.method == "HEAD" { // the answer has no body, so it would not match openapi.json
			r.Header.Set(headerClient, x.client)
			hc = srv.Client()
		}
		answer, err := hc.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		body, err := io.ReadAll(answer.Body)
		if err != nil || answer.StatusCode != x.status || !strings.Contains(string(body), x.text) {
			t.Errorf("%s %s by %q with the body %.80q: got %d %s, error %v; want the status %d and %q in the answer",
				x.method, x.target, x.client, x.body, answer.StatusCode, body, err, x.status, x.text)
		}
	}
	if len(f.Record()) != 1 {
		t.Errorf("after requests that must record nothing, the record has %d moves, want only the charter", len(f.Record()))
	}
	if _, err := c.Plan(within(t, testTime), "peace", node.Local); !isCode(err, CodeNotFound) {
		t.Errorf("Client.Plan for a plan that does not exist returned the error %v, want the code %s", err, CodeNotFound)
	}
}

func isCode(err error, code string) bool {
	var p *Problem
	return errors.As(err, &p) && p.Code == code
}

func TestValidateFault(t *testing.T) {
	for _, f := range []Fault{{Do: "cut"}, {Do: "slow", By: "20ms"}, {Do: "drop", Rate: 1, To: []string{"kyiv"}}, {Do: "heal"},
		{Do: "slow", By: "0s"}, {Do: "drop"}} { // the last two end a fault
		if err := f.Validate(); err != nil {
			t.Errorf("Validate of %+v returned %v, want nil", f, err)
		}
	}
	for prefix, f := range map[string]Fault{"do:": {Do: "burn"}, "by: invalid value \"1s\"": {Do: "cut", By: "1s"}, "by: invalid value \"abc\"": {Do: "cut", By: "abc"}, "by: invalid value \"\"": {Do: "slow"},
		"by: invalid value \"2h\"": {Do: "slow", By: "2h"}, "rate: invalid value 2": {Do: "drop", Rate: 2}, "rate: invalid value 0.5": {Do: "cut", Rate: 0.5}} {
		if err := f.Validate(); err == nil || !strings.HasPrefix(err.Error(), prefix) {
			t.Errorf("Validate of %+v returned %v, want an error that begins with %#q", f, err, prefix)
		}
	}
}
