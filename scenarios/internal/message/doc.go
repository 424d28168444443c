// Package message has the cheat sheet, and helpers for the texts of errors. It knows no scenario.
// It is a package of its own because the model needs it, and must not export it.
package message
