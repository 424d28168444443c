package terms

import "slices"

// RequestKind says what a [Request] asks for.
type RequestKind string

// The kinds of request.
const (
	RequestVote      RequestKind = "vote"       // more time for the vote on Plan
	RequestExtension RequestKind = "extension"  // a later end of the agreement on Plan
	RequestDeadline  RequestKind = "obligation" // more time for Step
	RequestAdmission RequestKind = "admission"  // of Capital
	RequestExpulsion RequestKind = "expulsion"  // of Capital
)

// Request is something that capitals have asked for, and that has not been granted. It is in no hash, and no rule reads it.
type Request struct {
	Kind    RequestKind `json:"kind"`
	Plan    string      `json:"plan,omitempty"`
	Step    string      `json:"step,omitempty"`
	Capital string      `json:"capital,omitempty"`
	For     Moment      `json:"for,omitzero"`
	Ended   bool        `json:"ended,omitempty"` // its vote or its agreement ended first

	OnlyVoters bool `json:"only_voters,omitempty"` // Capital is admitted or expelled already, and the request is about its vote

	Agreed      []string `json:"agreed"`
	Needs       []string `json:"needs"`         // it cannot be granted without each of these
	NeedsSomeOf []string `json:"needs_some_of"` // the others who can agree, if Needs is not enough
}

// lacking returns the request with the deciders whose agreement is missing. wins says whether some capitals are enough.
func (r Request) lacking(deciders []string, isAway func(string) bool, wins func(agreeing []string) bool) Request {
	r.Needs, r.NeedsSomeOf = []string{}, []string{}
	for _, id := range deciders {
		switch {
		case slices.Contains(r.Agreed, id):
		case !wins(without(deciders, id)):
			r.Needs = append(r.Needs, id)
		case !isAway(id):
			r.NeedsSomeOf = append(r.NeedsSomeOf, id)
		}
	}
	if wins(slices.Concat(r.Agreed, r.Needs)) {
		r.NeedsSomeOf = []string{}
	}
	return r
}

// Requests returns all requests that have not been granted: first those on each plan, then those on the members.
func (s *State) Requests() (all []Request) {
	for _, p := range s.plans {
		all = append(all, s.RequestsOn(p.ID)...)
	}
	return append(all, s.MemberRequests()...)
}

// MemberRequests returns the requests to admit or expel a capital.
func (s *State) MemberRequests() (all []Request) {
	for i := range s.motions {
		if len(s.motions[i].By) > 0 {
			all = append(all, s.charter.RequestOf(&s.motions[i], s.IsMember))
		}
	}
	return all
}

// RequestsOn returns the requests on one plan.
func (s *State) RequestsOn(id string) (all []Request) {
	p := s.find(id)
	if p == nil {
		return nil
	}
	all = slices.Concat(p.unmet, s.requestForTime(p))
	a := p.Agreement
	if a == nil {
		return all
	}
	add := func(r Request, others func(id string) Position) {
		if r.Agreed = slices.DeleteFunc(s.inOrder(r.Agreed), a.isOut); len(r.Agreed) == 0 {
			return
		}
		r.Plan, r.Ended = id, a.isOver()
		deciders := s.extensionDeciders(p)
		all = append(all, r.lacking(deciders, s.isAway, func(agreeing []string) bool {
			return s.winsExtension(p, answersOf(deciders, agreeing, others))
		}))
	}
	add(Request{Kind: RequestExtension, For: a.Proposed, Agreed: capitalsWith(a.Answered, Consent)}, func(id string) Position {
		if position := answerOf(a.Answered, id); position != Absent || !p.renewsItself() {
			return position
		}
		return Consent
	})
	for _, d := range a.Delays {
		add(Request{Kind: RequestDeadline, Step: d.Step, For: d.For, Agreed: d.Consent}, objecting)
	}
	return all
}

// requestForTime returns the pending request for a longer vote, if there is one.
func (s *State) requestForTime(p *plan) []Request {
	if p.MoreTime == nil {
		return nil
	}
	deciders := p.procedure.Callers
	if len(deciders) == 0 {
		deciders = p.ballot.voterIDs()
	}
	r := Request{Kind: RequestVote, Plan: p.ID, For: p.MoreTime.For, Ended: p.Outcome != Open, Agreed: p.MoreTime.Consent}
	return []Request{r.lacking(deciders, s.isAway, p.grantsTime)}
}

// RequestOf returns a proposal to admit or expel a capital as a request.
func (c *Charter) RequestOf(o *MotionView, isMember func(id string) bool) Request {
	r := Request{Kind: RequestAdmission, Capital: o.Capital, Agreed: o.By, OnlyVoters: isMember(o.Capital) == (o.Verb == VerbAdmit)}
	if o.Verb == VerbExpel {
		r.Kind = RequestExpulsion
	}
	var deciders []string
	ballot, err := c.membershipBallot(o.Capital, isMember)
	if err == nil {
		deciders = ballot.voterIDs()
	}
	return r.lacking(deciders, func(string) bool { return false }, func(agreeing []string) bool {
		return err == nil && ballot.Verdict(ballot.consenting(agreeing), false) == Won
	})
}

// JointDeadline returns the date that several capitals must name when they ask together for a longer vote, or 0 if the
// duration of m will do. If one of them has asked before, the rules would read a duration by the order of their moves:
// as late support for the last grant, or as a new request.
func (s *State) JointDeadline(m *Move, capitals []string) Instant {
	p := s.find(m.Plan)
	isOnVote := m.Verb == VerbExtend && m.Step == "" && p != nil && p.Outcome == Open && p.Closes != 0
	if !isOnVote || m.For == 0 || m.Until != 0 || len(capitals) < 2 {
		return 0
	}
	asked := p.Granted.To
	if p.MoreTime != nil {
		asked = slices.Concat(asked, p.MoreTime.Consent)
	}
	if !slices.ContainsFunc(capitals, func(id string) bool { return slices.Contains(asked, id) }) {
		return 0
	}
	return s.charter.Zone.From(p.Closes, Moment{After: m.For})
}
