package report

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/account"
	"github.com/parley-sim/parley/sim/internal/core/bargain"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/report/text"
)

// Words writes capitals, plans, terms, rules, times and reasons for a person to read. It writes
// every sentence from data, and never reads or edits one. Copies of a Words share what it learns.
type Words struct {
	charter  *terms.Charter                  // the capitals, terms and procedures of the conference
	scenario *scenarios.Scenario             // has the limits of the capitals; nil if they are not known
	plans    map[string]*terms.Draft         // the title, terms and steps of each known plan, by the plan's id
	dating   scenarios.Dating                // how times are written
	ids      bool                            // name plans by their ids, for somebody who types commands
	inRows   bool                            // write times as the column AT has them, and a line of the file as file:N
	isoDates bool                            // write 2025-03-09 outside of rows, too
	saysZone bool                            // write the zone after each time
	saysYes  bool                            // write the value of a flag that is set, too
	verbose  bool                            // leave out nothing: List names all capitals, however many they are
	latest   int                             // if not 0: only this many violations and accusations are listed, the latest ones
	omitted  func(plan, capital string) bool // see Omitting; can be nil
	naming   *naming
	memory
}

// WordsOf returns the [Words] for a running conference. They write the id of a plan instead of its
// title until Take or Learn gets the move that proposes the plan.
func WordsOf(charter *terms.Charter) Words {
	w := newWords(charter)
	w.book.KnowOnlyRecord()
	return w
}

func newWords(charter *terms.Charter) Words {
	return Words{
		charter: charter, plans: map[string]*terms.Draft{}, dating: scenarios.Dates,
		naming: new(naming), memory: newMemory(charter),
	}
}

// WordsForCommands returns the Words for somebody who types commands, and so needs ids of plans.
func WordsForCommands(charter *terms.Charter) Words {
	w := WordsOf(charter).WithISODates()
	w.ids = true
	return w
}

// WordsIn returns the [Words] for a scenario. They know the titles of its plans from the start.
func WordsIn(s *scenarios.Scenario) Words {
	w := newWords(&s.Charter)
	w.scenario, w.dating = s, s.Dating
	for i := range s.Plans {
		w.plans[s.Plans[i].ID] = &s.Plans[i].Draft
	}
	return w
}

// WordsFor returns the [Words] for the end of a run: they have taken its whole record, and know its faults.
func WordsFor(r *sim.Report) Words { return WordsIn(r.Scenario).atEnd(r, account.RunOf(r.Scenario, r)) }

func (w Words) atEnd(r *sim.Report, known *account.Run) Words {
	w.after(r.Record, known).book.End(r.EndedAt)
	return w
}

func (w Words) after(record []terms.Entry, known *account.Run) Words {
	w.book.Know(known)
	for i := range record {
		w.Take(&record[i])
	}
	return w
}

// Book returns the account that the Words word. It is for Parley's own packages.
func (w Words) Book() *account.Book { return w.book }

// Omitting returns Words that do not name some of the consents to adopted plans, such as those that a signature
// does not prove. They also leave it to the caller to tell the answers that did not count, and to name the time zone.
func (w Words) Omitting(consent func(plan, capital string) bool) Words {
	w.omitted = consent
	return w
}

// Learn takes the title and the steps of a plan from the move that proposes the plan. It ignores
// other moves. [Words.Take] learns more.
func (w Words) Learn(m *terms.Move) {
	if m.Verb == terms.VerbPropose && m.Draft != nil {
		w.plans[m.Plan] = m.Draft
	}
}

// Name returns the name of a capital.
func (w Words) Name(id string) string { return text.OneLine(w.charter.Name(id)) }

func (w Words) names(ids []string) []string {
	names := make([]string, len(ids))
	for i, id := range ids {
		names[i] = w.Name(id)
	}
	return names
}

// maxNames is how many capitals [Words.List] names at most. If there are more, it writes only their
// number.
const maxNames = 12

// List writes capitals: "London, Paris and Kyiv". If there are many, it writes only their number.
func (w Words) List(ids []string) string {
	if len(ids) > maxNames && !w.verbose {
		return text.Count(len(ids), "capital")
	}
	return w.ListAll(ids)
}

// ListAll names all capitals, however many they are. Use it for those who refuse or are blamed.
func (w Words) ListAll(ids []string) string {
	names := each(ids, w.nameAmid)
	if len(ids) > 0 {
		names[0] = w.Name(ids[0])
	}
	return text.Join(names, "and")
}

// Amid is like [Words.ListAll], inside a sentence: "by the government", not "by The government".
func (w Words) Amid(ids []string) string { return text.Join(each(ids, w.nameAmid), "and") }

// DoAmid is like [Words.Do], and WhoseAmid like [Words.Whose], inside a sentence.
func (w Words) DoAmid(capitals []string, one, many string) string {
	if w.are(capitals) == "are" {
		one = many
	}
	return w.Amid(capitals) + " " + one
}

func (w Words) WhoseAmid(id string) string { return possessive(w.nameAmid(id)) }

func (w Words) listAmid(ids []string) string {
	if len(ids) > maxNames {
		return w.List(ids)
	}
	return w.Amid(ids)
}

func (w Words) nameAmid(id string) string {
	name := w.Name(id)
	if rest, has := strings.CutPrefix(name, "The "); has && rest != "Hague" && rest != "Gambia" {
		return "the " + rest
	}
	return name
}

// Title returns the title of a plan. It returns the id if the plan has no title, or if w is for
// somebody who types commands.
func (w Words) Title(plan string) string {
	if d := w.plans[plan]; d != nil && !w.usesIDs() {
		return cmp.Or(text.OneLine(d.Title), plan) + w.namesake(plan)
	}
	return plan
}

// Plan names a plan in a sentence: its title in quotation marks, or its id if Title returns the id.
func (w Words) Plan(id string) string {
	if d := w.plans[id]; d != nil && !w.usesIDs() && d.Title != "" {
		return text.Quoted(d.Title) + w.namesake(id)
	}
	if d := w.plans[id]; d != nil && w.inRows && isNameOf(id, d.Title) {
		return text.OneLine(d.Title)
	}
	return id
}

// isNameOf reports whether an id is derived from a title, as minsk-ii is from Minsk II.
func isNameOf(id, title string) bool {
	return scenarios.IDFrom(title) == id && scenarios.MatchID(title, []string{id}) == id
}

// term returns the title of a term. Without a title, it is the id with spaces instead of dots:
// "truce duration".
func (w Words) term(id string) string {
	if t := w.charter.Term(id); t != nil && t.Title != "" {
		return text.OneLine(t.Title)
	}
	if w.charter.Rules().HasOpenAgenda() { // the id is what was typed
		return text.OneLine(id)
	}
	return strings.ReplaceAll(id, ".", " ")
}

// Terms names terms in a sentence: "“No attacks from the air” and force". In this example, the term
// force has no title.
func (w Words) Terms(ids []string) string {
	names := make([]string, len(ids))
	for i, id := range ids {
		if t := w.charter.Term(id); t != nil && t.Title != "" || w.term(id) != id {
			id = text.Quoted(w.term(id))
		}
		names[i] = id
	}
	return text.Join(names, "and")
}

// Value writes the value of a term: "yes", "10,000 people", "30 days", "London and Paris".
func (w Words) Value(term string, v terms.Value) string {
	t := w.charter.Term(term)
	switch {
	case v.Kind == terms.KindFlag && v.Flag:
		return "yes"
	case v.Kind == terms.KindFlag:
		return "no"
	case v.Kind == terms.KindDuration:
		return Span(v.Duration)
	case v.Kind == terms.KindSet && len(v.Set) == 0:
		return "nobody"
	case v.Kind == terms.KindSet:
		return text.Join(slices.Sorted(slices.Values(w.names(v.Set))), "and") // the set has the order of the ids
	case v.Kind == terms.KindQuantity && t != nil && t.Unit != "" && !strings.EqualFold(t.Unit, w.term(term)):
		return w.Amount(term, v) + " " + unit(text.OneLine(t.Unit), v.Quantity)
	case v.Kind == terms.KindQuantity:
		return w.Amount(term, v)
	case t != nil:
		return text.OneLine(t.Label(v))
	}
	return text.OneLine(v.String())
}

// countable matches a unit whose first word is plainly a plural: "ships", "ships a month".
var countable = regexp.MustCompile(`^([a-z]{2,}[^aeiosu\W]|[a-z]{2,}[^chiosxz\W]e)s\b`)

// unit returns a unit as it follows a number: "1 ship", "2 ships".
func unit(name string, n terms.Number) string {
	if n == terms.One {
		return countable.ReplaceAllString(name, "$1")
	}
	return name
}

// Amount writes the value of a term as [Words.Value] does, but a quantity without its unit.
func (w Words) Amount(term string, v terms.Value) string {
	if v.Kind != terms.KindQuantity {
		return w.Value(term, v)
	}
	if t := w.charter.Term(term); t != nil && t.Unit == "" && t.Min >= terms.Int(1900) && t.Max <= terms.Int(2200) {
		return v.String() // a year
	}
	return number(v.Quantity)
}

// number writes a number with separators: "12,500.25".
func number(n terms.Number) string {
	s := n.String()
	end := strings.IndexByte(s+".", '.')
	for i := end - 3; i > 0 && s[i-1] != '-'; i -= 3 {
		s = s[:i] + "," + s[i:]
	}
	return s
}

// Step names a step of an agreement in a sentence, in quotation marks.
func (w Words) Step(id string) string { return text.Quoted(w.stepTitle(id)) }

// stepTitle returns the title of a step. It returns the id if the step has no title, or if w is for
// somebody who types commands.
func (w Words) stepTitle(id string) string {
	for _, plan := range slices.Sorted(maps.Keys(w.plans)) { // sorted, since a refused proposal can have used the id
		steps := w.plans[plan].Steps
		if i := slices.IndexFunc(steps, func(x terms.Step) bool { return x.ID == id }); i >= 0 && !w.usesIDs() {
			return cmp.Or(text.OneLine(steps[i].Title), id)
		}
	}
	return id
}

// sentence ends a text with a full stop. If the text already ends with ".", "!" or "?", perhaps
// before a quotation mark, it adds nothing.
func sentence(s string) string {
	s = text.Fold(s)
	if inner := strings.TrimRight(s, "\"”"); s == "" || strings.ContainsAny(inner[max(0, len(inner)-1):], ".!?") {
		return s
	}
	return s + "."
}

// Clean returns a text, such as a title in a scenario file, as one line without control characters.
func Clean(s string) string { return text.OneLine(s) }

// Paragraphs splits a text at its empty lines, and makes one line of each part: see [Clean].
func Paragraphs(s string) []string {
	all := []string{}
	for _, part := range strings.Split(strings.ReplaceAll(s, "\r\n", "\n"), "\n\n") {
		if part = text.OneLine(part); part != "" {
			all = append(all, part)
		}
	}
	return all
}

// Do names capitals, followed by the form of a verb that fits them: "Kyiv objects", "The rebels object".
func (w Words) Do(capitals []string, one, many string) string { return w.do(capitals, one, many) }

// TermName returns the name of a term, without quotes.
func (w Words) TermName(id string) string { return w.term(id) }

// nodesOf names the nodes of some capitals inside a sentence: "Kyiv's and Moscow's nodes". If they are many, it counts them.
func (w Words) nodesOf(ids []string) string {
	if len(ids) > maxNames && !w.verbose {
		return text.Count(len(ids), "node")
	}
	return text.Join(each(ids, w.WhoseAmid), "and") + " node" + only(len(ids) > 1, "s")
}

// HideIDs makes these Words, and all their copies, write titles even in rows, as a party reads them.
// To keep ids private, use [WithoutIDs].
// Like [Words.Book], it is for Parley's own packages.
func (w Words) HideIDs() { *w.naming = onlyTitles }

// naming says where titles replace the ids that rows and drafts otherwise have.
type naming int

const (
	idsInRows   naming = iota
	titlesFirst        // for a page, whose bars have titles
	onlyTitles         // for a party
)

func (w Words) isForParty() bool { return w.naming != nil && *w.naming == onlyTitles }

// usesIDs reports whether a plan or a step goes by its id although it has a title.
func (w Words) usesIDs() bool { return w.ids && (w.naming == nil || *w.naming == idsInRows) }

// handle names a plan where there is no sentence around it.
func (w Words) handle(plan string) string {
	if w.isForParty() {
		return w.Plan(plan)
	}
	return plan
}

// namesake tells a party's plans with one title apart: " (2)".
func (w Words) namesake(plan string) string {
	if !w.isForParty() || w.scenario == nil {
		return ""
	}
	var alike []string
	for i := range w.scenario.Plans {
		if p := &w.scenario.Plans[i]; p.Draft.Title != "" && p.Draft.Title == w.plans[plan].Title {
			alike = append(alike, p.ID)
		}
	}
	return only(len(alike) > 1, fmt.Sprintf(" (%d)", slices.Index(alike, plan)+1))
}

// memory is what [Words] have learnt from the record.
type memory struct {
	book    *account.Book
	texts   map[string][][]terms.Setting // by plan: the text of each version, the newest last
	accused map[accusation]bool

	proposals map[proposalKey]*terms.Draft

	extended map[string]bool // by plan: its agreement was extended

	deadlines map[duty]firstDue
	delays    map[string]request // by step: the last request for more time, and who has joined it
}

type request struct {
	terms.Delay
	granted bool
}

// firstDue is the first deadline of a duty, and who consented when it was last moved.
type firstDue struct {
	first   terms.Instant
	movedBy []string
}

// accusation is the incident of a report, and the capital that it is against.
type accusation struct{ incident, against string }

func newMemory(charter *terms.Charter) memory {
	return memory{book: account.New(charter), texts: map[string][][]terms.Setting{}, accused: map[accusation]bool{}, extended: map[string]bool{},
		deadlines: map[duty]firstDue{}, delays: map[string]request{}, proposals: map[proposalKey]*terms.Draft{}}
}

// Take learns from the next entry of the record: the titles and texts of plans, and the answers of
// the capitals. Words that have taken the record can give all reasons of a capital.
func (w Words) Take(e *terms.Entry) {
	w.book.Take(e)
	deadlines, events := e.SplitEvents()
	for i := range deadlines {
		w.takeEvent(&deadlines[i])
	}
	if !e.Result.Refused {
		w.takeMove(&e.Move)
	}
	for i := range events {
		w.takeEvent(&events[i])
	}
}

// follow gives the book what an item of a timeline has added to the record.
func (w Words) follow(it *sim.Item) {
	e := terms.Entry{Move: terms.Move{Verb: terms.VerbClock, Time: it.At}, Result: terms.Result{Events: it.Events}}
	if m := it.Move; it.Kind == sim.ItemMove && m != nil {
		e.Move, e.Result.Refused = m.Move, m.Outcome != "recorded"
		e.Move.Time = it.At
	}
	w.book.Take(&e)
}

// takeMove learns from a move that was not refused.
func (w Words) takeMove(m *terms.Move) {
	w.Learn(m)
	switch m.Verb {
	case terms.VerbPropose:
		if m.Draft != nil {
			w.texts[m.Plan] = append(w.texts[m.Plan], m.Draft.Terms)
			w.proposals[proposalKey{m.Plan, len(w.texts[m.Plan])}] = m.Draft
		}
	case terms.VerbAmend:
		w.texts[m.Plan] = append(w.texts[m.Plan], terms.Amended(w.textOf(m.Plan), m.Set, m.Drop))
	case terms.VerbExtend:
		d, asked := w.delays[m.Step], terms.Moment{After: m.For, At: m.Until}
		if d.granted || asked != (terms.Moment{}) && asked != d.For {
			d = request{Delay: terms.Delay{For: asked}}
		}
		d.Consent = append(without(d.Consent, []string{m.Capital}), m.Capital)
		w.delays[m.Step] = d
	case terms.VerbReport:
		if m.Incident != "" {
			w.accused[accusation{m.Incident, m.Against}] = true
		}
	case terms.VerbSay:
		if g := w.Grounds(m); g != nil {
			w.book.HoldBack(g.Plan, g.Version, m)
		}
	}
}

func (w Words) takeEvent(e *terms.Event) {
	switch {
	case e.Kind == terms.EventExtended:
		w.extended[e.Plan] = true
	case e.Kind == terms.EventDeadlineMoved:
		key := duty{e.Detail, e.Capitals[0]}
		w.deadlines[key] = firstDue{w.deadlines[key].first, w.delays[e.Detail].Consent}
		w.delays[e.Detail] = request{w.delays[e.Detail].Delay, true}
	case e.Kind == terms.EventStep && e.Facts != nil:
		if key := (duty{e.Facts.Step, e.Capitals[0]}); e.Facts.Is == terms.StepDue && w.deadlines[key].movedBy == nil {
			w.deadlines[key] = firstDue{first: e.Until}
		}
	}
}

// Moved returns the deadline that a step had before it was moved, and who consented to the present
// one. Both are zero unless the Words have taken the moves that did it.
func (w Words) Moved(x *terms.StepView) (first terms.Instant, by []string) {
	if d := w.deadlines[duty{x.ID, x.By}]; x.Moved != 0 && d.movedBy != nil {
		return d.first, d.movedBy
	}
	return 0, nil
}

// byConsent writes who moved a deadline, if that is known.
func (w Words) byConsent(by []string) string {
	return "by consent" + only(by != nil, " of "+w.listAmid(by))
}

// textOf returns the newest text of a plan that the Words have learnt.
func (w Words) textOf(plan string) []terms.Setting {
	if all := w.texts[plan]; len(all) > 0 {
		return all[len(all)-1]
	}
	return nil
}

func settingOf(text []terms.Setting, term string) *terms.Setting {
	if i := slices.IndexFunc(text, func(s terms.Setting) bool { return s.Term == term }); i >= 0 {
		return &text[i]
	}
	return nil
}

// Grounds returns why a capital's policy made a move: all that the capital has against the text. It
// returns nil if the move has no comment, or one that somebody wrote. It needs the scenario, and
// the record up to the move: see [Words.Take].
func (w Words) Grounds(m *terms.Move) *policy.Grounds {
	if w.scenario == nil || m.Text == "" || bargain.IsReason(m.Text) || m.Verb != terms.VerbSay && m.Verb != terms.VerbObject && m.Verb != terms.VerbVeto {
		return nil
	}
	g := policy.Grounds{Plan: m.Plan, Version: m.Version}
	if m.Verb == terms.VerbSay { // it names its plan only in the stored comment
		if _, err := fmt.Sscanf(m.Text, "No consent to version %d of %s", &g.Version, &g.Plan); err != nil {
			return nil
		}
	}
	texts := w.texts[g.Plan]
	if d := w.plans[g.Plan]; len(texts) == 0 && d != nil {
		texts = [][]terms.Setting{d.Terms}
	}
	g.Version = cmp.Or(g.Version, len(texts))
	if g.Version < 1 || g.Version > len(texts) {
		return nil
	}
	g.Assessment = policy.Assess(w.scenario, m.Capital, texts[g.Version-1])
	if g.Comment() != m.Text {
		return nil
	}
	return &g
}
