// Package launch founds a cluster on a scenario or on names, and has the options with which its nodes
// start.
package launch
