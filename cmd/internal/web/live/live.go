// Package live serves pages to browsers. [ServeTyped] serves the page of a running conference: a
// negotiation in which each capital runs a machine of its own. [Edit] serves the page in which a
// scenario file is edited, and [Local] serves other pages. Only browsers on this machine can open
// these pages, and only at a secret address, which the process prints.
//
// Most browsers have no certificate of the conference. So the page of the conference comes from a
// process that has a certificate. The page shows what every capital can read, and cannot change
// anything, except at the separate address of [Server.Control].
// [Page] is the same page for browsers that do have a certificate.
package live

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/subtle"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/parley-sim/parley/cmd/internal/web/page"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/text"
)

// The server asks the capitals for their state, again and again.
const (
	pollPause   = 500 * time.Millisecond // the pause before the server asks again
	pollTimeout = time.Second            // how long the server waits for a capital's answer

	// Each capital tries its lines to all others. So for each probedPerPoll capitals, the server lets
	// one more poll pass before it asks for that again.
	probedPerPoll = 7
)

// The settings of every server.
const (
	pageStreams     = 32  // how many event streams can be open at once; a page has at most one
	pageConnections = 128 // how many connections can be open at the same time
	pageSecretBytes = 18  // how many random bytes the secret part of the address has
)

// Server serves a page. The caller must call Close.
type Server struct {
	Address string             // the URL of the server; a part of it is secret
	stop    context.CancelFunc // stops the server
	work    sync.WaitGroup     // the goroutines for which Close waits
	page    *page.Live         // nil unless it is from ServeTyped
}

// ServeTyped starts a server for the page of a running conference. Port 0 means any free one. The page of a local
// cluster also shows what the commands have noted. It returns when the page has the moves so far, perhaps without the latest ones.
func ServeTyped(ctx context.Context, port int, c *host.Client, charter *terms.Charter, typed page.Typed) (*Server, error) {
	live := page.NewLive(charter)
	p, err := startAt(ctx, loopback(port), secretPath(), func(ctx context.Context, work *sync.WaitGroup) (http.Handler, error) {
		return show(ctx, c, live, typed, work)
	})
	if err == nil {
		p.page = live
	}
	return p, err
}

// Local starts a server for the pages that a handler serves. The parameter oldAddress is the
// address of an earlier server, or "". If possible, the new server has the same address, so that
// open pages can connect again.
func Local(ctx context.Context, h http.Handler, oldAddress string) (*Server, error) {
	open := func(context.Context, *sync.WaitGroup) (http.Handler, error) { return h, nil }
	if u, err := url.Parse(oldAddress); err == nil && oldAddress != "" {
		if p, err := startAt(ctx, u.Host, u.Path, open); err == nil {
			return p, nil
		}
	}
	return start(ctx, open)
}

// start starts a server at an address that nobody can guess. The function open returns the handler
// of its pages. If open starts goroutines in the WaitGroup, Server.Close waits for them.
func start(ctx context.Context, open func(context.Context, *sync.WaitGroup) (http.Handler, error)) (*Server, error) {
	return startAt(ctx, loopback(0), secretPath(), open)
}

// LocalOn starts a server for the pages that a handler serves, on a port of this machine.
func LocalOn(ctx context.Context, port int, h http.Handler) (*Server, error) {
	return startAt(ctx, loopback(port), secretPath(), func(context.Context, *sync.WaitGroup) (http.Handler, error) { return h, nil })
}

func loopback(port int) string { return fmt.Sprintf("127.0.0.1:%d", port) }

func secretPath() string {
	secret := make([]byte, pageSecretBytes)
	_, _ = rand.Read(secret) // never fails
	return fmt.Sprintf("/%x/", secret)
}

// startAt starts a server at an address of this machine, such as 127.0.0.1:8080. The server answers
// only requests whose path begins with the parameter path.
func startAt(ctx context.Context, address, path string, open func(context.Context, *sync.WaitGroup) (http.Handler, error)) (*Server, error) {
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return nil, fmt.Errorf("cannot serve the page: %w", err)
	}
	p := &Server{Address: "http://" + listener.Addr().String() + path}
	ctx, p.stop = context.WithCancel(ctx)
	inner, err := open(ctx, &p.work)
	if err != nil {
		p.stop()
		return nil, errors.Join(fmt.Errorf("cannot serve the page: %w", err), listener.Close())
	}
	handler := guardPage(listener.Addr().String(), path, inner)
	limits := api.DefaultLimits()
	limits.Connections, limits.Grace = pageConnections, time.Second
	p.work.Go(func() {
		// The error is ignored: only the page ends, and the rest of the program goes on.
		_ = api.Serve(ctx, listener, handler, limits, nil)
	})
	return p, nil
}

// Close stops the server, and waits until it has stopped.
func (p *Server) Close() {
	if p == nil {
		return
	}
	p.stop()
	p.work.Wait()
}

// guardPage refuses three kinds of requests:
//   - without the secret path;
//   - to another host name, because a web site could make its own name point to this machine (DNS
//     rebinding);
//   - from a page of another web site, which the browser names in the header Origin.
//
// It also limits how many streams of events are open at the same time. A page has at most one.
func guardPage(host, path string, inner http.Handler) http.Handler {
	streams := make(chan struct{}, pageStreams)
	_, port, _ := net.SplitHostPort(host)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		h := w.Header()
		h.Set("Cache-Control", "no-store")
		h.Set("Referrer-Policy", "no-referrer")
		h.Set("X-Content-Type-Options", "nosniff")
		h.Set("X-Frame-Options", "DENY")
		h.Set("Cross-Origin-Resource-Policy", "same-origin")
		given := r.URL.Path
		known := len(given) >= len(path) && subtle.ConstantTimeCompare([]byte(given[:len(path)]), []byte(path)) == 1
		switch {
		case r.Host != host && r.Host != "localhost:"+port:
			http.Error(w, "open this page at the address that parley printed, which starts with http://"+host,
				http.StatusMisdirectedRequest)
			return
		case !known:
			http.Error(w, "page not found; use the full address that parley printed", http.StatusNotFound)
			return
		case r.Header.Get("Origin") != "" && r.Header.Get("Origin") != "http://"+r.Host:
			http.Error(w, "cross-origin requests are not allowed", http.StatusForbidden)
			return
		}
		if strings.HasSuffix(given, "/events") {
			select {
			case streams <- struct{}{}:
				defer func() { <-streams }()
			default:
				http.Error(w, "too many pages are open; close one of them", http.StatusServiceUnavailable)
				return
			}
		}
		http.StripPrefix(strings.TrimSuffix(path, "/"), inner).ServeHTTP(w, r)
	})
}

// show returns the handler of a page with the moves that catchUp reads. It starts goroutines that
// update the page until ctx ends.
func show(ctx context.Context, c *host.Client, live *page.Live, typed page.Typed, work *sync.WaitGroup) (http.Handler, error) {
	sources := c.Sources(ctx)
	last, err := catchUp(ctx, c.Interfaces(sources...), live)
	if err != nil {
		return nil, err
	}
	if typed.Notes != nil {
		live.SetTyped(typed)
	}
	moves := &follower{client: c, live: live, sources: sources, last: last}
	moves.start(ctx)
	work.Go(func() {
		watch(ctx, c, live, moves, "Run "+advice.CommandOn("status", "", typed.Flags...))
		moves.stop()
	})
	return live.Handler(), nil
}

// catchUp reads the record, perhaps without the latest moves, and puts the moves on the page. It
// returns how many moves it has read.
func catchUp(ctx context.Context, capitals *api.Client, live *page.Live) (last uint64, err error) {
	for from := uint64(1); from > 0; {
		part, err := capitals.Record(ctx, from, 0, node.Local)
		if err != nil {
			return last, err
		}
		for i := range part.Entries {
			live.Move(&part.Entries[i])
			last++
		}
		from = part.Next
	}
	return last, nil
}

// watch updates the state of the machines on the page until ctx ends. For seeStatus, see showNetwork.
func watch(ctx context.Context, c *host.Client, live *page.Live, moves *follower, seeStatus string) {
	var clock host.Skip                    // the furthest that a node has told
	clock.Seconds = skippedSeconds(ctx, c) // or the first round would be dated before the skip
	for round := 0; ctx.Err() == nil; round++ {
		asked, cancel := context.WithTimeout(ctx, pollTimeout)
		c.AddNewcomers(asked)
		cancel()
		noted := live.ReadNotes()
		var network *host.Network // nil in a round that does not try the lines
		if round%(1+len(c.Peers)/probedPerPoll) == 0 {
			if network = c.Network(ctx); ctx.Err() != nil {
				return
			}
			showMembers(live, network, clock.Now())
			moves.include(ctx, network.Running)
		}
		skipped := showStatus(ctx, c, live, clock.Now)
		if live.ReadNotes() != noted {
			network = nil // it can be from before that fault
		}
		clock.Seconds = max(clock.Seconds, skipped)
		live.SetSkipped(clock.Seconds, clock.Now())
		if network != nil {
			showNetwork(ctx, c, live, network, seeStatus, clock.Now)
		}
		host.Pause(ctx, pollPause)
	}
}

// skippedSeconds returns how far the clock of the first node that responds is ahead, or 0 if none does.
func skippedSeconds(ctx context.Context, c *host.Client) int64 {
	ctx, cancel := context.WithTimeout(ctx, pollTimeout)
	defer cancel()
	s, _ := c.Interfaces(c.Peers...).Status(ctx)
	return s.SkippedSeconds
}

// showMembers tells the page who votes and who no longer counts. While no node can say it, the page keeps what it knows.
func showMembers(live *page.Live, n *host.Network, at time.Time) {
	if len(n.Voters) == 0 {
		return
	}
	stillVotes := func(id string) bool { return slices.Contains(n.Voters, id) }
	live.SetMembers(n.Voters, slices.DeleteFunc(slices.Clone(n.Expelled), stillVotes), at)
}

// showStatus shows the status of each node, and returns the most seconds that one has skipped.
func showStatus(ctx context.Context, c *host.Client, live *page.Live, now func() time.Time) int64 {
	var all sync.WaitGroup
	skipped := make([]int64, len(c.Peers))
	for i, peer := range c.Peers {
		all.Go(func() {
			asked, cancel := context.WithTimeout(ctx, pollTimeout)
			defer cancel()
			if c.IsPaused(peer.Capital) { // a request on an old connection would hang
				live.SetStatus(peer.Capital, page.Machine{Paused: true}, now())
				return
			}
			s, err := c.Interfaces(peer).Status(asked)
			if ctx.Err() != nil {
				return
			}
			m := page.Machine{Paused: c.IsPaused(peer.Capital)} // the pause can have come during the request
			if err == nil {
				m = page.Machine{Answers: true, Role: s.State, RaftTerm: s.RaftTerm, Leader: s.Leader,
					LastIndex: s.LastIndex, Applied: s.Sequence, DiskError: s.StorageError != ""}
			}
			skipped[i] = s.SkippedSeconds
			live.SetStatus(peer.Capital, m, now())
			if err == nil { // the notice stays while the node is down
				live.SetDropped(peer.Capital, droppedByFolder(s.SetAside), now())
			}
		})
	}
	all.Wait()
	return slices.Max(skipped)
}

func droppedByFolder(records []api.SetAside) map[string]int {
	moves := map[string]int{}
	for _, r := range records {
		moves[r.Folder] = r.Moves
	}
	return moves
}

// showNetwork shows the links and the logs. Its notices end with seeStatus, which says how to see the cluster's status.
func showNetwork(ctx context.Context, c *host.Client, live *page.Live, network *host.Network, seeStatus string, now func() time.Time) {
	if ctx.Err() != nil { // then all would seem to be down
		return
	}
	for _, id := range network.Down {
		if !slices.ContainsFunc(c.Peers, func(p host.Peer) bool { return p.Capital == id }) { // its address is not known yet
			live.SetStatus(id, page.Machine{Paused: c.IsPaused(id)}, now())
		}
	}
	live.SetNetwork(network, now())
	live.SetBlockedElection(cmp.Or(blockedNotice(network.BlockedElection, seeStatus), hinderedNotice(network, seeStatus)), now())
	showLogs(ctx, c, live, network.Machines(), now)
}

// hinderedNotice names the running voters that a quorum lacks. The page has its own notice for disk errors.
func hinderedNotice(n *host.Network, seeStatus string) string {
	var causes []string
	for _, id := range n.Hindered() {
		if why := n.Hindrance(id); why != host.CannotStore {
			causes = append(causes, id+" "+string(why))
		}
	}
	if len(causes) == 0 || n.HasQuorum() || n.IsNearLimit() {
		return ""
	}
	return "No quorum: " + strings.Join(causes, "; ") + ". Moves cannot be committed. " + seeStatus + " for the next step."
}

// blockedNotice leaves the commands to "parley status", which knows more about the nodes.
func blockedNotice(b *host.BlockedElection, seeStatus string) string {
	if b == nil {
		return ""
	}
	notice := text.UpperFirst(b.String()) + ". Moves cannot be committed. "
	if len(b.Down) > 0 {
		notice += "Start " + strings.Join(b.Down, " and ") + ". "
	}
	switch {
	case b.BrokenLinks:
		notice += "Repair the broken links. "
	case b.NeedsRestore():
		notice += "Restore the cluster from the other nodes. "
	case len(b.Down) > 0:
		notice += "If a lost disk prevents that, restore the cluster from the other nodes. "
	}
	return notice + seeStatus + " for the steps."
}

func showLogs(ctx context.Context, c *host.Client, live *page.Live, machines []host.Machine, now func() time.Time) {
	for _, log := range c.Logs(ctx, machines, 0, page.LiveEntries) {
		if log.Read {
			live.SetLog(&log.Log, now())
		}
	}
}
