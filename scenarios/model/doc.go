// Package model has the types of a checked scenario, and of the problems of a file. It does not read files.
// This package serves the parley command. Use [github.com/parley-sim/parley/scenarios], which has an alias
// for each of these types.
package model
