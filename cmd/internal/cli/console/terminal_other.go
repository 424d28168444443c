//go:build !unix

package console

// WasTyped returns false: Windows does not tell a typed command from one in a script, which must not stop.
func WasTyped(int) bool { return false }

func FailReadsInBackground() {}
