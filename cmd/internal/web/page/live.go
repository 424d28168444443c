package page

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
)

// Live is the page of a running conference. Its handler serves the page and a stream of server-sent
// events with everything that happens. The caller decides who may use the handler. The methods of
// Live are safe for concurrent use.
//
// On this page, Raft time is the time since the conference began. The page shows no messages
// between the machines, because this program cannot see them.
type Live struct {
	mu       sync.Mutex     // protects all other fields
	charter  *terms.Charter // also has the capitals that were admitted later
	entries  []terms.Entry  // the record so far
	capitals []filmCapital
	machines []Machine         // the last known status of each machine, in the order of capitals
	heard    []bool            // whether the page has a role of each machine
	starting []bool            // whether that role is startingRole
	members  liveMembers       // the last known members
	logs     liveLogs          // the last known ends of the Raft logs
	lines    liveLines         // the last known state of the lines
	blocked  string            // see SetBlockedElection
	aside    []filmAside       // see SetDropped
	politics *politics         // describes the plans after each move
	captions *report.Captioner // describes each move in words
	offers   *offers           // nil until a page with controls needs them after a move

	typed      Typed
	notes      []Note          // those that the page shows
	faultSteps map[int]Note    // the notes of faults, by the index of their step
	waiting    []*sim.Played   // the moves of these notes that still wait
	notedOut   map[string]bool // by capital, from the first fault that has hit it: it cannot record

	skipped int64  // how many seconds the clocks of the nodes are ahead
	skips   []skip // how they got there

	observed     []observation // since the last call of begin
	ledIn        uint64        // the highest Raft term in which the page has seen a leader
	hasLateMoves bool          // the parts lack the order that putBeforeLaterLeaders has found
	movedAt      time.Duration // the Raft time of the last move
	movedIn      uint64        // its Raft term

	generation int           // it grows when browsers must load the page again
	parts      []happenings  // what has happened, in order
	steps      int           // the number of steps in all parts
	raftEnd    time.Duration // when the last part happened, counted from the start of the conference
	changed    chan struct{} // closed when there is another part
}

// Machine is the status of a capital's machine.
type Machine struct {
	Answers   bool   // the machine answers; if not, SetStatus ignores the other fields, except Paused
	Paused    bool   // it does not answer because "parley pause" has frozen it
	Role      string // Follower, Candidate, Leader or Shutdown
	RaftTerm  uint64 // the last known Raft term; 0 if none is known
	Leader    string // the id of the capital that leads, as far as the machine knows; "" if it knows no leader
	LastIndex uint64 // the index of the last entry in its Raft log
	Applied   uint64 // how many moves of the record its state machine has applied
	DiskError bool   // a write to its disk has failed, and it has stored no move since
}

// code returns the machine's role, in the form of roleCode.
func (m Machine) code() float64 {
	if m.Paused {
		return pausedRole
	}
	return roleCode(m.Role)
}

// NewLive returns an empty page for a conference. Call Move and SetStatus to add what happens.
func NewLive(charter *terms.Charter) *Live {
	l := &Live{charter: charter, changed: make(chan struct{})}
	l.begin()
	return l
}

// begin starts a new page with the moves so far. The caller holds mu, unless no other goroutine can
// use l yet.
func (l *Live) begin() {
	l.observed, l.logs = nil, liveLogs{}
	l.rebuild()
}

// rebuild is like begin, but keeps what the page has observed.
func (l *Live) rebuild() {
	conference := recap.NewConference(&model.Scenario{Charter: *l.charter})
	for i := range l.entries {
		conference.Take(&l.entries[i])
	}
	l.charter = cmp.Or(conference.State.Charter(), l.charter)
	l.capitals = capitalsOf(l.charter)
	l.machines = make([]Machine, len(l.capitals))
	l.heard, l.starting = make([]bool, len(l.capitals)), make([]bool, len(l.capitals))
	l.lines, l.members, l.skipped, l.blocked = liveLines{}, liveMembers{}, 0, ""
	l.aside, l.skips = nil, nil
	l.offers = nil
	l.politics = newPolitics(&model.Scenario{Charter: *l.charter, Start: l.charter.Start, Dating: l.words().Dating(),
		UsesSeconds: l.typed.Seconds})
	l.politics.conference.KnowOnlyRecord()
	l.captions = report.NewCaptioner(l.words())
	notes := l.allNotes()
	l.notes, l.waiting, l.notedOut = nil, nil, map[string]bool{}
	l.faultSteps, l.hasLateMoves, l.movedAt, l.movedIn = map[int]Note{}, false, 0, 0
	l.generation++ // so the streams tell the browsers to load the page again
	l.parts, l.steps, l.raftEnd = nil, 0, 0
	l.replay(notes)
}

// Move adds the next move of the record. If the record already has moves, add them all before the
// first call of SetStatus. Otherwise their Raft time on the page can be too late.
func (l *Live) Move(e *terms.Entry) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.readNotes()
	l.entries = append(l.entries, *e)
	if hasEvent(e, terms.EventAdmitted) {
		l.begin() // the page has one more capital
	} else {
		l.putBeforeLaterLeaders(e)
		l.take(e)
		if hasEvent(e, terms.EventSeated, terms.EventExpelled) {
			l.rebuild() // only a new page gets LaterNeeds
		}
	}
}

// RemoveAfter removes all moves after the move with the given number. Call RemoveAfter when the
// conference was restored from a backup.
func (l *Live) RemoveAfter(after uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.entries = l.entries[:min(after, uint64(len(l.entries)))]
	l.begin()
}

func (l *Live) words() wording.Words {
	words := wording.WordsOf(l.charter).WithSeconds(l.typed.Seconds)
	if l.typed.InDays {
		return words.InDays()
	}
	return words
}

// Reset empties the page, for a conference that is founded anew.
func (l *Live) Reset(charter *terms.Charter) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.charter, l.entries = charter, nil
	l.begin()
}

// SetTime lets the page reach a time at which nothing need have happened.
func (l *Live) SetTime(at time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.observe(at, func() { l.showTime(at) })
}

func (l *Live) showTime(at time.Time) {
	if t := l.raftTime(at); t > l.raftEnd {
		l.politics.book().Reach(terms.Instant(at.Unix()))
		l.add(t, nil, &happenings{Plans: l.politics.changed()})
	}
}

// take adds a new part to the page: a move, and what it has changed. The caller holds mu.
func (l *Live) take(e *terms.Entry) {
	// A time.Duration cannot be longer than 292 years. So take counts at most 100 years between the
	// start of the conference and a move.
	const most = 100 * 365 * terms.Day
	since := time.Duration(min(max(e.Move.Time.Sub(l.charter.Start), 0), most)) * time.Second
	at := max(since, l.raftEnd) // the time of a move has no fractions of a second, so it can be before the last part
	l.movedAt, l.movedIn = at, e.RaftTerm
	var now happenings
	l.politics.take(e, &now)
	l.offers = nil
	now.Agreements = l.politics.agreements()
	now.Record = []filmEntry{entryOf(l.politics, e, at, l.capitals)}
	item := &sim.Item{Kind: sim.ItemMove, At: e.Move.Time, RaftAt: at, Events: e.Result.Events, Capital: e.Move.Capital}
	switch {
	case e.Move.Verb.HasNoCapital():
		item = nil
	case e.Move.Verb == terms.VerbClock:
		item.Kind, item.Capital = sim.ItemEvents, ""
	default:
		item.Move = &sim.Played{Move: e.Move, Outcome: "recorded", Code: e.Result.Code, Reason: e.Result.Reason, Facts: e.Result.Facts, Index: e.Index}
		if e.Result.Refused {
			item.Move.Outcome = "refused"
		}
		l.endWait(item)
	}
	l.captions.Record(e)
	l.add(at, item, &now)
	retell(now.Record, []terms.Entry{*e}, now.Steps, l.politics.words)
}

// SetSkipped tells the page how many seconds parley skip has set the clocks ahead. The parameter "at" is
// what they show.
func (l *Live) SetSkipped(seconds int64, at time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.observe(at, func() { l.showSkipped(seconds, at) })
}

func (l *Live) showSkipped(seconds int64, at time.Time) {
	if seconds <= l.skipped {
		return
	}
	l.skipped, l.skips = seconds, append(l.skips, skip{float64(at.Unix()), float64(seconds)})
	t := l.raftTime(at)
	item := &sim.Item{Kind: sim.ItemFault, At: l.charter.Start.Add(terms.Duration(t / time.Second)), RaftAt: t, Text: report.Skipped(seconds)}
	l.add(t, item, &happenings{})
}

// SetStatus tells the page which status a capital's machine had at a certain time.
func (l *Live) SetStatus(capital string, m Machine, at time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	known := len(l.observed)
	l.observe(at, func() { l.showStatus(capital, m, at) })
	if len(l.observed) > known && m.Answers && m.Role == "Leader" {
		l.observed[known].leads, l.ledIn = m.RaftTerm, max(l.ledIn, m.RaftTerm)
	}
}

func (l *Live) showStatus(capital string, m Machine, at time.Time) {
	c := slices.IndexFunc(l.capitals, func(x filmCapital) bool { return x.ID == capital })
	if c < 0 || slices.Contains(l.members.expelled, c) {
		return
	}
	if !m.Answers && !m.Paused && l.isStarting(c, at) {
		l.showStarting(c, at)
		return
	}
	before, isFirst := l.machines[c], !l.heard[c] || l.starting[c]
	if !m.Answers {
		m = Machine{Paused: m.Paused, RaftTerm: before.RaftTerm}
	}
	if m == before && !isFirst {
		return
	}
	l.machines[c], l.heard[c], l.starting[c] = m, true, false
	t := l.raftTime(at)
	if l.movedIn != 0 && m.RaftTerm > l.movedIn { // it is after that move, even if the page's clock is behind
		t = max(t, l.movedAt+time.Millisecond)
	}
	now, place := &happenings{}, float64(c)
	if isFirst || m.code() != before.code() || m.RaftTerm != before.RaftTerm {
		now.Roles = [][4]float64{{millis(t), place, m.code(), float64(m.RaftTerm)}}
	}
	if m.Leader != before.Leader || m.DiskError != before.DiskError || m.Answers != before.Answers && l.diskErrors() != nil {
		now.Reach = []filmReach{l.reach(t)}
	}
	if m.Answers {
		stored := m.Applied // the page may not have these moves yet
		if m.Leader != "" { // otherwise its log can end with entries that are not those of the record
			stored = max(stored, uint64(movesUpTo(l.entries, m.LastIndex)))
		}
		now.Stored = [][3]float64{{millis(t), place, float64(stored)}}
		now.Applied = [][3]float64{{millis(t), place, float64(m.Applied)}}
	}
	l.add(t, l.itemOf(c, &before, &m, t), now)
}

// itemOf returns an item for the timeline if a machine stops answering, answers again or is
// elected. Otherwise it returns nil. The parameter c is the index of the machine's capital.
func (l *Live) itemOf(c int, before, m *Machine, t time.Duration) *sim.Item {
	item := &sim.Item{At: l.charter.Start.Add(terms.Duration(t / time.Second)), RaftAt: t, Capital: l.capitals[c].ID}
	switch {
	case *before == Machine{}: // the page has just begun, so this is no news
		return nil
	case before.Answers != m.Answers && l.isNoted(item.Capital, !m.Answers):
		return nil
	case before.Answers && m.Paused:
		item.Kind, item.Text = sim.ItemFault, l.politics.words.Whose(l.capitals[c].ID)+" node is paused."
	case before.Answers && !m.Answers:
		item.Kind, item.Text = sim.ItemFault, l.politics.words.Whose(l.capitals[c].ID)+" node has stopped responding."
	case before.RaftTerm > 0 && !before.Answers && m.Answers:
		item.Kind, item.Text = sim.ItemFault, l.politics.words.Whose(l.capitals[c].ID)+" node is responding again."
	case m.Role == "Leader" && (before.Role != "Leader" || before.RaftTerm != m.RaftTerm):
		item.Kind, item.RaftTerm = sim.ItemElection, m.RaftTerm
	default:
		return nil
	}
	return item
}

// reach returns which capitals can record a move: while all lines work, those whose machines have a
// leader. The field Majority leaves out capitals that do not vote in Raft.
func (l *Live) reach(t time.Duration) filmReach {
	r := filmReach{T: millis(t), Majority: []int{}, Record: []int{}, DiskError: l.diskErrors(), Voters: l.members.voters}
	r.Impaired, r.NearLimit, r.SetAside = l.lines.impaired, l.lines.isNearLimit, l.aside
	if l.blocked != "" {
		r.Blocked, r.CutOff = l.blocked, l.lines.cutOff
		return r
	}
	if l.lines.limitReach() {
		r.Majority, r.Record, r.CutOff = l.lines.canLead, l.lines.canRecord, l.lines.cutOff
		return r
	}
	onlyDisks := r.DiskError != nil && l.quorumAnswers() // then the lack of a leader says nothing about the lines
	for c, m := range l.machines {
		if m.Leader != "" || onlyDisks && m.Answers {
			r.Record = append(r.Record, c)
			if l.votes(c) {
				r.Majority = append(r.Majority, c)
			}
		}
	}
	return r
}

// diskErrors returns the capitals whose machines have a DiskError, or nil.
func (l *Live) diskErrors() (capitals []int) {
	for c, m := range l.machines {
		if m.DiskError {
			capitals = append(capitals, c)
		}
	}
	return capitals
}

func (l *Live) quorumAnswers() bool {
	voters, answering := 0, 0
	for c, m := range l.machines {
		if !l.votes(c) {
			continue
		}
		if voters++; m.Answers {
			answering++
		}
	}
	return 2*answering > voters
}

// add adds a part to the page, with what has happened at the Raft time t. If item is not nil, the
// page also describes the item in words, such as "Kyiv consents to truce". The caller holds mu.
func (l *Live) add(t time.Duration, item *sim.Item, part *happenings) {
	if item != nil {
		for _, step := range l.captions.Item(item) {
			step.Item = l.steps
			l.steps++
			part.Steps = append(part.Steps, stepOf(item, &step, l.capitals))
		}
	}
	l.raftEnd = t
	part.RaftEnd, part.EndsAt = millis(t), float64(l.charter.Start.Add(terms.Duration(t/time.Second)))
	l.parts = append(l.parts, *part)
	close(l.changed) // wakes the streams
	l.changed = make(chan struct{})
}

// heartbeat is how often a stream sends something, even if nothing has happened.
const heartbeat = 10 * time.Second

// pollInterval is how long a page with controls waits before it asks for news again.
const pollInterval = 200 * time.Millisecond

// Handler serves the page at / and its stream at /events.
func (l *Live) Handler() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /{$}", l.page)
	mux.HandleFunc("GET /events", l.events)
	return mux
}

// page sends the page as it is before the first move. The page then gets all moves from the stream.
func (l *Live) page(w http.ResponseWriter, r *http.Request) {
	controls := panelStart(r.Context())
	l.mu.Lock()
	run := filmRun{ID: l.charter.Conference, Title: l.charter.Conference, On: "cluster", Dating: int(l.words().Dating()), Zone: int(l.charter.Zone), About: []string{},
		StartsAt: float64(l.charter.Start), Capitals: l.capitals, AtStart: recap.NewConference(&model.Scenario{Charter: *l.charter}).Moment("", false),
		happenings: happenings{EndsAt: float64(l.charter.Start)}}
	run.Seconds = l.typed.Seconds
	run.Needs, run.LaterNeeds = l.needs()
	if controls != nil {
		run.AtStart.Reason = "Choose a capital, and propose a plan."
	} else if l.typed.FirstMove != "" {
		run.AtStart.Reason = "To make the first move, run this in a terminal: " + l.typed.FirstMove
	}
	f := film{Live: fmt.Sprintf("events?film=%d", l.generation), Controls: controls, Runs: []filmRun{run}}
	l.mu.Unlock()
	if controls != nil {
		f.Live += "&once" // a browser has six connections for all tabs, and the commands need them
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	_ = f.write(w, run.Title) // an error means that the browser has closed the connection
}

// events streams everything that happens, in parts (see Live.parts). The id of an event is the
// number of parts that the browser then has. When a browser connects again, it sends the last id
// that it received. With the parameter "once", the response ends at once, so the browser polls.
func (l *Live) events(w http.ResponseWriter, r *http.Request) {
	generation, err := strconv.Atoi(r.URL.Query().Get("film"))
	position, err2 := strconv.Atoi(cmp.Or(r.Header.Get("Last-Event-ID"), "0"))
	if err != nil || err2 != nil || position < 0 {
		http.Error(w, "the \"film\" parameter and Last-Event-ID header must be non-negative integers; reload the page",
			http.StatusBadRequest)
		return
	}
	w.Header().Set("Content-Type", "text/event-stream")
	hasControls := panelStart(r.Context()) != nil
	if r.URL.Query().Has("once") {
		event, next, _ := l.news(generation, position, hasControls)
		// An error means that the browser has closed the connection.
		_, _ = fmt.Fprintf(w, "%sid: %d\nretry: %d\n\n", event, next, pollInterval.Milliseconds())
		return
	}
	control := http.NewResponseController(w)
	beat := time.NewTicker(heartbeat)
	defer beat.Stop()
	for {
		event, next, changed := l.news(generation, position, hasControls)
		position = next
		_ = control.SetWriteDeadline(time.Now().Add(heartbeat)) // this fails only in tests, which have no connection
		_, err := io.WriteString(w, cmp.Or(event, ": still here\n\n"))
		if errors.Join(err, control.Flush()) != nil {
			return
		}
		select {
		case <-changed:
		case <-beat.C:
		case <-r.Context().Done():
			return
		}
	}
}

// news returns the next event for a browser. The event has the parts that the browser does not have
// yet, or tells the browser to load the page again. If there is nothing new, the event is "".
//
// The parameter "generation" is the value that l.generation had when the browser loaded the page.
// The parameter "position" is the number of parts that the browser has already. The result next is
// this number after the event. The channel changed is closed when there is another part.
func (l *Live) news(generation, position int, hasControls bool) (event string, next int, changed <-chan struct{}) {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch {
	case generation != l.generation || position > len(l.parts):
		return "event: reload\ndata: {}\n\n", position, l.changed
	case position == len(l.parts):
		return "", position, l.changed
	}
	parts := slices.Clone(l.parts[position:])
	parts[len(parts)-1].Course = l.course()
	if hasControls {
		parts[len(parts)-1].Offers = l.currentOffers()
	}
	data, _ := json.Marshal(parts) // text and finite numbers can always be encoded
	return fmt.Sprintf("id: %d\nevent: more\ndata: %s\n\n", len(l.parts), data), len(l.parts), l.changed
}
