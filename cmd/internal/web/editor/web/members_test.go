package web_test

import (
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

func TestRemoveAndAddANode(t *testing.T) {
	p := openStage(t, 1280, 720)
	const counts, settle = `textOf(".stage-counts")`, `(button("Autoplay"), button("Autoplay"))`
	browser.Eval[string](p, `(parley.stage.change.focus(), wire("Kyiv's node"))`)
	browser.Do(p, chromedp.KeyEvent(" "))
	mustGive(t, p, []trial{
		{`parley.stage.turns.then(() => location.hash)`, ".o02"},
		{`document.activeElement.textContent`, "Add"},
		{`textOf(".box b")`, "−Kyiv"},
		{counts, "counts all but Kyiv · needs 3|counts all · needs 3|"},
		{`textOf(".node-role")`, "★ leader|follower|being removed|follower|follower"},
		{`textOf(".stage-meaning")`, "without joint consensus"},
		{`button("Add").then(() => textOf(".stage-hints"))`, "must first commit"},
		{`(wire("London's node"), textOf(".stage-progress [scope=col]"))`, "Paris|Moscow|Washington"},
		{`(key("Escape"), textOf(".logs"))`, "the plan still needs every capital's consent"},
		{`(` + settle + `, wire("Moscow's node"), button("Remove"), ` + settle + `).then(() => ` + counts + `)`,
			"counts London, Paris and Washington · needs 2|counts all · needs 3|counts all but Kyiv"},
		{`(wire("Kyiv's node"), button("Add")).then(() => textOf(".box b"))`, "+Kyiv"},
		{`textOf(".node-role")`, "★ leader|follower|follower|removed|follower"},
	})
	p.MustBeAccessible("changed members")
}

func TestEachCandidateNeedsItsOwnMajority(t *testing.T) {
	mustGive(t, openStage(t, 1280, 720), []trial{
		{`visit(() => location.hash = "stage=free.0.o04n10o03n10c0t1t4")`, "London is leader"},
		{`(parley.stage.go(parley.stage.frames.length - 1), textOf(".candidate .node-vote"))`,
			"1 vote, needs 2|1 vote, needs 3"},
		{`textOf(".removed .node-role")`, "removed|removed"},
	})
}

func TestChangedMembersFit(t *testing.T) {
	const look = `.then(async () => {
		parley.stage.go(parley.stage.frames.length - 1);
		let wrong = "";
		for (const toggle of ["state", "marks", "state", "marks"]) {
			parley.stage[toggle].click();
			wrong += ` + misfits + `;
		}
		return textOf(".stage-counts") ? wrong : "no members have changed";
	})`
	p := openStage(t, 1024, 768)
	for _, size := range [][2]int64{{1024, 768}, {1280, 720}} {
		p.Resize(size[0], size[1])
		for _, moment := range []string{"free.0.o02n10o03n10w300", "free7.0.o04n16o03n16o02n16"} {
			if wrong := browser.Eval[string](p, `visit(() => location.hash = "stage=`+moment+`")`+look); wrong != "" {
				t.Errorf("at %s, in a window of %v, this does not fit:\n%s", moment, size, wrong)
			}
		}
	}
}

func TestChangesAreReadableWithAnOpenCard(t *testing.T) {
	const cutOff = `visit(() => location.hash = "stage=free.0.o04n10o03").then(() => {
		parley.stage.go(parley.stage.frames.length - 1);
		parley.stage.openCard("node");
		const changes = [...document.querySelectorAll(".stage .box b")].filter((el) => el.textContent[0] === "−");
		return changes.map((el) => el.textContent + (el.scrollWidth > el.clientWidth ? "…" : "")).join("|");
	})`
	mustGive(t, openStage(t, 1024, 768), []trial{{cutOff, "−Washington|−Moscow|"}})
}

func TestOnlyPuzzlesAboutMembersOfferRemove(t *testing.T) {
	mustGive(t, openPuzzles(t, t.TempDir(), false), []trial{
		{`visit("p-erase").then(() => String(named("Remove")))`, "undefined"},
		{`visit("p-shrink")`, "without joint consensus"},
		{`click("Remove")`, "counts all but London"},
		{`(wire("1").dispatchEvent(new MouseEvent("click")), click("Remove"))`, "must first commit"},
	})
}
