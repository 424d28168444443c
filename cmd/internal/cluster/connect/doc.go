// Package connect finds a running cluster, reads it and describes its state. A command gets it as a
// [Session].
package connect
