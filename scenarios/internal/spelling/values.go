package spelling

import "github.com/parley-sim/parley/node/support/textfile"

// ValueKey returns what two spellings of the same words have in common: see [textfile.Fold].
func ValueKey(s string) string { return textfile.Fold(Word(s)) }
