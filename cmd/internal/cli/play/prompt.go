package play

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/peterh/liner"
	"golang.org/x/term"

	"github.com/parley-sim/parley/sim/text"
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

// ErrCut says that a line was not taken.
var ErrCut = errors.New("line ignored, because the terminal may have truncated it; type a shorter one")

// Uncut is for a terminal that collects the line itself. It drops in silence what its buffer has no room for.
func Uncut(read Prompt) Prompt {
	const buffer = 4095
	return func(ctx context.Context, prompt string) (string, error) {
		line, err := read(ctx, prompt)
		if len(line) >= buffer {
			return "", ErrCut
		}
		return line, err
	}
}

// Edited reads from the terminal of the process, with line editing and a history. Tab completes a word, and
// Ctrl-C drops the line. Call restore before the process ends.
func Edited(words func() Vocabulary) (read Prompt, restore func()) {
	editor := liner.NewLiner()
	editor.SetMultiLineMode(true)
	editor.SetCtrlCAborts(true)
	editor.SetTabCompletionStyle(liner.TabPrints)
	editor.SetWordCompleter(func(line string, cursor int) (string, []string, string) {
		letters := []rune(line)
		head, found := words().complete(string(letters[:cursor]))
		return head, found, string(letters[cursor:])
	})
	read = func(ctx context.Context, prompt string) (string, error) {
		edit := func() (string, error) { return editor.Prompt(prompt) }
		line, err := await(ctx, edit)
		for errors.Is(err, liner.ErrPromptAborted) {
			fmt.Println(`To stop, type "quit".`)
			line, err = await(ctx, edit)
		}
		if err != nil {
			fmt.Println()
		} else if line != "" {
			editor.AppendHistory(line)
		}
		return line, err
	}
	if width, _, _ := term.GetSize(int(os.Stdout.Fd())); width == 0 || !liner.TerminalSupported() {
		read = Uncut(read) // the editor leaves the line to such a terminal
	}
	return read, func() { _ = editor.Close() } // it fails after a hang-up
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
