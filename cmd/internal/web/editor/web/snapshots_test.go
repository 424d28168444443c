package web_test

import (
	"fmt"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

// farBehind has seven nodes, ten entries, several snapshots, and two InstallSnapshot messages in flight.
const farBehind = "free7.105.c6z1e0n14z2e0n14e0n14z3z5c5e0n13e0n13e0n13e0n13z0s6s5n"

// visitTo returns a script that opens an address of the stage.
func visitTo(address string) string {
	return fmt.Sprintf(`visit(() => location.hash = "stage=%s")`, address)
}

// meaningOf returns a script that gives the meaning of a field on the open card.
func meaningOf(field string) string {
	return fmt.Sprintf(`(document.querySelector(".stage-field[data-key=%s]").click(), textOf(".stage-meaning"))`, field)
}

func TestCardsSayWhatASnapshotHasAndStandsInFor(t *testing.T) {
	p := openStage(t, 1024, 768)
	for _, step := range []trial{
		{visitTo("snapshot.13.n13"), "amendment as entry 5"},
		{`(button("Open"), ` + meaningOf("prevLogIndex") + `)`, "Paris has discarded entry 4, but its snapshot of 1–4 stands in for it."},
		{meaningOf("prevLogTerm"), "stands in for it, with lastIncludedTerm 2."},
		{visitTo("free3.2.z1e0"), "amendment as entry 4"},
		{`(button("›"), ` + meaningOf("prevLogIndex") + `)`, "Kyiv rejects the message if its log has no entry 3."},
		{visitTo("free3.2.z1t1") + `.then(() => ` + meaningOf("lastLogTerm") + `)`, "An empty log ends where its snapshot does."},
		{visitTo("free.10.o04n9z0"), "replaces entries 1 to 4"},
		{`(wire("London's node"), ` + meaningOf("members") + `)`, "Those in its snapshot"},
		{meaningOf("snapshot"), "Members: London, Paris, Kyiv and Moscow. Clients' highest serial numbers: none."},
		{visitTo("free.2.z0o04") + `.then(() => ` + meaningOf("members") + `)`, "Those in its own log."},
		{meaningOf("snapshot"), "Members: London, Paris, Kyiv, Moscow and Washington."},
		{visitTo(farBehind) + `.then(() => ` + meaningOf("snapshot") + `)`, "lastIncludedIndex 10, lastIncludedTerm 2. State: "},
		{`(button("Open"), ` + meaningOf("data") + `)`, "Ankara and Warsaw. Clients' highest serial numbers: London 7."},
		{visitTo("free7.0.y0y1y2y3y4y5y6n60z0"), "London is leader"},
		{`(parley.stage.go(parley.stage.frames.length - 1), button("State"), ` + meaningOf("snapshot") + `)`, "Ankara 1, Warsaw 1."},
	} {
		mustGive(t, p, []trial{step, {misfits + ` || "all fits"`, "all fits"}})
	}
}

// TestSevenLogsStayLegible looks at the logs with and without a card, and with and without the leader's marks.
func TestSevenLogsStayLegible(t *testing.T) {
	const strayLabels = `[...document.querySelectorAll(".stage .box > *")].filter((label) => {
		const [own, box] = [label, label.parentNode].map((el) => el.getBoundingClientRect());
		const before = label.previousElementSibling?.getBoundingClientRect();
		const overlaps = before && before.right > own.left + 1 && before.bottom > own.top + 8;
		const isCut = label.matches(".compacted > *") && label.scrollWidth > label.clientWidth;
		return label.checkVisibility() && (overlaps || isCut || own.left < box.left || own.right > box.right);
	}).map((label) => label.textContent).join()`
	const marks = `document.querySelector(".stage .key input").click()`
	p := openStage(t, 1024, 768)
	browser.Eval[string](p, visitTo(farBehind))
	for _, click := range []string{`0`, `button("Open")`, marks, `key("Escape")`} {
		mustGive(t, p, []trial{
			{`(` + click + `, textOf(".logs li:last-child"))`, "log ends at 3"},
			{strayLabels + ` || ` + misfits + ` || "all fits"`, "all fits"},
		})
	}
}
