package connect

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/support/child"
	"github.com/parley-sim/parley/node/support/textfile"
)

// Target says for which capital a command acts, and where the conference is. A field is empty if
// the user has not given its value.
type Target struct {
	As       string `json:"as,omitempty"`       // id of the capital
	Data     string `json:"data,omitempty"`     // the folder of the conference or of the capital
	API      string `json:"api,omitempty"`      // address of the capital's interface: host:port or https://host:port
	Identity string `json:"identity,omitempty"` // the folder with the capital's keys
}

// TargetFlags returns the flags for the fields of a target, and --context. If the parameter "all"
// is false, the help shows only --as and --data.
func TargetFlags(all bool) []cli.Flag {
	return []cli.Flag{
		&cli.StringFlag{Name: "as", Usage: "authenticate as capital `ID` (PARLEY_AS, or \"parley context\")"},
		&cli.StringFlag{Name: "data", Usage: "use the cluster or node in directory `DIR` (PARLEY_DATA)"},
		&cli.StringFlag{Name: "api", Usage: "connect to the node's HTTP API at `HOST:PORT` (PARLEY_API)", DefaultText: "from the node's config.json", Hidden: !all},
		&cli.StringFlag{Name: "identity", Usage: "read the capital's keys from directory `DIR` (PARLEY_IDENTITY)", DefaultText: "from the node's config.json", Hidden: !all},
		&cli.StringFlag{Name: "context", Usage: "use context `NAME` (PARLEY_CONTEXT)", DefaultText: "the current context",
			Hidden: !all},
	}
}

// GivenTarget returns the target in the flags and environment variables. It does not look at saved
// contexts.
func GivenTarget(c *cli.Context) Target {
	return Target{console.ValueOf(c, "as"), console.ValueOf(c, "data"), console.ValueOf(c, "api"), console.ValueOf(c, "identity")}
}

// TargetOf returns the target of a command. A flag, such as --as, overrides its environment
// variable, such as PARLEY_AS. Both override the saved context. If the user gives another data
// folder than the context, or both an interface and a folder with keys, the context is ignored.
// So it is for a command from the control page.
func TargetOf(c *cli.Context) (Target, error) {
	who := GivenTarget(c)
	if console.IsFromPage() {
		return who, nil
	}
	all, err := LoadContexts()
	if err != nil {
		return who, err
	}
	name := cmp.Or(console.ValueOf(c, "context"), all.Current)
	saved, known := all.Contexts[name]
	if !known && name != "" {
		return who, all.Unknown(name)
	}
	folder, err := filepath.Abs(who.Data)
	switch {
	case err != nil:
		return who, err
	case who.API != "" && who.Identity != "" || who.Data != "" && folder != saved.Data:
		return who, nil // without the context, which can be for another conference
	case who.As != "" && who.As != saved.As:
		saved = Target{As: who.As, Data: saved.Data} // another capital in the folder of the context
	}
	saved.API, saved.Identity = cmp.Or(who.API, saved.API), cmp.Or(who.Identity, saved.Identity)
	return saved, nil
}

// Contexts has the contexts that the user has saved. Each is a [target] with a name.
type Contexts struct {
	Format   int               `json:"format"`            // see contextsFormat; the first files have none
	Current  string            `json:"current,omitempty"` // name of the context in use; "" if there is none
	Contexts map[string]Target `json:"contexts"`          // by name

	file string // path of the file with the contexts, such as ~/.config/parley/contexts.json; "" if the user has no folder for settings
}

// contextsFormat is the version of the file with the contexts.
const contextsFormat = 1

// LoadContexts reads the contexts that the user has saved with the command parley context. If there
// is no file, it returns no contexts.
func LoadContexts() (*Contexts, error) {
	all := &Contexts{}
	if folder, err := os.UserConfigDir(); err == nil {
		all.file = filepath.Join(folder, "parley", "contexts.json")
	}
	b, err := os.ReadFile(all.file)
	if err == nil {
		b, err = textfile.JSON(b)
	}
	if err == nil {
		err = json.Unmarshal(b, all)
	}
	if all.Format > contextsFormat {
		return nil, console.Usagef("%s uses format %d, but this version of Parley supports only format %d.\n"+
			"Nothing was changed. Upgrade Parley to use this file", all.file, all.Format, contextsFormat)
	}
	all.Format = contextsFormat
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, console.Usagef("cannot read saved contexts from %s: %v.\nFix or remove the file", all.file, err)
	}
	if all.Contexts == nil {
		all.Contexts = map[string]Target{}
	}
	return all, nil
}

// Save writes the context file.
func (all *Contexts) Save() error {
	if all.file == "" {
		return console.Usagef("cannot save contexts: no user configuration directory found.\n" +
			"Set PARLEY_AS and PARLEY_DATA instead")
	}
	b, err := json.MarshalIndent(all, "", "  ")
	if err != nil {
		return err
	}
	if err = os.MkdirAll(filepath.Dir(all.file), 0o700); err == nil {
		err = console.WriteSettings(all.file, append(b, '\n'))
	}
	if err != nil {
		return console.Usagef("cannot save contexts: %v", err)
	}
	return nil
}

// Unknown returns the error for a name that no saved context has.
func (all *Contexts) Unknown(name string) error {
	return console.Usagef("unknown context %q%s", name, console.OneOf(name, slices.Sorted(maps.Keys(all.Contexts))))
}

// RunningElsewhere returns a node that answers at an address of the conference, but runs from another
// folder. It returns nil if there is none.
func RunningElsewhere(ctx context.Context, c *host.Conference) (elsewhere *host.ElsewhereError) {
	client, err := c.Client()
	if err != nil {
		return nil // the caller needs the same keys, and reports that
	}
	defer client.Close()
	client.StayIn(c.Configs...)
	errors.As(client.CheckFolders(ctx), &elsewhere)
	return elsewhere
}

// refusalOfCopy says why a command for a folder was not sent to the nodes that answer.
func refusalOfCopy(folder string, elsewhere *host.ElsewhereError) error {
	if elsewhere.Gone {
		backup := advice.Line("backup", "-o", "FILE", "--local", "--data", folder,
			"--as", elsewhere.Capital, "--at", elsewhere.Capital, "--api", elsewhere.API)
		return console.Usagef("%v. Its moves are not being saved in %s, so nothing was done.\nTo save its record, run:\n"+
			"  %s\n%s", elsewhere, folder, backup, StopAdvice(elsewhere))
	}
	refusal := fmt.Sprintf("nothing was done, because this command is for %s, but %v.\nTo use the running cluster, specify --data %s",
		folder, elsewhere, child.Quote(elsewhere.Folder))
	for _, whole := range []string{folder, filepath.Join(folder, "..")} { // it can be the folder of a capital
		if _, err := host.OpenConference(whole); err == nil {
			up := advice.LineOn("up", "", advice.Flag("data", whole)...)
			return console.Usagef("%s\nTo use this copy, start its nodes first: %s", refusal, up)
		}
	}
	return console.Usagef("%s", refusal)
}

// StopAdvice says how to stop the nodes of another folder.
func StopAdvice(elsewhere *host.ElsewhereError) string {
	if _, err := host.OpenConference(elsewhere.Folder); err != nil || elsewhere.Gone {
		return "To stop that node, run " + advice.Quoted(console.StopCommand(elsewhere.PID))
	}
	return "To stop those nodes, run " + advice.Command("down", "--data", elsewhere.Folder)
}
