package manual

import (
	"maps"
	"slices"
	"testing"
)

func TestEachSectionHasIndexTerms(t *testing.T) {
	pages, err := readPages(project)
	if err != nil {
		t.Fatal(err)
	}
	pages.add(flagsPage, flagTables(), nil)
	onlyLists := []string{contentsPage, flagsPage, "docs/scenarios/keys.md"}
	unused := maps.Clone(indexTerms)
	for _, p := range pages.inOrder {
		for anchor := range p.anchors {
			if indexTerms[p.Path+"#"+anchor] == "" && !slices.Contains(onlyLists, p.Path) {
				t.Errorf("index.txt needs a line under %s: %q", p.Path, anchor+": what readers would call it")
			}
			delete(unused, p.Path+"#"+anchor)
		}
	}
	for section := range unused {
		t.Errorf("index.txt has terms for %s, which is no section", section)
	}
}
