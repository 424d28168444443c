package scenarios

// MatchKey is the same for a word and for each id that [MatchID] could take it for. Use it to index many ids.
func MatchKey(word string) string { return asInYAML11(word) }
