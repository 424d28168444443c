package edit

import (
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
)

// node returns the value at a path as the file writes it, or nil.
func (l *Places) node(path ...string) *syntax.Node {
	n := l.root
	for _, key := range path {
		if n = n.Child(key); n == nil {
			break
		}
	}
	return n
}

// inference returns the terms of a file that declares none, and otherwise nil.
func (l *Places) inference() *parser.Inference {
	if l.root.HasKey("terms") {
		return nil
	}
	return (*l.parsed)().Inference
}

// writtenPath returns the path at which the file has what the long form has at another. A path that
// the file has stays as it is.
func (l *Places) writtenPath(long []string) []string {
	path := slices.Clone(long)
	shorten := func(i int) {
		parent, short := l.node(path[:i]...), syntax.ShortKeys[path[i]]
		if short != "" && !parent.HasKey(path[i]) && parent.HasKey(short) {
			path[i] = short
		}
	}
	switch {
	case len(path) == 0:
	case path[0] == "title", path[0] == "about":
		shorten(0)
	case path[0] == "script" && len(path) > 2:
		shorten(2)
	case path[0] == "capitals" && len(path) > 1:
		return l.capitalPath(path)
	case path[0] == "procedures" && len(path) > 1:
		return l.procedurePath(path)
	}
	if t := l.termAt(path); t != nil {
		path[3] = l.keyOfTerm(l.node(path[:3]...), t)
	}
	return path
}

func (l *Places) procedurePath(long []string) []string {
	procedure, rest := long[:2], long[2:]
	if l.root.HasKey("procedure") && long[1] == parser.OnlyProcedure {
		procedure = []string{"procedure"}
	}
	isFirstStage := len(rest) > 1 && rest[0] == "stages" && rest[1] == "0"
	if isFirstStage && l.node(procedure...).HasKey("rule") {
		rest = rest[2:]
	}
	return slices.Concat(procedure, rest)
}

// leadsToText reports whether a path leads to the terms of a plan or an amendment, or into them.
func leadsToText(path []string) bool {
	return len(path) > 2 && (path[0] == "plans" || path[0] == "script") && (path[2] == "terms" || path[2] == "set")
}

// termAt returns the inferred term to whose value a path leads, or nil.
func (l *Places) termAt(path []string) *parser.InferredTerm {
	if len(path) != 4 || !leadsToText(path) {
		return nil
	}
	return l.inference().Find(path[3])
}

// keyOfTerm returns the key under which a text has a term, or would have it. In a list that is an index.
func (l *Places) keyOfTerm(text *syntax.Node, t *parser.InferredTerm) string {
	if text == nil {
		return t.Name()
	}
	for _, e := range text.Entries {
		name := e.Key
		if text.Kind == syntax.List {
			name = e.Value.Text
		}
		if l.inference().Find(name) == t {
			return e.Key
		}
	}
	return t.Name()
}

// AsWritten returns what a person must change to make an edit. That is the edit itself, unless the
// file has a short form at its place.
func (l *Places) AsWritten(e Edit) []Edit {
	if l == nil || l.root == nil {
		return []Edit{e}
	}
	if l.short() != nil {
		if text, err := l.Edited(e); err == nil {
			return l.EditsTo(text)
		}
	}
	if l.needsDeclaration([]Edit{e}) {
		return append(l.declaring(), e)
	}
	return l.asWritten([]Edit{e})
}

func (l *Places) asWritten(edits []Edit) (all []Edit) {
	lists := map[*syntax.Node][]Edit{} // the edits of each list of sentences
	for _, e := range edits {
		t := l.termAt(e.Path)
		isRule := len(e.Path) == 5 && e.Path[0] == "procedures" && e.Path[4] == "rule" && len(e.Values) == 1
		isProcedure := len(e.Path) == 2 && e.Path[0] == "procedures" && len(e.Values) == 1
		long := e.Path
		e.Path = l.writtenPath(long)
		last := len(e.Path) - 1
		parent := l.node(e.Path[:last]...)
		switch {
		case t != nil && parent != nil && parent.Kind == syntax.List:
			lists[parent] = append(lists[parent], e)
		case t != nil:
			if !parent.HasKey(e.Path[last]) {
				e.Path[last] = spelling.WriteText(e.Path[last])
			}
			all = append(all, withUnitOf(t, e))
		case isRule && parent.HasKey("veto"):
			all = append(all, l.ruleAndVeto(e, long)...)
		case isProcedure && l.root.HasKey("procedure") && long[1] != parser.OnlyProcedure:
			both := "{" + parser.OnlyProcedure + ": " + l.node("procedure").YAML() + ", " + long[1] + ": " + e.Values[0] + "}"
			all = append(all, Edit{Path: []string{"procedure"}, Key: "procedures", Values: []string{both}, KeepComments: true})
		default:
			all = append(all, e)
		}
	}
	for sentences, edits := range lists {
		all = append(all, l.editSentences(sentences, edits))
	}
	return all
}

// withUnitOf adds the unit to a new number, since only the values say what a term counts.
func withUnitOf(t *parser.InferredTerm, e Edit) Edit {
	if len(e.Values) != 1 || t.Unit == "" {
		return e
	}
	if _, err := syntax.ReadNumber(e.Values[0]); err == nil {
		amount := e.Values[0] + " " + t.Unit
		if strings.ContainsAny(amount, ",:#[]{}") { // only then, since quotes would make words of it
			amount = spelling.WriteText(amount)
		}
		e.Values = []string{amount}
	}
	return e
}

// editSentences returns the one edit that makes several in a list of sentences. A list can say only
// yes, so it can become a mapping.
func (l *Places) editSentences(sentences *syntax.Node, edits []Edit) Edit {
	type setting struct{ name, value string }
	var all []setting
	for _, e := range sentences.Entries {
		all = append(all, setting{e.Value.Text, "true"})
	}
	for _, e := range edits {
		i := sentences.Index(e.Path[3])
		if i < 0 {
			i = len(all)
			all = append(all, setting{name: e.Path[3]})
			e = withUnitOf(l.termAt(e.Path), e)
		}
		all[i].value = nestedYAML(nil, e.Values)
	}
	all = slices.DeleteFunc(all, func(s setting) bool { return s.value == "" })
	written := spelling.WriteList(all, func(s setting) string { return spelling.WriteText(s.name) })
	if !syntax.Every(all, func(s setting) bool { return s.value == "true" }) {
		pairs := syntax.NamesOf(all, func(s *setting) string { return spelling.WriteText(s.name) + ": " + s.value })
		written = "{" + nestedYAML(nil, pairs) + "}"
	}
	return Edit{Path: edits[0].Path[:3], Values: []string{written}, Alone: edits[0].Alone}
}

// ruleAndVeto returns the edits that give a new rule to a stage with the key "veto", which is the
// last clause of its present rule. The parameter "long" is the path of that rule in the long form.
func (l *Places) ruleAndVeto(rule Edit, long []string) []Edit {
	stage := rule.Path[:len(rule.Path)-1]
	veto := Edit{Path: append(slices.Clone(stage), "veto"), Alone: rule.Alone}
	old, now := l.clausesAt(long), l.clausesOf(rule.Values[0])
	last := len(now) - 1
	keepsVeto := last > 0 && len(old) == len(now) && now[last].Kind == terms.RuleNoObjectionFrom
	if keepsVeto && reflect.DeepEqual(old[:last], now[:last]) {
		veto.Values = []string{spelling.WriteList(now[last].Capitals, spelling.WriteText)}
		return []Edit{veto}
	}
	if keepsVeto && last == 1 && reflect.DeepEqual(old[last], now[last]) {
		if first := Locate("", []byte(rule.Values[0])).node("all", "0"); first != nil {
			rule.Values = []string{first.YAML()}
			return []Edit{rule}
		}
	}
	if !l.node(stage...).HasKey("decides") {
		veto.Key, veto.Values = "decides", []string{string((*l.parsed)().Defaults.DecidesWithVeto)}
	}
	return []Edit{rule, veto}
}

// clausesAt returns the clauses of the rule at a path of the long form.
func (l *Places) clausesAt(long []string) []terms.Rule {
	procedure := (*l.parsed)().Scenario.Charter.Procedure(long[1])
	i, err := strconv.Atoi(long[3])
	if procedure == nil || err != nil || i >= len(procedure.Stages) {
		return nil
	}
	return procedure.Stages[i].Rule.Rules
}

// clausesOf reads a rule, and returns its clauses if all must be met.
func (l *Places) clausesOf(written string) []terms.Rule {
	var r terms.Rule
	words := parser.NewWords(&(*l.parsed)().Scenario.Charter, nil)
	err := words.Read("", written, func(p *parser.Parser, v syntax.Value) { r = p.Rule(v) })
	if err != nil || r.Kind != terms.RuleAll {
		return nil
	}
	return r.Rules
}

// needsDeclaration reports whether the file must declare its terms before some edits: one of them
// changes a declaration, or takes away the last text with a term or a value that the file needs.
// So "parley why" and the browser editor add the top-level key "terms" to a file only if an edit changes
// the possible values of a term, or removes a value that a red line or need refers to.
func (l *Places) needsDeclaration(edits []Edit) bool {
	if l.root.HasKey("terms") {
		return false
	}
	declares := func(e Edit) bool { return e.Path[0] == "terms" && len(e.Path) > 1 }
	if slices.ContainsFunc(edits, declares) {
		return l.inference() != nil && len(l.inference().Terms) > 0
	}
	if !slices.ContainsFunc(edits, l.replacesText) {
		return false
	}
	isValid := func(text string, err error) bool {
		if err == nil {
			_, err = parser.Parse("", []byte(text))
		}
		return err == nil
	}
	if isValid(l.editedAsWritten(l.asWritten(edits))) || l.inference() == nil {
		return false
	}
	return isValid(l.editedAfterDeclaration(edits))
}

// replacesText reports whether an edit can take a value out of a plan or an amendment.
func (l *Places) replacesText(e Edit) bool {
	if len(e.Path) == 2 && !e.Before {
		part := l.node(e.Path...)
		return part.HasKey("terms") || part.HasKey("set")
	}
	return leadsToText(e.Path)
}

// Declared returns the text of the file with its inferred terms written out. They then keep their kinds
// and values, whatever else is edited.
func (l *Places) Declared() (string, error) {
	if l == nil || l.root == nil || l.inference() == nil {
		return l.Edited()
	}
	if f := l.short(); f != nil {
		return f.declared()
	}
	return l.editedAsWritten(l.declaring())
}

func (l *Places) declaring() (edits []Edit) {
	for i, r := range l.inference().Declaring((*l.parsed)().Scenario.Charter.Terms) {
		edits = append(edits, Edit{Path: r.Path, Values: []string{r.YAML}, KeepComments: i > 0, Alone: i > 0})
	}
	return edits
}

func (l *Places) editedAfterDeclaration(edits []Edit) (string, error) {
	text, err := l.editedAsWritten(l.declaring())
	if err != nil {
		return "", err
	}
	return l.relocated(text).literal().Edited(edits...)
}
