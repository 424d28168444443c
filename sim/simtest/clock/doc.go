// Package clock has only tests: that a script's seconds are Raft's seconds. They stand apart from package sim
// because they also read the reports. It has nothing that other packages use.
package clock
