// Package movecmd has the commands that make a move for a capital, such as propose, veto and admit.
package movecmd
