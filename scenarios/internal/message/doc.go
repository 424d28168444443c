// Package message has the cheat sheet, and helpers for the texts of errors. It knows no scenario.
package message
