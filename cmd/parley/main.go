// Parley plays ceasefire negotiations between capitals that keep one common record over Raft.
// Its commands are in cmd/internal/commands, and its tests in cmd/internal/tests/e2e.
package main

import "github.com/parley-sim/parley/cmd/internal/commands"

func main() {
	commands.Main()
}
