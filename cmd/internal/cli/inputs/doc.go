// Package inputs loads the scenario, trace or backup that a command line names, and plays it.
package inputs
