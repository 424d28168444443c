package manual

import (
	_ "embed"
	"strings"
)

//go:embed index.txt
var index string

// indexTerms has the terms of each section, by "page#anchor".
var indexTerms = readIndex(index)

func readIndex(text string) map[string]string {
	all, page := map[string]string{}, ""
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		anchor, terms, isSection := strings.Cut(line, ": ")
		switch {
		case line == "" || line[0] == '#':
		case isSection:
			all[page+"#"+anchor] = terms
		default:
			page = line
		}
	}
	return all
}
