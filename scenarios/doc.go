// Package scenarios reads scenario files, and holds the library of scenarios. schema.json describes
// the files. [Parse] turns a file into a [Scenario], which package sim plays.
//
// A file is read in two steps. First, the YAML text becomes a tree of nodes, each with its place in
// the file. Then the parser reads the parts of the tree in a fixed order, and reports the mistakes
// together. A problem after which nothing else can be read ends the reading with a panic, which
// [parser.catch] recovers.
//
// # The files of this package
//
// Begin with scenario.go, which has the types, and parse.go, which has the order of the parts.
// keys.go lists the keys of each mapping and step. The other files are grouped by their prefix:
//   - scenario: what a parsed scenario can tell about itself
//   - yaml: from text to values
//   - parse: one file for each part of a scenario, and for moves typed on the command line
//   - infer: the terms of a file that declares none
//   - problems: mistakes, and what the author probably meant
//   - lint: warnings about valid files
//   - edit: changes to a text that keep all other bytes
package scenarios
