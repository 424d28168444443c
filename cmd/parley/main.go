// Parley plays ceasefire negotiations between capitals that keep one common record over Raft.
// Its commands are in cmd/internal/commands.
package main

import (
	"context"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/parley-sim/parley/cmd/internal/commands"
	"github.com/parley-sim/parley/sim/bubble"
)

func main() {
	bubble.EnableSeed()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	context.AfterFunc(ctx, func() {
		time.Sleep(signalPause)
		stop() // from now on, a signal ends the program at once
	})
	os.Exit(commands.Run(ctx, os.Args, os.Stdin, os.Stdout, os.Stderr))
}

// signalPause is how long further signals are ignored after the first one, because some programs
// send several signals at once.
const signalPause = 300 * time.Millisecond
