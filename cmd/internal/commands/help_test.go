package commands

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/cli/cmdline"
	"github.com/parley-sim/parley/cmd/internal/cli/console"
)

func TestFirstHelp(t *testing.T) {
	t.Parallel()
	help := parley(t, 0, "help")
	if rows := strings.Count(help, "\n"); rows > 58 {
		t.Errorf("the help takes %d rows, want at most 58:\n%s", rows, help)
	}
	app := App(&console.Env{})
	wanted := []string{"Get started: parley run march-truce", "parley help scenario", `"parley help moves"`}
	for _, name := range []string{"propose", "amend", "consent", "object", "veto"} {
		wanted = append(wanted, name+" "+app.Command(name).Usage)
	}
	moves := parley(t, 0, "help moves")
	for _, c := range app.Commands {
		if !strings.Contains("\n"+moves, "\n  "+c.Name+" ") {
			wanted = append(wanted, " "+c.Name+" ")
		}
	}
	for _, want := range wanted {
		if !strings.Contains(strings.Join(strings.Fields(help), " "), want) {
			t.Errorf("the help lacks %q", want)
		}
	}
}

func TestHelpOfLessonFitsTwoScreens(t *testing.T) {
	t.Parallel()
	help := parley(t, 0, "help lesson")
	if rows := strings.Count(help, "\n"); rows > 2*30 || !strings.Contains(help, "docs/teachers/marking.md") {
		t.Errorf("the help takes %d rows, want at most 60, and the page on grading:\n%s", rows, help)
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

func TestAHintForAnUnknownCommandKeepsTheCluster(t *testing.T) {
	t.Parallel()
	app := App(&console.Env{})
	for typed, want := range map[string]string{
		"stop":                    `use "parley down" to stop`,
		"stop --data talks":       `use "parley down --data talks" to stop`,
		"kill north --data=a&b":   `use "parley crash CAPITAL --data 'a&b'" to kill`,
		"reboot --context office": `use "parley restart --context office" to start`,
		"stop --context office":   `use "parley down --data DIR" to stop`,
	} {
		_, err := cmdline.OrderArgs(app, strings.Fields(typed))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("parley %s: got %v, want %s", typed, err, want)
		}
	}
}
