package notes

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// MaxBackdating is the age at which a leader refuses the time of a move.
const MaxBackdating terms.Duration = 5

// Place returns the faults and the unrecorded or queued moves that belong to a record, in their order. The Length of
// each is the number of entries before it. That can be more than the record has, if this is behind.
func Place(all []Note, record []terms.Entry) []Note {
	if len(all) == 0 || len(record) == 0 {
		return nil
	}
	placed := survivors(withStopped(all), record)
	placed = slices.DeleteFunc(placed, func(n Note) bool { return n.Mark != "" || !n.Queued && n.isIn(record) })
	if !slices.ContainsFunc(placed, func(n Note) bool { return n.Time == 0 }) { // commands can overlap, and write at their end
		slices.SortStableFunc(placed, func(a, b Note) int { return cmp.Compare(a.Time, b.Time) })
	}
	length, whole := uint64(1), uint64(len(record))
	queued := retries{record: record}
	for i := range placed {
		n := &placed[i]
		typedAt := max(length, n.lengthWhenTyped(record))
		queued.claim(length, typedAt)
		queued.take(n)
		for length = typedAt; length < whole && record[length].Move.Time < n.Time; length++ {
			next := record[length].Move.Time
			if n.History != "" && n.Time.Sub(next) <= MaxBackdating { // the move came later, but has its step's time
				n.Time = next
				break
			}
			if n.History != "" && queued.find(length) >= 0 { // the move has waited in a log, with the time of sending
				break
			}
			queued.claim(length, length+1) // the nodes that answered were behind
		}
		n.Length = length
		n.Time = max(n.Time, record[min(length, whole)-1].Move.Time)
	}
	queued.claim(length, whole)
	for i := range placed {
		n := &placed[i]
		n.IsRepeat = n.Retry == nil && n.repeatsVote(record)
	}
	placed = slices.DeleteFunc(placed, func(n Note) bool { return n.Queued && n.Retry == nil && n.isIn(record) })
	return withoutIdleRepairs(placed)
}

// withStopped sets Stopped. A stop has no note, but the next command finds that no node answers.
func withStopped(all []Note) []Note {
	all = slices.Clone(all)
	var stopped []string
	for i := range all {
		n := &all[i]
		switch {
		case n.Mark != "": // it does not say who is down
		case n.Length == 0:
			stopped = n.Down
		default:
			started := without(stopped, n.Down)
			stopped = without(stopped, started)
		}
		n.Stopped = stopped
	}
	return all
}

// lengthWhenTyped takes back the entries that came while a move waited. The clocks can differ by a second.
func (n *Note) lengthWhenTyped(record []terms.Entry) uint64 {
	length := n.Length
	if n.Move == nil || n.Time == 0 || length > uint64(len(record)) {
		return length
	}
	for length > 1 && record[length-1].Move.Time > n.Time+1 {
		length--
	}
	return length
}

// isIn reports whether the note has a move that got into the record after all.
func (n *Note) isIn(record []terms.Entry) bool {
	m := n.Move
	return m != nil && m.Number != 0 && slices.ContainsFunc(record, func(e terms.Entry) bool {
		hasNumber := e.Move.Capital == m.Capital && e.Move.Number == m.Number
		return hasNumber && e.Move.Verb == m.Verb && e.Move.Plan == m.Plan && sameChanges(&e.Move, m)
	})
}

// sameChanges tells a lost amendment from a later one that has got its number.
func sameChanges(a, b *terms.Move) bool {
	return terms.SameSettings(a.Set, b.Set) && slices.Equal(a.Drop, b.Drop)
}

// survivors leaves out what a restore has undone: all that was noted after its backup.
func survivors(all []Note, record []terms.Entry) (kept []Note) {
	ends := endsOfHistories(record)
	for _, n := range all {
		if n.Mark == Restore && ends[n.History] == math.MaxUint64 && n.Length == uint64(len(record)) {
			ends[n.History] = n.Length // the next history begins only when the nodes start
		}
	}
	backups := map[string]int{} // by history: the note of the backup with which it ends
	for i, n := range all {
		if n.Mark == Backup && n.Length == ends[n.History] {
			backups[n.History] = i
		}
	}
	isUndone := false
	for i, n := range all {
		if n.History != "" { // otherwise it shares the fate of the note before it
			backup, hasBackup := backups[n.History]
			isUndone = n.Length > ends[n.History] || hasBackup && i >= backup
		}
		if !isUndone {
			kept = append(kept, n)
		}
	}
	return kept
}

// endsOfHistories returns the length of the record at the end of each of its histories. The present one has no end.
func endsOfHistories(record []terms.Entry) map[string]uint64 {
	ends, present := map[string]uint64{}, ""
	for i := range record {
		if e := &record[i]; e.Move.Verb.HasNoCapital() && !e.Result.Refused {
			ends[present] = uint64(i)
			present = e.Move.History
		}
	}
	ends[present] = math.MaxUint64
	return ends
}

// withoutIdleRepairs leaves out the repairs that end no fault, as most of those that parley up notes. The repair
// of nodes becomes the steps that bring the same nodes back in a script, where only "resume" ends a pause.
func withoutIdleRepairs(all []Note) (kept []Note) {
	stopped := map[model.FaultKind][]string{} // by the repair that they need
	hasBadLinks := false
	for _, n := range all {
		switch f := n.Fault; {
		case f == nil:
		case f.Kind.Traits().StopsNode:
			for repair, ids := range stopped {
				stopped[repair] = without(ids, f.Capitals)
			}
			repair := f.Kind.Traits().Repair
			stopped[repair] = append(stopped[repair], f.Capitals...)
		case f.Kind.RepairsNodes():
			for _, repair := range slices.Sorted(maps.Keys(stopped)) {
				if back := without(stopped[repair], n.Down); len(back) > 0 {
					n.Fault, stopped[repair] = &model.Fault{Kind: repair, Capitals: back}, without(stopped[repair], back)
					kept = append(kept, n)
				}
			}
			continue
		case !f.Kind.Traits().OnLinks:
		case !f.Kind.Repairs():
			hasBadLinks = true
		case !hasBadLinks:
			continue
		case len(f.Capitals)+len(f.Links) == 0:
			hasBadLinks = false
		}
		kept = append(kept, n)
	}
	return kept
}

func without(ids, others []string) []string {
	return slices.DeleteFunc(slices.Clone(ids), func(id string) bool { return slices.Contains(others, id) })
}
