package child

import "syscall"

// endWithParent makes the kernel kill the child when the parent ends. Otherwise a child that hangs
// would continue.
func endWithParent(attr *syscall.SysProcAttr) { attr.Pdeathsig = syscall.SIGKILL }
