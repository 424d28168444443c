package sim

import "github.com/parley-sim/parley/node/terms"

// Each move names its conference, and the bytes of messages decide their order within an instant, and so their delays
// and losses. If that name comes from the name of a file, the nodes get a fixed one, and the report gets the real one.

// fixedConference is that name. The one built-in scenario without an id has it, so its seeds give the runs of all releases.
const fixedConference = "march-truce"

// conferenceOfNodes returns the name by which the nodes know the conference, or "" if that is its own.
func (en *env) conferenceOfNodes() string {
	if en.scenario.Unnamed && en.options.On == Virtual {
		return fixedConference
	}
	return ""
}

// nameConference gives a move another conference, unless the name is "".
func nameConference(m *terms.Move, name string) {
	if name == "" {
		return
	}
	m.Conference = name
	if m.Charter != nil {
		m.Charter = new(*m.Charter)
		m.Charter.Conference = name
	}
}
