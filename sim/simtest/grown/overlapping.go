package grown

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// Overlapping returns a random negotiation of five capitals, with amendments, duties and faults that overlap.
// Every fifth seed has a fallback plan. Each step has a line of its own.
func Overlapping(seed uint64) string {
	d := &drawn{Rand: rand.New(rand.NewPCG(seed, 119))}
	d.line("format: 2\ncapitals: [north, south, isle, hill, lake]")
	d.line("procedure: %s", d.one(
		"{rule: majority, veto: [north, south], window: 4d}",
		"{rule: majority, window: 4d}",
		"{members: [north, south], rule: unanimous, window: 3d, silence: consent}",
		"{rule: 2/3, window: 3d, silence: consent}",
		"{stages: [{members: [north, south], rule: unanimous, window: 3d}, {rule: majority, window: 3d, silence: consent}]}"))
	d.line("plans:\n  truce: {terms: {buffer: 20 km}, lasts: 14d, steps: {pullback: {by: north, within: 5d, verified_by: isle}}}")
	if seed%5 == 0 {
		d.line("  pause: {terms: {buffer: 30 km}, lasts: 9d}")
	}
	d.line("script:")
	end := d.talks("truce", "at")
	d.line("  - {at: %dh, do: pullback, by: north}\n  - {at: %dh, confirm: pullback, by: isle}", end+50, end+60)
	if seed%5 == 0 {
		d.talks("pause", "when: {plan: truce, is: failed}, after")
	}
	at := d.IntN(48)
	for range 2 + d.IntN(2) {
		d.fault(at)
		at += d.IntN(30)
	}
	return d.text.String()
}

// drawn is a file that is being drawn.
type drawn struct {
	*rand.Rand
	text strings.Builder
}

func (d *drawn) line(format string, args ...any) { fmt.Fprintf(&d.text, format+"\n", args...) }

func (d *drawn) one(all ...string) string { return all[d.IntN(len(all))] }

func (d *drawn) capitals() []string {
	all := []string{"north", "south", "isle", "hill", "lake"}
	d.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	return all
}

// talks writes the moves on a plan, whose times follow a key. It returns the hour of the last.
func (d *drawn) talks(plan, key string) (hour int) {
	step := func(move, by string) {
		d.line("  - {%s: %dh, %s, by: %s}", key, hour, move, by)
		hour += 3 + d.IntN(12)
	}
	step("propose: "+plan, d.capitals()[0])
	for version := range 1 + d.IntN(2) {
		step(d.one("veto", "object")+": "+plan+", citing: buffer", d.one("north", "south"))
		step(fmt.Sprintf("amend: %s, set: {buffer: %d km}", plan, 10-version), d.capitals()[0])
	}
	for _, id := range append([]string{"north", "south"}, d.capitals()[:2]...) {
		verb := d.one("consent", "consent", "consent", "consent", "object")
		step(verb+": "+plan+d.one("", "", "", "", "", "", "", ", version: 1", ", waits: false", ", retry: false"), id)
	}
	return hour
}

func (d *drawn) fault(hour int) {
	c := d.capitals()
	fault := d.one("crash: "+c[0], "crash: ["+c[0]+", "+c[1]+"]", "isolate: "+c[0], "isolate: "+c[0],
		fmt.Sprintf("partition: [[%s, %s], [%s, %s, %s]]", c[0], c[1], c[2], c[3], c[4]),
		fmt.Sprintf("cut: [[%s, %s], [%[1]s, %[3]s], [%[1]s, %[4]s]]", c[0], c[1], c[2], c[3]))
	length := 30 + d.IntN(120)
	if d.IntN(4) > 0 {
		d.line("  - {at: %dh, %s, for: %dh}", hour, fault, length)
		return
	}
	d.line("  - {at: %dh, %s}", hour, fault)
	d.line("  - {at: %dh, %s}", hour+length, d.one("heal: everything", "heal: "+c[0], "restart: everything"))
}
