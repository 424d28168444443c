package connect

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/wording"
)

// This file decides which flags an advised command needs to reach the session's cluster.

// noteChoice remembers how the user has chosen the cluster.
func (s *Session) noteChoice(c *cli.Context) {
	s.choice = console.ChoiceOf(c)
	if s.choice.Cluster == nil && s.Folder != "" && !IsDefault(s.Folder) { // it was only chosen because it is running
		s.choice.Cluster = advice.Flag("data", s.Folder)
	}
}

// Flags returns the flags for a command that reads the cluster.
func (s *Session) Flags() []string { return s.choice.Flags() }

// Command returns a command that reads the cluster, for use in a sentence.
func (s *Session) Command(verb string, flags ...string) string {
	return advice.CommandOn(verb, "", slices.Concat(flags, s.Flags())...)
}

// As returns the flags for a move by a capital, or by a comma-separated list of capitals.
func (s *Session) As(id string) []string { return append(advice.Flag("as", id), s.flagsFor(id)...) }

func (s *Session) flagsFor(id string) []string {
	if id == s.Config.Capital {
		return slices.Concat(s.choice.Cluster, s.choice.Node)
	}
	return s.choice.Cluster
}

// CanActAs reports whether the flags of [Session.As] lead to a capital's keys and node.
func (s *Session) CanActAs(id string) bool {
	isFixed := os.Getenv("PARLEY_API") != "" || os.Getenv("PARLEY_IDENTITY") != ""
	return id == s.Config.Capital || !isFixed && s.configOf(id) != nil
}

// configOf returns the settings of a capital in the directory that the user has named, or nil.
func (s *Session) configOf(id string) *host.Config {
	if i := slices.IndexFunc(s.Configs, func(x *host.Config) bool { return x.Capital == id }); i >= 0 {
		return s.Configs[i]
	}
	return nil
}

// FaultFlags returns the flags for a command that needs the whole cluster's directory, such as heal.
func (s *Session) FaultFlags() []string {
	if s.Folder != "" {
		return s.Flags()
	}
	return s.DataFlag()
}

// DataFlag returns the flag for up and down, which have no other flag to choose a cluster.
func (s *Session) DataFlag() []string {
	if s.Folder != "" && s.choice.Cluster == nil {
		return nil
	}
	return advice.Flag("data", cmp.Or(s.wholeFolder(), "DIR"))
}

// wholeFolder returns the cluster's directory, also if the user has named only one node in it. It is "" if there is none.
func (s *Session) wholeFolder() string {
	if parent := filepath.Dir(s.Config.IdentityFolder()); s.Folder == "" && host.IsConference(parent) {
		return parent
	}
	return s.Folder
}

// PageFlags is like [Session.Flags], for another shell, which can have another environment and working directory.
func (s *Session) PageFlags() []string {
	switch {
	case s.Folder != "":
		return advice.Flag("data", filepath.Dir(s.Config.Folder()))
	case s.Configs != nil:
		return advice.Flag("data", s.Config.Folder())
	}
	return slices.Concat(advice.Flag("api", s.Config.API.Address()), advice.Flag("identity", s.Config.IdentityFolder()))
}

type adviser struct {
	*Session
	network func() *host.Network // can be nil
}

// Adviser returns what writes the commands in the words about the cluster.
func (s *Session) Adviser() wording.Adviser { return adviser{Session: s} }

// Move prefers the user's own capital, and then one whose node can record a move.
func (a adviser) Move(verb terms.Verb, plan string, allowed []string) string {
	allowed = console.Those(allowed, a.CanActAs)
	if len(allowed) == 0 || a.IsPlayed() {
		return ""
	}
	id := allowed[0]
	if a.Named && slices.Contains(allowed, a.Config.Capital) {
		id = a.Config.Capital
	} else if a.network != nil {
		id = allowed[max(slices.IndexFunc(allowed, a.network().CanRecord), 0)]
	}
	return advice.CommandOn(string(verb), plan, a.As(id)...)
}
