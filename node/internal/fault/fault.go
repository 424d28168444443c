// Package fault keeps two parts of an error apart: its kind, which steers code, and its cause. An
// answer that has its own words for the kind then needs to add only the cause.
// Despite its name, the package has nothing to do with simulated faults.
package fault

import (
	"context"
	"fmt"
)

// Error is an error of a kind, such as node.ErrUnavailable, with its cause. errors.Is finds both.
type Error struct{ Kind, Cause error }

// Of returns an error of a kind.
func Of(kind, cause error) error { return &Error{kind, cause} }

// Errorf returns an error of a kind, and formats the cause like [fmt.Errorf].
func Errorf(kind error, format string, args ...any) error {
	return Of(kind, fmt.Errorf(format, args...))
}

func (e *Error) Error() string { return e.Kind.Error() + ": " + e.Cause.Error() }

// Unwrap returns the kind and the cause.
func (e *Error) Unwrap() []error { return []error{e.Kind, e.Cause} }

// Why returns the cause of an error for people, without its kinds. It does not look into other
// errors, since these have words of their own that would be lost.
func Why(err error) string {
	if e, is := err.(*Error); is {
		return Why(e.Cause)
	}
	if err == context.DeadlineExceeded {
		return "timed out waiting for a response"
	}
	return err.Error()
}

// Plain returns an error that wraps err, and has the text of [Why]. Use it inside another error's words.
func Plain(err error) error { return plain{err} }

type plain struct{ cause error }

func (p plain) Error() string { return Why(p.cause) }
func (p plain) Unwrap() error { return p.cause }
