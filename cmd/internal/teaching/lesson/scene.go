package lesson

import (
	"github.com/parley-sim/parley/cmd/internal/teaching/stage"
	"github.com/parley-sim/parley/scenarios/exercises"
)

// Scene returns the scene of the Raft visualizer that has the logs of an exercise's task, or "" if there is none.
// A scene shows the answers, so Scene also returns "" until firstAnswers has all predictions.
func Scene(l *exercises.Lesson, firstAnswers map[string]string) string {
	for _, q := range l.Questions {
		if !q.IsText() && firstAnswers[q.ID] == "" {
			return ""
		}
	}
	return stage.SceneOfExercise(l.Number)
}
