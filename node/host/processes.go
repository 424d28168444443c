package host

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/support/child"
	"github.com/parley-sim/parley/node/support/textfile"
)

// Time limits. They are long, because the machine may be busy.
const (
	StopTime   = 30 * time.Second       // a capital can take this long to end before it is killed
	startTime  = time.Minute            // how long Start waits until the capitals are ready, and AwaitWritable until the record can be written
	lockTime   = 3 * time.Second        // how long RunningPID waits for the system to remove the locks of a killed process
	stallTime  = 2 * time.Second        // how long a Stall must last before AwaitWritable believes it
	answerTime = 500 * time.Millisecond // limit for one status request; AwaitWritable uses ten times this limit
)

// AllEnd is the signal that stops a capital when all capitals on this machine stop. Then a leader
// does not make another capital the leader, because the others on this machine stop, too. A
// terminal that closes sends the same signal.
const AllEnd = syscall.SIGHUP

// NotifyAllEnd returns a context that ends when this process is asked to end together with all
// capitals on this machine, as by [Conference.Stop]. Unlike the signal AllEnd, it also works on
// Windows. Under nohup, a terminal that closes does not end the context.
func NotifyAllEnd(parent context.Context) (context.Context, context.CancelFunc) {
	return notifyAllEnd(parent)
}

// LogFile is the name of the file with a capital's log messages, in the capital's folder. The
// command in [StartOptions] must write it.
const LogFile = "node.log"

// StartOptions say how capitals are started.
type StartOptions struct {
	// Command returns the command that runs a capital. When the capital is ready, the command must
	// write a line to standard output that begins with [Config.Ready]. If the capital cannot run,
	// the command must write the reason there instead: see [FormatFailure]. If Detached is false,
	// the command must end when its standard input ends.
	Command func(c *Config) *exec.Cmd

	LeaveDown []string  // ids of the capitals that are not started
	Detached  bool      // true: the capitals continue when this process ends, and Start accepts capitals that run already
	Notices   io.Writer // receives a line for each new port of a capital
}

// Ready returns the beginning of the line that a capital's process writes when the capital is
// ready.
func (c *Config) Ready() string { return c.Capital + ": listening on " }

// Processes has the processes that Conference.Start has started: one for each capital that did not
// run yet, and could start.
type Processes struct {
	all    []process
	failed []string // the ids of the capitals that could not start
	errs   []error  // why, for each of them
}

// Failed returns the ids of the capitals that could not start, and their errors.
func (p *Processes) Failed() ([]string, error) { return p.failed, errors.Join(p.errs...) }

// process is the process of one capital.
type process struct {
	*child.Process
	config *Config // the settings of the capital
}

// Start starts a process for each capital of the conference, and returns when all capitals are
// ready or have failed: see [Processes.Failed]. Such a failure is an error only if no capital runs,
// or if the conference is new, because its founding needs all capitals. After an error, Start stops
// those that it has started. If a capital already runs, Start returns a [*RunningError], unless
// s.Detached is true: then the capital continues.
func (c *Conference) Start(ctx context.Context, s StartOptions) (*Processes, error) {
	var idle []*Config
	wanted := len(c.Configs)
	for _, config := range c.Configs {
		pid, err := config.RunningPID(ctx)
		switch {
		case err != nil:
			return nil, err
		case pid == 0 && slices.Contains(s.LeaveDown, config.Capital):
			wanted--
		case pid == 0:
			idle = append(idle, config)
		case !s.Detached:
			return nil, &RunningError{Capital: config.Capital, PID: pid}
		}
	}
	for tries := 1; ; tries++ { // another process may take a port that was free a moment ago
		p, err := c.startIdle(ctx, idle, s)
		if err != nil {
			return nil, err
		}
		failed, err := p.Failed()
		switch {
		case err == nil:
			return p, nil
		case tries < 3 && errors.Is(err, ErrPortInUse):
			_ = p.Stop() // the next try reports a process that is left
		case !slices.ContainsFunc(c.Configs, (*Config).WasFounded):
			_ = p.Stop() // the first error is the cause
			return nil, p.errs[0]
		case len(failed) == wanted:
			return nil, err
		default:
			return p, nil
		}
	}
}

// startIdle starts the capitals that do not run yet. One that cannot start does not stop the others.
func (c *Conference) startIdle(ctx context.Context, idle []*Config, s StartOptions) (*Processes, error) {
	if err := c.AvoidBusyPorts(idle, s.Notices); err != nil {
		return nil, err
	}
	start := child.Start
	if s.Detached {
		start = child.StartDetached
	}
	tooLate := fmt.Errorf("the node was not ready after %s", textfile.Duration(startTime))
	limited, cancel := context.WithTimeoutCause(ctx, startTime, tooLate)
	defer cancel()
	all, errs := make([]process, len(idle)), make([]error, len(idle))
	var waits sync.WaitGroup
	for i, config := range idle {
		one, err := start(s.Command(config))
		if err != nil {
			errs[i] = fmt.Errorf("cannot start %s: %w", config.Capital, err)
			continue
		}
		all[i] = process{one, config}
		waits.Go(func() {
			if errs[i] = all[i].await(limited); errs[i] != nil {
				_ = (&Processes{all: all[i : i+1]}).Stop() // the first error is the cause
			}
		})
	}
	waits.Wait()
	p := &Processes{}
	for i, err := range errs {
		if err == nil {
			p.all = append(p.all, all[i])
		} else {
			p.failed, p.errs = append(p.failed, idle[i].Capital), append(p.errs, err)
		}
	}
	if ctx.Err() != nil && len(p.errs) > 0 {
		_ = p.Stop()
		return nil, p.errs[0]
	}
	return p, nil
}

// RunningPID returns the id of the process that runs the capital, or 0 if there is none. If the
// process does not answer, it may be ending: then RunningPID waits up to lockTime for its end.
func (c *Config) RunningPID(ctx context.Context) (pid int, err error) {
	if pid, err = c.PID(); err != nil || pid == 0 || c.Paused() { // this needs no keys, which may be damaged
		return pid, err
	}
	client, err := c.Client()
	if err != nil {
		return 0, err
	}
	defer client.Close()
	for end := time.Now().Add(lockTime); ; {
		pid, err = c.PID()
		if err != nil || pid == 0 || time.Now().After(end) {
			return pid, err
		}
		requestCtx, cancel := context.WithTimeout(ctx, answerTime)
		_, err = client.OwnInterface().Status(requestCtx)
		cancel()
		if err == nil || !Pause(ctx, 20*time.Millisecond) {
			return pid, ctx.Err()
		}
	}
}

// await waits until the capital is ready. If ctx ends first, await kills the capital.
func (p *process) await(ctx context.Context) error {
	defer context.AfterFunc(ctx, p.Kill)() // if the process is killed, its output ends, too
	out := bufio.NewReader(p.Stdout)
	line, _ := out.ReadString('\n')
	if strings.HasPrefix(line, p.config.Ready()) {
		return nil
	}
	more, _ := io.ReadAll(out)
	why, log := strings.TrimSpace(line+string(more)), filepath.Join(p.config.Folder(), LogFile)
	switch {
	case ctx.Err() != nil:
		return fmt.Errorf("%s: %w; see its log for details: %s", p.config.Capital, context.Cause(ctx), log)
	case why != "":
		return ParseFailure(why)
	}
	return fmt.Errorf("%s's process exited: %s; see its log for details: %s", p.config.Capital, p.ExitReason(), log)
}

// ExitReason returns how a capital's process ended. It returns "" while the process runs, and for a
// capital that Conference.Start has not started.
func (p *Processes) ExitReason(capital string) string {
	for _, one := range p.all {
		if one.config.Capital != capital {
			continue
		}
		select {
		case <-one.Done():
			return one.ExitReason()
		default:
		}
	}
	return ""
}

// Started returns the ids of the capitals whose processes Conference.Start has started.
func (p *Processes) Started() (ids []string) {
	for _, one := range p.all {
		ids = append(ids, one.config.Capital)
	}
	return ids
}

// Ended returns a channel that is closed when all processes have ended.
func (p *Processes) Ended() <-chan struct{} {
	done := make(chan struct{})
	go func() {
		defer close(done)
		for _, one := range p.all {
			<-one.Done()
		}
	}()
	return done
}

// Stop stops all processes and waits until they have ended. It kills processes that take too long.
func (p *Processes) Stop() error {
	for _, one := range p.all {
		if one.Stdin != nil {
			_ = one.Stdin.Close()
		}
		_ = requestEnd(one.Process.Process) // it may have ended already
		if one.config.Paused() {            // it cannot end by itself
			_ = resume(one.Process.Process.Pid)
		}
	}
	select {
	case <-p.Ended():
		return nil
	case <-time.After(StopTime):
	}
	var slow []string
	for _, one := range p.all {
		if p.ExitReason(one.config.Capital) == "" {
			slow = append(slow, one.config.Capital)
			one.Kill()
		}
	}
	return fmt.Errorf("killed the nodes that did not stop within %v: %s", StopTime, strings.Join(slow, ", "))
}

// AwaitWritable waits until a move can be recorded: there is a leader with a quorum, and the
// conference is founded.
func (c *Conference) AwaitWritable(ctx context.Context) error {
	ctx, cancel := context.WithTimeoutCause(ctx, startTime,
		fmt.Errorf("the record cannot be written: no leader was elected, or the cluster was not created, within %s",
			textfile.Duration(startTime)))
	defer cancel()
	client, err := c.Client()
	if err != nil {
		return err
	}
	defer client.Close()
	for _, x := range c.Configs { // those that were admitted later may be the only ones with a record
		if !slices.ContainsFunc(client.Peers, func(p Peer) bool { return p.Capital == x.Capital }) {
			_, _ = client.AddPeer(x.Capital, "https://"+x.API.Address()) // after an error, the capital is left out
		}
	}
	capitals := client.Interfaces(client.Peers...)
	var stalledSince time.Time
	for began := time.Now(); !c.Gone(); {
		limit := 10 * answerTime // a capital can hang
		if !stalledSince.IsZero() {
			limit = stallTime
		}
		requestCtx, cancel := context.WithTimeout(ctx, limit)
		page, err := capitals.Record(requestCtx, 1, 1, node.Linearizable)
		cancel()
		if err == nil && len(page.Entries) > 0 || errors.Is(err, identity.ErrOtherCapital) || errors.Is(err, identity.ErrOtherConference) {
			return err
		}
		machines := client.Machines(context.WithoutCancel(ctx), client.Peers)
		allLost := !slices.ContainsFunc(machines, func(x Machine) bool { return !x.lost })
		if allLost && slices.ContainsFunc(c.Configs, func(x *Config) bool { return rescuedBefore(x.DataFolder()) != nil }) {
			return fmt.Errorf("no node has its record, but snapshots were rescued when the data files were deleted. "+
				"To inspect them, run %s. To restore them, repeat without --dry-run, then run %s",
				c.command("restore", c.Folder, "--dry-run"), c.command("up", ""))
		}
		if allLost {
			return fmt.Errorf("no node has its record, but the cluster was created before. "+
				"If the disks with the data directories are not mounted, mount them. Otherwise restore a backup: "+
				"%s. To start over with an empty record, add --fresh, "+
				"or delete the file %q in each node's directory", c.command("restore", "FILE"), FoundedFile)
		}
		if lost := client.lostAndNeeded(ctx, machines); len(lost) > 0 {
			return fmt.Errorf("%d of %d nodes have lost their record: %s. Without them, no leader can be elected. "+
				"To continue with the other nodes' record, %s",
				len(lost), len(machines), strings.Join(lost, ", "), c.howToRestoreWithout(lost))
		}
		switch stall := client.stall(ctx, machines); {
		case stall == nil:
			stalledSince = time.Time{}
		case stalledSince.IsZero():
			stalledSince = time.Now()
		case time.Since(stalledSince) > stallTime:
			return fmt.Errorf("%s.\n%s", stall, c.howToEnd(stall))
		}
		if failed := storageErrors(machines); failed != nil && time.Since(began) > electionTime {
			return fmt.Errorf("the record cannot be written. Check the disk, and run %s again:\n%w", c.command("up", ""), failed)
		}
		if Pause(ctx, 5*time.Millisecond) {
			continue
		}
		errs := []error{context.Cause(ctx)}
		var ids []string
		for _, id := range c.Missing() {
			if err := CheckReadable(filepath.Join(c.Folder, id)); err != nil {
				errs = append(errs, err)
			} else {
				ids = append(ids, id)
			}
		}
		if len(ids) > 0 {
			errs = append(errs, fmt.Errorf("in %s, these directories are missing: %s. Copy them back. If you have no copy, "+
				"continue without these capitals: %s",
				c.Folder, strings.Join(ids, ", "), c.howToRestoreWithout(ids)))
		}
		waiting := map[string][]string{} // the capitals that cannot vote in Raft yet, by the reason
		for _, x := range machines {
			if x.State == Waiting {
				waiting[x.Why] = append(waiting[x.Why], x.ID)
			}
		}
		for _, why := range slices.Sorted(maps.Keys(waiting)) {
			errs = append(errs, fmt.Errorf("these nodes cannot vote in Raft yet: %s. Reason: %s",
				strings.Join(waiting[why], ", "), why))
		}
		if logs, _ := fs.Glob(os.DirFS(c.Folder), "*/"+LogFile); len(logs) > 0 { // capitals that run in this process have no log files
			errs = append(errs, fmt.Errorf("see the node logs for details: %s", filepath.Join(c.Folder, "*", LogFile)))
		}
		return errors.Join(errs...)
	}
	return &failure{fmt.Sprintf("%s cannot start, because %s was deleted, moved or replaced", c.Charter.Conference, c.WhatIsGone()), ErrFolderGone}
}

// storageErrors returns the storage errors of the machines if the others are no quorum, and nil otherwise.
func storageErrors(machines []Machine) error {
	var errs []error
	var failed []string
	for i := range machines {
		if x := &machines[i]; x.StorageError != "" {
			failed = append(failed, x.ID)
			errs = append(errs, fmt.Errorf("%s could not write to its disk: %s", x.ID, x.StorageError))
		}
	}
	if HasQuorumWithout(votersOf(machines, nil), failed) {
		return nil
	}
	return errors.Join(errs...)
}

// stall returns [Network.Stall]. It probes the links only if a node waits for another.
func (c *Client) stall(ctx context.Context, machines []Machine) *Stall {
	if !slices.ContainsFunc(machines, func(x Machine) bool { return len(x.waitsFor) > 0 }) {
		return nil
	}
	return c.Network(context.WithoutCancel(ctx)).Stall() // if cancelled, all would seem down
}

// howToEnd says how to get a leader. A restore can lose moves, so it is the last resort.
func (c *Conference) howToEnd(s *Stall) string {
	when := "To continue with the longest record"
	isElsewhere := func(id string) bool {
		return !slices.ContainsFunc(c.nodes(), func(x *Config) bool { return x.Capital == id })
	}
	switch {
	case s.BrokenLinks:
		return "Check the network between the nodes, and run " + c.command("up", "") + " again"
	case slices.ContainsFunc(s.Ahead, isElsewhere): // a restore from this directory would lack its moves
		return fmt.Sprintf(`%s, stop all nodes, and restore them from the data directory of %s; see "parley restore --help"`,
			when, strings.Join(s.Ahead, " or "))
	case len(s.Down) > 0:
		when = fmt.Sprintf("Start %s together with the others. If that data is lost", strings.Join(s.Down, " and "))
	}
	return when + ", " + c.howToRestoreWithout(slices.Concat(s.Down, s.Lost))
}

// lostAndNeeded returns the capitals that have lost their record, if no leader can be elected without them.
func (c *Client) lostAndNeeded(ctx context.Context, machines []Machine) []string {
	if slices.ContainsFunc(machines, func(x Machine) bool { return x.lost }) {
		if b := c.Network(ctx).BlockedElection; b != nil && b.NeedsRestore() {
			return b.Lost
		}
	}
	return lostMajority(machines)
}

// lostMajority returns the capitals that have lost their record, if the others are no majority of
// the capitals that vote in Raft. It returns nil if the others are a majority, or if none of them
// says who votes.
func lostMajority(machines []Machine) []string {
	var lost, result []string
	for i := range machines {
		if machines[i].lost {
			lost = append(lost, machines[i].ID)
		}
	}
	for i := range machines {
		voters := machines[i].voters
		if machines[i].lost || len(voters) == 0 { // it may not know who votes now
			continue
		}
		if HasQuorumWithout(voters, lost) {
			return nil
		}
		result = lost
	}
	return result
}

// howToRestoreWithout names the commands that continue the record without the given capitals' nodes, if any.
func (c *Conference) howToRestoreWithout(ids []string) string {
	var flags []string
	if len(ids) > 0 {
		flags = advice.Flag("without", strings.Join(ids, ","))
	}
	return fmt.Sprintf("run %s, then %s, and then %s\n"+
		"If you have a backup with later moves than that record, use it as the source, and add --force",
		c.command("down", ""), c.command("restore", c.Folder, flags...), c.command("up", ""))
}
