// Package clustercmd has the commands that start, stop and read a cluster, such as up, status and
// record.
package clustercmd
