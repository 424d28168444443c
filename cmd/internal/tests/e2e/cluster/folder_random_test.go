//go:build unix

package cluster

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"sync"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// TestEachFolderKeepsItsOwnMoves does at random what people do to the folders of local clusters. In the
// end, each folder must hold the moves that were acknowledged for it, and no others.
func TestEachFolderKeepsItsOwnMoves(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	sequences := depth.Cases(30)
	if testing.Short() {
		sequences = 1
	}
	var work sync.WaitGroup
	free := make(chan struct{}, 5) // clusters mostly wait for elections
	for seed := range uint64(sequences) {
		free <- struct{}{}
		work.Go(func() {
			defer func() { <-free }()
			t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { playFolders(t, rand.New(rand.NewPCG(seed, 63))) })
		})
	}
	work.Wait()
}

// folderModel is what a folder must hold.
type folderModel struct {
	moves   []string
	running bool
}

// folderGame is a person with some folders. She does not wait for nodes to notice what she has done.
type folderGame struct {
	*harness.Workplace
	random  *rand.Rand
	folders map[string]*folderModel // by name
	said    int
}

func playFolders(t *testing.T, random *rand.Rand) {
	g := &folderGame{Workplace: harness.NewWorkplace(t, "north", "south"), random: random, folders: map[string]*folderModel{}}
	g.start("a")
	g.say("a")
	for range 4 {
		g.step()
	}
	for name := range g.folders {
		g.Down(name)
	}
	g.AwaitAllEnded()
	for _, name := range slices.Sorted(maps.Keys(g.folders)) {
		g.Up(name)
		if got, want := g.Statements(name), g.folders[name].moves; !slices.Equal(got, want) {
			t.Errorf("%s holds %q, want %q", name, got, want)
		}
		g.Down(name)
	}
}

// step does one thing to a folder, and then tries a move there.
func (g *folderGame) step() {
	names := []string{"a", "b"}
	g.random.Shuffle(2, func(i, j int) { names[i], names[j] = names[j], names[i] })
	name, other := names[0], names[1]
	f, action := g.folders[name], g.random.IntN(7)
	switch {
	case f == nil || action == 0:
		g.start(name)
	case action == 1:
		g.T.Log("down", name)
		g.Down(name)
		f.running = false
	case action == 2:
		g.T.Log("delete, and start over:", name)
		g.remove(name)
		g.start(name)
	case action == 3:
		g.T.Log("move", name, other)
		if !f.running { // otherwise the folder could come back before its nodes have missed it
			g.AwaitEnded(name)
		}
		g.remove(other)
		g.Check(os.Rename(g.Path(name), g.Path(other)))
		delete(g.folders, name)
		g.folders[other], name = &folderModel{moves: f.moves}, other
	case action == 4, action == 5:
		g.T.Log("copy", name, other)
		if !f.running {
			g.AwaitEnded(name)
		}
		g.remove(other)
		g.Copy(name, other)
		g.folders[other] = &folderModel{moves: slices.Clone(f.moves)}
		if action == 5 {
			g.start(other)
		}
		g.say(other)
	case f.running:
		g.T.Log("snapshot", name)
		g.At(name).Want(0, "snapshot")
	}
	g.say(name)
}

func (g *folderGame) start(name string) {
	g.T.Log("up", name)
	g.Up(name, g.Scenario)
	if g.folders[name] == nil {
		g.folders[name] = &folderModel{}
	}
	g.folders[name].running = true
}

func (g *folderGame) remove(name string) {
	g.Delete(name)
	delete(g.folders, name)
}

// say tries a move. It must be recorded if the folder's own nodes run, and only then.
func (g *folderGame) say(name string) {
	g.said++
	f, text := g.folders[name], fmt.Sprint("move-", g.said)
	args := []string{"say", text, "--as", []string{"north", "south"}[g.random.IntN(2)]}
	if !f.running {
		args = append(args, "--wait", "100ms")
	}
	status, output := g.At(name).Try(args...)
	g.T.Log("say", text, "in", name, "has the exit status", status)
	if status == 0 {
		f.moves = append(f.moves, text)
	}
	if recorded := status == 0; recorded != f.running {
		g.T.Fatalf("the nodes of %s run: %t, but a move there is answered with: %s", name, f.running, output)
	}
}
