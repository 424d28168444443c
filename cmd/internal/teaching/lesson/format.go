package lesson

import (
	"cmp"
	"context"
	"maps"

	"github.com/parley-sim/parley/cmd/internal/teaching/stage"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/exercises"
)

// The key "format" chooses defaults. These belong to the exercise, so a student's line changes no grade.

func formatOf(file []byte) string {
	written, _ := edit.Locate("", edit.WithEarlierFormat(file)).Written("format")
	return cmp.Or(written.Word, "1")
}

// inFormat returns a file with another format, and with its lines in their places.
// One that cannot be edited, or has an unknown format, stays as it is, and the parser says what is wrong.
func inFormat(file []byte, format string) []byte {
	if own := formatOf(file); own == format || own != "1" && own != "2" {
		return file
	}
	text, err := edit.Locate("", file).Edited(edit.Edit{Path: []string{"format"}, Values: []string{format}})
	if err != nil {
		return file
	}
	return []byte(text)
}

func withFormat(files map[string][]byte, name, format string) map[string][]byte {
	changed := map[string][]byte{}
	maps.Copy(changed, files)
	changed[name] = inFormat(files[name], format)
	return changed
}

// GradeFiles grades a student's files, under the defaults of the exercise. The error is an [*InputError]
// if the student can correct it, such as a mistake in a file. Any other error is technical.
func GradeFiles(ctx context.Context, l *exercises.Lesson, files map[string][]byte, player Player, o Options) (*Grade, error) {
	if p := stage.PuzzleNamed(l.ID); p != nil && isPuzzle(l.Number) {
		return gradePuzzle(p, l, files, o)
	}
	format := formatOf(l.Files[l.Edit])
	if formatOf(files[l.Edit]) == format {
		return gradeAsWritten(ctx, l, files, player, o)
	}
	g, err := gradeAsWritten(ctx, l, withFormat(files, l.Edit, format), player, o)
	if err != nil || !g.Passed { // what a release has passed must still pass
		if earlier, err := gradeAsWritten(ctx, asReleased(l), files, player, o); err == nil && earlier.Passed {
			earlier.Lesson = l
			return earlier, nil
		}
	}
	if err == nil {
		g.otherFormat = format
	}
	return g, err
}

// asReleased returns an exercise as releases up to 0.10.0 had it: Parley's own all had format 1.
func asReleased(l *exercises.Lesson) *exercises.Lesson {
	if l.Number == 0 {
		return l
	}
	earlier := *l
	earlier.Files = withFormat(l.Files, l.Edit, "1")
	return &earlier
}
