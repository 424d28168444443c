// Package teachcmd has the commands for teaching: stage, lesson and class.
package teachcmd
