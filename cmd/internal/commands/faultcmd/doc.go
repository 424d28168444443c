// Package faultcmd has the commands that break and heal a local cluster, and skip, which moves its
// clocks.
package faultcmd
