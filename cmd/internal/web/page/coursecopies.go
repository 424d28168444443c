package page

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/copies"
	"github.com/parley-sim/parley/sim/observe/raftlogs"
	"github.com/parley-sim/parley/sim/report/wording"
)

// planText is one version of a plan.
type planText struct {
	Plan     string   `json:"plan"`
	Version  int      `json:"version"`
	Articles []string `json:"articles"`
	Changed  []string `json:"changed,omitempty"` // those that the version before lacks, and what it alone has

	Provisions []string `json:"provisions,omitempty"`
	Replaces   string   `json:"replaces,omitempty"` // the agreements that it would end, in words, for a live page

	Terms [][3]string `json:"terms,omitempty"` // the id, the name and the value of each, for the form of a live page

	settings []terms.Setting
}

// band is a time in which a node holds another version or state of a plan than its bar shows.
type band struct {
	span     // with the state, the stage and the version that the node holds
	Lane int `json:"lane"`

	Stored    int  `json:"stored,omitempty"`    // a later version that the node has stored, but not applied
	Restarted bool `json:"restarted,omitempty"` // with Stored: a restart has emptied the node's state
}

// shortestBand is in seconds. A deadline is recorded a second later, and a live page hears of each node in turn.
const shortestBand = 3

// holding says what each node has of the record from a time on.
type holding struct {
	at    float64
	nodes []progress
}

// progress counts a node's moves.
type progress struct {
	applied     int // -1 if that is not known
	stored      int // on a live page, it can have more
	isReplaying bool
}

func (p *plotter) textOf(plan string, version int) *planText {
	if i := slices.IndexFunc(p.Texts, func(t planText) bool { return t.Plan == plan && t.Version == version }); i >= 0 {
		return &p.Texts[i]
	}
	return &planText{}
}

// addTexts adds each version.
func (p *plotter) addTexts(history copies.History, w wording.Words) {
	latest := map[string]int{}
	for _, held := range history {
		for _, plan := range held {
			if latest[plan.ID] != plan.Version {
				latest[plan.ID] = plan.Version
				p.Texts = append(p.Texts, planText{Plan: plan.ID, Version: plan.Version, settings: plan.Terms})
			}
		}
	}
	for i := range p.Texts {
		t := &p.Texts[i]
		t.Articles = []string{}
		if d := w.DraftOf(t.Plan, t.Version); d != nil {
			d.Terms = t.settings // in the order of the state, like the changes
			whole := w.WholeDraft(d)
			t.Articles, t.Provisions = append(t.Articles, whole.Articles...), whole.Provisions
			if p.live {
				t.Replaces = w.Replaced(d)
			}
		}
		if p.live {
			for _, s := range t.settings {
				t.Terms = append(t.Terms, [3]string{s.Term, w.TermName(s.Term), editableValue(s, w)})
			}
		}
		if t.Version > 1 {
			before := p.textOf(t.Plan, t.Version-1).settings
			t.Changed = differences(t.settings, before, w)
		}
	}
}

// editableValue writes a value as a user would type it, such as 30d, and not as a sentence has it.
func editableValue(s terms.Setting, w wording.Words) string {
	switch s.Value.Kind {
	case terms.KindChoice:
		return s.Value.Choice
	case terms.KindFlag:
		return w.Value(s.Term, s.Value)
	}
	return scenarios.WriteValue(s.Value)
}

// differences writes what one text has and another lacks, and then the terms that only the other has.
func differences(own, other []terms.Setting, w wording.Words) []string {
	all := w.WholeDraft(&terms.Draft{Terms: copies.Differing(own, other)}).Articles
	for _, s := range other {
		if !slices.ContainsFunc(own, func(x terms.Setting) bool { return x.Term == s.Term }) {
			all = append(all, "without "+w.Terms([]string{s.Term}))
		}
	}
	return all
}

// seesDisks reports whether the run's events say what each node stores. Of a process, they say only what it applies.
func (p *plotter) seesDisks() bool { return p.run.On != string(sim.Cluster) }

// holdingsOf follows the nodes of a run.
func (p *plotter) holdingsOf(charter *terms.Charter, record []terms.Entry, events []sim.Event) (all []holding) {
	m, at := raftlogs.Start(charter, record), p.run.StartsAt
	note := func() {
		now := holding{at, make([]progress, len(charter.Capitals))}
		for c := range charter.Capitals {
			id := charter.Capitals[c].ID
			now.nodes[c] = progress{m.Nodes[id].Moves(), m.Stored(id), m.Nodes[id].IsReplaying()}
			if isDown := m.Nodes[id].Role == ""; isDown && !p.seesDisks() {
				now.nodes[c].applied = -1
			}
		}
		all = append(all, now)
	}
	for i := range events {
		if e := &events[i]; e.Kind == sim.EventTime && seconds(e.Time, e.Fraction) > at {
			note()
			at = seconds(e.Time, e.Fraction)
		}
		events[i].AddTo(m)
	}
	note()
	return all
}

// holdings follows what the nodes of a running conference have said of themselves.
func (l *Live) holdings() (all []holding) {
	nodes := slices.Repeat([]progress{{applied: -1}}, len(l.capitals))
	faults, before := l.faultsAmongSkips(), &Note{}
	for i := range l.parts {
		part := &l.parts[i]
		for ; len(faults) > 0 && float64(faults[0].At) < part.EndsAt; before, faults = &faults[0], faults[1:] {
			l.holdAtFault(nodes, before, &faults[0])
			all = append(all, holding{float64(faults[0].At), slices.Clone(nodes)})
		}
		if len(part.Applied)+len(part.Roles) == 0 {
			continue
		}
		for _, x := range part.Applied {
			nodes[int(x[1])].applied = int(x[2])
		}
		for _, x := range part.Stored {
			nodes[int(x[1])].stored = int(x[2])
		}
		for _, x := range part.Roles {
			if isSilent(x[2]) {
				nodes[int(x[1])].applied = -1
			}
		}
		all = append(all, holding{part.EndsAt, slices.Clone(nodes)})
	}
	return all
}

// addBands compares each node's copy with each part of a bar.
func (p *plotter) addBands(holdings []holding, history copies.History) {
	for c := range p.run.Capitals {
		for i := range p.Spans {
			if part := &p.Spans[i]; part.Plan != "" {
				p.addBandsBelow(part, c, holdings, history)
			}
		}
	}
	p.Bands = slices.DeleteFunc(p.Bands, func(b band) bool {
		staysBehind := b.Open && (!p.live || !p.canRecord(b.Lane, p.run.RaftEnd))
		return b.To-p.behindSince(&b) < shortestBand && !staysBehind
	})
}

// behindSince returns from when a band shows a delay. A skip jumps over days between two polls of a live page,
// so a healthy node is late only from the newest move that it could have had.
func (p *plotter) behindSince(b *band) float64 {
	isOut := func(r filmReach) bool {
		return b.From <= p.timeAt(r.T) && p.timeAt(r.T) <= b.To && !slices.Contains(r.Record, b.Lane)
	}
	if !p.live || !p.canRecord(b.Lane, (b.From-p.run.StartsAt)*1000) || slices.ContainsFunc(p.run.Reach, isOut) {
		return b.From
	}
	return max(b.From, p.lastMoveBy(b.To))
}

// lastMoveBy returns the time of the newest move of a live page's record at a time, or 0.
func (p *plotter) lastMoveBy(at float64) float64 {
	if n, _ := slices.BinarySearch(p.times, math.Floor(at)+1); n > 0 {
		return p.times[n-1]
	}
	return 0
}

func (p *plotter) addBandsBelow(part *span, c int, holdings []holding, history copies.History) {
	// A plan has the same place in all copies that have it.
	place := slices.IndexFunc(history.After(len(history)), func(x copies.Plan) bool { return x.ID == part.Plan })
	for i, h := range holdings {
		endsEarlier := i+1 < len(holdings) && holdings[i+1].at < part.From
		if endsEarlier || h.at > part.To {
			continue
		}
		node := h.nodes[c]
		b := band{span: span{Plan: part.Plan, From: max(part.From, h.at), To: part.To, Open: part.Open}, Lane: c}
		if i+1 < len(holdings) && holdings[i+1].at <= part.To {
			b.To, b.Open = holdings[i+1].at, false
		}
		if n := min(node.applied, len(p.times)); n > 0 { // a node can tell of a move before the page knows of the skip to it
			b.From = max(b.From, p.times[n-1])
		}
		if node.applied < 0 || b.To < b.From || b.To == b.From && !b.Open {
			continue
		}
		held := copies.Plan{ID: part.Plan}
		all := history.After(node.applied)
		if place >= 0 && place < len(all) {
			held = all[place]
		}
		b.Kind, b.Stage, b.Version = held.State, held.Stage, held.Version
		if b.isLike(part) {
			continue
		}
		if stored := history.After(node.stored).Plan(part.Plan).Version; stored > held.Version {
			b.Stored, b.Restarted = stored, node.isReplaying
		}
		if b.From == part.From {
			b.FromOrder = part.FromOrder
		}
		if n := len(p.Bands) - 1; n >= 0 && b.continues(&p.Bands[n]) {
			b.From, b.FromOrder, p.Bands = p.Bands[n].From, p.Bands[n].FromOrder, p.Bands[:n]
		}
		b.Words = p.wordsOfBand(&b, held, part)
		p.Bands = append(p.Bands, b)
	}
}

func (b *band) continues(last *band) bool {
	storesTheSame := last.Stored == b.Stored && last.Restarted == b.Restarted
	return last.Lane == b.Lane && last.To == b.From && last.isLike(&b.span) && storesTheSame
}

func (s *span) isLike(other *span) bool {
	return s.Plan == other.Plan && s.Version == other.Version && s.Kind == other.Kind && s.Stage == other.Stage
}

// wordsOfBand says what a node holds, in so far as a part of the bar has something else.
func (p *plotter) wordsOfBand(b *band, held copies.Plan, part *span) []string {
	version, state := fmt.Sprint("v", held.Version), strings.ReplaceAll(held.State, "-", " ")
	stored := fmt.Sprintf("v%d stored, not applied", b.Stored)
	switch {
	case b.Restarted:
		return []string{stored + " since the restart", stored, "not applied", "behind"}
	case b.Stored > 0:
		return []string{stored, "not applied", "behind"}
	case held.Version == 0 && !p.seesDisks():
		return []string{"behind: plan not applied", "behind"}
	case held.Version == 0:
		return []string{"behind: missing this plan", "behind"}
	case held.Version == part.Version && held.State == part.Kind:
		return []string{"behind: " + version + " still in stage " + wording.Clean(held.Stage), "behind: earlier stage", "behind"}
	case held.Version == part.Version && held.State == string(terms.Adopted):
		return []string{"behind: " + version + " still not in force", "behind: not in force", "behind"}
	case held.Version == part.Version:
		return []string{"behind: " + version + " still " + state, "behind: still " + state, "behind"}
	}
	return []string{"behind: only " + version, "behind"}
}
