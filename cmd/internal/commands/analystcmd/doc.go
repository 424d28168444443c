// Package analystcmd has the commands for analysts: import, analyze and export.
package analystcmd
