package cluster

import "syscall"

// Windows cannot pause a process with a signal. These values only let the tests compile.
const sigStop, sigCont = syscall.Signal(-1), syscall.Signal(-2)
