package typed_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/cmdline"
	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/typed"
	"github.com/parley-sim/parley/cmd/internal/cluster/agenda"
	"github.com/parley-sim/parley/cmd/internal/cluster/keep"
	"github.com/parley-sim/parley/cmd/internal/commands/faultcmd"
	"github.com/parley-sim/parley/cmd/internal/commands/movecmd"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

const head = `format: 2
capitals: [New Delhi, Delhi, "Korea, South", South, Sana'a, 北京, Bosnia/Herzegovina, {dc: {name: Washington}}]
groups: {east: [北京, Delhi]}
procedure: {rule: unanimous, window: 5d}
`

const inferred = head + `plans:
  Minsk II: {terms: {"food, fuel": free, food: free, Prisoners' mail: free, a=b: free}}
`

const declared = head + `terms:
  food-fuel: {title: "food, fuel", choice: &all [free, "5,000 l", "Phase 1: road #4", it's open]}
  food: {choice: *all}
  mail: {title: Prisoners' mail, choice: *all}
  ab: {title: a=b, choice: *all}
  guards: {set: everyone}
plans:
  Minsk II: {terms: {food: free}}
`

var (
	capitals = []string{"New Delhi", "Delhi", "Korea, South", "South", "Sana'a", "北京", "Bosnia/Herzegovina", "Washington"}
	articles = []string{"food, fuel", "food", "Prisoners' mail", "a=b"}
	values   = []string{"free", "5,000 l", "Phase 1: road #4", "it's open"}
)

// meaning is a move or a fault by the names that people see, since the agendas differ in their ids.
type meaning struct {
	Plan, Value string
	By, Terms   []string
	Sides       [][]string
	Version     int
}

// randomLine returns a line, and what it was made to mean.
func randomLine(r *rand.Rand) (args []string, want meaning) {
	some := func(all []string, n int) []string {
		return console.NamesOf(r.Perm(len(all))[:n], func(i int) string { return all[i] })
	}
	one := func(all ...string) string { return some(all, 1)[0] }
	spelt := func(names ...string) string {
		all := strings.Join(names, one(",", ", ", "，"))
		return one(all, strings.ToUpper(all), strings.ReplaceAll(all, "'", "’"))
	}
	who, plan := some(capitals, 4), spelt(one("Minsk II", "minsk-ii"))
	want = meaning{Plan: "minsk-ii", By: who[:1+r.IntN(3)], Terms: some(articles, 1+r.IntN(3))}
	switch verb := one("crash", "isolate", "partition", "veto", "object", "amend", "drop", "pledge", "report", "lift"); verb {
	case "crash", "isolate":
		return []string{verb, spelt(who[0]), spelt(who[1:3]...)}, meaning{Sides: [][]string{who[:3]}}
	case "partition":
		args = []string{verb, spelt(who[:2]...), one("", "/", "|"), spelt(who[2:]...)}
		return args, meaning{Sides: [][]string{who[:2], who[2:]}}
	case "veto", "object":
		args = []string{verb, plan, "--citing", spelt(want.Terms...)}
	case "drop":
		args = []string{"amend", plan, "--drop", spelt(want.Terms...)}
	case "amend":
		want.Terms, want.Value = want.Terms[:1], one(values...)
		args = []string{verb, plan, "--set", spelt(want.Terms[0]) + "=" + want.Value}
	case "pledge":
		want.Plan, want.Terms, want.Value = "", want.Terms[:1], one(values...)
		args = []string{verb, spelt(want.Terms[0]), "--value", want.Value}
	case "report":
		want.Sides = [][]string{who[3:]}
		args = []string{verb, plan, "--of", spelt(want.Terms...), "--against", spelt(who[3])}
	case "lift":
		want.Terms, want.Version = nil, 2
		args = []string{one(verb, "call", "withdraw", "consent"), plan, "--version", "2"}
	}
	return append(args, "--as", spelt(want.By...)), want
}

func read(known typed.Names, args []string) (line *typed.Line, err error) {
	app := &cli.App{DisableSliceFlagSeparator: true, Commands: append(movecmd.MoveCommands(nil), faultcmd.FaultCommands(nil)...)}
	command := app.Command(args[0])
	command.HideHelp, command.Flags = true, append(command.Flags, console.HelpFlag())
	command.Action = func(c *cli.Context) (err error) {
		line, err = typed.Read(c, known)
		return err
	}
	if args, err = cmdline.OrderArgs(app, args); err == nil {
		err = app.Run(append([]string{"parley"}, args...))
	}
	return line, err
}

// meaningOf reads a line on a cluster that is founded on a file, or at the prompt of its play.
func meaningOf(file string, isPlayed bool, args []string) (meaning, error) {
	s, err := scenarios.Parse("talks.yaml", []byte(file))
	if err != nil {
		return meaning{}, err
	}
	if !isPlayed {
		s = agenda.Found(s, []byte(file))
		agenda.Meet(&s.Charter, s.Plans[0].Draft.Terms)
	}
	line, err := read(typed.NamesIn(s), args)
	if err != nil {
		return meaning{}, err
	}
	step, keys := model.Step{By: line.By}, line.Keys()
	if line.By == nil {
		if step.Fault, err = line.Fault(nil); err == nil {
			keys = keep.Fault(step.Fault)
		}
	} else if !isPlayed {
		step.Move = &terms.Move{}
		*step.Move, err = line.Move(scenarios.NewWords(&s.Charter, s.Plans), line.By[0])
	}
	if isPlayed && err == nil {
		if s, _, err = edit.ParseWith("talks.yaml", []byte(file), "", "at: 1s, "+keys); err == nil {
			step = s.Script[0]
		}
	}
	if err != nil {
		return meaning{}, err
	}
	return byNames(&s.Charter, &step), nil
}

func byNames(c *terms.Charter, step *model.Step) meaning {
	named := func(ids []string) []string { return console.NamesOf(ids, c.Name) }
	if f := step.Fault; f != nil && f.Sides != nil {
		return meaning{Sides: [][]string{named(f.Sides[0]), named(slices.Concat(f.Sides[1:]...))}}
	} else if f != nil {
		return meaning{Sides: [][]string{named(f.Capitals)}}
	}
	m := step.Move
	got, ids := meaning{Plan: m.Plan, By: named(step.By), Version: m.Version}, slices.Concat(m.Citing, m.Drop, m.Of)
	if m.Value != nil {
		ids, got.Value = append(ids, m.Term), m.Value.Choice
	}
	for _, x := range m.Set {
		ids, got.Value = append(ids, x.Term), got.Value+x.Value.Choice+strings.Join(x.Value.Set, "+")
	}
	for _, id := range ids {
		got.Terms = append(got.Terms, cmp.Or(c.Term(id), &terms.Term{}).Name())
	}
	if m.Against != "" {
		got.Sides = [][]string{{c.Name(m.Against)}}
	}
	return got
}

func TestALineMeansTheSameEverywhere(t *testing.T) {
	for seed := range depth.Cases(uint64(300)) {
		args, want := randomLine(rand.New(rand.NewPCG(seed, 1)))
		for _, file := range []string{inferred, declared} {
			for _, isPlayed := range []bool{false, true} {
				if got, err := meaningOf(file, isPlayed, args); !reflect.DeepEqual(got, want) {
					t.Fatalf("%q, open: %v, played: %v:\ngot  %+v, %v\nwant %+v", args, file == inferred, isPlayed, got, err, want)
				}
			}
		}
	}
}

func TestSpellings(t *testing.T) {
	const amend = "amend;minsk-ii;--as;dc;--set;"
	for line, want := range map[string]string{
		amend + "food: free":                             "free [Washington] [food]",
		amend + `food="5,000 l"`:                         "ii 5,000 l [",
		amend + "{food: free, mail: free}":               "[food Prisoners' mail]",
		amend + `guards=[dc, "Korea, South"]`:            "dc+korea-south",
		amend + "guards=dc,Korea, South":                 "dc+korea-south",
		amend + "guards: [dc]":                           "ii dc [",
		amend + "food":                                   "expected TERM=VALUE",
		amend + "food=free;--set;Food=free":              "duplicate term",
		"veto;minsk-ii;--as;east;--citing;[food]":        "[北京 Delhi] [food]",
		"veto;minsk-ii;--as;dc,Washington":               "duplicate name",
		"consent;minsk-ii;--as;dc;--if;Minsk II":         "[Washington]",
		"consent;minsk-ii;--as;dc;--if;consented: Delhi": "[Washington]",
		"veto;minsk-ii;--as;New;Delhi":                   "If it is part of --as",
		"object;minsk-ii;--as;New;Delhi":                 "put it in quotes",
		"crash;Bosnia/Herzegovina;New;Delhi":             "put it in quotes",
		"cut;dc;South":                                   "<nil>",
		"cut;dc;South;Delhi":                             "expected the two ends",
		"cut;dc":                                         "expected the two ends",
		"crash;dc South":                                 "[[Washington South]]",
		"crash;Nwe Dehli":                                `"Nwe Dehli"`,
		"partition;dc,;South;Delhi":                      "[[Washington South] [Delhi]]",
		"partition;dc South/New Delhi":                   "[[Washington South] [New Delhi]]",
		"partition;[[dc],;[New;Delhi]]":                  "[[Washington] [New Delhi]]",
	} {
		for _, isPlayed := range []bool{false, true} {
			if got := fmt.Sprint(meaningOf(declared, isPlayed, strings.Split(line, ";"))); !strings.Contains(got, want) {
				t.Errorf("%s, played: %v: got %s, want %s", line, isPlayed, got, want)
			}
		}
	}
}

func TestARepeatedIfNeedsAllOfItsConditions(t *testing.T) {
	s, err := scenarios.Parse("talks.yaml", []byte(declared))
	if err != nil {
		t.Fatal(err)
	}
	conditionOf := func(args ...string) terms.Condition {
		line, err := read(typed.NamesIn(s), args)
		if err != nil {
			t.Fatalf("%q: %v", args, err)
		}
		m, err := line.Move(scenarios.NewWords(&s.Charter, s.Plans), "dc")
		played, _, playErr := edit.ParseWith("talks.yaml", []byte(declared), "", "at: 1s, "+line.Keys())
		if err != nil || playErr != nil || !reflect.DeepEqual(m.If, played.Script[0].Move.If) {
			t.Fatalf("%q is not read alike on a cluster (%v) and at the prompt (%v)", args, err, playErr)
		}
		return *m.If
	}
	conditions := []string{"Minsk II", "consented: Delhi, to: minsk-ii", "{pledged: mail}", "[minsk-ii, {pledged: ab}]"}
	for seed := range uint64(30) {
		r := rand.New(rand.NewPCG(seed, 1))
		move := [][]string{{"consent", "minsk-ii", "--as=dc"}, {"pledge", "food", "--as=dc"}}[r.IntN(2)]
		args, want := move, terms.Condition{}
		for _, i := range r.Perm(len(conditions))[:2+r.IntN(3)] {
			args = append(args, "--if", conditions[i])
			want.All = append(want.All, conditionOf(append(move, "--if", conditions[i])...))
		}
		if got := conditionOf(args...); !reflect.DeepEqual(got, want) {
			t.Errorf("%q: got %v, want %v", args, got, want)
		}
	}
}

func TestAValueThatLooksLikeSeveralTermsGetsAWarning(t *testing.T) {
	for set, want := range map[string]string{
		"a=1,b=2":            "--set a=1 --set b=2",
		"a=5,000, b=2;c=3":   "--set a=5,000 --set b=2 --set c=3",
		"a=food, fuel":       "",
		"a=x=y":              "",
		"a=open, if b >= 20": "",
	} {
		line, err := read(typed.Names{Charter: &terms.Charter{}}, []string{"propose", "truce", "--set", set})
		if err != nil || !slices.Equal(line.Set, []typed.Offer{{Term: "a", Value: set[2:]}}) {
			t.Fatalf("--set %s: got %+v, %v", set, line, err)
		}
		_, got, _ := strings.Cut(strings.Join(line.Warnings(), ""), "repeat the flag: ")
		if strings.NewReplacer(`'`, "", `"`, "").Replace(got) != want {
			t.Errorf("--set %s: the advice is %q, want %q", set, got, want)
		}
	}
}
