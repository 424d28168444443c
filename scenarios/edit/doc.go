// Package edit changes the text of a scenario file, and keeps all other bytes.
package edit
