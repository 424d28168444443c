package grown

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

// Several returns a random negotiation of five capitals about 2 to 12 plans, named p1, p2 and so on.
// Plans require earlier ones, and are amended, vetoed, withdrawn, extended and denounced. Some expire.
// Three of four seeds have faults. Each step has a line of its own.
func Several(seed uint64) string { return several(seed, seed%4 != 0) }

// SeveralWithoutFaults returns the story of Several with the same moves, but without its faults.
func SeveralWithoutFaults(seed uint64) string { return several(seed, false) }

func several(seed uint64, hasFaults bool) string {
	d := &series{drawn: drawn{Rand: rand.New(rand.NewPCG(seed, 12))}}
	// Short stories are the more frequent, which keeps the tests quick.
	plans := 2 + min(d.IntN(11), d.IntN(16))
	d.line("format: 2\ncapitals: [north, south, isle, hill, lake]")
	d.line("procedure: %s", d.one(
		"{rule: majority, veto: [north, south], window: 4d}",
		"{rule: majority, window: 3d}",
		"{rule: 2/3, veto: [south], window: 4d}",
		"{rule: unanimous, window: 3d}",
		"{rule: 2/3, window: 3d, silence: consent}"))
	d.line("plans:")
	hour := 0
	for number := 1; number <= plans; number++ {
		d.plan(number, hour)
		hour += 24 + d.IntN(72)
	}
	slices.SortStableFunc(d.steps, func(a, b timedStep) int { return a.hour - b.hour })
	d.line("script:")
	for _, step := range d.steps {
		d.line("  - {at: %dh, %s}", step.hour, step.text)
	}
	if hasFaults {
		for range 1 + d.IntN(2) {
			d.fault(d.IntN(hour))
		}
	}
	return d.text.String()
}

// vetoHolder has a veto under each rule that gives one.
const vetoHolder = "south"

// series is a story with several plans that is being drawn. Their votes overlap, so the steps are sorted at the end.
type series struct {
	drawn
	steps []timedStep
}

type timedStep struct {
	hour int
	text string
}

func (d *series) step(hour int, format string, args ...any) {
	d.steps = append(d.steps, timedStep{hour, fmt.Sprintf(format, args...)})
}

// plan declares a plan, and draws the moves on it from an hour on.
func (d *series) plan(number, hour int) {
	id := fmt.Sprint("p", number)
	keys := fmt.Sprintf("terms: {%s-scope: wide}", id)
	if number > 1 && d.IntN(3) == 0 {
		keys += fmt.Sprintf(", requires: p%d", 1+d.IntN(number-1))
	}
	lasts := d.one("", "", "", "6d", "10d", "90d")
	if lasts != "" {
		keys += ", lasts: " + lasts
	}
	d.line("  %s: {%s}", id, keys)

	author := d.others(vetoHolder)[0]
	d.step(hour, "propose: %s, by: %s", id, author)
	if d.IntN(4) == 0 {
		d.step(hour+3, "consent: %s, by: %s", id, d.others(author, vetoHolder)[0])
		d.step(hour+6, "%s: %s, citing: %[2]s-scope, by: %s", d.one("veto", "object"), id, vetoHolder)
		hour += 12 + d.IntN(24)
		d.step(hour, "amend: %s, set: {%[1]s-scope: narrow}, by: %s", id, author)
	}
	hour = d.vote(id, author, hour)
	switch {
	case lasts != "" && d.IntN(2) == 0:
		d.step(hour+72, "extend: %s, for: 20d, by: [%s]", id, strings.Join(d.capitals()[:2+d.IntN(4)], ", "))
	case d.IntN(12) == 0:
		d.step(hour+96, "denounce: %s, by: %s", id, d.capitals()[0])
	}
}

// vote draws the answers to a text. It returns the hour of the last.
func (d *series) vote(id, author string, hour int) int {
	others := d.others(author)
	answer := func(move string, by ...string) {
		hour += 2 + d.IntN(14)
		d.step(hour, "%s, by: [%s]", move, strings.Join(by, ", "))
	}
	switch d.IntN(12) {
	case 0, 1:
		answer(fmt.Sprintf("veto: %s, citing: %[1]s-scope", id), vetoHolder)
		answer("consent: "+id, d.others(author, vetoHolder)...)
	case 2:
		answer("object: "+id, others[:3]...)
	case 3:
		answer("consent: "+id, others[0])
	case 4:
		answer(d.one("object", "abstain")+": "+id, others[0])
		answer(d.one("withdraw", "call")+": "+id, author)
	case 5, 6:
		answer("consent: "+id, others[:2]...)
		answer("consent: "+id, others[2])
	default:
		answer("consent: "+id, others[:2]...)
		answer("consent: "+id, others[2:]...)
	}
	return hour
}

// others returns all capitals but some, in a random order.
func (d *series) others(but ...string) []string {
	return slices.DeleteFunc(d.capitals(), func(id string) bool { return slices.Contains(but, id) })
}
