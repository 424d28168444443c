package launch

import (
	"reflect"
	"slices"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/support/child"
	"github.com/parley-sim/parley/node/terms"
)

// CheckResume returns an error unless a result of [SourceOfNames] describes an existing cluster. Of the flags
// --rule, --veto, --window and --callers, only those that are set must agree with it.
func CheckResume(conference *host.Conference, names *inputs.Source, isSet func(flag string) bool) error {
	procedures := conference.Charter.Procedures
	if len(procedures) != 1 || len(procedures[0].Stages) != 1 {
		return conference.CheckCharter(&names.Charter) // names cannot have created it
	}
	stored, stage := procedures[0].Stages[0], &names.Charter.Procedures[0].Stages[0]
	procedure, storedCallers := &names.Charter.Procedures[0], procedures[0].Callers
	given, givenCallers := *stage, procedure.Callers
	procedure.Callers = storedCallers
	stage.Rule, stage.Window, stage.Decides = stored.Rule, stored.Window, stored.Decides
	_, err := UnderCharter(conference, names)
	*stage, procedure.Callers = given, givenCallers
	if err != nil {
		return err
	}
	givenRule, givenVeto := splitVeto(given.Rule)
	storedRule, storedVeto := splitVeto(stored.Rule)
	differs := map[string]bool{
		"rule":    !reflect.DeepEqual(givenRule, storedRule),
		"veto":    !slices.Equal(givenVeto, storedVeto),
		"window":  given.Window != stored.Window,
		"callers": !slices.Equal(sorted(givenCallers), sorted(storedCallers)),
	}
	isWrong := func(flag string) bool { return isSet(flag) && differs[flag] }
	wrong := console.Those([]string{"rule", "veto", "window", "callers"}, isWrong)
	if len(wrong) == 0 {
		return nil
	}
	flags := console.And(console.NamesOf(wrong, func(flag string) string { return "--" + flag }))
	needs := presentNeeds(conference)
	if slices.Contains(wrong, "callers") {
		needs = append(needs, whoCanCall(storedCallers))
	}
	return console.Usagef("up: cannot change %s for the existing cluster in %s. Nothing was changed.\n"+
		"There, a plan needs %s.\nTo resume that cluster, leave out %[1]s. To start over, add --fresh",
		flags, child.Quote(conference.Folder), strings.Join(needs, "; "))
}

func sorted(ids []string) []string { return slices.Sorted(slices.Values(ids)) }

func whoCanCall(callers []string) string {
	if len(callers) == 0 {
		return "any voter can close a vote early"
	}
	return "only " + console.And(callers) + " can close a vote early"
}

// presentNeeds says what a new plan needs by the longest record, in which the voters may have changed.
func presentNeeds(conference *host.Conference) []string {
	needs, longest := connect.NeedsOf(conference.Charter), uint64(0)
	for _, config := range conference.Configs {
		if stored, err := config.Record(); err == nil && stored.Info.Sequence > longest {
			state := stored.State
			expelled := console.Those(console.CapitalIDs(state.Charter()), state.IsExpelled)
			needs = connect.NeedsOf(state.Charter().ForNewPlans(conference.Charter, state.Voting(), expelled))
			longest = stored.Info.Sequence
		}
	}
	return needs
}

// splitVeto returns a rule without the clause that the key "veto" has added, and that clause's capitals, sorted.
func splitVeto(r terms.Rule) (terms.Rule, []string) {
	if r.Kind != terms.RuleAll || len(r.Rules) != 2 || r.Rules[1].Kind != terms.RuleNoObjectionFrom {
		return r, nil
	}
	return r.Rules[0], sorted(r.Rules[1].Capitals)
}
