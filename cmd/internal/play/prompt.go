package play

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"strings"

	"golang.org/x/term"

	"github.com/parley-sim/parley/sim/report/text"
)

// Prompt shows a prompt, and reads a line. At the end of the input, the error is [io.EOF].
type Prompt func(ctx context.Context, prompt string) (string, error)

// Plain reads whole lines, and echoes them, so that the output has what was typed.
func Plain(in io.Reader, out io.Writer) Prompt {
	lines := bufio.NewScanner(in)
	read := func() (string, error) {
		if !lines.Scan() {
			return "", cmp.Or(lines.Err(), io.EOF)
		}
		return strings.TrimPrefix(lines.Text(), "\ufeff"), nil // some editors begin a file with this mark
	}
	return func(ctx context.Context, prompt string) (string, error) {
		_, _ = io.WriteString(out, prompt) // the game goes on without a reader
		line, err := await(ctx, read)
		_, _ = io.WriteString(out, text.Clean(line)+"\n")
		return line, err
	}
}

// Edited reads from the terminal fd, with line editing and a history.
func Edited(fd int, in io.Reader, out io.Writer) Prompt {
	t := term.NewTerminal(keyboard{in, out}, "")
	return func(ctx context.Context, prompt string) (string, error) {
		cooked, err := term.MakeRaw(fd)
		if err != nil {
			return "", err
		}
		defer func() { _ = term.Restore(fd, cooked) }() // it fails after a hang-up
		if width, height, _ := term.GetSize(fd); width > 0 {
			_ = t.SetSize(width, height)
		}
		t.SetPrompt(prompt)
		line, err := await(ctx, t.ReadLine)
		if err == nil || errors.Is(err, term.ErrPasteIndicator) {
			return line, nil
		}
		_, _ = io.WriteString(out, "\r\n")
		return "", err
	}
}

// keyboard tells Ctrl-C from Ctrl-D. A raw terminal sends no signal, and package term gives io.EOF for both.
type keyboard struct {
	keys io.Reader
	io.Writer
}

func (k keyboard) Read(b []byte) (int, error) {
	const ctrlC = 3
	n, err := k.keys.Read(b)
	if bytes.IndexByte(b[:n], ctrlC) >= 0 {
		return 0, context.Canceled
	}
	return n, err
}

// await gives up a read when ctx ends. The read itself cannot be stopped.
func await(ctx context.Context, read func() (string, error)) (string, error) {
	var line string
	done := make(chan error, 1)
	go func() {
		var err error
		line, err = read()
		done <- err
	}()
	select {
	case err := <-done:
		return line, err
	case <-ctx.Done():
		return "", context.Cause(ctx)
	}
}
