//go:build !windows

package console

// enableColours returns true: outside Windows, terminals interpret ANSI colours already.
func enableColours(int) bool { return true }
