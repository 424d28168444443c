package class

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/disk"
	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/network"
	"github.com/parley-sim/parley/sim/report/wording"
)

// room is a group of students who play the scenario separately from the other groups. Each capital
// has a Raft node, with its record on disk. A simulated network connects the nodes, so that the
// lecturer can crash machines and cut lines.
type room struct {
	number   int
	public   *model.Scenario           // the scenario without secrets of the capitals
	capitals []string                  // the ids of all capitals, in the order of the file
	net      *network.Network          // the simulated network between the machines
	stores   map[string]storage.Stores // the disk of each machine, by capital
	changed  func()                    // called after a change of a record, a machine or a line

	moving   sync.Mutex // held while a move is checked and recorded, so that no other move comes in between
	faulting sync.Mutex // held by the method fault, so that two requests cannot start the same machine twice
	computer *computer  // guarded by moving; nil before the talk

	promised map[string]attempt // guarded by moving; by capital: see keepPromises

	mu      sync.Mutex               // protects the fields below
	nodes   map[string]*node.Node    // the nodes that run, by capital
	records map[string][]terms.Entry // the record of each capital, as the method table last read it
	tables  map[int]*recap.Table     // earlier results of the method table, by the length of the record
	lines   []Line                   // the lines between the machines

	// The nodes report elections while others wait for them with r.mu or c.mu, so these have a lock
	// of their own.
	electing  sync.Mutex
	elections []incident // since the last call of takeElections
	seen      []Machine  // as the last tick saw them; only tick uses it
}

const (
	startTimeout = 30 * time.Second // how long it may take until all machines run and the first text is proposed
	moveTimeout  = 8 * time.Second  // how long it may take to record a move
	outageWait   = time.Second      // the same for a node that cannot reach a quorum, since all other moves of the room wait meanwhile
	mostTables   = 16               // how many results of the method table a room keeps
)

// openRoom starts a room's machines, and proposes the first text: the first proposal in the
// scenario's script or, if there is none, the first plan. If the folder already has the records of
// a room, that room continues.
func openRoom(ctx context.Context, number int, s *model.Scenario, folder string, changed func()) (r *room, err error) {
	r = &room{number: number, public: s, net: network.New(network.Config{Seed: int64(number)}), changed: changed, stores: map[string]storage.Stores{},
		nodes: map[string]*node.Node{}, records: map[string][]terms.Entry{}, tables: map[int]*recap.Table{}, lines: []Line{},
		promised: map[string]attempt{}}
	defer func() {
		if err != nil {
			r, err = nil, errors.Join(fmt.Errorf("room %d: %w", number, err), r.close())
		}
	}()
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	for i := range s.Charter.Capitals {
		id := s.Charter.Capitals[i].ID
		for _, other := range r.capitals {
			r.lines = append(r.lines, Line{A: other, B: id})
		}
		r.capitals = append(r.capitals, id)
		if r.stores[id], err = disk.Open(filepath.Join(folder, id), nil); err != nil {
			return r, err
		}
	}
	for _, id := range r.capitals {
		if err := r.start(ctx, id); err != nil {
			return r, err
		}
	}
	first := r.capitals[slices.IndexFunc(s.Charter.Capitals, func(x terms.Capital) bool { return x.VotesInRaft() })]
	if i := slices.IndexFunc(r.capitals, func(id string) bool { return id != first }); i >= 0 {
		_ = r.nodes[r.capitals[i]].StartElection(first) // only saves time: without this call, the machines choose a leader after a timeout
	}
	founding := terms.Move{Verb: terms.VerbCharter, Conference: s.Charter.Conference, Time: s.Start, Charter: &s.Charter}
	if _, err := r.nodes[first].Submit(ctx, founding); err != nil {
		return r, err
	}
	if r.table("").Now.Plan == "" {
		by, plan := first, &s.Plans[0]
		for len(plan.Draft.Replaces) > 0 { // a room votes on one plan, so it has nothing to replace
			plan = s.Plan(plan.Draft.Replaces[0])
		}
		opens := func(x model.Step) bool {
			return x.Move != nil && x.Move.Verb == terms.VerbPropose && len(s.Plan(x.Move.Plan).Draft.Replaces) == 0
		}
		if i := slices.IndexFunc(s.Script, opens); i >= 0 {
			by, plan = s.Script[i].By[0], s.Plan(s.Script[i].Move.Plan)
		}
		draft := plan.Draft
		draft.RivalOf = nil // nor has it a rival, and that could be a private draft
		_, err = r.submit(ctx, by, terms.Move{Verb: terms.VerbPropose, Plan: plan.ID, Draft: &draft, NoConsent: true}, 0)
	}
	r.takeElections() // the first one is no news
	return r, err
}

// start starts the machine of a capital with the data on its disk.
func (r *room) start(ctx context.Context, id string) error {
	cfg := node.LiveConfig()
	cfg.CompareInterval = 0 // the machines need not compare their records, since this process writes them all
	cfg.ID, cfg.Stores, cfg.Transport = id, r.stores[id], r.net.Up(id)
	cfg.Links = sim.Links(r.net, id, slices.DeleteFunc(slices.Clone(r.capitals), func(other string) bool { return other == id }))
	cfg.OnApply = func(*terms.Entry, func() [32]byte) { r.changed() }
	cfg.Observe = func(e node.RaftEvent) {
		if e.Kind == node.EventState && e.State == raft.Leader.String() {
			r.electing.Lock()
			r.elections = append(r.elections, incident{Kind: elected, Capitals: []string{id}, RaftTerm: e.RaftTerm})
			r.electing.Unlock()
		}
	}
	if used, err := cfg.Stores.Used(); err != nil {
		return err
	} else if !used {
		if err := node.Bootstrap(cfg, node.Servers(r.public.Charter.Capitals)); err != nil {
			return err
		}
	}
	n, err := node.Start(ctx, cfg)
	if err != nil {
		return err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.nodes[id] = n
	return nil
}

// takeElections returns the elections since its last call.
func (r *room) takeElections() (all []incident) {
	r.electing.Lock()
	defer r.electing.Unlock()
	all, r.elections = r.elections, nil
	return all
}

// node returns the machine of a capital, or nil while it is down.
func (r *room) node(capital string) *node.Node {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.nodes[capital]
}

// table returns the proposed text, its vote and all moves of the room, as the machine of a capital
// knows them. If capital is "" or its machine has no text yet, table uses the longest record. So it
// does for a machine without an outage, which gets what it lacks before it signs a move.
func (r *room) table(capital string) (t *recap.Table) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for id, n := range r.nodes {
		if moves := n.Moves(); moves.Len() > len(r.records[id]) { // after a restart, it is shorter for a moment
			r.records[id] = moves.Entries()
		}
	}
	longest, outages := r.longest(), r.outagesLocked()
	for id := range r.nodes {
		if outages[id] == "" {
			r.records[id] = longest
		}
	}
	for _, record := range [][]terms.Entry{r.records[capital], longest} {
		if t = r.tables[len(record)]; t == nil {
			if len(r.tables) >= mostTables {
				clear(r.tables)
			}
			t = recap.Follow(r.public, record)
			r.tables[len(record)] = t
		}
		if t.Now.Plan != "" {
			break
		}
	}
	return t
}

// longest returns the longest record that the method table has read. The caller holds r.mu.
func (r *room) longest() []terms.Entry {
	return slices.MaxFunc(slices.Collect(maps.Values(r.records)), func(a, b []terms.Entry) int { return len(a) - len(b) })
}

// record is longest, for a caller that does not hold r.mu.
func (r *room) record() []terms.Entry {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.longest()
}

// submit records a move through the capital's own machine, and returns the number of the move. The
// parameter "elapsed" is how long the rooms have talked, in seconds.
//
// A move without a time gets the later of two times: the start of the scenario plus elapsed, and
// the time of the last move. If a deadline has passed, the move gets the time of the deadline, so
// that the move still counts. Only [Class.closeVote] ends a vote at its deadline.
//
// The caller holds r.moving, except in openRoom, where nobody else can make a move yet.
func (r *room) submit(ctx context.Context, capital string, m terms.Move, elapsed int) (number uint64, err error) {
	n, whose := r.node(capital), wording.WordsIn(r.public).Whose(capital)
	if n == nil {
		return 0, notRecordedError(whose, nodeDown)
	}
	if state := r.table("").State; m.Time == 0 {
		m.Time = max(state.Now(), r.public.Start.Add(terms.Duration(elapsed)))
		if next, any := state.NextDeadline(); any {
			m.Time = min(m.Time, next)
		}
	}
	wait := moveTimeout
	if r.outages()[capital] != "" {
		wait = outageWait
	}
	ctx, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	receipt, err := n.Submit(ctx, m)
	if err != nil {
		why := r.outages()[capital]
		if why == nodeDown && receipt.MayBeRecorded {
			return receipt.Number, refusef(503, "%s node went down before it could confirm the move. %s", whose, checkLater)
		}
		return receipt.Number, notRecordedError(whose, why)
	}
	if receipt.Outcome == node.Refused {
		return receipt.Number, refusef(409, "The rules do not allow this move: %s.", wording.WordsIn(r.public).Refusal(&receipt.Result))
	}
	return receipt.Number, nil
}

// fault stops or restarts the machine of one capital, or cuts or repairs the line between the
// machines of two capitals. The parameter "do" is "crash" or "restart" for a machine, and "cut" or
// "heal" for a line. fault reports whether it has changed anything.
func (r *room) fault(ctx context.Context, do string, capitals []string) (changed bool, err error) {
	if slices.ContainsFunc(capitals, func(id string) bool { return !slices.Contains(r.capitals, id) }) {
		return false, refusef(400, "Unknown capital.")
	}
	r.faulting.Lock()
	defer r.faulting.Unlock()
	defer r.changed()
	r.table("") // the phones of a machine that fails keep what they have shown
	switch len(capitals) {
	case 1:
		n := r.node(capitals[0])
		if do == "restart" && n == nil {
			err := r.start(ctx, capitals[0])
			return err == nil, err
		}
		if do == "crash" && n != nil {
			r.mu.Lock()
			delete(r.nodes, capitals[0])
			r.mu.Unlock()
			r.net.Down(capitals[0])
			n.Crash()
			changed = true
		}
	case 2:
		r.mu.Lock()
		defer r.mu.Unlock()
		for i := range r.lines {
			if l := &r.lines[i]; slices.Contains(capitals, l.A) && slices.Contains(capitals, l.B) {
				changed, l.Cut = l.Cut != (do == "cut"), do == "cut"
				set := func(f *network.Faults) { f.Cut = l.Cut }
				r.net.Change(l.A, l.B, set)
				r.net.Change(l.B, l.A, set)
			}
		}
	default:
		return false, refusef(400, "Choose one node, or two nodes to cut or repair the link between them.")
	}
	return changed, nil
}

// machines returns the machines and the lines between them.
func (r *room) machines() (machines []Machine, lines []Line) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.machinesLocked(), slices.Clone(r.lines)
}

// machinesLocked returns the machines. The caller holds r.mu.
func (r *room) machinesLocked() (machines []Machine) {
	for _, id := range r.capitals {
		m := Machine{Name: Name{id, r.public.Charter.Name(id)}, Votes: r.public.Charter.Capital(id).VotesInRaft(), Role: "down"}
		if n := r.nodes[id]; n != nil {
			p := n.Progress()
			m.Up, m.Leader, m.Role, m.NoVote = true, p.State == raft.Leader, strings.ToLower(p.State.String()), n.NoVoteReason() != ""
			m.RaftTerm, m.LastIndex, m.CommitIndex = p.RaftTerm, p.LastIndex, p.CommitIndex
		}
		machines = append(machines, m)
	}
	return machines
}

// close stops all machines, and closes their disks.
func (r *room) close() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	var all sync.WaitGroup
	errs := make([]error, len(r.capitals))
	for i, id := range r.capitals {
		all.Go(func() {
			if n := r.nodes[id]; n != nil {
				errs[i] = n.Close(context.Background())
			}
			errs[i] = errors.Join(errs[i], r.stores[id].Close())
		})
	}
	all.Wait()
	r.net.Close()
	return errors.Join(errs...)
}
