package connect

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"slices"
	"sync"
	"time"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/cmd/internal/cluster/agenda"
	"github.com/parley-sim/parley/cmd/internal/cluster/notes"
	"github.com/parley-sim/parley/cmd/internal/web/page"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
)

// VersionMadeBy returns the version that a move has given its plan, or 0 if it has made none.
func VersionMadeBy(x *terms.Entry) (version int) {
	if x.Result.Refused || x.Move.Verb != terms.VerbPropose && x.Move.Verb != terms.VerbAmend {
		return 0
	}
	for _, event := range x.Result.Events {
		if event.Plan == x.Move.Plan {
			version = max(version, event.Version) // a deadline of the version before can come first
		}
	}
	return version
}

// LookUpTime limits the search for a name before a consent. The sooner the consent reaches its node,
// the better that can tell which version it is about.
const LookUpTime = 2 * time.Second

// ScenarioOf returns the scenario that --from names or, without --from, that of the conference. If
// the conference has no scenario, the result is an empty one.
func ScenarioOf(e *console.Env, c *cli.Context, s *Session) (*model.Scenario, error) {
	if c.IsSet("from") {
		if s.loadFrom == nil {
			s.loadFrom = sync.OnceValues(func() (*inputs.Source, error) { return inputs.LoadOne(e, c.String("from")) })
		}
		file, err := s.loadFrom()
		if err != nil {
			return nil, err
		}
		if file.Earlier != nil && s.Charter != nil && !s.Charter.Rules().HasOpenAgenda() {
			file = file.Earlier // either its terms are declared, or the cluster has inferred them as format 1 does
		}
		return agenda.Under(s.Charter, file.Scenario, file.Text), nil
	}
	text, file, err := host.Scenario(cmp.Or(s.Folder, s.Config.IdentityFolder()))
	if errors.Is(err, fs.ErrNotExist) {
		return &model.Scenario{}, nil
	}
	var known *model.Scenario
	if err == nil {
		known, err = scenarios.ParseFrom(model.StoredUpTo20, file, text)
	}
	if err != nil {
		return nil, console.Usagef("%v", err)
	}
	founded, _ := s.Config.LoadCharter() // without it, the file is read as it would be today
	return agenda.Under(cmp.Or(s.Charter, founded), known, text), nil
}

// LookUp reads the state for the names in it, and notes when the move has begun to wait for a leader.
// If plan is the id of a plan, the state may lack the others.
func (s *Session) LookUp(ctx context.Context, plan string, consistency node.Consistency) (api.State, error) {
	if consistency != node.Local && s.HeldSince.IsZero() {
		s.HeldSince = time.Now()
	}
	if plan != "" {
		state, err := s.Reader.StateFor(ctx, plan, consistency)
		if err != nil || len(state.Plans) > 0 {
			return state, err
		}
	}
	return s.Reader.State(ctx, consistency)
}

func SetsTerm(text []terms.Setting, id string) bool {
	return slices.ContainsFunc(text, func(x terms.Setting) bool { return x.Term == id })
}

// OfferOf returns the terms that a proposal or an amendment sets.
func OfferOf(m *terms.Move) []terms.Setting {
	if m.Draft != nil {
		return m.Draft.Terms
	}
	return m.Set
}

// ScenarioIn returns the scenario in the folder of a conference or of a capital, or nil if it cannot be read.
func ScenarioIn(folder string) *model.Scenario {
	text, file, err := host.Scenario(folder)
	if err != nil {
		return nil
	}
	s, _ := scenarios.ParseFrom(model.StoredUpTo20, file, text)
	return s
}

// FirstMove returns the command for the first proposal of a script, or else for the first plan.
// It skips expelled capitals. The command ends with the flags that choose the cluster.
func FirstMove(s *model.Scenario, founded *terms.Charter, cluster []string, expelled ...string) string {
	var flags []string
	if len(s.Plans) == 0 && len(s.Charter.Procedures) == 1 && founded.Rules().HasOpenAgenda() {
		example := model.Plan{ID: "truce", Draft: terms.Draft{Procedure: s.Charter.Procedures[0].Name}}
		s = &model.Scenario{Charter: s.Charter, Plans: []model.Plan{example}}
		flags = []string{"--set", "buffer=20 km"}
	}
	var candidates [][2]string // a plan and a capital
	for _, step := range s.Script {
		if step.Move != nil && step.Move.Verb == terms.VerbPropose {
			candidates = append(candidates, [2]string{step.Move.Plan, step.By[0]})
		}
	}
	for _, id := range console.CapitalIDs(&s.Charter) {
		if len(s.Plans) > 0 {
			candidates = append(candidates, [2]string{s.Plans[0].ID, id})
		}
	}
	for _, x := range candidates {
		if slices.Contains(expelled, x[1]) {
			continue
		}
		plan, by := s.Plan(x[0]), s.Charter.Capital(x[1])
		proposers := s.Charter.Procedure(plan.Draft.Procedure).Proposers
		if slices.Contains(proposers, by.ID) || len(proposers) == 0 && by.Role != terms.Observer {
			return advice.LineOn("propose", plan.ID, slices.Concat(flags, advice.Flag("as", by.ID), cluster)...)
		}
	}
	for _, id := range console.CapitalIDs(&s.Charter) {
		if !slices.Contains(expelled, id) {
			return advice.LineOn("say", "hello", append(advice.Flag("as", id), cluster...)...)
		}
	}
	return advice.LineOn("status", "", cluster...)
}

// TypedFor returns what the folder of a local conference adds to its page.
func TypedFor(config *host.Config, expelled ...string) (typed page.Typed) {
	typed.Flags = advice.Flag("data", config.Folder())
	folder := NotesFolder(config)
	if folder == "" {
		return typed
	}
	typed.Flags = advice.Flag("data", folder)
	founded, err := config.LoadCharter()
	if s := ScenarioIn(folder); s != nil && err == nil {
		typed.FirstMove = FirstMove(s, founded, typed.Flags, expelled...)
	}
	typed.Notes = notes.ForPage(folder)
	return typed
}
