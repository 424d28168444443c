package stress

import "slices"

// stoppedIn returns the plans that the run of a finding loses or delays, from all its changes.
// Finding.Changes lacks such a plan if a shorter fault of the same target stops it, too.
func stoppedIn(all []Change) []Change {
	return slices.DeleteFunc(slices.Clone(all), func(c Change) bool {
		return c.effect() != Loses && c.effect() != Delays
	})
}

// namedChanges returns the changes of a finding, and then the other plans that it stops.
func (f *Finding) namedChanges() []Change {
	all := slices.Clone(f.Changes)
	for _, c := range f.stopped {
		if !slices.ContainsFunc(f.Changes, func(own Change) bool { return own.ID == c.ID }) {
			all = append(all, c)
		}
	}
	return all
}
