package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/notes"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/child"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/page"
	"github.com/parley-sim/parley/sim/report/text"
)

// scenarioIn returns the scenario in the folder of a conference or of a capital, or nil if it cannot be read.
func scenarioIn(folder string) *scenarios.Scenario {
	text, file, err := host.Scenario(folder)
	if err != nil {
		return nil
	}
	s, _ := scenarios.Parse(file, text)
	return s
}

// startAdvice says what a plan needs, and what to type. address is that of the page, or "".
func (e *env) startAdvice(ctx context.Context, c *cli.Context, conference *host.Conference, client *host.Client, address string) string {
	p, data := text.NewPage(e.style(c)), dataFlag(conference.Folder)
	whole := func(label, line string) { p.Line(fmt.Sprintf("%-8s%s", label, line)) } // a wrapped command cannot be pasted
	wrapped := func(label string, lines []string) {
		p.Para(text.Plain, fmt.Sprintf("%-8s", label), fmt.Sprintf("%8s", ""), strings.Join(lines, "\n"))
	}
	wrapped("Needs", needsOf(conference.Charter))
	s := scenarioIn(conference.Folder)
	if s != nil {
		wrapped("Note", notPlayed(s, conference))
	}
	if data == "" {
		whole("Folder", conference.Folder+" (commands typed here find it)")
	} else {
		whole("Folder", "add"+data+" to each command, or type once: "+exportCommand("PARLEY_DATA", conference.Folder))
	}
	ctx, cancel := context.WithTimeout(ctx, defaultWait)
	defer cancel()
	if state, err := client.Interfaces(client.Peers...).State(ctx, node.Linearizable); s != nil && err == nil && len(state.Plans) == 0 {
		whole("Next", firstMove(s, conference.Charter)+data)
	}
	whole("Watch", cmp.Or(address, "parley view"+data))
	whole("Stop", "parley down"+data)
	return p.String()
}

// needsOf writes each stage of a charter's procedures.
func needsOf(charter *terms.Charter) (lines []string) {
	for _, p := range charter.Procedures {
		for _, stage := range report.WordsForCommands(charter).Needs(p.Name, nil) {
			if len(charter.Procedures) > 1 {
				stage = p.Name + ": " + stage
			}
			lines = append(lines, stage)
		}
	}
	if charter.Rules().HasOpenAgenda() && lines != nil {
		lines[len(lines)-1] += "; a plan can have any terms"
	}
	return lines
}

// notPlayed says what of its scenario will not happen on a cluster.
func notPlayed(s *scenarios.Scenario, conference *host.Conference) (lines []string) {
	if len(s.Script) > 0 {
		lines = append(lines, "You make all moves: no script is played.", "To step through the script, use parley play FILE.")
	}
	var silent []string
	for _, p := range s.Parties {
		if p.Policy != nil {
			silent = append(silent, p.Capital)
		}
	}
	if len(silent) > 0 {
		lines = append(lines, "Policies do not answer here, so also type the answers of "+and(silent)+".")
	}
	if passed := datesBefore(s, max(clockOf(conference.Configs[0]), conference.Charter.Start)); len(passed) > 0 {
		lines = append(lines, "These dates of the file have passed, so they take effect at once:")
		lines = append(lines, passed...)
		lines = append(lines, "To avoid that, write lengths such as 5d, and run parley up FILE --fresh.")
	}
	return lines
}

// firstMove returns the command for the first proposal of a script, or else for the first plan.
func firstMove(s *scenarios.Scenario, founded *terms.Charter) string {
	flags := ""
	if len(s.Plans) == 0 && len(s.Charter.Procedures) == 1 && founded.Rules().HasOpenAgenda() {
		example := scenarios.Plan{ID: "truce", Draft: terms.Draft{Procedure: s.Charter.Procedures[0].Name}}
		s = &scenarios.Scenario{Charter: s.Charter, Plans: []scenarios.Plan{example}}
		flags = " --set " + child.Quote("buffer=20 km")
	}
	var candidates [][2]string // a plan and a capital
	for _, step := range s.Script {
		if step.Move != nil && step.Move.Verb == terms.VerbPropose {
			candidates = append(candidates, [2]string{step.Move.Plan, step.By[0]})
		}
	}
	for _, id := range capitalIDs(&s.Charter) {
		if len(s.Plans) > 0 {
			candidates = append(candidates, [2]string{s.Plans[0].ID, id})
		}
	}
	for _, x := range candidates {
		plan, by := s.Plan(x[0]), s.Charter.Capital(x[1])
		proposers := s.Charter.Procedure(plan.Draft.Procedure).Proposers
		if slices.Contains(proposers, by.ID) || len(proposers) == 0 && by.Role != terms.Observer {
			return fmt.Sprintf("parley propose %s%s --as %s", child.Quote(plan.ID), flags, child.Quote(by.ID))
		}
	}
	return "parley say hello --as " + child.Quote(s.Charter.Capitals[0].ID)
}

// datesBefore names the dates of a scenario's procedures and plans that lie before an instant.
func datesBefore(s *scenarios.Scenario, now terms.Instant) (passed []string) {
	add := func(at terms.Instant, key, owner string) {
		day := at
		if key != "starts" && key != "after" { // what ends on a day ends at 24:00
			day--
		}
		date := fmt.Sprintf("%s (%s of %s)", s.Charter.Zone.Time(day).Format("2006-01-02"), key, owner)
		if at != 0 && at < now && !slices.Contains(passed, date) {
			passed = append(passed, date)
		}
	}
	for _, p := range s.Charter.Procedures {
		for _, stage := range p.Stages {
			add(stage.Closes, "window", p.Name)
		}
	}
	for _, p := range s.Plans {
		add(p.Draft.Starts.At, "starts", p.ID)
		for _, l := range p.Draft.LongestOf {
			add(l.For.At, "lasts", p.ID)
		}
		for _, step := range p.Draft.Steps {
			add(step.After.At, "after", step.ID)
			add(step.Within.At, "within", step.ID)
		}
	}
	return passed
}

// typedFor returns what the folder of a local conference adds to its page.
func typedFor(config *host.Config) (typed page.Typed) {
	folder := notesFolder(config)
	if folder == "" {
		return typed
	}
	founded, err := config.LoadCharter()
	if s := scenarioIn(folder); s != nil && err == nil {
		typed.FirstMove = firstMove(s, founded) + dataFlag(folder)
	}
	typed.Notes = notes.ForPage(folder)
	return typed
}
