package typed

import (
	"cmp"
	"strings"

	"github.com/parley-sim/parley/scenarios/edit"
)

// A flag can be written as its key is in a file: --set 'force: un', --citing '[force]'.

// isFlow reports whether a text begins as a list or a mapping.
func isFlow(text string) bool { return strings.IndexAny(strings.TrimSpace(text), "[{") == 0 }

func parseYAML(text string) *edit.Places { return edit.Locate("", []byte("value: "+text)) }

// unquoted returns a text without the quotes of YAML around it.
func unquoted(text string) string {
	if len(text) < 2 || strings.IndexAny(text, `"'`) != 0 || text[0] != text[len(text)-1] {
		return text
	}
	written, _ := parseYAML(text).Written("value")
	return cmp.Or(written.Word, text)
}

// itemsInYAML returns the words of a list with brackets or quotes, and nil for any other text.
func itemsInYAML(text string) (items []string) {
	if !strings.ContainsAny(text, `["'`) {
		return nil
	}
	if !isFlow(text) {
		text = "[" + text + "]"
	}
	list := parseYAML(text)
	for _, key := range list.Keys("value") {
		item, _ := list.Written("value", key)
		items = append(items, cmp.Or(item.Word, item.YAML))
	}
	return items
}

// offersInYAML returns the entries of a mapping, and nil for any other text.
func offersInYAML(text string) (offers []Offer) {
	if !strings.Contains(text, ":") || strings.HasPrefix(text, "[") {
		return nil
	}
	mapping := parseYAML("\n  " + text)
	for _, key := range mapping.Keys("value") {
		value, _ := mapping.Written("value", key)
		offer := Offer{key, value.Word}
		if value.Word == "" && isFlow(value.YAML) {
			offer.Value = value.YAML
		}
		offers = append(offers, offer)
	}
	return offers
}
