package terms

import "encoding/json"

// jsonText returns a value, such as a move or a result, as JSON. Tests compare and print this text.
func jsonText(v any) string { return string(must(json.Marshal(v))) }

// politicalState returns the plans, the pledges, and which capitals have left the conference.
// Unlike State.Hash, it does not depend on the number of moves or the time of the record.
func politicalState(s *State) string {
	left := []bool{}
	for i := range s.capitals {
		left = append(left, s.capitals[i].left)
	}
	plans := Encode(func(c *Codec) {
		c.format = len(formats) - 1
		for _, p := range s.plans {
			c.plan(p)
		}
	})
	return jsonText([]any{s.Plans(), plans, s.Pledges(), left})
}
