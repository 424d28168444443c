package model

import "fmt"

// RequireFixedMembers returns an error if the scenario changes its members. Every tool that has one set of voters
// for all plans asks this first. The parameter names the tool, such as "a briefing".
func (s *Scenario) RequireFixedMembers(tool string) error {
	if !s.ChangesMembers() {
		return nil
	}
	return fmt.Errorf(`%s assumes that the members never change, but this scenario has "founder: false", "admit" or "expel". `+
		`Use a copy without them, or see the result with "parley run"`, tool)
}
