// Package edit changes the text of a scenario file, and keeps all other bytes.
// This package serves the parley command. To read a scenario, use [github.com/parley-sim/parley/scenarios].
package edit
