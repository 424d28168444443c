package api

import (
	"context"
	"crypto/tls"
	"net/http"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
)

// server serves one capital's interface.
type server struct {
	capital  Capital
	opt      Options
	meters   *meters         // the metrics of the capital
	requests *requestCounter // the pending requests, without streams
	streams  *requestCounter // the open streams
	atStart  node.Stats      // with Options.Restarted: the log that the earlier process has left
	texts    textsSeen       // which versions of the plans the capital has seen
	order    moveOrder       // when the capital gave its moves
}

// access says who may use a route.
type access uint8

const (
	anyone      access = iota // every client
	anyCapital                // a client with the certificate of a member, or of this capital
	anyMember                 // like anyCapital, but an expelled capital is refused at its own interface, too
	thisCapital               // a client with this capital's certificate
)

// route is one method of one path. If method is "", the route accepts every method.
type route struct {
	method, path string
	access       access
	handle       func(w http.ResponseWriter, r *request) error
	parameters   []string // the parameters that the query can have; any other parameter is an error. If the list is nil, the query is not checked
	streams      bool     // the answer takes long, so the request counts for Limits.Streams instead of Limits.Requests
}

// routes lists all routes except those of the web page. Each listed route is in openapi.json.
func (s *server) routes() []route {
	wait, read := []string{"wait"}, []string{"consistency", "wait"}
	list := []route{
		{method: "POST", path: "/v1/moves", access: thisCapital, handle: s.submit, parameters: wait},
		{method: "POST", path: "/v1/waiting", access: thisCapital, handle: s.waiting, parameters: []string{}},
		{method: "GET", path: "/v1/state", access: anyCapital, handle: s.state, parameters: read},
		{method: "GET", path: "/v1/capitals", access: anyCapital, handle: s.capitals, parameters: read},
		{method: "GET", path: "/v1/plans", access: anyCapital, handle: s.plans, parameters: read},
		{method: "GET", path: "/v1/plans/{id}", access: anyCapital, handle: s.plan, parameters: []string{"shown", "consistency", "wait"}},
		{method: "GET", path: "/v1/plans/{id}/seen", access: thisCapital, handle: s.seen, parameters: []string{"waited", "wait"}},
		{method: "GET", path: "/v1/terms", access: anyCapital, handle: s.terms, parameters: read},
		{method: "GET", path: "/v1/pledges", access: anyCapital, handle: s.pledges, parameters: read},
		{method: "GET", path: "/v1/charter", access: anyCapital, handle: s.charter, parameters: read},
		{method: "GET", path: "/v1/record", access: anyCapital, handle: s.record, parameters: []string{"from", "limit", "consistency", "wait"}},
		{method: "GET", path: "/v1/events", access: anyCapital, handle: s.events, parameters: []string{"after"}, streams: true},
		{method: "GET", path: "/v1/status", access: anyCapital, handle: s.status, parameters: []string{"reach"}},
		{method: "GET", path: "/v1/openapi.json", access: anyCapital, handle: s.openapi},
		{method: "GET", path: "/v1/health", access: anyone, handle: s.health},
		{method: "GET", path: "/v1/ready", access: anyone, handle: s.ready},
		{method: "GET", path: "/metrics", access: anyCapital, handle: s.metrics},
		{method: "POST", path: "/v1/leader", access: anyMember, handle: s.leader, parameters: wait},
		{method: "POST", path: "/v1/snapshot", access: thisCapital, handle: s.snapshot, parameters: wait},
		{method: "GET", path: "/v1/backup", access: anyCapital, handle: s.backup, parameters: read, streams: true},
	}
	if s.opt.Log != nil {
		list = append(list, route{method: "GET", path: "/v1/log", access: anyCapital, handle: s.log, parameters: []string{"to", "limit"}})
	}
	if s.opt.Chaos != nil {
		list = append(list, route{method: "POST", path: "/v1/chaos", access: thisCapital, handle: s.chaos})
	}
	return list
}

// New returns two handlers. The first one serves the whole interface of a capital. The second one
// serves only /v1/health, /v1/ready and /metrics, to every client. It is for a port without TLS,
// because programs that watch a machine usually have no certificate. Serve both with [Serve], which
// also limits connections.
func New(capital Capital, o Options) (all, probes http.Handler) {
	s := newServer(capital, o)
	return s.handler(), s.serveRoutes([]route{
		{method: "GET", path: "/v1/health", access: anyone, handle: s.health},
		{method: "GET", path: "/v1/ready", access: anyone, handle: s.ready},
		{method: "GET", path: "/metrics", access: anyone, handle: s.metrics},
	}, "unknown path; this port has /v1/health, /v1/ready and /metrics")
}

func newServer(capital Capital, o Options) *server {
	s := &server{capital: capital, opt: o, requests: &requestCounter{byClient: map[string]int{}}, streams: &requestCounter{byClient: map[string]int{}}}
	s.order.since, s.order.nos = time.Now(), map[subject]givenNo{}
	if o.Restarted {
		s.atStart = capital.Stats()
	}
	s.meters = newMeters(capital, s.streams, &o)
	return s
}

// handler returns an http.Handler for all paths of the interface and, if Options.Page is set, for
// the web page.
func (s *server) handler() http.Handler {
	mux := s.serveRoutes(s.routes(), "unknown path; /v1/openapi.json lists all paths")
	if s.opt.Page != nil {
		page := http.StripPrefix("/page", s.opt.Page)
		handle := func(w http.ResponseWriter, r *request) error {
			page.ServeHTTP(w, r.Request)
			return nil
		}
		mux.Handle("GET /page/{$}", s.guard(route{path: "/page/", access: anyCapital, handle: handle}))
		mux.Handle("GET /page/events", s.guard(route{path: "/page/events", access: anyCapital, streams: true, handle: handle}))
		mux.Handle("GET /{$}", http.RedirectHandler("/page/", http.StatusSeeOther))
	}
	return mux
}

// serveRoutes returns a handler for the routes. The parameter unknownPath is the text of the error
// for other paths.
func (s *server) serveRoutes(list []route, unknownPath string) *http.ServeMux {
	mux := http.NewServeMux()
	for _, r := range list {
		mux.Handle(r.path, s.guard(r))
	}
	mux.Handle("/", s.guard(route{path: "other", access: anyone, handle: func(http.ResponseWriter, *request) error {
		return problem(http.StatusNotFound, CodeNotFound, "%s", unknownPath)
	}}))
	return mux
}

// Capital is the part of [node.Node] that this package uses.
type Capital interface {
	ID() string
	Submit(ctx context.Context, move terms.Move) (node.Receipt, error)
	Read(ctx context.Context, c node.Consistency, f func(*terms.State)) (uint64, error)
	ReadExclusive(ctx context.Context, c node.Consistency, f func(*terms.State)) (uint64, error)
	Moves() record.Moves
	Changed() <-chan struct{}
	Stats() node.Stats
	TransferLeadership(ctx context.Context, to string) error
	Snapshot(ctx context.Context) error
	Backup(ctx context.Context, c node.Consistency) (*record.Backup, error)
}

// Options are the settings of the interface. Page, Chaos, Reach, Gather, SetAside, SetAsideUnread, Unsaved and
// Unrepaired can be nil.
type Options struct {
	// Identify returns the capital in the certificate of a request's client. If it returns an
	// error, the client can use only the routes that need no certificate, such as /v1/health.
	Identify func(*http.Request) (capital string, err error)

	// IsOwnCertificate reports whether a client has the certificate that the capital itself uses. Only
	// such a client can make moves. If it is nil, every certificate of the capital counts.
	IsOwnCertificate func(*tls.ConnectionState) bool

	// Clock returns the time for moves that have none. But if the last move in the record has a
	// later time, the new move gets that time.
	Clock func() terms.Instant

	// AnswerUnseen lets a consent without a version go to whatever text the plan has when the move is
	// recorded. It is for scripts, which decide for all capitals at once.
	AnswerUnseen bool

	// Restarted says that an earlier process has served this capital. A consent with a number may
	// then be one that was given before the restart.
	Restarted bool

	// Feed has the Raft events that GET /v1/events sends, such as a change of the leader. To fill
	// it, set node.Config.Observe to Feed.Observe. Each start of the capital needs a new Feed.
	Feed *Feed

	// InterfaceURL returns the base URL of a capital's interface, or "" if it is not known. It is
	// sometimes called while the state is locked, so it must not call the methods of Capital.
	InterfaceURL func(capital string) string

	// Reach tries the lines to some capitals, for GET /v1/status?reach=a,b.
	Reach func(ctx context.Context, capitals []string) Reach

	// Log reads the node's Raft log: see [node.Node.Log]. If it is nil, there is no /v1/log.
	Log func(ctx context.Context, to uint64, limit int) (node.Log, error)

	// SkippedSeconds returns how far a simulated fault has set the capital's clock ahead. It can be nil.
	SkippedSeconds func() int64

	// Ending returns an error if the capital is about to end. Then every request is refused. It can be nil.
	Ending func() error

	CertificateUntil func() time.Time      // when the capital's certificate ends
	Unsaved          func() string         // see Status.Unsaved
	SetAside         func() []SetAside     // see Status.SetAside
	SetAsideUnread   func() []string       // see Status.SetAsideUnread
	Unrepaired       func() string         // why a fork is not repaired, or ""; the status adds it to the reason of the fork
	Chaos            func(Fault)           // causes or ends a fault; if it is nil, there is no /v1/chaos
	Page             http.Handler          // serves a web page about the conference at /page/ and /page/events; it gets these paths without /page
	Gather           []prometheus.Gatherer // more metrics to show, such as those of RaftMetrics
	About            About                 // describes the capital's process in the status
	Limits           Limits
	Logger           *zap.Logger
}

// About describes a capital's process, in the answer to GET /v1/status. Empty fields are left out.
type About struct {
	Version string `json:"version,omitempty"` // version of Parley
	PID     int    `json:"pid,omitempty"`     // id of the capital's process
	API     string `json:"api,omitempty"`     // base URL of this interface
	Raft    string `json:"raft,omitempty"`    // the host:port where the other capitals connect
	Data    string `json:"data,omitempty"`    // the capital's data folder
	Folder  string `json:"folder,omitempty"`  // the folder with the capital's config.json
}

// Limits says how much clients can send and receive, and how long they can take. DefaultLimits has
// the usual values.
type Limits struct {
	Connections   int           // greatest number of open connections; if there are more, one is closed: see limitConnections
	Requests      int           // greatest number of pending requests of one client; more are answered with 429
	Streams       int           // greatest number of open streams of one client, including backups; more are answered with 429
	BodyBytes     int64         // greatest size of a request's body; larger ones are answered with 413
	HeaderBytes   int           // greatest size of a request's header
	PageEntries   int           // greatest number of entries in an answer to GET /v1/record
	PageBytes     int           // an answer to GET /v1/record ends when its entries have more bytes than this
	HeaderTimeout time.Duration // how long a TLS handshake can take, and then the header of a request
	BodyTimeout   time.Duration // how long the body of a request can take
	WriteTimeout  time.Duration // how long each write can take; slower clients are disconnected
	IdleTimeout   time.Duration // how long a connection can stay open between two requests
	Wait          time.Duration // how long a request waits for a leader by default
	MaxWait       time.Duration // the longest wait that a request can ask for
	Heartbeat     time.Duration // time between two heartbeats on an event stream
	Grace         time.Duration // how long Serve waits for pending requests when it ends
}

// DefaultLimits returns the usual limits of a capital's interface.
func DefaultLimits() Limits {
	return Limits{
		Connections: 512, Requests: 128, Streams: 64,
		BodyBytes: terms.MaxMoveBytes, HeaderBytes: 64 << 10, PageEntries: 1000, PageBytes: 8 << 20,
		HeaderTimeout: 5 * time.Second, BodyTimeout: 10 * time.Second, WriteTimeout: 10 * time.Second,
		IdleTimeout: 2 * time.Minute, Wait: 5 * time.Second, MaxWait: time.Minute, Heartbeat: 15 * time.Second,
		Grace: 10 * time.Second,
	}
}
