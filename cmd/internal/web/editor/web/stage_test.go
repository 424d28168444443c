package web_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/teaching/stage"
	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/cmd/internal/web/editor/web"
	"github.com/parley-sim/parley/cmd/internal/web/live"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// lecturer gives the page functions that click, wait for the step, and return its sentence.
const lecturer = `(() => {
	const said = async () => (await parley.stage.turns, document.querySelector(".stage-says").textContent);
	window.button = (words, part = ".stage") => ([...document.querySelectorAll(part + " button")].find((b) => b.textContent === words).click(), said());
	window.choose = (words) => {
		const option = [...document.querySelectorAll(".stage option")].find((o) => o.text === words);
		option.selected = true;
		option.parentNode.dispatchEvent(new Event("change"));
		return said();
	};
	window.key = (key) => (document.body.dispatchEvent(new KeyboardEvent("keydown", {key, bubbles: true})), said());
	window.wire = (names) => (document.querySelector('.stage [role=button][aria-label*="' + names + ',"]').dispatchEvent(new MouseEvent("click")), said());
	window.visit = (go) => new Promise((done) => (addEventListener("hashchange", () => done(said()), {once: true}), go()));
	window.textOf = (selector) => [...document.querySelectorAll(".stage " + selector)].map((el) => el.innerText ?? el.textContent).join("|");
	window.isOver = () => document.querySelector(".stage-steps").textContent.includes("End of the scene");
	return said();
})()`

// openStage opens the stage as `parley stage` does.
func openStage(t *testing.T, width, height int64) *browser.Tab {
	t.Helper()
	server, err := live.StageWithProgress(t.Context(), web.WriteStage, "")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Close)
	p := browser.Open(t, server.Address, width, height, false)
	t.Cleanup(func() { p.MustBeClean(server.Address) })
	browser.Eval[string](p, lecturer)
	return p
}

// misfits lists what is outside its place, or too small for a lecture.
const misfits = `[...document.querySelectorAll(".stage, .stage :is(.card, .bar, footer, .stage-says, .stage-presses div, .stage-steps, .logs li, .log-head, .box)")]
	.filter((el) => el.scrollHeight > el.clientHeight + 2 || el.scrollWidth > el.clientWidth + 1).map((el) => el.className + ": " + el.textContent)
	.concat([...document.querySelectorAll(".stage *")].filter((el) => parseFloat(getComputedStyle(el).fontSize) < 14).map((el) => "small: " + el.textContent))
	.concat([...document.querySelectorAll(".stage .message text")].filter((el) => [...document.querySelectorAll(".stage .held circle")].some((held) => {
		const [a, b] = [el.getBoundingClientRect(), held.getBoundingClientRect()];
		return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
	})).map((el) => "under a held message: " + el.textContent)).join("\n")`

// TestScenesInTheBrowser plays each scene with Next alone, and looks at each step on two projectors.
func TestScenesInTheBrowser(t *testing.T) {
	projectors := [][2]int64{{1024, 768}, {1280, 720}}
	if !depth.IsFull() {
		projectors = projectors[:1]
	}
	for _, scene := range stage.Scenes() {
		want, err := os.ReadFile("../../../teaching/stage/testdata/" + scene.ID + ".txt")
		if err != nil {
			t.Fatal(err)
		}
		play := fmt.Sprintf(`(async () => {
			let all = await choose(%q) + "\n";
			for (let i = 0; i < 80 && !isOver(); i++) all += await button("Next") + "\n";
			return all;
		})()`, scene.Title)
		for _, size := range projectors {
			t.Run(fmt.Sprint(scene.ID, size), func(t *testing.T) {
				p := openStage(t, size[0], size[1])
				browser.Eval[string](p, `document.body.style.visibility = "hidden"`) // painting is slow
				if got := browser.Eval[string](p, play); got != string(want) {
					t.Fatalf("the scene is:\n%s\nwant:\n%s", got, want)
				}
				lookBack(t, p, strings.Count(string(want), "\n"))
			})
		}
	}
}

// lookBack goes back through the steps of a scene, each of which must fit the window.
func lookBack(t *testing.T, p *browser.Tab, steps int) {
	browser.Eval[string](p, `document.body.style.visibility = ""`)
	for range steps {
		step := browser.Eval[string](p, `key("ArrowLeft")`)
		if wrong := browser.Eval[string](p, misfits); wrong != "" {
			t.Fatalf("at the step %q, this does not fit:\n%s", step, wrong)
		}
	}
	p.MustBeLegible(t.Name(), ".stage")
}

func TestClicksOnTheStage(t *testing.T) {
	p := openStage(t, 1280, 720)
	const plan = `document.querySelector(".stage li .stage-holds").textContent`
	mustGive(t, p, []trial{
		{`wire("between London and Kyiv")`, "The link between London and Kyiv is cut."},
		{`wire("between London and Kyiv")`, "The link between London and Kyiv works again."},
		{`(wire("Paris's node"), button("Veto"` + onCapital + `)`, "Paris's veto is on its way to London"},
		{`button("Drop the next message")`, "Paris's veto does not reach London"},
		{`button("Veto"` + onCapital, "Paris's veto is on its way to London"},
		{`key("PageDown")`, "London stores Paris's veto as entry 4"},
		{plan, "open"},
		{`button("Autoplay")`, "Paris's veto now counts, and stops the plan."},
		{plan, "stopped"},
		{`key("PageUp")`, "London learns that Paris has entry 4"},
		{plan, "open"},
		{`key("ArrowRight")`, "stops the plan"},
		{`button("Lift veto"` + onCapital, "Paris's veto withdrawal is on its way"},
		{`button("Back")`, "stops the plan"},
		{`(button("Next"), button("Autoplay"))`, "and the plan is open."},
		{`button("Time out"` + onCapital, "Paris starts term 3"},
		{`textOf(".node-vote")`, "voted for itself|1 vote, needs 3|voted for London|"},
		{`button("Isolate"` + onCapital, "Paris is isolated"},
		{`button("Reconnect"` + onCapital, "All of Paris's links work again."},
		{`button("Crash"` + onCapital, "Paris crashes."},
		{`button("Restart"` + onCapital, "Paris restarts as a follower in term 3."},
		{`button("Start again")`, "London is leader in term 2"},
	})
}

func TestSnapshotsOnTheStage(t *testing.T) {
	p := openStage(t, 1024, 768)
	for _, step := range []trial{
		{`visit(() => location.hash = "stage=free3.6.i2v0n4").then(() => button("Snapshot"))`, "replaces entries 1 to 4"},
		{`textOf("li:first-child .box").replaceAll("\n", " ") + "."`, "term 2 snapshot of 1–4 20 km · stopped."},
		{`button("Snapshot").then(() => textOf(".urgent"))`, "London has applied nothing since its last snapshot."},
		{`button("State").then(() => textOf("[data-key=log]"))`, "empty"},
		{`(wire("between London and Kyiv"), button("Next"))`, "London sends Kyiv its snapshot"},
		{`(document.querySelector(".stage .message").dispatchEvent(new MouseEvent("click", {bubbles: true})),
			textOf(".stage-card"))`, "As in figure 13"},
		{`textOf("[data-key=data]")`, "20 km · stopped"},
		{`button("Hold it back")`, "London's snapshot is held back"},
		{`button("Deliver it now")`, "Kyiv installs London's snapshot"},
		{`visit(() => location.hash = "stage=free.16.z1e0n9z0e0e0e0e0").then(() => textOf(".earlier"))`, "≤3"},
		{`visit(() => location.hash = "stage=compacted.24.n24").then(() => textOf(".stage-plan b"))`, "Kyiv's state: buffer = 30 km"},
	} {
		mustGive(t, p, []trial{step, {misfits + ` || "all fits"`, "all fits"}})
	}
}

// watchRun runs until the leader has crashed, and returns at how many places the first heartbeat was drawn.
const watchRun = `(async () => {
	await choose("Random timeouts");
	await choose("fast");
	await button("Run");
	const places = new Set();
	while (!textOf(".node-role").includes("down")) {
		await new Promise(requestAnimationFrame);
		const head = document.querySelector('.stage .flying [data-id="1"]');
		if (head) places.add(head.getAttribute("transform"));
	}
	await button("Pause");
	return places.size;
})()`

func TestRunningTimers(t *testing.T) {
	p := openStage(t, 1366, 768)
	// A busy machine paints late, so the time is taken from the steps: they can only be slower than planned.
	browser.Eval[int](p, `(() => {
		const go = parley.stage.go.bind(parley.stage);
		window.shownAt = [];
		parley.stage.go = (at, drops) => (shownAt[at] = performance.now(), go(at, drops));
		return 0;
	})()`)
	if places := browser.Eval[int](p, watchRun); places > 1 { // the tests' browser asks for reduced motion
		t.Errorf("with reduced motion, a heartbeat is drawn at %d places", places)
	}
	if ms := browser.Eval[float64](p, `shownAt[2] - shownAt[1]`); ms < 400 {
		t.Errorf("a heartbeat is shown for %.0f ms", ms)
	}
	mustGive(t, p, []trial{
		{`choose("150–300 ms")`, "The clock is Parley's, and the votes are hashicorp/raft's."},
		{`location.hash`, "w300"},
		{`choose("by hand")`, "Time stands still."},
		{`textOf(".stage-keys")`, "Autoplay"},
		{`visit(() => location.hash = "stage=ex14")`, "These are the logs at the end of day 4."},
		{`textOf(".network .node text")`, "Warsaw"},
	})
	for _, end := range []string{"ex14.27.n26", "ex18.22.n22", "ex19.6.n5"} {
		mustGive(t, p, []trial{{`visit(() => location.hash = "stage=` + end + `").then(isOver).then(String)`, "true"}})
		if wrong := browser.Eval[string](p, misfits); wrong != "" {
			t.Errorf("at %s, this does not fit:\n%s", end, wrong)
		}
	}
}

// runAtSpeed runs from an address until the page stops by itself. It replaces the page's clock with one that
// advances by 50 ms for each picture, so that the result does not depend on the machine.
const runAtSpeed = `(async (address, speed) => {
	const {stage} = parley, shown = [];
	let now = 0, paint;
	performance.now = () => now;
	window.requestAnimationFrame = (draw) => (paint = draw, 1);
	await visit(() => location.hash = "stage=" + address);
	await choose(speed);
	await button("Run");
	while (stage.timers.isRunning && stage.at < 150) {
		now += 50;
		shown[stage.at] = (shown[stage.at] ?? 0) + 50;
		paint();
		await stage.turns;
	}
	return {shortest: Math.min(...Object.values(shown).slice(1)), shown, says: textOf(".stage-says"),
		states: location.hash + JSON.stringify(stage.frames)};
})(%q, %q)`

func TestEachSpeedStopsAtTheSameElection(t *testing.T) {
	type run struct {
		Shortest     int   // ms for which a sentence was shown
		Shown        []int // the same, by step
		Says, States string
	}
	p := openStage(t, 1024, 768)
	runAt := func(speed string) run { return browser.Eval[run](p, fmt.Sprintf(runAtSpeed, "free.2.w300c0", speed)) }
	fast := runAt("fast")
	if !strings.Contains(fast.Says, "is elected leader") || fast.Shortest > 100 {
		t.Fatalf("the fast run ends at %q, and its shortest step takes %d ms", fast.Says, fast.Shortest)
	}
	for speed, least := range map[string]int{"medium": 1200, "slow": 2400} {
		got := runAt(speed)
		if got.States != fast.States {
			t.Errorf("the %s run has other states than the fast one, and ends at %q", speed, got.Says)
		}
		if last := got.Shown[len(got.Shown)-1]; last < least {
			t.Errorf("the %s run shows the first vote's arrival for %d ms, want at least %d", speed, last, least)
		}
	}
	mustGive(t, p, []trial{{`button("Run").then(() => textOf(".stage-keys"))`, "Pause"}})
}

func TestRunWaitsOnlyForNewSentences(t *testing.T) {
	got := browser.Eval[struct {
		Shown []int
		Says  string
	}](openStage(t, 1024, 768), fmt.Sprintf(runAtSpeed, "timeouts.0", "medium"))
	total := 0
	for _, ms := range got.Shown {
		total += ms
	}
	if !strings.Contains(got.Says, "Two terms have had no leader") || total > 60_000 {
		t.Fatalf("the run ends at %q after %d ms, want its remark within a minute", got.Says, total)
	}
	t.Logf("the remark comes after %d ms", total)
	for what, step := range map[string]int{"crash": 3, "timeout": 4, "loss": 8, "refusal": 9, "count": 24, "split": 35} {
		if got.Shown[step] < 1200 {
			t.Errorf("the first %s is shown for only %d ms", what, got.Shown[step])
		}
	}
}

func TestClientsAmongSevenNodes(t *testing.T) {
	p := openStage(t, 1366, 768)
	const requests = `textOf(".stage-requests")`
	mustGive(t, p, []trial{
		{`choose("7").then(() => location.hash)`, "#stage=free7.0"},
		{`button("Amend").then(() => button("Retry"))`, "This entry is a duplicate"},
		{requests, "amendment to 10 km: waiting"},
		{`(button("Read"), button("Autoplay"), button("Autoplay"))`, "The duplicate has no effect."},
		{requests, "recorded (the retry changed nothing)\nLondon's request 2, read: 10 km · open"},
		{`"[" + ` + misfits + ` + "]"`, "[]"},
		{`(button("State"), "[" + ` + misfits + ` + "]")`, "[]"},
	})
	p.MustBeAccessible("seven nodes")
	mustGive(t, p, []trial{{`(wire("Warsaw's node"), choose("2")).then(() => ` + requests + `)`, "London's client has no request yet."}})
}

func TestAddressHoldsTheClicks(t *testing.T) {
	p := openStage(t, 1280, 720)
	const hints, address = `textOf(".stage-hints")`, `location.hash + "$"`
	mustGive(t, p, []trial{
		{`(choose("Election"), button("Next"))`, "London crashes."},
		{hints, "Next: Paris's election timer expires."},
		{`button("Autoplay")`, "Paris is elected"},
		{`(button("Back"), button("Back"))`, "Washington votes for Paris"},
		{address, "#stage=election.6.n8$"},
		{`(wire("Paris's node"), button("Crash"` + onCapital + `)`, "Paris crashes."},
		{address, "#stage=election.7.n6c1$"},
		{`button("Back")`, "Washington votes for Paris"},
		{hints, "Next repeats your click: Paris crashes. Continue without it"},
		{`button("Continue without it")`, "Paris gets Kyiv's vote"},
		{`visit(() => history.back())`, "Washington votes for Paris"},
		{`button("Next")`, "Paris crashes."},
		{`visit(() => history.back())`, "Washington votes for Paris"},
		{`(button("Next"), button("Next"))`, "Paris is elected"},
		{`visit(() => (location.hash = "stage=parted.20.n20"))`, "London steps down"},
		{`button("Crash"` + onCapital, "Paris crashes."},
		{hints, "A node handles each message atomically"},
		{`button("Back")`, "London stores entry 4"},
		{`visit(() => (location.hash = "stage=election.9.n7"))`, "London stores entry 4"},
		{hints, "Invalid link: step 9 is past the end of the replay."},
		{`visit(() => (location.hash = "stage=free.0." + "c1s1".repeat(50000)))`, "London stores entry 4"},
		{hints, "This link is too long"},
		{`button("Next")`, "Paris crashes."},
	})
	browser.Eval[int](p, `(location.reload(), 0)`)
	p.Await(`!window.visit && document.querySelector(".stage-says")?.textContent.startsWith("Paris crashes.")`)
}

func TestMessagesAndNodesOpen(t *testing.T) {
	p := openStage(t, 1024, 768)
	const card = `document.querySelector(".stage-card").textContent`
	click := func(selector string) string {
		return fmt.Sprintf(`(document.querySelector(%q).dispatchEvent(new MouseEvent("click")), %s)`, selector, card)
	}
	mustGive(t, p, []trial{
		{`button("Consent"` + onCapital, "London stores its own consent"},
		{click(`.flying [aria-label*="to Kyiv"]`), "term 2leaderId LondonprevLogIndex 3prevLogTerm 2entry 4leaderCommit 3"},
		{`button("Hold it back")`, "is held back on its way to Kyiv"},
		{`(button("Autoplay"), button("Autoplay"), button("Deliver it now"))`, "Kyiv stores nothing new"},
		{click(".flying g"), "success trueOnly in hashicorp/raftLastLog 4"},
		{`button("Drop it")`, "Kyiv's response does not reach London"},
		{`(wire("London's node"), ` + card + `)`, "currentTerm 2votedFor Londonlog 1–4In memory: lost in a crashcommitIndex 4lastApplied 4"},
		{card, "nextIndex 5555matchIndex 4444"},
		{`(document.querySelector(".stage .key input").click(), textOf(".log-head small"))`, "commit 4|match 4 · next 5|"},
		{`(key("Escape"), wire("Paris's node"), "[" + ` + card + ` + "]")`, "[]"},
		{`(button("State"), ` + card + `)`, "Paris follower"},
		{`choose("Split vote").then(() => location.hash + "$")`, "#stage=split.0$"},
		{`visit(() => (location.hash = "#stage=parted.20.n20"))`, "London steps down"},
		{`(button("Open the message"), ` + card + `)`, "AppendEntries Kyiv → London"},
	})
}

// TestOpenCardsFit opens each field of each node and message, at moments with each state of the plan and each kind of message.
func TestOpenCardsFit(t *testing.T) {
	const openAll = `(async () => {
		const found = new Set(), fields = () => [...document.querySelectorAll(".stage-field")];
		const look = () => fields().forEach((_, i) => (fields()[i].click(), found.add(` + misfits + `)));
		await visit(() => (location.hash = "stage=%s"));
		for (const name of ["London", "Washington"]) await wire(name + "'s node").then(look);
		const messages = () => [...document.querySelectorAll(".flying g")];
		for (const i of new Set([0, messages().length - 1])) messages()[i]?.dispatchEvent(new MouseEvent("click")) && look();
		return fields().length ? [...found].join("\n").trim() : "no card is open";
	})()`
	moments := []string{"veto.11.n11", "free.27.y0y1y2y3y4n22", "free.1.y4", "free.2.y0n", "free.2.t4n"}
	if testing.Short() {
		moments = moments[:1]
	}
	p := openStage(t, 1024, 768)
	for _, size := range [][2]int64{{1024, 768}, {1280, 720}} {
		p.Resize(size[0], size[1])
		for _, moment := range append(moments, "free.0") {
			if wrong := browser.Eval[string](p, fmt.Sprintf(openAll, moment)); wrong != "" {
				t.Errorf("at %s, in a window of %v, this does not fit:\n%s", moment, size, wrong)
			}
		}
	}
}

// TestLateVotesElectALeaderOfAnOldTerm shows why the card of a request for a vote promises only the entries of earlier terms.
func TestLateVotesElectALeaderOfAnOldTerm(t *testing.T) {
	mustGive(t, openStage(t, 1024, 768), []trial{
		{`visit(() => (location.hash = "stage=free.31.t1n4k5k6k7k8i1t2n17r1d5d6"))`, "Paris is elected leader of term 3"},
		{`"" + document.querySelectorAll(".box.sure[aria-label^='Entry 4, term 4']").length`, "4"},
		{`visit(() => (location.hash = "stage=free.1.t1")).then(() => (button("Open"), textOf(".stage-meaning")))`, "committed in earlier terms"},
	})
}

func TestLogsAreOnAPhone(t *testing.T) {
	p := openStage(t, 390, 844)
	const inSight = `[...document.querySelectorAll(".stage .box")].map((el) => el.getBoundingClientRect())
		.filter((r) => r.left >= 0 && r.right <= 390 && r.width > 40).length`
	if got := browser.Eval[int](p, inSight); got != 15 {
		t.Errorf("%d of 15 entries are within the width of the screen", got)
	}
}

// trial is a script, and a part of the text that it must return.
type trial struct{ do, want string }

// onCapital ends a call of "button" for the chosen node.
const onCapital = `, ".stage-presses")`

func mustGive(t *testing.T, p *browser.Tab, clicks []trial) {
	t.Helper()
	for _, step := range clicks {
		if got := browser.Eval[string](p, step.do); !strings.Contains(got, step.want) {
			t.Fatalf("%s gives %q, want %q in it", step.do, got, step.want)
		}
	}
}

func TestTheCrossOfACutLiesOnlyOnItsLink(t *testing.T) {
	p := openStage(t, 1280, 720)
	const linksAtCross = `(async () => {
		await visit(() => location.hash = "stage=free%d.1.x0%d");
		const box = document.querySelector('.stage [aria-label="The network"] .fault-sign.cut').getBoundingClientRect();
		return document.elementsFromPoint(box.x + box.width / 2, box.y + box.height / 2)
			.filter((el) => el.matches("line.press")).map((el) => el.ariaLabel.split(", ")[1]).join();
	})()`
	for nodes := 3; nodes <= 7; nodes++ {
		for other := 1; other <= nodes/2; other++ {
			if got := browser.Eval[string](p, fmt.Sprintf(linksAtCross, nodes, other)); got != "cut" {
				t.Errorf("of %d nodes, the cross between 0 and %d lies on links that are %q", nodes, other, got)
			}
		}
	}
}

func TestLabelsHideNoMessageInFlight(t *testing.T) {
	p := openStage(t, 1440, 1000)
	const hiddenAtAnyStep = `(async () => {
		await visit(() => location.hash = "stage=%s");
		const hidden = [];
		let seen = 0;
		for (let step = parley.stage.at; step > 0; step--) {
			const label = document.querySelector(".stage .message rect");
			for (const head of label ? document.querySelectorAll(".stage .flying path") : []) {
				const [a, b] = [label.getBoundingClientRect(), head.getBoundingClientRect()];
				const overlaps = a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
				const isBelow = head.compareDocumentPosition(label) & Node.DOCUMENT_POSITION_FOLLOWING;
				if (overlaps && isBelow) hidden.push("step " + step + " hides " + head.parentNode.ariaLabel);
				seen++;
			}
			await button("Back");
		}
		return seen ? hidden.join("\n") : "no step has both a label and a message in flight";
	})()`
	for _, link := range []string{"free.25.c2e0n4y0n2e0z0n2s2n11", "parted.20.n20", "free7.40.i2v0n20z0r2w300n30"} {
		if got := browser.Eval[string](p, fmt.Sprintf(hiddenAtAnyStep, link)); got != "" {
			t.Errorf("%s: %s", link, got)
		}
	}
}
