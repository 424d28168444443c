package page

import (
	"time"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
)

// film is the data that the page's JavaScript draws. A capital is written as its index in
// filmRun.Capitals, or as its id.
//
// Scenario time is in seconds since 1970, and can have milliseconds: see [seconds]. Raft time leaves out
// what the run skips, and is in milliseconds since the run began. Each list of items with a Raft time is
// in order of this time.
type film struct {
	At         string      `json:"at,omitempty"`         // the moment that the page shows first, such as "at=7": see Write
	Live       string      `json:"live,omitempty"`       // for a running conference, the address of its stream: see Live.events
	Controls   any         `json:"controls,omitempty"`   // what the form of a live page starts with; nil if the page is read-only
	Runs       []filmRun   `json:"runs"`                 // one run, or two to compare
	Difference *difference `json:"difference,omitempty"` // how two runs differ; nil if there is only one run
}

// filmRun is a run, as the page's JavaScript needs it.
type filmRun struct {
	Label     string        `json:"label,omitempty"` // how the run differs from the other run of the page, such as "seed 7"
	ID        string        `json:"id"`              // the id of the scenario
	Title     string        `json:"title"`
	About     []string      `json:"about"`             // the description of the scenario, in paragraphs
	Summary   string        `json:"summary,omitempty"` // its first paragraph
	Caveat    string        `json:"caveat,omitempty"`  // says that its author has assumed or invented some of it
	Seed      int64         `json:"seed"`
	On        string        `json:"on"`    // where the machines ran: see sim.Backend; "" if Political is true
	StartsAt  float64       `json:"start"` // scenario time of the start, in seconds since 1970
	Capitals  []filmCapital `json:"capitals"`
	AtStart   recap.Moment  `json:"before"`              // the conference before its first move
	Ending    *filmEnding   `json:"ending,omitempty"`    // nil if the conference is running, or if the run was not finished
	Failed    string        `json:"failed,omitempty"`    // why the run was not finished
	Still     bool          `json:"still,omitempty"`     // the run has no events of machines, so the page shows scenario time only
	Political bool          `json:"political,omitempty"` // the page must not say anything about machines
	Dating    int           `json:"dating"`              // how the page writes times: see scenarios.Dating
	Seconds   bool          `json:"seconds,omitempty"`   // the page writes times with seconds
	Zone      int           `json:"zone,omitempty"`      // the page writes times in the zone that is so many seconds ahead of UTC
	happenings

	Needs []string `json:"needs,omitempty"` // the voting rule before any proposal, if all plans have the same

	LaterNeeds []laterNeeds `json:"laterNeeds,omitempty"` // for each change of the members or the voters

	accounts []*account.Plan // of all plans at the end of the run
	words    wording.Words   // have followed the whole record
}

// happenings says what has happened in a run. The page of a running conference gets several
// happenings, one after another. Apart from Agreements, Course and Offers, each of them has only what is new.
//
// Each item of Logs says which entries a machine has stored in its Raft log, or removed from it.
// The five numbers are the Raft time, the capital, the index of the first entry, the index of the
// last entry, and the Raft term of the entries. If the Raft term is 0, the machine has removed all
// entries from the first index to the last, which is math.MaxInt32 for the end of the log.
//
// Each item of Held has the Raft time, the capital, its own commit index, the last index that its
// snapshot stands for, and 1 if it takes no part in elections yet.
type happenings struct {
	EndsAt   float64      `json:"end"`                 // scenario time at which these happenings end, in seconds since 1970
	RaftEnd  float64      `json:"raft_end"`            // Raft time at which these happenings end, in ms since the run began
	Clock    [][2]float64 `json:"clock,omitempty"`     // Raft time in ms, and the scenario time from then on, in seconds since 1970
	Gaps     [][2]float64 `json:"gaps,omitempty"`      // pairs of Raft times: see sim.EventGap
	Roles    [][4]float64 `json:"roles,omitempty"`     // new roles and Raft terms of machines: Raft time in ms, index of the capital, role (see roleCode), Raft term
	Lines    []filmLine   `json:"lines,omitempty"`     // changes of the faults that the lines between machines have
	Reach    []filmReach  `json:"reach,omitempty"`     // changes of who could lead, and of who can record moves
	Stored   [][3]float64 `json:"stored,omitempty"`    // Raft time in ms, index of the capital, how many moves of the record its machine has stored
	Logs     [][5]float64 `json:"logs,omitempty"`      // entries that were stored in a Raft log or removed from it: see the type happenings
	StandIns []int        `json:"stand_ins,omitempty"` // the indexes of the items of Logs that store a stand-in: see sim.Event
	Held     [][5]float64 `json:"held,omitempty"`      // changes of what else a machine holds: see the type happenings
	Paused   [][3]float64 `json:"paused,omitempty"`    // Raft time in ms, index of the capital, and 1 if its node is paused from then on, or else 0
	Entries  []logEntry   `json:"entries,omitempty"`   // what each entry of any log is; only a run that has these has commit indexes and snapshots
	Applied  [][3]float64 `json:"applied,omitempty"`   // Raft time in ms, index of the capital, how many moves of the record its machine has applied
	Steps    []filmStep   `json:"steps,omitempty"`     // the timeline, in words
	Record   []filmEntry  `json:"record,omitempty"`    // the moves of the record
	Plans    []filmPlan   `json:"plans,omitempty"`     // the state of a plan after each move that changed it, and the final state of the plan
	Pledges  []pledges    `json:"pledges,omitempty"`   // all pledges after each move that changed them
	Terms    []filmTerms  `json:"terms,omitempty"`     // the terms in force after each move that changed them
	Messages *messages    `json:"messages,omitempty"`  // the messages between the machines; nil if there are none
	Details  *details     `json:"details,omitempty"`   // votes and commits; nil if the trace has none

	Agreements []filmAgreement `json:"agreements,omitempty"` // all agreements; a later list replaces an earlier one
	Course     *course         `json:"course,omitempty"`     // all that the timeline draws; a later one replaces an earlier one
	Offers     *offers         `json:"offers,omitempty"`     // likewise; only on a page with controls
}

// millis returns a duration in milliseconds, with at most three decimals.
func millis(d time.Duration) float64 {
	return float64(d.Round(time.Microsecond)/time.Microsecond) / 1000
}

// seconds returns a scenario time as the page has it. Equal times give equal numbers.
func seconds(at terms.Instant, fraction model.Millis) float64 {
	return float64(sinceEpoch(at, fraction)) / 1000
}

func sinceEpoch(at terms.Instant, fraction model.Millis) model.Millis {
	return model.Millis(at)*model.Second + fraction
}

// filmCapital is a capital, as the page's JavaScript needs it.
type filmCapital struct {
	ID    string `json:"id"`
	Name  string `json:"name"`
	Votes bool   `json:"votes"` // its machine counts towards Raft's majority
}

// filmEnding says what the machines did in a run that has ended, and what was checked.
type filmEnding struct {
	Unexpected string `json:"unexpected,omitempty"` // the first plan whose expectation failed

	Machines []wording.Line `json:"machines"` // what the machines did, in sentences
	Findings []filmFinding  `json:"findings"` // the results of the expectations
	Checks   []filmFinding  `json:"checks"`   // the results of the checks

	Warnings []report.Warning `json:"warnings,omitempty"` // the steps that did not do what they say

	Talks   []report.Talks `json:"talks,omitempty"`   // the plans over which capitals bargained
	Trouble *trouble       `json:"trouble,omitempty"` // nil if the run had no faults
}

// filmFinding is the result of an expectation of the scenario, or of a check: see package check.
type filmFinding struct {
	Machine bool   `json:"machine,omitempty"` // the finding is about machines, not about politics
	Text    string `json:"text"`              // what was expected or checked
	Held    bool   `json:"held"`              // the expectation came true, or the check found no mistake
	Found   string `json:"found,omitempty"`   // what was found, such as "truce is open"
}

// filmStep is a report.Caption, with what the page's JavaScript needs to draw it.
type filmStep struct {
	ID      int            `json:"id"`                // its number among the steps, from 1
	Item    int            `json:"item"`              // the number of its item in the timeline, from 1; on a live page, the number of the step
	T       float64        `json:"t"`                 // Raft time, in ms since the run began
	At      float64        `json:"at"`                // scenario time, in seconds since 1970
	Kind    string         `json:"kind"`              // see sim.ItemKind
	Machine bool           `json:"machine,omitempty"` // the step is about machines, not about politics
	Text    string         `json:"text"`              // what happened, in a sentence
	Plain   string         `json:"plain,omitempty"`   // the text for a page without machines, if it is different
	Lines   []wording.Line `json:"lines,omitempty"`   // details of the step, and what followed from it
	Who     []int          `json:"who"`               // the capitals that the step is about, as indexes in filmRun.Capitals
	Plan    string         `json:"plan,omitempty"`    // the id of the plan that the step is about
	Verb    string         `json:"verb,omitempty"`    // the verb of a move, or the kind of a fault
	Decided string         `json:"decided,omitempty"` // if the step decided a plan, the outcome, such as "adopted"
	Refused bool           `json:"refused,omitempty"` // the move was refused
	Index   uint64         `json:"index,omitempty"`   // the Index of the step's move: see sim.Played; 0 if the step has no move

	Yes string `json:"yes,omitempty"` // the consents after it, as parley run counts them: "2/4"
	Row string `json:"row,omitempty"` // a fault or a repair, as parley run words it

	Conditional bool `json:"conditional,omitempty"` // the move is a consent on a condition

	Plans []filmPlan `json:"plans,omitempty"` // for a fault, or a move that it holds back: the plans whose account that changes, until the next move

	item   *sim.Item // what it tells
	labels []string  // of its move
}

// filmEntry is a move of the record.
type filmEntry struct {
	T       float64 `json:"t"`     // Raft time at which a machine first applied the move, in ms; on a live page, the time of the move
	At      float64 `json:"at"`    // scenario time of the move, in seconds since 1970
	Index   uint64  `json:"index"` // the index in Raft's log
	Term    uint64  `json:"term"`  // the Raft term of the move; 0 if the page must not say anything about machines
	Who     int     `json:"who"`   // the capital that made the move, as an index in filmRun.Capitals; -1 if the move has no capital
	Text    string  `json:"text"`  // the move in words
	Refused bool    `json:"refused,omitempty"`

	Told  int      `json:"told,omitempty"`  // of a deadline: the ID of the last filmStep that tells it
	Terms []string `json:"terms,omitempty"` // of a proposal or an amendment
}

// filmPlan is the state of a plan after the first K moves of the record.
type filmPlan struct {
	Result  string `json:"result"`            // in short, such as "rejected"
	Yielded string `json:"yielded,omitempty"` // what became of vetoed values

	Overview  string `json:"overview,omitempty"`  // of all plans from this state on; "" if it has not changed, or if there is only one plan
	Attention bool   `json:"attention,omitempty"` // a reader should see this plan before those that went well

	Needs          []string `json:"needs,omitempty"`          // the voting rule, with a line for each stage
	Stage          int      `json:"stage,omitempty"`          // the latest stage of its vote, from 1
	LaterVoters    []string `json:"laterVoters,omitempty"`    // the ids of the capitals that vote in a stage after that one
	PassedOver     []string `json:"passedOver,omitempty"`     // sentences on the veto holders without whom it was adopted
	EndedVetoes    string   `json:"endedVetoes,omitempty"`    // says whose vetoes no longer stand
	StandingVetoes string   `json:"standingVetoes,omitempty"` // says whose vetoes do

	K       int            `json:"k"`                 // how many moves were in the record when the plan got this state; for its final state, one more: see politics.end
	Version int            `json:"version"`           // the version of the plan's text, from 1
	Lines   []wording.Line `json:"lines"`             // sentences about the plan, such as what it needs to pass, or whom it binds
	Steps   [][]string     `json:"steps"`             // the steps of the agreement, as a table; the first row has the headings; empty if there are none or too many
	ByFault string         `json:"byFault,omitempty"` // says that a fault has decided its outcome, or may have
	Named   []string       `json:"named,omitempty"`   // the ids of the parties that need a lane, because the headline can name them

	Outcome   terms.Outcome `json:"outcome"`
	DecidedAt int64         `json:"decidedAt,omitempty"` // in seconds since 1970; 0 while the plan is open
	recap.Moment
}

// pledges has the state of all pledges after the first K moves of the record, with one sentence for
// each pledge.
type pledges struct {
	K    int      `json:"k"`    // how many moves were in the record when the pledges got this state
	List []string `json:"list"` // one sentence for each pledge
}

// filmAgreement has the dates of an adopted plan. A time is 0 if the agreement has no such time.
type filmAgreement struct {
	Plan    string       `json:"plan"` // its id
	Title   string       `json:"title"`
	Text    string       `json:"text"` // the present state of the agreement, as a sentence
	Status  terms.Status `json:"status"`
	Adopted int64        `json:"adopted"` // when the plan was adopted, in seconds since 1970
	Since   int64        `json:"since"`   // when it came into force, in seconds since 1970; 0 if it has not
	Until   int64        `json:"until"`   // when it has ended or can expire, in seconds since 1970; 0 if no such date is known
	Marks   []filmMark   `json:"marks"`   // its violations, its done steps, and its due steps with a deadline
}

// filmMark is a moment in an agreement: a step was done or is due, or a capital violated the
// agreement.
type filmMark struct {
	At   int64  `json:"at"`   // when it happened or is due, in seconds since 1970
	Kind string `json:"kind"` // "done", "due" or "violation"
	Text string `json:"text"` // what happened or is due, such as "Violated by Kyiv"
}

// filmLine says which faults the line between two capitals has from Raft time T on, in one
// direction. These faults replace the earlier ones. If there are none, the line works again.
type filmLine struct {
	T    float64 `json:"t"`              // Raft time from which the line has these faults, in ms since the run began
	From int     `json:"from"`           // the sender's index in filmRun.Capitals
	To   int     `json:"to"`             // the receiver's index in filmRun.Capitals
	Cut  bool    `json:"cut,omitempty"`  // all messages are lost
	Held bool    `json:"held,omitempty"` // new messages wait until this is false again
	Drop float64 `json:"drop,omitempty"` // the share of the messages that are lost, from 0 to 1
	Slow float64 `json:"slow,omitempty"` // the additional delay of each message, in milliseconds

	Jitter  float64 `json:"jitter,omitempty"`  // the delay of a message is up to this much less than Slow
	Entries bool    `json:"entries,omitempty"` // log entries are lost, but votes and heartbeats arrive
}

// filmReach says which capitals are connected well enough to lead (Majority) or to record moves
// (Record), from Raft time T on. To lead, a voter must be connected to a majority of the voters.
// For a live page, see Live.reach.
type filmReach struct {
	T        float64 `json:"t"`        // Raft time from which this is true, in ms since the run began
	Majority []int   `json:"majority"` // the capitals that could lead, as indexes in filmRun.Capitals
	Record   []int   `json:"record"`   // the capitals that can record moves, as indexes in filmRun.Capitals

	CutOff    []int `json:"cut_off,omitempty"`    // only on a live page: who runs, but cannot record because of broken or slow lines
	DiskError []int `json:"disk_error,omitempty"` // only on a live page: who has a Machine.DiskError
	Voters    []int `json:"voters,omitempty"`     // who votes in Raft, if that can change and the nodes have said it

	Blocked string `json:"blocked,omitempty"` // only on a live page: see Live.SetBlockedElection

	Impaired  []int       `json:"impaired,omitempty"`   // only on a live page: who has a slow or lossy link
	NearLimit bool        `json:"near_limit,omitempty"` // only on a live page: moves may fail because of slow links
	SetAside  []filmAside `json:"set_aside,omitempty"`  // only on a live page: see Live.SetDropped
}
