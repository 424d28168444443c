package model

// DrawKey is what the random times of a step depend on, besides the seed: its place in the file as that
// is written. The step keeps it when others are added or left out, so that only the change makes a difference.
type DrawKey struct {
	Index int // in the script, for At
	Line  int // for After
}

// IsDrawn reports whether one of the times of a step is a range.
func (s *Step) IsDrawn() bool {
	return s.At != nil && s.At.Min != s.At.Max || s.After.Min != s.After.Max
}

// KeyAt returns the key of a step that has some index in its script.
func (s *Step) KeyAt(index int) DrawKey {
	if s.Key != nil {
		return *s.Key
	}
	return DrawKey{index, s.Pos.Line}
}
