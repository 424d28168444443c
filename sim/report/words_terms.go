package report

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/text"
)

// longText is the number of articles above which a report shows only what has changed.
const longText = 8

// inOrder sorts what is about terms into the order of the file. The state sorts texts by id.
func inOrder[T any](charter *terms.Charter, items []T, term func(T) string) []T {
	place := make(map[string]int, len(charter.Terms))
	for i := range charter.Terms {
		place[charter.Terms[i].ID] = i
	}
	return slices.SortedStableFunc(slices.Values(items), func(a, b T) int { return cmp.Compare(place[term(a)], place[term(b)]) })
}

// Articles writes a text, one line for each article, in the order of the file: "Who watches: The UN".
func (w Words) Articles(settings []terms.Setting) []string {
	return each(inOrder(w.charter, settings, func(s terms.Setting) string { return s.Term }), w.Article)
}

// Article writes one line of [Words.Articles]. Like [Words.Book], it is for Parley's own packages.
func (w Words) Article(s terms.Setting) string {
	if w.goesByTitle(s.Term, s.Value) {
		return w.term(s.Term)
	}
	return w.term(s.Term) + ": " + w.Value(s.Term, s.Value)
}

// goesByTitle reports whether a value sets a flag, whose title cannot be taken for another article or a provision.
func (w Words) goesByTitle(term string, v terms.Value) bool {
	if v.Kind != terms.KindFlag || !v.Flag || w.saysYes {
		return false
	}
	t := w.charter.Term(term)
	return t != nil && t.Title != "" && !strings.ContainsAny(t.Title, ":"+provisionMark)
}

// Tabled writes the draft of a proposal, or what an amendment does to the text before it. Of a refused
// move, it writes what was asked for. Like [Words.Book], it is for Parley's own packages.
func (w Words) Tabled(e *terms.Entry, before []terms.Setting) []string {
	switch m := &e.Move; {
	case m.Verb == terms.VerbPropose && m.Draft != nil:
		return w.WholeDraft(m.Draft).Lines()
	case m.Verb != terms.VerbAmend:
		return nil
	case e.Result.Refused:
		return append(w.Articles(m.Set), each(m.Drop, func(id string) string { return "without " + w.term(id) })...)
	}
	return w.exact().changes(w.exactText(before), w.exactText(terms.Amended(before, e.Move.Set, e.Move.Drop)))
}

// changes writes the articles in which two texts differ: "Who watches: Nobody → The UN".
func (w Words) changes(before, after []terms.Setting) []string {
	var ids, lines []string
	for _, s := range slices.Concat(before, after) {
		ids = append(ids, s.Term)
	}
	slices.Sort(ids)
	for _, id := range inOrder(w.charter, slices.Compact(ids), func(id string) string { return id }) {
		old, now := settingOf(before, id), settingOf(after, id)
		from, to := "not set", "removed"
		if old != nil {
			from = w.Value(id, old.Value)
		}
		if now != nil {
			to = w.Value(id, now.Value)
		}
		switch {
		case old == nil && w.goesByTitle(id, now.Value):
			lines = append(lines, w.term(id)+" → added")
		case now == nil && w.goesByTitle(id, old.Value):
			lines = append(lines, w.term(id)+" → removed")
		case old == nil || now == nil || !old.Value.Equal(now.Value):
			lines = append(lines, w.term(id)+": "+from+" → "+to)
		}
	}
	return lines
}

// textLines writes the text of a plan under a heading. If the text is long, and shares most of its
// articles with one of the plans in shown, it writes only what differs.
func (w Words) textLines(v *terms.PlanView, shown []terms.PlanView) []Line {
	if len(v.Terms) == 0 {
		return nil
	}
	head := "Terms:"
	like, articles := w.likeText(v, shown)
	if like != "" && len(articles) == 0 {
		head = "Terms: same as " + w.Plan(like) + "."
	} else if like != "" {
		head = "Terms: same as " + w.Plan(like) + ", except for " + text.Count(len(articles), "term") + ":"
	}
	return append([]Line{{Text: head, Kind: AboutText}}, details(AboutText, articles)...)
}

// likeText returns the plan in shown that a long text is most like, and the differences. Otherwise it returns "" and all articles.
func (w Words) likeText(v *terms.PlanView, shown []terms.PlanView) (like string, articles []string) {
	articles = w.Articles(v.Terms)
	for i := 0; i < len(shown) && len(v.Terms) > longText; i++ {
		if changes := w.changes(shown[i].Terms, v.Terms); shown[i].Version > 0 && len(changes) < min(len(articles), len(v.Terms)/2) {
			like, articles = shown[i].ID, changes
		}
	}
	return like, articles
}

func details(kind LineKind, all []string) []Line {
	lines := make([]Line, len(all))
	for i, s := range all {
		lines[i] = Line{Text: s, Detail: true, Kind: kind}
	}
	return lines
}

// A story can round a time, or call two things by one title. The words of a draft must not.

// exact returns Words that name plans and steps by their ids, and add the id to a title that is used twice.
func (w Words) exact() Words {
	c := *w.charter
	c.Capitals, c.Terms = slices.Clone(c.Capitals), slices.Clone(c.Terms)
	for i, name := range usedTwice(each(c.Capitals, func(x terms.Capital) string { return cmp.Or(x.Name, x.ID) })) {
		c.Capitals[i].Name = name + " (" + c.Capitals[i].ID + ")"
	}
	if !c.Rules().HasOpenAgenda() { // that has no titles
		for i, name := range usedTwice(each(c.Terms, func(t terms.Term) string { return w.term(t.ID) })) {
			c.Terms[i].Title = name + " (" + c.Terms[i].ID + ")"
		}
		for i := range c.Terms {
			c.Terms[i].Titles = exactTitles(&c.Terms[i])
		}
	}
	w.charter, w.ids = &c, true
	return w
}

func exactTitles(t *terms.Term) []string {
	if len(t.Titles) == 0 {
		return nil
	}
	titles := each(t.Options, func(option string) string { return t.Label(terms.Choice(option)) })
	for i, title := range usedTwice(titles) {
		titles[i] = title + " (" + t.Options[i] + ")"
	}
	return titles
}

// usedTwice returns the names that read like another one, by their indexes.
func usedTwice(names []string) map[int]string {
	seen, twice := map[string]int{}, map[int]string{}
	for i, name := range each(names, text.OneLine) {
		if other, isUsed := seen[name]; isUsed {
			twice[other], twice[i] = name, name
		}
		seen[name] = i
	}
	return twice
}

// exactText quotes those words of an open agenda that would lose a character, hide where the value begins,
// or pass for a provision.
func (w Words) exactText(settings []terms.Setting) []terms.Setting {
	if !w.charter.Rules().HasOpenAgenda() {
		return settings
	}
	losesCharacters := func(words string) bool { return text.OneLine(words) != strings.Join(strings.Fields(words), " ") }
	all := slices.Clone(settings)
	for i, x := range all {
		name := text.OneLine(x.Term)
		if losesCharacters(x.Term) || strings.Contains(name, ": ") || strings.HasPrefix(name, provisionMark) {
			all[i].Term = strconv.Quote(x.Term)
		}
		if losesCharacters(x.Value.Choice) {
			all[i].Value.Choice = strconv.Quote(x.Value.Choice)
		}
	}
	return all
}

// exactID quotes an id that could be read as a part of the sentence.
func exactID(id string) string {
	if strings.Contains(id, " ") || text.OneLine(id) != id {
		return strconv.Quote(id)
	}
	return id
}

// exactly is [Words.When] with the seconds, if there are any.
func (w Words) exactly(at terms.Instant) string {
	return w.dayAndClock(at, "15:04"+only(w.local(at).Second() != 0, ":05"))
}

func (w Words) exactEnd(at terms.Instant) string {
	if at == w.zone().Midnight(at) {
		return w.until(at)
	}
	return w.exactly(at)
}

// exactCondition is [Words.Condition] with brackets wherever the reach of a word could be in doubt.
func (w Words) exactCondition(c terms.Condition) string {
	parts, join := c.All, " and "
	if len(c.Any) > 0 {
		parts, join = c.Any, " or "
	}
	if len(parts) == 0 {
		if w.usesIDs() {
			c.Plan, c.To, c.Violated = exactID(c.Plan), exactID(c.To), exactID(c.Violated)
		}
		return w.Condition(c)
	}
	clauses := each(parts, func(x terms.Condition) string {
		return bracketed(w.exactCondition(x), len(parts) > 1 && (x.Not || len(x.All)+len(x.Any) > 0))
	})
	return only(c.Not, "it is not true that ") + bracketed(strings.Join(clauses, join), c.Not)
}

// exactRule does the same for [Words.Rule].
func (w Words) exactRule(r terms.Rule) string {
	join, isList := map[terms.RuleKind]string{terms.RuleAll: ", and ", terms.RuleAny: ", or "}[r.Kind]
	if !isList {
		return w.Rule(r)
	}
	clauses := each(r.Rules, func(x terms.Rule) string { return bracketed(w.exactRule(x), len(x.Rules) > 0) })
	if len(r.Among) == 0 {
		return strings.Join(clauses, join)
	}
	return "(" + strings.Join(clauses, join) + ") among " + w.community(r.Among)
}

// WholeDraft is all that a yes to one version of a plan binds to. Two drafts that bind differently have
// different lines. Like [Words.Book], it is for Parley's own packages.
type WholeDraft struct {
	Articles   []string
	Provisions []string // procedure, start, conditions, length and steps
}

// WholeDraft words a draft.
func (w Words) WholeDraft(d *terms.Draft) WholeDraft {
	whole := WholeDraft{Articles: w.exact().Articles(w.exactText(d.Terms))}
	if len(w.charter.Procedures) > 1 {
		whole.Provisions = []string{"Procedure: " + text.Quoted(d.Procedure) + "."}
	}
	whole.Provisions = append(whole.Provisions, w.provisions(d, d.Terms)...)
	return whole
}

// provisionMark tells a provision from an article in one list. No article begins with it: see exactText.
const provisionMark = "§"

// Lines returns the draft as one list, without indentation.
func (d WholeDraft) Lines() []string {
	return slices.Concat(d.Articles, each(d.Provisions, func(sentence string) string { return provisionMark + " " + sentence }))
}

// DraftOf returns a version of a plan, or nil if the Words have not taken the move that made it.
// Like [Words.Book], it is for Parley's own packages.
func (w Words) DraftOf(plan string, version int) *terms.Draft {
	if version < 1 || version > len(w.texts[plan]) {
		return nil
	}
	for proposed := version; proposed > 0; proposed-- {
		if d := w.proposals[proposalKey{plan, proposed}]; d != nil {
			return new(w.charter.Rules().Whole(*d, w.texts[plan][version-1]))
		}
	}
	return nil
}

// proposalKey names the version that a proposal has made.
type proposalKey struct {
	plan    string
	version int
}

// withWholeDraft puts the whole draft in the place of the text, in the lines about a plan.
func (w Words) withWholeDraft(lines []Line, v *terms.PlanView) []Line {
	d := w.DraftOf(v.ID, v.Version)
	if d == nil {
		return lines
	}
	whole := w.WholeDraft(d)
	lines = slices.DeleteFunc(lines, func(l Line) bool { return l.Kind == AboutText })
	lines = append(lines, Line{Text: fmt.Sprint("Terms: version ", v.Version), Kind: AboutText})
	lines = append(lines, details(AboutText, whole.Articles)...)
	if len(whole.Provisions) > 0 {
		lines = append(lines, Line{Text: "Provisions:", Kind: AboutText})
	}
	return append(lines, details(AboutText, whole.Provisions)...)
}

// Provisions writes what a draft has beside its terms, in a sentence each. The last ones are its steps, in
// their order. Like [Words.Book], it is for Parley's own packages.
func (w Words) Provisions(d *terms.Draft) []string { return w.provisions(d, nil) }

// provisions also gives the lengths that are set in the articles which the reader has beside them.
func (w Words) provisions(d *terms.Draft, articles []terms.Setting) []string {
	w = w.exact()
	steps := each(d.Steps, func(x terms.Step) string { return w.stepClause(x, articles) })
	return each(append(w.clausesOf(d, articles), steps...), func(clause string) string { return clause + "." })
}

func (w Words) clausesOf(d *terms.Draft, articles []terms.Setting) (lines []string) {
	add := func(format string, args ...any) { lines = append(lines, fmt.Sprintf(format, args...)) }
	if d.Starts.At != 0 {
		add("Starts no earlier than %s", w.exactly(d.Starts.At))
	} else if d.Starts.After != 0 {
		add("Starts no earlier than %s after adoption", Span(d.Starts.After))
	}
	if len(d.Requires) > 0 {
		add("Enters into force only when %s", w.exactCondition(terms.Condition{All: d.Requires}))
	}
	var lifetimes []string
	for _, l := range d.Lifetimes() {
		lifetimes = append(lifetimes, w.lifetimeClause(l, articles))
	}
	if len(lifetimes) > 1 {
		add("Lasts %s, whichever is longest", strings.Join(lifetimes, ", or "))
	} else if len(lifetimes) == 1 {
		add("Lasts %s", lifetimes[0])
	}
	if d.Notice != 0 {
		add("A capital that denounces the agreement stays bound for %s", Span(d.Notice))
	}
	if d.ExtendedBy != nil {
		silence := ""
		if d.ExtendedBy.Silence == terms.SilenceConsent {
			silence = "; silence counts as consent"
		}
		add("Extensions are decided by %s%s", w.bodyClause(d.ExtendedBy), silence)
	}
	if d.VerifiedBy != nil {
		add("Accusations and obligations are verified by %s", w.bodyClause(d.VerifiedBy))
	}
	if d.ExcludesAfter > 0 {
		add("A capital is excluded after %s", violationsWithin(d.ExcludesAfter, d.ExcludesWithin))
	}
	if d.CollapsesAfter > 0 {
		add("Collapses after a total of %s", violationsWithin(d.CollapsesAfter, d.CollapsesWithin))
	}
	return lines
}

func (w Words) lifetimeClause(l terms.Lifetime, articles []terms.Setting) string {
	switch {
	case l.While != nil:
		return "as long as " + bracketed(w.exactCondition(*l.While), len(l.While.All)+len(l.While.Any) > 1)
	case l.Term != "":
		return "for " + w.termLength(l.Term, articles)
	case l.For.At != 0:
		return "until " + w.exactEnd(l.For.At)
	}
	return "for " + Span(l.For.After)
}

func (w Words) termLength(term string, articles []terms.Setting) string {
	if x := settingOf(articles, term); x != nil {
		return w.Value(term, x.Value) + " (" + w.Terms([]string{term}) + ")"
	}
	return "the duration agreed under " + w.Terms([]string{term})
}

func (w Words) bodyClause(b *terms.Body) string {
	return fmt.Sprintf("%s (rule: %s)", w.Amid(b.Members), w.exactRule(b.Rule))
}

func violationsWithin(n int, within terms.Duration) string {
	if within == 0 {
		return text.Count(n, "violation")
	}
	return text.Count(n, "violation") + " within " + Span(within)
}

func (w Words) stepClause(x terms.Step, articles []terms.Setting) string {
	name := exactID(x.ID)
	if x.Title != "" {
		name = only(w.usesIDs(), name+" ") + text.Quoted(strings.ReplaceAll(x.Title, "”", `"`))
	}
	parts := []string{fmt.Sprintf("Obligation %s for %s", name, w.Amid([]string{x.By}))}
	add := func(part string) { parts = append(parts, part) }
	if len(x.Requires) > 0 {
		add("only while " + w.exactCondition(terms.Condition{All: x.Requires}))
	}
	switch {
	case x.AfterTerm != "":
		add("after a wait of " + w.termLength(x.AfterTerm, articles))
	case x.After.At != 0:
		add("not before " + w.exactly(x.After.At))
	case x.After.After != 0:
		add("after a wait of " + Span(x.After.After))
	}
	switch {
	case x.Every != 0:
		add("once every " + Span(x.Every))
	case x.WithinTerm != "":
		add("within " + w.termLength(x.WithinTerm, articles))
	case x.Within.At != 0:
		add("by " + w.exactEnd(x.Within.At))
	case x.Within.After != 0:
		add("within " + Span(x.Within.After))
	}
	if x.VerifiedBy != nil {
		add("verified by " + w.bodyClause(x.VerifiedBy))
	}
	return strings.Join(parts, "; ")
}
