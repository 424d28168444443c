// Package scenarios holds the built-in scenarios, and reads scenario files. schema.json describes
// the files. [Parse] turns a file into a [Scenario], which package sim plays.
//
// Most programs need only this package. The packages below it do the work.
// Each imports only those before it in this list:
//   - [model]: the types of a checked scenario; begin here
//   - internal/syntax: the tree of a YAML file, its words and numbers, and the problems found in it
//   - internal/lint: warnings about valid files
//   - internal/parser: from the tree to a scenario, with one file for each part
//   - [edit]: changes to a text that keep all other bytes
package scenarios
