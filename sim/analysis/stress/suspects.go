package stress

import (
	"slices"

	"github.com/parley-sim/parley/sim/analysis/faultfile"
)

// The short text names about six findings, and a large scenario has hundreds. So in the plain search, a finding is
// only a suspect until the text is known to name it. Then real Raft confirms it. The others are dropped at the end.

// suspicion is what it takes to confirm a suspect.
type suspicion struct {
	target     *search
	candidate  candidate
	isModelled bool // the model has had its turn: see askModel
}

// verdict is what Raft has made of a suspect.
type verdict struct {
	suspect *Finding
	finding *Finding // nil: it does not make its changes
}

// addSuspect is like addFinding, but plays nothing.
func (s *search) addSuspect(x candidate, changes []Change) (isPossible bool) {
	f := s.finding(trial{nil, s.file}, changes, x.fault)
	isKnown := func(v verdict) bool { return v.suspect.hasFaultOf(f) && slices.Equal(v.suspect.Changes, changes) }
	if i := slices.IndexFunc(s.verdicts, isKnown); i >= 0 {
		if f = s.verdicts[i].finding; f != nil {
			s.findings = append(s.findings, f)
		}
		return f != nil
	}
	f.suspicion, f.stopped = &suspicion{target: s, candidate: x}, stoppedIn(x.among)
	s.findings = append(s.findings, f)
	return true
}

// askModel adds to a suspect what decides whether the text names it, if the model can play it.
func (s *search) askModel(f *Finding) (err error) {
	f.suspicion.isModelled = true
	if run := s.modelled(f.faults[0]); run != nil && !s.onlyRaft {
		faulty := *s.file.Scenario
		faulty.Script = faultfile.Script(faulty.Script, f.faults[0])
		f.stopped = stoppedIn(s.changesIn(run))
		f.OnlyHorizon, err = s.onlyHorizon(&faulty, f.Changes)
	}
	return err
}

// gather gives the result a finding or a suspect for the candidates of each target. The blocs must come last.
func (t *tester) gather(r *Result, elections []*Finding, targets []*search) error {
	all := slices.Clone(elections)
	for _, s := range targets {
		s.findings = nil
		if s.kind == Partition {
			s.alone = all
		}
		s.sortCandidates()
		if _, err := s.confirm(s.shortest, newShare(nil)); err != nil {
			return err
		}
		if err := s.addLasting(); err != nil { // of those that are confirmed already
			return err
		}
		all = append(all, s.findings...)
	}
	r.Findings = all
	slices.SortStableFunc(r.Findings, worstFirst)
	return nil
}

// examine takes a suspect one step further: first to the model, and then to real Raft, whose finding takes its place.
// It returns false if Raft refutes it.
func (r *Result) examine(suspect *Finding) (holds bool, err error) {
	s, f, i := suspect.suspicion.target, suspect, slices.Index(r.Findings, suspect)
	wasPassing := suspect.OnlyHorizon
	if !suspect.suspicion.isModelled {
		err = s.askModel(suspect)
	} else if f, err = s.verdictOn(suspect); err == nil && f == nil {
		r.Findings = slices.Delete(r.Findings, i, i+1)
		return false, nil
	}
	if err != nil {
		return false, err
	}
	r.Findings[i] = f
	if known := len(s.findings); !wasPassing {
		err = s.addHiddenBy(f)
		r.Findings = append(r.Findings, s.findings[known:]...)
	}
	slices.SortStableFunc(r.Findings, worstFirst)
	return true, err
}

// verdictOn plays a suspect on real Raft. It returns its finding, or nil.
func (s *search) verdictOn(suspect *Finding) (f *Finding, err error) {
	confirmed, err := s.addFinding(suspect.suspicion.candidate, suspect.Changes)
	if err != nil {
		return nil, err
	}
	if confirmed {
		f = s.findings[len(s.findings)-1]
	}
	s.verdicts = append(s.verdicts, verdict{suspect, f})
	return f, nil
}

// confirmFirst confirms the finding that the text begins with. It returns false if the model
// has been wrong about a target, so that the search must be repeated.
func (t *tester) confirmFirst(r *Result) (isSettled bool, err error) {
	t.budget.allow(t.forOthers)
	for f := r.chooseFirst(); f != nil && f.suspicion != nil; f = r.chooseFirst() {
		holds, err := r.examine(f)
		switch s := f.suspicion.target; {
		case err != nil:
			return false, err
		case holds:
		case s.onlyRaft:
			t.unrepeatable.Store(true)
		default:
			s.distrustModel()
			return false, nil
		}
	}
	return true, nil
}

// confirmNamed confirms the findings that the text names. The budget always has room for the usual table.
func (t *tester) confirmNamed(r *Result) error {
	if _, err := t.confirmFirst(r); err != nil {
		return err
	}
	t.budget.allow(t.forOthers)
	for onRaft := 0; ; {
		f := r.nextSuspect()
		if f == nil {
			return nil
		}
		if f.suspicion.isModelled {
			onRaft++
		}
		if onRaft > usualRows && t.budget.isOut() {
			r.mayHaveMore = true
			return nil
		}
		holds, err := r.examine(f)
		if err != nil {
			return err
		}
		r.mayHaveMore = r.mayHaveMore || !holds // another fault of the target may make the change
	}
}

// nextSuspect returns the first suspect that the text would name, or nil: see writeOthers.
func (r *Result) nextSuspect() *Finding {
	first := r.chooseFirst()
	if first == nil {
		return nil
	}
	for _, f := range r.Findings {
		if f.suspicion == nil {
			r.addExplanation(f)
		}
	}
	others := r.others(first)
	named := append([]*Finding{first}, r.distinct(first, others)...)
	isSuspect := func(f *Finding) bool { return f.suspicion != nil }
	if !slices.ContainsFunc(named, isSuspect) && haveEffectOf(first, named[1:]) {
		named = slices.DeleteFunc(others, func(f *Finding) bool { return !f.hasTimesOf(first) })
	}
	if i := slices.IndexFunc(named, isSuspect); i >= 0 {
		return named[i]
	}
	return nil
}
