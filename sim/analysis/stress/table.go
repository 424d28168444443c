package stress

import (
	"cmp"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/account"
	"github.com/parley-sim/parley/sim/internal/replay"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/text"
)

// WriteText writes the result for a terminal: the weakest point, and a table with the shortest fault for
// each capital and effect. If the files of the findings are in a folder, it says so.
func (r *Result) WriteText(to io.Writer, o text.Options, folder string) error {
	page := text.NewPage(o)
	shown := r.writeAnswer(page)
	page.Gap()
	more := ""
	if n := len(r.Findings) - shown; n > 0 {
		more = text.Count(n, "more finding") + ", and "
	}
	page.Para(text.Plain, "", "", strings.TrimSpace(r.canBeDown()+" --verbose shows "+more+"what was not tried."))
	r.writeTried(page)
	if folder != "" && len(r.Findings) > 0 {
		page.Para(text.Plain, "", "", "Each finding is a file that parley run plays, such as:")
		page.Line("  " + text.Clean(filepath.Join(folder, slices.Concat(r.weakest(), r.Findings)[0].Name)))
	}
	_, err := io.WriteString(to, page.String())
	return err
}

// writeAnswer writes what every text of the result begins with, and returns how many findings that shows.
func (r *Result) writeAnswer(page *text.Page) (shown int) {
	rows := r.rows()
	page.Para(text.Plain, "", "", r.opening()+" "+r.verdict())
	if equal := r.weakest(); equal != nil {
		plan := only(len(r.Plans) > 1, ", for "+equal[0].origin().ID)
		page.Para(text.Bold, "", "", "Weakest point"+plan+": "+r.weakness(equal)+".")
		if r.reactsAtOnce() {
			page.Para(text.Plain, "", "", untriedGap)
		}
	}
	if len(rows) > 0 {
		page.Gap()
		page.Table("", nil, r.table(rows, page.Width))
	}
	if skipped := r.skipped(); skipped != "" {
		page.Gap()
		page.Para(text.Plain, "", "", skipped)
	}
	var cures []string
	for _, equal := range r.rows() {
		if f := equal[0]; f.Kind == Draw && !slices.Contains(cures, f.Cure) {
			cures = append(cures, f.Cure)
			page.Gap()
			r.writeCure(page, "", f)
		}
	}
	return len(slices.Concat(rows...))
}

func (r *Result) writeCure(page *text.Page, indent string, f *Finding) {
	page.Para(text.Plain, indent, indent, "The seed decides that election. To let "+r.words().Name(f.Leader)+" win with any seed, add this directly after the fault:")
	page.Line("  - " + f.Cure)
}

// opening says how the plans end without an added fault.
func (r *Result) opening() string {
	w := r.words()
	var outcomes []string
	for _, p := range r.Plans {
		outcome := w.Plan(p.ID) + only(len(r.Plans) > 1 && w.Plan(p.ID) != p.ID, " ("+p.ID+")") + " " + p.phrase()
		if told := accountOf(r.accounts, p.ID); told.Cause == account.Fault {
			outcome += ", because " + w.Cause(told)
		}
		outcomes = append(outcomes, outcome)
	}
	return "As written, " + strings.Join(outcomes, "; ") + "."
}

// verdict says whether one fault changes the outcomes.
func (r *Result) verdict() string {
	fault := "fault"
	if longest := r.NotTried.LongerThan; longest != 0 {
		fault += " of at most " + longest.Words()
	}
	that := "that"
	canPass := func(p *account.Plan) bool { return !account.IsFailure(p.View.Outcome) || p.Cause == account.Fault }
	if !slices.ContainsFunc(r.accounts, canPass) { // a fault can still change how it fails
		that += ": " + only(len(r.Plans) == 1, "it fails") + only(len(r.Plans) > 1, "they fail") + " either way"
	}
	none := "No " + only(replay.HasFaults(r.scenario), "further ") + fault + " that was tried changes " + that
	switch {
	case r.NotTried.Interrupted:
		return "The search was interrupted, and had " + text.Count(len(r.Findings), "finding") + " so far."
	case r.weakest() != nil:
		return "One " + only(replay.HasFaults(r.scenario), "more ") + fault + " can change that."
	case len(r.rows()) > 0:
		return "That depends on who wins an election."
	case len(r.Findings) > 0:
		return none + ", unless the run ends before the talks have caught up."
	}
	return none + "."
}

// weakest returns the row of the table with the shortest fault, or nil.
func (r *Result) weakest() (found []*Finding) {
	for _, equal := range r.rows() {
		switch f := equal[0]; {
		case f.Kind == Draw:
		case found == nil, f.For < found[0].For:
			found = equal
		case f.For == found[0].For && slices.ContainsFunc(found[0].cause.held, isStale): // a late move says more
			found = equal
		}
	}
	return found
}

// weakness says how much time the moves have to spare that equal findings make late or, without such a move, what their fault is.
func (r *Result) weakness(equal []*Finding) string {
	const mostNamed = 3
	f := equal[0]
	if f.isElection() {
		return "if " + r.words().Whose(f.Capital) + " node takes the lead on " + r.since(f.From) + ", " + f.Reason
	}
	moves, made, delay := r.lateMoves(equal)
	savesLater := len(f.cause.saved) > 0 && delay != f.For // the length of the fault is then not that of the delay
	if delay <= terms.Minute || len(f.Elected) > 0 || savesLater {
		return r.faultOf([]*Finding{f}) + ", because " + f.Reason
	}
	what, is, has := text.Join(moves, "and"), "is", "has"
	if len(moves) > mostNamed {
		what = text.Count(len(moves), "move")
	}
	if len(moves) > 1 {
		is, has = "are", "have"
	}
	what += " on " + r.since(made)
	switch {
	case len(f.cause.saved) > 0:
		return "if " + what + " " + is + " delayed by " + f.length() + ", " + r.hindered(f.cause.saved, "", false)
	case delay%terms.Hour == 0:
		return what + " " + has + " less than " + delay.Words() + " to spare"
	}
	return what + " " + has + " " + (delay - terms.Minute).Words() + " to spare"
}

// lateMoves returns the moves that equal findings delay: the first one, and all with the same time and delay.
func (r *Result) lateMoves(equal []*Finding) (moves []string, made terms.Instant, delay terms.Duration) {
	for _, f := range equal {
		for _, h := range f.cause.held {
			at, by := r.delayOf(f, h)
			if r.isRefusedAnyway(&h.Move, at) { // the delay makes it count
				continue
			}
			if delay == 0 {
				made, delay = at, by
			}
			move := r.words().Whose(h.Move.Capital) + " " + report.MoveNoun(&h.Move)
			if by != 0 && at == made && by == delay && !slices.Contains(moves, move) {
				moves = append(moves, move)
			}
		}
	}
	return moves, made, delay
}

// isRefusedAnyway reports whether the rules refuse a move, which is made at some time, without an added fault.
func (r *Result) isRefusedAnyway(m *terms.Move, made terms.Instant) bool {
	return slices.ContainsFunc(r.base.Timeline, func(it sim.Item) bool {
		x := it.Move
		return x != nil && x.Code != "" && x.First == made && x.Capital == m.Capital && x.Verb == m.Verb && x.Plan == m.Plan
	})
}

// since writes an instant, without the time if that is 00:00.
func (r *Result) since(at terms.Instant) string {
	if at == r.scenario.Charter.Zone.Midnight(at) {
		return r.words().Date(at)
	}
	return r.words().When(at)
}

// rows returns the findings of the table: for each capital and effect the first, which is the shortest,
// together with all that differ from it only in what fails. A cut link that does what an isolation does is a repeat.
func (r *Result) rows() (rows [][]*Finding) {
	type subject struct {
		capital    string
		effect     Effect
		isElection bool
	}
	first := map[subject]*Finding{}
	for _, f := range r.Findings {
		if f.OnlyHorizon || r.repeatsElection(f) {
			continue
		}
		key := subject{f.Capital + strings.Join(f.CutOff, " "), f.Effect, f.isElection()}
		if first[key] = cmp.Or(first[key], f); !f.isLike(first[key]) || f.Kind == Cut && first[key] != f {
			continue
		}
		i := slices.IndexFunc(rows, func(row []*Finding) bool {
			isAlike := row[0].isLike(f) && row[0].sequel.equal(f.sequel)
			return isAlike && (r.ownReason(row[0]) == r.ownReason(f) || f.Kind == Quorum && f.delaysOneOf(row))
		})
		if i < 0 {
			i, rows = len(rows), append(rows, nil)
		}
		rows[i] = append(rows[i], f)
	}
	return rows
}

// delaysOneOf reports whether the reason of a finding is a move of a capital that fails in one of some others.
func (f *Finding) delaysOneOf(others []*Finding) bool {
	return slices.ContainsFunc(f.cause.held, func(h account.Hindrance) bool {
		return slices.ContainsFunc(others, func(g *Finding) bool { return g.hits(h.Move.Capital) })
	})
}

// ownReason is the reason of a finding beside its fault, which has named the capital already.
func (r *Result) ownReason(f *Finding) string { return r.reason(f.cause, f.Capital) }

// states says in a cell what becomes of the plans. Of several plans, it names the worst first.
func (r *Result) states(equal []*Finding) string {
	state := func(c Change) string {
		if account.Change(c.How) == account.ChangedBound {
			return r.otherTies(equal, c.ID)
		}
		return c.state()
	}
	f := equal[0]
	worst := f.worst()
	ways := slices.Compact(append([]string{state(worst)}, f.sequel.states...))
	if len(r.Plans) == 1 {
		return strings.Join(ways, " or ")
	}
	const mostNamed = 3
	all := []string{worst.ID + " " + strings.Join(ways, " or ")}
	for _, c := range f.Changes {
		if c.ID != worst.ID {
			all = append(all, c.ID+" "+state(c))
		}
	}
	if len(all) > mostNamed {
		return fmt.Sprintf("%s, and %d more plans", all[0], len(all)-1)
	}
	return strings.Join(all, ", ")
}

// state says in a word or a few what a fault makes of a plan.
func (c Change) state() string {
	switch how := account.Change(c.How); {
	case how == account.ChangedText:
		return "with another text"
	case how == account.ChangedStart && c.shorter:
		return "never in force"
	case how == account.ChangedStart:
		return "in force for a time"
	case how == account.ChangedExtensions && c.shorter:
		return "extended less often"
	case how == account.ChangedExtensions:
		return "extended more often"
	case how != account.ChangedOutcome && c.shorter:
		return string(c.Agreement) + " sooner"
	case how != account.ChangedOutcome:
		return string(c.Agreement) + " for another cause"
	case c.Vote == NeverProposed:
		return "never proposed"
	case c.Vote == terms.Open: // its deadline can have passed without a quorum
		return "undecided"
	case c.Vote != terms.Adopted || c.Was.Vote != terms.Adopted:
		return string(c.Vote)
	case c.Agreement == terms.Awaiting:
		return "not in force"
	case c.Agreement == terms.InForce:
		return "in force"
	}
	return string(c.Agreement)
}

// canBeDown says who is not needed. It returns "" if nobody is known to be.
func (r *Result) canBeDown() string {
	const mostNamed = 6
	switch n := len(r.CanBeDown); {
	case n == 0:
		return ""
	case n > mostNamed:
		return "Any one of " + text.Count(n, "capital") + " can be down throughout."
	}
	var names []string
	for _, id := range r.CanBeDown {
		names = append(names, r.words().Name(id))
	}
	return text.Join(names, "or") + " can be down throughout."
}
