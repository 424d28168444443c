package stage

import (
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
)

// task leads to the table of logs in an exercise's task. The nodes get there by real steps, which are not shown.
type task struct {
	Scene
	head    string
	columns uint64
	before  []cue
}

// exerciseScenes are not in the menu, since they answer the exercises' questions. Their remarks
// must not say how to change the file, which is the student's next step.
func exerciseScenes() []task {
	const paris, london, warsaw, kyiv, moscow = 0, 1, 2, 3, 4 // see taskConference
	sayOne, sayTwo := standIn(paris, 4, "say", "Paris"), standIn(paris, 5, "say", "Paris")
	tail := []cue{standIn(london, 4, "proposal", "London"), settle, press("consent", moscow), settle,
		cutOff(paris, warsaw, kyiv, moscow), press("consent", paris), press("retry", paris), press("retry", paris)}
	moscowLeads := []cue{press("crash", paris), press("crash", london), press("timeout", moscow), untilLeads(moscow),
		press("crash", moscow), loseAll, healAll}
	return []task{{
		head: "These are the logs at the end of day 4", columns: 7,
		before: slices.Concat(tail, []cue{press("retry", paris), settle}, moscowLeads, []cue{
			press("restart", paris), press("restart", london),
			press("timeout", paris), settle, press("timeout", paris), untilLeads(paris),
			cutOff(paris, london, kyiv), standIn(paris, 11, "barrier", ""), settle}),
		Scene: Scene{"ex14", "Exercise 14", london,
			"Three nodes have Paris's consent, entry 6. The cut links stand for the lost entries.", []cue{
				press("crash", paris), press("crash", warsaw), healAll, press("restart", moscow),
				press("timeout", moscow), settle, press("timeout", moscow),
				until(func(s *Stage) bool { return s.shown[moscow].commit > 0 }),
				remark("Three nodes had stored entry 6, and it is replaced",
					"Moscow's log did not have it, and a leader never takes entries from its followers.")}},
	}, {
		head: "These are the logs at the end of day 4", columns: 8,
		before: slices.Concat([]cue{
			cutOff(paris, kyiv), sayOne, settle,
			cutOff(paris, warsaw, moscow), sayTwo, sayTwo, sayTwo, settle,
			cutOff(paris, london), sayTwo}, moscowLeads, []cue{press("crash", warsaw), press("crash", kyiv)}),
		Scene: Scene{"ex18", "Exercise 18", london,
			"Paris, Kyiv and Moscow are about to restart. Each will try in turn.", []cue{
				press("restart", paris), press("restart", kyiv), press("restart", moscow),
				press("timeout", kyiv), settle, press("timeout", paris), settle, press("timeout", moscow), untilLeads(moscow),
				remark("Only Moscow can win, whoever times out first",
					"The exercise's nodes ask for pre-votes, so there a hopeless candidate does not raise the term.")}},
	}, {
		head: "These are the logs at the end of day 6", columns: 8,
		before: slices.Concat(tail, []cue{settle,
			press("crash", paris), press("crash", london), healAll, press("timeout", warsaw), settle,
			standIn(kyiv, 7, "say", "Kyiv"), settle, standIn(warsaw, 8, "clock", "Warsaw"), settle}),
		Scene: Scene{"ex19", "Exercise 19", london,
			"Paris is about to restart with its tail, entries 6 to 8.", []cue{
				press("restart", paris), settle,
				remark("Entries 1 to 5 stay, and the tail is replaced",
					"Index 5 is the last at which both logs had an entry of the same term.")}},
	}}
}

// taskOf returns the scene of an exercise, or nil.
func taskOf(id string) *task {
	for _, t := range exerciseScenes() {
		if t.ID == id {
			return &t
		}
	}
	return nil
}

// SceneOfExercise returns the address of the scene of a built-in exercise, or "".
func SceneOfExercise(number int) string {
	if id := fmt.Sprint("ex", number); taskOf(id) != nil {
		return id
	}
	return ""
}

// taskConference gives the stage's capitals the names that the tasks have. Refusals by the rules use them too.
var taskConference = sync.OnceValue(func() *model.Scenario {
	named := "{london: {name: Paris}, paris: {name: London}, kyiv: {name: Warsaw}, moscow: {name: Kyiv}, washington: {name: Moscow}}"
	file := strings.Replace(planFile, "capitals: [CAPITALS]", "capitals: "+named, 1)
	s, err := scenarios.Parse("plan.yaml", []byte(strings.ReplaceAll(file, "CAPITALS", strings.Join(ids[:capitals], ", "))))
	must(err)
	return s
})

// standIn lets a node submit what the exercise's log has at an index. To the stage's own plan it is a read, which
// changes nothing, and no client waits for it. Played again, the cue makes a repeat.
func standIn(c, index int, what, by string) cue {
	return once(func(s *Stage) { s.submit(move{By: c, Verb: verbRead, Serial: index, StandsFor: label{what, by}}) })
}

func cutOff(c int, from ...int) cue { return once(func(s *Stage) { s.setLinks([]int{c}, from, true) }) }

var loseAll = once(func(s *Stage) {
	for len(s.queue) > 0 {
		s.drop(s.queue[0])
	}
})

// prepare plays what comes before the table.
func (t *task) prepare(s *Stage) {
	s.columns = t.columns
	for _, c := range t.before {
		for !c.play(s) {
		}
	}
}
