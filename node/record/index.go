package record

import (
	"cmp"
	"maps"
	"slices"
	"sync"

	"github.com/parley-sim/parley/node/terms"
)

// index says where a record has the moves about each topic. A topic is the id of a plan, a step or a pledged term,
// or the words of an incident. If two of these have the same name, an excerpt only gets longer.
type index struct {
	mu     sync.Mutex // protects all fields
	length int        // how many moves it has taken

	topics map[string]*topic
	all    []int32          // the places of the moves that have any topic
	last   map[string]int32 // by capital: the place of its last move
	plans  []int32          // the places of the first two proposals of different plans

	firstPlan string
}

type topic struct {
	places []int32 // of the moves about it, and of those that have an event about it
	needs  set     // the topics on which its state can depend
	near   set     // the plans that it replaces, or that replace it

	setters   []string // for a term: the plans whose texts have had it
	terms     set      // for a plan: the reverse
	isOpposed bool     // for a term: a text with it has met a veto or an objection
	adoption  uint64   // for a plan: the log index of its adoption
	endedWith uint64   // for a plan: the number of the move with which its agreement ended
}

type set map[string]bool

func (s *set) add(names ...string) {
	for _, name := range names {
		if name == "" {
			continue
		}
		if *s == nil {
			*s = set{}
		}
		(*s)[name] = true
	}
}

// general is the topic of the moves that can concern any plan, such as an admission.
const general = ""

// topicsOf returns what a move is about. A statement and a move of the clock are about nothing.
func topicsOf(m *terms.Move) (names []string) {
	if m.Verb == terms.VerbSay || m.Verb == terms.VerbClock {
		return nil
	}
	for _, name := range [...]string{m.Plan, m.Step, m.Term, m.Incident} {
		if name != "" {
			names = append(names, name)
		}
	}
	if names == nil || isOnMembers(m.Verb) {
		return []string{general}
	}
	return names
}

func isOnMembers(verb terms.Verb) bool {
	return verb == terms.VerbLeave || verb == terms.VerbReturn || verb == terms.VerbAdmit || verb == terms.VerbExpel
}

// topicsIn returns the topics of an entry's move and of its events.
func topicsIn(e *terms.Entry) []string {
	names := topicsOf(&e.Move)
	for i := range e.Result.Events {
		event := &e.Result.Events[i]
		if event.Plan != "" {
			names = append(names, event.Plan)
		} else {
			names = append(names, event.Terms...)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// locked returns the index of the moves, which the caller must unlock. It may have later moves, too.
func (m Moves) locked() *index {
	x := m.index
	x.mu.Lock()
	for _, e := range m.From(x.length) {
		x.add(e)
	}
	return x
}

// addAt takes entries that begin at a place, if they are the next ones. Then they need not be decoded again.
func (x *index) addAt(place int, entries []terms.Entry) {
	x.mu.Lock()
	defer x.mu.Unlock()
	for i := 0; i < len(entries) && x.length == place+i; i++ {
		x.add(&entries[i])
	}
}

// topic returns a topic, and adds it if it is new.
func (x *index) topic(name string) *topic {
	if x.topics[name] == nil {
		x.topics[name] = &topic{}
	}
	return x.topics[name]
}

func (x *index) add(e *terms.Entry) {
	if x.topics == nil {
		x.topics, x.last = map[string]*topic{}, map[string]int32{}
	}
	place, m, names := int32(x.length), &e.Move, topicsIn(e)
	x.length++
	x.last[m.Capital] = place
	if names == nil {
		return
	}
	x.all = append(x.all, place)
	isSecond := len(x.plans) == 1 && m.Plan != x.firstPlan
	if makesText(e) && (x.plans == nil || isSecond) {
		x.plans, x.firstPlan = append(x.plans, place), cmp.Or(x.firstPlan, m.Plan)
	}
	for _, name := range names {
		t := x.topic(name)
		t.places = append(t.places, place)
	}
	if own := topicsOf(m); own != nil {
		x.needTabled(own[0], m.Citing...) // also to word a refusal
		if !e.Result.Refused {
			x.link(own[0], own[1:], m)
		}
	}
	for i := range e.Result.Events {
		switch event := &e.Result.Events[i]; {
		case event.Kind == terms.EventDecided && event.Detail == string(terms.Adopted):
			x.topic(event.Plan).adoption = e.Index
		case event.Kind == terms.EventExpired, event.Kind == terms.EventCollapsed:
			x.topic(event.Plan).endedWith = e.Result.Sequence
		}
	}
}

func (x *index) need(name string, others ...string) { x.topic(name).needs.add(others...) }

// join notes that two topics depend on each other.
func (x *index) join(a, b string) {
	x.need(a, b)
	x.need(b, a)
}

// link notes on what the first topic of an accepted move depends because of that move.
func (x *index) link(name string, others []string, m *terms.Move) {
	for _, other := range others {
		x.join(name, other)
	}
	t, text := x.topic(name), m.Set
	x.needTabled(name, m.Term)
	x.needTabled(name, m.Of...)
	if m.Verb == terms.VerbVeto || m.Verb == terms.VerbObject && m.IsAnswer() {
		for term := range t.terms {
			x.topics[term].isOpposed = true
		}
	}
	if m.If != nil {
		x.needFor(name, *m.If)
	}
	if d := m.Draft; d != nil {
		text = d.Terms
		x.needFor(name, d.Requires...)
		for _, l := range d.Lifetimes() {
			if x.needTabled(name, l.Term); l.While != nil {
				x.needFor(name, *l.While)
			}
		}
		for _, step := range d.Steps {
			x.join(name, step.ID)
			x.needFor(name, step.Requires...)
			x.needTabled(name, step.AfterTerm, step.WithinTerm)
		}
		for _, rival := range d.RivalOf {
			x.join(name, rival)
		}
		for _, id := range d.Replaces {
			t.near.add(id)
			x.topic(id).near.add(name)
		}
	}
	for _, s := range text {
		if term := x.topic(s.Term); !t.terms[s.Term] {
			t.terms.add(s.Term)
			term.setters = append(term.setters, name)
		}
	}
}

// needTabled notes that a move names terms. On an open agenda, they exist only since a plan or a pledge has had them.
func (x *index) needTabled(name string, ids ...string) {
	for _, id := range ids {
		term := x.topics[id]
		switch {
		case id == "" || term == nil || x.topic(name).terms[id]:
		case term.setters != nil:
			x.need(name, term.setters[0])
		default:
			x.need(name, id)
		}
	}
}

// everySetter begins the name that stands for all plans that set a term.
const everySetter = "\x00"

func (x *index) needFor(name string, conditions ...terms.Condition) {
	for _, c := range conditions {
		x.needFor(name, slices.Concat(c.All, c.Any)...)
		x.need(name, c.To, c.Plan, c.Violated, c.Step, c.Pledged)
		if x.needTabled(name, c.Pledged); c.Test != nil {
			x.needTabled(name, c.Test.Term)
			x.need(name, everySetter+c.Test.Term)
		}
	}
}

// AdoptionIndex returns the log index of the entry that adopted a plan, or 0.
func (m Moves) AdoptionIndex(plan *terms.PlanView) uint64 {
	x := m.locked()
	defer x.mu.Unlock()
	return x.known(plan.ID).adoption
}

// known returns a topic for reading. It is empty if the record has no such name.
func (x *index) known(name string) topic {
	if t := x.topics[name]; t != nil {
		return *t
	}
	return topic{}
}

// landmarks returns the places that every excerpt has, so that it tells the record's time, each capital's last
// number, and whether there are several plans.
func (x *index) landmarks() []int32 {
	return slices.AppendSeq(slices.Clone(x.plans), maps.Values(x.last))
}
