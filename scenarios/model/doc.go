// Package model has the types of a checked scenario, and of the problems of a file. It does not read files.
// This package serves the parley command. To read a scenario, use [github.com/parley-sim/parley/scenarios].
package model
