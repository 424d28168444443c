package connect

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/typed"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// Makers returns the capitals of --as, before a session opens. A group, such as all, has only present members.
func Makers(c *cli.Context) ([]string, error) {
	as := console.ValueOf(c, "as")
	who, err := TargetOrDefault(c)
	if err != nil || as == "" {
		return nil, err
	}
	names := namesIn(who.Data, as)
	ids, err := names.Makers(as)
	if err != nil {
		return nil, console.Usagef("%v", err)
	}
	if c.Command.Name == "extend" { // those who come after a grant begin the next request, so the typed order must not count
		place := func(id string) int {
			return slices.IndexFunc(names.Charter.Capitals, func(x terms.Capital) bool { return x.ID == id })
		}
		slices.SortStableFunc(ids, func(a, b string) int { return place(a) - place(b) })
	}
	named := console.NamesOf(strings.Split(as, ","), names.Capital)
	isFromGroup := func(id string) bool { return !slices.Contains(named, id) }
	if len(ids) < 2 || !slices.ContainsFunc(ids, isFromGroup) {
		return ids, nil
	}
	if err := c.Set("as", ""); err != nil { // the read is for no capital
		return nil, err
	}
	if members := readMembers(c); members != nil {
		ids = slices.DeleteFunc(ids, func(id string) bool { return isFromGroup(id) && !slices.Contains(members, id) })
	}
	if len(ids) == 0 {
		return nil, console.Usagef("--as: all capitals in %q have been expelled", as)
	}
	return ids, c.Set("as", strings.Join(ids, ","))
}

// NamedBesidesAll reports whether --as has the word "all", and returns the capitals that its other words name.
// Call it before Makers, which rewrites the flag and reports the errors.
func NamedBesidesAll(c *cli.Context) (ids []string, hasAll bool) {
	as := console.ValueOf(c, "as")
	who, err := TargetOrDefault(c)
	if err != nil {
		return nil, false
	}
	names, words := namesIn(who.Data, as), console.NamesOf(strings.Split(as, ","), strings.TrimSpace)
	others := slices.DeleteFunc(slices.Clone(words), names.IsAll)
	ids, _ = names.Makers(strings.Join(others, ","))
	return ids, len(others) < len(words)
}

// namesIn is namesAt for a directory, which can be "".
func namesIn(data, word string) typed.Names {
	var configs []*host.Config
	if data != "" {
		readable, unreadable, _ := host.ReadableConfigs(data) // FindCapital reports the error
		configs = withUnreadable(readable, unreadable)
	}
	return namesAt(word, configs)
}

// readMembers reads the members in a session of its own. It ignores errors, since the move will report them.
func readMembers(c *cli.Context) []string {
	s, err := FindCapital(c, false)
	if err != nil || s.connect(c) != nil {
		return nil
	}
	defer s.Close()
	return MembersOf(s.LatestCapitals(c.Context))
}

// Expelled returns the expelled capitals in the longest record, or nil if no node responds.
func (s *Session) Expelled(ctx context.Context) (ids []string) {
	for _, x := range s.LatestCapitals(ctx).Capitals {
		if x.Expelled {
			ids = append(ids, x.ID)
		}
	}
	return ids
}

// withUnreadable adds the ids of the nodes whose settings cannot be read. Without them, a group would
// silently lose a member, and such an id could be taken for another capital's name.
func withUnreadable(readable []*host.Config, unreadable []host.UnreadableConfig) []*host.Config {
	all := slices.Clone(readable)
	for _, x := range unreadable {
		all = append(all, &host.Config{Capital: x.Capital})
	}
	return all
}

// namesAt returns the capitals and groups that some folders know. If a word is an id, the charter is not read.
func namesAt(word string, configs []*host.Config) typed.Names {
	charter := &terms.Charter{}
	ids := console.NamesOf(configs, func(x *host.Config) string { return x.Capital })
	if len(configs) > 0 && word != "" && !slices.Contains(ids, word) {
		founded, _ := configs[0].LoadCharter() // without it, only ids are known
		charter = cmp.Or(founded, charter)
	}
	return typed.Names{Charter: WithCapitalsOf(*charter, configs)}
}

// WithCapitalsOf adds to a charter the capitals that were admitted since, as far as they have folders.
func WithCapitalsOf(charter terms.Charter, configs []*host.Config) *terms.Charter {
	for _, config := range configs {
		if charter.Capital(config.Capital) == nil {
			charter.Capitals = append(slices.Clip(charter.Capitals), terms.Capital{ID: config.Capital})
		}
	}
	return &charter
}

// capitalNamed returns the id of the one capital that a word names in the session's folder, or else the word.
func (s *Session) capitalNamed(word string) string {
	if ids, _ := namesAt(word, withUnreadable(s.Configs, s.Unreadable)).Makers(word); len(ids) == 1 {
		return ids[0]
	}
	return word
}

// PlanCalled returns the id of the plan that a word spells, in the scenario or in the record, or else the word.
func PlanCalled(ctx context.Context, e *console.Env, c *cli.Context, s *Session, word string) string {
	return typed.Names{Plans: PlansFor(ctx, e, c, s, word, node.Local, s.Consistency)}.Plan(word)
}

// PlansFor returns the ids and titles of the scenario's plans. Until a word is one of the ids, it adds those of the
// record, read by read: a local one needs no leader, and a linearizable one also has the newest plans.
func PlansFor(ctx context.Context, e *console.Env, c *cli.Context, s *Session, word string,
	reads ...node.Consistency) (plans []model.Plan) {
	isFound := false
	add := func(p model.Plan, title string) {
		p.Draft = terms.Draft{Title: title}
		plans = append(plans, p)
		isFound = isFound || p.ID == word
	}
	if written, err := ScenarioOf(e, c, s); err == nil {
		for _, p := range written.Plans {
			add(p, p.Draft.Title)
		}
	}
	ctx, cancel := context.WithTimeout(ctx, LookUpTime)
	defer cancel()
	for i := 0; i < len(reads) && !isFound; i++ {
		state, err := s.LookUp(ctx, word, reads[i])
		if err != nil {
			break
		}
		for _, p := range state.Plans {
			add(model.Plan{ID: p.ID}, p.Title)
		}
	}
	return plans
}

// CapitalIn returns the id of the capital or the candidate that a word spells, or else the word.
func CapitalIn(list api.CapitalList, word string) string {
	known := &terms.Charter{}
	for _, x := range list.Capitals {
		known.Capitals = append(known.Capitals, terms.Capital{ID: x.ID, Name: x.Name})
	}
	for _, m := range list.Motions {
		if m.Admit != nil {
			known.Capitals = append(known.Capitals, *m.Admit)
		}
	}
	return typed.Names{Charter: known}.Capital(word)
}

// nameOf returns the name of a capital in the answer to a move. Other commands have not read the charter, and use the id.
func (s *Session) nameOf(id string) string {
	if s.Charter == nil {
		return id
	}
	return s.Words(s.Charter).Name(id)
}
