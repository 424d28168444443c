package scenarios

// MatchKey is the same for a word and for each id that [MatchID] could take it for, but not for one that is
// derived from a name with punctuation. Use it to index many ids.
func MatchKey(word string) string { return asInYAML11(word) }
