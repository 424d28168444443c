// Package edit changes the text of a scenario file, and keeps all other bytes.
// This package serves the parley command. Use [github.com/parley-sim/parley/scenarios], which has each of these names.
package edit
