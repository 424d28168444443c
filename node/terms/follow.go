package terms

import "slices"

// Follow is Apply for a reader who has only an excerpt of a record: the entries about some plans, and about all that
// these depend on. The state of those plans is then as in the whole record. Options.Verify must accept all moves.
func (s *State) Follow(e *Entry) {
	m := e.Move
	if e.Result.Sequence == 0 || m.Verb.HasNoCapital() {
		s.Apply(&m)
		return
	}
	if e.Result.Refused || m.Verb == VerbSay { // the cause of a refusal may be outside the excerpt
		m = Move{Conference: m.Conference, History: m.History, Capital: m.Capital, Time: m.Time, Verb: VerbSay, Text: "-"}
	}
	m.Number = s.LastNumber(m.Capital) + 1

	// A chain of replacements can be as long as the record, so an excerpt has only its nearest links.
	if m.Draft != nil && len(m.Draft.Replaces) > 0 {
		m.Draft = new(*m.Draft)
		m.Draft.Replaces = slices.DeleteFunc(slices.Clone(m.Draft.Replaces), func(id string) bool { return !s.isAdopted(id) })
	}
	s.Apply(&m)
	for _, event := range e.Result.Events {
		isReplaced := event.Facts != nil && event.Facts.Ending != nil && event.Facts.Ending.ReplacedBy != ""
		if isReplaced && s.isAdopted(event.Plan) && s.find(event.Plan).agreementLasts() {
			s.finish(s.edit(event.Plan), Expired, event.Facts.Ending)
		}
	}
}

func (s *State) isAdopted(id string) bool {
	p := s.find(id)
	return p != nil && p.Agreement != nil
}
