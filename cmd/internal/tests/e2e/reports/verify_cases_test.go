package reports

import (
	"bytes"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/cmd/internal/commands"
	"github.com/parley-sim/parley/cmd/internal/commands/admincmd"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
)

// The plain program has written the files in testdata/verify:
//   - true.backup: North has proposed grab, and South has not consented.
//   - readmitted.backup: North has restored it alone, expelled South, admitted it with a new key, and consented in its name.
//   - later-moves.backup: agreements that were joined, denounced and consented to on a condition.
//
// To time-jump.backup, an unsigned move was then added, 40 days ahead.
func TestVerifySaysWhatKeysProve(t *testing.T) {
	t.Parallel()
	file := func(name string) string { return filepath.Join("testdata", "verify", name) }
	expect := func(status int, args []string, wants ...string) string {
		t.Helper()
		var out bytes.Buffer
		got := commands.Run(t.Context(), append([]string{"parley"}, args...), strings.NewReader(""), &out, &out)
		words := strings.Join(strings.Fields(out.String()), " ")
		if got != status || slices.ContainsFunc(wants, func(want string) bool { return !strings.Contains(words, want) }) {
			t.Errorf("parley %q: got the status %d and\n%s\nwant %d and %q", args, got, &out, status, wants)
		}
		return words
	}
	forged, jump := file("readmitted.backup"), file("time-jump.backup")

	var result admincmd.VerifyResult
	if err := json.Unmarshal([]byte(expect(0, []string{"verify", forged, "--json"})), &result); err != nil {
		t.Fatal(err)
	}
	if grab := result.Agreed[0]; slices.Contains(slices.Concat(grab.Signed, grab.Vouching), "south") || !slices.Equal(grab.InNamesOf, []string{"south"}) {
		t.Errorf("got %+v, want that only a given key has signed for south", grab)
	}
	expect(0, []string{"verify", forged}, "under this rule: North. NOT PROVED", "a key that North gave to South", "Move 5 starts a new history", "Move 6 expels South")
	expect(0, []string{"restore", forged, "--dry-run"}, "South (or a key that others gave it)", "DIFFERENT KEY")
	expect(0, []string{"record", forged, "--from", "5", "--width", "200"},
		"Unsigned note", "A key that North gave to South consents to v1")
	expect(0, []string{"record", forged, "--from", "8", "--json"}, `"given_by":{"capitals":["north"]}`)

	data := filepath.Join(t.TempDir(), "talks")
	expect(0, []string{"init", file("talks.yaml"), "--share-unlisted", "-o", data})
	expect(2, []string{"restore", jump, "--data", data, "--force"}, "move 4 is unsigned")
	expect(0, []string{"restore", file("true.backup"), "--data", data, "--force"})
	expect(0, []string{"verify", file("true.backup"), "--data", data, "--as", "south"}, "matches south's record")
	expect(1, []string{"verify", forged, "--data", data, "--as", "south"}, "move 7 readmits South", "ends at move 4")

	other := filepath.Join(t.TempDir(), "talks") // South was made to restore the copy
	expect(0, []string{"init", file("talks.yaml"), "--share-unlisted", "-o", other})
	expect(0, []string{"restore", forged, "--data", other, "--force"})
	expect(1, []string{"verify", forged, "--data", other, "--as", "south"}, "This key is not in south's directory")

	expect(1, []string{"verify", jump}, "NOT VALID", "move 4 is unsigned")
	expect(1, []string{"record", jump}, "move 4 is unsigned")
	expect(0, []string{"verify", file("later-moves.backup")}, "It binds North and Lake; South until", "it quit", "Lake joined the agreement", "IN FORCE until",
		"extension by 60 days", "South consented only if troops is pledged by Lake")
}

func TestWarningOfARecordThatEndsInTheFuture(t *testing.T) {
	t.Parallel()
	for ahead, want := range map[time.Duration]int{-time.Hour: 0, 24 * time.Hour: 2} {
		start := terms.Instant(time.Now().Add(ahead).Unix())
		founding := terms.Move{Verb: terms.VerbCharter, Time: start,
			Charter: &terms.Charter{Conference: "talks", Start: start, Capitals: []terms.Capital{{ID: "north", Role: terms.Mediator}}}}
		entry, err := founding.AsSubmission().Encode()
		fsm := record.NewFSM(record.Options{})
		fsm.Apply(&raft.Log{Index: 1, Term: 1, Data: entry})
		var backup, out bytes.Buffer
		file := filepath.Join(t.TempDir(), "talks.backup")
		if err := errors.Join(err, fsm.Backup("north").Write(&backup), os.WriteFile(file, backup.Bytes(), 0o600)); err != nil {
			t.Fatal(err)
		}
		status := commands.Run(t.Context(), []string{"parley", "verify", file}, strings.NewReader(""), &out, &out)
		status += commands.Run(t.Context(), []string{"parley", "restore", file, "--dry-run"}, strings.NewReader(""), &out, &out)
		if status != 0 || strings.Count(out.String(), "ends in the future") != want {
			t.Errorf("%v ahead: got the status %d and\n%s\nwant %d warnings", ahead, status, &out, want)
		}
	}
}
