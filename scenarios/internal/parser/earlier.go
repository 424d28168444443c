package parser

import (
	"errors"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// EarlierFormat returns the format that releases up to 0.20.0 gave a file without that key.
func EarlierFormat(written *syntax.Node) int {
	if written.Kind != syntax.Mapping {
		return 1
	}
	written = WithRounds(written)
	return LongFormOf(written).earlierFormat(written)
}

func (long *LongForm) earlierFormat(written *syntax.Node) int {
	proposes, hasTimedProposal := false, false
	for _, e := range written.Steps() {
		if e.Value.HasField("propose") {
			proposes, hasTimedProposal = true, hasTimedProposal || !IsUntimed(e.Value)
		}
	}
	definesAllPlansInSteps := len(long.DefinedAt) > 0 && !written.HasField("plans")
	if long.hasDefaultVote || proposes && (!hasTimedProposal || definesAllPlansInSteps) {
		return 2
	}
	return 1
}

func (p *Parser) formatWithoutLine() int {
	if p.asFormat1 || p.Origin.IsEarlier() && p.wasFormat1 {
		return 1
	}
	return newestFormat
}

// format1Reading returns a file without "format" as format 1, if 0.20.0 read it so and it is valid so. Otherwise it returns nil.
func format1Reading(file string, src []byte, now *Parser) *model.Scenario {
	if !now.wasFormat1 {
		return nil
	}
	p, err := ReadRespelled(file, src, func(p *Parser, f syntax.Value) {
		p.asFormat1 = true
		p.Read(f)
	})
	if err != nil {
		return nil
	}
	return p.Scenario
}

// validInFormat1 follows the last error of a file that has a [format1Reading].
func validInFormat1(last model.Problem) model.Problem {
	p := model.Problem{File: last.File, Pos: last.Pos, Hint: `to keep that reading, add "format: 1"`,
		Text: `the file has no "format" line, so it is read as format 2; Parley 0.20 read it as format 1, without these errors`}
	p.Detail.OffersFormat1 = true
	return p
}

// ParseFrom is like [Parse] for a text with any origin.
func ParseFrom(origin model.Origin, file string, src []byte) (*model.Scenario, error) {
	if origin == model.OwnFile {
		return Parse(file, src)
	}
	p, err := ReadRespelled(file, src, func(p *Parser, f syntax.Value) {
		p.Origin, p.Scenario.Origin = origin, origin
		p.Read(f)
	})
	if wrong, ok := errors.AsType[*model.Errors](err); ok {
		return nil, withTriedGuesses(origin, file, src, p.Lines, wrong)
	}
	p.Scenario.Warnings = syntax.SortProblems(p.Warnings)
	return p.Scenario, nil
}

// UnderCharter returns the scenario with the text src for a stored charter, which can be nil. That is s itself,
// unless only [model.StoredUpTo9] gives the terms the kinds that they have there.
func UnderCharter(s *model.Scenario, stored *terms.Charter, src []byte) *model.Scenario {
	if stored == nil || hasKindsOf(s, stored) {
		return s
	}
	earlier, err := ParseFrom(model.StoredUpTo9, s.File, src)
	if err != nil || !hasKindsOf(earlier, stored) {
		return s
	}
	return earlier
}

// hasKindsOf reports whether each term that a scenario shares with a stored charter has the same kind in both.
func hasKindsOf(s *model.Scenario, stored *terms.Charter) bool {
	return !slices.ContainsFunc(s.Charter.Terms, func(t terms.Term) bool {
		other := stored.Term(t.ID)
		return other != nil && other.Kind != t.Kind
	})
}
