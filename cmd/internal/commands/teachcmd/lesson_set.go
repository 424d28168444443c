package teachcmd

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/scenarios/exercises"
)

var (
	puzzleLabel = regexp.MustCompile(`^[Pp]\d+$`)
	labelRange  = regexp.MustCompile(`^([Pp]?\d+)-([Pp]?\d+)$`)
	labelList   = regexp.MustCompile(`^[Pp]?\d[-Pp\d ]*(,|$)`)
)

// exercisesToMark reads the values of --exercise: the exercises to report, or nil for all, and the teacher's own.
func exercisesToMark(values []string) (set, originals []*exercises.Lesson, err error) {
	for _, value := range values {
		own, notLoaded := lesson.Load(value)
		if notLoaded == nil {
			originals = append(originals, own)
			continue
		}
		listed, err := exercisesIn(value)
		if isPath := lesson.IsOwn(value) || err != nil && !labelList.MatchString(value); isPath {
			return nil, nil, notLoaded
		}
		if err != nil {
			return nil, nil, err
		}
		set = append(set, listed...)
	}
	return slices.Concat(set, originals), originals, nil
}

// exercisesIn reads a list such as 3,P1-P7.
func exercisesIn(list string) (set []*exercises.Lesson, err error) {
	for item := range strings.SplitSeq(list, ",") {
		some, err := exercisesInRange(strings.TrimSpace(item))
		if err != nil {
			return nil, err
		}
		set = append(set, some...)
	}
	return set, nil
}

// exercisesInRange reads a range, or the name of one exercise.
func exercisesInRange(item string) (set []*exercises.Lesson, err error) {
	from, to := item, item
	if ends := labelRange.FindStringSubmatch(item); ends != nil {
		from, to = ends[1], ends[2]
	}
	first, err := exerciseOrPuzzle(from)
	if err != nil {
		return nil, err
	}
	last, err := exerciseOrPuzzle(to)
	if err != nil {
		return nil, err
	}
	if first.Number > last.Number || puzzleLabel.MatchString(from) != puzzleLabel.MatchString(to) {
		return nil, console.Usagef("lesson report: invalid range %q; use a range such as P1-P7 or 1-3", item)
	}
	for number := first.Number; number <= last.Number; number++ {
		x, err := exerciseOrPuzzle(fmt.Sprint(number))
		if err != nil {
			return nil, err
		}
		set = append(set, x)
	}
	return set, nil
}

func exerciseOrPuzzle(word string) (*exercises.Lesson, error) {
	if puzzle := lesson.FindPuzzle(word); puzzle != nil {
		return puzzle, nil
	}
	if puzzleLabel.MatchString(word) {
		return nil, noSuchPuzzle(word)
	}
	return lesson.Find(word)
}

func noSuchPuzzle(label string) error {
	return console.Usagef("lesson: unknown puzzle %q (available: P1 to P18)", label)
}
