package stage

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/observe/raftsteps"
	"github.com/parley-sim/parley/sim/report/wording"
)

//go:embed plan.yaml
var planFile string

// ids has the capitals. A stage takes the first few.
var ids = [...]string{"london", "paris", "kyiv", "moscow", "washington", "ankara", "warsaw"}

// The capitals of the scenes.
const (
	london = iota
	paris
	kyiv
	moscow
	washington
	capitals
)

// How many nodes free play can have.
const (
	fewestNodes = 2
	mostNodes   = len(ids)
)

// conferences has the capitals, the plan and its rule, by the number of nodes.
var conferences = func() (all [mostNodes + 1]func() *model.Scenario) {
	for size := fewestNodes; size <= mostNodes; size++ {
		all[size] = sync.OnceValue(func() *model.Scenario {
			file := strings.ReplaceAll(planFile, "CAPITALS", strings.Join(ids[:size], ", "))
			s, err := scenarios.Parse("plan.yaml", []byte(file))
			must(err)
			return s
		})
	}
	return all
}()

func idOf(capital int) string { return ids[capital] }

// placeOf returns the number of a capital, or raftsteps.Nobody.
func placeOf(id string) int { return slices.Index(ids[:], id) }

// move is the content of a command in the log.
type move struct {
	By      int
	Verb    terms.Verb
	Serial  int    // the same in a retry; not terms.Move.Number, which allows no gaps
	Buffer  string `json:",omitempty"` // of an amendment
	Version int    `json:",omitempty"` // of a consent: that of the text which its node held

	StandsFor label `json:",omitzero"` // in the scene of an exercise: what the exercise's log has in its place
}

// label names an entry of an exercise's log, and its capital if it has one.
type label struct{ What, By string }

// verbRead marks a read in the log. The rules never see it.
const verbRead terms.Verb = "read"

var nouns = map[terms.Verb]string{terms.VerbPropose: "proposal", terms.VerbConsent: "consent", terms.VerbAbstain: "abstention",
	terms.VerbVeto: "veto", terms.VerbLift: "lifting", terms.VerbAmend: "amendment", verbRead: "read"}

// words names a move: "Paris's consent".
func (m move) words(names raftsteps.Names) string { return names[m.By] + "'s " + m.noun() }

func (m move) noun() string {
	if m.Verb == terms.VerbLift {
		return "veto withdrawal"
	}
	return nouns[m.Verb]
}

// entry is an entry of a log.
type entry struct {
	term uint64
	kind raft.LogType
	move move // of a command

	isRepeat bool           // an earlier entry of its log has the same request
	members  *configuration // of its log, up to and including this entry
}

func entryOf(l *raft.Log) entry {
	e := entry{term: l.Term, kind: l.Type}
	if l.Type == raft.LogCommand {
		must(json.Unmarshal(l.Data, &e.move))
	}
	return e
}

// plan applies the committed entries, by the rules of package terms.
type plan struct {
	state   *terms.State
	applied uint64   // the highest index that any node has known to be committed
	termOf  []uint64 // of each entry up to there
	view    terms.PlanView

	conference *model.Scenario
	truce      *Truce          // nil before the proposal; frames share it, so a move replaces it
	refusals   map[move]string // of each move that was applied; "" if it has counted
}

// Truce is the state of the plan after some entries.
type Truce struct {
	Buffer   string       `json:"buffer"`
	Standing string       `json:"standing"` // open, stopped or adopted
	Answers  []terms.Verb `json:"answers"`  // by capital; "" for none

	version int
}

// reply is the result of a command.
type reply struct {
	to       move
	refusal  string // why the rules refuse it, or ""
	isRepeat bool
	value    *Truce // of a read
}

func newPlan(s *model.Scenario) *plan {
	p := &plan{state: terms.New(terms.Options{NoHashes: true}), conference: s, refusals: map[move]string{}}
	p.state.Apply(&terms.Move{Conference: s.Charter.Conference, Time: s.Start, Verb: terms.VerbCharter, Charter: &s.Charter})
	return p
}

// isCommitted reports whether any node has known an entry to be committed.
func (p *plan) isCommitted(index, term uint64) bool {
	return index <= p.applied && p.termOf[index-1] == term
}

// isContinuedBy reports whether a node's log has the last entry that was applied. Without a rule, a leader may lack it.
func (p *plan) isContinuedBy(n state) bool {
	return p.applied == 0 || p.isCommitted(p.applied, n.termAt(p.applied))
}

// apply applies a log up to an index, and says in sentences what that means for the plan.
func (p *plan) apply(log []entry, commit uint64, names raftsteps.Names) (said []string) {
	var counted, refused []string
	var hasRead, hasRepeat bool
	before := p.standing()
	for ; p.applied < commit; p.applied++ {
		e := log[p.applied]
		p.termOf = append(p.termOf, e.term)
		if e.kind == raft.LogConfiguration && e.members.isChange() {
			said = append(said, e.members.words(names)+" is committed, which does not change whose consent the plan needs.")
		}
		if e.kind != raft.LogCommand {
			continue
		}
		switch r := p.applyMove(e.move); {
		case e.move.StandsFor != label{}: // the stage does not know its effect
		case e.move.Verb == verbRead:
			hasRead = true
		case r.isRepeat:
			hasRepeat = true
		case r.refusal != "":
			refused = append(refused, fmt.Sprintf("%s (%s)", e.move.words(names), r.refusal))
		default:
			counted = append(counted, e.move.words(names))
		}
	}
	effect := ""
	if now := p.standing(); now == stopped && before != stopped && len(counted) == 1 {
		effect = ", and stops the plan"
	} else if now != before {
		effect = ", and the plan is " + now
	}
	if len(counted) == 1 {
		said = append(said, counted[0]+" now counts"+effect+".")
	} else if len(counted) > 1 {
		said = append(said, fmt.Sprintf("%d moves now count%s.", len(counted), effect))
	}
	if len(refused) == 1 {
		said = append(said, "The negotiation rules refuse "+refused[0]+".")
	} else if len(refused) > 1 {
		said = append(said, fmt.Sprintf("The negotiation rules refuse %d moves, starting with %s.", len(refused), refused[0]))
	}
	if hasRepeat {
		said = append(said, "The duplicate has no effect.")
	}
	if hasRead {
		said = append(said, "A read changes nothing.")
	}
	return said
}

// applyMove applies a command. A repeat gets the result of its first copy.
func (p *plan) applyMove(m move) reply {
	if m.Verb == verbRead {
		return reply{to: m, value: p.truce}
	}
	refusal, isRepeat := p.refusals[m]
	if !isRepeat {
		refusal = p.judge(m)
		p.refusals[m] = refusal
	}
	return reply{to: m, refusal: refusal, isRepeat: isRepeat}
}

// judge gives the rules a move, and returns why they refuse it, or "".
func (p *plan) judge(m move) (refusal string) {
	s, id := p.conference, idOf(m.By)
	whole := &terms.Move{Conference: s.Charter.Conference, Capital: id, Number: p.state.LastNumber(id) + 1, Time: s.Start, Verb: m.Verb, Plan: s.Plans[0].ID}
	if m.Verb == terms.VerbPropose {
		whole.Draft, whole.NoConsent = &s.Plans[0].Draft, true
	}
	if m.Verb == terms.VerbAmend {
		whole.Set = []terms.Setting{{Term: s.Charter.Terms[0].ID, Value: terms.Choice(m.Buffer)}}
	}
	whole.Version = m.Version
	if result := p.state.Apply(whole); result.Refused {
		return wording.WordsIn(s).Refusal(&result)
	}
	p.view, _ = p.state.Plan(whole.Plan)
	p.truce = &Truce{Buffer: p.view.Terms[0].Value.Choice, Standing: p.standing(), version: p.view.Version}
	for c := range s.Charter.Capitals {
		p.truce.Answers = append(p.truce.Answers, p.answerOf(c))
	}
	return ""
}

// stopped is the standing of an open plan against which a veto is committed. It is not vetoed for good:
// its vote has no end, and the veto can be lifted.
const stopped = "stopped"

// standing says in a word how the plan stands.
func (p *plan) standing() string {
	if p.view.Outcome == terms.Open && len(p.view.Vetoes) > 0 {
		return stopped
	}
	return string(p.view.Outcome)
}

// answerOf returns the committed answer of a capital, or "".
func (p *plan) answerOf(capital int) terms.Verb {
	id, tally := idOf(capital), &p.view.Tally
	switch {
	case slices.Contains(tally.Consent, id):
		return terms.VerbConsent
	case slices.Contains(tally.Object, id):
		return terms.VerbVeto
	case slices.Contains(tally.Abstain, id):
		return terms.VerbAbstain
	}
	return ""
}
