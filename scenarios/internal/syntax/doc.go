// Package syntax has the tree of a YAML file, and reads words and numbers from it. It collects the problems.
package syntax
