package console

import "golang.org/x/sys/windows"

// enableColours makes a console interpret ANSI colours, and reports whether it does.
func enableColours(fd int) bool {
	var mode uint32
	console := windows.Handle(fd)
	return windows.GetConsoleMode(console, &mode) == nil && windows.SetConsoleMode(console, mode|windows.ENABLE_VIRTUAL_TERMINAL_PROCESSING) == nil
}
