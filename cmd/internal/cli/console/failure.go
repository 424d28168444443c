package console

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/teaching/class"
	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/sim"
)

// Failure is an error with an exit status. If its text is empty, nothing is printed.
type Failure struct {
	Status sim.Status
	Text   string
}

func (f *Failure) Error() string { return f.Text }

// Usagef returns an error that the user can correct, such as a mistake in the command line.
func Usagef(format string, args ...any) error {
	return &Failure{sim.StatusInvalid, fmt.Sprintf(format, args...)}
}

// Exit returns an error that has only an exit status. For success, it returns nil.
func Exit(s sim.Status) error {
	if s == sim.StatusHeld {
		return nil
	}
	return &Failure{Status: s}
}

// Report prints a command's error and returns the exit status.
func (e *Env) Report(err error) int {
	if err == nil {
		return 0
	}
	status, text := sim.StatusUnknown, strings.TrimSpace(err.Error())
	var f *Failure
	var inFolder *host.InputError
	var inLesson *lesson.InputError
	var inClass *class.InputError
	switch {
	case errors.As(err, &f):
		status = f.Status
	case errors.As(err, &inFolder), errors.As(err, &inLesson), errors.As(err, &inClass):
		status = sim.StatusInvalid
	case errors.Is(err, context.Canceled):
		text = "interrupted"
	}
	if text != "" {
		e.PrintErr("parley: %s", text)
	}
	return int(status)
}
