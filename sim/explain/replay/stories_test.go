package replay_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

// storyteller draws an ordinary scenario file. Each step has a line of its own.
type storyteller struct {
	*rand.Rand
	steps []storyStep
}

type storyStep struct {
	hour int
	text string
}

func (s *storyteller) oneIn(n int) bool          { return s.IntN(n) == 0 }
func (s *storyteller) pick(all ...string) string { return all[s.IntN(len(all))] }
func (s *storyteller) capital() string           { return s.pick("north", "south", "isle") }

func (s *storyteller) at(hour int, format string, args ...any) {
	s.steps = append(s.steps, storyStep{hour, fmt.Sprintf("at: %dh, ", hour) + fmt.Sprintf(format, args...)})
}

func (s *storyteller) when(condition, move string) {
	const last = 1 << 20
	s.steps = append(s.steps, storyStep{last, "when: " + condition + ", " + move})
}

// ordinaryStory returns talks about one or two plans, with up to two faults. Many of its dates are near day 30,
// where a run without a horizon ends unless something keeps it going.
func ordinaryStory(seed uint64) string {
	s := &storyteller{Rand: rand.New(rand.NewPCG(seed, 2))}
	lines := []string{
		"format: 2",
		fmt.Sprint("seed: ", seed+1),
		s.pick("", "", "", "horizon: 45d"),
		s.pick("", "", "answers_wait: false"),
		"terms: {buffer: {choice: [narrow, medium, wide]}}",
		"procedure: {" + s.pick("rule: unanimous", "rule: majority, veto: [south]", "rule: consensus, silence: consent") +
			", window: " + s.pick("5d", "10d") + "}",
	}
	capitals, scripted := s.capitals()
	lines = append(lines, "capitals: "+capitals, "plans:", "  truce: {"+s.truce(scripted)+"}")
	if s.oneIn(2) {
		lines = append(lines, "  peace: {}")
		s.peace(scripted)
	}
	for range s.IntN(3) {
		s.fault()
	}
	slices.SortStableFunc(s.steps, func(a, b storyStep) int { return cmp.Compare(a.hour, b.hour) })
	lines = append(lines, "script:")
	for _, step := range s.steps {
		lines = append(lines, "  - {"+step.text+"}")
	}
	if s.oneIn(3) {
		lines = append(lines, "expect: [{at: day "+s.pick("35", "41")+", plan: truce, is: in-force}]")
	}
	return strings.Join(slices.DeleteFunc(lines, func(line string) bool { return line == "" }), "\n") + "\n"
}

// capitals returns the capitals, and those of them that have no policy.
func (s *storyteller) capitals() (all, scripted string) {
	const bargainer = "{scores: {buffer: {%s: 10, medium: 6}}, walk_away: 5, policy: {bargains: true, replies_in: 1d}}"
	switch s.IntN(8) {
	case 0:
		north, south := fmt.Sprintf(bargainer, "wide"), fmt.Sprintf(bargainer, "narrow")
		return "{north: " + north + ", south: " + south + ", isle: {}}", "isle"
	case 1, 2:
		policy := "replies_in: " + s.pick("2d", "1d..6d") + s.pick("", ", red_lines: [{buffer: narrow}]")
		return "{north: {}, south: {policy: {" + policy + "}}, isle: {}}", "[north, isle]"
	}
	return "[north, south, isle]", s.pick("everyone", "[north, south]")
}

// truce adds the steps about the first plan, and returns its keys.
func (s *storyteller) truce(scripted string) string {
	keys := "terms: {buffer: medium}" + s.pick("", "", ", starts: day 12", ", starts: day 33", ", starts: day 40")
	s.at(0, "propose: truce, by: isle")
	if s.oneIn(4) {
		s.at(24, "amend: truce, version: 1, set: {buffer: narrow}, by: north, settle: false")
		s.at(24, "amend: truce, version: 1, set: {buffer: wide}, by: isle")
	}
	s.at(48+s.IntN(48), "consent: truce, by: %s", scripted)
	if s.oneIn(6) {
		s.at(30+s.IntN(48), "object: truce, by: south")
	}
	switch s.IntN(5) {
	case 0:
		keys += ", lasts: " + s.pick("10d", "30d", "60d")
	case 1:
		keys += ", lasts: 20d, extended_by: {members: [north, south], rule: unanimous}"
		s.at(24*(15+s.IntN(8)), "extend: truce, for: 15d, by: [north, south]")
	case 2:
		keys += ", collapses_after: 1, steps: {withdraw: {by: south, within: " + s.pick("6d", "30d") + "}}"
		if !s.oneIn(3) {
			s.when("{plan: truce, is: in-force}", "after: 4d, do: withdraw, by: south")
		}
	}
	return keys
}

// peace adds the steps about the second plan, which comes late or in reaction to the first.
func (s *storyteller) peace(scripted string) {
	if s.oneIn(3) {
		s.when("{plan: truce, is: "+s.pick("adopted", "in-force", "lapsed")+"}", "after: 22d, propose: peace, by: isle")
		s.when("{plan: peace, is: open}", "after: 1d, consent: peace, by: "+scripted)
		return
	}
	hour := 24 * (24 + s.IntN(6))
	s.at(hour, "propose: peace, by: isle")
	s.at(hour+24, "consent: peace, by: %s", s.pick(scripted, scripted, "north"))
}

// fault adds a fault near one of the moves.
func (s *storyteller) fault() {
	hour := max(1, s.steps[s.IntN(len(s.steps))].hour%1000-s.IntN(30))
	target := s.pick(s.capital(), s.capital(), "leader")
	s.at(hour, "%s: %s%s", s.pick("crash", "isolate"), target, s.pick(", for: 1min", ", for: 2d", ", for: 12d", ""))
}
