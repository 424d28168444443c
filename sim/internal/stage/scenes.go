package stage

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/raftsteps"
)

// A cue is what a lecturer would do at one point of a scene. Next calls it until it is done.
type cue func(s *Stage) (done bool)

// Scene is a short play. All begin alike: London leads, and its proposal is committed.
type Scene struct {
	ID    string `json:"id"`
	Title string `json:"title"`
	about string
	cues  []cue
}

// Scenes returns the scenes, in the order of a lecture.
func Scenes() []Scene {
	return []Scene{
		{"election", "Election", "The leader is about to crash. Who follows it, and with whose votes?", []cue{
			press("crash", london), press("timeout", paris), settle}},
		{"split", "Split vote", "The leader is about to crash, and two followers will time out together.", []cue{
			press("crash", london), press("timeout", paris), press("timeout", moscow),
			arrive(paris, kyiv), arrive(moscow, washington), settle, press("timeout", moscow), settle}},
		{"parted", "Parted leader", "The leader is about to be parted from the majority, and will take a write all the same.", []cue{
			part(london, paris), press("consent", london), settle, press("timeout", kyiv), settle, healAll, settle}},
		{"lost", "Lost message", "Paris is about to consent, and the message that takes this to Kyiv will be lost.", []cue{
			press("consent", paris), arrive(paris, london), lose(london, kyiv), settle}},
		{"veto", "Veto", "Two capitals are about to crash. Can the other three still commit a veto?", []cue{
			press("crash", kyiv), press("crash", washington), press("veto", moscow), settle}},
	}
}

// Open starts a stage, and returns its first frame. The scene can be "". The caller must call Close.
func Open(scene string) (*Stage, Frame, error) {
	chosen := Scene{about: "Press a capital or a line, or choose a scene."}
	if i := slices.IndexFunc(Scenes(), func(x Scene) bool { return x.ID == scene }); i >= 0 {
		chosen = Scenes()[i]
	} else if scene != "" {
		return nil, Frame{}, fmt.Errorf("the stage has no scene %.40q", scene)
	}
	s := newStage()
	s.timeOut(london)
	for !settle(s) {
	}
	s.submit(move{london, terms.VerbPropose})
	for !settle(s) {
	}
	s.scene, s.cues = chosen.ID, chosen.cues
	step := raftsteps.Step{Head: fmt.Sprintf("%s leads in term %d, and its proposal of a truce is committed", s.names[london], s.shown[london].term)}
	return s, *s.tell(step.And("%s", chosen.about)), nil
}

// play makes the next step of the scene or, without one, of the nodes.
func (s *Stage) play() {
	if len(s.cues) == 0 {
		s.next()
		return
	}
	if done := s.cues[0](s); done {
		s.cues = s.cues[1:]
	}
	if len(s.cues) == 0 {
		s.frames[len(s.frames)-1].SceneEnds = true
		s.leaveScene()
	}
}

// leaveScene also serves a lecturer who does something else, after which the cues would not fit.
func (s *Stage) leaveScene() { s.scene, s.cues = "", nil }

func press(what string, capital int) cue {
	return func(s *Stage) bool {
		s.act(Press{Do: what, Capital: capital})
		return true
	}
}

func settle(s *Stage) bool {
	s.next()
	return s.isIdle()
}

// between returns the oldest message from one node to another.
func (s *Stage) between(from, to int) *message {
	return s.queue[slices.IndexFunc(s.queue, func(m *message) bool { return m.from == from && m.to == to })]
}

// arrive lets a message overtake the others.
func arrive(from, to int) cue {
	return func(s *Stage) bool {
		s.deliver(s.between(from, to))
		return true
	}
}

func lose(from, to int) cue {
	return func(s *Stage) bool {
		s.loseOne(s.between(from, to))
		return true
	}
}

func part(side ...int) cue {
	return func(s *Stage) bool {
		s.setLines(side, others(side...), true)
		s.tell(raftsteps.Step{Head: s.names.List(side) + " are cut off from the others"}.And("No node is told of this."))
		return true
	}
}

func healAll(s *Stage) bool {
	s.setLines(others(), others(), false)
	s.tell(raftsteps.Step{Head: "All lines work again"})
	return true
}
