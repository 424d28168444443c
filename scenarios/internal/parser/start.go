package parser

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// This file is about the calendar dates of a scenario that has no key "start".

// writtenDate is a date in the file.
type writtenDate struct {
	at      terms.Instant
	written syntax.Value
	isStep  bool // it is the time of a step
}

// startByFirstDate moves the default start back to the first date of a script, if that is earlier.
func (p *Parser) startByFirstDate(script syntax.Value) {
	s := p.Scenario
	for _, step := range script.AsList() {
		for _, e := range step.Entries {
			if !strings.EqualFold(e.Key, "at") || len(e.Value.Text) < len("1.3.2015") || spelling.IsDay(e.Value.Text) {
				continue
			}
			first, _ := dayRange(e.Value.Text)
			at, err := ReadInstantIn(first, s.Charter.Zone)
			if err == nil && (p.firstDate == nil || at < p.firstDate.at) {
				p.firstDate = &writtenDate{at, step.At(e.Key), true}
			}
		}
	}
	if p.firstDate != nil && p.firstDate.at < s.Start {
		s.Start = s.Charter.Zone.Midnight(p.firstDate.at)
	}
}

// noteDate keeps the earliest date of a file whose steps have none. The end of an agreement or of the run is
// expected to be far from the start, so it does not count.
func (p *Parser) noteDate(v syntax.Value, at terms.Instant) {
	isEnd := v.Path == "horizon" || strings.Contains(v.Path, ".lasts")
	isFirst := p.firstDate == nil || !p.firstDate.isStep && at < p.firstDate.at
	if !p.hasStart && !isEnd && isFirst {
		p.firstDate = &writtenDate{at, v, false}
	}
}

// lacksStart reports whether the default start puts even the first date months into the run, or after its end.
func (p *Parser) lacksStart() bool {
	if p.firstDate == nil {
		return false
	}
	since := p.firstDate.at.Sub(p.Scenario.Start)
	return since >= p.sinceStart(terms.Months(2)) || p.firstDate.isStep && since > p.Scenario.Longest()
}

// offerStart says which line a file needs if it lacks a start.
func (p *Parser) offerStart() string {
	if !p.firstDate.isStep {
		return `add "start: DATE" at the top level, with the date of day 1`
	}
	day := p.Scenario.Charter.Zone.Time(p.firstDate.at).Format(time.DateOnly)
	return fmt.Sprintf(`to begin on the first date in the script, add "start: %s" at the top level`, day)
}

// checkStart warns if the default start is probably not what the author meant. If other times count from that
// start, the file is misread.
func (p *Parser) checkStart() {
	if !p.lacksStart() {
		return
	}
	date, since := p.firstDate.written, p.firstDate.at.Sub(p.Scenario.Start)
	problem := fmt.Sprintf(`the file has no "start", so day 1 is %s and this date is %d days later`, defaultStart, int64(since/terms.Day))
	if !p.countsFromStart(since) {
		p.Doubt(date, "%s; %s", problem, p.offerStart())
		return
	}
	hint := fmt.Sprintf(`%s; to keep day 1, add "start: %s"`, p.offerStart(), defaultStart)
	p.Mislead(date.Pos, date.Path, hint, "%s, while other times count from day 1", problem)
}

// countsFromStart reports whether a step runs before the first date, or a step or an expectation has a time that is no date.
func (p *Parser) countsFromStart(firstDate terms.Duration) bool {
	isEarlier := func(s model.Step) bool { return s.At != nil && s.At.Min < firstDate }
	isRelative := func(at *syntax.Node) bool { return at != nil && NotationOf(at.Text) != model.AsDate }
	hasRelative := func(x syntax.Value) bool { return isRelative(x.Field("at")) || isRelative(x.Field("within")) }
	file := syntax.Value{Node: p.written}
	parts := slices.Concat(file.At("script").AsList(), file.At("expect").AsList())
	return slices.ContainsFunc(p.Scenario.Script, isEarlier) || slices.ContainsFunc(parts, hasRelative)
}
