package briefing

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/scenarios"
	doc "github.com/parley-sim/parley/sim/internal/document"
	"github.com/parley-sim/parley/sim/internal/standing"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/text"
)

// mostColumns is how many parties can each have a column on A4.
const mostColumns = 4

// forMediator returns page 1, which stands alone, then what does not fit on it, and the matrix. The
// file is the scenario with its programs.
func (t *Talks) forMediator(file *scenarios.Scenario) [][]doc.Block {
	answer, main := t.overall()
	if main == nil {
		return [][]doc.Block{slices.Concat([]doc.Block{t.above(t.title())}, answer.blocks(), t.restsOn(file))}
	}
	kept, signed := t.conduct(), slices.ContainsFunc(t.papers, t.isSigned)
	if len(main.adopted()) == 0 { // a working or simulated text can have been adopted
		answer.Tables = append(answer.Tables, t.conductTables(kept)...)
	}
	var first *Table
	questions := t.questions(main)
	if done := t.doneTable(kept); signed && len(done.Rows) > 0 {
		first = &done
	} else if n := questions.Count(); n > 0 && len(main.adopted()) == 0 && t.matrixOf(main).HasLimits() {
		answer.say("On " + standing.Number(n) + only(len(t.clashing(main)) > 0, " more") + standing.Plural(n, " article", " articles") + ", a value is open only because no objection is recorded.")
	}
	page := &page{top: append([]doc.Block{t.above(t.title())}, answer.blocks()...), foot: t.restsOn(file)}
	papers := t.papersTable()
	if first != nil {
		page.add(first.Title, "", "step", first.blocks()[1].(*doc.Table), 0)
	}
	page.add("What to ask next", t.questionsNote(main), "article", questions, min(doc.Lines(papers)+3, doc.PageLines/3))
	if !signed || len(t.papers) > 1 || slices.ContainsFunc(t.standings(t.papers[0]), func(x standing.Standing) bool { return x.Is > standing.Accepts }) {
		page.add("The papers", "", "paper", papers, 0)
	}
	for _, f := range t.families() {
		if f != main && len(f.adopted()) == 0 && t.matrixOf(f).HasLimits() {
			other := t.answer(f)
			page.overleaf = slices.Concat(page.overleaf, []doc.Block{doc.Say(doc.Above, titles(f.drafts()))}, other.blocks())
			if questions := t.questions(f); len(questions.Groups) > 0 {
				page.overleaf = append(page.overleaf, heading("What to ask next", t.questionsNote(f)), questions)
			}
		}
		page.overleaf = append(page.overleaf, t.positions(f)...)
	}
	return filter([][]doc.Block{slices.Concat(page.top, page.foot), page.overleaf}, func(part []doc.Block) bool { return part != nil })
}

// page is page 1 while it is filled.
type page struct{ top, foot, overleaf []doc.Block }

// add puts as much of a table on the page as fits, and leaves some lines free. The rest is counted,
// and goes on overleaf.
func (p *page) add(title, note, noun string, table *doc.Table, free int) {
	if len(table.Groups) == 0 {
		return
	}
	room := doc.PageLines - doc.Lines(p.top...) - doc.Lines(p.foot...) - doc.Lines(heading(title, note)) - 1 - free
	fits := table.Fitting(room)
	if fits < len(table.Groups) {
		fits = table.Fitting(room - 2)
	}
	first, rest := *table, table.From(fits)
	if first.Groups, p.top = table.Groups[:fits], append(p.top, heading(title, only(fits > 0, note))); fits > 0 {
		p.top = append(p.top, &first)
	}
	if len(rest.Groups) > 0 {
		p.top = append(p.top, doc.Say(doc.Prose, "Overleaf: "+text.Count(rest.Count(), only(fits > 0, "more ")+noun)+"."))
		p.overleaf = append(p.overleaf, heading(title+only(fits > 0, ", continued"), note), rest)
	}
}

// above returns the line above a headline. What is told of an agreement holds as of the horizon.
func (t *Talks) above(title string) doc.Paragraph {
	if t.hasDates() && slices.ContainsFunc(t.papers, t.isSigned) {
		title += " · as of " + t.w.Date(t.s.End()-1)
	}
	return doc.Say(doc.Above, title)
}

func titles(papers []*paper) string {
	if len(papers) > mostColumns {
		return papers[0].title + " and " + counted(len(papers)-1, "other draft")
	}
	return strings.Join(each(papers, func(p *paper) string { return p.title }), " · ")
}

// restsOn says what is assumed.
func (t *Talks) restsOn(file *scenarios.Scenario) []doc.Block {
	first, rest := Basis(t.s)
	assumed := slices.ContainsFunc(t.s.Parties, func(p scenarios.Party) bool { return p.Policy != nil || p.WalkAway != nil })
	if first == "" && slices.ContainsFunc(t.families(), func(f *family) bool { return t.matrixOf(f).HasLimits() }) {
		first = "The limits are assumed"
	}
	would := only(assumed, "“Would” marks what follows from the recorded positions. Nobody has said it.")
	items := doc.Bullets{doc.In(doc.Bold, only(first != "", first+". ")).And(doc.Plain, strings.Join(filled(only(rest != "", rest+"."), would), " "))}
	add := func(sentences ...string) {
		items = append(items, doc.In(doc.Plain, strings.Join(filled(sentences...), " ")))
	}
	drawn := slices.ContainsFunc(t.s.Script, func(x scenarios.Step) bool {
		return x.Move != nil && (x.At != nil && x.At.Min != x.At.Max || x.After.Min != x.After.Max)
	})
	if slices.ContainsFunc(t.papers, func(p *paper) bool { return t.isSigned(p) || p.agreement() != nil && len(p.plan.Draft.Steps) > 0 }) || !assumed {
		add("The moves"+only(t.hasDates(), " and their dates")+" are those of the scenario.", only(drawn, "Where it gives a range of times, one was drawn at random."), hypotheses(t.s))
	}
	searched := slices.ContainsFunc(t.families(), func(f *family) bool { return len(f.adopted()) == 0 && t.matrixOf(f).HasLimits() })
	if rules := t.rules(); !slices.ContainsFunc(t.papers, t.isSigned) || len(t.papers) > 1 {
		add(append(rules, only(searched, "Only the listed values were tried. Concessions are counted, not weighed."))...)
	}
	add(t.links()...)
	if slices.ContainsFunc(t.papers, func(p *paper) bool { return p.from != nil }) {
		add("A simulated text is what policies made of a paper. It is no forecast, and no party has offered it.")
	}
	programs := each(filter(file.Parties, func(p scenarios.Party) bool { return p.Policy != nil && len(p.Policy.Program) > 0 }), func(p scenarios.Party) string { return p.Capital })
	add(only(programs != nil, "A program plays "+t.amid(programs...)+". It was not run, and its limits were not read."))
	if sources := t.sources(); len(sources) <= shortSources {
		add(sources)
	} else {
		add("The sources are on the last page.")
	}
	return []doc.Block{heading("What this rests on", ""), doc.Bullets(filter(items, func(x doc.Text) bool { return len(x) > 0 }))}
}

// shortSources is how many characters of sources page 1 has room for.
const shortSources = 200

func (t *Talks) sources() string {
	return only(len(t.s.Sources) > 0, "Sources: "+text.OneLine(strings.Join(t.s.Sources, "; ")))
}

// hypotheses returns what the author's description marks as such: from "Hypotheses:" to the end of
// its paragraph.
func hypotheses(s *scenarios.Scenario) string {
	for _, p := range report.Paragraphs(s.About) {
		if i := strings.Index(p, "Hypotheses:"); i >= 0 {
			return p[i:]
		}
	}
	return ""
}

// rules states the rule of the vote, with the letters of the papers if there are several.
func (t *Talks) rules() (all []string) {
	letters := map[string][]string{}
	for _, p := range t.papers {
		rule := t.rule(p)
		if letters[rule] = append(letters[rule], p.letter); len(letters[rule]) == 1 {
			all = append(all, rule)
		}
	}
	if len(all) == 1 {
		return all
	}
	return each(all, func(rule string) string { return text.Join(letters[rule], "and") + ": " + rule })
}

func (t *Talks) links() []string {
	return each(t.s.Requirements, func(r scenarios.Requirement) string { return t.w.Limit(r.If) + " needs " + t.w.Limit(r.Then) + "." })
}
