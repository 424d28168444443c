package document

import (
	"strings"
	"testing"
)

// TestAWordingKeepsItsOrder checks that a Latin word does not cut a Hebrew wording into pieces,
// which would then stand from left to right.
func TestAWordingKeepsItsOrder(t *testing.T) {
	const words = "אאאא בבב JMC גגג תתתת"
	for _, text := range []Text{Wording(Plain, words), In(Plain, "North said “"+words+"”.")} {
		if got := text.html(); !strings.Contains(got, `<bdi dir="rtl">`+words+"</bdi>") {
			t.Errorf("the HTML is %s", got)
		}
		if got := text.markdown(); !strings.Contains(got, "\u2067"+words+"\u2069") {
			t.Errorf("the Markdown is %q", got)
		}
		if got := text.inCell(""); strings.Contains(got, "<w:bidi/>") == strings.Contains(got, "\u202b") {
			t.Errorf("want either a paragraph from the right or an embedding, got %q", got)
		}
	}
	if got := In(Plain, "אאאא accuses תתתת").html(); strings.Count(got, "<bdi") != 2 {
		t.Errorf("two names in our own sentence are one piece: %s", got)
	}
}

func TestOnlyATallRowBreaks(t *testing.T) {
	for sentences, breaks := range map[int]bool{3: false, 60: true} {
		table := &Table{Head: []string{"Article", "Text"}, Widths: []int{60, 40},
			Groups: []Group{{Title: In(Plain, "One"), Rows: [][]Text{{In(Plain, strings.Repeat("The parties shall withdraw to the line. ", sentences))}}}}}
		var word, page strings.Builder
		table.writeWord(&word)
		table.writeHTML(&page)
		if unbroken := strings.Count(word.String(), "cantSplit"); (unbroken == 1) != breaks || strings.Contains(page.String(), "tall") != breaks {
			t.Errorf("%d sentences: %d rows cannot break, with the head; want a break: %t", sentences, unbroken, breaks)
		}
	}
}
