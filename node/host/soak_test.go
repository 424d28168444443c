//go:build unix && !short

package host_test

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
)

var (
	soakDuration = flag.Duration("soak", 0, "shortest duration of the soak test; 0: $PARLEY_SOAK, or 4s if that is not set")
	soakSeed     = flag.Uint64("soak.seed", 1, "seed for the moves and faults of the soak test; 0: a random seed")
)

// A soak test of a minute or more continues until it has reached these numbers. Shorter tests need
// less. For example, a test of 30 seconds needs a quarter of these numbers.
const (
	soakMoves  = 1000 // recorded moves
	soakFaults = 5    // faults that had an effect: see causeFaults
)

const (
	clientsPerCapital = 2
	callsPerPlan      = 40 // moves and reads about each plan; few, so that the history of a plan can be checked quickly

	// The clients rest while a fault takes longer than this. A capital verifies each snapshot whole,
	// so on a slow machine it would never catch up with clients that make moves as fast as they can.
	restAfter = 15 * time.Second
)

// soak is the state of a running soak test.
type soak struct {
	*cluster
	began time.Time

	callCount atomic.Int64 // number of calls that have begun; after callsPerPlan calls, the clients use the next plan
	recorded  atomic.Int64 // number of moves that were recorded for certain
	failures  atomic.Int64 // number of requests that failed
	slowest   atomic.Int64 // duration in nanoseconds of the slowest call since the last fault began
	lastFault atomic.Int64 // when that fault began: see elapsed

	// Each request of a client holds this lock for reading. restoreAll holds the lock for writing
	// while it makes a backup and kills the capitals. Otherwise, moves that are recorded after the
	// backup would be lost.
	calls sync.RWMutex

	lost   map[string]bool // the capitals that have lost data and cannot vote in Raft yet: see markLost
	backup string          // the path of the backup that restoreOne uses next

	mu      sync.Mutex
	history []call
}

// call is a move or a read by a client.
type call struct {
	client     int
	plan       string
	begin, end int64          // nanoseconds since the test began
	move       *terms.Move    // nil for a read
	capital    string         // the capital that makes the move
	answer     api.MoveAnswer // the answer to the move, if known is true
	known      bool           // whether the client knows the outcome of the move
	seen       planState      // the state of the plan that a read has returned
}

// TestSoak checks the record after random moves and reads of several clients, and random faults:
// processes are killed or paused, lines are cut, disks are lost, and capitals are restored, also
// after an admission, new signing keys and new addresses.
//
// A long record makes restores and checks slow. So run many short tests instead of a long one:
//
//	PARLEY_SOAK=5m go test ./node/host -run '^TestSoak$' -v -count=12 -timeout 2h -soak.seed 0
func TestSoak(t *testing.T) {
	t.Parallel()
	budget := *soakDuration
	if env := os.Getenv("PARLEY_SOAK"); budget == 0 && env != "" {
		var err error
		if budget, err = time.ParseDuration(env); err != nil {
			t.Fatalf("PARLEY_SOAK: %v", err)
		}
	}
	if budget == 0 {
		budget = 4 * time.Second
	}
	seed := *soakSeed
	if seed == 0 {
		seed = rand.Uint64()
	}
	t.Logf("the test takes %v or longer; to use the same random numbers again, add -soak.seed %d", budget, seed)

	s := &soak{cluster: newCluster(t, fiveIDs), lost: map[string]bool{}}
	s.snapshotAfter = 400 // so that capitals that were down receive a snapshot
	s.start()
	defer s.logStatus()
	s.say("kyiv", "the beginning")
	s.backup = s.backUp()
	s.began = time.Now()
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	share := 1.0
	if budget < time.Minute {
		share = budget.Minutes() / 2
	}
	enough := func(effective int) bool {
		return time.Since(s.began) >= budget && s.recorded.Load() >= int64(soakMoves*share) && effective >= max(1, int(soakFaults*share))
	}
	var work sync.WaitGroup
	for i := range clientsPerCapital * len(fiveIDs) {
		work.Go(func() { s.runClient(ctx, i, rand.New(rand.NewPCG(seed, uint64(i)+1))) })
	}
	effective, faults := s.causeFaults(ctx, rand.New(rand.NewPCG(seed, 0)), enough)
	cancel()
	work.Wait()
	s.healLines()
	for _, id := range s.ids { // after this move, no earlier move of the capital can be recorded
		s.say(id, "the end of "+id)
	}
	s.await("all capitals to become voters in Raft", func(ctx context.Context) bool {
		return !slices.ContainsFunc(s.ids, func(id string) bool {
			st, err := s.clients[id].Status(ctx)
			return err != nil || st.NoVoteReason != ""
		})
	})
	record := s.commonRecord()
	acknowledged, refused := s.checkRecord(record)
	s.checkHistory(record)

	t.Logf("%d moves were recorded and %d refused; %d requests failed; %d of %d faults had an effect; the record has %d entries",
		acknowledged, refused, s.failures.Load(), effective, faults, len(record))
}

// logStatus logs the status of each running capital, and the end of what the capital's process has
// written to stderr. It does this only if the test has failed.
func (s *soak) logStatus() {
	if !s.t.Failed() {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	for _, id := range s.running() {
		st, err := s.clients[id].Status(ctx)
		out := s.process(id).stderr()
		s.t.Logf("the status of %s is %+v (error %v), and the end of its stderr is:\n%s", id, st, err, out[max(0, len(out)-5000):])
	}
}

// runClient makes moves and reads until ctx ends.
func (s *soak) runClient(ctx context.Context, client int, r *rand.Rand) {
	capital := fiveIDs[client%len(fiveIDs)]
	for n := 1; ctx.Err() == nil; n++ {
		if s.elapsed()-s.lastFault.Load() > int64(restAfter) {
			s.sleep(ctx, 50*time.Millisecond)
			continue
		}
		op := s.callCount.Add(1)
		plan := fmt.Sprint("plan-", op/callsPerPlan)
		if op%callsPerPlan > 0 && r.IntN(3) == 0 {
			s.readPlan(ctx, client, fiveIDs[r.IntN(len(fiveIDs))], plan)
			continue
		}
		s.submitMove(ctx, client, capital, plan, fmt.Sprintf("%d.%d", client, n), op%callsPerPlan == 0, r)
	}
}

// readPlan reads a plan from a capital.
func (s *soak) readPlan(ctx context.Context, client int, capital, plan string) {
	c := call{client: client, plan: plan, begin: s.elapsed()}
	s.calls.RLock()
	callCtx, cancel := context.WithTimeout(ctx, 3*time.Second)
	a, err := s.clients[capital].Plan(callCtx, plan, node.Linearizable)
	cancel()
	s.calls.RUnlock()
	c.end = s.elapsed()
	var p *api.Problem
	switch {
	case err == nil:
		c.seen = planStateOf(&a.Plan)
	case errors.As(err, &p) && p.Status == http.StatusNotFound: // c.seen stays the zero planState
	default: // without an answer, there is nothing to check
		s.countFailure(ctx)
		return
	}
	s.addCall(c)
}

// submitMove makes a random move, or a proposal if propose is true. If the outcome is unknown, but
// the answer has the number of the move, submitMove sends the move again with this number.
func (s *soak) submitMove(ctx context.Context, client int, capital, plan, text string, propose bool, r *rand.Rand) {
	move := &terms.Move{Plan: plan, Text: text}
	value := terms.Quantity(terms.Number(1+r.IntN(1<<30)) * 1000)
	setting := []terms.Setting{{Term: "troops", Value: value}}
	switch n := r.IntN(12); {
	case propose, n == 0:
		move.Verb, move.Draft = terms.VerbPropose, &terms.Draft{Procedure: "all", Terms: setting}
	case n < 4:
		move.Verb, move.Set = terms.VerbAmend, setting
	case n == 4:
		move.Verb = terms.VerbObject
	case n == 5:
		move.Verb = terms.VerbAbstain
	default:
		move.Verb = terms.VerbConsent
	}
	if move.Verb != terms.VerbPropose && r.IntN(3) == 0 {
		move.Version = 1 + r.IntN(4)
	}
	c := call{client: client, plan: plan, capital: capital, move: move, begin: s.elapsed()}
	again := *move
	for tries := 0; tries < 4 && !c.known; tries++ {
		s.calls.RLock()
		callCtx, cancel := context.WithTimeout(ctx, 3*time.Second)
		a, err := s.clients[capital].Submit(callCtx, again)
		cancel()
		s.calls.RUnlock()
		c.end = s.elapsed()
		switch {
		case err == nil:
			c.answer, c.known = a, true
			if a.Outcome == node.Recorded {
				s.recorded.Add(1)
			}
			continue
		case errors.Is(err, node.ErrNotRecorded) && tries == 0:
			s.countFailure(ctx)
			c.answer, c.known = a, true
			continue
		}
		s.countFailure(ctx)
		if a.Number == 0 || ctx.Err() != nil {
			break // only the record can show the outcome
		}
		again.Number = a.Number
	}
	s.addCall(c)
}

func (s *soak) elapsed() int64 { return int64(time.Since(s.began)) }

// countFailure counts a request that failed, unless the soak test has ended.
func (s *soak) countFailure(ctx context.Context) {
	if ctx.Err() == nil {
		s.failures.Add(1)
		s.sleep(ctx, 20*time.Millisecond) // if the process has ended, requests fail at once: do not send too many
	}
}

// addCall adds a call to the history, and updates s.slowest.
func (s *soak) addCall(c call) {
	for took := c.end - c.begin; ; {
		slowest := s.slowest.Load()
		if took <= slowest || s.slowest.CompareAndSwap(slowest, took) {
			break
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.history = append(s.history, c)
}

// causeFaults causes one fault after another until the function enough returns true. It returns how
// many had an effect, and how many there were. A fault had an effect if there was an election, if a
// request failed, or if a call took more than half a second.
func (s *soak) causeFaults(ctx context.Context, r *rand.Rand, enough func(effective int) bool) (effective, all int) {
	kinds := []func(context.Context, *rand.Rand, string){s.killCapitals, s.pauseCapital, s.disturbLines, s.loseDisks, s.restoreOne, s.restoreAll, s.changeLeader,
		s.admit, s.rotateKey, s.changeAddresses}
	for !enough(effective) {
		if all%len(kinds) == 0 {
			r.Shuffle(len(kinds), func(i, j int) { kinds[i], kinds[j] = kinds[j], kinds[i] })
		}
		s.slowest.Store(0)
		s.lastFault.Store(s.elapsed())
		failures, term := s.failures.Load(), s.raftTerm()
		target := s.ids[r.IntN(len(s.ids))]
		if leader := s.currentLeader(); leader != "" && r.IntN(4) > 0 {
			target = leader
		}
		kinds[all%len(kinds)](ctx, r, target)
		all++
		s.sleep(ctx, time.Duration(800+r.IntN(2000))*time.Millisecond) // time to recover
		if s.failures.Load() > failures || s.raftTerm() > term || s.slowest.Load() > int64(time.Second/2) {
			effective++
		}
	}
	return effective, all
}

// log logs a message with the time since the test began.
func (s *soak) log(format string, args ...any) {
	s.t.Helper()
	s.t.Logf("%v: %s", time.Since(s.began).Round(time.Millisecond), fmt.Sprintf(format, args...))
}

// sleep waits for a duration, or until ctx ends.
func (s *soak) sleep(ctx context.Context, d time.Duration) {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
}

// killCapitals kills one capital, several or all, and starts them again.
func (s *soak) killCapitals(ctx context.Context, r *rand.Rand, target string) {
	targets := []string{target}
	for _, i := range r.Perm(len(fiveIDs))[:[]int{0, 0, 0, 2, 5}[r.IntN(5)]] {
		if fiveIDs[i] != target {
			targets = append(targets, fiveIDs[i])
		}
	}
	s.log("these capitals are killed: %v", targets)
	s.kill(targets...)
	s.sleep(ctx, time.Duration(r.IntN(2000))*time.Millisecond)
	s.cluster.start(targets...)
}

// pauseCapital pauses a capital's process for a while.
func (s *soak) pauseCapital(ctx context.Context, r *rand.Rand, target string) {
	s.log("%s is paused", target)
	s.signal(target, syscall.SIGSTOP)
	s.sleep(ctx, time.Duration(200+r.IntN(3000))*time.Millisecond)
	s.signal(target, syscall.SIGCONT)
}

// disturbLines disturbs the messages from a capital, or from and to it, and then heals the lines.
func (s *soak) disturbLines(ctx context.Context, r *rand.Rand, target string) {
	fault := []api.Fault{{Do: api.FaultCut}, {Do: api.FaultCut}, {Do: api.FaultDrop, Rate: 0.3}, {Do: api.FaultSlow, By: "150ms"},
		{Do: api.FaultHold}}[r.IntN(5)]
	oneWay := r.IntN(3) == 0
	s.log("the messages from %s have the fault %q; the messages to %s, too: %t", target, fault.Do, target, !oneWay)
	for _, id := range s.ids {
		f := fault
		switch {
		case id != target && !oneWay:
			f.To = []string{target}
		case id == target:
			f.To = slices.DeleteFunc(slices.Clone(s.ids), func(x string) bool { return x == target })
		default:
			continue
		}
		s.causeFault(id, f)
	}
	s.sleep(ctx, time.Duration(300+r.IntN(2500))*time.Millisecond)
	s.healLines()
}

// loseDisks removes the data of up to two capitals while they are down.
func (s *soak) loseDisks(ctx context.Context, r *rand.Rand, target string) {
	targets := s.markLost(target, fiveIDs[r.IntN(len(fiveIDs))])
	s.log("these capitals lose their disks: %v", targets)
	if len(targets) == 0 {
		return
	}
	s.kill(targets...)
	for _, id := range targets {
		s.remove(s.configs[id].DataFolder() + "*") // also earlier data folders, which have longer names
	}
	s.sleep(ctx, time.Duration(r.IntN(2000))*time.Millisecond)
	s.cluster.start(targets...)
}

// restoreOne restores a capital from an older backup, while the others continue. If markLost does
// not allow this, the capital keeps its data.
func (s *soak) restoreOne(_ context.Context, _ *rand.Rand, target string) {
	targets := s.markLost(target)
	s.log("these capitals are restored from an older backup: %v", targets)
	s.kill(targets...)
	for _, id := range targets {
		s.restore(s.backup, true, id)
		s.cluster.start(id)
	}
	s.remove(s.backup)
	s.backup = s.backUp()
}

// restoreAll kills all capitals and restores them from a new backup or from their data folders. A
// backup is restored on all machines at once, or on each by itself.
func (s *soak) restoreAll(_ context.Context, r *rand.Rand, target string) {
	fromBackup, oneByOne := r.IntN(3) > 0, r.IntN(2) == 0
	s.log("all capitals are restored; from a backup: %v; each by itself: %v", fromBackup, fromBackup && oneByOne)
	if !fromBackup {
		s.kill(s.ids...)
		s.restore(filepath.Dir(s.configs[fiveIDs[0]].IdentityFolder()), false, s.ids...)
	} else {
		s.calls.Lock()
		file := s.backUp()
		s.newKey(target) // the backup has the earlier key
		s.kill(s.ids...)
		s.calls.Unlock()
		size := len(s.ids)
		if oneByOne {
			size = 1
		}
		for ids := range slices.Chunk(s.ids, size) {
			s.restore(file, true, ids...)
		}
		s.remove(file)
	}
	clear(s.lost)
	s.cluster.start()
	s.say(target, fmt.Sprint("restored at ", s.elapsed())) // no disk may be lost before the new history has begun
}

// changeLeader asks the leader to hand the leadership to a random capital. If changeLeader finds no
// leader, it asks the capital target.
func (s *soak) changeLeader(ctx context.Context, r *rand.Rand, target string) {
	callCtx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	leader := cmp.Or(s.currentLeader(), target)
	to := s.ids[r.IntN(len(s.ids))]
	_, err := s.clients[leader].MakeLeader(callCtx, to) // an error is allowed
	s.log("%s was asked to make %s the leader (error %v)", leader, to, err)
}

// markLost returns which of the given capitals may lose their disks, and adds them to s.lost. Only
// two of five disks may be lost at the same time, because a majority must keep the record. A disk
// counts as lost until its capital can vote in Raft again.
func (s *soak) markLost(ids ...string) (chosen []string) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	for id := range s.lost {
		if st, err := s.clients[id].Status(ctx); err == nil && st.NoVoteReason == "" {
			delete(s.lost, id)
		}
	}
	for _, id := range ids {
		if !s.lost[id] && len(s.lost) < (len(fiveIDs)-1)/2 {
			s.lost[id] = true
			chosen = append(chosen, id)
		}
	}
	return chosen
}

// backUp writes a backup of the whole record, from any capital, and returns the file.
func (s *soak) backUp() (file string) {
	s.t.Helper()
	f, err := os.CreateTemp(s.t.TempDir(), "backup-*")
	if err != nil {
		s.t.Fatal(err)
	}
	s.await("a backup", func(context.Context) bool {
		ctx, cancel := context.WithTimeout(context.Background(), time.Minute) // a long record needs this time
		defer cancel()
		for _, id := range fiveIDs {
			_, err := f.Seek(0, io.SeekStart)
			if err = errors.Join(err, f.Truncate(0)); err != nil {
				s.t.Fatal(err)
			}
			if err := s.clients[id].Backup(ctx, node.Linearizable, f); err == nil {
				return true
			}
		}
		return false
	})
	if err := f.Close(); err != nil {
		s.t.Fatal(err)
	}
	return f.Name()
}

// restore restores capitals that are down, and removes their earlier data folders.
func (s *soak) restore(source string, replace bool, ids ...string) {
	s.t.Helper()
	var configs []*host.Config
	for _, id := range ids {
		configs = append(configs, s.configs[id])
	}
	if _, err := host.Restore(configs, source, host.RestoreOptions{Replace: replace}); err != nil {
		s.t.Fatalf("cannot restore %v from %s: %v", ids, source, err)
	}
	for _, c := range configs {
		s.remove(c.DataFolder() + ".*")
	}
}

// remove removes all files and folders that match a pattern.
func (s *soak) remove(pattern string) {
	s.t.Helper()
	found, err := filepath.Glob(pattern)
	for _, path := range found {
		err = errors.Join(err, os.RemoveAll(path))
	}
	if err != nil {
		s.t.Fatal(err)
	}
}

// causeFault causes or ends a fault in the messages that a capital sends.
func (s *soak) causeFault(id string, f api.Fault) {
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	if err := s.clients[id].CauseFault(ctx, f); err != nil {
		s.t.Errorf("cannot cause the fault %q in the messages of %s: %v", f.Do, id, err)
	}
}

// healLines ends all faults in the lines.
func (s *soak) healLines() {
	for _, id := range s.ids {
		s.causeFault(id, api.Fault{Do: api.FaultHeal})
	}
}

// currentLeader returns the leader with the highest Raft term, or "" if it finds none.
func (s *soak) currentLeader() (leader string) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	var best uint64
	for _, id := range s.ids {
		if st, err := s.clients[id].Status(ctx); err == nil && st.State == "Leader" && st.RaftTerm > best {
			leader, best = id, st.RaftTerm
		}
	}
	return leader
}

func (s *soak) raftTerm() (term uint64) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	for _, id := range fiveIDs {
		if st, err := s.clients[id].Status(ctx); err == nil {
			term = max(term, st.RaftTerm)
		}
	}
	return term
}

// checkRecord checks that the record agrees with the answers that the clients have received.
func (s *soak) checkRecord(record []terms.Entry) (acknowledged, refused int) {
	s.t.Helper()
	counts, entries := countTexts(record), map[string]*terms.Entry{}
	for i := range record {
		entries[record[i].Move.Text] = &record[i]
	}
	for i := range s.history {
		c := &s.history[i]
		if c.move == nil {
			continue
		}
		n, e := counts[c.move.Text], entries[c.move.Text]
		if n > 1 {
			s.t.Errorf("%s's move %s is in the record %d times, want at most once", c.capital, c.move.Text, n)
		}
		if n > 0 && api.LacksVersion(&e.Move) {
			s.t.Errorf("%s's move %s is in the record without a version, so it could count for any text", c.capital, c.move.Text)
		}
		if !c.known {
			continue
		}
		switch c.answer.Outcome {
		case node.Recorded:
			acknowledged++
			if n != 1 || e.Result.Refused || e.Result.Sequence != c.answer.Sequence || e.Move.Capital != c.capital {
				s.t.Errorf("the answer to %s's move %s %s was that it is recorded with sequence %d. The record must have this move once, from this capital, with this sequence, and not refused; but it has the move %d times, the last time as %+v",
					c.capital, c.move.Verb, c.move.Text, c.answer.Sequence, n, e)
			}
		case node.Refused:
			refused++
			if n == 1 && !e.Result.Refused {
				s.t.Errorf("%s's move %s %s was refused (%s), but is not refused in the record: %+v", c.capital, c.move.Verb, c.move.Text, c.answer.Reason, e)
			}
		default: // Submit has returned node.ErrNotRecorded
			if n > 0 {
				s.t.Errorf("the answer to %s's move %s %s was that it is not recorded, but the record has it: %+v", c.capital, c.move.Verb, c.move.Text, e)
			}
		}
	}
	return acknowledged, refused
}

// planState is the state of a plan, as reads return it and as planModel computes it. The zero value
// is a plan that has not been proposed.
type planState struct {
	version   int
	adopted   bool
	positions [5]byte // one for each of fiveIDs: 'c' (consents), 'o' (objects), 'a' (abstains) or 0 (no answer)
}

func planStateOf(v *terms.PlanView) planState {
	p := planState{version: v.Version, adopted: v.Outcome == terms.Adopted}
	for letter, ids := range map[byte][]string{'c': v.Tally.Consent, 'o': v.Tally.Object, 'a': v.Tally.Abstain} {
		for _, id := range ids {
			p.positions[slices.Index(fiveIDs, id)] = letter
		}
	}
	return p
}

// apply returns the state of the plan after a move. If the move is refused, the result code says
// why. apply has its own copy of the rules. If it used package terms, the test would not notice
// wrong rules there.
func (p planState) apply(capital string, m *terms.Move) (after planState, code terms.Refusal) {
	i := slices.Index(fiveIDs, capital)
	if m.Verb == terms.VerbPropose {
		if p.version > 0 {
			return p, terms.RefusedState
		}
		after.version = 1
		after.positions[i] = 'c'
		return after, ""
	}
	switch {
	case p.version == 0:
		return p, terms.RefusedUnknown
	case p.adopted && m.Verb == terms.VerbAmend:
		return p, terms.RefusedState
	case m.Version != 0 && m.Version != p.version:
		return p, terms.RefusedVersion
	case p.adopted && m.Verb == terms.VerbConsent: // it changes nothing
		return p, ""
	case p.adopted:
		return p, terms.RefusedState
	}
	switch m.Verb {
	case terms.VerbAmend:
		p.version++
		p.positions = [5]byte{}
		p.positions[i] = 'c'
	case terms.VerbConsent:
		p.positions[i] = 'c'
	case terms.VerbObject:
		p.positions[i] = 'o'
	case terms.VerbAbstain:
		p.positions[i] = 'a'
	}
	p.adopted = p.positions == [5]byte{'c', 'c', 'c', 'c', 'c'}
	return p, ""
}

// planModel is for porcupine, a library that checks whether a history is linearizable. planModel
// says which answers are right if there is only one call about a plan at a time. Each input is a
// *call. The output of a move is a terms.Refusal, or "" if the move was carried out. The output of
// a read is a planState.
var planModel = porcupine.Model{
	Init: func() any { return planState{} },
	Step: func(state, input, output any) (bool, any) {
		p, c := state.(planState), input.(*call)
		if c.move == nil {
			return p == output.(planState), p
		}
		after, code := p.apply(c.capital, c.move)
		isYes := c.move.Verb != terms.VerbObject && c.move.Verb != terms.VerbPropose
		if isYes && c.move.Version == 0 && p.version > 1 && output == terms.RefusedVersion { // it goes to the version that its capital has seen
			return true, p
		}
		return code == output.(terms.Refusal), after
	},
	DescribeOperation: func(input, output any) string {
		c := input.(*call)
		if c.move == nil {
			return fmt.Sprintf("read %+v", output)
		}
		return fmt.Sprintf("%s %s v%d: %v", c.capital, c.move.Verb, c.move.Version, output)
	},
}

// checkHistory checks that the history of each plan is linearizable: each call must have an answer
// that is right for one moment between its beginning and its end. If the client does not know the
// outcome of a move, checkHistory takes the outcome from the record.
func (s *soak) checkHistory(record []terms.Entry) {
	s.t.Helper()
	entries := map[string]*terms.Entry{}
	for i := range record {
		entries[record[i].Move.Text] = &record[i]
	}
	end, adopted := s.elapsed(), 0
	plans := map[string][]porcupine.Operation{}
	for i := range s.history {
		c := &s.history[i]
		op := porcupine.Operation{ClientId: c.client, Input: c, Call: c.begin, Return: c.end, Output: c.seen}
		if c.move != nil {
			op.Output = c.answer.Code
			e := entries[c.move.Text]
			switch {
			case e == nil && !c.known, c.known && c.answer.Sequence == 0:
				continue // the move is not in the record
			case !c.known:
				op.Output, op.Return = e.Result.Code, end
			}
		}
		plans[c.plan] = append(plans[c.plan], op)
		if c.seen.adopted {
			adopted++
		}
	}
	for name, ops := range plans {
		if !porcupine.CheckOperations(planModel, ops) {
			var b strings.Builder
			slices.SortFunc(ops, func(a, b porcupine.Operation) int { return int(a.Call - b.Call) })
			for _, op := range ops {
				fmt.Fprintf(&b, "\n%12d %12d client %d: %s", op.Call, op.Return, op.ClientId, planModel.DescribeOperation(op.Input, op.Output))
			}
			s.t.Errorf("the answers about %s do not fit any order of the calls (with begin and end in nanoseconds):%s", name, b.String())
		}
	}
	s.t.Logf("checked the histories of %d plans with %d calls; %d reads returned an adopted plan",
		len(plans), len(s.history), adopted)
}

// TestPlanModel checks that planModel accepts a history only if it is linearizable.
func TestPlanModel(t *testing.T) {
	move := func(begin, end int64, capital string, verb terms.Verb, code terms.Refusal) porcupine.Operation {
		return porcupine.Operation{Input: &call{capital: capital, move: &terms.Move{Verb: verb}}, Call: begin, Return: end, Output: code}
	}
	read := func(begin, end int64, p planState) porcupine.Operation {
		return porcupine.Operation{Input: &call{}, Call: begin, Return: end, Output: p}
	}
	one := planState{version: 1, positions: [5]byte{'c'}}
	two := planState{version: 2, positions: [5]byte{0, 'c'}}
	propose, amend := move(0, 10, "kyiv", terms.VerbPropose, ""), move(20, 30, "london", terms.VerbAmend, "")
	for name, c := range map[string]struct {
		ops  []porcupine.Operation
		want bool
	}{
		"in order":                                      {[]porcupine.Operation{propose, read(11, 12, one), amend, read(31, 32, two)}, true},
		"reads during the amendment":                    {[]porcupine.Operation{propose, amend, read(21, 25, two), read(21, 29, one)}, true},
		"an old version after the amendment":            {[]porcupine.Operation{propose, amend, read(31, 32, one)}, false},
		"first the new version, then the old one":       {[]porcupine.Operation{propose, amend, read(21, 22, two), read(23, 24, one)}, false},
		"a proposal that is lost":                       {[]porcupine.Operation{propose, read(11, 12, planState{})}, false},
		"a plan that is proposed twice":                 {[]porcupine.Operation{propose, move(11, 12, "moscow", terms.VerbPropose, "")}, false},
		"an amendment that is refused, but carried out": {[]porcupine.Operation{propose, move(20, 30, "london", terms.VerbAmend, terms.RefusedState), read(31, 32, two)}, false},
	} {
		if got := porcupine.CheckOperations(planModel, c.ops); got != c.want {
			t.Errorf("%s: CheckOperations = %t, want %t", name, got, c.want)
		}
	}
}
