// Package lint warns about what a valid scenario allows, but is probably a mistake.
package lint
