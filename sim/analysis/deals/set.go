package deals

// set is a set of conditions or of links: bit i%8 of byte i/8 stands for the one with the index i.
type set []byte

// newSet returns an empty set with room for n members.
func newSet(n int) set { return make(set, (n+7)/8) }

func (s set) add(i int)      { s[i/8] |= 1 << (i % 8) }
func (s set) has(i int) bool { return s[i/8]>>(i%8)&1 == 1 }

// meets reports whether two sets have a member in common.
func (s set) meets(o set) bool {
	for i := range s {
		if s[i]&o[i] != 0 {
			return true
		}
	}
	return false
}

// within reports whether another set has all members of s.
func (s set) within(o set) bool {
	for i := range s {
		if s[i]&^o[i] != 0 {
			return false
		}
	}
	return true
}

// intersect makes s the set of what both a and b have.
func (s set) intersect(a, b set) {
	for i := range s {
		s[i] = a[i] & b[i]
	}
}
