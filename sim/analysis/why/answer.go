package why

import (
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/briefing"
	"github.com/parley-sim/parley/sim/report/wording"
)

// Answer explains the outcome of one plan. parley why --json prints a list of answers or, with
// --plan, only one. In this JSON, lists are never null.
type Answer struct {
	Scenario  string `json:"scenario"` // id of the scenario
	Seed      int64  `json:"seed"`     // seed for the random numbers of the run
	Plan      string `json:"plan"`     // id of the plan
	Title     string `json:"title"`    // title of the plan; "" if it has none
	Ending           // how the plan ended
	Proposed  bool   `json:"proposed"`  // false: nobody proposed the plan
	Stage     string `json:"stage"`     // name of the stage in which the plan was at the end; "" if nobody proposed it
	Status    string `json:"status"`    // such as "EXPIRED on day 10 (1 December 2023, 05:00)"
	Details   string `json:"details"`   // more about the status, in sentences, such as why the agreement ended; can be ""
	Unknown   bool   `json:"unknown"`   // at the end, the plan was open, and the machines had no quorum
	Technical bool   `json:"technical"` // faults of machines or lines changed the outcome, or Unknown is true

	Causes []Cause `json:"causes"` // steps of the run that led to the outcome, or that are about machines
	Facts  []Fact  `json:"facts"`  // conclusions that no single step shows

	Prospect *Prospect `json:"prospect,omitempty"` // nil if the plan was adopted, or if the members change

	SmallCase *SmallCase `json:"small_case,omitempty"` // [Explain] does not set it: see [Shrink]

	Goal       Goal   `json:"goal"`       // the outcome that the flips lead to
	Flips      []Flip `json:"flips"`      // changes that lead to the goal; for their order, see listFlips
	Found      int    `json:"found"`      // number of all flips, including those that are not listed
	Tried      Tried  `json:"tried"`      // how many changes and runs were tried to find the flips
	Search     string `json:"search"`     // how groups of three changes or more were looked for; "" if none was tried
	Exhaustive bool   `json:"exhaustive"` // true if the search was complete; false with Options.Singles, or if runs failed or were left out

	lead         []briefing.Line // the first facts, which say whether a text can pass; they are printed before the causes
	cause        []string        // what [WriteText] says in the place of Causes and Facts
	vetoedBy     string          // continues Status in the text
	shown        int             // how many changes it lists
	misleading   int             // how many changes reach the goal only by keeping a move from counting
	hiddenTrials int             // with Options.NoMachines: how many runs failed or were left out

	run ended // for the overview of all plans

	faultless changeList // the removal of the faults that decided an adoption, if Flips lacks it
	leftOpen  changeList // the changes that leave the vote open, if none makes the plan fail

	reachedInFacts bool // a fact names a run that has reached the goal, and that is not among the flips
}

// Prospect says whether there is a deal, as parley analyze does.
type Prospect struct {
	CanPass   bool `json:"can_pass"`   // some text of the plan passes all stages
	AllAccept bool `json:"all_accept"` // some text is refused by no capital with a vote
	Exact     bool `json:"exact"`      // false: the search was cut, so there can be a text that it did not find
}

// CauseKind says whether a cause is political or technical.
type CauseKind string

// The kinds of cause.
const (
	Political CauseKind = "political" // about the capitals and their plans
	Technical CauseKind = "technical" // about machines, or the lines between them
)

// Cause is a step of the run that led to the outcome, or that is about machines.
type Cause struct {
	Kind     CauseKind     `json:"kind"`
	Text     string        `json:"text"`     // one or more sentences
	Capitals []string      `json:"capitals"` // ids of the capitals that the step is about; can be empty if the step is technical
	Terms    []string      `json:"terms"`    // ids of the terms that the step is about
	At       terms.Instant `json:"at"`       // when it happened

	step *wording.Step // Text in its parts; nil if the cause is no step of the report
}

// Fact is a conclusion that no single step of the run shows, such as "More time would not have
// helped."
type Fact struct {
	Text     string   `json:"text"`
	Capitals []string `json:"capitals"` // ids of the capitals that the text is about
	Terms    []string `json:"terms"`    // ids of the terms that keep a text from passing, or that must change; empty for other facts
}

// Flip is a change that leads to the goal, or several changes that do so together. If one of the
// changes is left out, the goal is not reached, or the new agreement crosses a limit such as a red
// line.
type Flip struct {
	Size     int        `json:"size"` // number of changes
	Changes  []Change   `json:"changes"`
	After    Ending     `json:"outcome_after"` // the outcome of the plan with these changes
	Crosses  []Crossing `json:"crosses"`       // limits that an adopted plan now crosses, such as red lines; one item for each capital
	Respects []string   `json:"spares"`        // ids of the capitals whose limits all adopted plans respect
	Plays    int        `json:"plays"`         // how many runs on real Raft were needed to find After; 0 if a run without machines showed this outcome
	Search   bool       `json:"search"`        // it has three changes or more; not all such groups are tried, so a smaller one can exist
	File     string     `json:"-"`             // text of the scenario file with the changes

	trial     *trial   // the run with these changes, until it is proved on the text
	crossed   []limit  // the limits in Crosses, one by one
	refusers  []string // see refusersOf
	tables    []table  // see addTables
	lines     []changedLine
	hasLimits bool // see [changeFinder.hasLimits]
}

// Ending is the outcome of a plan.
type Ending struct {
	Outcome   terms.Outcome  `json:"outcome"`
	Agreement terms.Status   `json:"agreement,omitempty"` // status of the agreement; "" if the plan was not adopted
	Version   int            `json:"version"`             // the last version of the plan; 0 if nobody proposed it
	DecidedAt *terms.Instant `json:"decided_at"`          // null if the plan is still open
	Until     *terms.Instant `json:"until,omitempty"`     // when the agreement ends or ended; nil if there is no agreement, or no known end

	ReplacedBy string `json:"replaced_by,omitempty"` // the plan that replaced the agreement, whose status is then expired
}

// Crossing has the limits of one capital that an agreement does not respect: its red lines and
// needs, the lowest score that it accepts, and its decisions in the script, such as a veto.
type Crossing struct {
	Capital string `json:"capital"` // id of the capital that has the limit
	Text    string `json:"text"`    // the limits in words, such as "its red line “force: european”; its veto"
	Own     bool   `json:"own"`     // true: one of them is a red line, a need or the lowest score; false: all are decisions in the script
}

// Kind is the kind of a change.
type Kind string

// The kinds of change.
const (
	KindPosition    Kind = "position"    // a capital gives another answer or none, or agrees to extend an agreement
	KindVeto        Kind = "veto"        // a veto is not cast
	KindCondition   Kind = "condition"   // a move is made without its condition
	KindValue       Kind = "value"       // a plan or an amendment sets another value, or none
	KindAmendment   Kind = "amendment"   // an amendment is not made
	KindRule        Kind = "rule"        // a stage has another rule
	KindProcedure   Kind = "procedure"   // silence counts as consent, or no longer does
	KindWindow      Kind = "window"      // the vote of a stage lasts longer or shorter
	KindTime        Kind = "time"        // a move is made earlier or later
	KindPledge      Kind = "pledge"      // a pledge is made, not made, or not taken back
	KindRequirement Kind = "requirement" // an agreement requires less, lasts longer or allows more violations
	KindPolicy      Kind = "policy"      // a policy changes: for example, it has one red line less
	KindMove        Kind = "move"        // a move of any other kind is made, or not made
	KindFault       Kind = "fault"       // a fault in the script does not happen, or hits fewer capitals
)

// Change is one edit of the scenario file, or several edits that belong together.
type Change struct {
	Kind     Kind     `json:"kind"`
	Text     string   `json:"text"`           // ends the sentence that Goal.Text begins: "Kyiv had consented to it (day 6)"
	Capitals []string `json:"capitals"`       // ids of the capitals that act in another way, or are affected
	Terms    []string `json:"terms"`          // ids of the terms that the change is about
	Where    Where    `json:"where"`          // the first place to edit in the scenario file
	Also     []Where  `json:"also,omitempty"` // more places to edit

	phrase      phrase     // Text without the variant
	variant     string     // the names of capitals, or the value, in which similar changes differ; "" if there is none
	valueIndex  int        // if the variant is a value of a quantity: its position in the result of valuesOf, from 1; otherwise 0
	amount      string     // if it is such a value: the value without its unit
	skipsLower  bool       // if it is such a value: lower ones, down to the next one in valuesOf, are not tried
	skipsHigher bool       // if it is such a value: it is the highest that is tried, but the term can have higher ones
	edits       []fileEdit // the edits of the scenario file that make the change

	target     string        // the path of what the change edits, such as "plans/truce/terms/force/"
	extent     int           // how great the change is, compared with the others that have the same target
	newTime    terms.Instant // if the kind is KindTime: when the move is made
	onlySingle bool          // the change is never tried together with another one
	idle       bool          // the change cannot matter: see idleParts
	answer     terms.Verb    // if a capital gives another answer: this answer
	overrules  string        // the decision after the adoption that the change removes, such as "objection to an extension"; "" if it removes none
	partOf     *Change       // the change that removes the whole step, if this one removes one of its capitals; can be nil
	vote       *changedVote  // nil unless the change gives or removes an answer in a round
	fault      *model.Step   // the fault that the change removes, or removes for one capital; nil for other changes, and for a repair
}

// phrase has the words before and after the variant of a change: "" and " had consented to it".
type phrase struct{ before, after string }

// with returns the whole text.
func (p phrase) with(variant string) string { return p.before + variant + p.after }

// Where says which line of the scenario file to edit, and what to write there.
type Where struct {
	File  string `json:"file"`  // path of the scenario file
	Line  int    `json:"line"`  // 0 if unknown
	Path  string `json:"path"`  // the key to edit, such as procedures.plan.stages[0].window; if How is "add": where to add, or the step before which to add
	How   string `json:"how"`   // replace, add or remove
	Write string `json:"write"` // the text to write or, if How is "remove", to remove
}

// The values of Where.How.
const (
	replaces = "replace"
	adds     = "add"
	removes  = "remove"
)

// Tried counts the changes and runs that were tried. ByKind, Singles and Pairs also count changes
// that were left out: see LeftOut.
type Tried struct {
	ByKind   map[Kind]int `json:"by_kind"`   // how many single changes of each kind were tried
	Singles  int          `json:"singles"`   // how many single changes were tried
	Pairs    int          `json:"pairs"`     // how many pairs of changes playPairs tried
	Larger   int          `json:"larger"`    // how many groups of three changes or more were tried
	Plays    int          `json:"plays"`     // how many runs were played, including the run without changes
	RealRuns int          `json:"real_raft"` // how many runs were on real Raft; 0 with Options.NoMachines
	LeftOut  int          `json:"screened"`  // how many changes, or combinations of changes, were not tried, since --plays allows no more runs on real Raft; 0 with Options.NoMachines
	Failed   int          `json:"failed"`    // how many runs failed for a technical reason; 0 with Options.NoMachines

	Bounded        int `json:"bounded"`          // of how many lengths and times only a few other values were tried
	Idle           int `json:"idle"`             // how many single changes were not tried, since they change a term that matters to nobody
	PairsOfAnswers int `json:"pairs_of_answers"` // how many pairs of two answers were not tried, since there are too many; all answers together were tried instead
	PairsOfValues  int `json:"pairs_of_values"`  // how many pairs with a change of a value were not tried, since there are too many
	LongSingles    int `json:"long_singles"`     // how many single changes were not tried, since each is a whole negotiation: see Options.Negotiations
	LongPairs      int `json:"long_pairs"`       // the same for pairs
	BreakLinks     int `json:"break_links"`      // how many trials that reach the goal do not count, since their text breaks a link between terms
	Void           int `json:"void"`             // trials that do not count: Parley refuses the changed file, or they work only by getting a move refused
	Unwritten      int `json:"unwritten"`        // how many trials were not played, since their changes could not be written into the file
}
