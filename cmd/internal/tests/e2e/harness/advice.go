package harness

import (
	"regexp"
	"strings"
)

// printedCommand matches a command in quotation marks, or one that ends its line: alone, or after a label or a colon.
var printedCommand = regexp.MustCompile(`(?m)"(parley\s[^"]*)"|(?:^ *|: |  )(parley [a-z].*)$`)

// PrintedCommands returns the parley commands in an output, as a reader would copy them.
// A command in quotation marks that was split over lines contains a newline.
func PrintedCommands(output string) (commands []string) {
	for _, match := range printedCommand.FindAllStringSubmatch(output, -1) {
		commands = append(commands, strings.TrimSpace(match[1]+match[2]))
	}
	return commands
}
