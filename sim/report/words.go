package report

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/account"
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
