// Package commands runs a command line. It has the list of commands and their help. Each group of
// parley help is a package below it.
package commands
