package model

// DrawKey is what the random times of a step depend on, besides the seed: its place in the file as that
// is written. The step keeps it when others are added or left out, so that only the change makes a difference.
type DrawKey struct {
	Index int // in the script
	Line  int // 0 unless the step has DrawsByLine
}

// IsDrawn reports whether one of the times of a step is a range.
func (s *Step) IsDrawn() bool {
	return s.At != nil && s.At.IsRange() || s.After.IsRange()
}

// KeyAt returns the key of a step that has some index in its script.
func (s *Step) KeyAt(index int) DrawKey {
	if s.Key != nil {
		return *s.Key
	}
	return s.keyOf(index, s.Pos.Line)
}

func (s *Step) keyOf(index, line int) DrawKey {
	if !s.DrawsByLine {
		return DrawKey{Index: index}
	}
	return DrawKey{index, line}
}
