package movecmd

import (
	"testing"

	"github.com/parley-sim/parley/node/terms"
)

func TestEveryVerbHasACommandWithHelp(t *testing.T) {
	hasCommand := map[terms.Verb]bool{}
	for _, kind := range moveKinds {
		hasCommand[kind.verb] = true
	}
	for _, verb := range terms.Verbs() {
		if !hasCommand[verb] {
			t.Errorf("%s has no command: add it to moveKinds", verb)
		}
		if purposes[verb] == "" {
			t.Errorf("%s has no help: add it to purposes", verb)
		}
	}
}
