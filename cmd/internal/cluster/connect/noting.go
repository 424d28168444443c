package connect

import (
	"cmp"
	"context"
	"path/filepath"
	"slices"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/notes"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// NotesFolder returns the folder with the notes of a capital's conference, or "" if that allows no faults.
func NotesFolder(config *host.Config) string {
	folder := filepath.Dir(config.Folder())
	if !config.Chaos || !host.IsConference(folder) {
		return ""
	}
	return folder
}

// ClockOf returns what the clock of a capital's node shows, or 0 if it does not go by the clock.
func ClockOf(config *host.Config) terms.Instant {
	if !config.KeepsTime {
		return 0
	}
	return terms.Instant(host.SkippedIn([]*host.Config{config}).Now().Unix())
}

// Furthest returns the node with the longest record. Among equals, it prefers one that is not expelled.
func Furthest(machines []host.Machine) host.Machine {
	ahead := slices.MaxFunc(machines, func(a, b host.Machine) int { return cmp.Compare(a.Sequence, b.Sequence) })
	for _, x := range machines {
		if x.Sequence == ahead.Sequence && x.State != host.Expelled {
			return x
		}
	}
	return ahead
}

// BeginNote returns a note with the present length of the record. An interrupted command needs one, too.
func BeginNote(ctx context.Context, client *host.Client, at terms.Instant) *notes.Note {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), LookUpTime)
	defer cancel()
	machines := client.Machines(ctx, client.Peers)
	ahead := Furthest(machines)
	n := &notes.Note{Time: at, History: ahead.History, Length: ahead.Sequence}
	for _, x := range machines {
		if x.State == host.Down && !x.Hangs {
			n.Down = append(n.Down, x.ID)
		}
	}
	return n
}

// addNote only warns if it fails, since the command has done its work.
func addNote(e *console.Env, config *host.Config, n *notes.Note) {
	folder := NotesFolder(config)
	if folder == "" {
		return
	}
	n.Ended = ClockOf(config)
	if err := notes.Add(folder, n); err != nil {
		e.PrintErr(`parley: warning: cannot log this command, so "parley record --keep" will not include it: %v`, err)
	}
}

// NoteFault ends the note of a fault with the network that it has left.
func NoteFault(e *console.Env, s *Session, n *notes.Note, f *model.Fault, after *host.Network) {
	isIdlePause := f.Kind == model.FaultPause && len(f.Capitals) == 0
	if f = withoutIdleCrashes(*f, n.Down); f == nil || isIdlePause {
		return
	}
	n.Fault, n.Down = f, after.Down
	if len(after.Running) == 0 { // then nobody has said who the members are
		n.Down = console.NamesOf(s.Peers, func(p host.Peer) string { return p.Capital })
	}
	n.NoQuorum = console.Those(after.Running, func(id string) bool { return !after.CanRecord(id) })
	addNote(e, s.Config, n)
}

// withoutIdleCrashes leaves the nodes that were down already out of a crash. It returns nil if none remains.
func withoutIdleCrashes(f model.Fault, down []string) *model.Fault {
	if f.Kind != model.FaultCrash {
		return &f
	}
	f.Capitals = console.Those(f.Capitals, func(id string) bool { return !slices.Contains(down, id) })
	if len(f.Capitals) == 0 {
		return nil
	}
	return &f
}

// NoteLost notes a move that is not known to be recorded.
func NoteLost(ctx context.Context, e *console.Env, s *Session, m terms.Move, a *api.MoveAnswer) {
	if NotesFolder(s.Config) == "" || s.isOutsider(context.WithoutCancel(ctx)) { // no fault kept that move from counting
		return
	}
	n := BeginNote(ctx, s.Client, cmp.Or(m.Time, s.typedAt))
	m.Time, m.Number = n.Time, 0
	if a.MayBeRecorded {
		m.Number = a.Number
	}
	n.Move = &m
	addNote(e, s.Config, n)
}

// NoteRefused notes a move that was refused without an entry in the record.
func NoteRefused(ctx context.Context, e *console.Env, s *Session, m terms.Move, code terms.Refusal) {
	if NotesFolder(s.Config) == "" {
		return
	}
	n := BeginNote(ctx, s.Client, s.typedAt)
	n.Move, n.Refused = &m, code
	addNote(e, s.Config, n)
}

// lostMove is a move that a failure has kept from the record.
type lostMove struct {
	*terms.Move
	isOnExtension bool // it was an answer in the vote on extending an agreement
	isUnknown     bool // a copy was sent, and its number is still free
}

// lostMoves returns, by plan, the timely answers and offers that a failure has kept from the record, unless a later
// answer or text has replaced them. The entries are an excerpt that explains the plans.
func (s *Session) lostMoves(plans []terms.PlanView, entries []terms.Entry) map[string][]lostMove {
	var all []notes.Note
	if folder := NotesFolder(s.Config); folder != "" {
		all, _ = notes.Read(folder) // those that can be read are still true
	}
	isOnPlans := func(n notes.Note) bool {
		isOnText := n.Move != nil && (n.Move.IsAnswer() || n.Move.Verb == terms.VerbAmend || n.Move.Verb == terms.VerbPropose)
		return isOnText && !n.IsRefused() && slices.ContainsFunc(plans, func(v terms.PlanView) bool { return v.ID == n.Move.Plan })
	}
	if !slices.ContainsFunc(all, isOnPlans) {
		return nil
	}
	for i := range all { // from here on, lengths count the entries of the excerpt
		n := &all[i]
		n.Length = uint64(len(UpTo(entries, n.Length))) + n.Length - min(n.Length, LastMove(entries))
	}
	lost := map[string][]lostMove{}
	for _, n := range notes.Place(all, entries) {
		isOwnVote := func(m lostMove) bool { return m.Capital == n.Move.Capital && m.IsAnswer() }
		switch {
		case !isOnPlans(n) || n.Length > uint64(len(entries)):
		case cameTooLate(&n, entries):
		case n.IsRepeat: // the capital's last word is the vote that counts
			lost[n.Move.Plan] = slices.DeleteFunc(lost[n.Move.Plan], isOwnVote)
		case !isReplaced(n.Move, entries[n.Length:]):
			wasAdopted := slices.ContainsFunc(entries[:n.Length], func(x terms.Entry) bool { return adopts(&x, n.Move.Plan) })
			hasNumber := func(x terms.Entry) bool { return x.Move.Capital == n.Move.Capital && x.Move.Number >= n.Move.Number }
			isUnknown := n.Move.Number != 0 && !slices.ContainsFunc(entries, hasNumber)
			lost[n.Move.Plan] = append(lost[n.Move.Plan], lostMove{n.Move, wasAdopted && mayAnswerExtension(n.Move), isUnknown})
		}
	}
	return lost
}

func adopts(x *terms.Entry, plan string) bool {
	return slices.ContainsFunc(x.Result.Events, func(e terms.Event) bool {
		return e.Plan == plan && e.Kind == terms.EventDecided && e.Detail == string(terms.Adopted)
	})
}

// isReplaced reports whether the entries after a lost move make it moot.
// If the plan is adopted among them, a later no counts only for an extension, so it does not make up for the lost vote.
func isReplaced(lost *terms.Move, later []terms.Entry) bool {
	isAdopted := false
	for i := range later {
		x := &later[i]
		isOnOtherVote := isAdopted && mayAnswerExtension(&x.Move)
		if !isOnOtherVote && replaces(x, lost) {
			return true
		}
		isAdopted = isAdopted || adopts(x, lost.Plan)
	}
	return false
}

// cameTooLate reports whether the vote on a plan was over when a lost move was tried, so that no fault kept the move
// from counting. A proposal can still open a new vote, and a consent can still join an agreement that lasts.
// The other answers count again while there is a vote on an extension.
func cameTooLate(n *notes.Note, record []terms.Entry) bool {
	isLate := false
	for i := range record {
		x := &record[i]
		cameBefore := uint64(i) < n.Length
		for _, e := range x.Result.Events {
			if e.Plan != n.Move.Plan || !cameBefore && e.Time >= n.Time { // a deadline can be recorded long after it has passed
				continue
			}
			switch e.Kind {
			case terms.EventDecided:
				isLate = e.Detail != string(terms.Adopted) || n.Move.Verb != terms.VerbConsent
			case terms.EventExpired, terms.EventCollapsed:
				isLate = true
			case terms.EventExtended:
				isLate = n.Move.Verb != terms.VerbConsent
			case terms.EventStageOpened:
				isLate = false
			}
		}
		asksForExtension := x.Move.Verb == terms.VerbExtend && x.Move.Plan == n.Move.Plan && x.Move.Step == "" && !x.Move.ExtendsVote()
		if cameBefore && asksForExtension && !x.Result.Refused && mayAnswerExtension(n.Move) {
			isLate = false
		}
	}
	return isLate && n.Move.Verb != terms.VerbPropose
}

// replaces reports whether a later entry makes a lost move moot. A new text does not do that to a veto, which
// can outlast it, nor to the offer of another capital, nor to an amendment that it does not repeat.
func replaces(x *terms.Entry, lost *terms.Move) bool {
	if x.Move.Plan != lost.Plan || x.Result.Refused {
		return false
	}
	isOwn := x.Move.Capital == lost.Capital
	if VersionMadeBy(x) > 0 {
		if lost.Verb == terms.VerbAmend {
			return isOwn && makesChanges(&x.Move, lost)
		}
		return isOwn || lost.IsAnswer() && lost.Verb != terms.VerbVeto
	}
	return isOwn && lost.IsAnswer() && x.Move.IsAnswer()
}

// makesChanges reports whether a proposal or an amendment does all that a lost amendment would have done.
func makesChanges(m, lost *terms.Move) bool {
	offer := OfferOf(m)
	lacks := func(x terms.Setting) bool {
		return !slices.ContainsFunc(offer, func(y terms.Setting) bool { return x.Term == y.Term && x.Value.Equal(y.Value) })
	}
	keeps := func(term string) bool {
		return SetsTerm(offer, term) || m.Draft == nil && !slices.Contains(m.Drop, term)
	}
	return !slices.ContainsFunc(lost.Set, lacks) && !slices.ContainsFunc(lost.Drop, keeps)
}

// NoteMark marks a backup or its restore, which undoes the notes between the two.
func NoteMark(config *host.Config, mark notes.Mark, info *record.BackupInfo) {
	if folder := NotesFolder(config); folder != "" {
		// Without the mark, the length of the record tells nearly the same.
		_ = notes.Add(folder, &notes.Note{History: info.History, Length: info.Sequence, Mark: mark})
	}
}

// NoteStart notes that parley up has ended all faults. Even if it has found none, a restore may have undone their repair.
func NoteStart(ctx context.Context, e *console.Env, conference *host.Conference, client *host.Client) {
	if earlier, _ := notes.Read(conference.Folder); len(earlier) == 0 {
		return
	}
	config := conference.Configs[0]
	n := BeginNote(ctx, client, ClockOf(config))
	for _, kind := range []model.FaultKind{model.FaultHeal, model.FaultRestart} {
		n.Fault = &model.Fault{Kind: kind}
		addNote(e, config, n)
	}
}
