// Package cmdline puts arguments into the order that urfave/cli needs, and answers misspelled commands
// and flags.
package cmdline
