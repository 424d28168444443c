package scenarios

import "github.com/parley-sim/parley/scenarios/internal/spelling"

// ValueKey returns the same key for two spellings that a file in format 2 reads as one value, such as "10 km" and
// "10KM". It ignores case, spaces and thousands separators. Use a key only for comparing, and do not store it.
func ValueKey(text string) string { return spelling.ValueKey(text) }
