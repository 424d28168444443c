package standing

import (
	"cmp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/policy"
)

// Kind is what a party does about a draft or, if that is computed, what it would do.
type Kind int

// The kinds.
const (
	Own              Kind = iota + 1 // the draft is its own paper
	Accepts                          // computed: each value is known to suit it, or its points are enough
	NoKnownObjection                 // always computed: no limit is in the way, but some positions are unknown
	SilentConsent                    // it is silent, which the procedure counts as consent
	AcceptsIf                        // its consent has a condition that does not hold
	Objects
	Vetoes
	HoldsBack // a need is not met
	Abstains
	Uncounted // it has answered, but the vote did not count that: see Standing.Answer
	NoAnswer
	NotAsked   // its stage was not reached, or was won without it
	Waiting    // the vote is open
	AskedAgain // likewise, but it had answered before
	Left       // the talks
	Expelled   // from the talks
	Notice     // it has denounced the agreement, and is still bound
	Quit       // the agreement
	Excluded   // from the agreement
)

// Standing is where a party stands on a draft.
type Standing struct {
	outrun bool // its stage was won before it answered

	Party    string
	Is       Kind
	Computed bool // nobody has said this
	Needed   bool // it is among those who block the draft

	Terms   []string         // what it cited; if computed, all articles that are outside its limits
	Unknown []string         // with NoKnownObjection: the articles on which its position is not known
	If      *terms.Condition // with AcceptsIf
	Until   terms.Instant    // with Notice, Quit and Excluded: the end of its being bound

	Unsure bool             // a computed refusal that rests only on limits that the author doubts
	Met    *terms.Condition // with Accepts: the condition of a said consent, which holds

	Answer Kind // with Uncounted: what it said
	Late   bool // with Uncounted: the time was over
	Void   bool // with Uncounted: the rules refused it for another reason; if neither, a policy was first

	Unheard bool // with NoAnswer: it may have given an answer that was not recorded

	// With NoAnswer, SilentConsent and AskedAgain: what became of an answer that it did give, as a kind and as a clause.
	Attempt account.Attempt
	Fate    string

	Limits policy.Assessment // what is assumed of it, whatever it said
}

// Consents reports whether the vote counts the party as consenting.
func (x Standing) Consents() bool { return x.Is <= SilentConsent }

// Refuses reports whether the party objects, vetoes or holds back.
func (x Standing) Refuses() bool {
	return x.Is == Objects || x.Is == Vetoes || x.Is == HoldsBack || x.Answer == Objects || x.Answer == Vetoes
}

// All returns the standing of each party that the procedure of a proposed plan asks, in the order of
// the file. closed says that no more answers will come. Until then, later stages are left out.
func (b *Book) All(v *terms.PlanView, closed bool) []Standing {
	all := b.counted(v, closed)
	for i := range all {
		all[i] = b.asSaid(v, all[i])
		all[i].Unheard = b.RecordOnly && all[i].Is == NoAnswer && all[i].Attempt == account.NoAttempt
	}
	return all
}

// asSaid puts what a party said in the place of a silence, of the answer of its policy, or of a
// consent that it went back on when that no longer counted.
func (b *Book) asSaid(v *terms.PlanView, x Standing) Standing {
	said, has := b.votes[v.ID].said[x.Party]
	inClass := b.computed == nil && b.Unsaid == nil
	if !has || inClass || said.Move.Verb == terms.VerbLift {
		return x
	}
	y := Standing{Party: x.Party, Is: Uncounted, Answer: kindsByVerb[said.Move.Verb], Needed: x.Needed, Terms: said.Move.Citing, If: said.Move.If, Limits: x.Limits}
	silent := x.Is == NoAnswer || x.Is == NotAsked || x.Is == SilentConsent
	turnedAgainst := x.Consents() && y.Refuses() && (v.Outcome != terms.Adopted || b.IsSimulated(v)) // what could pass takes that no as a red line
	if !x.Computed && !(said.Result.Refused && (silent || turnedAgainst)) {
		return x
	}
	if y.If != nil {
		y.Answer = AcceptsIf
	}
	if (silent || !x.Computed) && said.Result.Refused && !b.IsSimulated(v) {
		y.Late = said.Result.Code == terms.RefusedState && v.Outcome != terms.Open && said.Move.Time >= v.DecidedAt
		y.Void = !y.Late
	}
	return y
}

// counted is like [Book.All], but has only what the vote counted.
func (b *Book) counted(v *terms.PlanView, closed bool) (all []Standing) {
	if b.votes[v.ID] == nil {
		return nil
	}
	closed = closed || v.Outcome != terms.Open
	var later []string
	if closed {
		later = b.Parties(v.Procedure, v.Terms)
	}
	told, answers := b.Account(v), map[string]account.Answer{}
	for _, a := range told.Answers {
		answers[a.Capital] = a
	}
	for i := range b.Scenario.Charter.Capitals {
		id := b.Scenario.Charter.Capitals[i].ID
		a, has := answers[id]
		if !has {
			a = account.Answer{Capital: id, Is: account.None}
		}
		if a.Stage != "" || slices.Contains(later, id) {
			all = append(all, b.of(told, a, closed))
		}
	}
	return all
}

// Parties returns whom a procedure asks about a text, in the order of the file.
func (b *Book) Parties(procedure string, text []terms.Setting) (ids []string) {
	c := &b.Scenario.Charter
	asked := c.Reserved(text)
	for _, stage := range c.Procedure(procedure).Stages {
		asked = append(asked, stage.Members...)
	}
	for i := range c.Capitals {
		if slices.Contains(asked, c.Capitals[i].ID) {
			ids = append(ids, c.Capitals[i].ID)
		}
	}
	return ids
}

// of adds to the recorded answer of a party whether the party said it, and what is assumed of the party.
func (b *Book) of(told *account.Plan, a account.Answer, closed bool) Standing {
	v, in, party := told.View, b.votes[told.View.ID], a.Capital
	x := Standing{Party: party, Needed: told.IsBlockedBy(party), Limits: b.Assess(v, party)}
	x.Is, x.Until = exitOf(v.Agreement, party)
	if x.Is != 0 {
		return x
	}
	if a.Is == account.OnCondition && v.Outcome == terms.Adopted && a.Earlier != nil { // that position binds it
		a = *a.Earlier
	}
	said, hasSaid := in.said[party]
	hasSaid = hasSaid && !said.Result.Refused
	x.Computed = b.isUnsaid(v.ID, a)
	if a.Is == account.Vetoed && x.Computed && hasSaid && said.Move.Verb == terms.VerbObject {
		a.Is, a.Entry, x.Computed = account.Objected, said.Entry, false // what the party said goes before what its policy would do
	}
	move := cmp.Or(a.Entry, &terms.Entry{}).Move
	hasTried := a.Attempt() != account.NoAttempt && !x.Computed
	wasNotAwaited := slices.ContainsFunc(told.Stages, func(s account.Stage) bool { return s.Name == a.Stage && s.Early })
	switch {
	case a.Joined:
		x.Is, x.Computed = Accepts, b.IsWorking(v.ID)
	case a.SaysNo():
		x.Is, x.Terms = Objects, v.Cited(party)
		if a.Is == account.Vetoed {
			x.Is = Vetoes
		}
		if x.Terms == nil {
			x.Terms = move.Citing
		}
	case a.Stage == "":
		x.Is, x.Computed = NotAsked, false
	case a.BySilence():
		x.Is = SilentConsent
	case a.Is == account.Consented && in.author == party:
		x.Is, x.Computed = Own, false
	case a.Is == account.Consented && in.holder == party:
		x.Is, x.Computed = Own, true
	case a.Is == account.Consented && x.Computed:
		x.Is, x.Unknown = b.acceptance(party, v.Terms)
	case a.Is == account.Consented:
		x.Is, x.Met = Accepts, move.If
	case a.Is == account.Abstained:
		x.Is = Abstains
	case a.Away == account.Left:
		x.Is, x.Computed = Left, false
	case a.Away == account.Expelled:
		x.Is, x.Computed = Expelled, false
	case a.Is == account.OnCondition:
		x.Is, x.If = AcceptsIf, move.If
	case a.HeldBack != nil:
		x.Is = HoldsBack
	case wasNotAwaited:
		x.Is, x.Computed, x.outrun = NotAsked, false, true
	case closed:
		x.Is = NoAnswer
	case a.Earlier != nil || hasSaid || hasTried:
		x.Is, x.Computed = AskedAgain, false
	default:
		x.Is, x.Computed = Waiting, false
	}
	if hasTried && (x.Is == NoAnswer || x.Is == SilentConsent || x.Is == AskedAgain) {
		x.Attempt, x.Fate = a.Attempt(), b.Words.Attempt(a)
	}
	if outside := x.Limits.Terms(v.Terms); x.Computed && x.Refuses() && (outside != nil || x.Limits.Scored) {
		x.Terms, x.Unsure = outside, b.isUnsure(party, v.Terms, x.Limits)
	}
	return x
}

// exitOf returns how and when a party leaves an agreement, or 0.
func exitOf(a *terms.Agreement, party string) (Kind, terms.Instant) {
	if a == nil {
		return 0, 0
	}
	for i, x := range slices.Concat(a.Out, a.Leaving) {
		switch {
		case x.Capital != party:
		case i >= len(a.Out):
			if IsOver(a) {
				return Notice, 0
			}
			return Notice, x.At
		case x.Reason == terms.ExitExcluded:
			return Excluded, x.At
		default:
			return Quit, x.At
		}
	}
	return 0, 0
}

// IsOver reports whether an agreement has expired or collapsed.
func IsOver(a *terms.Agreement) bool {
	return a != nil && (a.Status == terms.Collapsed || a.Status == terms.Expired)
}

// Alphabetical sorts standings by the names of their parties, which favours none of them.
func (b *Book) Alphabetical(all []Standing) []Standing {
	name := func(x Standing) string { return strings.ToLower(b.Scenario.Charter.Name(x.Party)) }
	slices.SortStableFunc(all, func(x, y Standing) int { return cmp.Compare(name(x), name(y)) })
	return all
}
