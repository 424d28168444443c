package teachcmd

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"strconv"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/cmd/internal/cli/webpage"
	"github.com/parley-sim/parley/cmd/internal/teaching/class"
)

const classHelp = `Hosts a negotiation in which students play the capitals on their phones.
Prints the URL, code and QR code for joining, and opens the teacher console
in your browser. Only this computer can open the console.

Examples:
  parley class the-strait-exercise --network
  parley class the-strait-exercise --network --rooms 3 --new

SCENARIO is a scenario file or the id of a built-in scenario.

Press Ctrl-C to stop. Until you end the class in the teacher console, the
same command resumes it, even after a crash.

Exit status:
  0  the class was stopped
  2  invalid arguments or input file
  3  the class could not start`

func ClassCommand(e *console.Env) *cli.Command {
	return &cli.Command{
		Name:        "class",
		Usage:       "host a classroom role-play on students' phones",
		ArgsUsage:   "SCENARIO",
		Description: classHelp,
		Flags: []cli.Flag{
			&cli.IntFlag{Name: "rooms", Usage: "split the class into `N` rooms that negotiate in parallel", DefaultText: "1"},
			console.BoolFlag("network", "let phones on the local network join; by default, only this computer can"),
			&cli.StringFlag{Name: "url", Usage: "the public `URL` of your proxy or tunnel, such as https://class.example.org"},
			&cli.IntFlag{Name: "port", Usage: "serve the students' pages on port `N`",
				DefaultText: "7300, or a free port if that is in use"},
			console.BoolFlag("new", "start a new class; the previous one is not deleted"),
			console.FolderFlag("store classes in directory `DIR`; by default " + console.DataHome +
				"/ID-class, where ID is the scenario's id"),
			webpage.NoOpenFlag(),
		},
		Action: func(c *cli.Context) error {
			if c.IsSet("rooms") && c.Int("rooms") < 1 {
				return console.Usagef("class: --rooms: expected 1 or more, got %d", c.Int("rooms"))
			}
			if port := c.Int("port"); c.IsSet("port") && (port < 1 || port > 65535) {
				return console.Usagef("class: --port: expected 1 to 65535, got %d", port)
			}
			s, err := inputs.LoadOne(e, c.Args().First())
			if err != nil {
				return err
			}
			if err := s.RequireFixedMembers("a class"); err != nil {
				return console.Usagef("class: %s: %v", s.File, err)
			}
			running, folder, continues, err := openClass(e, c, s)
			if err == nil && running.HasEnded() { // it lacked its discussion, and has saved that once it is closed
				if err = errors.Join(running.Close(), e.Print("The class in %s has ended\n", folder)); err == nil {
					running, folder, continues, err = openClass(e, c, s)
				}
			}
			if err != nil {
				return err
			}
			address, code, qr := running.Invitation()
			text := fmt.Sprintf("Students join at %s with the code %s\n", address, code)
			if c.String("url") != "" {
				text = qr + "\n" + text + "Your proxy or tunnel must forward " +
					"requests to port " + strconv.Itoa(running.Port()) + " on this computer\n"
			} else if c.Bool("network") {
				text = qr + "\n" + text
			} else {
				text += "Only this computer can join. To let phones join, press Ctrl-C and restart with --network\n"
			}
			text += fmt.Sprintf("Open the teacher console at %s\n", running.Desk())
			if continues {
				text += fmt.Sprintf("Resuming the class saved in %s. To start a new class, add --new\n", folder)
			}
			if running.HasOldScenario() {
				text += "The scenario file has changed, but this class still uses the old version. " +
					"To use the new one, start a class with --new\n"
			}
			if running.HasEnded() {
				text = fmt.Sprintf("Its discussion could not be saved there. Save it from the teacher console at %s\n"+
					"To start a new class, add --new\n", running.Desk())
			}
			return errors.Join(webpage.ShowUntilInterrupted(e, c, text, running.Desk()), running.Close())
		},
	}
}

// openClass opens the class that [class.Folder] chooses.
func openClass(e *console.Env, c *cli.Context, s *inputs.Source) (running *class.Class, folder string, continues bool, err error) {
	folder, continues, err = class.Folder(cmp.Or(c.String("data"), filepath.Join(console.DataHome, s.ID+"-class")), c.Bool("new"))
	if err != nil {
		return nil, "", false, console.Usagef("class: %v", err)
	}
	running, err = class.Open(c.Context, class.Options{Scenario: string(s.Named()), Folder: folder,
		Rooms: c.Int("rooms"), Network: c.Bool("network"), URL: c.String("url"), Port: c.Int("port"),
		BeforeReplace: func(file string) error { return e.Claim(file, console.Document) }})
	return running, folder, continues, err
}
