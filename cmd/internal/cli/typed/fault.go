package typed

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
)

// sideMarks can stand between the sides of a partition: a b / c d.
const sideMarks = "/|"

// FormError says that a fault has too few or too many parts, so that an example helps.
type FormError struct{ error }

func (l *Line) readFault(c *cli.Context) error {
	kind := model.FaultKind(l.Verb)
	if isFlow(Subject(c)) && !indexOf(l.known.capitals()).has(c.Args().First()) {
		l.Subject = strings.Join(strings.Fields(Subject(c)), " ")
	} else {
		l.Sides = sidesOf(kind, l.known.targets(c.Args().Slice()))
		known := l.known.targetIndex()
		for _, word := range slices.Concat(l.Sides...) {
			if err := cmp.Or(known.checkNames(word), l.known.checkWhole(word)); err != nil {
				return err
			}
		}
		if err := checkSides(kind, l.Sides); err != nil {
			return FormError{err}
		}
	}
	if flag := kind.Traits().Detail; flag != "" {
		l.Detail = unquoted(c.String(flag))
		if l.Detail == "" && !strings.Contains(l.Subject, "{") { // a mapping can have the key inside
			return FormError{fmt.Errorf("missing --%s", flag)}
		}
	}
	return nil
}

// targetIndex has capitals, groups, and the words that stand for some of them.
func (n Names) targetIndex() *index {
	known := indexOf(n.capitals())
	for _, word := range []string{model.Leader, model.Everyone, "everything", "all"} {
		if !known.has(word) {
			known.add(name{id: word})
		}
	}
	return known
}

// targets cuts the arguments of a fault into names.
func (n Names) targets(arguments []string) (all []piece) {
	known, gap := n.targetIndex(), ""
	for _, argument := range arguments {
		pieces, rest := known.cut(argument, commas+sideMarks+" \t\n")
		for _, p := range joinUnknown(known, pieces) {
			all = append(all, piece{known.called(p.text), gap + p.gap})
			gap = ""
		}
		gap += rest
	}
	return all
}

// joinUnknown keeps unknown words together, so that the error is about "New Dehli", and not about "New".
func joinUnknown(known *index, pieces []piece) (joined []piece) {
	wasUnknown := false
	for _, p := range pieces {
		isUnknown := !known.has(known.called(p.text))
		if isUnknown && wasUnknown && isBlank(p.gap) {
			joined[len(joined)-1].text += p.gap + p.text
		} else {
			joined = append(joined, p)
		}
		wasUnknown = isUnknown
	}
	return joined
}

// sidesOf parts the names of a partition at its marks or, without any, wherever no comma stands.
func sidesOf(kind model.FaultKind, pieces []piece) (sides [][]string) {
	beginsSide := func(p piece) bool { return strings.ContainsAny(p.gap, sideMarks) }
	if !slices.ContainsFunc(pieces, beginsSide) {
		beginsSide = func(p piece) bool { return !strings.ContainsAny(p.gap, commas) }
	}
	for i, p := range pieces {
		if i == 0 || kind == model.FaultPartition && beginsSide(p) {
			sides = append(sides, nil)
		}
		sides[len(sides)-1] = append(sides[len(sides)-1], p.text)
	}
	return sides
}

func checkSides(kind model.FaultKind, sides [][]string) error {
	all := slices.Concat(sides...)
	switch names := len(all); {
	case kind == model.FaultPartition && len(sides) < 2:
		return errors.New("expected two or more sides, each a comma-separated list of capitals")
	case kind == model.FaultCut && names != 2 && !slices.Equal(all, []string{"everything"}):
		return errors.New(`expected the two ends of a link (to cut all of a node's links, use "isolate")`)
	case kind.Traits().Detail != "" && (names == 0 || names > 2):
		return errors.New("expected the two ends of a link, or one capital for all its links")
	case names == 0 && (kind.Traits().StopsNode || kind == model.FaultIsolate):
		return errors.New(`expected a capital or "leader"`)
	}
	return nil
}

// Fault returns the fault of the line. The function warn gets what may not be meant.
func (l *Line) Fault(warn func(string)) (*model.Fault, error) {
	words := scenarios.NewWords(l.known.Charter, nil)
	words.Doubt = warn
	return words.Fault(model.FaultKind(l.Verb), strings.Join(l.keysOfFault(), "\n"))
}
