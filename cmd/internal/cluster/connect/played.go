package connect

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/wording"
)

// PlayedFile marks the temporary folder of a conference that parley play runs.
const PlayedFile = "played.json"

type PlayMark struct {
	Page   string `json:"page"`
	InDays bool   `json:"in_days"` // the scenario has no dates

	UsesSeconds bool `json:"uses_seconds,omitempty"` // the scenario has times with seconds
}

var ReadCommands = []string{"log", "status", "plans", "plan", "terms", "record"}

// MarkOfPlay reads the mark of the conference or the capital in a folder. It is empty unless parley play runs that.
func MarkOfPlay(folder string) (mark PlayMark) {
	for _, top := range []string{folder, filepath.Join(folder, "..")} {
		written, err := os.ReadFile(filepath.Join(top, PlayedFile))
		if folder != "" && err == nil && host.IsConference(top) {
			_ = json.Unmarshal(written, &mark) // a user's own file of this name marks nothing
		}
	}
	return mark
}

func (s *Session) IsPlayed() bool { return s.Play.Page != "" }

// Words returns the words for a read, with the clock of the scenario that is played.
func (s *Session) Words(charter *terms.Charter) wording.Words {
	words := wording.WordsForCommands(charter).WithSeconds(s.Play.UsesSeconds).WithAdviser(s.Adviser())
	if s.Play.InDays {
		return words.InDays()
	}
	return words
}

// RefuseIfPlayed lets only reads reach such a conference. A move would have today's date, and so close the
// scenario's votes, and the runner would not know of a fault.
func RefuseIfPlayed(c *cli.Context, folder string) error {
	name := c.Command.Name
	switch {
	case MarkOfPlay(folder).Page == "":
		return nil
	case c.IsSet("keep"):
		return console.Usagef("%s: this cluster is run by \"parley play\", which already tracks your moves and faults.\n"+
			"When you quit, it shows how to replay the session", name)
	case slices.Contains(ReadCommands, name), name == "view", name == "backup", name == "verify":
		return nil
	}
	return console.Usagef("%s: this cluster is run by \"parley play\" and is read-only from here.\n"+
		`Enter moves, faults, "skip" and "quit" at its prompt`, name)
}

// howToHeal continues a sentence such as "To heal the links, ".
func (s *Session) howToHeal() string {
	if s.IsPlayed() {
		return `type "heal" at the "parley play" prompt`
	}
	return "run " + advice.CommandOn("heal", "", s.FaultFlags()...)
}
