package proof

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/wording"
)

// Text is an adopted plan, and what became of it.
type Text struct {
	Plan      string          `json:"plan"`
	Version   int             `json:"version"`
	Terms     []terms.Setting `json:"terms"`
	Proposed  *terms.Draft    `json:"proposed"` // with the duration, the steps and the other provisions, which no amendment changes
	AdoptedBy uint64          `json:"adopted_by_move"`
	Stages    []Stage         `json:"stages"`

	// What the rules make of the whole record, whoever has signed it.
	AdoptedAt terms.Instant `json:"adopted_at"`
	Status    terms.Status  `json:"status"`
	Until     terms.Instant `json:"until,omitzero"`
	Bound     []string      `json:"bound"`

	ReplacedBy string `json:"replaced_by,omitempty"` // the plan that replaced it, by the rules

	// Each capital that counted as consenting to this version is in one of these lists.
	Signed    []string `json:"signed_by"`            // it has consented, and vouches for this text and the rule
	Unproven  []string `json:"unproven"`             // it has consented, but its signatures would fit another text or rule, too
	Silent    []string `json:"silent"`               // its silence counted as consent
	InNamesOf []string `json:"consent_by_given_key"` // a given key has consented in its name

	// Moves that no given key has signed.
	Conditions []Act `json:"conditions"` // consents with a condition
	Objected   []Act `json:"objected"`   // objections and vetoes that stood when a stage was passed
	Removed    []Act `json:"removed"`    // answers that an expulsion has removed
	Joined     []Act `json:"joined"`     // consents after the adoption
	Denounced  []Act `json:"denounced"`
	Comments   []Act `json:"comments"` // consents that counted, and have a comment

	EarlierNoes []EarlierNo `json:"earlier_no"`
	RefusedNoes []Act       `json:"refused_no"` // objections and vetoes that the rules have refused

	ByGivenKey []Act `json:"by_given_key"` // all moves about the plan that a given key has signed

	// The capitals that vouch for the record up to the adoption, and those in whose names only a given key does.
	Vouching      []string `json:"adoption_vouched_by"`
	GivenVouching []string `json:"adoption_vouched_by_given_key"`

	unanswered []string // whose answer the record lacks, although a stage asked them

	view    *terms.PlanView
	vote    *vote
	denials []*terms.Entry // that came too late for the rules, and that no given key has signed
}

// Stage is a stage that a plan has passed. If an amendment does not restart the vote, an earlier version can have passed it.
type Stage struct {
	Name     string   `json:"name"`
	Members  []string `json:"members"`
	Version  int      `json:"version"`
	PassedBy uint64   `json:"passed_by_move"`
}

// Act is a move about a plan.
type Act struct {
	Capital string           `json:"capital"`
	Move    uint64           `json:"move"`
	Verb    terms.Verb       `json:"verb"`
	If      *terms.Condition `json:"if,omitempty"`
	Comment string           `json:"comment,omitempty"`  // of a consent
	Unmet   bool             `json:"unmet,omitempty"`    // the condition did not hold, so the consent did not count
	GivenBy *Signers         `json:"given_by,omitempty"` // who gave the key that signed it
}

func (p *Proof) act(e *terms.Entry) Act {
	a := Act{Capital: e.Move.Capital, Move: e.Result.Sequence, Verb: e.Move.Verb, GivenBy: p.givenBy[e.Result.Sequence-1]}
	if a.Verb == terms.VerbConsent {
		a.If, a.Comment = e.Move.If, e.Move.Text
	}
	return a
}

// addOwn adds a move to a list, unless a given key has signed it, or the list has it.
func addOwn(list *[]Act, a Act) {
	if a.GivenBy == nil && !slices.ContainsFunc(*list, func(x Act) bool { return x.Move == a.Move }) {
		*list = append(*list, a)
	}
}

// text finds who has signed what about an adopted plan.
func (p *Proof) text(v *vote, plan *terms.PlanView, words wording.Words) Text {
	t := Text{Plan: plan.ID, Version: plan.Version, Terms: plan.Terms, Proposed: v.proposed, AdoptedBy: v.adoptedBy, view: plan, vote: v,
		AdoptedAt: plan.DecidedAt, Status: plan.Agreement.Status, Until: plan.Agreement.Until, Bound: append([]string{}, plan.Agreement.Bound...)}
	for _, list := range []*[]string{&t.Signed, &t.Unproven, &t.Silent, &t.InNamesOf, &t.Vouching, &t.GivenVouching} {
		*list = []string{}
	}
	for _, list := range []*[]Act{&t.Conditions, &t.Objected, &t.Removed, &t.Joined, &t.Denounced, &t.Comments, &t.ByGivenKey} {
		*list = []Act{}
	}
	if end := plan.Agreement.Facts.Ending; end != nil {
		t.ReplacedBy = end.ReplacedBy
	}
	p.readStages(&t)
	counted := p.readAnswers(&t, words)
	for i := range p.Capitals {
		c := &p.Capitals[i]
		consent, counts := counted[c.ID]
		switch {
		case !counts:
		case consent == nil:
			t.Silent = append(t.Silent, c.ID)
		case p.act(consent).GivenBy != nil:
			t.InNamesOf = append(t.InNamesOf, c.ID)
		case c.covers(v.made):
			t.Signed = append(t.Signed, c.ID)
		default:
			t.Unproven = append(t.Unproven, c.ID)
		}
		if consent != nil && p.act(consent).Comment != "" {
			addOwn(&t.Comments, p.act(consent))
		}
		if c.VouchesUpTo >= t.AdoptedBy {
			t.Vouching = append(t.Vouching, c.ID)
		} else if slices.ContainsFunc(c.Keys, func(k Key) bool { return k.VouchesUpTo >= t.AdoptedBy }) {
			t.GivenVouching = append(t.GivenVouching, c.ID)
		}
	}
	for _, e := range v.removed {
		addOwn(&t.Removed, p.act(e))
	}
	for _, e := range v.moves {
		switch a := p.act(e); {
		case a.GivenBy != nil:
			t.ByGivenKey = append(t.ByGivenKey, a)
		case a.Verb == terms.VerbDenounce && e.Move.Step == "":
			t.Denounced = append(t.Denounced, a)
		case hasEvent(e, terms.EventJoined):
			t.Joined = append(t.Joined, a)
		}
	}
	return t
}

// covers reports whether the capital's own signatures cover the text that a move made, and the rule.
func (c *Capital) covers(made *terms.Entry) bool {
	if c.VouchesUpTo >= made.Result.Sequence {
		return true
	}
	m := &made.Move
	return m.Capital == c.ID && m.Vouch != nil && c.VouchesUpTo > 0 && c.givenAt(made.Result.Sequence) == nil
}

// readStages fills in the stages, and the objections that stood when they were passed.
func (p *Proof) readStages(t *Text) {
	procedure := p.backup.State.Charter().ProcedureOf(t.view)
	for i, x := range t.vote.passed {
		tally := x.event.Tally
		t.Stages = append(t.Stages, Stage{x.event.Stage, procedure.Stages[i].Members, x.event.Version, x.move})
		for _, id := range tally.Object {
			if answer := x.answers[id]; answer != nil {
				addOwn(&t.Objected, p.act(answer))
			}
		}
	}
}

// readAnswers fills in the conditions, from the account of the plan. For each capital that counted as
// consenting to the adopted version, it returns the move with that consent, or nil for silence.
func (p *Proof) readAnswers(t *Text, words wording.Words) map[string]*terms.Entry {
	counted, told := map[string]*terms.Entry{}, words.Book.Plan(t.view)
	for _, stage := range told.Stages {
		for _, a := range stage.Answers {
			var move *terms.Entry
			if a.Entry != nil {
				move = &p.backup.Entries()[a.Entry.Result.Sequence-1] // with its comment
			}
			switch {
			case a.Counts == terms.Object || a.Counts == terms.Abstain:
				delete(counted, a.Capital)
			case a.Counts == terms.Consent && (a.IsMove() || counted[a.Capital] == nil):
				counted[a.Capital] = move
			}
			if move != nil && p.act(move).If != nil {
				act := p.act(move)
				act.Unmet = a.Counts != terms.Consent
				addOwn(&t.Conditions, act)
			}
		}
	}
	for _, a := range told.Answers {
		if !a.IsMove() && a.Away == "" && counted[a.Capital] == nil {
			t.unanswered = append(t.unanswered, a.Capital)
		}
	}
	return counted
}
