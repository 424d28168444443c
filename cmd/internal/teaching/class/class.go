// Package class lets a class play a negotiation: a lecturer on a laptop and students on their
// phones, in one or more rooms. Each room plays separately. Each capital of a room is a Raft node
// in this process, with its record on disk. When a student proposes or answers a text, this is a
// move of their capital. The rules of node/terms decide what the move leads to.
//
// The records of the rooms contain the moves. The state of the [Class] contains everything else:
// names, seats, drafts, notes, news and the clock. Both are on the disk before a request is
// answered, so a class can continue after a crash.
//
// After a change, each page gets everything that it shows, not only what has changed. The server
// decides what a page may know: see [SeatState], [DeskState] and [WallState].
package class

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/parley-sim/parley/cmd/internal/web/live"
	"github.com/parley-sim/parley/node/disk"
	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// Options say what a class plays, and how it is started.
type Options struct {
	Scenario string // the text of the scenario's file
	Folder   string // the folder of the class; see [Folder]
	Rooms    int    // how many rooms; 0 means one or, if a class continues, as many as it has
	Network  bool   // accept connections from other machines, such as phones
	URL      string // the address of a proxy or tunnel through which students reach the class; "": none
	Port     int    // the port for the students' pages; 0: 7300 or, if it is taken, any other

	// BeforeReplace, unless it is nil, is called before the class replaces a table of moves with other content,
	// since the lecturer may have edited it. If it returns an error, the file stays.
	BeforeReplace func(file string) error

	now     func() time.Time // for tests: returns the time of the class, and the test must call tick itself; nil means the real time
	deskAt  string           // for tests: the address of a new class's desk; "": any
	anyPort bool             // for tests: a new class listens on any free port, since many run at the same time
}

// The limits of a class.
const (
	mostMachines = 120          // in all rooms together
	mostPeople   = 300          // in all rooms together
	mostPhones   = 5            // how many phones one person can use
	mostAtSeat   = 4            // how many people can choose the same seat; the lecturer can add more
	mostSeconds  = 24 * 60 * 60 // the longest talk
	mostNotes    = 300          // how many notes a seat can send; all are kept, and this limit keeps the disk from filling
	mostRequests = 300          // how many ids of requests are kept: see state.storeIfNew
)

// Class is a running class. After Close, Open can continue it.
type Class struct {
	options  Options
	scenario *model.Scenario               // with a policy for each capital
	public   *model.Scenario               // the same scenario, without what only one capital may know
	words    wording.Words                 // writes names, terms and values for people
	seats    []Name                        // the capitals that students can play
	url      *url.URL                      // see Options.URL; nil if there is none
	adding   sync.Mutex                    // held while a room is added
	now      func() time.Time              // the present time; a test can set it
	phones   net.Listener                  // the port to which phones connect
	desk     *live.Server                  // serves the lecturer's pages
	stop     context.CancelFunc            // ends the servers and the clock
	work     sync.WaitGroup                // the goroutines for which Close waits
	changed  atomic.Pointer[chan struct{}] // a channel that is closed at the next change

	mu       sync.Mutex // protects the fields below, except lastTry
	state    state
	rooms    []*room                          // only grows
	forgiven map[string]time.Time             // by sender: when all its wrong codes are forgotten; see checkCode
	polled   map[string]time.Time             // by reader: when a page of this reader last polled; see streamTo
	store    storage.Stores                   // has the state on the disk
	stored   []byte                           // the state as it is on the disk
	pages    map[string][]*context.CancelFunc // by reader, such as "seat Mina": the functions that end the streams to this reader's pages; see streamTo
	counts   map[string]int                   // by kind and sender, such as "notes of Mina": how many were sent in the present minute
	minute   time.Time                        // when this minute began; then all counts were set to 0
	lastTry  map[place]int                    // when the policy of a seat last tried to make a move, in seconds of the talk; only tick uses it
}

// Folder chooses the folder for a class: home/1 for the first class, home/2 for the second. When a
// class ends, it saves a page for the discussion. If fresh is false and the newest class has no
// such page, Folder returns its folder, and true: this class continues or, if it has ended, saves
// the page. Otherwise, Folder returns the folder for a new class, and false.
func Folder(home string, fresh bool) (folder string, continues bool, err error) {
	entries, err := os.ReadDir(home)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return "", false, err
	}
	last := 0
	for _, e := range entries {
		if n, err := strconv.Atoi(e.Name()); err == nil && e.IsDir() {
			last = max(last, n)
		}
	}
	folder = filepath.Join(home, strconv.Itoa(last))
	_, err = os.Stat(filepath.Join(folder, pageFile)) // only a class that has ended has this file
	if last == 0 || fresh || err == nil {
		return filepath.Join(home, strconv.Itoa(last+1)), false, nil
	}
	return folder, true, nil
}

// InputError is a mistake of the person who starts a class. Its text says what to do.
type InputError struct{ Text string }

func (e *InputError) Error() string { return e.Text }

// inputf returns an [InputError].
func inputf(format string, args ...any) error { return &InputError{fmt.Sprintf(format, args...)} }

// Open starts a class, or continues the one in o.Folder. The caller closes the class.
func Open(ctx context.Context, o Options) (c *Class, err error) {
	c = &Class{options: o, now: o.now, pages: map[string][]*context.CancelFunc{}, lastTry: map[place]int{}, forgiven: map[string]time.Time{}, polled: map[string]time.Time{}}
	if c.now == nil {
		c.now = time.Now
	}
	c.wake()
	if c.url, err = parseURL(o.URL); err != nil {
		return nil, err
	}
	if err := c.setScenario(o.Scenario, model.OwnFile); err != nil {
		return nil, err
	}
	ctx, c.stop = context.WithCancel(ctx)
	defer func() {
		if errors.Is(err, disk.ErrDamaged) {
			err = fmt.Errorf("cannot resume the class in %s: %w; add --new to start another class", o.Folder, err)
		}
		if err != nil {
			err = errors.Join(err, c.Close())
		}
	}()
	if c.store, err = disk.Open(filepath.Join(o.Folder, "class"), nil); errors.Is(err, disk.ErrInUse) {
		return c, inputf("the class in %s is already running; press Ctrl-C in its terminal, or add --new to start another class",
			o.Folder)
	} else if err != nil {
		return c, err
	}
	for _, step := range []func(context.Context) error{c.load, c.openRooms, c.endAgain, c.listen} {
		if err := step(ctx); err != nil {
			return c, err
		}
	}
	if o.now == nil {
		c.work.Go(func() { c.run(ctx) })
	}
	return c, nil
}

// setScenario makes the class play the scenario with this YAML text. It returns an error if the
// text has a mistake, or if a class cannot play the scenario.
func (c *Class) setScenario(yaml string, origin model.Origin) error {
	s, err := scenarios.ParseFrom(origin, "-", []byte(yaml))
	if err != nil {
		return err
	}
	public := *s
	public.Title = cmp.Or(wording.Clean(s.Title), s.ID)
	public.Parties = make([]model.Party, len(s.Parties))
	for i := range s.Parties {
		public.Parties[i].Capital = s.Parties[i].Capital
		s.Parties[i].Policy = quickPolicy(s.Parties[i].Policy)
	}
	c.scenario, c.public, c.words, c.seats = s, &public, wording.WordsIn(s), nil
	for i := range s.Charter.Capitals {
		if x := &s.Charter.Capitals[i]; x.Role != terms.Observer {
			c.seats = append(c.seats, Name{x.ID, c.words.Name(x.ID)})
		}
	}
	if len(s.Plans) == 0 {
		return inputf(`cannot use %s for a class: the scenario has no plan. Add one under "plans"`, s.ID)
	}
	rooms := max(1, c.options.Rooms)
	if n := rooms * len(s.Charter.Capitals); n > mostMachines {
		return inputf("%s would need %d nodes (one per capital in each room), but a class can have at most %d. "+
			"Use --rooms to set fewer rooms, or choose a scenario with fewer capitals", text.Count(rooms, "room"), n, mostMachines)
	}
	return nil
}

// stateKey is the key of the state in the store.
const stateKey = "class"

// load reads the state of a class that continues, or begins a new class. A class that continues
// keeps the scenario with which it began.
func (c *Class) load(context.Context) error {
	o, id := &c.options, c.scenario.ID
	c.stored, _ = c.store.Stable.Get([]byte(stateKey)) // the only possible error is that a new class has no state
	if len(c.stored) == 0 {
		c.letTeacherCall()
		return c.change(c.begin)
	}
	var head struct { // read first, since a newer format can have other keys and types
		Version int
		Edition terms.Edition
	}
	if _ = json.Unmarshal(c.stored, &head); head.Version > stateVersion || head.Edition > terms.NewestEdition() {
		return inputf("the class in %s was saved by a newer version of Parley (format version %d, rules version %d; "+
			"this one supports %d and %d) and was left unchanged. Upgrade Parley to resume it, or add --new to start another class",
			o.Folder, head.Version, (&terms.Charter{Edition: head.Edition}).Rules(), stateVersion, terms.NewestEdition())
	}
	if err := json.Unmarshal(c.stored, &c.state); err != nil {
		return fmt.Errorf("cannot resume the class in %s because its data is unreadable: %w; add --new to start another class",
			o.Folder, err)
	}
	if c.state.Ended { // it only saves its discussion, and the options are for the next class
		o.Rooms = 0
	}
	if err := c.setScenario(c.state.Scenario, c.state.origin()); err != nil {
		return fmt.Errorf("cannot resume the class in %s; add --new to start another class. "+
			"The saved scenario is no longer valid: %w", o.Folder, err)
	}
	c.scenario.Charter.Edition, c.public.Charter.Edition = c.state.Edition, c.state.Edition
	c.letTeacherCall()
	if c.scenario.ID != id && !c.state.Ended {
		return inputf("the class in %s uses %s and has not ended; add --new to start a class with %s", o.Folder, c.scenario.ID, id)
	}
	if o.Rooms > 0 && o.Rooms != c.state.Rooms && o.Rooms != c.state.Rooms-c.state.Added {
		return inputf("the unfinished class in %s has %s; omit --rooms to resume it, or add --new to start another class",
			o.Folder, text.Count(c.state.Rooms, "room"))
	}
	return c.change(func(s *state) error {
		if s.Version = max(s.Version, 1); c.url != nil {
			s.Address = "" // the URL, and not an address that was chosen earlier
		}
		if s.Since = c.now(); s.Scenario != o.Scenario && !s.Ended {
			c.tell("The scenario file has changed since this class started, and the class is still using the old version. " +
				"To use the new version, press Ctrl-C in the terminal and rerun the command with --new.")
		}
		return nil
	})
}

// HasOldScenario reports whether a class that continues has another version of the scenario than
// the one in its [Options].
func (c *Class) HasOldScenario() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.Scenario != c.options.Scenario
}

// begin sets the state of a new class.
func (c *Class) begin(s *state) error {
	*s = state{Version: stateVersion, Edition: c.scenario.Charter.Edition, Scenario: c.options.Scenario, Code: strconv.Itoa(1000 + rand.IntN(9000)), Rooms: max(1, c.options.Rooms),
		Phase: Lobby, Since: c.now(), Total: min(cmp.Or(int(c.scenario.Talk), 45*60), mostSeconds), NotesOn: true, Notes: []Message{}, News: []News{}, Messages: []Message{}}
	s.KeepsWords = true
	for _, n := range c.scenario.News {
		s.News = append(s.News, News{To: cmp.Or(strings.Join(n.To, ","), "all"), Text: wording.Clean(n.Text), Left: int(n.Left)})
	}
	return nil
}

// openRooms opens all rooms at the same time.
func (c *Class) openRooms(ctx context.Context) error {
	rooms, errs := make([]*room, c.state.Rooms), make([]error, c.state.Rooms)
	var all sync.WaitGroup
	for i := range rooms {
		all.Go(func() {
			rooms[i], errs[i] = c.openRoom(ctx, i+1)
		})
	}
	all.Wait()
	c.rooms = slices.DeleteFunc(rooms, func(r *room) bool { return r == nil })
	if err := errors.Join(errs...); err != nil {
		return err
	}
	return c.change(func(s *state) error {
		for _, r := range c.rooms {
			if all := s.incidentsIn(r.number); len(all) > 0 && !s.Ended && all[len(all)-1].Kind != continued {
				c.addIncident(r, incident{Kind: continued})
			}
		}
		return nil
	})
}

// openRoom opens the room with a number.
func (c *Class) openRoom(ctx context.Context, number int) (*room, error) {
	return openRoom(ctx, number, c.public, filepath.Join(c.options.Folder, fmt.Sprintf("room-%d", number)), c.wake)
}

// allRooms returns the rooms, for a caller that does not hold c.mu.
func (c *Class) allRooms() []*room {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.rooms
}

// places returns the seats of all rooms.
func (c *Class) places() (all []place) {
	for room := range c.state.Rooms {
		for _, seat := range c.seats {
			all = append(all, place{room + 1, seat.ID})
		}
	}
	return all
}

// party returns the brief, the scores and the policy of a capital. Other capitals must not know
// them during the talk.
func (c *Class) party(id string) *model.Party {
	return &c.scenario.Parties[slices.IndexFunc(c.scenario.Parties, func(p model.Party) bool { return p.Capital == id })]
}

// change calls a function that changes the state of the class, and holds c.mu during the call. Then
// it stores the new state on the disk. After an error, the state is the same as before.
func (c *Class) change(do func(s *state) error) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	err := do(&c.state)
	data, _ := json.Marshal(&c.state) // never fails for texts and numbers
	if err == nil && bytes.Equal(data, c.stored) {
		return nil
	}
	if err == nil {
		if err = c.store.Stable.Set([]byte(stateKey), data); err != nil {
			err = refusef(500, "The computer hosting this class could not write to its disk: %v. Try again.", err)
		}
	}
	if err != nil {
		c.state = state{}
		_ = json.Unmarshal(c.stored, &c.state) // fails only if nothing was stored yet; then the state stays empty
		return err
	}
	c.stored = data
	c.wake()
	return nil
}

// elapsed returns how long the rooms have talked, in seconds. The caller holds c.mu.
func (c *Class) elapsed() int {
	if c.state.Phase != Talk {
		return c.state.Elapsed
	}
	return min(c.state.Total, c.state.Elapsed+int(c.now().Sub(c.state.Since)/time.Second))
}

// setPhase sets the phase of the talk, and stores how long the rooms have talked so far. The caller
// holds c.mu.
func (c *Class) setPhase(phase string) {
	c.state.Elapsed, c.state.Since, c.state.Phase = c.elapsed(), c.now(), phase
}

// tell adds a message for the lecturer. The caller holds c.mu.
func (c *Class) tell(text string) {
	c.state.Messages = append(c.state.Messages, Message{Minute: c.elapsed() / 60, Text: text})
}

// wake makes the server send the new state to all open pages.
func (c *Class) wake() {
	next := make(chan struct{})
	if before := c.changed.Swap(&next); before != nil {
		close(*before)
	}
}

// Close stops the class. Open can continue it.
func (c *Class) Close() error {
	c.stop()
	c.desk.Close()
	c.work.Wait()
	c.adding.Lock()
	defer c.adding.Unlock()
	var errs []error
	for _, r := range c.allRooms() {
		errs = append(errs, r.close())
	}
	return errors.Join(append(errs, c.store.Close())...)
}
