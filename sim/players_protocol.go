package sim

import (
	"cmp"
	"math"

	"github.com/parley-sim/parley/node/agreed"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// The lines between Parley and a program. Each is one JSON object. Parley sends the
// lines with ->, and the program sends the lines with <-:
//
//	-> {"type": "hello", "protocol": 1, "capital": "dogwood", ...}          the capital that it plays, and the terms
//	<- {"type": "hello", "protocol": 2}
//	-> {"type": "view", "number": 1, "plans": [...], "heard": [...], ...}   what its capital has applied, and what is new
//	<- {"moves": [{"amend": "truce", "set": {"watch": "joint"}}]}           its moves; without moves {"moves": []}
//
// A move is like a step of a script, without "at" and "by". With "wake": "6h" the program is asked
// again after this scenario time, even if nothing happens. At the end of the run the program's
// standard input is closed. docs/engineers/protocol.md is the reference.
//
// A run saved with --keep must give the same record without the program. At any one instant, script steps
// run before policies. So a policy's move at the same instant as the program's is written into the script
// too. If the record still differs, all moves are.

// The versions of the protocol. They differ only in how answers are read, so the program chooses.
const (
	protocol1 = 1
	protocol2 = 2 // a new wake replaces the one that waits; a wrong value is refused; unknown keys are ignored
)

// programHello is the first message to a program.
type programHello struct {
	Type      string             `json:"type"`       // always "hello"
	Protocol  int                `json:"protocol"`   // always 1, since programs of that version may test it
	Protocols []int              `json:"protocols"`  // the versions with which the program can greet
	Capital   string             `json:"capital"`    // the id of the capital that the program plays
	Seed      int64              `json:"seed"`       // the seed of the run
	Start     terms.Instant      `json:"start"`      // scenario time of the start
	Days      float64            `json:"days"`       // how many days of scenario time the run can last
	Capitals  []helloCapital     `json:"capitals"`   // all capitals of the scenario
	Terms     []helloTerm        `json:"terms"`      // the terms that a plan can have
	Plans     []planContent      `json:"plans"`      // the plans that can be proposed
	RedLines  [][]helloTest      `json:"red_lines"`  // the red lines of its capital; a plan crosses a red line if all tests of the line hold
	Needs     [][]helloTest      `json:"needs"`      // the needs of its capital; a plan meets a need if all tests of the need hold
	Scores    map[string]float64 `json:"scores"`     // by test, such as "watch is joint": the points that the capital gets if a plan passes the test
	WalkAway  *float64           `json:"walk_away"`  // the lowest score that the capital accepts; null: no limit
	TimeLimit float64            `json:"time_limit"` // an answer to a view can take at most this many real seconds
	helloBriefing
}

// helloCapital is a capital in the first message to a program.
type helloCapital struct {
	ID      string         `json:"id"`
	Name    string         `json:"name"`
	Role    terms.Role     `json:"role"`
	Weights []terms.Weight `json:"weights,omitempty"` // what rules can add up, such as its votes
}

// helloTerm is a term in the first message to a program, with the values that it can have.
type helloTerm struct {
	ID        string     `json:"id"`
	Title     string     `json:"title"`                 // "" if it has none
	Kind      terms.Kind `json:"kind"`                  // flag, choice, quantity, duration or set
	Options   []string   `json:"options,omitempty"`     // for a choice: the allowed values
	Titles    []string   `json:"titles,omitempty"`      // for a choice: a title for each option, if the file has them
	Unit      string     `json:"unit,omitempty"`        // for a quantity: what is counted
	Durations []string   `json:"durations,omitempty"`   // for a duration: the allowed values; if this is empty, any value is allowed
	Members   []string   `json:"members,omitempty"`     // for a set: the allowed capitals; if this is empty, any capital is allowed
	Min       *float64   `json:"min,omitempty"`         // for a quantity: the least value
	Max       *float64   `json:"max,omitempty"`         // for a quantity: the greatest value
	Step      float64    `json:"step,omitempty"`        // for a quantity: the step between values, from Min; 0: any value
	Reserved  []string   `json:"reserved_to,omitempty"` // capitals that must consent to every plan with this term
}

// planContent is a plan with its text.
type planContent struct {
	ID    string         `json:"id"`
	Title string         `json:"title"` // "" if it has none
	Terms map[string]any `json:"terms"` // the value of each term, by the id of the term
	Lasts any            `json:"lasts"` // how long its agreement lasts, as in a scenario file; null: it has no end

	Replaces []string `json:"replaces,omitempty"` // the ids of the agreements that it would end
	RivalOf  []string `json:"rival_of,omitempty"` // the ids of the rivals that it names
}

// helloTest is one test of a red line or a need, such as "watch in joint". If Op is "set" or
// "unset", the test is only whether a plan has the term, and Values is empty.
type helloTest struct {
	Term   string   `json:"term"`   // the id of the term
	Op     terms.Op `json:"op"`     // in, not-in, <, <=, >, >=, set or unset
	Values []any    `json:"values"` // what the term's value is compared with
}

// programView is what a program gets each time when it is asked for moves.
type programView struct {
	Type    string             `json:"type"`    // always "view"
	Number  int                `json:"number"`  // the number of this view, from 1
	Time    terms.Instant      `json:"time"`    // the present scenario time
	Day     float64            `json:"day"`     // how many days of scenario time have passed since the start
	Plans   []viewPlan         `json:"plans"`   // all plans that were proposed, also those that are decided
	Pledges []terms.PledgeView `json:"pledges"` // all pledges, also those that do not count now
	Heard   []viewMove         `json:"heard"`   // moves that its capital has applied since the last view, including its own moves
}

// viewPlan is a proposed plan, as the machine of the program's capital knows it.
type viewPlan struct {
	planContent
	Version  int              `json:"version"`  // the version of its text, from 1
	Outcome  terms.Outcome    `json:"outcome"`  // "open" until the plan is decided
	Stage    string           `json:"stage"`    // the present stage; if the plan is decided, the stage in which this happened
	Closes   *terms.Instant   `json:"closes"`   // when this stage ends at the latest; null: no limit, or the plan is decided
	Proposer string           `json:"proposer"` // the id of the capital that proposed it
	Tally    terms.Tally      `json:"tally"`    // which capitals consent, object or abstain, and which have no answer that counts
	Vetoes   []terms.VetoView `json:"vetoes"`   // vetoes that still apply
	Because  []terms.Reason   `json:"because"`  // while the plan is open: why it is not adopted; afterwards: why it has its outcome
	Asked    bool             `json:"asked"`    // this stage asks the capital for an answer
	MayVeto  bool             `json:"may_veto"` // the capital can veto the plan in this stage
	Position string           `json:"position"` // the capital's own answer: consent, object or abstain; absent: no answer that counts, or the plan is decided

	Agreement *viewAgreement `json:"agreement"` // null if the plan is not adopted
}

// viewMove is a move in the record, by any capital, as a program gets it.
type viewMove struct {
	By       string         `json:"by"`                 // the id of the capital that made it
	Verb     terms.Verb     `json:"verb"`               // what the capital does, such as consent
	Plan     string         `json:"plan,omitempty"`     // the id of the plan that the move names; "": none
	Term     string         `json:"term,omitempty"`     // for pledge and unpledge: the id of the term
	Version  int            `json:"version,omitempty"`  // the version of the plan that the move answers
	Set      map[string]any `json:"set,omitempty"`      // terms to which an amendment gives new values
	Drop     []string       `json:"drop,omitempty"`     // terms that an amendment removes
	If       string         `json:"if,omitempty"`       // the condition of a consent or pledge, in words; "": it has none
	Citing   []string       `json:"citing,omitempty"`   // the terms that a veto or objection is about
	Of       []string       `json:"of,omitempty"`       // for a report: the terms that were violated
	Against  string         `json:"against,omitempty"`  // the id of the capital that is reported
	Step     string         `json:"step,omitempty"`     // the id of the step that is done, confirmed or objected to
	Incident string         `json:"incident,omitempty"` // what is reported, confirmed or objected to, such as "shots at the bridge"
	Saying   string         `json:"saying,omitempty"`   // the capital's comment on the move; for say: the statement itself
	Refused  string         `json:"refused,omitempty"`  // why it was refused; "" if it was not refused
}

// helloFor returns the first message to the program of a capital.
func (pl *players) helloFor(c *capital) *programHello {
	s := pl.scenario
	h := &programHello{Type: "hello", Protocol: protocol1, Protocols: []int{protocol1, protocol2}, Capital: c.id, Seed: pl.seed, Start: s.Start,
		Days: float64(s.Horizon) / float64(terms.Day), Plans: []planContent{}, Terms: []helloTerm{}, Scores: map[string]float64{}, TimeLimit: pl.options.limits().Answer.Seconds()}
	for i := range s.Charter.Capitals {
		x := &s.Charter.Capitals[i]
		h.Capitals = append(h.Capitals, helloCapital{x.ID, x.Name, x.Role, x.Weights})
	}
	for i := range s.Charter.Terms {
		h.Terms = append(h.Terms, termFor(&s.Charter.Terms[i]))
	}
	for i := range s.Plans {
		p := &s.Plans[i]
		content := planContent{p.ID, p.Draft.Title, FileText(p.Draft.Terms), lastsFor(&p.Draft, s.Charter.Zone), p.Draft.Replaces, p.Draft.RivalOf}
		h.Plans = append(h.Plans, content)
	}
	party := c.program.party
	h.helloBriefing = briefingFor(s, party)
	h.RedLines, h.Needs = testsFor(party.Policy.RedLines), testsFor(party.Policy.Needs)
	for _, line := range party.Scores {
		h.Scores[line.Test.String()] = numberOf(line.Points)
	}
	if party.WalkAway != nil {
		w := numberOf(*party.WalkAway)
		h.WalkAway = &w
	}
	return h
}

// termFor returns a term as the first message to a program describes it.
func termFor(t *terms.Term) helloTerm {
	out := helloTerm{ID: t.ID, Title: t.Title, Kind: t.Kind, Options: t.Options, Titles: t.Titles, Unit: t.Unit, Members: t.Members, Reserved: t.ReservedTo}
	for _, d := range t.Durations {
		out.Durations = append(out.Durations, d.String())
	}
	if t.Kind == terms.KindQuantity {
		least, most := numberOf(t.Min), numberOf(t.Max)
		out.Min, out.Max, out.Step = &least, &most, numberOf(t.Step)
	}
	return out
}

// numberOf converts a terms.Number to a number for JSON, such as 2.5.
func numberOf(n terms.Number) float64 { return float64(n) / float64(terms.One) }

// testsFor converts red lines or needs for the first message to a program.
func testsFor(all [][]terms.Test) [][]helloTest {
	out := [][]helloTest{}
	for _, line := range all {
		tests := []helloTest{}
		for _, t := range line {
			values := []any{}
			for _, v := range t.Values {
				values = append(values, agreed.FileValue(v))
			}
			tests = append(tests, helloTest{t.Term, t.Op, values})
		}
		out = append(out, tests)
	}
	return out
}

// FileText returns the terms of a plan with their values, as in a scenario file:
// {"force": "un", "troops": 2000}.
func FileText(text []terms.Setting) map[string]any {
	all := map[string]any{}
	for _, s := range text {
		all[s.Term] = agreed.FileValue(s.Value)
	}
	return all
}

// viewFor returns what the program of a capital is told now: the state s of the capital's own
// machine, and the moves that are new to the program. The next call leaves these moves out.
// Both are without the limits of other capitals: see keepPrivate.
func (pl *players) viewFor(c *capital, s *terms.State) *programView {
	pl.recorder.collect() // the machine may be ahead of the runner's record
	s = pl.publicState(c.program, s.Sequence())
	v := &programView{Type: "view", Time: pl.now, Day: float64(pl.now.Sub(pl.scenario.Start)) / float64(terms.Day),
		Plans: []viewPlan{}, Pledges: s.Pledges(), Heard: []viewMove{}}
	for _, p := range s.Plans() {
		draft := s.Draft(p.ID)
		content := planContent{p.ID, p.Title, FileText(p.Terms), lastsFor(draft, pl.scenario.Charter.Zone), draft.Replaces, draft.RivalOf}
		plan := viewPlan{planContent: content, Version: p.Version, Outcome: p.Outcome, Stage: p.Stage,
			Proposer: p.Proposer, Tally: p.Tally, Vetoes: append([]terms.VetoView{}, p.Vetoes...), Because: p.Because,
			Asked: s.IsAsked(p.ID, c.id), MayVeto: s.MayVeto(p.ID, c.id), Agreement: agreementFor(p.Agreement)}
		if p.Closes != 0 {
			plan.Closes = &p.Closes
		}
		position, _ := s.PositionOf(p.ID, c.id)
		plan.Position = position.String()
		v.Plans = append(v.Plans, plan)
	}
	for i := range pl.report.Record {
		e := &pl.report.Record[i]
		if n := e.Result.Sequence; n <= c.program.sent || n > s.Sequence() || e.Move.Verb == terms.VerbClock || e.Move.Verb.HasNoCapital() {
			continue
		}
		v.Heard = append(v.Heard, c.program.takeRefusals(e.Result.Sequence)...)
		m := pl.publicMove(e.Move)
		heard := viewMove{By: m.Capital, Verb: m.Verb, Plan: m.Plan, Term: m.Term, Version: m.Version, Drop: m.Drop, Citing: m.Citing,
			Of: m.Of, Against: m.Against, Step: m.Step, Incident: m.Incident, Saying: m.Text, Refused: e.Result.Reason}
		if m.If != nil {
			heard.If = m.If.String()
		}
		if len(m.Set) > 0 {
			heard.Set = FileText(m.Set)
		}
		v.Heard = append(v.Heard, heard)
	}
	v.Heard = append(v.Heard, c.program.takeRefusals(math.MaxUint64)...)
	c.program.sent = s.Sequence()
	return v
}

// helloBriefing is the part of the first message to a program that a student would get on paper.
type helloBriefing struct {
	Title       string           `json:"title"`        // of the scenario; "" if it has none
	CommonBrief string           `json:"common_brief"` // what all players may read
	Brief       string           `json:"brief"`        // what only this capital may read
	Procedures  []helloProcedure `json:"procedures"`
	Links       []helloLink      `json:"links"`
}

// helloProcedure says who may draft, and how a plan is decided.
type helloProcedure struct {
	Name        string            `json:"name"`
	Plans       []string          `json:"plans"` // the plans that it decides on
	OnAmendment terms.OnAmendment `json:"on_amendment"`
	Proposers   []string          `json:"proposers"` // who may propose; never empty, like Amenders
	Amenders    []string          `json:"amenders"`
	Stages      []helloStage      `json:"stages"`
}

// helloStage is a stage, with its rule also in words.
type helloStage struct {
	terms.Stage
	RuleText string `json:"rule_text"`
}

// helloLink is a link between terms: if all tests in If hold for a text, those in Then must hold too.
type helloLink struct {
	If   []helloTest `json:"if"`
	Then []helloTest `json:"then"`
}

// briefingFor returns the briefing of a party. It has nothing that is private to another.
func briefingFor(s *model.Scenario, party *model.Party) helloBriefing {
	b := helloBriefing{Title: s.Title, CommonBrief: s.Brief, Brief: party.Brief, Procedures: []helloProcedure{}, Links: []helloLink{}}
	orEverybody := func(listed []string) (all []string) {
		if len(listed) > 0 {
			return listed
		}
		for _, c := range s.Charter.Capitals {
			if c.Role != terms.Observer {
				all = append(all, c.ID)
			}
		}
		return all
	}
	for _, p := range s.Charter.Procedures {
		h := helloProcedure{Name: p.Name, Plans: []string{}, OnAmendment: cmp.Or(p.OnAmendment, terms.Restart),
			Proposers: orEverybody(p.Proposers), Amenders: orEverybody(p.Amenders)}
		for _, plan := range s.Plans {
			if plan.Draft.Procedure == p.Name {
				h.Plans = append(h.Plans, plan.ID)
			}
		}
		for _, stage := range p.Stages {
			stage.Silence, stage.Decides = cmp.Or(stage.Silence, terms.SilenceAbsent), cmp.Or(stage.Decides, terms.WhenWon)
			h.Stages = append(h.Stages, helloStage{stage, stage.Rule.String()})
		}
		b.Procedures = append(b.Procedures, h)
	}
	for _, l := range s.Requirements {
		tests := testsFor([][]terms.Test{l.If, l.Then})
		b.Links = append(b.Links, helloLink{tests[0], tests[1]})
	}
	return b
}
