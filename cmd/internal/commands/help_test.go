package commands

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/cmdline"
	"github.com/parley-sim/parley/cmd/internal/console"
)

func TestHelpFitsAScreen(t *testing.T) {
	t.Parallel()
	e := &console.Env{}
	help, rows := helpText(groups(e)), 0
	for line := range strings.Lines(help) {
		rows += 1 + (len(line)-2)/80 // a terminal breaks a longer line
	}
	if rows > 45 {
		t.Errorf("the help takes %d rows of 80 columns, want at most 45:\n%s", rows, help)
	}
	for _, name := range cmdline.CommandNames(App(e).Commands) {
		if !strings.Contains(strings.Join(strings.Fields(help), " ")+" ", " "+name+" ") {
			t.Errorf("the help does not name the command %s", name)
		}
	}
}

func TestHelpAllExplainsEachCommand(t *testing.T) {
	t.Parallel()
	e := &console.Env{}
	all := strings.Join(strings.Fields(topic(e, []string{"help", "all"})), " ")
	for _, c := range App(e).Commands {
		if !strings.Contains(all, c.Name+" "+c.Usage) {
			t.Errorf("help all does not explain %s", c.Name)
		}
	}
}

func TestNoHabitIsACommand(t *testing.T) {
	t.Parallel()
	app := App(&console.Env{})
	for _, habit := range cmdline.CommandHabits {
		for _, word := range strings.Fields(habit.Words) {
			if app.Command(word) != nil {
				t.Errorf("%s is a command, so nobody sees its hint", word)
			}
		}
	}
}
