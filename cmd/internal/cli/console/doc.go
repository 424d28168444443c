// Package console has what every command needs of its process: streams, the terminal, workers, exit
// statuses and common flags.
package console
