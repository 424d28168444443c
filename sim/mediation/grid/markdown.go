package grid

import "strings"

// markdownRule matches the line below the headings of a table in Markdown.
var markdownRule = Pattern(`(?m)^ *\|? *:?-+:? *(?:\| *:?-+:? *)+\|? *\r?$`)

// codeFence matches the lines with three backticks around a table that was copied from Markdown.
var codeFence = Pattern("\\A```\\w*[ \t]*(?m:$)|(?m:^)```\\s*\\z")

// fromMarkdown writes a table with bars as one with tabs, and reports whether the text has such a table.
// Each line stays a row, so that a cell's name tells its line. A line outside the table is one
// cell, since a legend can have bars too.
func fromMarkdown(src string) (string, bool) {
	if !strings.Contains(src, "|") {
		return src, false
	}
	rule := markdownRule().FindStringIndex(src)
	if rule == nil || strings.Count(src[:rule[0]], `"`)%2 == 1 { // a quoted cell of a CSV file can hold such a table
		return src, false
	}
	cells := strings.NewReplacer(`\|`, "|", "|", "\t", "\t", " ", "**", "", "<br>", " ", "<br/>", " ")
	prose := strings.NewReplacer("\t", " ", "**", "")
	lines := strings.Split(src, "\n")
	inTable, framed := false, false // framed: its rule begins with a bar
	for i, written := range lines {
		line := strings.TrimSpace(written)
		inTable = inTable && line != ""
		isHeading := i+1 < len(lines) && markdownRule().MatchString(lines[i+1])
		switch {
		case markdownRule().MatchString(written):
			inTable, framed = true, strings.HasPrefix(line, "|")
			lines[i] = ""
		case isHeading, strings.HasPrefix(line, "|"), inTable && (!framed || strings.HasSuffix(line, "|")):
			lines[i] = cells.Replace(strings.TrimPrefix(line, "|"))
		default:
			lines[i] = prose.Replace(line)
		}
	}
	return strings.Join(lines, "\n"), true
}
