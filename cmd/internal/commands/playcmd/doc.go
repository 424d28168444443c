// Package playcmd has parley play. It stands apart from its group, because its prompt takes the
// commands of other groups.
package playcmd
