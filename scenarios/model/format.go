package model

import "fmt"

// FormatError refuses a file that has no "format" line and ends otherwise than in [Scenario.Format1].
// The difference is a clause that names both endings.
func (s *Scenario) FormatError(difference string) error {
	p := Problem{File: s.File, Pos: Position{Line: 1, Column: 1}, Text: fmt.Sprintf(`the file has no "format" line: %s`, difference)}
	p.Hint = `to keep the earlier result, add "format: 1"; to accept the new one, add "format: 2"`
	p.Detail.OffersFormat1, p.Detail.OffersFormat2 = true, true
	return &Errors{Problems: []Problem{p}}
}
