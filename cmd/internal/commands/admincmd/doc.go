// Package admincmd has the commands under "Other" in parley help: those for operating nodes, such as
// init, backup and rotate.
package admincmd
