// Package parser turns the tree of a file into a scenario. Begin with parse.go, which has the order of the parts.
package parser
