package edit

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// Vote has new values for keys of a scenario's procedure. A nil field leaves its key as it is.
type Vote struct {
	Rule   *string  // such as "majority" or "2/3"
	Veto   []string // capitals or groups; "none" alone removes the key, unless a capital or group has that id
	Window *string  // such as "2d"
}

// ChangedVote is a scenario under another vote, without its expectations.
type ChangedVote struct {
	Scenario *model.Scenario
	Text     []byte

	Changes   []string // such as "rule: majority" and "veto: none"
	Objectors []string // ids of the capitals that have lost their veto, and whose scripted vetoes are now objections
}

// nobody is the veto holder that takes all vetoes away, and noVeto is its entry in [ChangedVote.Changes].
const (
	nobody = "none"
	noVeto = "veto: " + nobody
)

// WithVote returns the scenario with the text src under another vote. All changes are made in the text,
// so that traces, pages and kept files have them too. If the scenario has added steps, origin is as for [ParseWith].
func WithVote(own *model.Scenario, src []byte, origin string, vote Vote) (*ChangedVote, error) {
	v := &variant{origin: own.Origin, file: own.File}
	if own.Origin.IsEarlier() {
		src = WithEarlierFormat(src)
	}
	v.read(string(src)) // a scenario with added steps no longer has the expectations of its text
	if v.err != nil {
		return nil, v.err
	}
	changes := v.changesOf(vote)
	stage, err := v.stageWith(vote, changes)
	if err != nil {
		return nil, err
	}
	v.set(stage, v.stagePath()...)
	v.removeExpectations()
	parts := partsOfScript(v.Scenario, func(_ string, text []terms.Setting) (had, have []string) {
		had, _ = vetoHolders(&own.Charter, text)
		have, _ = vetoHolders(&v.Charter, text)
		return had, have
	})
	v.writeObjections(parts)
	changed := &ChangedVote{Changes: changes, Objectors: objectorsOf(parts)}
	note := changed.note(v.Scenario, own.Added != nil)
	v.set(strconv.Quote(strings.TrimSpace(note+"\n\n"+own.About)), "about")
	if wrong, isInText := errors.AsType[*model.Errors](v.err); isInText { // the user has not written that line
		return nil, errors.New(wrong.Problems[0].Text)
	} else if v.err != nil {
		return nil, v.err
	}
	v.keepOrigins(own, parts, origin)
	changed.Scenario, changed.Text = v.Scenario, []byte(v.text)
	return changed, nil
}

// changesOf writes a vote as a file does. The exception is "veto: none", for which a file leaves the key out.
func (v *variant) changesOf(vote Vote) (pairs []string) {
	if vote.Rule != nil {
		pairs = append(pairs, "rule: "+spelling.WriteText(*vote.Rule))
	}
	if v.namesNobody(vote.Veto) {
		pairs = append(pairs, noVeto)
	} else if vote.Veto != nil {
		pairs = append(pairs, "veto: "+spelling.WriteList(vote.Veto, spelling.WriteText))
	}
	if vote.Window != nil {
		pairs = append(pairs, "window: "+spelling.WriteText(*vote.Window))
	}
	return pairs
}

// namesNobody reports whether the holders are "none", and the scenario has no capital or group with that id.
func (v *variant) namesNobody(holders []string) bool {
	isNone := func(id string) bool { return strings.EqualFold(id, nobody) }
	if len(holders) != 1 || !isNone(holders[0]) {
		return false
	}
	ids := syntax.NamesOf(v.Charter.Capitals, func(c *terms.Capital) string { return c.ID })
	return !slices.ContainsFunc(append(ids, v.places.Keys("groups")...), isNone)
}

func (v *variant) stagePath() []string {
	return []string{"procedures", v.Charter.Procedures[0].Name, "stages", "0"}
}

// stageWith writes the scenario's only stage, with the changes in place of its keys.
func (v *variant) stageWith(vote Vote, changes []string) (string, error) {
	const cure = "\nEdit a copy of the file instead"
	procedures := v.Charter.Procedures
	if len(procedures) != 1 || len(procedures[0].Stages) != 1 {
		return "", errors.New("this requires a single procedure with a single stage" + cure)
	}
	path, rule := v.stagePath(), procedures[0].Stages[0].Rule
	if _, hasVeto := v.places.Written(below(path, "veto")...); hasVeto && len(rule.Rules) == 2 {
		rule = rule.Rules[0]
	}
	isChanged := map[string]bool{"rule": vote.Rule != nil, "veto": vote.Veto != nil, "window": vote.Window != nil}
	if isCompound(rule) && (isChanged["rule"] || isChanged["veto"]) {
		return "", errors.New("cannot change a rule that has several parts or names capitals" + cure)
	}
	pairs := slices.DeleteFunc(slices.Clone(changes), func(pair string) bool { return pair == noVeto })
	for _, key := range v.places.Keys(path...) {
		if !isChanged[parser.MatchKey(key)] {
			written, _ := v.places.Written(below(path, key)...)
			pairs = append(pairs, key+": "+written.YAML)
		}
	}
	return "{" + strings.Join(pairs, ", ") + "}", nil
}

// isCompound reports whether a rule can contain a veto, which a new vote would remove or keep unnoticed.
func isCompound(r terms.Rule) bool {
	return len(r.Rules) > 0 || len(r.Capitals) > 0 || len(r.Among) > 0
}

// note tells the readers of a report what differs from the file.
func (c *ChangedVote) note(s *model.Scenario, hasAddedSteps bool) string {
	note := "With a different vote: {" + strings.Join(c.Changes, ", ") + "}."
	if slices.Contains(c.Changes, noVeto) {
		note += whoCanStillBlock(s)
	}
	if !hasAddedSteps { // the note about added steps says so
		note += " The file's expectations are not checked."
	}
	return strings.TrimSpace(note + " " + c.objections(&s.Charter))
}

// ObjectionNote returns the sentence about the objectors, or "" if there are none.
func (c *ChangedVote) ObjectionNote() string { return c.objections(&c.Scenario.Charter) }

func (c *ChangedVote) objections(charter *terms.Charter) string {
	names := syntax.NamesOf(c.Objectors, func(id *string) string { return charter.Name(*id) })
	switch len(names) {
	case 0:
		return ""
	case 1:
		return fmt.Sprintf("%s no longer has a veto, so its veto counts as an objection.", names[0])
	}
	return fmt.Sprintf("%s no longer have a veto, so their vetoes count as objections.", message.JoinWords(names, "and"))
}

// whoCanStillBlock returns a sentence about the capitals whose no defeats a plan without a veto list, or "".
func whoCanStillBlock(s *model.Scenario) string {
	var settings []terms.Setting // a term can be reserved to a capital
	for i := range s.Plans {
		settings = append(settings, s.Plans[i].Draft.Terms...)
	}
	holders, voters := vetoHolders(&s.Charter, settings)
	switch len(holders) {
	case 0:
		return ""
	case len(s.Charter.Capitals):
		return " Under this rule, everybody can still block a plan."
	case voters:
		return " Under this rule, everybody who votes can still block a plan."
	}
	names := syntax.NamesOf(holders, func(id *string) string { return s.Charter.Name(*id) })
	return " Under this rule, " + message.JoinWords(names, "and") + " can still block a plan."
}

// vetoHolders returns the capitals that can veto a text in a charter's only stage, and how many capitals vote there.
func vetoHolders(charter *terms.Charter, text []terms.Setting) (holders []string, voters int) {
	ballot, err := charter.StageBallot(&charter.Procedures[0], 0, text)
	if err != nil {
		return nil, 0
	}
	return ballot.VetoHolders(), len(ballot.Voters())
}
