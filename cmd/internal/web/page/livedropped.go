package page

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

// filmAside is a record that a node has set aside, with moves that the cluster lacks.
type filmAside struct {
	Capital int    `json:"capital"` // index in filmRun.Capitals
	Folder  string `json:"directory"`
	Moves   int    `json:"moves"`
}

// SetDropped tells the page how many moves the cluster lacks of each record that a capital's node has set aside.
func (l *Live) SetDropped(capital string, byFolder map[string]int, at time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.observe(at, func() { l.showDropped(capital, byFolder, at) })
}

func (l *Live) showDropped(capital string, byFolder map[string]int, at time.Time) {
	c := slices.IndexFunc(l.capitals, func(x filmCapital) bool { return x.ID == capital })
	if c < 0 {
		return
	}
	all := slices.DeleteFunc(slices.Clone(l.aside), func(x filmAside) bool { return x.Capital == c })
	for _, folder := range slices.Sorted(maps.Keys(byFolder)) {
		all = append(all, filmAside{c, folder, byFolder[folder]})
	}
	slices.SortStableFunc(all, func(a, b filmAside) int { return cmp.Compare(a.Capital, b.Capital) })
	if slices.Equal(all, l.aside) {
		return
	}
	l.aside = all
	t := l.raftTime(at)
	l.add(t, nil, &happenings{Reach: []filmReach{l.reach(t)}})
}
