package briefing

import (
	"regexp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/scenarios/model"
	doc "github.com/parley-sim/parley/sim/mediation/document"
	"github.com/parley-sim/parley/sim/mediation/tabled"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// restsOn says what is assumed.
func (t *Talks) restsOn() []doc.Block {
	first, rest := Basis(t.s)
	assumed := slices.ContainsFunc(t.s.Parties, func(p model.Party) bool { return p.Policy != nil || p.WalkAway != nil })
	if first == "" && slices.ContainsFunc(t.families(), func(f *family) bool { return t.matrixOf(f).HasLimits() }) && assumed {
		first = "The limits are assumed"
	}
	would := terse.Only(assumed, "“Would” marks what follows from the recorded positions. Nobody has said it.")
	items := doc.Bullets{doc.In(doc.Bold, terse.Only(first != "", first+". ")).And(doc.Plain, strings.Join(filled(terse.Only(rest != "", rest+"."), would), " "))}
	add := func(sentences ...string) {
		items = append(items, doc.In(doc.Plain, strings.Join(filled(sentences...), " ")))
	}
	drawn := slices.ContainsFunc(t.s.Script, func(x model.Step) bool {
		return x.Move != nil && x.IsDrawn()
	})
	if t.hasHistory() {
		add("The moves"+terse.Only(t.hasDates(), " and their dates")+" come from the scenario.",
			terse.Only(drawn, "Where it gives a range of times, one was drawn at random."), hypotheses(t.s))
	}
	searched := slices.ContainsFunc(t.families(), func(f *family) bool { return t.isOpen(f) && t.hasLimits(f) && !t.inWords(f) })
	if rules := t.rules(); !slices.ContainsFunc(t.papers, t.isSigned) || len(t.papers) > 1 {
		add(append(rules, terse.Only(searched, "Only the listed values were tried. Concessions are counted, not weighed."))...)
	}
	if searched && len(t.said.Objections) > 0 {
		add("A stated objection counts as a red line until its party lifts it or consents.")
	}
	add(t.links()...)
	if slices.ContainsFunc(t.papers, func(p *paper) bool { return p.from != nil }) {
		add("A simulated version is a plan as amended by the parties’ policies. It is not a forecast, and no party has offered it.")
	}
	programs := terse.Each(terse.Filter(t.s.Parties, func(p model.Party) bool { return p.Policy != nil && len(p.Policy.Program) > 0 }), func(p model.Party) string { return p.Capital })
	add(terse.Only(programs != nil, "A program plays "+t.amid(programs...)+". It was not run: only its limits were read."))
	if sources := t.sources(); len(sources) <= shortSources {
		add(sources)
	} else {
		add("The sources are on the last page.")
	}
	return []doc.Block{heading("What this rests on", ""), doc.Bullets(terse.Filter(items, func(x doc.Text) bool { return len(x) > 0 }))}
}

// shortSources is how many characters of sources page 1 has room for.
const shortSources = 200

func (t *Talks) sources() string {
	return terse.Only(len(t.s.Sources) > 0, "Sources: "+text.OneLine(strings.Join(t.s.Sources, "; ")))
}

var hypothesesBegin = regexp.MustCompile(`Hypothes[ei]s:`)

// hypotheses returns what the author's description marks as such: from "Hypotheses:" or "Hypothesis:"
// to the end of its paragraph. "What this rests on" repeats it if the briefing has a history to tell,
// which a script of proposals alone usually does not give it.
func hypotheses(s *model.Scenario) string {
	var all []string
	for _, p := range wording.Paragraphs(s.About) {
		if at := hypothesesBegin.FindStringIndex(p); at != nil {
			all = append(all, p[at[0]:])
		}
	}
	return strings.Join(all, " ")
}

// caveat warns, if the author says so anywhere, that the scenario is not all history. A briefing
// words each move of the script as a fact, also an invented one. where says where to read more.
// If there is neither a move to tell nor more to read, it does not warn.
func (t *Talks) caveat(file *model.Scenario, where string) []doc.Block {
	more := terse.Only(t.hasHistory(), " Do not cite these moves as historical fact.") + where
	if more == "" || tabled.Caveat(file) == "" {
		return nil
	}
	return []doc.Block{doc.Say(doc.Caveat, tabled.Caveat(file)+more)}
}

// faultsCaveat warns that a run of a file with faults can end otherwise than its briefing says.
func faultsCaveat(file *model.Scenario) string {
	return terse.Only(file.HasFaults(), "This briefing leaves out the scenario’s faults, so running the scenario may give a different outcome.")
}

func withoutFaults(file *model.Scenario) []doc.Block {
	if faultsCaveat(file) == "" {
		return nil
	}
	return []doc.Block{doc.Say(doc.Caveat, faultsCaveat(file))}
}

// description returns the author's whole description, of which Parley cannot tell what matters.
func (t *Talks) description() (all []doc.Block) {
	if paragraphs := filled(wording.Paragraphs(t.s.About)...); len(paragraphs) > 0 {
		all = append([]doc.Block{heading("About this scenario", "in its author's words")}, terse.Each(paragraphs, func(p string) doc.Block { return doc.Say(doc.Prose, p) })...)
	}
	return all
}

// rules states the rule of the vote, with the titles of the papers if there are several.
func (t *Talks) rules() (all []string) {
	papers := map[string][]string{}
	for _, p := range t.papers {
		rule := t.rule(p)
		papers[rule] = append(papers[rule], t.named(p))
		if len(papers[rule]) == 1 {
			all = append(all, rule)
		}
	}
	if len(all) == 1 {
		return all
	}
	return terse.Each(all, func(rule string) string { return text.UpperFirst(some(papers[rule], "and")) + ": " + rule })
}

func (t *Talks) links() []string {
	return slices.Sorted(slices.Values(terse.Each(t.s.Requirements, t.link)))
}

func (t *Talks) link(r model.Requirement) string {
	return t.w.Limit(r.If) + " needs " + t.w.Limit(r.Then) + "."
}
