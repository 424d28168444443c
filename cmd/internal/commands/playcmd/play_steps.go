package playcmd

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/commands/faultcmd"
	"github.com/parley-sim/parley/cmd/internal/console"
	"github.com/parley-sim/parley/cmd/internal/keep"
	"github.com/parley-sim/parley/cmd/internal/play"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report/text"
)

func (p *player) readStepOfFault(c *cli.Context) (step play.Step, err error) {
	kind, charter := scenarios.FaultKind(c.Command.Name), &p.game.Script.Played.Charter
	written, err := faultcmd.TypedFault(c, kind)
	if err != nil {
		return step, err
	}
	words := scenarios.NewWords(charter, nil)
	words.Doubt = func(warning string) { p.PrintErr("parley: warning: %s", warning) }
	f, err := words.Fault(kind, written)
	if err != nil {
		return step, err
	}
	if f.NamesLeader(charter) { // the step gets the name, since a replay can elect another
		leader, isLink := p.game.At.Leader(), false
		if leader == "" {
			return step, errors.New("there is no leader now: name a capital")
		}
		if f, isLink = f.WithLeader(leader); !isLink {
			return step, fmt.Errorf("%s leads, and has no link to itself: name another capital", leader)
		}
	}
	return play.Step{Keys: keep.Fault(f)}, nil
}

func (p *player) readStepOfMove(c *cli.Context) (step play.Step, err error) {
	verb, argument, s := terms.Verb(c.Command.Name), strings.Join(c.Args().Slice(), " "), p.game.Script.Played
	offers, err := typedOffers(c, &s.Charter)
	switch {
	case err != nil:
		return step, err
	case console.ValueOf(c, "as") == "":
		return step, errors.New("name the capital with --as; it can be " + text.Join(console.CapitalIDs(&s.Charter), "or"))
	case verb == terms.VerbAmend && offers == nil && !c.IsSet("drop"):
		return step, errors.New("say what changes, with --set TERM=VALUE or --drop TERM")
	case verb == terms.VerbPropose:
		step.Plan, err = p.editsOfPlan(c, scenarios.MatchID(argument, console.PlanIDs(s)), offers)
		offers = nil
	}
	subject := "true"
	if c.NArg() > 0 {
		subject = scenarios.WriteText(argument)
	}
	keys := []string{string(verb) + ": " + subject, "by: " + typedList(console.ValueOf(c, "as"))}
	if offers != nil {
		pairs := console.NamesOf(offers, func(x typedOffer) string { return scenarios.WriteText(x.term) + ": " + x.value })
		keys = append(keys, "set: {"+strings.Join(pairs, ", ")+"}")
	}
	keys = append(keys, keysOfFlags(c, termCalled(&s.Charter, argument))...)
	step.Keys = strings.Join(append(keys, "waits: false"), ", ")
	return step, err
}

// keysOfFlags writes the flags that a step has as keys, except --set. The pledged term can be nil.
func keysOfFlags(c *cli.Context, pledged *terms.Term) (keys []string) {
	add := func(flag, value string) {
		if c.IsSet(flag) {
			keys = append(keys, flag+": "+value)
		}
	}
	for _, flag := range []string{"drop", "citing", "of"} {
		add(flag, typedList(c.StringSlice(flag)...))
	}
	for _, flag := range []string{"against", "saying", "for"} {
		add(flag, scenarios.WriteText(c.String(flag)))
	}
	add("value", typedValue(c.String("value"), pledged))
	if condition := strings.TrimSpace(c.String("if")); strings.IndexAny(condition, "{[") == 0 {
		add("if", condition)
	} else {
		add("if", "{"+condition+"}")
	}
	if c.Int("version") > 0 {
		add("version", c.String("version"))
	}
	if c.Bool("no-consent") {
		keys = append(keys, "consents: false")
	}
	return keys
}

func typedList(lists ...string) string {
	items := strings.Split(strings.Join(lists, ","), ",")
	written := console.NamesOf(items, func(item string) string { return scenarios.WriteText(strings.TrimSpace(item)) })
	if len(written) == 1 {
		return written[0]
	}
	return "[" + strings.Join(written, ", ") + "]"
}

// typedOffer is one --set. Its value is YAML.
type typedOffer struct{ term, value string }

func typedOffers(c *cli.Context, charter *terms.Charter) (all []typedOffer, err error) {
	for _, set := range c.StringSlice("set") {
		name, value, _ := strings.Cut(set, "=")
		if name = strings.TrimSpace(name); name == "" || strings.TrimSpace(value) == "" {
			return nil, fmt.Errorf("--set takes TERM=VALUE, such as --set 'buffer=10 km', not %q", set)
		}
		if slices.ContainsFunc(all, func(x typedOffer) bool { return x.term == name }) {
			return nil, fmt.Errorf("--set: %q is given twice; write it only once", name)
		}
		all = append(all, typedOffer{name, typedValue(value, termCalled(charter, name))})
	}
	return all, nil
}

func termCalled(charter *terms.Charter, name string) *terms.Term {
	return charter.Term(scenarios.MatchID(name, console.NamesOf(charter.Terms, func(t terms.Term) string { return t.ID })))
}

// typedValue writes a value of a term, which is nil if it is new. Quotes keep it as it was typed, so only a value of a
// term that is not words goes without them.
func typedValue(value string, t *terms.Term) string {
	value = strings.TrimSpace(value)
	isSpecial := func(c rune) bool {
		return !unicode.IsLetter(c) && !unicode.IsDigit(c) && !strings.ContainsRune(" .%$€£+-/", c)
	}
	switch {
	case t == nil || t.Kind == terms.KindChoice:
		return scenarios.WriteText(value)
	case t.Kind == terms.KindSet && value != "[]":
		return "[" + strings.Trim(typedList(strings.Trim(value, "[]")), "[]") + "]"
	case t.Kind != terms.KindSet && strings.ContainsFunc(value, isSpecial):
		return strconv.Quote(value)
	}
	return value
}

// editsOfPlan writes the flags of a proposal into the file's plan, or into a new one.
func (p *player) editsOfPlan(c *cli.Context, id string, offers []typedOffer) (edits []scenarios.Edit, err error) {
	set := func(value string, path ...string) {
		path = slices.Concat([]string{"plans", id}, path)
		edits = append(edits, scenarios.Edit{Path: path, Values: []string{value}, Last: true, Alone: true})
	}
	for _, x := range offers {
		set(x.value, "terms", x.term)
	}
	for _, flag := range console.Those([]string{"title", "lasts", "procedure"}, c.IsSet) {
		set(scenarios.WriteText(c.String(flag)), flag)
	}
	proposes := func(it sim.Item) bool {
		return it.Move != nil && it.Move.Verb == terms.VerbPropose && it.Move.Plan == id
	}
	switch s := p.game.Script.Played; {
	case s.Plan(id) == nil && offers == nil:
		return nil, fmt.Errorf("there is no plan %q%s\nA new one needs --set TERM=VALUE", id, console.OneOf(id, console.PlanIDs(s)))
	case s.Plan(id) == nil && len(s.Charter.Procedures) > 1 && !c.IsSet("procedure"):
		return nil, errors.New("say with --procedure which one decides on the plan" + console.OneOf("",
			console.ProcedureNames(&s.Charter)))
	case edits != nil && slices.ContainsFunc(p.game.At.Report.Timeline, proposes):
		return nil, fmt.Errorf("%s has been proposed with its text: amend that, or give the new plan another name", id)
	}
	return edits, nil
}
