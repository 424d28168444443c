package stress

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/analysis/faultfile"
	"github.com/parley-sim/parley/sim/text"
)

// The findings are those of a file in which elections may have fixed winners.
// Whether a file survives is asked of that file as it is written, so it gets runs of its own.

// Failure says which fault of at most [Options.Survives] changes an outcome of the file as it is written.
// It returns "" if none is known.
func (r *Result) Failure() string {
	f := r.fatal
	if f == nil {
		return ""
	}
	sentence := text.UpperFirst(r.oneFault(f)) + ": " + r.changes(f)
	switch lost := r.LostAnswer; {
	case lost != nil && lost.finding == f && lost.move != nil:
		sentence += ", because " + r.lostMove()
	case slices.Contains(r.Findings, f):
		return r.Sentence(f)
	default:
		sentence += r.aside(f)
	}
	return text.OneLine(sentence + ".")
}

// hasSurvived reports whether [Options.Survives] is set, and the finished search has found no such fault.
func (r *Result) hasSurvived() bool {
	return r.survives != 0 && r.fatal == nil && !r.NotTried.Interrupted && r.NotTried.Unfinished == nil
}

// writeTried says which kinds of fault a file has survived, if it has.
func (r *Result) writeTried(page *text.Page) {
	var all []string
	for _, k := range r.survived {
		all = append(all, plurals[k])
	}
	if all != nil {
		page.Para(text.Plain, "", "", "Tried: "+strings.Join(all, ", ")+".")
	}
}

// oneFault is like faultOf, but says nothing of shorter and longer faults.
func (r *Result) oneFault(f *Finding) string {
	if f.isElection() {
		return r.faultOf([]*Finding{f})
	}
	return r.subjects([]*Finding{f})[0] + " for " + f.For.Words() + " from " + r.words().When(f.From) + r.ifElected(f)
}

// searchesAgain reports whether the findings leave open if the file survives: they are those of another
// file, or most runs went to faults that are too long.
func (t *tester) searchesAgain() bool {
	return t.Survives != 0 && (t.fixedWinners != nil || !t.NoLonger)
}

// judge looks for a fault that the file does not survive.
func (t *tester) judge(r *Result, work *share) error {
	defer work.finish()
	suspects := slices.Clone(r.Findings)
	if lost := r.LostAnswer; lost != nil { // of equally long faults, this one has the more useful reason
		suspects = slices.DeleteFunc(suspects, func(f *Finding) bool { return f.For == lost.For })
		suspects = append(suspects, lost.finding)
	}
	suspects = slices.DeleteFunc(suspects, func(f *Finding) bool { return f.Kind == Draw || f.For > t.Survives })
	if !t.searchesAgain() {
		r.fatal = shortestOf(suspects)
		return nil
	}
	written := &tester{Options: t.Options, ctx: t.ctx, file: t.fixed, base: r.base, limit: t.limit, cores: t.cores,
		budget: t.budget, longest: t.Survives}
	err := written.prepareReplays()
	if err != nil {
		return err
	}
	if r.fatal, err = written.firstHarmful(suspects); err != nil || r.fatal != nil {
		return err
	}
	r.fatal, err = written.shortestOfAll(r, work)
	return err
}

// firstHarmful returns the shortest of some findings whose fault changes the tester's file, or nil.
func (t *tester) firstHarmful(all []*Finding) (*Finding, error) {
	for len(all) > 0 {
		f := shortestOf(all)
		all = slices.DeleteFunc(all, func(x *Finding) bool { return x == f })
		run, err := t.tryUnwritten(f.faults...)
		if err != nil {
			return nil, err
		}
		changes := t.changesIn(run.Report)
		if len(changes) == 0 {
			continue
		}
		if hasAll(changes, f.Changes) {
			return f, nil
		}
		other := *f
		other.Changes, other.Effect, other.run = changes, worstEffect(changes), run
		other.OnlyHorizon = false // that is known only of the other changes
		return &other, nil
	}
	return nil, nil
}

// shortestOfAll searches all targets, and returns the shortest fault that real Raft confirms, or nil.
func (t *tester) shortestOfAll(r *Result, work *share) (*Finding, error) {
	targets, _ := t.targets()
	found, parts := make([]*Finding, len(targets)), work.split(len(targets))
	err := t.cores.each(len(targets), func(i int) (err error) {
		if err = targets[i].tryStarts(parts[i]); err == nil {
			found[i], err = targets[i].shortestConfirmed()
		}
		return err
	})
	r.NotTried.OtherWinners = r.NotTried.OtherWinners || t.drawn.Load()
	for _, s := range targets {
		if s.thinned && !slices.Contains(r.NotTried.SomeMoments, s.kind) {
			r.NotTried.SomeMoments = append(r.NotTried.SomeMoments, s.kind)
		}
	}
	return shortestOf(slices.DeleteFunc(found, func(f *Finding) bool { return f == nil })), err
}

// shortestConfirmed returns the shortest candidate that real Raft confirms, or nil.
func (s *search) shortestConfirmed() (*Finding, error) {
	for _, x := range s.shortest {
		run, err := s.tryUnwritten(x.fault)
		if err != nil {
			return nil, err
		}
		if slices.Contains(s.changesIn(run.Report), x.change) {
			return s.finding(run, []Change{x.change}, x.fault), nil
		}
	}
	return nil, nil
}

// tryUnwritten is like try, but writes no text.
func (t *tester) tryUnwritten(faults ...faultfile.Fault) (trial, error) {
	variant := *t.file.Scenario
	variant.Script = faultfile.Script(variant.Script, faults...)
	r, err := t.onRaft(&variant)
	return trial{r, &faultfile.File{Scenario: &variant}}, err
}

func hasAll(changes, wanted []Change) bool {
	return !slices.ContainsFunc(wanted, func(c Change) bool { return !slices.Contains(changes, c) })
}

// everyMinute returns the further lengths that are tried where a fault draws the policies' delays anew:
// then one length says nothing about the next. After the first day, they are an hour apart.
// If all are shorter than a minute, they are a second apart.
func everyMinute(longest terms.Duration) (all []terms.Duration) {
	for length, step := briefest(longest), briefest(longest); length < longest; length += step {
		if all = append(all, length); length == terms.Day {
			step = terms.Hour
		}
	}
	return all
}
