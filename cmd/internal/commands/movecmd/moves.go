package movecmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/agenda"
	"github.com/parley-sim/parley/cmd/internal/connect"
	"github.com/parley-sim/parley/cmd/internal/console"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

// moveKinds has an item for each command that moveCommands returns, such as parley consent. Most
// flags, such as --citing, have the same name as a key of a move in a scenario file.
var moveKinds = []struct {
	verb     terms.Verb
	usage    string   // what the command does, for the help
	argument string   // the argument in the help, such as PLAN or PLAN|TEXT: see checkArguments; "" if there is none
	example  string   // an argument with flags, for the help
	flags    []string // names of the command's flags, without those that all moves have: see ownFlags
}{
	{terms.VerbPropose, "propose a plan", "PLAN", "truce", []string{"from", "set", "lasts", "procedure", "title", "no-consent"}},
	{terms.VerbAmend, "change the text of a plan", "PLAN", "truce --set force=un --drop troops --version 1", []string{"set", "drop", "no-consent", "version"}},
	{terms.VerbConsent, "consent to a plan, or join an agreement", "PLAN", "truce --version 2", []string{"if", "version"}},
	{terms.VerbObject, "object to a plan, an extension, a step or a report", "PLAN|STEP|TEXT", "truce --citing force", []string{"citing", "of", "against", "version"}},
	{terms.VerbAbstain, "abstain on a plan", "PLAN", "truce --version 2", []string{"version"}},
	{terms.VerbVeto, "veto a plan, if its rule gives you a veto", "PLAN", "truce --citing force", []string{"citing", "version"}},
	{terms.VerbLift, "take back a veto or an objection", "PLAN", "truce --version 2", []string{"version"}},
	{terms.VerbCall, "end the vote on a plan now", "PLAN", "truce", []string{"version"}},
	{terms.VerbWithdraw, "withdraw a plan that you proposed", "PLAN", "truce", []string{"version"}},
	{terms.VerbPledge, "pledge a contribution, such as troops", "TERM", "troops --value 2000", []string{"value", "if"}},
	{terms.VerbUnpledge, "take back a pledge", "TERM", "troops", nil},
	{terms.VerbLeave, "leave the talks", "", "", nil},
	{terms.VerbReturn, "return to the talks", "", "", nil},
	{terms.VerbDo, "say that you have done your step of an agreement", "STEP", "hostages", nil},
	{terms.VerbReport, "report that a capital violated an agreement", "PLAN|TEXT", "shots at the bridge --of truce --against north", []string{"against", "of"}},
	{terms.VerbConfirm, "confirm that a step is done, or that a report is true", "STEP|TEXT", "shots at the bridge", []string{"of", "against"}},
	{terms.VerbExtend, "ask for more time for an agreement or a step, or agree to it", "PLAN|STEP", "truce --for 30d", []string{"for"}},
	{terms.VerbDenounce, "end your part in an agreement", "PLAN", "truce", nil},
	{terms.VerbSay, "make a statement for the record", "TEXT", "We go on", nil},
}

// ownFlags returns the flags that only some moves have, by name.
func ownFlags() map[string]cli.Flag {
	return map[string]cli.Flag{
		"from":      &cli.StringFlag{Name: "from", Usage: "take the plan from scenario `FILE`, or from a scenario of the library", DefaultText: "the conference's own"},
		"set":       &cli.StringSliceFlag{Name: "set", Usage: "give a term a value: `TERM=VALUE`; can be repeated"},
		"drop":      &cli.StringSliceFlag{Name: "drop", Usage: "remove `TERMS` from the text: a,b"},
		"procedure": &cli.StringFlag{Name: "procedure", Usage: "decide on the plan by procedure `NAME`", DefaultText: "the only procedure"},
		"lasts": &cli.StringFlag{Name: "lasts", Usage: "how long the agreement lasts, such as 30d, or until which date: `TIME`",
			DefaultText: "as in the file, or forever"},
		"title": &cli.StringFlag{Name: "title", Usage: "the plan's title: `TEXT`"},
		"version": console.CountFlag("version",
			"answer only version `N` of the text; if the text has changed, the move is refused", 0, 1<<30,
			"the present one, except for a yes: see parley help consent"),
		"if":         &cli.StringFlag{Name: "if", Usage: "the move counts only while `CONDITION` holds, such as '{consented: paris, to: truce}'; write it as in a scenario file"},
		"citing":     &cli.StringSliceFlag{Name: "citing", Usage: "say that `TERMS` are the reason: a,b"},
		"no-consent": console.BoolFlag("no-consent", "propose the text without consenting to it"),
		"value":      &cli.StringFlag{Name: "value", Usage: "pledge `VALUE`"},
		"against":    &cli.StringFlag{Name: "against", Usage: "the capital `ID` that is accused, or whose part of a step is meant"},
		"of":         &cli.StringSliceFlag{Name: "of", Usage: "the plan that was violated; parley report also takes the violated terms: `a,b`", DefaultText: "the only agreement"},
		"for":        &cli.StringFlag{Name: "for", Usage: "how much later the end or the deadline should be, such as 30d, or its new date: `TIME`", DefaultText: "the time that is already proposed or, if there is none, the duration in the plan"},
	}
}

// MoveCommands returns the commands for moves: parley propose, amend, consent and so on.
func MoveCommands(e *console.Env) (all []*cli.Command) {
	for _, kind := range moveKinds {
		var own []cli.Flag
		for _, name := range kind.flags {
			own = append(own, ownFlags()[name])
		}
		all = append(all, &cli.Command{
			Name: string(kind.verb), Usage: kind.usage, ArgsUsage: kind.argument, Flags: MoveFlags(own...),
			Description: strings.Join(strings.Fields("Example: parley "+string(kind.verb)+" "+kind.example+" --as kyiv"), " ") + "\n\n" +
				"With --as north,south, each makes the move in turn. To a proposal or an amendment of the first, the others consent.\n\n" +
				askingHelp(kind.verb) +
				"Exit status: 0 recorded; 1 refused, with the reason; 2 the command line is wrong; 3 a technical\n" +
				"failure: the message says what to do.",
			Action: moveAction(e, kind.verb),
		})
	}
	return all
}

// readMove reads a move from the command line. It does not check whether the rules allow the move.
func readMove(ctx context.Context, e *console.Env, c *cli.Context, s *connect.Session, verb terms.Verb,
	argument string) (*terms.Move, error) {
	if verb == terms.VerbAmend && !c.IsSet("set") && !c.IsSet("drop") {
		return nil, console.Usagef("amend: say what changes, with --set TERM=VALUE or --drop TERM")
	}
	switch {
	case verb == terms.VerbPropose && c.IsSet("set") && !c.IsSet("from"): // the plan can be new
	case slices.Contains([]terms.Verb{terms.VerbPropose, terms.VerbAmend, terms.VerbConsent, terms.VerbAbstain, terms.VerbVeto, terms.VerbLift,
		terms.VerbCall, terms.VerbWithdraw, terms.VerbDenounce}, verb): // for the other verbs, the reader of the move matches the ids
		argument = connect.PlanCalled(ctx, e, c, s, argument)
	}
	isOpen := s.Charter.Rules().HasOpenAgenda()
	if isOpen {
		refreshAgenda(ctx, s, c, verb)
	}
	words, err := wordsFor(ctx, e, c, s, verb, argument)
	if err != nil {
		return nil, err
	}
	words.Doubt = func(warning string) { e.PrintErr("parley: warning: %s", warning) }
	words.File = func() []byte {
		if isOpen { // there is nothing to declare
			return nil
		}
		text, _, _ := host.Scenario(cmp.Or(s.Folder, s.Config.IdentityFolder())) // without it, a hint is missing
		return text
	}
	if verb == terms.VerbPropose {
		return readProposal(e, c, s, words, argument)
	}
	var move terms.Move
	if isOpen {
		move, err = readOnAgenda(s, c, words, verb, argument)
	} else {
		move, err = words.Move(string(verb), s.Config.Capital, stepOf(c, verb, argument))
	}
	if err != nil {
		return nil, wrongMove(err)
	}
	move.Version, move.NoConsent = c.Int("version"), c.Bool("no-consent")
	return &move, nil
}

// wrongMove returns the error for a move that cannot be read.
func wrongMove(err error) error {
	if errors.Is(err, scenarios.ErrUndeclared) {
		return console.Usagef("%v\nA conference keeps its terms, so then start a new one: parley down, and parley up FILE --fresh\n"+
			"One from a file with format: 2 and without the key terms takes any offer", err)
	}
	return console.Usagef("%v", err)
}

// stepOf returns the verb, the argument and most flags as a step of a scenario's script, in YAML.
// The callers read the other flags, such as --version, and those that they except.
func stepOf(c *cli.Context, verb terms.Verb, argument string, except ...string) string {
	given := func(flags ...string) []string {
		return console.Those(flags, func(flag string) bool { return c.IsSet(flag) && !slices.Contains(except, flag) })
	}
	var b strings.Builder
	fmt.Fprintf(&b, "%s: %s\n", verb, strconv.Quote(cmp.Or(argument, "true")))
	for _, flag := range given("if", "against", "for") {
		fmt.Fprintf(&b, "%s: %s\n", flag, c.String(flag))
	}
	for _, flag := range given("value") {
		fmt.Fprintf(&b, "%s: %s\n", flag, uncut(c.String(flag)))
	}
	for _, flag := range given("drop", "citing", "of") {
		if list := strings.Join(c.StringSlice(flag), ", "); strings.Contains(list, ",") {
			fmt.Fprintf(&b, "%s: [%s]\n", flag, list)
		} else if list != "" {
			fmt.Fprintf(&b, "%s: %s\n", flag, list)
		}
	}
	if c.IsSet("set") {
		b.WriteString("set:\n")
	}
	for _, set := range c.StringSlice("set") {
		if term, value, found := strings.Cut(set, "="); found {
			set = uncut(term) + ": " + uncut(value)
		}
		fmt.Fprintf(&b, "  %s\n", set)
	}
	return b.String()
}

// uncut puts quotes around a value that YAML would cut, unless it has its own.
func uncut(value string) string {
	value = strings.TrimSpace(value)
	if !strings.ContainsAny(value, "#:") {
		return value
	}
	if ends := value[:1] + value[len(value)-1:]; ends == `""` || ends == "''" || ends == "[]" {
		return value
	}
	return strconv.Quote(value)
}

// setTerms gives a draft the values of --set.
func setTerms(s *connect.Session, c *cli.Context, words *scenarios.Words, plan string, draft *terms.Draft) (err error) {
	var change terms.Move
	isOpen := s.Charter.Rules().HasOpenAgenda()
	if isOpen {
		known := agenda.NamesIn(s.Charter)
		for _, x := range draft.Terms {
			meetTerm(s, known, x.Term)
		}
		change.Set, err = readOffers(s, c, words)
	} else {
		change, err = words.Move("propose", s.Config.Capital, stepOf(c, terms.VerbAmend, plan))
	}
	kept := slices.DeleteFunc(slices.Clone(draft.Terms), func(old terms.Setting) bool {
		return connect.SetsTerm(change.Set, old.Term)
	})
	draft.Terms = append(kept, change.Set...)
	if !isOpen { // an open agenda lists its terms as they were tabled
		slices.SortFunc(draft.Terms, func(a, b terms.Setting) int { return strings.Compare(a.Term, b.Term) })
	}
	return err
}

// readProposal returns the move that proposes a plan. The plan comes from the scenario, from the
// flags, or from both.
func readProposal(e *console.Env, c *cli.Context, s *connect.Session, words *scenarios.Words, id string) (*terms.Move, error) {
	known, err := connect.ScenarioOf(e, c, s)
	if err != nil {
		return nil, err
	}
	draft := terms.Draft{}
	if plan := known.Plan(id); plan != nil {
		draft = plan.Draft
	} else if len(known.Plans) == 0 && s.Charter.Rules().HasOpenAgenda() && !c.IsSet("set") && !c.IsSet("from") {
		return nil, console.Usagef("propose: write the whole text of %q with --set TERM=VALUE, once for each term", id)
	} else if !c.IsSet("set") || c.IsSet("from") {
		return nil, console.Usagef("the scenario has no plan %q%s\n"+
			"If the plan is new, write its text with --set TERM=VALUE, and leave out --from. "+
			"If the plan is in another scenario, name that scenario with --from FILE",
			id, console.OneOf(id, console.PlanIDs(known)))
	}
	if c.IsSet("set") {
		if err := setTerms(s, c, words, id, &draft); err != nil {
			return nil, wrongMove(err)
		}
	}
	if c.IsSet("lasts") {
		if err := words.Lasts("--lasts", c.String("lasts"), &draft); err != nil {
			return nil, wrongMove(err)
		}
	}
	if term := agenda.Uncomputable(s.Charter, draft); term != "" {
		return nil, console.Usagef("%s computes with %q, which is words in this conference: "+
			"take that condition out, or found a conference on its file", id, term)
	}
	draft.Title = cmp.Or(c.String("title"), draft.Title)
	draft.Procedure = cmp.Or(c.String("procedure"), draft.Procedure)
	procedures := console.ProcedureNames(s.Charter)
	if draft.Procedure == "" && len(procedures) == 1 {
		draft.Procedure = procedures[0]
	}
	if draft.Procedure == "" {
		return nil, console.Usagef("say with --procedure which procedure decides on the plan%s", console.OneOf("", procedures))
	} else if !slices.Contains(procedures, draft.Procedure) {
		return nil, console.Usagef("the conference has no procedure %q: choose one with --procedure%s",
			draft.Procedure, console.OneOf(draft.Procedure, procedures))
	}
	return &terms.Move{Capital: s.Config.Capital, Verb: terms.VerbPropose, Plan: id, Draft: &draft,
		NoConsent: c.Bool("no-consent")}, nil
}

// stateFor reads the state that has the names for a move. A consent or a proposal does not wait for a leader for longer than
// lookUpTime. Without one, any record will do, so that the move is made, and is told as not recorded if it fails.
func stateFor(ctx context.Context, s *connect.Session, verb terms.Verb) (state api.State, err error) {
	if verb == terms.VerbConsent || verb == terms.VerbPropose {
		limited, cancel := context.WithTimeout(ctx, connect.LookUpTime)
		defer cancel()
		state, err = s.LookUp(limited, s.Consistency)
	} else {
		state, err = s.Reader.State(ctx, s.Consistency)
	}
	if err == nil || errors.Is(ctx.Err(), context.Canceled) {
		return state, err
	}
	extra, cancel := context.WithTimeout(context.WithoutCancel(ctx), connect.LookUpTime)
	defer cancel()
	return s.Reader.State(extra, node.Local)
}

// wordsFor returns a reader for a move that is written as in a scenario file. The reader knows the
// names that this move can use, such as those of capitals, terms and plans. These can include plans
// that nobody has proposed yet.
func wordsFor(ctx context.Context, e *console.Env, c *cli.Context, s *connect.Session, verb terms.Verb,
	argument string) (*scenarios.Words, error) {
	aboutAgreement := slices.Contains([]terms.Verb{terms.VerbDo, terms.VerbConfirm, terms.VerbReport}, verb)
	if !aboutAgreement && verb != terms.VerbObject && verb != terms.VerbExtend && !c.IsSet("if") && !c.IsSet("lasts") {
		// The move names no step and no report, so the record need not be read.
		return scenarios.NewWords(s.Charter, []scenarios.Plan{{ID: argument}}), nil
	}
	list, err := stateFor(ctx, s, verb)
	if err != nil {
		return nil, err
	}
	var plans []scenarios.Plan
	var names, reports []string // names has the ids of plans and steps
	for _, p := range list.Plans {
		draft := terms.Draft{Procedure: p.Procedure, Terms: p.Terms}
		if p.Agreement != nil {
			for _, step := range p.Agreement.Steps {
				draft.Steps, names = append(draft.Steps, terms.Step{ID: step.ID, By: step.By}), append(names, step.ID)
			}
			for _, r := range p.Agreement.Reports {
				reports = append(reports, r.Text)
			}
			for _, v := range p.Agreement.Violations { // if nobody verifies reports, they are only here
				if v.Step == "" && v.Text != "" {
					reports = append(reports, v.Text)
				}
			}
		}
		plans, names = append(plans, scenarios.Plan{ID: p.ID, Draft: draft}), append(names, p.ID)
	}
	if scenario, err := connect.ScenarioOf(e, c, s); err == nil { // the scenario can have plans that nobody has proposed yet
		for _, p := range scenario.Plans {
			if !slices.Contains(names, p.ID) && (verb != terms.VerbReport || p.ID == argument) {
				plans, names = append(plans, p), append(names, p.ID)
			}
		}
	}
	if !aboutAgreement && !slices.Contains(append(names, reports...), scenarios.MatchID(argument, names)) {
		plans = append(plans, scenarios.Plan{ID: argument})
	}
	return scenarios.NewWords(s.Charter, plans, reports...), nil
}
