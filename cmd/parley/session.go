package main

import (
	"cmp"
	"context"
	"errors"
	"net"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report/text"
)

// session is the connection of one command to the capitals of a conference. The command uses the
// keys of one of these capitals.
type session struct {
	*host.Client
	config      *host.Config     // settings of the capital whose keys the command uses
	configs     []*host.Config   // settings of all capitals in the folder that the user has named; nil without a folder
	folder      string           // folder of the conference; "" if it is not known
	given       string           // the folder whose nodes alone the command may reach; "" if the user has named an address
	heldSince   time.Time        // when a move began to wait for a look-up of names at the leader; zero if it did not
	typedAt     terms.Instant    // what the clocks showed when a move was typed: see clockOf
	play        playMark         // empty unless parley play runs the conference
	named       bool             // the user has said whose keys to use
	at          string           // id of the capital to read from; "" means any
	reader      *api.Client      // client for reads
	consistency node.Consistency // how recent the result of a read must be
	charter     *terms.Charter   // the conference's charter; nil unless the command makes a move for a capital
}

// pidOf returns the id of a capital's process on this machine. It returns 0 if there is none, or if
// the capital's settings are not in the list.
func pidOf(configs []*host.Config, capital string) int {
	for _, config := range configs {
		if config.Capital == capital {
			pid, _ := config.PID() // after an error, the pid is 0
			return pid
		}
	}
	return 0
}

// capitalCalled returns the id of the capital that a word spells, in the record as one capital has
// it. If it finds none, it returns the word.
func (s *session) capitalCalled(ctx context.Context, word string) string {
	ids := namesOf(s.Peers, func(p host.Peer) string { return p.Capital })
	if slices.Contains(ids, word) {
		return word
	}
	if list, err := s.reader.Capitals(ctx, node.Local); err == nil { // it knows who was admitted since
		ids = append(ids, namesOf(list.Capitals, func(x api.CapitalView) string { return x.ID })...)
	}
	return scenarios.MatchID(word, ids)
}

// defaultWait is the default value of --wait.
const defaultWait = 10 * time.Second

// clusterFlags returns the flags in the parameter "more", and adds the flags of targetFlags, --wait
// and --json.
func clusterFlags(more ...cli.Flag) []cli.Flag {
	return slices.Concat(more, targetFlags(false), []cli.Flag{timeFlag("wait", "give up after `TIME`", defaultWait), jsonFlag()})
}

// readFlags returns the flags in the parameter "more", and adds the flags of clusterFlags, --at and
// --local.
func readFlags(more ...cli.Flag) []cli.Flag {
	return clusterFlags(append(more,
		&cli.StringFlag{Name: "at", Usage: "read from capital `ID`", DefaultText: "any that answers"},
		boolFlag("local", "read what one capital knows, without asking the leader; the newest moves can be missing"))...)
}

// clusterAction is what a command for a cluster does. ctx ends after the time of --wait.
type clusterAction func(ctx context.Context, c *cli.Context, s *session) error

// inCluster returns the action of a command that makes no move for a capital: it only reads, or
// tells a machine to do something, such as to write a snapshot.
func (e *env) inCluster(f clusterAction) cli.ActionFunc { return withSession(false, f) }

// asCapital returns the action of a command that makes a move for one capital, as parley consent
// does.
func (e *env) asCapital(f clusterAction) cli.ActionFunc { return withSession(true, f) }

// withSession returns an action that opens a session, calls f, and closes the session. If the
// command makes a move for one capital, makesMove must be true.
func withSession(makesMove bool, f clusterAction) cli.ActionFunc {
	return func(c *cli.Context) error {
		s, err := findCapital(c, makesMove)
		if err == nil {
			err = s.connect(c)
		}
		if err != nil {
			return err
		}
		defer s.Close()
		if s.given != "" {
			finishSkip(c, filepath.Dir(s.config.Folder()))
		}
		err = s.CheckFolders(c.Context)                                                        // before the time of --wait begins
		ctx, cancel := context.WithTimeout(c.Context, cmp.Or(c.Duration("wait"), defaultWait)) // parley view has no --wait
		defer cancel()
		if err == nil && makesMove {
			s.typedAt = clockOf(s.config)
			s.charter, err = s.readCharter(ctx)
		}
		if err == nil {
			err = f(ctx, c, s)
		}
		if withStatus := (*failure)(nil); err != nil && c.Context.Err() != nil && !errors.As(err, &withStatus) {
			return context.Canceled // the user has interrupted the command, so the error only follows from that
		}
		if elsewhere := (*host.ElsewhereError)(nil); errors.As(err, &elsewhere) {
			return refusalOfCopy(s.given, elsewhere)
		}
		if errors.Is(err, node.ErrUnavailable) || errors.Is(err, context.DeadlineExceeded) {
			asked := s.at // other reads ask all capitals, so no single one is the cause
			if makesMove {
				asked = s.config.Capital
			}
			if cause := s.diagnose(c.Context, asked); cause != "" {
				return errors.New(cause)
			}
		}
		if isUnreachable(err) && s.isPlayed() {
			return errors.New("no node that was asked runs. " + s.downAdvice())
		}
		return userError(err)
	}
}

// findCapital finds the capital whose keys a command uses, and returns a session that is not
// connected yet. If there are several capitals, and the user names none, findCapital takes the
// first capital. But if mustName is true, it returns an error instead.
func findCapital(c *cli.Context, mustName bool) (*session, error) {
	who, err := targetOrDefault(c)
	if err != nil {
		return nil, err
	}
	s := &session{consistency: node.Linearizable, named: who.As != "" || who.Identity != ""}
	if err := refuseIfPlayed(c, who.Data); err != nil {
		return nil, err
	}
	if who.Data != "" {
		if s.configs, err = host.Configs(who.Data); err != nil {
			return nil, err
		}
		ids := namesOf(s.configs, func(x *host.Config) string { return x.Capital })
		who.As = scenarios.MatchID(who.As, ids)
		i := max(slices.Index(ids, who.As), 0)
		_, isPeer := s.configs[0].RaftAddress(who.As)
		unreadable := host.CheckReadable(filepath.Join(who.Data, who.As))
		switch {
		case who.As != "" && ids[i] != who.As && unreadable != nil:
			return nil, unreadable
		case who.As != "" && ids[i] != who.As && isPeer:
			return nil, usagef("%s has no folder of %s, and so not its keys. If that folder was moved, copy it back, or name it with --data", who.Data, who.As)
		case who.As != "" && ids[i] != who.As:
			return nil, usagef("%s has no capital %q%s", who.Data, who.As, oneOf(who.As, ids))
		case mustName && who.As == "" && len(ids) > 1:
			return nil, usagef("name your capital with --as, PARLEY_AS or a context; it can be %s", text.Join(ids, "or"))
		}
		folder, err := filepath.Abs(who.Data)
		if err != nil {
			return nil, err
		}
		if s.config = s.configs[i]; host.IsConference(folder) && s.config.Folder() != folder {
			s.folder = who.Data
		}
		if who.API == "" {
			s.given = who.Data
		}
	} else if who.API == "" || who.Identity == "" {
		return nil, usagef("say where the conference is: --data DIR, PARLEY_DATA or parley context (or --api with --identity)")
	} else {
		keys, err := identity.Load(who.Identity)
		if err != nil {
			return nil, usagef("%v", err)
		}
		s.config = &host.Config{Conference: keys.Conference, Capital: keys.ID}
	}
	if who.Identity != "" {
		if s.config.Identity, err = filepath.Abs(who.Identity); err != nil {
			return nil, err
		}
	}
	if who.API != "" {
		address := strings.TrimSuffix(strings.TrimPrefix(who.API, "https://"), "/")
		if _, _, err := net.SplitHostPort(address); err != nil {
			return nil, usagef("--api takes HOST:PORT, not %q", who.API)
		}
		s.config.API = host.Endpoint{Listen: address}
	}
	s.play = markOfPlay(s.config.IdentityFolder())
	return s, refuseIfPlayed(c, s.config.IdentityFolder())
}

// connect reads the keys of the capital that findCapital has found. It also prepares the clients
// that send requests to the capitals.
func (s *session) connect(c *cli.Context) error {
	if err := s.checkFounding(); err != nil {
		return err
	}
	id, err := identity.Open(s.config.IdentityFolder(), nil)
	if err == nil {
		err = id.Check()
	}
	if err != nil {
		return usagef("%v", err)
	}
	if id.Capital() != s.config.Capital {
		return usagef("%s has the keys of %s, but you act for %s: change --as or --identity", s.config.IdentityFolder(), id.Capital(), s.config.Capital)
	}
	if s.Client, err = s.config.Client(); err != nil {
		return err
	}
	if !s.named {
		s.UseKeysOf(s.configs)
	}
	if s.given != "" && s.folder != "" {
		s.StayIn(s.configs...)
	} else if s.given != "" {
		s.StayIn(slices.Concat(s.config.Neighbours(), s.configs)...)
	}
	for _, x := range s.configs { // s.Peers can lack capitals that were admitted after the settings were written
		if !slices.ContainsFunc(s.Peers, func(p host.Peer) bool { return p.Capital == x.Capital }) {
			_, _ = s.AddPeer(x.Capital, "https://"+x.API.Address()) // an expelled capital may have had the address; parley status reports a true conflict
		}
	}
	if c.Bool("local") {
		s.consistency = node.Local
	}
	s.reader, s.at = s.Interfaces(s.Peers...), c.String("at")
	if s.at != "" {
		ids := namesOf(s.Peers, func(p host.Peer) string { return p.Capital })
		s.at = scenarios.MatchID(s.at, ids)
		i := slices.Index(ids, s.at)
		if i < 0 {
			return usagef("--at: there is no capital %q%s", s.at, oneOf(s.at, ids))
		}
		s.reader = s.Interfaces(s.Peers[i])
	}
	return nil
}

// checkFounding returns an error if the folder of the conference mixes two foundings.
func (s *session) checkFounding() error {
	if s.folder == "" {
		return nil
	}
	conference, err := host.OpenConference(s.folder)
	if err != nil {
		return nil // a command can do without the conference's own charter.json
	}
	return conference.CheckFounding()
}

// readCharter asks the capitals for the charter. If this fails, it reads the copy in the folder of
// the session's capital.
func (s *session) readCharter(ctx context.Context) (*terms.Charter, error) {
	charter, err := s.reader.Charter(ctx, node.Local)
	if charter != nil && charter.Capital(s.config.Capital) == nil { // this charter can be from before the capital was admitted
		charter, err = s.reader.Charter(ctx, node.Linearizable)
	}
	if err == nil && charter != nil {
		return charter, nil
	}
	charter, missing := s.config.LoadCharter()
	if missing != nil {
		return nil, errors.Join(err, missing)
	}
	return charter, nil
}

// userError returns an error of a capital's interface in plain words.
func userError(err error) error {
	p := &api.Problem{}
	errors.As(err, &p)
	switch p.Code {
	case api.CodeNotFound:
		return &failure{sim.StatusFailed, p.Detail}
	case api.CodeUnknownClient, api.CodeClientExpelled, api.CodeNotYours, api.CodeMalformed, api.CodeInvalid, api.CodeTooLarge:
		return usagef("%s", p.Detail)
	}
	switch {
	case errors.Is(err, node.ErrUnavailable), p.Code == api.CodeNotRecorded:
		return errors.New("no leader answered in time, and a leader needs a majority of the capitals: parley status shows which capitals are down; if a majority runs, allow more time with --wait")
	case errors.Is(err, context.DeadlineExceeded):
		return errors.New("no answer came in time: try again, or allow more time with --wait; parley status shows which capitals answer")
	case p.Code == api.CodeExpelled && p.Cause != "":
		return errors.New(p.Cause + ". Use the folder of a member, or read what this one itself knows (--local)")
	case p.Detail != "":
		return errors.New(p.Detail)
	case isUnreachable(err):
		return errors.New("none of the capitals that this command asked can be reached: parley status --json says why; to start capitals, use parley up or parley node")
	}
	return err
}

// isUnreachable reports whether an error means that no connection could be made.
func isUnreachable(err error) bool {
	var op *net.OpError
	return errors.As(err, &op) && op.Op == "dial"
}
