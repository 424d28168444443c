package faultfile

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
)

// A gesture knows ids and instants. This file writes them as the author of the file does.

// spelled returns the first word of the script or the list of capitals that means an id among others, or "".
func (s Steps) spelled(id string, ids []string) string {
	var paths [][]string
	for i := range s.Scenario.Script {
		step := &s.Scenario.Script[i]
		paths = append(paths, pathOf(i, VerbOf(step)), pathOf(i, "by"))
		for n := range step.By {
			paths = append(paths, pathOf(i, "by", strconv.Itoa(n)))
		}
	}
	for i := range s.Scenario.Charter.Capitals {
		paths = append(paths, []string{"capitals", strconv.Itoa(i)})
	}
	for _, path := range paths {
		if written, _ := s.Places.Written(path...); scenarios.MatchID(written.Word, ids) == id {
			return written.Word
		}
	}
	return ""
}

// asKey returns the name from which an id is derived, if the file has that as a key. Otherwise it returns the id.
func (s Steps) asKey(id, name string, ids []string) string {
	if strings.Contains(s.Text, name+":") && !strings.Contains(s.Text, id+":") && scenarios.MatchID(name, ids) == id {
		return name
	}
	return id
}

// names spells capitals.
func (s Steps) names(ids []string) (names []string) {
	all := s.capitals()
	for _, id := range ids {
		names = append(names, cmp.Or(s.spelled(id, all), s.asKey(id, s.Scenario.Charter.Name(id), all)))
	}
	return names
}

// planName spells a plan, for a line of the file.
func (s Steps) planName(id string) string {
	var all []string
	for _, p := range s.Scenario.Plans {
		all = append(all, p.ID)
	}
	if p := s.Scenario.Plan(id); p != nil {
		id = cmp.Or(s.spelled(id, all), s.asKey(id, p.Draft.Title, all))
	}
	return scenarios.WriteText(id)
}

// closing writes when a vote with a fixed end closes.
func (s Steps) closing(v Vote, since terms.Duration) string {
	written, _ := s.Places.Written(v.Path("window")...)
	return s.ending(cmp.Or(scenarios.NotationOf(written.Word), model.AsDate), model.MillisOf(since))
}

// ending writes when something ends. A day alone means its end.
func (s Steps) ending(notation model.Notation, since model.Millis) string {
	at := s.Scenario.Start.Add(since.Whole())
	if isMidnight := since.Fraction() == 0 && at == s.Scenario.Charter.Zone.Midnight(at); isMidnight && notation != model.AsOffset {
		since -= model.MillisOf(terms.Day)
	}
	return s.Scenario.WriteExactTimeAs(notation, since)
}

// LengthWord returns how long a fault lasts by itself, as a value of "for", or "" if its step does not say.
func (s Steps) LengthWord(index int) string {
	switch step := &s.Scenario.Script[index]; {
	case step.Until == nil || s.endKey(index) == "for":
		return s.Word(index, "for")
	case isFixed(step):
		return (s.ownEnd(step) - step.At.Least()).YAML()
	default:
		return s.ending(max(model.AsDay, scenarios.NotationOf(s.Word(index, "until"))), s.Scenario.FaultEnd(step, 0))
	}
}
