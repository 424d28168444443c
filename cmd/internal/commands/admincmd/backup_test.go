package admincmd

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// talks describes a record.
type talks struct {
	cluster, history string
	statements       []string
}

func (x talks) backup(t *testing.T, charter terms.Charter) []byte {
	charter.Conference = x.cluster
	moves := []terms.Move{{Verb: terms.VerbCharter, Charter: &charter, History: x.history, Time: charter.Start}}
	for i, text := range x.statements {
		moves = append(moves, terms.Move{Verb: terms.VerbSay, Capital: "north", Number: uint64(i + 1), Text: text, Time: charter.Start})
	}
	f := record.NewFSM(record.Options{})
	for i := range moves {
		data, err := moves[i].AsSubmission().Encode()
		must(t, err)
		if r := f.Apply(&raft.Log{Index: uint64(i + 1), Term: 1, Data: data}).([]terms.Result); r[0].Refused {
			t.Fatal(r[0].Reason)
		}
	}
	var content bytes.Buffer
	must(t, f.Backup("north").Write(&content))
	return content.Bytes()
}

func TestNoMoveOfAnOldBackupIsLost(t *testing.T) {
	scenario, err := scenarios.Parse("talks.yaml", []byte("format: 2\ncapitals: [north, south]\nscript: [{propose: truce, by: north}]\n"))
	must(t, err)
	kinds := []string{"prefix", "longer", "forked", "other history", "other cluster", "truncated", "flipped"}
	for seed := range 6 * len(kinds) {
		r := rand.New(rand.NewPCG(uint64(seed), 0))
		some := func(least int) (texts []string) {
			for range least + r.IntN(4) {
				texts = append(texts, fmt.Sprint(r.Uint64()))
			}
			return texts
		}
		old := talks{"talks", "0123456789abcdef", some(0)}
		next := talks{old.cluster, old.history, slices.Concat(old.statements, some(0))}
		kind := kinds[seed%len(kinds)]
		switch kind {
		case "longer":
			old.statements = slices.Concat(next.statements, some(1))
		case "forked":
			old.statements = slices.Concat(old.statements, some(1))
			next.statements = slices.Concat(next.statements, some(1))
		case "other history":
			next.history = "fedcba9876543210"
		case "other cluster":
			next.cluster = "other"
		}
		before, after := old.backup(t, scenario.Charter), next.backup(t, scenario.Charter)
		switch kind {
		case "truncated":
			before = before[:1+r.IntN(len(before)-1)]
		case "flipped":
			before[len(before)-1-r.IntN(20)] ^= 1
		}

		folder := t.TempDir()
		t.Setenv("XDG_CONFIG_HOME", folder)
		file := filepath.Join(folder, "nightly.backup")
		must(t, os.WriteFile(file, before, 0o600))
		read, err := record.ReadBackup(bytes.NewReader(after))
		must(t, err)
		var printed strings.Builder
		must(t, saveBackup(&console.Env{Stderr: &printed}, file, after, read))

		has := func(name string, want []byte) bool {
			got, err := os.ReadFile(name)
			return err == nil && bytes.Equal(got, want)
		}
		if !has(file, after) {
			t.Errorf("seed %d, %s: the new backup was not saved", seed, kind)
		}
		beside, _ := filepath.Glob(file + ".*")
		copies, _ := filepath.Glob(filepath.Join(folder, "parley", "replaced", "*"))
		kept := slices.Concat(beside, copies)
		isKept := len(kept) == 1 && has(kept[0], before) && strings.Contains(printed.String(), kept[0])
		if kind == "prefix" && len(kept) > 0 || kind != "prefix" && !isKept {
			t.Errorf("seed %d, %s: kept %q, and printed %q", seed, kind, kept, &printed)
		}
	}
}
