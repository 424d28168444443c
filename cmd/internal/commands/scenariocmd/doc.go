// Package scenariocmd has the commands that write, play and examine a scenario, such as new, run, why
// and stress.
package scenariocmd
