package cluster

import (
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

func TestThePanelGivesAVoteAndAnAgreementMoreTime(t *testing.T) {
	skipIfShort(t)
	m := harness.LocalCluster{T: t, Folder: filepath.Join(t.TempDir(), "talks")}
	p := openPanel(t, "--data", m.Folder, "--dev", "north", "south")
	m.Want(0, "propose truce --set zone=wide --lasts 30d --as north")
	p.press("Ask for more time…")
	p.fill("Extend by", "2d")
	p.run("Ask as North")
	p.awaitText(".panel .requests", "North wants to extend the vote by 2 days")
	p.run("South", "Agree")
	p.awaitText(".commands code", "parley extend truce --for 2d --version 1 --as south")
	p.awaitText(".commands samp", "the vote stays open until")
	p.Await(`document.querySelector(".panel .requests") === null`)

	p.run("Consent")
	p.awaitText(".moves", "adopted")
	m.Want(0, "extend truce --for 2199-03-01 --as north") // a date must survive the way through the page
	p.run("Agree")
	m.Want(0, "terms", "2199-03-01")
}

func TestThePanelFollowsANewcomer(t *testing.T) {
	skipIfShort(t)
	if runtime.GOOS == "windows" {
		t.Skip("NOT RUN: Windows cannot pause a process")
	}
	m := harness.LocalCluster{T: t, Folder: filepath.Join(t.TempDir(), "talks")}
	p := openPanel(t, "--data", m.Folder, "north", "south")
	m.Want(0, "admit oslo --as north")
	p.awaitText(".panel .requests", "North wants to admit oslo")
	m.Want(0, "admit oslo --as south")
	p.press("Oslo")
	p.awaitText(".faults h2", "Oslo's node follower")
	p.run("Pause")
	p.awaitText(".bar .trouble", "Paused: Oslo.")
	if browser.Eval[bool](p.Tab, `document.querySelector(".network .node.down") !== null`) {
		t.Error("the paused node looks crashed")
	}
	p.run("Resume")
	p.Await(`document.querySelector(".bar .trouble").hidden`)

	// Now the page can use neither the keys nor the nodes with which it began.
	m.Want(0, "expel north --change-voters --as south,oslo")
	m.Want(0, "expel south --change-voters --as oslo")
	p.Await(`document.querySelectorAll(".actors .opt").length === 1`)
	m.Want(0, "propose truce --set zone=wide --as oslo")
	p.awaitText(".moves", "on truce v1")
	p.awaitText(".faults h2", "Oslo's node leader")
}

func TestThePanelOfASingleFounderShowsThatANewcomerIsPaused(t *testing.T) {
	skipIfShort(t)
	if runtime.GOOS == "windows" {
		t.Skip("NOT RUN: Windows cannot pause a process")
	}
	m := harness.LocalCluster{T: t, Folder: filepath.Join(t.TempDir(), "talks")}
	file := filepath.Join(t.TempDir(), "alone.yaml")
	if err := os.WriteFile(file, []byte("format: 2\ncapitals: [north]\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	p := openPanel(t, "--data", m.Folder, file)
	m.Want(0, "admit oslo --non-voter --as north")
	p.press("Oslo")
	p.run("Pause")
	p.awaitText(".bar .trouble", "Paused: Oslo.")
	p.run("Resume")
	p.Await(`document.querySelector(".bar .trouble").hidden`)
}
