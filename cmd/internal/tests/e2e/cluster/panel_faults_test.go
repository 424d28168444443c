package cluster

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

func TestThePanelHealsLinksAndShowsDroppedMoves(t *testing.T) {
	skipIfShort(t)
	m := harness.LocalCluster{T: t, Folder: filepath.Join(t.TempDir(), "talks")}
	p := openPanel(t, "--data", m.Folder, "north", "south")
	heal := func(fault, notice string) {
		m.Want(0, fault)
		p.awaitText(".bar .trouble", notice)
		p.run("Heal")
		p.Await(`document.querySelector(".bar .trouble").hidden && document.querySelector("[name=Heal]").disabled`)
	}
	heal("drop {from: south, to: north} --rate 1%", "Slow or lossy links: North, South.")
	heal("slow everything --by 600ms", "No node can reach a quorum")

	other := harness.StartCluster(t)
	other.Do(0, "say", "precious", "--as", "kyiv")
	harness.AwaitApplied(t, other.Folder)
	other.StopAll()
	aside := filepath.Join(m.Folder, "south", "data.forked-1")
	other.Must(os.Rename(other.Path("kyiv", "data"), aside))
	p.awaitText(".standing", "South's node has set aside a record with 1 move that the cluster lacks")
	other.Must(os.RemoveAll(aside))
	p.Await(`!document.querySelector(".standing").textContent.includes("set aside")`)
}

func TestThePanelPausesAndResumes(t *testing.T) {
	skipIfShort(t)
	p := openPanel(t, "--data", filepath.Join(t.TempDir(), "talks"), "north", "south", "isle")
	p.run("North", "Pause")
	p.awaitText(".bar .trouble", "Paused: North.")
	p.Await(`!document.querySelector("[name=Crash]").disabled && document.querySelector("[name=Pause]").disabled`)
	p.run("Resume")
	p.Await(`document.querySelector(".bar .trouble").hidden && document.querySelector("[name=Resume]").disabled`)
}
