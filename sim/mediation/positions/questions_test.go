package positions_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

func mistakesOf(csv string) string {
	_, err := sheetOf(csv)
	return fmt.Sprint(err)
}

// TestEachOfferedLayoutIsRead wants a question with a command for each layout, and runs each of them.
func TestEachOfferedLayoutIsRead(t *testing.T) {
	for csv, results := range map[string][]string{
		",Kenya\nChad,Ours\n":                   {"members: [kenya]", "members: [chad]"},
		"Wer,Was,Wie\nAa,Eld,1\nBb,Fen,2\n":     {"members: [was, wie]", "members: [aa, bb]", "{eld: Eld}", "eld: {title: Eld"},
		"Party,Issue,May\nAa,Eld,1\nBb,Fen,2\n": {"eld: {title: Eld", "members: [aa, bb]", "layout values", "members: [aa, bb]"},
	} {
		lines := strings.Split(mistakesOf(csv), "\n")[1:]
		if len(lines) != len(results) {
			t.Fatalf("%s\ngot %q, want %d commands", csv, lines, len(results))
		}
		for i, line := range lines {
			_, command, _ := strings.Cut(line, "parley import s.csv ")
			c := sheetCase{sheet: csv}
			for flag := range slices.Chunk(strings.Fields(command), 2) {
				c.flags = append(c.flags, [2]string(flag))
			}
			if whole, short := c.run(t); !strings.Contains(whole+short, results[i]) {
				t.Errorf("%s\n%s\ngot %s\nwant %s", csv, line, whole, results[i])
			}
		}
	}
}
