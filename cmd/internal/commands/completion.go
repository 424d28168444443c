package commands

import (
	"flag"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/cmdline"
	"github.com/parley-sim/parley/cmd/internal/cli/console"
)

const completionHelp = `Prints a script that enables tab completion of commands and flags. Add the
line for your shell to its startup file.

Examples:
  eval "$(parley completion bash)"
  eval "$(parley completion zsh)"
  parley completion fish | source

Exit status:
  0  the script was printed
  2  missing or unknown shell`

// completeFlag ends the command line with which a shell asks for completions, as in urfave/cli.
const completeFlag = "--generate-bash-completion"

// The scripts pass on only the command and a dash: what else is typed must not run or be expanded.
// If nothing matches, they complete the names of files.
const (
	bashCompletion = `_parley() {
  local word=${COMP_WORDS[COMP_CWORD]} asked=()
  if ((COMP_CWORD > 1)); then
    asked=("${COMP_WORDS[1]}")
    [[ $word == -* ]] && asked+=(-)
  fi
  COMPREPLY=($(compgen -W "$("${COMP_WORDS[0]}" "${asked[@]}" ` + completeFlag + ` 2>/dev/null)" -- "$word"))
}
complete -o default -F _parley parley
`
	zshCompletion = `#compdef parley
_parley() {
  local -a asked found
  if ((CURRENT > 2)); then
    asked=("${words[2]}")
    [[ ${words[CURRENT]} == -* ]] && asked+=(-)
  fi
  found=(${(f)"$("${words[1]}" "${asked[@]}" ` + completeFlag + ` 2>/dev/null)"})
  compadd -a found || _files
}
(($+functions[compdef])) || { autoload -U compinit && compinit; }
compdef _parley parley
`
)

func completionCommand(e *console.Env) *cli.Command {
	return &cli.Command{
		Name: "completion", Usage: "print a shell completion script", ArgsUsage: "[bash | zsh | fish]",
		Description: completionHelp,
		Action: func(c *cli.Context) error {
			switch strings.Join(c.Args().Slice(), " ") {
			case "bash":
				return e.Print("%s", bashCompletion)
			case "zsh":
				return e.Print("%s", zshCompletion)
			case "fish":
				script, err := App(e).ToFishCompletion()
				if err != nil {
					return err
				}
				return e.Print("%s", script)
			}
			return console.Usagef("completion: expected one shell name (available: bash, zsh, fish)")
		},
	}
}

// complete prints the words that can follow the arguments: commands, topics of the help, or, after
// a dash, the flags of the command. It never runs the command.
func complete(e *console.Env, app *cli.App, args []string) error {
	if len(args) == 0 || slices.Contains(cmdline.HelpWords, args[0]) {
		cli.DefaultCompleteWithFlags(&cli.Command{Subcommands: app.Commands})(cli.NewContext(app, &flag.FlagSet{}, nil))
		if len(args) == 0 {
			return e.Print("help\n")
		}
		return e.Print("%s\n", strings.Join(cmdline.Topics, "\n"))
	}
	if cmd := app.Command(args[0]); cmd != nil && len(args) > 1 {
		cli.DefaultCompleteWithFlags(&cli.Command{Flags: cmd.VisibleFlags()})(cli.NewContext(app, &flag.FlagSet{}, nil))
	}
	return nil
}
