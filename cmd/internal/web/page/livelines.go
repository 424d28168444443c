package page

import (
	"reflect"
	"slices"
	"time"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
)

// Network says who reaches whom in a running conference. The parameters are ids of capitals.
type Network interface {
	Broken(a, b string) bool      // messages between the two do not arrive
	CanLead(id string) bool       // it reaches a quorum directly
	ReachesQuorum(id string) bool // directly or through another capital
	CanRecord(id string) bool     // it reaches a quorum, which has a leader or may elect one
	CutOff(id string) bool        // it runs, but broken or slow lines keep it from recording
}

// impairedNetwork is a [Network] that also knows its slow and lossy links.
type impairedNetwork interface {
	HasImpairedLink(id string) bool
	IsNearLimit() bool // the quorum depends on links that are only just too slow
}

// liveLines is a [Network] by the places of the capitals. It is the zero value while all lines work.
type liveLines struct {
	broken                     [][2]int // from and to
	canLead, canRecord, cutOff []int
	impaired                   []int
	isNearLimit                bool
}

// limitReach reports whether the lines decide who reaches a quorum.
func (lines liveLines) limitReach() bool { return len(lines.broken) > 0 || len(lines.cutOff) > 0 }

// SetNetwork tells the page which lines worked at a certain time.
func (l *Live) SetNetwork(n Network, at time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	lines := l.linesOf(n)
	canRecord := slices.ContainsFunc(l.capitals, func(c filmCapital) bool { return n.CanRecord(c.ID) })
	reachesQuorum := make([]bool, len(l.capitals))
	for c, capital := range l.capitals {
		reachesQuorum[c] = n.ReachesQuorum(capital.ID)
	}
	if !canRecord {
		l.observe(at, func() { l.noteOverdue(at) })
	}
	l.observe(at, func() { l.showLines(lines, reachesQuorum, at) })
}

func (l *Live) showLines(now liveLines, reachesQuorum []bool, at time.Time) {
	before := l.lines
	if reflect.DeepEqual(before, now) {
		return
	}
	l.lines = now
	t := l.raftTime(at)
	part := &happenings{Reach: []filmReach{l.reach(t)}}
	for _, pair := range slices.Concat(before.broken, now.broken) {
		if cut := slices.Contains(now.broken, pair); cut != slices.Contains(before.broken, pair) {
			part.Lines = append(part.Lines, filmLine{T: millis(t), From: pair[0], To: pair[1], Cut: cut})
		}
	}
	l.add(t, nil, part)
	for c, capital := range l.capitals {
		item := &sim.Item{Kind: sim.ItemFault, At: l.charter.Start.Add(terms.Duration(t / time.Second)), RaftAt: t, Capital: capital.ID}
		was, is := slices.Contains(before.cutOff, c), slices.Contains(now.cutOff, c)
		switch {
		case l.isNoted(capital.ID, is):
			continue
		case is && !was:
			item.Text = l.politics.words.Whose(capital.ID) + " node is running but cannot reach a quorum."
		case was && !is && reachesQuorum[c]:
			item.Text = l.politics.words.Whose(capital.ID) + " node can reach a quorum again."
		default:
			continue
		}
		l.add(t, item, &happenings{})
	}
}

// noteOverdue tells the votes whose time is over while no quorum can record that. The caller holds mu.
func (l *Live) noteOverdue(at time.Time) {
	t := l.raftTime(at)
	l.politics.book().Stall(l.charter.Start.Add(terms.Duration(t / time.Second)))
	if plans := l.politics.changed(); plans != nil {
		l.add(t, nil, &happenings{Plans: plans})
	}
}

func (l *Live) linesOf(n Network) liveLines {
	lines := liveLines{canLead: []int{}, canRecord: []int{}}
	for c, capital := range l.capitals {
		for to, other := range l.capitals {
			if n.Broken(capital.ID, other.ID) {
				lines.broken = append(lines.broken, [2]int{c, to})
			}
		}
		if n.CanLead(capital.ID) {
			lines.canLead = append(lines.canLead, c)
		}
		if n.ReachesQuorum(capital.ID) {
			lines.canRecord = append(lines.canRecord, c)
		}
		if n.CutOff(capital.ID) {
			lines.cutOff = append(lines.cutOff, c)
		}
	}
	if !lines.limitReach() {
		lines = liveLines{}
	}
	if links, ok := n.(impairedNetwork); ok {
		lines.isNearLimit = links.IsNearLimit()
		for c, capital := range l.capitals {
			if links.HasImpairedLink(capital.ID) {
				lines.impaired = append(lines.impaired, c)
			}
		}
	}
	return lines
}
