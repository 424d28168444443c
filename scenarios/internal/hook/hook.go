// Package hook lets the model call the parser, which it cannot import.
package hook

// ParseEarlier is set by the parser. [model.Scenario.Under] needs it, and cannot import the parser.
var ParseEarlier func(file string, src []byte) (scenario any, err error)
