// Package model has the types of a checked scenario, and of the problems of a file.
// It does not read files: see [github.com/parley-sim/parley/scenarios.Parse].
package model
