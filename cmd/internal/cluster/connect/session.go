package connect

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/text"
)

// Session is the connection of one command to the capitals of a conference. The command uses the
// keys of one of these capitals.
type Session struct {
	*host.Client
	Config      *host.Config            // settings of the capital whose keys the command uses
	Configs     []*host.Config          // settings of all capitals in the folder that the user has named; nil without a folder
	Unreadable  []host.UnreadableConfig // the nodes in that folder whose settings cannot be read
	Folder      string                  // folder of the conference; "" if it is not known
	Given       string                  // the folder whose nodes alone the command may reach; "" if the user has named an address
	HeldSince   time.Time               // when a move began to wait for a look-up of names at the leader; zero if it did not
	typedAt     terms.Instant           // what the clocks showed when a move was typed: see ClockOf
	Play        PlayMark                // empty unless parley play runs the conference
	fromDisk    *record.Backup          // what Reader reads if the cluster is stopped; otherwise nil
	Named       bool                    // the user has said whose keys to use
	At          string                  // id of the capital to read from; "" means any
	Reader      *api.Client             // client for reads
	latest      *api.Client             // see preferLatest; can be nil
	Consistency node.Consistency        // how recent the result of a read must be
	Charter     *terms.Charter          // the conference's charter; nil unless the command makes a move for a capital

	choice  console.Choice // see choice.go
	advised advised        // see once.go

	// loadFrom reads the file of --from only once, because it prints the file's errors, and the file can be a pipe.
	loadFrom func() (*inputs.Source, error)
}

// PIDOf returns the id of a capital's process on this machine. It returns 0 if there is none, or if
// the capital's settings are not in the list.
func PIDOf(configs []*host.Config, capital string) int {
	for _, config := range configs {
		if config.Capital == capital {
			pid, _ := config.PID() // after an error, the pid is 0
			return pid
		}
	}
	return 0
}

// CapitalCalled returns the id of the capital that a word spells, in the record as one capital has
// it. If it finds none, it returns the word.
func (s *Session) CapitalCalled(ctx context.Context, word string) string {
	ids := console.NamesOf(s.Peers, func(p host.Peer) string { return p.Capital })
	if slices.Contains(ids, word) {
		return word
	}
	if list, err := s.Reader.Capitals(ctx, node.Local); err == nil { // it knows who was admitted since
		word = CapitalIn(list, word)
	}
	return s.capitalNamed(word)
}

// DefaultWait is the default value of --wait. Only tests change it.
var DefaultWait = 10 * time.Second

// ClusterFlags returns the flags in the parameter "more", and adds the flags of TargetFlags, --wait
// and --json.
func ClusterFlags(more ...cli.Flag) []cli.Flag {
	return slices.Concat(more, TargetFlags(false), []cli.Flag{console.TimeFlag("wait", "give up after waiting `TIME` for a node",
		DefaultWait), console.JSONFlag()})
}

// ReadFlags returns the flags in the parameter "more", and adds the flags of ClusterFlags, --at and
// --local.
func ReadFlags(more ...cli.Flag) []cli.Flag {
	return ClusterFlags(append(more,
		&cli.StringFlag{Name: "at", Usage: "read from capital `ID`'s node", DefaultText: "any available node"},
		console.BoolFlag("local", "read one node's copy without asking the leader; may be stale"))...)
}

// clusterAction is what a command for a cluster does. ctx limits its waits to the time of --wait.
type clusterAction func(ctx context.Context, c *cli.Context, s *Session) error

// InCluster returns the action of a command that makes no move for a capital: it only reads, or
// tells a machine to do something, such as to write a snapshot.
func InCluster(f clusterAction) cli.ActionFunc { return withSession(false, f) }

// AsCapital returns the action of a command that makes a move for one capital, as parley consent
// does.
func AsCapital(f clusterAction) cli.ActionFunc { return withSession(true, f) }

// withSession returns an action that opens a session, calls f, and closes the session. If the
// command makes a move for one capital, makesMove must be true.
func withSession(makesMove bool, f clusterAction) cli.ActionFunc {
	return func(c *cli.Context) error {
		s, err := FindCapital(c, makesMove)
		if err == nil {
			err = s.connect(c)
		}
		if err != nil {
			return err
		}
		defer s.Close()
		canUseDisk := readsRecord(c) || c.Command.Name == "backup"
		if canUseDisk && s.isStopped() {
			return s.readStopped(c, f)
		}
		if readsRecord(c) && s.Consistency == node.Local {
			expelled := s.expelledRunningAlone(c.Context)
			if expelled != nil {
				s.Configs = s.configsWithout(expelled)
				return s.readStopped(c, f)
			}
		}
		if s.Given != "" && len(s.Unreadable) == 0 { // a skip needs the settings of all nodes
			FinishSkip(c, filepath.Dir(s.Config.Folder()))
		}
		err = s.CheckFolders(c.Context)                                  // before the time of --wait begins
		needsNoLeader := s.Consistency == node.Local || c.Bool("follow") // an expelled node refuses other reads
		if err == nil && needsNoLeader {
			s.avoidExpelled(c.Context)
		}
		if err == nil && makesMove {
			s.typedAt = ClockOf(s.Config)
			s.preferLatest(c.Context) // a hung node delays this, and must not use up that time
		}
		ctx, cancel := context.WithTimeout(c.Context, s.waitTime(c, makesMove))
		defer cancel()
		if canUseDisk || c.Command.Name == "status" || c.Command.Name == "record" { // a long answer and a slow reader take any time
			ctx = api.WithWait(c.Context, s.waitTime(c, makesMove))
		}
		if err == nil && makesMove {
			s.Charter, err = s.readCharter(ctx)
		}
		if err == nil {
			err = f(ctx, c, s)
		}
		if withStatus := (*console.Failure)(nil); err != nil && c.Context.Err() != nil && !errors.As(err, &withStatus) {
			return context.Canceled // the user has interrupted the command, so the error only follows from that
		}
		if elsewhere := (*host.ElsewhereError)(nil); errors.As(err, &elsewhere) {
			return refusalOfCopy(s.Given, elsewhere)
		}
		if errors.Is(err, node.ErrUnavailable) || IsUnanswered(err) {
			asked := s.At // other reads ask all capitals, so no single one is the cause
			if makesMove {
				asked = s.Config.Capital
			}
			if cause := s.Diagnose(c.Context, asked); cause != "" {
				return errors.New(cause)
			}
		}
		if IsUnreachable(err) && s.Given != "" {
			if why := s.WhyRejected(c.Context); why != "" { // the other nodes would seem to be frozen
				return errors.New(why)
			}
			return errors.New("cannot reach any of the queried nodes. " + s.DownAdvice(s.Network(c.Context).Down...))
		}
		return s.UserError(err)
	}
}

// readStopped runs a command that reads the record of a stopped cluster.
func (s *Session) readStopped(c *cli.Context, f clusterAction) error {
	if s.Consistency != node.Local {
		return errors.New("no node is running. " + s.DownAdvice() + ".\nTo read the record from disk, add --local")
	}
	notice, err := s.readFromDisk()
	if err != nil {
		return err
	}
	fmt.Fprintln(c.App.ErrWriter, "parley: "+notice)
	return s.UserError(f(c.Context, c, s))
}

// waitTime returns how long a command may take. By default, it does not wait for a quorum whose processes are not
// running. The exception is a cluster from "parley init", where a service manager may be starting them.
func (s *Session) waitTime(c *cli.Context, makesMove bool) time.Duration {
	needsQuorum := makesMove || readsRecord(c) && s.Consistency != node.Local
	mayGiveUp := needsQuorum && !c.IsSet("wait") && s.Config.Chaos && s.Folder != ""
	if mayGiveUp && !s.isStopped() && s.lacksQuorumWithout(s.idleNodes()) {
		return time.Second // enough for the node to confirm that a move was not recorded
	}
	return cmp.Or(c.Duration("wait"), DefaultWait) // parley view has no --wait
}

// FindCapital finds the capital whose keys a command uses, and returns a session that is not
// connected yet. If there are several capitals, and the user names none, FindCapital takes the
// first capital. But if mustName is true, it returns an error instead.
func FindCapital(c *cli.Context, mustName bool) (*Session, error) {
	who, err := TargetOrDefault(c)
	if err != nil {
		return nil, err
	}
	s := &Session{Consistency: node.Linearizable, Named: who.As != "" || who.Identity != ""}
	if err := RefuseIfPlayed(c, who.Data); err != nil {
		return nil, err
	}
	if who.Data != "" {
		if _, err := os.Stat(who.Data); errors.Is(err, os.ErrNotExist) {
			return nil, NoCluster(who.Data)
		}
		if s.Configs, s.Unreadable, err = host.ReadableConfigs(who.Data); err != nil {
			return nil, WithLostClusterAdvice(err, who.Data)
		}
		ids := console.NamesOf(s.Configs, func(x *host.Config) string { return x.Capital })
		who.As = s.capitalNamed(who.As)
		unusable := s.unusableCapitals()
		if len(ids) == 0 || slices.Contains(unusable, who.As) {
			return nil, console.Usagef("%s", s.UnreadableText())
		}
		i := max(slices.Index(ids, who.As), 0)
		if !s.Named && !mustName {
			i = slices.Index(s.Configs, host.FirstWithKeys(s.Configs))
		}
		_, isPeer := s.Configs[0].RaftAddress(who.As)
		unreadable := host.CheckReadable(filepath.Join(who.Data, who.As))
		switch {
		case who.As != "" && ids[i] != who.As && unreadable != nil:
			return nil, unreadable
		case who.As != "" && ids[i] != who.As && (isPeer || lacksDirectory(who.Data, who.As)):
			return nil, console.Usagef("cannot load the keys: %s is missing %s's data directory.\n"+
				"If the directory was moved, copy it back or specify it with --data.\n"+
				"If it is lost, %s rebuilds it, or prints the steps", who.Data, who.As,
				advice.CommandOn("up", "", append(advice.Flag("data", who.Data), "--detach")...))
		case who.As != "" && ids[i] != who.As:
			return nil, console.Usagef("unknown capital %q in %s%s", who.As, who.Data, console.OneOf(who.As, ids))
		case mustName && who.As == "" && len(ids)+len(unusable) > 1:
			return nil, console.Usagef("no capital selected (available: %s).\nUse --as ID, PARLEY_AS or \"parley context\"",
				strings.Join(append(ids, unusable...), ", "))
		}
		folder, err := filepath.Abs(who.Data)
		if err != nil {
			return nil, err
		}
		if s.Config = s.Configs[i]; host.IsConference(folder) && s.Config.Folder() != folder {
			s.Folder = who.Data
		}
		if who.API == "" {
			s.Given = who.Data
		}
	} else if who.API == "" || who.Identity == "" {
		return nil, NoCluster("")
	} else {
		keys, err := identity.Load(who.Identity)
		if err != nil {
			return nil, console.Usagef("%v", err)
		}
		s.Config = &host.Config{Conference: keys.Conference, Capital: keys.ID}
	}
	if who.Identity != "" {
		if s.Config.Identity, err = filepath.Abs(who.Identity); err != nil {
			return nil, err
		}
	}
	if who.API != "" {
		address := strings.TrimSuffix(strings.TrimPrefix(who.API, "https://"), "/")
		if _, _, err := net.SplitHostPort(address); err != nil {
			return nil, console.Usagef("--api: invalid address %q; expected HOST:PORT", who.API)
		}
		s.Config.API = host.Endpoint{Listen: address}
	}
	WarnOfUnreadable(c, s.Configs, s.Unreadable)
	s.noteChoice(c)
	s.advised, _ = c.Context.Value(advisedKey{}).(advised)
	s.Play = MarkOfPlay(s.Config.IdentityFolder())
	return s, RefuseIfPlayed(c, s.Config.IdentityFolder())
}

// connect reads the keys of the capital that FindCapital has found. It also prepares the clients
// that send requests to the capitals.
func (s *Session) connect(c *cli.Context) error {
	if err := s.checkFounding(); err != nil {
		return err
	}
	id, err := identity.Open(s.Config.IdentityFolder(), nil)
	if err == nil {
		err = id.Check()
	}
	if err != nil {
		return console.Usagef("%v", err)
	}
	if id.Capital() != s.Config.Capital {
		return console.Usagef("%s contains %s's keys, but you are acting as %s; change --as or --identity",
			s.Config.IdentityFolder(), id.Capital(), s.Config.Capital)
	}
	if s.Client, err = s.Config.Client(); err != nil {
		return err
	}
	s.ClusterFlags = s.Flags()
	if !s.Named {
		s.UseKeysOf(s.Configs)
	}
	if s.Given != "" && s.Folder != "" {
		s.StayIn(s.Configs...)
	} else if s.Given != "" {
		s.StayIn(slices.Concat(s.Config.Neighbours(), s.Configs)...)
	}
	s.addAdmittedPeers()
	if c.Bool("local") {
		s.Consistency = node.Local
	}
	s.Reader, s.At = s.Interfaces(s.Peers...), c.String("at")
	if s.At != "" {
		ids := console.NamesOf(s.Peers, func(p host.Peer) string { return p.Capital })
		s.At = scenarios.MatchID(s.capitalNamed(s.At), ids)
		i := slices.Index(ids, s.At)
		if i < 0 {
			return console.Usagef("--at: unknown capital %q%s", s.At, console.OneOf(s.At, ids))
		}
		s.Reader = s.Interfaces(s.Peers[i])
	}
	return nil
}

func (s *Session) addAdmittedPeers() {
	for _, x := range s.Configs { // s.Peers can lack capitals that were admitted after the settings were written
		if !slices.ContainsFunc(s.Peers, func(p host.Peer) bool { return p.Capital == x.Capital }) {
			_, _ = s.AddPeer(x.Capital, "https://"+x.API.Address()) // an expelled capital may have had the address; parley status reports a true conflict
		}
	}
}

// checkFounding returns an error if the folder of the conference mixes two foundings.
func (s *Session) checkFounding() error {
	if s.Folder == "" {
		return nil
	}
	conference, err := host.OpenReadable(s.Folder)
	if err != nil {
		return nil // a command can do without the conference's own charter.json
	}
	return conference.CheckFounding()
}

// ReadCharter asks the node with the longest record for the charter. If no node responds, it reads the copy in the
// folder of the session's capital.
func (s *Session) ReadCharter(ctx context.Context) (*terms.Charter, error) {
	s.preferLatest(ctx)
	return s.readCharter(ctx)
}

func (s *Session) readCharter(ctx context.Context) (*terms.Charter, error) {
	charter, err := s.latestReader().Charter(ctx, node.Local)
	if charter != nil && charter.Capital(s.Config.Capital) == nil { // this charter can be from before the capital was admitted
		charter, err = s.Reader.Charter(ctx, node.Linearizable)
	}
	if err == nil && charter != nil {
		return charter, nil
	}
	charter, missing := s.Config.LoadCharter()
	if missing != nil {
		return nil, errors.Join(err, missing)
	}
	return charter, nil
}

// FinishSkip finishes a skip in the folder of a conference, if one was interrupted. If it cannot, the
// command goes on: the nodes keep the time that a majority of their clocks has reached.
func FinishSkip(c *cli.Context, folder string) {
	ctx, cancel := context.WithTimeout(c.Context, DefaultWait)
	defer cancel()
	finished, err := host.FinishSkip(ctx, folder)
	if err != nil {
		fmt.Fprintf(c.App.ErrWriter, "parley: warning: the nodes' clocks may be out of sync: %s\n", text.Clean(err.Error()))
	} else if finished {
		fmt.Fprintln(c.App.ErrWriter, `parley: completed an interrupted "parley skip" on the remaining nodes`)
	}
}
