package page

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/sim/observe/raftlogs"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// crowdedTalks returns a scenario in which many moves fall at the time of a decision, or just before or after it.
func crowdedTalks(seed uint64, capitals int) string {
	r := rand.New(rand.NewPCG(seed, 1))
	one := func(all ...string) string { return all[r.IntN(len(all))] }
	stem := []string{"westmarchland", "isle"}[seed%2] // on a phone, a long name stands above its row
	var ids []string
	for i := range capitals {
		ids = append(ids, fmt.Sprintf("%s%02d", stem, i))
	}
	var b strings.Builder
	fmt.Fprintf(&b, "format: 2\ncapitals: [%s]\n", strings.Join(ids, ", "))
	fmt.Fprintf(&b, "procedure: {rule: %s, veto: [%s], window: 4d}\n", one("majority", "unanimous"), ids[1])
	b.WriteString("plans: {truce: {terms: {zone: wide}}, counter: {terms: {zone: narrow}}}\nscript:\n")
	step := func(hour int, verb, plan, by string) {
		fmt.Fprintf(&b, "  - {at: %dh, %s: %s, by: %s}\n", hour, verb, plan, by)
	}
	step(0, "propose", "truce", ids[0])
	plans := []string{"truce"}
	for _, hour := range []int{24, 25, 48, 95, 97} {
		if hour == 25 && seed%3 == 0 {
			step(hour, "propose", "counter", one(ids...))
			plans = append(plans, "counter")
		}
		struck := one(ids...)
		for _, id := range ids {
			if id == struck && seed%2 == 0 { // between the moves of one time
				fmt.Fprintf(&b, "  - {at: %dh, isolate: %s, for: 1h}\n", hour, one(ids...))
			}
			for range r.IntN(3) {
				step(hour, one("consent", "consent", "consent", "consent", "consent", "object"), one(plans...), id)
			}
		}
	}
	step(r.IntN(96)+1, "veto", "truce", ids[1])
	fmt.Fprintf(&b, "  - {at: %s, crash: %s, for: 1d}\n", one("24h", "48h", "72h"), one(ids...))
	return b.String()
}

// misreadings returns what a reader would get wrong, going only by the picture and by its tooltips: a mark on the wrong
// side of a decision, a mark nearest to another capital's name, and a label nearest to another kind of move.
const misreadings = `(() => {
	const all = (selector) => [...document.querySelectorAll(".timeline .plot " + selector)].map((el) => {
		const box = el.getBoundingClientRect();
		return { el, box, x: (box.left + box.right) / 2, y: (box.top + box.bottom) / 2, text: el.textContent };
	});
	const minuteOf = (text) => ((m) => m[1] * 1440 + m[2] * 60 + Number(m[3]))(/^Day (\d+) · (\d+):(\d+)/.exec(text));
	const nearest = (list, distance) => list.reduce((a, b) => (distance(b) < distance(a) ? b : a));
	const marks = all(".move rect").map((mark) => ({ ...mark, text: mark.el.parentNode.firstChild.textContent }));
	const decisions = all("rect.phase:not(.open)"), names = all("text.name"), wrong = [];
	const hasOnePlan = all(".plan-name").length === 1;
	if (!marks.length) return ["there are no marks"];
	for (const mark of marks) {
		for (const move of mark.text.split("\n").filter((line) => /^Day \d+ · /.test(line))) {
			for (const { text, box } of decisions) {
				const atSameTime = /REFUSED|already adopted/.test(move) ? 1 : -1;
				const isKnown = hasOnePlan && / consents/.test(move);
				const side = Math.sign(minuteOf(move) - minuteOf(text)) || (isKnown ? atSameTime : 0);
				if (side * (mark.x - box.left) < -2) wrong.push(move + " is on the wrong side of " + text);
			}
			const name = nearest(names, ({ y }) => Math.abs(y - mark.y)).text;
			const maker = /· ((?:Isle|Westmarchland)\d*) /.exec(move)?.[1];
			const isShared = /,|and \d|more|▸/.test(name) || names.some(({ text }) => /,/.test(text));
			if (maker && !isShared && !name.startsWith(maker)) wrong.push(move + " is nearest to " + name);
		}
	}
	for (const { text, box } of all("text.plain")) {
		const verb = /^(cons|obje|veto|prop)/.exec(text)?.[0];
		const distance = ({ x, y }) => Math.hypot(Math.max(box.left - x, x - box.right, 0), Math.max(box.top - y, y - box.bottom, 0));
		const least = distance(nearest(marks, distance));
		const other = marks.find((mark) => verb && distance(mark) <= least && !mark.text.toLowerCase().includes(verb));
		if (other) wrong.push("the label " + text + " is nearest to " + other.text);
	}
	return wrong;
})()`

// inversions takes a run's events in their order, and returns those that are drawn left of an earlier one.
// It finds them by their tooltips, and skips those that it cannot tell apart.
const inversions = `((events) => {
	const drawn = new Map();
	for (const title of document.querySelectorAll(".plot :is(.move, .trouble, .leads, .phase) > title")) {
		const el = title.parentNode, isMark = el.matches(".move"), { x, width } = el.getBBox();
		const ends = isMark ? [el.transform.baseVal[0].matrix.e] : [x, width > 2 ? x + width : x];
		for (const line of title.textContent.split("\n")) {
			const m = /^Day (\d+) · (\d+):\d+(?: to .*?:\d+)? · (.*)/.exec(line);
			const key = m && (m[1] - 1) * 24 + Number(m[2]) + "h " + m[3];
			drawn.set(key, [...(drawn.get(key) ?? []), ends]);
		}
	}
	const isUnique = (a) => events.filter((b) => a.Key === b.Key && a.End === b.End).length === 1;
	const all = events.filter(isUnique).flatMap((e) => (drawn.get(e.Key) ?? []).map((ends) => ({ ...e, x: ends[e.End] })));
	if (all.length < 3) return ["the events are not found"];
	return all.flatMap((a) => all.filter((b) => (a.At - b.At || a.Step - b.Step) < 0 && b.x < a.x - 0.1)
		.map((b) => b.Key + " is left of " + a.Key));
})`

// inversionsIn returns the script for a run. It takes the order from the run's steps, and not from its course.
func inversionsIn(run *Run) string {
	type event struct {
		Key       string
		End, Step int // End is 1 for the end of a bar
		At        float64
	}
	f := filmOf(run)
	key := func(at float64, text string) string { return fmt.Sprintf("%dh %s", int(at-f.StartsAt)/3600, text) }
	var all []event
	for i, step := range f.Steps {
		for _, m := range f.Course.Marks {
			if m.Told == step.ID {
				all = append(all, event{key(m.At, step.Text), 0, i, m.At})
			}
		}
		for _, s := range f.Course.Spans {
			isElection := step.item.RaftTerm > 0 && slices.Contains(s.Words, fmt.Sprint("Raft leader, term ", step.item.RaftTerm))
			isProposal := step.Verb == "propose" && step.Kind == "move" && s.Plan == step.Plan && s.Kind == "open"
			switch end := slices.Index(s.Told, step.ID); {
			case end >= 0:
				all = append(all, event{key(s.From, s.Words[0]), end, i, step.At})
			case isElection:
				all = append(all, event{key(s.From, f.Capitals[s.Lanes[0]].Name+": "+s.Words[0]), 0, i, s.From})
			case isProposal:
				all = append(all, event{key(s.From, s.Words[0]), 0, i, s.From})
			}
		}
	}
	data, _ := json.Marshal(all)
	return inversions + "(" + string(data) + ")"
}

// mustReadRight checks the open page at three widths. Each further script returns more misreadings.
func mustReadRight(t *testing.T, p *browser.Tab, name string, scripts ...string) {
	t.Helper()
	for _, width := range []int64{390, 800, 1366} {
		p.Resize(width, 768)
		p.Await(`(({ x, width }, plot) => Math.abs(x + width - plot.clientWidth) < 1)(
			document.querySelector(".timeline path.rule").getBBox(), document.querySelector(".plot"))`)
		wrong := browser.Eval[[]string](p, misreadings)
		for _, script := range scripts {
			wrong = append(wrong, browser.Eval[[]string](p, script)...)
		}
		if len(wrong) > 0 {
			t.Errorf("%s, at a width of %d: %d misreadings, such as: %s", name, width, len(wrong), wrong[0])
		}
	}
}

func TestMarksAndLabelsReadRight(t *testing.T) {
	sizes := []int{3, 30, 9, 5}
	if !testing.Short() {
		for seed := range depth.Cases(uint64(12)) {
			sizes = append(sizes, 3+rand.New(rand.NewPCG(seed, 2)).IntN(28))
		}
	}
	p := browser.Open(t, savePage(t, "", playLibrary(t, "security-council-vote")), 1366, 768, false)
	for seed, capitals := range sizes {
		run := play(t, "crowd.yaml", []byte(crowdedTalks(uint64(seed), capitals)))
		browser.Do(p, chromedp.Navigate(savePage(t, "", run)))
		p.Await(`document.documentElement.dataset.ready === "yes"`)
		mustReadRight(t, p, fmt.Sprintf("seed %d with %d capitals", seed, capitals), inversionsIn(run))
	}
	p.MustBeClean("file:")
}

func TestEventsOfOneTimeKeepTheirOrder(t *testing.T) {
	const head = `format: 2
capitals: [alder, birch, cedar, dune, elm]
procedure: {rule: majority, window: 7d}
plans: {truce: {terms: {buffer: 15 km}}, swap: {terms: {prisoners: all}}}
script:
  - {at: day 1, propose: truce, by: cedar}`
	for name, steps := range map[string]string{
		"a move before a fault": `
  - {at: day 2, consent: truce, by: alder}
  - {at: day 2, partition: [[alder, birch], [cedar, dune, elm]], for: 3d}
  - {at: day 6, consent: truce, by: dune}`,
		"a vote after its proposal": `
  - {at: day 1, propose: swap, by: cedar}
  - {at: day 1, consent: swap, by: alder}
  - {at: day 3, consent: swap, by: birch}`,
	} {
		run := play(t, "ties.yaml", []byte(head+steps))
		mustReadRight(t, browser.Open(t, savePage(t, "", run), 1366, 768, false), name, inversionsIn(run))
	}
}

func TestAMoveAtARestartIsNotDrawnInTheCrash(t *testing.T) {
	run := play(t, "late.yaml", []byte(`format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous, window: 5d}
plans: {truce: {lasts: 10d}}
script:
  - {at: day 1, propose: truce, by: [north, isle]}
  - {at: day 2, crash: south, for: 2d}
  - {at: day 3, consent: truce, by: south}
`))
	p := browser.Open(t, savePage(t, "", run), 1366, 768, false)
	const gap = `((box) => box(".plot .phase.in-force")[0].left -
		Math.max(...box(".plot .move rect").map(({ left, right }) => (left + right) / 2)))(
		(all) => [...document.querySelectorAll(all)].map((el) => el.getBoundingClientRect()))`
	if px := browser.Eval[float64](p, gap); px > 2 {
		t.Errorf("South's consent is drawn %.0f px before the restart that let it through", px)
	}
}

func TestTheHeadlineSaysOnceThatAFaultWasHarmless(t *testing.T) {
	p := browser.Open(t, savePage(t, "", playLibrary(t, "temporary-pause")), 1366, 768, false)
	head := browser.Eval[string](p, textOf(".outcome"))
	if strings.Count(head, "did not change the outcome") != 1 {
		t.Errorf("the headline is %q", head)
	}
}

func TestVotesThatDoNotFitAreCounted(t *testing.T) {
	p := browser.Open(t, savePage(t, "", playLibrary(t, "security-council-vote")), 1366, 768, false)
	const late = `((adopted) => [...document.querySelectorAll(".plot .move.consent rect")]
		.filter((el) => el.getBoundingClientRect().left > adopted).length)(
		Math.max(...[...document.querySelectorAll(".plot .phase.in-force")].map((el) => el.getBoundingClientRect().left)))`
	if n := browser.Eval[int](p, late); n > 0 {
		t.Fatalf("%d consents are drawn after the adoption", n)
	}
	count := browser.Eval[int](p, `Number(document.querySelector(".plot .move text").textContent)`)
	for way, script := range map[string]string{
		"a click": `(({ x, y }) => document.querySelector(".plot > svg").dispatchEvent(
			new MouseEvent("click", { clientX: x + 8, clientY: y + 8 })))(
			document.querySelector(".plot .move:has(text) rect").getBoundingClientRect())`,
		"its button": fmt.Sprintf(`document.querySelector('.selects[aria-label^="%d moves"]').click()`, count),
	} {
		listed := browser.Eval[int](p, `(`+script+`, document.querySelectorAll(".told-rows li").length)`)
		if listed != count || count < 2 {
			t.Errorf("%s lists %d moves of a mark with the count %d", way, listed, count)
		}
		press(p, "Escape")
	}
}

func TestANoIsNotMistaken(t *testing.T) {
	for name, text := range map[string]string{
		"an objection before a counter-proposal": `format: 2
capitals: [upland, delta, harbor, mesa, ridge]
procedure: {rule: majority, veto: [delta, mesa], window: 6d}
plans:
  truce: {title: The river truce, terms: {buffer: 10 km, monitors: UN}}
  counter: {title: The counter-proposal, terms: {buffer: 10 km, monitors: none}}
script:
  - {at: day 1, propose: truce, by: upland}
  - {at: day 2, consent: truce, by: harbor}
  - {at: day 3, object: truce, by: ridge}
  - {at: day 4, veto: truce, by: delta, citing: monitors}
  - {at: day 4, propose: counter, by: ridge}
  - {at: day 5, crash: harbor, for: 7d}
  - {at: day 6, consent: counter, by: [delta, harbor]}`,
		"a veto above a long name": `format: 2
capitals: [north, south, isle, westmarchland]
procedure: {rule: majority, veto: [isle], window: 5d}
plans: {truce: {terms: {zone: wide}}}
script:
  - {at: day 1, propose: truce, by: north}
  - {at: day 2, consent: truce, by: south}
  - {at: day 3, veto: truce, by: isle}
  - {at: day 4, consent: truce, by: westmarchland}`,
	} {
		mustReadRight(t, browser.Open(t, savePage(t, "", play(t, "no.yaml", []byte(text))), 1366, 768, false), name)
	}
}

func TestUnchangedTermsBeginAtTheProposal(t *testing.T) {
	const text = `format: 2
capitals: [north, south]
procedure: {rule: unanimous, window: 5d}
plans: {truce: {terms: {zone: wide}}}
script: [{at: day 1, say: Soon, by: south}, {at: day 3, propose: truce, by: north}]`
	p := browser.Open(t, savePage(t, "", play(t, "late.yaml", []byte(text))), 1366, 768, false)
	x := browser.Eval[[2]float64](p, `["text.others", "rect.phase"].map((part) =>
		Number(document.querySelector(".plot " + part).getAttribute("x")))`)
	if x[0] != x[1] {
		t.Errorf("the terms begin at %.0f, and the plan at %.0f", x[0], x[1])
	}
}

func TestThePlayerHidesNoPartOfTheNetwork(t *testing.T) {
	p := browser.Open(t, savePage(t, "", playLibrary(t, "temporary-pause")), 1366, 768, false)
	const hidden = `document.querySelector(".network > svg").getBoundingClientRect().bottom -
		document.querySelector(".play").getBoundingClientRect().top`
	if px := browser.Eval[float64](p, hidden); px > 0 {
		t.Errorf("the player hides %.0f px of the network diagram", px)
	}
}

func TestTheTimelineHasTheTimeOfAnElection(t *testing.T) {
	run := play(t, "crash.yaml", []byte("format: 2\ncapitals: [a, b, c]\nscript: [{at: day 2, crash: leader}]"))
	var got []string
	for _, s := range filmOf(run).Course.Spans {
		if s.Kind == spanLeader {
			got = append(got, s.Words[0])
		}
	}
	want := []string{"Raft leader, term 2", "Raft leader, term 3, after " + raftlogs.Seconds(run.Report.Failovers[0].Took)}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
